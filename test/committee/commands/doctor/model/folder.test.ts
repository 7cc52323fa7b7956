import { expect } from "chai";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildMarketWindows } from "../../../../../committee/commands/doctor/model/windows.ts";
import { MACHINE } from "../../../../../committee/commands/verify.ts";
import { scoreAndExplain } from "../../../../../committee/scoring/explain/explain.ts";
import { readManifest } from "../../../../../committee/scoring/inference/manifest.ts";
import { modelFolder } from "../../../../../committee/scoring/shipped-models.ts";
import type { ModelManifest } from "../../../../../committee/scoring/inference/manifest.ts";
import { loadModel } from "../../../../../committee/scoring/inference/model.ts";
import { probabilityAt, toScoreBps } from "../../../../../committee/scoring/inference/score.ts";
import { readModels, trainingNote } from "../../../../../scripts/local-chain/members.ts";
import { startCommand } from "../../../../fixtures/committee/aProcess.ts";
import { runBreakwater } from "../../../../fixtures/runBreakwater.ts";
import { editManifest } from "../../../scoring/inference/fixtures.ts";
import { SCIKIT_LEARN_FILE, aFile, aNode, aValue, examine, useFolder } from "./fixtures.ts";

const WITHOUT_NATIVE = [
  "--import",
  join(import.meta.dirname, "../../../scoring/inference/without-native.mjs"),
];

