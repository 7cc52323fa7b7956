import { expect } from "chai";
import { parseEther } from "ethers";
import { network } from "hardhat";
import { messageOf } from "../../../committee/lib/errors.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { NATIVE } from "../../../committee/lib/token.ts";
import { usdIn } from "../../../committee/pool/loan.ts";
import type { Loan } from "../../../committee/pool/loan.ts";
import { findPool, PROTOCOLS } from "../../../committee/pool/protocols.ts";
import { deployCompoundV2, sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import type { CompoundV2Market } from "../../fixtures/adapters/deployCompoundV2.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aBorrower, aReadPool, draw } from "./aReadPool.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const REVERTS = "0x60006000fd";
const LOANS = 200;
const PRICES = [2_000, 40_000, 1, 300];

async function aPool() {
  const world = await deployCompoundV2(connection);
  const [weth, wbtc, usdc, native] = world.markets as [
    CompoundV2Market,
    CompoundV2Market,
    CompoundV2Market,
    CompoundV2Market,
  ];
  for (const [place, market] of world.markets.entries())
    await market.supply(world.admin, 2e7 / PRICES[place]!);

  const pool = lowerHex(world.address);

  return { ...world, ...(await aReadPool(connection, pool, "compoundV2")), pool, weth, wbtc, usdc, native };
}

const liquidityOf = ({ collateral, debt }: Loan): number =>
  collateral.reduce((sum, { usd, threshold }) => sum + usd * threshold, 0) - usdIn(debt);

describe("The loans of a Compound v2 pool, on Venus's bytecode", () => {
  const load = () => networkHelpers.loadFixture(aPool);

  it(`match getAccountLiquidity on ${LOANS} loans with 6, 8 and 18 decimals, after interest and a fall`, async () => {
    const { comptroller, markets, admin, weth, wbtc, startNode } = await load();

    for (let number = 0; number < LOANS; number++) {
      const borrower = await aBorrower(connection, number);
      const pick = (name: string): number => Math.floor(4 * draw(`${name} ${number}`));
      const usd = 10 ** (1 + 4 * draw(`size ${number}`));

      for (const place of new Set([pick("first"), pick("second")]))
        await markets[place]!.supply(borrower, usd / PRICES[place]!);
      for (const place of new Set([pick("owed"), pick("also owed")]))
        await markets[place]!.borrow(borrower, (0.29 * usd) / PRICES[place]!);
    }
    await networkHelpers.mine(1_000_000);
    await weth.setPrice(1_234.56789012);
    await wbtc.setPrice(21_987.65);

    // The reader must add the interest itself. The pool counts it only once each market has accrued it.
    const book = await startNode()();
    await ethers.provider.send("evm_setAutomine", [false]);
    for (const { shares } of markets)
      await shares.connect(admin).getFunction("accrueInterest").send({ gasLimit: 1e6 });
    await ethers.provider.send("evm_setAutomine", [true]);
    await networkHelpers.mine();

    expect([book.loans.length, book.disagreeing, book.doubts]).to.deep.equal([LOANS, [], []]);
    for (const loan of book.loans) {
      const [, free, short] = (await comptroller.getFunction("getAccountLiquidity")(
        loan.borrower,
      )) as bigint[];
      const oneBlockOfInterest = 1e-8 * (usdIn(loan.collateral) + usdIn(loan.debt));

      expectNearly(liquidityOf(loan), Number(free! - short!) / 1e18, 1e-3 + oneBlockOfInterest);
    }
    expect(book.loans.filter((loan) => liquidityOf(loan) < 0).length).to.be.within(5, LOANS - 5);
  });

  it("follow a liquidation, a transfer of shares, an exit and a repayment", async () => {
    const { admin, comptroller, weth, wbtc, usdc, startNode } = await load();
    const [first, second, third] = [
      await aBorrower(connection, 1),
      await aBorrower(connection, 2),
      await aBorrower(connection, 3),
    ];
    for (const borrower of [first, second, third]) {
      await weth.supply(borrower, 10);
      await usdc.borrow(borrower, borrower === first ? 15_000 : 1_000);
    }
    await wbtc.supply(second, 1);
    const read = startNode();
    await read();

    await weth.setPrice(1_800);
    await usdc.liquidate(admin, first.address, 5_000, weth.address);
    await sendChecked(comptroller, second, "exitMarket", wbtc.address);
    await sendChecked(weth.shares, second, "transfer", first, 100e8);
    await usdc.token!.mint(third, usdc.units(1));
    await usdc.token!.connect(third).approve(usdc.address, ethers.MaxUint256);
    await sendChecked(usdc.shares, third, "repayBorrow", ethers.MaxUint256);
    const { loans, disagreeing } = await read();

    const held = loans.map(({ borrower, collateral }) => [borrower, Math.round(usdIn(collateral))]);
    expect(held).to.have.deep.members([
      [lowerHex(first.address), 18_000 - 5_400 + 3_600],
      [lowerHex(second.address), 18_000 - 3_600],
    ]);
    expect(disagreeing).to.deep.equal([]);
  });

  it("count a gift to a market as collateral of its holders", async () => {
    const { listMarket, usdc, startNode } = await load();
    const thin = await listMarket({ symbol: "THIN", decimals: 18, usd: 1, factor: 0.5 });
    const borrower = await aBorrower(connection, 1);
    await thin.supply(borrower, 1_000);
    await usdc.borrow(borrower, 100);
    const read = startNode();
    await read();

    await thin.token!.mint(thin.address, thin.units(2_000));

    expect(usdIn((await read()).loans[0]!.collateral)).to.equal(3_000);
  });

  it("have one entry for an asset with two markets, and one for the native market", async () => {
    const { listMarket, wbtc, native, startNode } = await load();
    const again = await listMarket({
      symbol: "WBTC",
      decimals: 8,
      usd: 0,
      factor: 0.3,
      token: wbtc.token!,
      feed: wbtc.feed,
    });
    const borrower = await aBorrower(connection, 1);
    await wbtc.supply(borrower, 3);
    await again.supply(borrower, 1);
    await native.borrow(borrower, 10);

    const { assets, loans, disagreeing } = await startNode()();

    expect(assets.map(({ symbol }) => symbol)).to.deep.equal(["WETH", "WBTC", "USDC", "BNB"]);
    expect([assets[3]!.asset, disagreeing]).to.deep.equal([NATIVE, []]);
    expect(loans[0]!.collateral.map(({ usd }) => usd)).to.deep.equal([160_000]);
    expectNearly(loans[0]!.collateral[0]!.threshold, 0.6, 1e-12);
  });

  it("are still read, with a doubt, where a borrower has entered a market whose token is broken", async () => {
    const { weth, wbtc, startNode } = await load();
    const borrower = await aBorrower(connection, 1);
    await weth.supply(borrower, 100);
    await wbtc.borrow(borrower, 1);
    await networkHelpers.setCode(wbtc.asset, REVERTS);

    const { loans, doubts } = await startNode()();

    expect(loans).to.have.length(1);
    expect(doubts!.join(" ")).to.contain(`${lowerHex(wbtc.address)} cannot accrue interest`);
  });

  it("have a doubt where the dollars are nearly worthless, and are refused where the oracle counts in ether", async () => {
    const { weth, usdc, listMarket, startNode } = await load();
    await listMarket({ symbol: "GHO", decimals: 18, usd: 1, factor: 0 });
    await usdc.setPrice(0.0005);
    expect((await startNode()()).doubts!.join(" ")).to.contain("If it does not count in dollars");

    await weth.setPrice(1);

    expect(await startNode()().then(() => "", messageOf)).to.contain(
      "counts in WETH: it prices USDC at 0.0005",
    );
  });
});

describe("What a Compound v2 pool lists", () => {
  const load = () => networkHelpers.loadFixture(aPool);

  it("warns of a collateral market that is empty or nearly so, and of no other", async () => {
    const { pool, admin, listMarket, pin } = await load();
    const list = (symbol: string, factor: number) => listMarket({ symbol, decimals: 18, usd: 1, factor });
    await list("EMPTY", 0.5);
    await list("ONLYLENT", 0);
    await (await list("THIN", 0.5)).supply(admin, 500);
    const inflated = await list("INFLATED", 0.5);
    await inflated.supply(admin, 1e-8);
    await inflated.token!.mint(inflated.address, inflated.units(1e6));

    const { warnings = [] } = (await findPool(pool, await pin()))!;

    expect(warnings.map((one) => one.replace(/ \(0x\w+\)/, "").split(". ")[0])).to.deep.equal([
      "The market of EMPTY backs loans and is empty",
      "The market of THIN backs loans and is nearly empty: it holds $500",
      "The market of INFLATED backs loans and is nearly empty: its shares add up to 50 base units",
    ]);
  });

  it("names a feed only while the oracle reads it", async () => {
    const { pool, admin, oracle, markets, usdc, pin } = await load();
    await sendChecked(oracle, admin, "setUnderlyingPrice", usdc.address, parseEther("1.5"));

    const { assets } = (await findPool(pool, await pin()))!;

    expect(assets.map(({ feed }) => feed)).to.deep.equal(
      markets.map((market) => (market === usdc ? null : lowerHex(market.feed.target as string))),
    );
  });

  it("refuses a fork that lacks a function, by its name", async () => {
    const { pool, weth, usdc, startNode } = await load();
    await weth.supply(await aBorrower(connection, 1), 1);
    await usdc.borrow(await aBorrower(connection, 1), 100);
    await networkHelpers.setCode((await weth.shares.getFunction("implementation")()) as string, REVERTS);

    const refusal = await startNode()().then(() => "", messageOf);

    expect(refusal).to.match(
      new RegExp(`${pool} looks like a fork of Compound v2, but 0x\\w+ does not answer balanceOf\\(\\)`),
    );
  });

  it("tells a borrower of a freeze, and gives no health where the pool cannot value the loan", async () => {
    const { pool, admin, comptroller, weth, usdc, pin } = await load();
    const { stopOf, healthOf } = PROTOCOLS.compoundV2;
    const asset = lowerHex(weth.asset);
    const borrower = await aBorrower(connection, 1);
    const readHealth = async () => {
      const view = healthOf!(pool, lowerHex(borrower.address));
      return view.decode(await ethers.provider.call({ to: view.target, data: view.data }));
    };
    await weth.supply(borrower, 1);
    await usdc.borrow(borrower, 1_500);
    expect([await stopOf(pool, asset, await pin()), await readHealth()]).to.deep.equal([
      "none",
      { isDue: false, health: null },
    ]);

    for (const name of ["_setMintPaused", "_setBorrowPaused"])
      await sendChecked(comptroller, admin, name, weth.address, true);
    await weth.setPrice(1_000);
    expect([await stopOf(pool, asset, await pin()), (await readHealth())?.isDue]).to.deep.equal([
      "frozen",
      true,
    ]);

    await sendChecked(comptroller, admin, "_setSeizePaused", true);
    await weth.setPrice(0);
    expect([await stopOf(pool, asset, await pin()), await readHealth()]).to.deep.equal(["paused", null]);
  });
});
