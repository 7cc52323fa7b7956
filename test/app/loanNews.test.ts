import { expect } from "chai";
import type { LoansView } from "../../app/loan/types.ts";
import { describeLoans } from "../../app/loan/view.ts";
import type { BorrowerState, FallChance } from "../../committee/page/borrower/types.ts";
import { aBorrower, aSafeLoan, aSoldBorrower } from "./aBorrower.ts";
import { aState, aVote } from "./aState.ts";

const STATE = aState();

const describeAnswer = (answer: BorrowerState, state = STATE): LoansView =>
  describeLoans({ answer, state, now: answer.time, trouble: null, isBehind: false, isRun: false });

describe("What a borrower is told", () => {
  it("begins with the liquidation where that has left no loan", () => {
    const sold = aSoldBorrower();
    const pool = sold.pools[0]!;
    const events = [{ ...pool.history!.events[0]!, kind: "liquidation", feeBps: null } as const];
    const history = { ...pool.history!, events, liquidations: 1 };

    const { sale } = describeAnswer({ ...sold, pools: [{ ...pool, loans: [], history }] }).emptyPools[0]!;
    expect(sale!.sentence).to.contain("A liquidator took 6.9");
    expect(sale!.when).to.match(/^1.h ago, after 1.sale$/);
  });

  it("has no warning of a proposal that leaves the health alone and lacks only its events", () => {
    const noEvents = "The simulation did not give the calls' events, so changes were not seen.";
    const judge = (unchecked: readonly string[], health: number | null): string => {
      const vote = aVote("harmless", { unchecked });
      const after = health === null ? null : { isDue: false, health };
      const answer = aBorrower([aSafeLoan({ votes: [{ marketId: vote.marketId, after }] })]);

      return describeAnswer(answer, { ...STATE, votes: [vote] }).loans[0]!.verdict.tone;
    };

    expect(judge([noEvents], 1.66)).to.equal("Low");
    expect(judge([noEvents], 1.5)).to.equal("none");
    expect(judge([noEvents], null)).to.equal("none");
    expect(judge([noEvents, "The new code was not read."], 1.66)).to.equal("none");
  });

  it("has no more digits of a chance than the evidence bears, and rounds a bound outwards", () => {
    const cases: readonly (readonly [number, FallChance["bound"], string])[] = [
      [9, null, "well below 1 %"],
      [23, null, "up to about 1 %"],
      [4_37, null, "about 4 %"],
      [26_50, null, "about 25 %"],
      [99_00, null, "above 95 %"],
      [1_20, "at most", "at most 2 %"],
      [64_00, "at least", "at least 60 %"],
    ];

    for (const [threeDaysBps, bound, words] of cases) {
      const loan = aSafeLoan({ chance: { ...aSafeLoan().chance!, threeDaysBps, bound } });
      expect(describeAnswer(aBorrower([loan])).loans[0]!.chance!.threeDays.replace("\u00a0", " ")).to.equal(
        words,
      );
    }
  });
});
