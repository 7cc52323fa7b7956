import { expect } from "chai";
import { MaxUint256, Wallet } from "ethers";
import { network } from "hardhat";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { askChain } from "../../../../scripts/local-chain/rpc.ts";
import { USDC } from "../../../fixtures/deployDeleverager.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";
import { KEEPER, KEEPER_KEY, aKeeper, deployKept, deploySelling, openLoans } from "./aKeeper.ts";
import type { Kept } from "./aKeeper.ts";
import { GWEI, aMempool } from "./aMempool.ts";
import { aSteppedKeeper } from "./aSteppedKeeper.ts";
import { aStranger } from "./strangers.ts";

const { ethers, networkHelpers } = await network.create();
const { networkHelpers: withoutRoute } = await network.create();

const readHeld = async (kept: Kept, symbol: "WETH" | "LINK" | "USDC"): Promise<number> =>
  Number(await (await kept.token(symbol)).balanceOf(KEEPER)) / (symbol === "USDC" ? 1e6 : 1e18);

/** A stranger borrows all that the pool has of an asset. */
async function lendOut({ aave, tokens, stranger, supply }: Kept, symbol: "WETH" | "USDC"): Promise<void> {
  await supply(stranger, "WBTC", 100_000);
  const liquidity = await aave.pool.getVirtualUnderlyingBalance(tokens[symbol]);
  await aave.pool.connect(stranger).borrow(tokens[symbol], liquidity, 2, 0, stranger);
}

