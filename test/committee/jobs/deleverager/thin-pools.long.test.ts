import { expect } from "chai";
import { network } from "hardhat";
import { USDC } from "../../../fixtures/deployDeleverager.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";
import { KEEPER, aKeeper, deployKept, deploySelling } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";
import { anExchange } from "./anExchange.ts";
import { aheadOfEachTransaction } from "./strangers.ts";

const connection = await network.create();

describe("A keeper with capital, and one pool for a collateral that it accepts", function () {
  this.timeout(300_000);
  let kept: Selling;
  beforeEach(async () => {
    kept = await connection.networkHelpers.loadFixture(deploySelling);
    await (await kept.token("USDC")).mint(KEEPER, 100_000n * USDC);
    await kept.supply(kept.stranger, "wstETH", 100);
    await kept.borrow(kept.stranger, "USDC", 10_000);
    await kept.protect({ collaterals: [kept.tokens.wstETH] }, kept.stranger);
    await kept.setPrice("wstETH", 130);
  });

  /** @param depth dollars for each 2 % that the price falls */
  const openPool = (price: number, depth: number) =>
    kept.exchange.open(kept.tokens.wstETH, kept.tokens.USDC, price, depth);

  async function run(
    limitUsd: number,
    beforeSending?: () => Promise<unknown>,
    afterLook?: () => Promise<unknown>,
  ) {
    const settings = { capital: { collaterals: { [kept.tokens.wstETH]: limitUsd } } };
    const tamper = aheadOfEachTransaction(connection, async () => beforeSending?.());
    const { look, keeper } = aKeeper(kept, { settings, tamper });
    for (let looks = 0; looks < 3; looks++) {
      await look(60_000);
      await afterLook?.();
    }

    const held = await (await kept.token("wstETH")).balanceOf(KEEPER);
    return { repayments: keeper.state.repayments, heldUsd: (130 * Number(held)) / 1e18 };
  }

  for (const [pool, price, depth] of [
    ["is thin and pays half the price", 65, 1_000],
    ["could take the whole repayment, but pays a twentieth too little", 123.5, 20_000],
    ["pays the price only for a crumb", 130, 500],
  ] as const)
    it(`K6: buys where the pool ${pool}`, async () => {
      await openPool(price, depth);

      const { repayments, heldUsd } = await run(50_000);

      expect(repayments).to.equal(1);
      expect(heldUsd).to.be.above(3_000);
    });

  it("K6: buys beside a thin pool only up to its limit", async () => {
    await openPool(65, 1_000);

    expectNearly((await run(1_000)).heldUsd, 1_000, 1);
  });

  it("K6: buys once a sale in a thin pool has failed in its block", async () => {
    const pool = await openPool(130, 20_000);

    const { heldUsd } = await run(
      50_000,
      () => pool.moveTo(110),
      () => pool.moveTo(130),
    );

    expect(heldUsd).to.be.above(3_000);
  });

  it("K6: sells in a thin pool that pays, and keeps nothing", async () => {
    await openPool(130, 20_000);

    expect(await run(50_000)).to.deep.equal({ repayments: 1, heldUsd: 0 });
  });

  for (const price of [127, 65])
    it(`K6: buys nothing while a deep pool pays ${price} for what the oracle values at 130`, async () => {
      await openPool(price, 60_000);

      expect(await run(50_000)).to.deep.equal({ repayments: 0, heldUsd: 0 });
    });
});

describe("A keeper with capital and no list of collaterals", function () {
  this.timeout(300_000);

  it("K6: buys no ether while a crash has made its pool thin", async () => {
    const other = await network.create();
    const funded = await deployKept(other);
    const exchange = await anExchange(other);
    const kept = { ...funded, router: exchange.router };
    await kept.protect();
    await kept.setPrice("WETH", 130);
    await exchange.open(kept.tokens.WETH, kept.tokens.USDC, 123.5, 20_000);

    const usual = aKeeper(kept);
    await usual.look();
    expect(usual.keeper.state.repayments).to.equal(0);

    const listing = aKeeper(kept, { settings: { capital: { collaterals: { [kept.tokens.WETH]: 50_000 } } } });
    await listing.look();
    expect(listing.keeper.state.repayments).to.equal(1);
  });
});
