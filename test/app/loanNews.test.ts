import { expect } from "chai";
import { listAmounts } from "../../app/loan/remedy-preview.ts";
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

  it("has the total that keepers have sold, and what a liquidation has cost", () => {
    const sold = aSoldBorrower();
    const pool = sold.pools[0]!;
    const sale = pool.history!.events[0]!;
    const events = [{ ...sale, kind: "liquidation", feeBps: null, feeUsd: 640 } as const, sale, sale, sale];
    const history = { ...pool.history!, events, repayments: 3, liquidations: 1, feesUsd: 849 };

    const { total, detail } = describeAnswer({ ...sold, pools: [{ ...pool, history }] }).loans[0]!.sale!;

    expect(total).to.match(/^In 3.sales, keepers have sold 20.7.WETH, for USD.849 in fees/);
    expect(detail).to.match(/bonus cost USD.640/);
  });

  it("names the form's own amount, if the loan is due at the pool's price and worse at the market's", () => {
    const sold = aSoldBorrower();
    const pool = sold.pools[0]!;
    const { alarm, ...loan } = pool.loans![0]!;
    const due = {
      ...loan,
      health: 0.95,
      alarm: { ...alarm!, atReference: { health: 0.76, debtUsd: 10_000 } },
    };

    const { advice, remedies, holdings } = describeAnswer({ ...sold, pools: [{ ...pool, loans: [due] }] })
      .loans[0]!;

    expect(advice).to.match(/^Act at once: repay USD.3,092 for a health of 1.10/);
    expect(listAmounts(due, remedies.offered[0]!, remedies.targetHealth)[0]!.units).to.equal(3_092_000_000n);
    expect(holdings.map(({ isInDoubt }) => isInDoubt)).to.deep.equal([true, false]);
  });

  it("calls a proposal a danger to a loan that is due anyway only if it lowers the health", () => {
    const listWarnings = (health: number) => {
      const votes = [{ marketId: aVote("harmless").marketId, after: { isDue: true, health } }];
      const { warnings } = describeAnswer(aBorrower([aSafeLoan({ health: 0.95, votes })])).loans[0]!;

      return warnings.filter(({ href }) => href !== undefined).map(({ kind }) => kind);
    };

    expect(listWarnings(0.95)).to.deep.equal([]);
    expect(listWarnings(0.9)).to.deep.equal(["problem"]);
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
