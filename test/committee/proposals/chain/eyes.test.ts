import { expect } from "chai";
import { scoreProposal } from "../../../../committee/proposals/score.ts";
import type { ProposalSnapshot } from "../../../../committee/proposals/snapshot.ts";
import { VIEWS } from "../../../../research/proposals/judge/views.ts";
import type { ViewId } from "../../../../research/proposals/judge/views.ts";
import { MECHANICS, drawn } from "../../../../research/proposals/mechanics/mechanics.ts";

/** What a node leaves unknown: ages, whether code can be replaced, and that a source is not published. */
const asANodeReads = (snapshot: ProposalSnapshot): ProposalSnapshot => ({
  ...snapshot,
  proposer: { ...snapshot.proposer, ageDays: null },
  contracts: Object.fromEntries(
    Object.entries(snapshot.contracts).map(([address, facts]) => [
      address,
      { ...facts, ageDays: null, replaceable: null, verified: facts.verified === true ? true : null },
    ]),
  ),
});

/** Mechanics that score less than a threshold, as a node reads them at a moment. */
const missed = (moment: ViewId, thresholdBps: number): string[] => {
  const view = VIEWS.find(({ id }) => id === moment)!;
  return MECHANICS.filter((mechanic) => {
    const snapshot = asANodeReads(view.of(drawn(mechanic, 1)));
    return scoreProposal(snapshot).scoreBps < thresholdBps;
  }).map(({ id }) => id);
};

describe("The mechanics of attacks as a node reads them", () => {
  it("stand out before the first vote", () => {
    expect(missed("before", 3_800)).to.deep.equal([]);
  });

  it("stand out half-way, where a threshold that the aim allows is higher", () => {
    expect(missed("half", 5_200)).to.deep.equal([]);
  });

  it("all show at the close", () => {
    expect(missed("all", 5_400)).to.deep.equal([]);
  });
});
