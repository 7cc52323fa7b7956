// Follows docs/own-model.md on the real `breakwater dev`. The commands are read from the guide, and nothing is mocked.
import { execFile } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { JsonRpcProvider, id } from "ethers";
import type { CheckState } from "../../committee/page/check-types.ts";
import type { TrialModel } from "../../committee/page/trial-types.ts";
import type { PageState } from "../../committee/page/types.ts";
import { readManifest } from "../../committee/scoring/inference/manifest.ts";
import { modelFolder } from "../../committee/scoring/shipped-models.ts";
import { aDev } from "../app/aDev.ts";
import type { Dev } from "../app/aDev.ts";
import { SCIKIT_LEARN_FILE } from "../committee/commands/doctor/model/fixtures.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";
import { runJudge, writePrices } from "../scripts/judge/fixtures.ts";

const ROOT = join(import.meta.dirname, "../..");
const GUIDE = readFileSync(join(ROOT, "docs/own-model.md"), "utf8");
const PARAMETERS_FILE = "deployments/parameters/dev.json";
const TRANSFORMER = "cross-asset-transformer";

interface Parameters {
  readonly committee: { readonly members: { model: string }[] };
  readonly models: { shadowTime: number };
}

interface NodeJson {
  model: string;
  readonly chain: { readonly oracle: string };
  readonly ledger: { readonly shadow: { model?: string } };
}

