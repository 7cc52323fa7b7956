import { expect } from "chai";
import { readBook } from "../../../../scripts/assess/book.ts";
import type { Chosen, Meaning } from "../../../../scripts/assess/book/meanings.ts";
import { ALL, aReader } from "./reading.ts";

type Book = Readonly<Record<string, string>>;
/** A header, and its cells with spaces between them. */
type Extra = readonly [header: string, cells: string];

const BY_POSITION: Book = {
  borrower: "a b c",
  collateral_asset: "WETH WETH WBTC",
  collateral_usd: "1000 400 250",
  debt_asset: "USDC USDC DAI",
  debt_usd: "790 240 100",
  threshold: "0.83 0.83 0.78",
};

const BY_SIDE: Book = {
  borrower: "a a b",
  side: "collateral debt collateral",
  asset: "WETH USDC WBTC",
  usd: "1000 790 250",
  threshold: "0.83 0 0.78",
};

const ADDRESSES = ["a", "b", "c"].map((digit) => `0x${digit.repeat(40)}`).join(" ");

/** For each required meaning: a column that is proposed, and columns with similar headers that must not be. */
const REQUIRED: readonly (readonly [Meaning, Book, Extra, ...Extra[]])[] = [
  [
    "borrower",
    BY_POSITION,
    ["holder", ADDRESSES],
    ["holder", "12.5 3.25 8.1"],
    ["holder", "2024-01-01 2024-01-02 2024-01-03"],
    ["holder", "WETH WBTC USDC"],
    ["holder", "a NULL c"],
    ["token_address", ADDRESSES],
  ],
  ["side", BY_SIDE, ["kind", "supply borrow supply"], ["kind", "stable variable stable"]],
  [
    "asset",
    BY_SIDE,
    ["coin", "WETH USDC PEARL"],
    ["coin", "1.5 790 2"],
    ["coin", ADDRESSES],
    ["coin", "ERC20 ERC20 native"],
  ],
  [
    "usd",
    BY_SIDE,
    ["dollar_worth", "1000 790 250"],
    ["dollar_worth", "high low low"],
    ["dollar_worth", "1e18 7.9e20 2e18"],
    ["dollar_worth", "-5 790 250"],
    ["dollar_worth", "1.05 1.38 1.95"],
    ["amount", "50 790 40"],
    ["value_eth", "50 40 11"],
    ["balance.amount.value", "1000 790 250"],
  ],
  [
    "collateral_asset",
    BY_POSITION,
    ["collateral_coin", "WETH WETH WBTC"],
    ["collateral_coin", "0.5 0.2 0.004"],
    ["collateral_type", "isolated cross cross"],
  ],
  [
    "collateral_usd",
    BY_POSITION,
    ["collateral_dollar_worth", "1000 400 250"],
    ["collateral_dollar_worth", "WETH WETH WBTC"],
    ["collateral_qty", "50 20 40"],
    ["collateral_value_ratio", "120 160 250"],
  ],
  [
    "debt_asset",
    BY_POSITION,
    ["debt_coin_symbol", "USDC USDC DAI"],
    ["debt_coin_symbol", "790 240 100"],
    ["supply_symbol", "WETH WETH WBTC"],
  ],
  [
    "debt_usd",
    BY_POSITION,
    ["open_debt", "$790 $240 $100"],
    ["open_debt", "790 240 100"],
    ["open_debt_usd", "0 0 0"],
    ["borrow_limit_usd", "800 320 180"],
  ],
  [
    "threshold",
    BY_POSITION,
    ["ltv_limit", "8300 8300 7800"],
    ["Standardized health factor", "1.05 1.38 1.95"],
    ["Standardized health factor", "0.95 0.98 0.91"],
    ["ltv_limit", "1.05 1.38 1.95"],
    ["ltv_limit", "0.83 0.83 7.8"],
    ["ltv", "79% 60% 40%"],
    ["ltv_mode", "0 1 1"],
    ["ltv", "NULL NULL NULL"],
    ["liquidation_premium", "0.05 0.05 0.07"],
    ["liquidation_price", "1900 2400 3100"],
    ["liquidation_date", "2024-01-01 2024-01-02 2024-01-03"],
  ],
];

