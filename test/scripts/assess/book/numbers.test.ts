import { expect } from "chai";
import { aReader, PLAIN } from "./reading.ts";

describe("A number in a book", () => {
  const { read } = aReader();
  const withAmounts = (threshold: string, held: string, owed: string, between = ",") =>
    read(
      PLAIN.replaceAll(",", between),
      ["p,a,collateral,WETH".split(","), `"${held}"`, `"${threshold}"`, "5"].flat().join(between),
      ["p,a,debt,USDC".split(","), `"${owed}"`, "", ""].flat().join(between),
    );
  const heldOf = (...cells: Parameters<typeof withAmounts>) => withAmounts(...cells).loans[0]!.collateral[0]!;

  const AMOUNTS = {
    "18,400,000": 18_400_000,
    $18400000: 18_400_000,
    "$1,000,000.50": 1_000_000.5,
    "1.000.000,50": 1_000_000.5,
    "1 000 000": 1_000_000,
    "1\u202f000,5\u00a0$": 1_000.5,
    "1'000.5": 1_000.5,
    "12,34,567": 1_234_567,
    " $ 1,250.00 ": 1_250,
    "USD 850,000": 850_000,
    "1.84E+07": 18_400_000,
    " $ -   ": 0,
    "-1.2e-9": 0,
    "(0.00)": 0,
  };
  for (const [text, usd] of Object.entries(AMOUNTS)) {
    it(`is ${usd} if it is written ${text}`, () => {
      expect(heldOf("0.86", text, "5").usd).to.equal(usd);
    });
  }

  for (const text of ["-0.01", "($1,000.00)", "$-5", "5-", "€5", "1,00,0", "1.000.5", "1$000", "5k"]) {
    it(`is refused if it is written ${text}`, () => {
      expect(() => heldOf("0.86", text, "5")).to.throw(`line 2: "${text}" in column "usd"`);
    });
  }

  it("has thousands or decimals as its column has, else as its file has", () => {
    expect(heldOf("0.86", "850.000", "1.000.000").usd).to.equal(850_000);
    expect(heldOf("0,86", "850.000", "5", ";").usd).to.equal(850_000);
    const doubted = withAmounts("0,86", "850,000", "5", ";");
    expect(doubted.loans[0]!.collateral[0]!.usd).to.equal(850);
    expect(doubted.flags).to.deep.equal([
      '"850,000" in column "usd" is read with decimals, not as thousands.',
    ]);
  });

  it("is refused where nothing tells thousands from decimals, or where its column has both signs", () => {
    expect(() => heldOf("86", "850,000", "5")).to.throw(/line 2: .* as 850 or 850000/);
    expect(() => heldOf("86", "850.000", "5", ";")).to.throw(/line 2: .* as 850 or 850000/);
    expect(() => heldOf("86", "1,000.5", "1,5")).to.throw(/line 3: .* another decimal sign/);
  });

  it("is flagged where a dash alone is taken for 0", () => {
    expect(withAmounts("0.86", "-", "5").flags.join()).to.include("A dash in place of an amount");
  });

  it("may be a ratio in units of 1e18, but not beside other units", () => {
    const rows = ["a", "b"].map((name) => `p,${name},collateral,WETH,9,860000000000000000,1.05e18`);
    const lines = [PLAIN, ...rows, "p,a,debt,USDC,5,,"];
    expect(read(...lines).loans[0]!.collateral[0]).to.include({ threshold: 0.86, bonus: 1.05 });
    expect(() => read(...lines, "p,c,collateral,WETH,9,0.86,")).to.throw(
      /line 5: .* not in the unit of the other/,
    );
  });
});