describe("A developer who follows the guide to an own model", function () {
  this.timeout(900_000);
  // Each test goes on from where the one before has ended.
  this.bail(true);
  let dev: Dev;
  let folder: string;

  async function run(commands: string): Promise<string> {
    const script = commands
      .replaceAll("npx breakwater", `node "${join(ROOT, "scripts/breakwater.ts")}"`)
      .replaceAll(/(?<=^ *)node /gm, `"${process.execPath}" `)
      .replaceAll("../../docs", join(ROOT, "docs"))
      .replaceAll("http://127.0.0.1:8545", dev.rpcUrl)
      .replaceAll("http://127.0.0.1:7300", new URL(dev.pageUrl).origin);

    const { stdout } = await promisify(execFile)("sh", ["-ec", script], { cwd: folder });
    return stdout;
  }

  /** The commands under a numbered step of the guide. */
  const readStep = (step: number): string =>
    new RegExp(`^${step}\\. \\*\\*.*\\n\\n +\`\`\`sh\\n([^\`]+)`, "m").exec(GUIDE)![1]!;

  async function runStep(step: number): Promise<string> {
    const printed = await run(readStep(step));

    expect(printed).not.to.contain('"error"');
    return printed;
  }

  const readJson = (file: string): unknown => JSON.parse(readFileSync(join(folder, file), "utf8"));

  function editNode(node: number, change: (config: NodeJson) => void): void {
    const file = `node-${node}/node.json`;
    const config = readJson(file) as NodeJson;

    change(config);
    writeFileSync(join(folder, file), JSON.stringify(config));
  }

  function editParameters(change: (parameters: Parameters) => void): void {
    const parameters = readJson(PARAMETERS_FILE) as Parameters;

    change(parameters);
    writeFileSync(join(folder, PARAMETERS_FILE), JSON.stringify(parameters));
  }

  function nameModel(model: string): void {
    editParameters(({ committee }) => (committee.members[0]!.model = model));
  }

  /** What voters would read if the parameters had this change too. The change is undone. */
  async function draftWith(change: (parameters: Parameters) => void): Promise<string> {
    const before = readFileSync(join(folder, PARAMETERS_FILE));
    editParameters(change);
    await run(readStep(2).split("\n")[0]!);
    writeFileSync(join(folder, PARAMETERS_FILE), before);

    return (readJson("deployments/dev/proposal/calls.json") as { readonly description: string }).description;
  }

  const ask = async (path: string): Promise<unknown> => (await fetch(new URL(path, dev.pageUrl))).json();
  const readState = async (): Promise<PageState> => (await ask("/api/state")) as PageState;

  const act = (action: object): Promise<string> =>
    run(`curl -s http://127.0.0.1:7300/dev/action -d '${JSON.stringify(action)}'`);

  async function awaitEvidence(name: string): Promise<TrialModel> {
    const find = async (): Promise<TrialModel | undefined> =>
      (await readState()).trial?.models.find((model) => model.name === name && model.evidence !== null);

    await eventually(`${name} is judged`, async () => (await find()) !== undefined);
    return (await find())!;
  }

  before(async () => {
    dev = await aDev();
    folder = dirname(dev.proposalFile);
  });
  after(() => dev.stop());

  it("sees the Transformer judged in shadow, and cannot seat it before its trial is over", async () => {
    nameModel(TRANSFORMER);
    const [deploy = ""] = readStep(2).split("\n");
    expect(await run(deploy)).to.contain("is in shadow: run this again from");

    await runStep(4);

    const { stage, kind, evidence } = await awaitEvidence(TRANSFORMER);
    expect({ stage, kind }).to.deep.equal({ stage: "shadow", kind: "transformer" });
    expect(evidence!.unconfirmed).to.be.below(evidence!.outcomes);
    expect(evidence!.falls).to.be.above(0);
    expect((await readState()).seatedModels![0]!.kind).to.equal("lstm");
  });

  it("cannot hide the seat behind another change", async () => {
    const text = await draftWith(({ models }) => (models.shadowTime += 1));

    expect(text).to.match(/^Give cross-asset-transformer a seat in the committee, and make other changes\n/);
    expect(text).to.contain("Member 0's `modelHash` changes").and.to.contain("What else this proposal does");
  });

  it("tells voters the model's record and its card, and can still queue a proposal that has an earlier text", async () => {
    type Calls = Readonly<Record<"address" | "propose" | "queue", string>>;
    const draft = (): Promise<string> => draftWith(() => undefined);
    const readCalls = (): Calls =>
      (readJson("deployments/dev/proposal/calls.json") as { governor: Calls }).governor;
    expect(await draft())
      .to.contain("comes with no model card")
      .and.match(/Rated forecasts of member \d: [1-9]/);

    const first = readCalls();
    const provider = new JsonRpcProvider(dev.rpcUrl);
    const proposer = await provider.getSigner(24);
    await proposer.sendTransaction({ to: first.address, data: first.propose });

    await runJudge(
      folder,
      "--model",
      TRANSFORMER,
      "--prices",
      writePrices(join(folder, "prices"), "2024-01-01", 60),
    );
    rmSync(join(folder, "deployments/dev/proposal"), { recursive: true });
    expect(await draft())
      .to.contain(`- No verdict on ${TRANSFORMER}`)
      .and.contain("not the one that sits now");
    expect(readCalls().queue).to.equal(first.queue);

    // `cancel` takes the arguments of `queue`.
    const cancel = id("cancel(address[],uint256[],bytes[],bytes32)").slice(0, 10) + first.queue.slice(10);
    await proposer.sendTransaction({ to: first.address, data: cancel });
    provider.destroy();
  });

  it("has the DAO vote it into a seat", async () => {
    expect(await runStep(2)).to.contain(
      "Voting on “Give cross-asset-transformer a seat in the committee” has closed.",
    );

    const again = await run(`${readStep(2).split("\n")[1]!} 2>&1 || true`);
    expect(again).to.contain("perhaps because it was made before");
  });

  it("loses nothing by a mistake in node.json", async () => {
    editNode(0, (config) => (config.model = "nowhere"));
    expect(await act({ action: "restart", node: 0 })).to.contain("There is no readable model manifest");
    expect((await readState()).markets).not.to.have.length(0);

    editNode(0, (config) => (config.model = "gramian-cnn"));
    expect(await act({ action: "restart", node: 0 })).to.contain("the committee expects model");
    expect(await act({ action: "skip-day" })).to.contain("node 0 is down");
    expect(dev.process.exitCode).to.equal(null);
  });

  it("lets a real node sign with it, and verify recomputes that report", async () => {
    editNode(0, (config) => {
      config.model = TRANSFORMER;
      delete config.ledger.shadow.model;
    });
    await runStep(6);

    const { committee, markets, seatedModels } = await readState();
    const { sha256 } = readManifest(modelFolder(TRANSFORMER));
    const check = (await ask(`/api/check?market=${markets[0]!.id}`)) as CheckState;
    expect(seatedModels![0]!.modelHash).to.equal(sha256);
    expect(check.prices!.model.id).to.equal(TRANSFORMER);
    expect(committee.round!.members).to.include(0);

    await eventually("the past is read", async () => (await readState()).outcomes !== null);
    const [judged] = (await readState()).outcomes!.members!;
    expect(judged!.modelHashes, "its past errors are the LSTM's")
      .to.have.length(1)
      .and.not.to.include(sha256);

    const { oracle } = (readJson("node-0/node.json") as NodeJson).chain;
    const verified = await run(
      readStep(7).replace("ROUND", String(committee.round!.number)).replace("0xORACLE", oracle),
    );
    expect(verified).to.contain(`brought the report of round ${committee.round!.number}`);
    expect(verified).to.match(/^ok +WETH: This machine ran node 0's model .* the same\.$/m);
    expect(verified).not.to.contain("FAIL");
  });

  it("tells voters of a second seat for the model, which is active already", async () => {
    const text = await draftWith(({ committee }) => (committee.members[1]!.model = TRANSFORMER));

    expect(text).to.contain(TRANSFORMER).and.to.contain("Member 1's `modelHash` changes");
  });

  it("takes a regression from scikit-learn into shadow, where it is judged", async () => {
    const [, writeFolder = ""] = /^(npx breakwater doctor .*logistic.onnx --out .*)$/m.exec(GUIDE)!;
    await run(writeFolder.replace(".breakwater/logistic.onnx", SCIKIT_LEARN_FILE));
    const model = join(folder, ".breakwater/models/my-logistic");

    nameModel(model);
    const [deploy = ""] = readStep(2).split("\n");
    const [, to = "", data = ""] = /run this again\.\n +to (\w+)\n +data (\w+)/.exec(await run(deploy))!;
    const provider = new JsonRpcProvider(dev.rpcUrl);
    await (await provider.getSigner(24)).sendTransaction({ to, data });
    provider.destroy();
    expect(await run(deploy)).not.to.contain("also registers the model");

    expect(await runStep(2)).to.contain("Voting on “Try my-logistic in shadow” has closed.");

    for (const node of [0, 1]) editNode(node, (config) => (config.ledger.shadow.model = model));
    await runStep(3);
    await act({ action: "move", symbol: "WETH", percent: -15 });
    await act({ action: "skip-day" });

    const { stage, kind, cardUri, evidence } = await awaitEvidence("my-logistic");
    expect({ stage, kind, cardUri }).to.deep.equal({
      stage: "shadow",
      kind: "logistic regression",
      cardUri: "my-logistic/manifest.json",
    });
    expect(evidence!.unconfirmed).to.be.below(evidence!.outcomes);
  });
});
