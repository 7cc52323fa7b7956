import { expect } from "chai";
import { FREE_CALLS } from "../../../../committee/pool/liquidators.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";
import { aReader, loansIn, PLAIN } from "./reading.ts";

const API =
  "user.address,market.uniqueKey,market.lltv,market.collateralAsset.symbol,market.loanAsset.symbol," +
  "state.collateral,state.collateralUsd,state.borrowAssets,state.borrowAssetsUsd,state.supplyAssetsUsd,market.state.borrowAssetsUsd";
const POSITIONS = [
  "a,0x01,860000000000000000,WETH,USDC,50000000000000000,100,85000000,85,0,9999",
  "a,0x02,770000000000000000,WBTC,USDC,300000,300,30000000,30,0,9999",
  "lender,0x03,0,,USDC,0,,0,0,5000,0",
];
const APART = ["a: WETH 100 / USDC 85", "a (2): WBTC 300 / USDC 30"];

describe("A book with one row for each position", () => {
  const { read } = aReader();

  it("is read from Morpho's API, with the bonus that follows from the LLTV", () => {
    const book = read(API, ...POSITIONS);
    expect(loansIn(book)).to.deep.equal(APART);
    expect(book).to.deep.include({ calls: FREE_CALLS, flags: [] });
    expect(book.loans[0]!.collateral[0]!.threshold).to.equal(0.86);
    expectNearly(book.loans[0]!.collateral[0]!.bonus, 1.043841, 1e-6);
  });

  it("keeps pairs of assets apart without a market", () => {
    const header = "Wallet,Collateral,Debt Asset,Collateral ($),Debt ($),Liquidation Threshold";
    expect(loansIn(read(header, "a,WBTC,USDC,300,30,77%", "a,WETH,USDC,100,85,86%"))).to.deep.equal([
      "a: WBTC 300 / USDC 30",
      "a (2): WETH 100 / USDC 85",
    ]);
  });

  it("counts a debt of Compound v3 once beside each of its collaterals", () => {
    const header = "account,comet,collateral_symbol,base_symbol,collateral_usd,borrow_usd,threshold";
    expect(loansIn(read(header, "a,c,WBTC,USDC,300,85,0.8", "a,c,WETH,USDC,100,85,0.8"))).to.deep.equal([
      "a: WBTC 300 + WETH 100 / USDC 85",
    ]);
  });

  it("joins a borrower's reserves of Aave", () => {
    const book = read(
      "user.id,reserve.symbol,underlyingBalanceUSD,totalBorrowsUSD,reserve.reserveLiquidationThreshold,usageAsCollateralEnabledOnUser",
      "a,WETH,100,,8300,true",
      "a,USDC,20,85,7800,false",
    );
    expect(loansIn(book)).to.deep.equal(["a: WETH 100 / USDC 85"]);
  });

  it("takes assets from the header, and the threshold from the liquidation price", () => {
    const header = "userAddress,collateral.cbBTC,collateral.USD,borrowed.USDC,borrowed.USD,liquidationPrice";
    const book = read(header, "a,2,160000,86000,86000,50000");
    expect(loansIn(book)).to.deep.equal(["a: cbBTC 160000 / USDC 86000"]);
    expect(book.loans[0]!.collateral[0]!.threshold).to.equal(0.86);
    expect(() => read(header, "a,2,160000,86000,86000,5")).to.throw(/line 2: "5" .* gives no threshold/);
  });

  it("does not take a balance without a price for none", () => {
    const { assets } = read(API, "a,0x01,860000000000000000,ODD,RARE,5,,5,,0,0");
    expect(assets.map(({ hasPrice }) => hasPrice)).to.deep.equal([false, false]);
  });

  it("is refused as JSON, in tokens, and without symbols", () => {
    expect(() => read("{", '  "positions": []', "}")).to.throw(/is JSON, and a book is a CSV file/);
    expect(() => read(API.replace("state.borrowAssetsUsd", "x"), ...POSITIONS)).to.throw(
      /no column "debt_usd"/,
    );
    expect(() => read("user,collateral,debt,collateral_usd,debt_usd,lltv", "a,1.5,85,100,85,0.86")).to.throw(
      /line 2: "1.5" in column "collateral" is no symbol/,
    );
  });
});

describe("A column of a book that is not read", () => {
  const { read } = aReader();
  const withColumn = (column: string, first: string, second = first) =>
    read(`${PLAIN},${column}`, `p,a,collateral,WETH,100,0.8,1.05,${first}`, `p,a,debt,USDC,50,,,${second}`);

  const TELLING = [
    ["eModeCategoryId", "1"],
    ["emode", "1"],
    ["isIsolated", "true"],
    ["reserve.decimals", "18"],
    ["block_number", "1", "2"],
    ["day", "2025-01-01", "2025-01-02"],
    ["collateral_flag", "false"],
    ["liquidationThreshold", "0.9"],
  ] as const;
  for (const [column, first, second] of TELLING) {
    it(`is flagged if it is "${column}"`, () => {
      expect(withColumn(column, first, second).flags.join()).to.include(
        `"${column}" is not read, and may change`,
      );
    });
  }

  it("is only listed where it changes nothing", () => {
    for (const [column, cell] of Object.entries({
      note: "mine",
      date: "2025-01-01",
      eModeId: "0",
      share: "7",
    })) {
      const { flags, assumptions } = withColumn(column, cell);
      expect(flags).to.deep.equal([]);
      expect(assumptions).to.include(`The column "${column}" is not read.`);
    }
  });

  it("is named where it explains two rows for one balance", () => {
    expect(() => read(`${PLAIN},day`, "p,a,debt,USDC,50,,,1", "p,a,debt,USDC,60,,,2")).to.throw(
      /keep the rows of one "day"/,
    );
  });
});
