import { expect } from "chai";
import { checkQuorums } from "../../../../../scripts/deploy/targets/gate/quorum-check.ts";
import type { QuorumReport } from "../../../../../scripts/deploy/targets/gate/quorum-check.ts";

type Terms = ReturnType<typeof someTerms>;

/** The normal quorum is 4 % of all votes. */
const someTerms = (strictQuorumBps = 200_00, quorumShare = 40_00) => ({
  base: { normal: 40_000n, allVotes: 1_000_000n },
  terms: { settings: { elevatedQuorumBps: 100_00, strictQuorumBps }, limits: { quorumShare } },
});

const check = (planned: Terms, deployed: Terms | null, mayRefuse = true): QuorumReport =>
  checkQuorums({ section: "canceller", decimals: 0, planned, deployed, mayRefuse });

describe("checkQuorums", () => {
  for (const [key, idle] of [
    ["risk.strictQuorumBps", someTerms(100_00)],
    ["limits.quorumShareBps", someTerms(200_00, 4_00)],
  ] as const) {
    it(`refuses new terms whose ${key} raises nothing, also as a change of a live gate`, () => {
      for (const deployed of [null, someTerms()]) {
        expect(() => check(idle, deployed)).to.throw(key);
        expect(check(idle, deployed, false).warnings).to.deep.equal([]);
      }
    });

    it(`only warns of a deployed ${key} that raises nothing, whatever the file says`, () => {
      for (const planned of [idle, someTerms()]) expect(check(planned, idle).warnings.join()).to.contain(key);
    });
  }

  it("takes terms that raise only the Strict quorum, and shows them beside the deployed ones", () => {
    expect(check(someTerms(200_00, 4_01), someTerms())).to.deep.equal({
      quorums: [
        "Under the deployed terms, a Low proposal needs 40,000 votes, an Elevated one 40,000, and a Strict one 80,000.",
        "Under the file's terms, a Low proposal needs 40,000 votes, an Elevated one 40,000, and a Strict one 40,100.",
      ],
      warnings: [],
    });
  });
});
