import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { addEvidence } from "../../../scripts/deploy/targets/change/model-evidence.ts";
import type { Witness } from "../../../scripts/deploy/targets/change/model-evidence.ts";
import { describeTrial } from "../../../scripts/deploy/targets/change/model-proposals.ts";
import { readNamedModel } from "../../../scripts/evaluation/models.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { USUAL_CHANCES, readFullCard, runJudge, writePrices, writeStretched } from "./fixtures.ts";

const MEMBERS = ["attention-24h-10", "branches-24h-10", "scale-lstm-24h-10"];
const hashOf = (name: string): string => readNamedModel(name).manifest.sha256;

describe("npx breakwater judge", function () {
  this.timeout(180_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-judge-"));
  const constant = join(folder, "constant");

  const judge = (model: string, ...more: readonly string[]): ReturnType<typeof runJudge> =>
    runJudge(
      folder,
      "--model",
      model,
      "--prices",
      join(folder, "prices"),
      "--parameters",
      "dao.json",
      ...more,
    );

  before(() => {
    const members = MEMBERS.map((name, number) => ({
      model: { modelHash: hashOf(name) },
      weightBps: number === 2 ? 6_000 : 2_000,
    }));

    writeFileSync(join(folder, "dao.json"), JSON.stringify({ committee: { members } }));
    writePrices(join(folder, "prices"), "2023-05-01", 430);
    writeStretched(constant, 0, USUAL_CHANCES.map(Math.sqrt), { trained: undefined, title: "<script>" });
  });

  after(() => {
    rmSync(folder, { recursive: true });
  });

  it("finds a shipped model level, on hours that nobody was trained on", async () => {
    const { status, text } = await judge("gramian-cnn");

    expect(text)
      .to.contain("gramian-cnn is about level with the committee.")
      .and.contain("days are left out");
    expect(text).not.to.contain("flatter").and.not.contain("stablecoin");
    expect(readFullCard(join(folder, ".breakwater/cards/gramian-cnn")).measures.from).to.equal("2023-07-05");
    expect(status).to.equal(0);
  });

  it("finds a constant that is too high worse, and warns of its unknown dates and of its chance for a stablecoin", async () => {
    const { text } = await judge(constant, "--seat", "2");
    expect(text)
      .to.contain("constant is worse than")
      .and.contain("may flatter it")
      .and.contain("33.2 % to lose 5 %");

    const { gain } = readFullCard(constant).measures.overall;
    expectNearly(gain.ofSeat.mean, gain.overCommittee.mean!, 1e-4, "although that seat decides the median");

    const html = readFileSync(join(constant, "card.html"), "utf8");
    expect(html)
      .to.contain("<polyline")
      .and.not.contain("<script")
      .and.not.contain("NaN")
      .and.not.contain(folder);
  });

  it("finds an overconfident model worse", async () => {
    const model = writeStretched(join(folder, "bold"), 3);

    expect((await judge(model)).text).to.contain("bold is worse than");
    expect(readFullCard(model).measures.calibration.model.slope).to.be.below(0.6);
  });

  it("gives no verdict on the few days after a model's own training", async () => {
    const model = writeStretched(join(folder, "late"), 3, USUAL_CHANCES, {
      trained: { range: { to: "2024-05-01" } },
    });
    const { status, text } = await judge(model);

    expect(text).to.contain("No verdict on late: it takes 90 days").and.contain("from 2024-05-05");
    expect(status).to.equal(1);
  });

  it("prints no gain where no fall came", async () => {
    const prices = writePrices(join(folder, "calm"), "2024-06-01", 120, 0.0005);
    const { text } = await runJudge(folder, "--model", constant, "--prices", prices, "--out", "calm-card");

    expect(text).to.contain("No fall came").and.not.contain("a gain of");
  });

  it("keeps the last card if no hour can be judged, and never replaces somebody else's file", async () => {
    expect((await judge(constant, "--to", "2023-07-01")).text).to.contain(
      "were trained on all of these hours",
    );
    expect(readFullCard(constant).verdict).to.equal("worse");

    mkdirSync(join(folder, "own"));
    writeFileSync(join(folder, "own/card.html"), "mine");
    expect((await judge(constant, "--out", "own")).text).to.contain("is left as it is");
  });

  describe("and then a proposal for that model", () => {
    const seated: readonly Witness[] = MEMBERS.map((name) => ({
      modelHash: hashOf(name),
      record: { events: 0n, loss: 0n, committeeLoss: 0n },
    }));

    const propose = (model: string, witnesses = seated, modelHash = hashOf(model)): string =>
      describeTrial([
        addEvidence({ modelHash, schemaHash: "0x", cardUri: "ipfs://card", folder: model }, witnesses),
      ]);

    it("names it, and carries the card's verdict and warnings, also under its hash with forecasters", () => {
      expect(propose(constant, seated, readNamedModel(constant).hashes.at(-1)))
        .to.match(/^Try constant in shadow\n/)
        .and.contain("- constant is worse than the committee.")
        .and.contain("- Warning: Its manifest names no training dates")
        .and.contain("It has no record on chain")
        .and.not.contain("not the one that sits now");
    });

    it("gives each member's record, and says that the card had another committee", () => {
      const record = { events: 4n, loss: 8n * 10n ** 6n, committeeLoss: 4n * 10n ** 6n };

      expect(
        propose(constant, [
          { modelHash: "0x1", record },
          { modelHash: "0x2", record: null },
        ]),
      )
        .to.contain("member 0: 4. Their Brier score is 0.0200, and the committee's 0.0100.")
        .and.contain("member 1 could not be read")
        .and.contain("not the one that sits now");
    });

    it("quotes no card that is missing, broken or of another file", () => {
      const other = writeStretched(join(folder, "other"), 1);
      expect(propose(other)).to.contain("comes with no model card");

      writeFileSync(join(other, "card.json"), "{");
      expect(propose(other)).to.contain("cannot be read");

      writeFileSync(join(other, "card.json"), readFileSync(join(constant, "card.json")));
      expect(propose(other)).to.contain("that of another file").and.not.contain("worse");
      expect(() => propose(other, seated, hashOf(constant))).to.throw("does not have the hash");
    });
  });
});