describe("A keeper with capital and no route", () => {
  let kept: Kept;
  beforeEach(async () => {
    kept = await withoutRoute.loadFixture(deployKept);
    await kept.protect();
  });

  /** A stranger offers the keeper a million dollars of an asset at the pool's price, in a calm market. */
  async function offerCollateral(symbol: "WETH" | "LINK", tokens: number, health: number): Promise<void> {
    const { stranger, aave } = kept;
    await kept.supply(stranger, symbol, tokens);
    const { totalCollateralBase, currentLiquidationThreshold } = await aave.pool.getUserAccountData(stranger);
    await kept.borrow(
      stranger,
      "USDC",
      Number(totalCollateralBase * currentLiquidationThreshold) / 1e12 / health,
    );
    await kept.protect(
      { collaterals: [kept.tokens[symbol]], lowTrigger: 200_00, highTrigger: 200_00 },
      stranger,
    );
  }

  it("K6: repays with its own tokens and withdraws the ether, unless selling it would cost more than the fee", async () => {
    await kept.setPrice("WETH", 130);
    await aKeeper(kept, { settings: { sellingCostBps: 200 } }).look();
    expect(await readHeld(kept, "WETH")).to.equal(0);

    await aKeeper(kept).look();

    expectNearly(await kept.healthOf(), 1.21, 0.001);
    expectNearly(130 * (await readHeld(kept, "WETH")) + (await readHeld(kept, "USDC")), 100_048, 2);
  });

  it("K6: buys no collateral that the operator has not accepted, and only up to the limit of one that is", async () => {
    await offerCollateral("LINK", 250_000, 1.2);
    const { look, advice } = aKeeper(kept);
    await look();
    expect(await readHeld(kept, "LINK")).to.equal(0);
    expect(advice()).to.include("no route sells LINK");

    const accepting = aKeeper(kept, {
      settings: { capital: { collaterals: { [kept.tokens.LINK]: 20_000 } } },
    });
    for (let looks = 0; looks < 3; looks++) await accepting.look(60_000);
    expectNearly(4 * (await readHeld(kept, "LINK")), 20_000, 1);
  });

  const acceptLink = (usd: number) => ({ capital: { collaterals: { [kept.tokens.LINK]: usd } } });

  /** LINK halves, and the stranger adds as much again, so that the loan stays due. */
  async function halveLink(): Promise<void> {
    await kept.setPrice("LINK", 2);
    await kept.supply(kept.stranger, "LINK", 250_000);
  }

  for (const isRestarted of [false, true])
    it(`K6: counts what it holds at cost${isRestarted ? ", after a restart too" : ""}, until some of it is sold`, async () => {
      await offerCollateral("LINK", 250_000, 1.2);
      const first = aKeeper(kept, { settings: acceptLink(20_000) });
      await first.look();
      await halveLink();

      const { look, advice } = isRestarted ? aKeeper(kept, { settings: acceptLink(20_000) }) : first;
      await look(60_000);
      expectNearly(await readHeld(kept, "LINK"), 5_000, 1);
      expect(advice()).to.include("has bought as much of it as it may");

      const wallet = new Wallet(KEEPER_KEY, kept.connection.ethers.provider);
      await (await kept.token("LINK")).connect(wallet).transfer(kept.dao, 1_000n * 10n ** 18n);
      for (let looks = 0; looks < 2; looks++) await look(60_000);
      expectNearly(await readHeld(kept, "LINK"), 4_000 + 2_000, 1);
    });

  it("K6: keeps the cost of tokens that it advances and gets back", async () => {
    await offerCollateral("LINK", 250_000, 1.2);
    const { keeper, look } = aKeeper(kept, { settings: acceptLink(20_000) });
    await look();
    await halveLink();
    const { repayments } = keeper.state;

    const { LINK } = kept.tokens;
    const borrower = await aStranger(kept, "borrower of LINK");
    await kept.aave.configurator.setReserveFlashLoaning(LINK, false);
    await kept.supply(borrower, "LINK", 30_000);
    await kept.borrow(borrower, "LINK", 14_000);
    await kept.protect(
      { collaterals: [LINK], debts: [LINK], lowTrigger: 200_00, highTrigger: 200_00 },
      borrower,
    );
    for (let looks = 0; looks < 4; looks++) await look(60_000);

    expect(keeper.state.repayments).to.be.above(repayments);
    expectNearly(await readHeld(kept, "USDC"), 80_000, 500);
  });

  it("K6: counts a purchase at its own prices where the debt's token has fallen too", async () => {
    await kept.supply(kept.stranger, "LINK", 250_000);
    await kept.borrow(kept.stranger, "WETH", 3_000);
    const terms = { collaterals: [kept.tokens.LINK], debts: [kept.tokens.WETH] };
    await kept.protect({ ...terms, lowTrigger: 200_00, highTrigger: 200_00 }, kept.stranger);
    await (await kept.token("WETH")).mint(KEEPER, 1_000n * 10n ** 18n);
    await aKeeper(kept, { settings: acceptLink(20_000) }).look();

    await kept.setPrice("LINK", 2);
    await kept.setPrice("WETH", 100);
    await aKeeper(kept, { settings: acceptLink(20_000) }).look();

    expectNearly(await readHeld(kept, "LINK"), 5_000, 1);
  });

  for (const [fault, answerLogs] of [
    ["refuses logs", () => Promise.reject(new ChainError("RPC_REFUSED", "the method does not exist"))],
    ["has none of the logs", () => []],
  ] as const)
    it(`K6: buys nothing more where the endpoint ${fault}, and says so`, async () => {
      await offerCollateral("LINK", 250_000, 1.2);
      await aKeeper(kept, { settings: acceptLink(10_000) }).look();

      const tamper = (method: string) => (method === "eth_getLogs" ? answerLogs() : undefined);
      const { look, advice } = aKeeper(kept, { settings: acceptLink(20_000), tamper });
      await look();

      expectNearly(await readHeld(kept, "LINK"), 2_500, 1);
      expect(advice()).to.include("does not show what its LINK cost");
    });

  it("K6: counts the purchase of an earlier process that is mined in the middle of a look", async () => {
    const { connection, multicall, address, aave } = kept;
    await offerCollateral("LINK", 250_000, 1.2);
    const mempool = aMempool(connection, { suggested: GWEI, taken: GWEI });
    const settings = { address, gasFeed: aave.feeds.WETH, ...acceptLink(20_000) };
    const earlier = await aSteppedKeeper(connection, {
      key: KEEPER_KEY,
      multicall,
      settings,
      tamper: mempool.tamper,
    });
    await earlier.liveBlock();
    await earlier.keeper.close();

    const tamper = (method: string, params: readonly unknown[]) =>
      method === "eth_getBalance" && mempool.isWaiting()
        ? mempool.mine().then(() => askChain(connection.provider, method, params))
        : undefined;
    await aKeeper(kept, { settings: acceptLink(20_000), tamper }).look();

    expectNearly(await readHeld(kept, "LINK"), 5_000, 1);
  });

  it("K6: buys from no loan above the highest health, and spends at most half of its money on ether", async () => {
    await offerCollateral("WETH", 5_000, 1.5);
    await aKeeper(kept).look();
    expect(await readHeld(kept, "WETH")).to.equal(0);

    const { look } = aKeeper(kept, { settings: { capital: { maxHealthBps: 200_00 } } });
    for (let looks = 0; looks < 3; looks++) await look(60_000);
    expectNearly(await readHeld(kept, "USDC"), 50_000, 1_000);
  });

  it("K6: spends at most its limit on one loan, and no more than it has on all of a batch", async () => {
    await openLoans(kept, 3, 1_000);
    await kept.setPrice("WETH", 130);
    const capital = { collaterals: { [kept.tokens.WETH]: 1e9 }, maxLoanUsd: 35_000 };

    await aKeeper(kept, { settings: { capital } }).look();

    const repaid = await kept.deleverager.queryFilter(kept.deleverager.filters.Deleveraged());
    expect(repaid.length).to.be.at.least(3);
    expect(repaid.every(({ args }) => args.repaid <= 35_000n * USDC)).to.equal(true);
    expect(await readHeld(kept, "USDC")).to.be.below(100);
  });

  it("K6: buys no collateral that the pool cannot pay out", async () => {
    await lendOut(kept, "WETH");
    await kept.setPrice("WETH", 130);
    const { look, advice } = aKeeper(kept);

    await look();

    expect(await readHeld(kept, "USDC")).to.equal(100_000);
    expect(advice()).to.include("the pool has too little WETH");
  });
});

