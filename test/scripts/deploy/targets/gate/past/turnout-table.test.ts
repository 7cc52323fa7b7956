import { expect } from "chai";
import type { DaoPast } from "../../../../../../scripts/deploy/targets/gate/past/read.ts";
import type { PastProposal } from "../../../../../../scripts/deploy/targets/gate/past/verdict.ts";
import {
  adviseOnElevated,
  describePast,
} from "../../../../../../scripts/deploy/targets/gate/past/turnout-table.ts";

const BASE = { normal: 400n, allVotes: 10_000n };
const TERMS = {
  settings: { elevatedQuorumBps: 150_00, strictQuorumBps: 200_00 },
  limits: { quorumShare: 40_00 },
};

/** These proposals, and as many Elevated ones with exactly their quorum as make up `count`. */
function aPast(given: readonly Partial<PastProposal>[], count = given.length): DaoPast {
  const proposals = Array.from({ length: count }, (_, index): PastProposal => ({
    id: BigInt(index + 1),
    title: "A grant",
    turnout: 600n,
    base: BASE,
    riskClass: "Elevated",
    ...given[index],
  }));

  return {
    firstBlock: 0n,
    lastBlock: 99n,
    today: BASE,
    decimals: 0,
    countsAbstentions: false,
    proposals,
    gap: null,
  };
}

describe("describePast", () => {
  it("names the three quorums, and the proposals that miss theirs", () => {
    const past = aPast([{ turnout: 599n }, {}, { riskClass: "Strict" }, { riskClass: "Low", turnout: 400n }]);

    expect(describePast(past, TERMS))
      .to.contain("needs 400 votes, an Elevated one 600, and a Strict one 800")
      .and.contain("would have stopped 2 of 4: 1, 3.");
  });

  it("never lets a proposal pass whose class, turnout or quorum is unread", () => {
    const past = aPast([{ riskClass: null, turnout: 9_000n }, { turnout: null }, { base: null }]);

    expect(describePast(past, TERMS))
      .to.contain("The outcome of 3 is unknown")
      .and.not.match(/passes|stopped 0/);
    for (const empty of [null, aPast([])]) expect(describePast(empty, TERMS)).to.contain("it is unknown");
  });

  it("keeps a title within one code span of one cell", () => {
    const title = `\`|\\\n\u001b[2J\u202e<b>[a](b)${"x".repeat(5_000)}`;
    const row = describePast(aPast([{ title }]), TERMS)
      .split("\n")
      .find((line) => line.startsWith("| 1 "));

    expect(row).to.match(/^\| 1 +\| `[^`|\\<\p{C}]{1,41}` \| 600 /u);
  });
});

describe("adviseOnElevated", () => {
  it("says nothing at one in twenty, however many Strict proposals are stopped", () => {
    const past = aPast([{ turnout: 450n }, { turnout: 450n, riskClass: "Strict" }], 20);

    expect(adviseOnElevated(past, TERMS)).to.equal(null);
  });

  it("suggests the highest quorum that stops one in twenty, and says what it gives up", () => {
    expect(adviseOnElevated(aPast([{ turnout: 450n }, { turnout: 503n }], 20), TERMS))
      .to.contain("elevatedQuorumBps to 12500, which would have stopped 1.")
      .and.contain("500 votes in place of 600")
      .and.not.contain("only Strict");
  });

  it("says so if only the normal quorum would do", () => {
    expect(adviseOnElevated(aPast([{ turnout: 400n }], 19), TERMS))
      .to.contain("to 10000")
      .and.contain("only Strict");
  });

  it("gives its counts as lower bounds while a class is unread", () => {
    const past = aPast([{ turnout: 500n }, { turnout: 450n, riskClass: null }], 10);

    expect(adviseOnElevated(past, TERMS)).to.contain("stopped at least 1 of 10").and.contain("to 12500");
  });

  it("warns of unread classes, and lowers nothing for them", () => {
    expect(adviseOnElevated(aPast([{ turnout: 450n, riskClass: null }], 10), TERMS))
      .to.contain("up to 1 of 10")
      .and.not.contain("elevatedQuorumBps");
  });
});
