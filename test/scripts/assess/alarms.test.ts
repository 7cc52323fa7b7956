import { expect } from "chai";
import { draftedRungLevelsOf, rungLevelsOf, triggerRangeOf } from "../../../scripts/assess/draft/alarms.ts";

const historyOf = (scoresBps: readonly number[], days = 365) => ({
  days,
  hours: scoresBps.map((scoreBps) => ({ scoreBps, spreadBps: 9_00 })),
});

describe("The deleverager's range and the guardian's rung", () => {
  /** Scores from 0 to 49.99 %, each as often as the others. */
  const even = historyOf(Array.from({ length: 5_000 }, (_, i) => i));

  it("are what the score, without its spread, reached in the stated shares of hours", () => {
    expect(triggerRangeOf(even)).to.deep.equal({ calmBps: 40_00, alarmBps: 49_50 });
    expect(rungLevelsOf(even)).to.deep.equal({ enterBps: 49_75, exitBps: 47_50 });
  });

  it("keep a draft's rung out of easy reach after calm years, and leave it after stormy ones", () => {
    expect(draftedRungLevelsOf(even)).to.deep.equal({ enterBps: 70_71, exitBps: 47_50 });
    const stormy = historyOf([...new Array<number>(99).fill(1_00), 80_00]);
    expect(draftedRungLevelsOf(stormy).enterBps).to.equal(80_00);
  });

  it("follow from the median alone where the history is short", () => {
    const range = triggerRangeOf(historyOf([1, 20_00, 99_00], 179));
    expect(range).to.deep.equal(triggerRangeOf(historyOf([20_00], 1)));
    expect(range.calmBps).to.be.within(21_00, range.alarmBps - 10_00);
  });

  it("are values that the contracts take, whatever the scores", () => {
    for (const scores of [1, 365].flatMap((days) => [0, 10_000].map((bps) => historyOf([bps], days)))) {
      const [{ calmBps, alarmBps }, { enterBps, exitBps }] = [
        triggerRangeOf(scores),
        draftedRungLevelsOf(scores),
      ];
      expect(alarmBps).to.be.within(calmBps + 1, 10_000);
      expect(exitBps).to.be.within(1, enterBps - 1);
      expect(enterBps).to.be.at.most(10_000);
    }
  });
});
