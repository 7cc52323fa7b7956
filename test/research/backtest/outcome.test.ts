import { expect } from "chai";
import { readArguments } from "../../../committee/lib/command-line/command.ts";
import { backtestCommand } from "../../../research/backtest/arguments.ts";
import { compareOutcome } from "../../../research/backtest/outcome.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aReader, PLAIN } from "../../scripts/assess/book/reading.ts";

describe("A real outcome", () => {
  const { read } = aReader();

  it("is compared loan by loan, in collateral", () => {
    const debts = { hit: 80_000, spared: 79_000, grown: 10_000, safe: 10_000 };
    const rows = Object.entries(debts).flatMap(([name, usd]) => [
      `morpho,${name},collateral,cbBTC,100000,0.86,1.05`,
      `morpho,${name},debt,USDC,${usd},,`,
    ]);
    const { groups, deep, real } = compareOutcome(read(PLAIN, ...rows), 1_000, [
      { borrower: "hit", repaidUsd: 40_000, badDebtUsd: 0 },
      { borrower: "hit", repaidUsd: 20_000, badDebtUsd: 0 },
      { borrower: "grown", repaidUsd: 70_000, badDebtUsd: 7 },
      { borrower: "new", repaidUsd: 1_000, badDebtUsd: 0 },
    ]);
    expect(
      Object.values(groups).map((one) => [one.borrowers, one.assessUsd, one.realUsd].map(Math.round)),
    ).to.deep.equal([
      [1, 84_000, 63_000],
      [1, 82_950, 0],
      [1, 0, 73_500],
      [1, 0, 1_050],
    ]);
    expectNearly(deep.liquidatedUsd, 166_950, 1);
    expect(real).to.deep.equal({ liquidatedUsd: 137_550, badDebtUsd: 7 });
  });

  it("is a study of its own", () => {
    const args = ["--data", "data", "--outcome", "real", "--debt"];
    expect(() => readArguments(backtestCommand, args)).to.throw(/--outcome is a study of its own/);
  });
});
