import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { uniformFrom } from "../../../committee/lib/random.ts";
import { usdIn } from "../../../committee/pool/loan.ts";
import { VAULT_TIMELOCK, morphoPrice } from "../../fixtures/adapters/deployMetaMorpho.ts";
import type { MorphoLoan } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aMarketOf, assetIn } from "./aMarketOf.ts";
import type { Market } from "./aMarketOf.ts";

const USDC = 10n ** 6n;

describe("A vault that has lent USD 200,000 to one of its markets", () => {
  let market: Market;
  before(async () => (market = await aMarketOf("morpho")));

  /** A stranger who lends in Morpho Blue itself. */
  const aStranger = async () => {
    await market.reset();
    const { stranger, connection } = market;
    const vault = market.vault!;
    const morpho = vault.morpho.connect(stranger);
    await vault.usdc.mint(stranger, 10n ** 10n * USDC);
    await vault.usdc.connect(stranger).approve(morpho, MaxUint256);
    return {
      ...vault,
      lend: ({ params }: MorphoLoan["market"], usd: bigint, to = stranger.address) =>
        morpho.supply(params, usd * USDC, 0, to, "0x"),
      leave: ({ params }: MorphoLoan["market"], usd: bigint) =>
        morpho.withdraw(params, usd * USDC, 0, stranger, stranger),
      wait: () => connection.networkHelpers.mine(5),
    };
  };

  for (const seed of [1, 2, 3]) {
    it(`P5: is owed its share of each market's loans (seed ${seed})`, async () => {
      const { steth, link, lend, borrow, deposit, wait } = await aStranger();
      const random = uniformFrom(seed);
      const [a, b, own] = [0, 1, 2].map(() => 50_000 + Math.floor(300_000 * random())) as [
        number,
        number,
        number,
      ];
      await deposit(BigInt(800_000 + own) * USDC);
      await lend(steth, BigInt(a));
      await lend(link, BigInt(b));
      await market.open(0, 1_000n, 100_000n);
      await borrow(market.stranger, { market: link, held: 100_000n, owed: 60_000n });
      await wait();
      const { loans, totalDebtUsd } = await market.startNode().read();
      const shares = [1e6 / (1e6 + a), own / (own + b)] as const;
      for (const [i, share] of shares.entries()) expectNearly(loans[i]!.share, share, 1e-9);
      expect(loans.map(({ debt }) => Math.round(usdIn(debt)))).to.deep.equal([100_000, 60_000]);
      expectNearly(totalDebtUsd, 100_000 * shares[0] + 60_000 * shares[1], 0.01);
    });
  }

  it("P5: has no loans and no doubts in a market where it has nothing, or only what somebody gave it", async () => {
    const { address, link, morpho, lend, borrow, wait } = await aStranger();
    await market.open(0, 1_000n, 100_000n);
    await lend(link, 200_000_000n);
    await borrow(market.stranger, { market: link, held: 200_000_000n, owed: 200_000_000n });
    await market.switchOff(link.params.oracle);
    for (const wei of [0n, 100n]) {
      if (wei > 0n) await morpho.connect(market.stranger).supply(link.params, wei, 0, address, "0x");
      await wait();
      const book = await market.startNode().read();
      expect([book.loans.length, book.doubts, book.sources.size]).to.deep.equal([1, [], 1]);
      expectNearly(book.totalDebtUsd, 100_000, 0.01);
      expect(assetIn(book, link.params.collateralToken).symbol).to.equal("LINK");
    }
  });

  it("P5: keeps its share when a lender or a depositor comes or goes for the round's block", async () => {
    const { steth, lend, leave, deposit, wait } = await aStranger();
    await lend(steth, 200_000n);
    await market.open(0, 1_000n, 100_000n);
    const { read } = market.startNode();
    const expectShare = async (share: number) => {
      expectNearly((await read()).loans[0]!.share, share, 1e-9);
    };
    for (const [there, back, usd] of [
      [lend, leave, 1_000_000_000n],
      [leave, lend, 200_000n],
    ] as const) {
      await wait();
      await there(steth, usd);
      await expectShare(0.5);
      await back(steth, usd);
      await expectShare(0.5);
    }
    await wait();
    await deposit(600_000n * USDC);
    await expectShare(0.5);
    await wait();
    await expectShare(0.8);
  });

  it("P5: is never owed more than it has lent, when somebody has just lent and borrowed far more", async () => {
    const { steth, lend, wait } = await aStranger();
    await market.open(0, 1_000n, 100_000n);
    await market.supply(market.stranger, 1_000_000n, market.stranger);
    await wait();
    await lend(steth, 100_000_000n);
    await market.borrow(market.stranger, 100_000_000n);
    expectNearly((await market.startNode().read()).totalDebtUsd, 200_000, 0.01);
  });

  it("P4: shows the loans of a failing oracle as unpriced, though another market prices the same collateral", async () => {
    const { steth, morpho, vault, allocator, deposit, borrow, wait } = await aStranger();
    const oracle = await market.connection.ethers.deployContract("MorphoPriceDouble");
    await oracle.setPrice(morphoPrice(200n));
    const twin = { ...steth, params: { ...steth.params, oracle: await oracle.getAddress() } };
    await morpho.createMarket(twin.params);
    await vault.submitCap(twin.params, 100_000n * USDC);
    await market.pass(VAULT_TIMELOCK);
    await vault.acceptCap(twin.params);
    await vault.connect(allocator).setSupplyQueue([await vault.withdrawQueue(2)]);
    await deposit(100_000n * USDC);
    await market.open(0, 100n, 10_000n);
    await borrow(market.stranger, { market: twin, held: 100n, owed: 5_000n });
    await market.switchOff(steth.params.oracle);
    await wait();
    const book = await market.startNode().read();
    const prices = book.loans.map(({ collateral }) => book.assets[collateral[0]!.asset]!.price);
    expect(prices).to.deep.equal([0n, 200_00000000n]);
    expect(assetIn(book, steth.params.collateralToken).price).to.equal(200_00000000n);
    expect(book.doubts).to.have.length(1);
  });
});