/** For each optional meaning: cells that fit it, and cells that do not. */
const OPTIONAL: readonly (readonly [Meaning, string, string])[] = [
  ["bonus", "5% 5% 7.5%", "0.83 0.83 0.78"],
  ["price", "2000 1 60000", "WETH USDC WBTC"],
  ["health", "1.05 inf 1.95", "0.83 0.83 0.78"],
  ["pool", "core core prime", "1.5 2.5 3.5"],
  ["market", "1 1 2", "true false true"],
  ["isCollateral", "true false 1", "1000 0 250"],
];

describe("A refused book", () => {
  const { folder } = aReader();

  function refusalOf(book: Book, ...column: Chosen[]): string {
    const columns = Object.values(book).map((cells) => cells.split(" "));
    const rows = columns[0]!.map((_, row) => columns.map((cells) => cells[row]).join(","));
    const path = folder.write("book.csv", Object.keys(book).join(","), ...rows);

    try {
      readBook(path, { ...ALL, column });
    } catch (error) {
      return (error as Error).message;
    }
    return expect.fail("It was not refused.");
  }

  const replaced = (book: Book, meaning: Meaning, ...extras: Extra[]): Book =>
    Object.fromEntries([...Object.entries(book).filter(([name]) => name !== meaning), ...extras]);

  for (const [meaning, book, fitting, ...others] of REQUIRED) {
    it(`gets a proposal for ${meaning} only from a column that fits`, () => {
      expect(refusalOf(replaced(book, meaning, fitting))).to.contain(`--column ${meaning}=${fitting[0]};`);

      for (const other of others)
        expect(refusalOf(replaced(book, meaning, other)), other.join()).to.contain(`${meaning}=HEADER;`);
    });
  }

  for (const [meaning, fitting, other] of OPTIONAL) {
    it(`gets a misspelt header for ${meaning} corrected only to a column that fits`, () => {
      const misspelt = { meaning, header: "extras" };

      expect(refusalOf({ ...BY_SIDE, extra: fitting }, misspelt)).to.contain(`--column ${meaning}=extra.`);
      expect(refusalOf({ ...BY_SIDE, extra: other }, misspelt)).to.contain("name one of them");
    });
  }

  it("gets the column that fits, although another has a more similar header", () => {
    const book = replaced(BY_POSITION, "threshold", ["ltv", "0.79 0.6 0.4"], ["ltv_limit", "83 83 78"]);

    expect(refusalOf(book)).to.contain("--column threshold=ltv_limit;");
  });

  it("takes values that repeat for thresholds, and values that vary for borrowers and dollars", () => {
    const cellsOf = (cell: (row: number) => number | string): string =>
      Array.from({ length: 200 }, (_, row) => cell(row)).join(" ");
    const book = { side: cellsOf(() => "collateral"), asset: cellsOf(() => "WETH") };
    const withValues = (count: number): string =>
      refusalOf({
        ...book,
        holder: cellsOf((row) => `id${row % count}`),
        dollar_worth: cellsOf((row) => 1000 + (row % count)),
        ltv: cellsOf((row) => 7000 + (row % count)),
      });

    expect(withValues(200)).to.contain(
      "borrower=holder --column usd=dollar_worth --column threshold=HEADER;",
    );
    expect(withValues(2)).to.contain("borrower=HEADER --column usd=HEADER --column threshold=ltv;");
  });

  it("gets proposals from its header, although a row names an asset USD", () => {
    const book = {
      holder: "a a",
      kind: "collateral debt",
      coin: "WETH USD",
      dollar_worth: "100 80",
      ltv: "0.83 0",
    };

    expect(refusalOf(book)).to.contain(
      "--column asset=coin --column usd=dollar_worth --column threshold=ltv;",
    );
  });

  it("is told about its header, although a row is broken too", () => {
    const book = replaced(BY_POSITION, "threshold", ["ltv_limit", "0.83 0.83 0,78"]);

    expect(refusalOf(book)).to.contain("--column threshold=ltv_limit;");
  });
});
