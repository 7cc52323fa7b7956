import { expect } from "chai";
import { readBook } from "../../../../scripts/assess/book.ts";
import { saveBook } from "../../../../scripts/assess/files.ts";
import { listenToErrors } from "../assessing.ts";
import { ALL, aReader, loansIn, PLAIN } from "./reading.ts";

const [WETH, WBTC] = ["collateral,WETH,100,0.86,1.04", "collateral,WBTC,300,0.86,1.04"];
const [USDC, USDT] = ["debt,USDC,85,,", "debt,USDT,30,,"];
const APART = ["a: WBTC 300 / USDT 30", "a (2): WETH 100 / USDC 85"];
const JOINED = ["a: WBTC 300 + WETH 100 / USDC 85 + USDT 30"];
const UNCLEAR = /line 2: borrower a is in several isolated markets.* in a column "market"/;

const of = (pool: string, ...rows: readonly string[]) => rows.map((row) => `${pool},a,${row}`);

describe("One address in several markets of a book", () => {
  const { folder, read } = aReader();
  listenToErrors();
  const withColumn = (pool: string, column: string, ...cells: readonly string[]) =>
    read(`${PLAIN},${column}`, ...of(pool, WETH, WBTC, USDT, USDC).map((row, i) => `${row},${cells[i]}`));

  for (const column of ["market", "marketId", "market.uniqueKey", "Market ID", "chain", "protocol"]) {
    it(`has a loan for each "${column}"`, () => {
      expect(loansIn(withColumn("p", column, "y", "x", "x", "y"))).to.deep.equal(APART);
    });
  }

  it("is split by the order of Morpho's rows, with a flag", () => {
    for (const rows of [of("morpho", WETH, USDC, WBTC, USDT), of("morpho", USDT, WBTC, USDC, WETH)]) {
      const book = read(PLAIN, ...rows);
      expect(loansIn(book))
        .to.have.length(2)
        .and.satisfy((all: string[]) => all.join().includes("WETH 100 / USDC 85"));
      expect(book.flags.join()).to.include("only the order of the rows");
    }
  });

  it("is split by health factors in any order", () => {
    const { loans, flags } = withColumn("morpho", "health", "1.012", "8.6", "8.6", "1.012");
    expect(loans.map(({ collateral, debt }) => [collateral[0]!.usd, debt[0]!.usd])).to.have.deep.members([
      [100, 85],
      [300, 30],
    ]);
    expect(flags).to.deep.equal([]);
  });

  it("may owe one asset in two of Morpho's markets", () => {
    const book = read(PLAIN, ...of("morpho", WETH, USDC, WBTC, USDC));
    expect(loansIn(book)).to.deep.equal(["a: WBTC 300 / USDC 85", "a (2): WETH 100 / USDC 85"]);
  });

  it("has a loan for each debt on Compound v3, where a market takes several collaterals", () => {
    expect(loansIn(read(PLAIN, ...of("comet", WETH, WBTC, USDC)))).to.have.length(1);
    expect(loansIn(read(PLAIN, ...of("compound_v3", WETH, WBTC, USDC, WBTC, USDT)))).to.deep.equal([
      "a: WBTC 300 + WETH 100 / USDC 85",
      "a (2): WBTC 300 / USDT 30",
    ]);
  });

  const REFUSED = {
    "collaterals first": of("morpho", WETH, WBTC, USDC, USDT),
    "two collaterals for one debt": of("morpho", WETH, USDC, WBTC),
    "two debts on Compound v3": of("comet", WETH, USDC, USDT),
    "rows that alternate by chance": of("morpho", WETH, USDC, WBTC, USDT).toSpliced(1, 0, `morpho,b,${WETH}`),
  };
  for (const [what, rows] of Object.entries(REFUSED)) {
    it(`is refused with ${what}`, () => {
      expect(() => read(PLAIN, ...rows)).to.throw(UNCLEAR);
    });
  }

  it("is refused where its market is none of Morpho's, or is missing in a row", () => {
    expect(() => withColumn("morpho", "market", "base", "base", "base", "base")).to.throw(UNCLEAR);
    expect(() => withColumn("p", "market", "y", "x", "", "y")).to.throw(/line 4: this row names no market/);
  });

  it("stays one loan on Aave, also where each reserve is called a market", () => {
    expect(loansIn(read(PLAIN, ...of("aave", WETH, USDC, WBTC, USDT)))).to.deep.equal(JOINED);
    expect(loansIn(withColumn("aave", "market", "aWETH", "aWBTC", "aUSDT", "aUSDC"))).to.deep.equal(JOINED);
    const file = folder.write("rules.csv", PLAIN, ...REFUSED["collaterals first"]);
    expect(loansIn(readBook(file, { ...ALL, rules: "aave" })[0]!)).to.deep.equal(JOINED);
  });

  it("has a loan in each pool", () => {
    const file = folder.write("pools.csv", PLAIN, ...of("core", WETH, USDC), ...of("prime", WBTC, USDT));
    expect(readBook(file, ALL).flatMap(loansIn)).to.deep.equal(["a: WETH 100 / USDC 85", APART[0]]);
  });

  it("is read back as it was saved, with collateral that backs nothing on the chain", () => {
    const split = read(PLAIN, ...of("morpho", WETH, USDC, WBTC, USDT));
    const loans = split.loans.map((loan) => ({
      ...loan,
      collateral: loan.collateral.map((held) => ({ ...held, threshold: held.usd === 100 ? 0 : 0.86 })),
    }));
    saveBook(folder.path("saved.csv"), { ...split, loans });
    expect(readBook(folder.path("saved.csv"), ALL)[0]).to.deep.include({
      loans,
      calls: split.calls,
      flags: split.flags,
    });
  });
});

describe("A supply in a book", () => {
  const { read } = aReader();
  const ALONE = ["a: WETH 100 / USDC 85"];
  const withSwitch = (column: string, cell: string) =>
    read(
      `${PLAIN},${column}`,
      ...of("aave", `${WETH},TRUE`, `${USDC},false`, `supply,DAI,200,0.7,1.05,${cell}`),
    );

  for (const column of ["usageAsCollateralEnabledOnUser", "isCollateral", "enabled_as_collateral"]) {
    it(`is no collateral where "${column}" says so`, () => {
      expect(loansIn(withSwitch(column, "false"))).to.deep.equal(ALONE);
      expect(withSwitch(column, "1").loans[0]!.collateral).to.have.length(2);
    });
  }

  it("is flagged where that column is empty, and refused where it is not understood", () => {
    expect(withSwitch("isCollateral", "").flags.join()).to.include(
      "leaves open whether a supply is collateral",
    );
    expect(() => withSwitch("isCollateral", "maybe")).to.throw(/line 4: "maybe" in column "isCollateral"/);
  });

  it("is no collateral with a threshold of 0", () => {
    expect(loansIn(read(PLAIN, ...of("aave", WETH, USDC, "collateral,DAI,200,0,1.05")))).to.deep.equal(ALONE);
  });

  it("is lent where a subgraph calls other rows collateral, and is collateral where it does not", () => {
    const told = read(
      PLAIN,
      ...of("morpho", "COLLATERAL,WETH,100,0.86,", "BORROWER,USDC,85,,", "LENDER,DAI,200,,"),
    );
    const untold = read(PLAIN, ...of("aave", "LENDER,WETH,100,0.86,1.05", "BORROWER,USDC,85,,"));
    expect([told, untold].map(loansIn)).to.deep.equal([ALONE, ALONE]);
    expect(told.flags.join()).to.include("Left out as lent");
    expect(untold.flags.join()).to.include("is taken for collateral");
  });
});
