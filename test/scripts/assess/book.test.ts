import { expect } from "chai";
import { AAVE_CALLS, FREE_CALLS } from "../../../committee/pool/liquidators.ts";
import { readBook } from "../../../scripts/assess/book.ts";
import { linkOf } from "../../../scripts/market-data/symbols.ts";
import { aFolder, HEADER } from "./assessing.ts";

const ROWS = [
  "aave,1,collateral,wstETH,2000.5,1900,0.8,1.05,0,1.6004",
  "aave,1,debt,USDC,1000,1,,,0,1.6004",
  "aave,2,collateral,WBTC,900,,0.75,1.05,0,1.35",
  "aave,2,debt,WETH,500,1700,,,0,1.35",
];
const ALL = { pool: undefined, rules: undefined };

describe("A book of loans", () => {
  const folder = aFolder();
  const read = (...lines: readonly string[]) => readBook(folder.write("book.csv", ...lines), ALL)[0]!;

  it("gives each borrower's balances, and prices an asset that has only its worth", () => {
    const { assets, loans, flags } = read(HEADER, ...ROWS);
    expect(
      assets.map(({ name, follows, pricedBy, hasPrice }) => [name, follows, pricedBy, hasPrice]),
    ).to.deep.equal([
      ["USDC", "dollar", undefined, true],
      ["WBTC", "BTC", "market", true],
      ["WETH", "ETH", undefined, true],
      ["wstETH", "ETH", "market", true],
    ]);
    expect(loans[0]).to.deep.equal({
      borrower: "1",
      collateral: [{ asset: 3, usd: 2000.5, threshold: 0.8, bonus: 1.05, gain: 1.05 }],
      debt: [{ asset: 0, usd: 1000 }],
    });
    expect(flags).to.deep.equal([]);
  });

  const terms = (threshold: string, other: string, bonus: string) => [
    HEADER,
    ...ROWS.map((row) =>
      row.replace("0.8,1.05", `${threshold},${bonus}`).replace("0.75,1.05", `${other},${bonus}`),
    ),
  ];
  const FORMS: Readonly<Record<string, readonly string[]>> = {
    "a byte-order mark, semicolons and decimal commas": [`\uFEFF${HEADER}`, ...ROWS].map(
      (row) => `${row.replaceAll(",", ";").replaceAll(".", ",")}\r`,
    ),
    "other orders and one more column": [HEADER.toUpperCase(), ...ROWS.toReversed()].map((row) =>
      ["note", ...row.split(",").reverse()].join(),
    ),
    "NA for an empty cell": [HEADER, ...ROWS.map((row) => row.replaceAll(/,(?=,)/g, ",NA"))],
    "its header twice": [HEADER, ...ROWS.slice(0, 2), HEADER, ...ROWS.slice(2)],
    "per cent": terms("80", "75", "5"),
    "per cent signs": terms("80%", "75 %", "105%"),
    "basis points": terms("8000", "7500", "10500"),
    "the bonus without the debt": terms("0.8", "0.75", "0.05"),
    "an account without debt": [HEADER, ...ROWS, "aave,3,collateral,LINK,50,5,0.7,1.05,0,inf"],
    "a row twice": [HEADER, ...ROWS, ROWS[1]!],
  };
  for (const [form, lines] of Object.entries(FORMS)) {
    it(`is the same with ${form}`, () => {
      const [plain, { assets, loans }] = [read(HEADER, ...ROWS), read(...lines)];
      expect({ assets, loans }).to.deep.equal({ assets: plain.assets, loans: plain.loans });
    });
  }

  const FAULTS: readonly (readonly [row: string, sentence: RegExp])[] = [
    ["aave,3,lent,WETH,5,1,,,0,1", /line 6: "lent" in column "side" is neither/],
    ["aave,3,debt,WETH,-5,1,,,0,1", /line 6: "-5" in column "usd" is not between 0 and/],
    ["aave,3,debt,WETH,1e999,1,,,0,1", /line 6: "1e999" in column "usd"/],
    ["aave,3,debt,WETH,,1700,,,0,1", /line 6: the column "usd" is empty/],
    ["aave,3,debt,WETH,,,,,0,1", /line 6: WETH has no worth here/],
    ["aave,,debt,WETH,5,1,,,0,1", /line 6: the column "borrower" is empty/],
    ["aave,3,collateral,WETH,5,1,,1.05,0,1", /line 6: this collateral has no threshold/],
    [
      "aave,3,collateral,WETH,5,1,83,1.05,0,1",
      /line 6: "83" in column "threshold" .* not in the unit of the other rows/,
    ],
    ["aave,1,debt,usdc,999,1,,,0,1", /line 6: borrower 1 has other figures for this debt in USDC in line 3/],
  ];
  for (const [row, sentence] of FAULTS) {
    it(`is refused with the line of ${row}`, () => {
      expect(() => read(HEADER, ...ROWS, row)).to.throw(sentence);
    });
  }

  it("is told from a file that is none, and from one without loans", () => {
    expect(() => read("ts,borrower,asset,seized_usd", "1,2,WBTC,3")).to.throw(
      /is no book of loans. It has no column "side"/,
    );
    expect(() => read(HEADER)).to.throw(/has no loan/);
  });

  it("flags health factors that its rows do not give, and debt without collateral", () => {
    const { flags, loans } = read(
      HEADER,
      ...ROWS.map((row) => row.replace("1.35", "1.5")),
      "aave,3,debt,DAI,70,1,,,0,0",
    );
    expect(loans).to.have.length(3);
    expect(flags.join(" ")).to.match(
      /no collateral for 1 loan, with \$70 .* 1 of 2 checked loans.* 1\.500 in the book, 1\.350 by/,
    );
  });

  it("has no price for an asset whose rows have neither worth nor price", () => {
    const { assets } = read(HEADER, ...ROWS, "aave,2,collateral,LINK,,,0.7,1.05,0,");
    expect(assets.filter(({ hasPrice }) => !hasPrice).map(({ name }) => name)).to.deep.equal(["LINK"]);
  });

  it("gives each pool with the rules of its name, or the one that is named", () => {
    const file = folder.write(
      "two.csv",
      HEADER,
      ...ROWS,
      ...ROWS.map((row) => row.replace("aave", "morpho_weth")),
    );
    expect(readBook(file, ALL).map(({ calls }) => calls)).to.deep.equal([AAVE_CALLS, FREE_CALLS]);
    expect(readBook(file, { pool: "AAVE", rules: "comet" }).map(({ calls }) => calls)).to.deep.equal([
      FREE_CALLS,
    ]);
    expect(() => readBook(file, { ...ALL, pool: "spark" })).to.throw(
      /has no pool "spark", only aave and morpho_weth/,
    );
  });
});

