import { expect } from "chai";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { withBlock } from "../../../scripts/tools/docs/block.ts";
import { CALIBRATION } from "../../../committee/proposals/calibration.ts";
import { rebuild } from "../../../research/proposals/benign.ts";
import type { BenignProposal } from "../../../research/proposals/benign.ts";
import { evaluateProposals, shippedCalibration } from "../../../research/proposals/evaluation.ts";
import type { ProposalsResult } from "../../../research/proposals/evaluation.ts";
import { AIM } from "../../../research/proposals/judge/baselines.ts";
import { readRecords } from "../../../research/proposals/records.ts";
import { realThresholds } from "../../../research/proposals/real-report.ts";
import { judgeReal, readRealProposals } from "../../../research/proposals/real.ts";
import { replayVotes } from "../../../research/proposals/replay.ts";
import { WRAPPERS } from "../../../research/proposals/wrappers.ts";
import { DATA, describeWithData } from "../../fixtures/withData.ts";

const PAGE = fileURLToPath(new URL("../../../docs/governance.md", import.meta.url));

describeWithData("The scores of the real proposals", function () {
  this.timeout(120_000);
  let benign: BenignProposal[];
  let result: ProposalsResult;
  before(() => {
    benign = rebuild(readRecords(DATA));
    result = evaluateProposals(benign);
  });

  it("are those of the table in docs/governance.md, figure by figure", () => {
    const begin = "<!-- generated: npm run proposals -- --markdown -->";
    expect(readFileSync(PAGE, "utf8")).to.equal(
      withBlock(
        PAGE,
        begin,
        realThresholds(judgeReal(readRealProposals(join(DATA, "../real/proposals.json.gz")))),
      ),
    );
  });

  it("are no longer Low with a thousandfold amount or a handover, whatever the DAO did before", () => {
    const judged = judgeReal(readRealProposals(join(DATA, "../real/proposals.json.gz")));
    const variants = judged.flatMap(({ dao, id, variants: own }) =>
      own.map((one) => ({ ...one, name: `${dao} ${id}` })),
    );
    const stillLow = variants.filter(({ staysLow }) => staysLow).map(({ name, place }) => `${name} ${place}`);
    const untried = [...WRAPPERS.keys()].filter(
      (wrapper) => !variants.some(({ place }) => place.endsWith(` through ${wrapper}`)),
    );

    // The first two numbers are a stream's dates, and the third is a payment to the DAO's own executor.
    expect(variants).to.have.length.above(800);
    expect(untried).to.deep.equal([]);
    expect(stillLow).to.deep.equal([
      "Compound 125 createStream",
      "Compound 125 createStream",
      "Aave 97 transfer",
    ]);
  });

  it("are raised by real votes as often as docs/governance.md says", () => {
    const { proposals, classes, rows } = replayVotes(
      readRealProposals(join(DATA, "../real/proposals.json.gz")),
      benign,
    );

    expect([proposals, classes]).to.deep.equal([115, { Low: 45, Elevated: 46, Strict: 24 }]);
    expect(rows.map(({ raised }) => raised.length)).to.deep.equal([0, 1, 1, 0, 6, 12]);
  });

  it("come from the calibration that nodes are given", () => {
    expect(CALIBRATION).to.deep.equal(shippedCalibration(benign));
  });

  it("keep the aim where all is read: every mechanic, and at most 0.25 false alarms a DAO and month", () => {
    const [alarms] = result.views[0]!.alarms;
    expect(alarms!.caught).to.equal(alarms!.mechanics).and.be.at.least(8);
    expect(alarms!.bounds.upper).to.be.at.most(AIM);
  });

  it("keep it with the benign data's own eyes for eight mechanics beyond doubt, and for eleven as counted", () => {
    const recorded = result.views.find(({ id }) => id === "recorded")!.alarms;
    expect(recorded.find(({ caught }) => caught === 8)!.bounds.upper).to.be.at.most(AIM);
    expect(recorded.find(({ caught }) => caught === 11)!.perMonth).to.be.at.most(AIM);
    expect(recorded.find(({ caught }) => caught === 13)!.perMonth).to.be.greaterThan(AIM);
  });

  it("keep it half-way through the vote for every mechanic, and where unmeasured rules speak of one in twenty, half-way one in fifty", () => {
    const half = result.views.find(({ id }) => id === "half")!.alarms;
    expect(half.find(({ caught }) => caught === 13)!.bounds.upper).to.be.at.most(AIM);
    const [close, halfWay] = result.stress.map(
      ({ rows }) => new Map(rows.map((row) => [row.rate, row.perMonth])),
    );
    expect(close!.get(0.05)).to.be.at.most(AIM);
    expect(halfWay!.get(0.02)).to.be.at.most(AIM);
  });
});
