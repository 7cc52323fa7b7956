import { expect } from "chai";
import { judge, poolReport } from "../../../research/backtest/pool-score/report.ts";
import type { Outcome } from "../../../research/backtest/replay.ts";
import type { PoolWindow } from "../../../research/backtest/pool-score/study.ts";

const anOutcome = (badDebtUsd: number, capacityHoursLost: number): Outcome => ({
  badDebtUsd,
  peakBadDebtUsd: 2 * badDebtUsd,
  liquidatedUsd: 0,
  capacityHoursLost,
  leadInCapacityHoursLost: 0,
  calmCapacityHoursLost: capacityHoursLost / 10,
  liquidationsCausedByCommittee: 0,
  liquidatedHereOnly: 0,
});

/** Four days of calm and one of loss; the score warns a day before, the rules of debt never, the price always. */
const aWindow = (name: string): PoolWindow => ({
  name,
  halfLostAt: 102,
  alone: anOutcome(name === "c" ? 0 : 9_000, 0),
  guarded: anOutcome(name === "c" ? 0 : 4_000, 70),
  raises: name === "c" ? 0 : 2,
  hours: Array.from({ length: 20 }, (_, i) => {
    const [hour, lost] = [6 * i, i >= 16];
    return {
      hour,
      lost,
      calm: i < 12,
      says: {
        "pool's score": lost ? 0.9 : i >= 13 ? 0.3 : 0,
        "debt near liquidation": (i % 3) / 10,
        "near debt x volatility": 0.01,
        "price score": 0.5,
      },
    };
  }),
});

describe("The judgement of the pool's score", () => {
  const windows = ["a", "b", "c"].map(aWindow);

  it("ranks what warns above what does not, and counts the warning's lead", () => {
    const [score, near, , price] = judge(windows);
    expect(score).to.include({ predictor: "pool's score", auc: 1, averagePrecision: 1 });
    expect(score!.leads).to.deep.equal([24, 24, 24]);
    expect(near!.auc).to.be.lessThan(0.7);
    expect(price!.auc).to.equal(0.5);
    expect(price!.leads).to.deep.equal([null, null, null]);
  });

  it("says how often the loss came where the score said so", () => {
    const report = poolReport(windows, ["A notice."]);
    expect(report).to.contain("It followed 12 of 60 scored hours, in 3 windows.");
    expect(report).to.match(/\| 6 +\| 90\.0 % +\| 100\.0 % +\|/);
    expect(report).to.contain("- A notice.");
  });

  it("says what the guardian saved and withheld where it acted or the pool lost", () => {
    const report = poolReport(windows, []);
    expect(report).to.match(/\| a +\| 9,000 \/ 18,000 +\| 4,000 \/ 8,000 +\| 2 +\| 70 +\| 7 +\|/);
    expect(report).not.to.match(/\| c +\|/);
  });
});