describe("A symbol", () => {
  const LINKS: readonly (readonly [string, number | undefined, string | null, boolean, string])[] = [
    ["weth", 2_000, "ETH", false, "symbol"],
    ["PT-sUSDE-25SEP2025", 0.97, "dollar", true, "symbol"],
    ["PT_weETH_26DEC2024", undefined, "ETH", true, "symbol"],
    ["newETH", undefined, "ETH", true, "guess"],
    ["xUSD", 1.2, "dollar", true, "guess"],
    ["xUSD", 0.1, null, false, "guess"],
    ["ETHFI", 2, "ETHFI", false, "guess"],
    ["WAVAX", 20, "AVAX", false, "guess"],
    ["WETH-USDC LP", 1, null, false, "guess"],
    ["OTHER", undefined, null, false, "guess"],
    ["OTHER_DEBT", undefined, null, false, "guess"],
    ["ts", undefined, null, false, "guess"],
  ];
  for (const [symbol, priceUsd, ...expected] of LINKS) {
    it(`${symbol} at ${priceUsd ?? "no price"} follows ${expected[0] ?? "nothing"}`, () => {
      const { follows, pricedBy, knownBy } = linkOf(symbol, priceUsd);
      expect([follows, pricedBy !== undefined, knownBy]).to.deep.equal(expected);
    });
  }
});
