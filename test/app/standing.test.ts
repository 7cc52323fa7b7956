import { expect } from "chai";
import { bandsOf, standingOf } from "../../app/standing.ts";
import { EXAMPLE_BANDS } from "../../committee/proposals/score.ts";
import type { VoteState } from "../../committee/page/types.ts";
import { aVote } from "./aState.ts";

const LOW = aVote("harmless", { unchecked: [] });
const scored = (scoreBps: number) => ({ score: { ...LOW.score!, scoreBps } });
const shown = (more: Partial<VoteState>) => {
  const { riskClass, words } = standingOf({ ...LOW, ...more });
  return [riskClass, words];
};

describe("How the page warns of a proposal", () => {
  it("is green where all was read and nothing found", () => {
    expect(shown({})).to.deep.equal(["Low", "Risk class Low"]);
  });

  const due = { pool: "0x01", loans: 7, dueLoans: 4, dueUsd: 1, borrowableUsd: 0 } as const;
  const doubts: Readonly<Record<string, Partial<VoteState>>> = {
    "an unread call": {
      calls: [{ ...LOW.calls[0]!, problems: ["Nobody has published what this function does."] }],
    },
    "a skipped simulation": { unchecked: ["Its calls were not simulated."] },
    "an exempt call": { risk: { ...LOW.risk!, reason: "exempt", riskBps: null } },
    "a degraded score": { score: { ...LOW.score!, status: "degraded" } },
    "loans that are not judged yet": { loans: null },
    "loans that could be liquidated": { loans: [due] },
    "no score": { risk: null, score: null },
  };
  for (const [what, more] of Object.entries(doubts)) {
    it(`is not green beside ${what}, and such a doubt lowers no warning`, () => {
      expect(shown(more)[0]).to.not.equal("Low");
      expect(shown({ ...more, ...scored(9_000) })[0]).to.equal("Strict");
    });
  }

  it("goes by the newest score where that is worse than the class that was fixed, and by the class where that is", () => {
    const risk = { ...LOW.risk!, class: "Elevated", riskBps: 3_500 } as const;
    expect(shown({ risk, ...scored(6_900) })).to.deep.equal(["Strict", "Risk class Strict"]);
    expect(shown({ risk, ...scored(0) })).to.deep.equal(["Elevated", "Risk class Elevated"]);
  });

  it("goes by the score where the governor has no gate, and by the review where there is no committee", () => {
    expect(bandsOf({ risk: null })).to.deep.equal(EXAMPLE_BANDS);
    expect(shown({ risk: null, ...scored(7_900) })).to.deep.equal(["Strict", "Risk class Strict"]);
    expect(shown({ risk: null, score: null, review: { class: "Elevated", scoreBps: 2_500 } })[0]).to.equal(
      "Elevated",
    );
  });
});
