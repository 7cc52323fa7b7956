import { expect } from "chai";
import type { VoteState } from "../../../committee/page/types.ts";
import { withNewestVoters } from "../../../committee/page/votes.ts";
import { aVote } from "../../app/aState.ts";

const readAt = (asOf: number, key = "harmless"): VoteState =>
  aVote(key, { voters: { count: 0, asOf, largest: [] } });

describe("The voters of a scored proposal", () => {
  const findTime = (...votes: VoteState[]) => withNewestVoters(readAt(100), { votes }).voters?.asOf;

  it("come from the node's watch only if it has read the same proposal later", () => {
    expect(findTime(readAt(101))).to.equal(101);
    expect(findTime(readAt(99))).to.equal(100);
    expect(findTime(readAt(101, "loan"))).to.equal(100);
    expect(findTime(aVote("harmless", { voters: null }))).to.equal(100);
  });
});
