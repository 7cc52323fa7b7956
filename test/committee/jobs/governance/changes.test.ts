import { expect } from "chai";
import { summarizeCount } from "../../../../committee/jobs/governance/changes.ts";

const summarize = (against: bigint, inFavour: bigint): unknown =>
  summarizeCount([against, inFavour, 0n], { neededWithoutGate: "1000", needed: "2000" });

describe("The count of a vote, for a watch that pauses", () => {
  it("is the same after a small vote, and not after a large one", () => {
    expect(summarize(1n, 2n)).to.deep.equal(summarize(1n, 0n));
    expect(summarize(1n, 101n)).not.to.deep.equal(summarize(1n, 0n));
  });

  it("changes with the smallest vote that reaches a quorum or takes the lead", () => {
    expect(summarize(0n, 1_000n)).not.to.deep.equal(summarize(0n, 999n));
    expect(summarize(0n, 2_000n)).not.to.deep.equal(summarize(0n, 1_999n));
    expect(summarize(1_500n, 1_501n)).not.to.deep.equal(summarize(1_500n, 1_500n));
  });
});
