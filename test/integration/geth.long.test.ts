import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { computeAddress, Contract, JsonRpcProvider } from "ethers";
import { readArtifact } from "../../scripts/planning/artifacts.ts";
import { rateEveryRound } from "../../scripts/planning/schemas/ledger.ts";
import type { MarketParameters } from "../../scripts/planning/parameters.ts";
import type { DeploymentRecord } from "../../scripts/deploy/engine/record.ts";
import { systemClock } from "../../committee/lib/clock.ts";
import { KEYS, aTrial } from "../fixtures/aTrial.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";
import { OUTCOME } from "../fixtures/deployLedger.ts";
import { startGeth } from "../fixtures/geth.ts";
import { startConfiguredNode } from "../fixtures/committee/aConfiguredNode.ts";
import type { ConfiguredNode } from "../fixtures/committee/aConfiguredNode.ts";
import { createMemoryHub } from "../fixtures/committee/memoryHub.ts";

const RECORD = "deployments/trial/deployment.json";
const HOUR = 3_600;
const MEMBERS = [0, 1, 2, 3];

/** One story on one chain: each test goes on where the one before ended. Other tests have the older rules. */
describe("Breakwater on geth, under the rules of Amsterdam", function () {
  this.timeout(1_800_000);
  let geth: Awaited<ReturnType<typeof startGeth>>;
  let provider: JsonRpcProvider;
  let trial: Awaited<ReturnType<typeof aTrial>>;
  const nodes: ConfiguredNode[] = [];
  let firstRound = 0;

  const record = () =>
    trial.read(RECORD) as DeploymentRecord & { markets: Record<string, { marketId: string }> };
  const at = (name: string) =>
    new Contract(record().contracts[name]!.address, readArtifact(name).interface, provider);
  const hourNow = async () => Math.floor((await provider.getBlock("latest"))!.timestamp / HOUR);
  /** Plays the last minutes of an hour; what comes before them is left out. */
  const playHour = async (...moves: readonly string[]) => {
    const next = ((await hourNow()) + 1) * HOUR - 310;
    if ((await provider.getBlock("latest"))!.timestamp < next) await geth.jumpTo(next);
    return trial.run(
      "hours",
      "--parameters",
      "deployments/parameters/trial.json",
      "--key",
      "file://deployer.key",
      ...moves,
    );
  };

  before(async () => {
    geth = await startGeth(
      "amsterdam",
      Object.values(KEYS).map((key) => computeAddress(key)),
    );
    provider = new JsonRpcProvider(geth.url, 1_337, { staticNetwork: true, cacheTimeout: -1 });
    trial = await aTrial(geth.url, true);

    // Only a few hours are played, and a sample would rarely draw one of them.
    const file = "deployments/parameters/trial.json";
    const parameters = trial.read(file) as MarketParameters;
    writeFileSync(
      join(trial.folder, file),
      JSON.stringify({ ...parameters, ledger: rateEveryRound(parameters.ledger!) }),
    );
  });
  after(async () => {
    await Promise.all(nodes.map((node) => node.close()));
    provider.destroy();
    await geth.close();
    if (process.env["SHOW"] === undefined) rmSync(trial.folder, { recursive: true });
  });

  it("is deployed, with a plan in this chain's gas and a proposal whose calls go through", async () => {
    const said = await trial.deploy("deployer");
    expect(said).to.contain("every call goes through");
    expect(said).to.contain("times the usual gas");
    await trial.deploy("dao");
    expect(await trial.check()).to.match(/Everything is live as it was reviewed\.\n$/);
  });

  it("takes the reports of four nodes, which tighten an LTV in a crash", async () => {
    // geth makes its blocks in real time.
    const hub = createMemoryHub({ clock: systemClock });
    for (const i of MEMBERS) {
      const file = `node${i}.json`;
      await trial.run(
        "config",
        "--deployment",
        RECORD,
        "--keys",
        `keys${i}`,
        "--out",
        file,
        ...trial.members,
      );
      const http = { listen: "127.0.0.1:0" };
      writeFileSync(join(trial.folder, file), JSON.stringify({ ...(trial.read(file) as object), http }));
      nodes.push(await startConfiguredNode(join(trial.folder, file), { hub }));
    }

    await playHour("WETH=-15");
    firstRound = await hourNow();
    await playHour("WETH=-15");
    expect(await playHour("WETH=-15")).to.match(/^ {2}WETH .* LTV [0-7]?\d\.\d\d %$/m);
    await eventually(
      "the steward has acted",
      async () => (await at("CollateralSteward").queryFilter("Tightened")).length > 0,
    );
  });

  it("freezes a market by the members' order", async () => {
    const order = [
      "--market",
      record().markets["LINK"]!.marketId,
      "--rung",
      "freeze",
      "--reason",
      "A rehearsal.",
    ];
    for (const i of [0, 1, 2])
      await trial.command(
        "sign-pause",
        "--config",
        `node${i}.json`,
        "--yes",
        "--out",
        `order${i}`,
        ...(i === 0 ? order : ["--order", "order0"]),
      );
    expect(
      await trial.command("send-pause", "--config", "node3.json", "order0", "order1", "order2"),
    ).to.contain("the market stands at freeze now");
  });

  it("has its keepers settle the fall, and count the members' forecasts of it", async () => {
    await geth.jumpTo((firstRound + 24) * HOUR + 60);
    await playHour();
    await geth.jumpTo((await hourNow()) * HOUR + 0.6 * HOUR);
    const [ledger, digest] = [
      at("SkillLedger"),
      (await at("RiskOracle").getFunction("marketsDigest")()) as string,
    ];
    await eventually(
      "a round is counted",
      async () => (await ledger.queryFilter("RoundAccounted")).length > 0,
    );
    const settled = (await ledger.queryFilter("EventSettled")).map((log) =>
      ledger.interface.parseLog(log)!.args.toObject(),
    );
    const weth = settled.filter(
      (one) => one["marketId"] === record().markets["WETH"]!.marketId && one["marketsDigest"] === digest,
    );
    expect(weth.map((one) => one["outcome"] as bigint)).to.include(OUTCOME.Yes);
    expect(JSON.stringify(nodes.map(({ lines }) => lines))).not.to.match(/out of gas|NotEnoughGas/);
  });
});
