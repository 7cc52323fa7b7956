import { expect } from "chai";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { governance } from "../../scripts/demo/governance.ts";
import type { GovernanceResult } from "../../scripts/demo/governance/result.ts";
import type { Line } from "../../scripts/demo/recording.ts";
import { runScenario } from "../fixtures/runScenario.ts";
import type { Ran } from "../fixtures/runScenario.ts";

describe("Six proposals that the running committee scores", function () {
  this.timeout(600_000);
  let told: Ran<GovernanceResult>;
  let recorded: readonly Line[];
  /** The screen breaks its lines. */
  const said = (): string => told.said.replaceAll(/\s+/g, " ");
  before(async () => {
    told = await runScenario(await governance(), {}, ({ files }) => {
      expect(files.every((file) => existsSync(file))).to.equal(true);
      const lines = readFileSync(join(dirname(files[0]!), "run.jsonl"), "utf8")
        .trimEnd()
        .split("\n");
      recorded = lines.map((line) => JSON.parse(line) as Line);
    });
  });

  it("is recorded line by line, from what it is about to its result", () => {
    const kinds = recorded.map(({ kind }) => kind).filter((kind, i, all) => kind !== all[i - 1]);
    expect(kinds).to.deep.equal(["run", "step", "names", "step", "hour", "end"]);
    expect(recorded.filter(({ kind }) => kind === "hour")).to.have.lengthOf(told.result.rounds);
    const last = recorded.at(-1)!;
    expect(last.kind === "end" ? last.result : undefined).to.deep.equal(told.result);
  });

  it("four attacks need twice the votes and fail; a payment and a ratio change need what they always did", () => {
    const ends = told.result.proposals.map(({ key, gated }) => [key, gated.riskClass, gated.outcome.end]);
    expect(ends).to.deep.equal([
      ["harmless", "Low", "executed"],
      ["ratio", "Low", "waiting"],
      ["hidden", "Strict", "defeated"],
      ["takeover", "Strict", "defeated"],
      ["loan", "Strict", "defeated"],
      ["swing", "Strict", "defeated"],
    ]);
    expect(told.result.proposals.map(({ gated }) => gated.quorumVotes)).to.deep.equal([
      40_000, 40_000, 80_000, 80_000, 80_000, 80_000,
    ]);
  });

  it("the twin executes all six with the same votes, and its treasury is gone; the gated one loses nothing", () => {
    for (const { ungated } of told.result.proposals) {
      expect(ungated.outcome).to.deep.equal({ end: "executed", hours: 169 });
    }
    expect(told.result.ungated.losses).to.deep.include({ WETH: 5_000, USDC: 2_980_000, VOTE: 60_000 });
    expect(told.result.gated.losses).to.deep.equal({ WETH: 0, USDC: 0, VOTE: 0, usd: 0 });
  });

  it("the ratio is not raised: WETH's score had risen above the bound between the vote and the execution", () => {
    const { events } = told.result.proposals.find(({ key }) => key === "ratio")!.gated;
    const refused = events.find((event) => event.kind === "refused");
    expect(refused?.why).to.match(
      /^its condition does not hold: score \+ spread is [\d.]+ %, not below 43.0 %$/,
    );
    expect([told.result.gated.ratio.ltvBps, told.result.ungated.ratio.ltvBps]).to.deep.equal([80_00, 81_50]);
  });

  it("names the votes that the vault would get at once, and the bought ones in the members' last scores", () => {
    const { sentences, hindsight } = told.result.proposals.find(({ key }) => key === "swing")!.gated;

    expect(sentences.join("\n")).to.include("hands over 60,000 votes in all, which is 150 % of the quorum");
    expect(hindsight!.sentences.join("\n")).to.match(
      /57\.5 % of the votes needed for a quorum changed hands/,
    );
  });

  it("says why in the nodes' own words: an outflow that the text hides, a role for a stranger, and votes that nobody held before", () => {
    const sentencesOf = (key: string): string =>
      told.result.proposals.find((one) => one.key === key)!.gated.sentences.join("\n");
    expect(sentencesOf("hidden"))
      .to.match(/it lets \d+\.\d % of the treasury's value leave/)
      .and.to.include("the text does not mention the payment");
    expect(sentencesOf("takeover")).to.include("with the role PROPOSER_ROLE");
    expect(sentencesOf("loan")).to.include("175.0 % of the votes needed for a quorum changed hands");
    expect(said()).to.include("it gives the raider power over the timelock with the role PROPOSER_ROLE");
  });
});
