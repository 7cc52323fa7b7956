import { expect } from "chai";
import { readBook } from "../../../../scripts/assess/book.ts";
import type { Chosen } from "../../../../scripts/assess/book/meanings.ts";
import type { Subject } from "../../../../scripts/assess/subject.ts";
import { createDice } from "../../../simulator/dice.ts";
import type { Dice } from "../../../simulator/dice.ts";
import { ALL, aReader, loansIn } from "./reading.ts";

const RESERVES = [
  "user_address,symbol,supply_usd,borrow_usd,liquidation_threshold,liquidation_bonus",
  "a,WETH,600000,0,0.83,1.05",
  "a,WBTC,400000,0,0.78,1.05",
  "a,USDC,0,790000,0.78,1.05",
];

/** A row for each reserve, for each position, and for each side, under the less preferred names. */
const BOOKS = [
  RESERVES,
  [
    "Wallet,Collateral,Debt Asset,Total Collateral ($),Total Debt ($),LT,Liq Penalty",
    "a,WBTC,USDC,300,30,0.77,1.05",
    "b,WETH,USDC,100,85,0.86,1.05",
  ],
  [
    "address,type,token,value_usd,liquidation_ltv,lif",
    "a,collateral,WETH,100,0.8,1.05",
    "a,debt,USDC,50,,",
    "b,collateral,WBTC,90,0.7,1.05",
    "b,debt,DAI,40,,",
  ],
];

const namesOf = (...parts: string[][]): string[] =>
  parts.reduce((names, words) => names.flatMap((name) => words.map((word) => `${name}${word}`)));

/** Headers that joins and exports add, each with cells of its kind. */
const ADDITIONS: readonly (readonly [names: readonly string[], cell: (dice: Dice) => string])[] = [
  [
    namesOf(
      ["", "total_", "account_", "market_"],
      ["", "collateral_", "supply_", "deposit_", "debt_", "borrow_", "loan_"],
      ["usd", "value_usd", "balance_usd"],
    ),
    (dice) => String(dice.between(1_000, 9_999) * 1_000),
  ],
  [
    namesOf(["", "collateral_", "debt_", "loan_"], ["asset", "symbol", "token"]),
    (dice) => dice.pick(["LINK", "GHO"]),
  ],
  [["borrower", "user", "owner", "account_id", "on_behalf_of"], (dice) => dice.hex(20)],
  [
    ["threshold", "market_lltv", "reserve_liquidation_threshold", "ltv"],
    (dice) => `0.${dice.between(40, 60)}`,
  ],
  [["bonus", "liquidation_incentive"], (dice) => `1.${dice.between(10, 15)}`],
];

/** What a score is made of. */
const resultOf = (book: Subject): string =>
  JSON.stringify([loansIn(book), book.loans.map(({ collateral }) => collateral), book.calls]);

describe("A column that is added to a book", () => {
  const { read } = aReader();

  it("leaves the result as it is, or is named in a flag or a refusal", () => {
    let changed = 0;

    for (let seed = 1; seed <= 600; seed++) {
      const dice = createDice(seed);
      const lines = dice.pick(BOOKS);
      const [names, cellOf] = dice.pick(ADDITIONS);
      const name = dice.pick(names);
      const place = dice.between(0, 6);
      const added = lines.map((line, row) =>
        line
          .split(",")
          .toSpliced(place, 0, row === 0 ? name : cellOf(dice))
          .join(),
      );

      let book: Subject;
      try {
        book = read(...added);
      } catch (error) {
        expect((error as Error).message, `seed ${seed}`).to.contain("book.csv");
        continue;
      }
      if (resultOf(book) === resultOf(read(...lines))) continue;

      changed++;
      expect(book.flags.join(), `seed ${seed}: ${added[0]}`).to.contain(`"${name}"`);
    }

    expect(changed, "books whose result changed").to.be.above(100);
  });

  it("is not taken for a row's collateral if it is the account's total", () => {
    const book = read(...RESERVES.map((line, row) => `${row === 0 ? "total_collateral_usd" : 1e6},${line}`));

    expect(loansIn(book)).to.deep.equal(["a: WBTC 400000 + WETH 600000 / USDC 790000"]);
    expect(book.flags.join())
      .to.contain('"total_collateral_usd" is not read')
      .and.contain("--column collateral_usd=supply_usd");
  });

  it("raises no flag if it only repeats the column that is read", () => {
    expect(read(...RESERVES.map((line, row) => `${line},${row === 0 ? "owner" : "a"}`)).flags).to.deep.equal(
      [],
    );
  });
});

describe("--column", () => {
  const { folder, read } = aReader();
  const ODD = [
    "Client,Pledged Coin,Pledged ($),debt_asset,debt_usd,max_ltv_allowed",
    "a,WETH,100,USDC,80,0.86",
  ];
  const CHOSEN: readonly Chosen[] = [
    { meaning: "borrower", header: "client" },
    { meaning: "collateral_asset", header: "Pledged Coin" },
    { meaning: "collateral_usd", header: "Pledged ($)" },
  ];
  const THRESHOLD: Chosen = { meaning: "threshold", header: "max_ltv_allowed" };

  const readWith = (lines: readonly string[], ...column: Chosen[]): Subject =>
    readBook(folder.write("book.csv", ...lines), { ...ALL, column })[0]!;

  it("gives any header a meaning", () => {
    expect(loansIn(readWith(ODD, ...CHOSEN, THRESHOLD))).to.deep.equal(["a: WETH 100 / USDC 80"]);
  });

  it("is proposed with the nearest header where a column is missing", () => {
    expect(() => readWith(ODD, ...CHOSEN)).to.throw("say so with --column threshold=max_ltv_allowed;");
  });

  it("settles which of two columns is read, without a flag", () => {
    const lines = RESERVES.map((line, row) => `${line},${row === 0 ? "lt" : 0.5}`);
    const book = readWith(lines, { meaning: "threshold", header: "lt" });

    expect(book.loans[0]!.collateral.map(({ threshold }) => threshold)).to.deep.equal([0.5, 0.5]);
    expect(book.flags).to.deep.equal([]);
  });

  it("is refused for a header that the book lacks, and for a meaning that its form lacks", () => {
    expect(() => readWith(ODD, { meaning: "threshold", header: "max_ltv" })).to.throw(
      /"max_ltv", which .* does not have: .*try --column threshold=max_ltv_allowed/,
    );
    expect(() => readWith(ODD, ...CHOSEN, THRESHOLD, { meaning: "side", header: "debt_asset" })).to.throw(
      /no book|leave out/,
    );
  });

  it("is not needed for symbols that stand in lists of one", () => {
    const header = "wallet,lltv,loan_symbol,collateral_symbol,borrow_usd,collateral_usd";

    expect(loansIn(read(header, "a,0.86,['USDC'],{WETH},800,1000"))).to.deep.equal([
      "a: WETH 1000 / USDC 800",
    ]);
  });
});