describe("A keeper with capital and a route", () => {
  it("K6: keeps no collateral that the exchange pays too little for", async () => {
    const kept = await networkHelpers.loadFixture(deploySelling);
    await kept.protect();
    await (await kept.token("USDC")).mint(KEEPER, 100_000n * USDC);
    await kept.setPrice("WETH", 130);
    await kept.ether.moveTo(120);

    await aKeeper(kept).look();

    expect(await readHeld(kept, "USDC")).to.equal(100_000);
  });

  for (const obstacle of ["is fully lent", "has flash loans off"])
    it(`advances its own tokens where the debt's reserve ${obstacle}, and has them back from the sale`, async () => {
      const kept = await networkHelpers.loadFixture(deploySelling);
      const usdc = await kept.token("USDC");
      await kept.protect();
      if (obstacle === "is fully lent") await lendOut(kept, "USDC");
      else await kept.aave.configurator.setReserveFlashLoaning(usdc, false);
      await kept.moveEther(130);
      const { look, advice, keeper } = aKeeper(kept);
      await look();
      expect(advice()).to.include(
        obstacle === "is fully lent" ? "the pool has too little USDC" : "switched off flash loans of USDC",
      );

      await usdc.mint(KEEPER, 5_000n * USDC);
      await usdc.connect(new Wallet(KEEPER_KEY, ethers.provider)).approve(keeper.state.executor!, 1);
      await look(60_000);

      expectNearly(await kept.healthOf(), 1.21, 0.001);
      expectNearly(await readHeld(kept, "USDC"), 5_046, 2);
      const approvals = await usdc.queryFilter(usdc.filters.Approval(KEEPER));
      expect(
        approvals.map(({ args }) => args.value),
        "as USDT asks",
      ).to.deep.equal([1n, 0n, MaxUint256]);
      expect(advice()).to.equal("");
    });
});
