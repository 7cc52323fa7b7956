import { expect } from "chai";
import { readArguments } from "../../../../committee/lib/command-line/command.ts";
import { backtestCommand } from "../../../../research/backtest/arguments.ts";
import {
  changeOf,
  differenceOf,
  harmsOf,
  sellingAsMuch,
} from "../../../../research/backtest/protection/judge.ts";
import { sumOf } from "../../../../research/backtest/protection/outcome.ts";
import type { Outcome } from "../../../../research/backtest/protection/outcome.ts";
import { protectionReport } from "../../../../research/backtest/protection/report.ts";
import { studyProtection } from "../../../../research/backtest/protection/study.ts";
import type { Tried } from "../../../../research/backtest/protection/trials.ts";
import { aPlay } from "./aPlay.ts";

const anOutcome = (own: Partial<Outcome> = {}): Outcome => ({ ...sumOf([]), paidUsd: 100, ...own });
const paying = (...usd: number[]): Outcome[] => usd.map((paidUsd) => anOutcome({ paidUsd }));

describe("The judgement of protected loans", () => {
  const hundreds = paying(100, 100, 100, 100, 100, 100);

  it("shows a saving that every crisis has, and none that hangs on one", () => {
    expect(changeOf(paying(90, 80, 90, 80, 90, 80), hundreds, "paidUsd").hi).to.be.below(-0.1);
    const lucky = differenceOf(paying(10, 101, 101, 101, 101, 101), hundreds, "paidUsd");
    expect([lucky.mean, lucky.hi]).to.deep.equal([-85, 6]);
    expect(differenceOf(paying(1), paying(2), "paidUsd")).to.include({ mean: -1, hi: null });
  });

  it("finds the fixed trigger that sells as much, or else the nearest", () => {
    const crises = [
      { fixed: [10, 20, 40, 50].map((soldUsd) => anOutcome({ soldUsd, paidUsd: soldUsd / 10 })) },
    ];
    const selling = (soldUsd: number) => sellingAsMuch(crises, [anOutcome({ soldUsd })]);
    expect(selling(25).outcomes[0]).to.include({ soldUsd: 25, paidUsd: 2.5 });
    expect([5, 20, 25, 99].map((usd) => selling(usd).place)).to.deep.equal([0, 0.25, 0.3125, 1]);
  });

  it("counts more bad debt, liquidations or fees as harm, and what is not known, but not fewer loans", () => {
    expect(harmsOf(anOutcome({ paidUsd: 99 }), anOutcome({ newLoansUsd: 1_000 }))).to.deep.equal([]);
    const worse = anOutcome({ badDebtUsd: NaN, usersLiquidated: 0.25 });
    expect(harmsOf(worse, anOutcome())).to.deep.equal(["badDebtUsd", "usersLiquidated"]);
  });
});

describe("npm run backtest -- --protected", function () {
  this.timeout(120_000);

  it("names each crisis in which a rung does harm, and says what it has not judged", async () => {
    const { deps } = await aPlay();
    const study = await studyProtection({ ...deps, draws: 1 }, deps.history, { from: 0, to: Infinity }, []);
    const tried = study.earlier[0]!;
    const { none } = tried.everybody;
    const harmful = { ...none, badDebtUsd: none.badDebtUsd + 5, heldHours: 1 };
    const earlier: Tried[] = [
      { ...tried, everybody: { none, both: harmful, fall: none, losses: none, harsh: none } },
    ];
    expect(protectionReport({ ...study, earlier }, 1, 48))
      .to.include(`both rungs, raised in 1, the pool is worse off in 1.\n  - ${tried.crisis.name}: bad debt`)
      .and.include("the fall's rung, raised in 0, the pool is worse off in 0.")
      .and.include("Not judged: no crisis from 2024-07 on")
      .and.include("Not judged: the prices before 2024-07 are too few")
      .and.not.match(/NaN|undefined/);
  });

  it("takes --later, and no other study", () => {
    const read =
      (...args: string[]) =>
      () =>
        readArguments(backtestCommand, ["--data", ".", "--protected", ...args]);
    expect(read("--later", ".")).not.to.throw();
    for (const other of ["--pool", "--loans"]) expect(read(other)).to.throw("a study of its own");
  });
});