describe("The folder of a developer's own model", function () {
  this.timeout(30_000);
  const { pathOf, write } = useFolder();

  const examineInto = (name: string, model: string, strideHours?: number) =>
    examine({ model, strideHours, out: { folder: pathOf(name), architecture: "logistic regression" } });

  it("holds scikit-learn's file, whose score a node explains and verify recomputes", async () => {
    expect((await examineInto("models/mine", SCIKIT_LEARN_FILE)).faults).to.deep.equal([]);

    const model = await loadModel(pathOf("models/mine"));
    const markets = buildMarketWindows(model.manifest).map(({ values }) => ({
      window: values,
      thresholdBps: 700,
    }));
    const [calm, crash] = await scoreAndExplain(model, markets);
    await model.close();

    expect(crash!.scoreBps).to.be.above(calm!.scoreBps);
    expect(crash!.attributions.reduce((sum, { bps }) => sum + bps, crash!.baselineBps)).to.equal(
      crash!.scoreBps,
    );

    const { id, steps, strideHours, gridBps, input, output } = model.manifest;
    const served = { id, steps, strideHours, gridBps, input: input.name, output: output.name, onnx: "" };
    const again = await MACHINE.run(markets[1]!.window, served, readFileSync(SCIKIT_LEARN_FILE));
    expect(toScoreBps(probabilityAt(again, gridBps, 700))).to.be.closeTo(crash!.scoreBps, 1);
  });

  it("claims no training, and names the model from which it borrows", async () => {
    await examineInto("mine", write(aFile()));
    const manifest = readManifest(pathOf("mine"));
    const lender = readManifest(modelFolder(manifest.borrowedFrom!));

    expect(manifest).to.include({ id: "mine", architecture: "logistic regression" });
    const written: unknown = JSON.parse(readFileSync(pathOf("mine/manifest.json"), "utf8"));
    expect(written).not.to.have.any.keys("trained", "parameters");
    expect(manifest.baselineRow).to.deep.equal(lender.baselineRow);
    expect(manifest.outOfDistribution).to.deep.equal(lender.outOfDistribution);
  });

  it("counts as trained on any date, since nobody knows which it has seen", async () => {
    await examineInto("mine", write(aFile()));
    const model = { folder: pathOf("mine"), manifest: readManifest(pathOf("mine")) };
    const day = Date.UTC(2026, 0, 1) / 1_000;

    expect(trainingNote([model], day, day)).to.contain("1 of 1 models were trained on these dates");
    expect(trainingNote(readModels(), day, day)).to.contain("No model");
  });

  it("is not written for a faulty file", async () => {
    const { isWell } = await examineInto(
      "mine",
      write(aFile({ nodes: [aNode("Identity", ["odds"], "probability")] })),
    );

    expect(isWell).to.equal(false);
    expect(existsSync(pathOf("mine"))).to.equal(false);
  });

  it("is not written with a guessed distance between the steps", async () => {
    const file = write(aFile({ steps: 4 }));

    expect((await examineInto("mine", file)).faults.join()).to.include("Add --stride-hours");
    expect((await examineInto("mine", file, 6)).faults).to.deep.equal([]);
    expect(readManifest(pathOf("mine"))).to.include({ steps: 4, strideHours: 6 });
  });

  it("never replaces another", async () => {
    await examineInto("mine", SCIKIT_LEARN_FILE);

    expect((await examineInto("mine", write(aFile()))).faults.join()).to.include("nothing is overwritten");
    expect(readFileSync(pathOf("mine/model.onnx"))).to.deep.equal(readFileSync(SCIKIT_LEARN_FILE));
  });

  it("needs a name that can be an id, and a place that can be written", async () => {
    const file = write(aFile());

    expect((await examineInto("My Model", file)).faults.join()).to.include("only lower-case letters");
    expect((await examineInto("gramian-cnn", file)).faults.join()).to.include("the name of a shipped model");
    expect((await examineInto("own.onnx/mine", file)).faults.join()).to.include("cannot be written");
  });

  it("passes the doctor until its manifest or its file is spoilt", async () => {
    const folder = pathOf("mine");
    await examineInto("mine", write(aFile()));
    const sound = JSON.parse(readFileSync(pathOf("mine/manifest.json"), "utf8")) as ModelManifest;
    const faultsWith = async (changes: object): Promise<string> => {
      editManifest(folder, (manifest) => Object.assign(manifest, sound, changes));
      return (await examine({ model: folder })).faults.join();
    };

    expect(await faultsWith({ steps: 2 })).to.include("The manifest says 2 steps");
    expect(await faultsWith({ input: { ...sound.input, name: "X" } })).to.include(
      'The manifest calls it "X"',
    );
    expect(await faultsWith({ output: { ...sound.output, name: "y" } })).to.include('none is named "y"');
    expect(await faultsWith({ output: { ...sound.output, dims: [1, 9] } })).to.include(
      "node: Model mine must have",
    );
    expect(await faultsWith({ gridBps: sound.gridBps.toReversed() })).to.include("gridBps must rise");
    expect(await faultsWith({ horizonSeconds: 3_600 })).to.include("horizonSeconds is 3600");
    expect(await faultsWith({})).to.equal("");
    expect((await examineInto("other", folder)).faults.join()).to.include("for an ONNX file alone");

    writeFileSync(join(folder, "model.onnx"), aFile({ feature: "return1" }));
    expect(await faultsWith({})).to.include("one of them was changed");
  });

  it("fails the doctor if its calm row leads to a score that cannot be explained", async () => {
    const folder = pathOf("mine");
    const nodes = [aNode("Add", ["chances", "sum"], "probability")];
    expect((await examineInto("mine", write(aFile({ feature: "missing", nodes })))).faults).to.deep.equal([]);

    editManifest(folder, (manifest) => ((manifest["baselineRow"] as number[])[0] = 1));
    expect((await examine({ model: folder })).faults.join()).to.include(
      "cannot explain the score of a calm market",
    );
  });

  it("is written by the command, also on the WebAssembly build and for a batch without a name", async () => {
    const file = write(
      aFile({ inputs: [aValue("window", [null, 1, 30])], outputs: [aValue("probability", [null, 9])] }),
    );
    const args = ["doctor", "--model", file, "--out", "mine", "--architecture", "regression"];

    const first = await startCommand(pathOf("."), args, WITHOUT_NATIVE).ended;
    expect(first.code, first.output).to.equal(0);
    expect(first.output).to.include("skip  native build").and.include("ok    folder: wrote mine.");

    const second = await runBreakwater(pathOf("."), args);
    expect(second.code, second.stderr).to.equal(2);
  });
});
