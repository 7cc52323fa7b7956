import { rmSync } from "node:fs";
import { expect } from "chai";
import { network } from "hardhat";
import type { DeploymentRecord } from "../../scripts/deploy/engine/record.ts";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import { aTrial } from "../fixtures/aTrial.ts";
import { DAO, GREEN } from "../fixtures/anExample.ts";
import type { Calls } from "../fixtures/anExample.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("npx breakwater deploy with holds", function () {
  this.timeout(900_000);
  // Each test goes on from where the one before has ended.
  this.bail(true);
  let server: Awaited<ReturnType<typeof serveRpc>>;
  let trial: Awaited<ReturnType<typeof aTrial>>;
  let lastProposal: Calls["calls"] = [];

  /** Passes each proposal and waits out each delay, until nothing is left to do. */
  async function deployWith(holds: object | undefined): Promise<void> {
    const dao = await ethers.getSigner(DAO);
    trial.edit((file) => Object.assign(file, { holds }));

    for (let run = 0; run < 6; run++) {
      rmSync(`${trial.folder}/deployments/trial/proposal`, { recursive: true, force: true });
      const said = await trial.deploy("deployer");
      if (/Everything stands as planned|Breakwater is live/.test(said)) break;

      if (!said.includes("waits in the timelock")) {
        const { calls } = trial.read("deployments/trial/proposal/calls.json") as Calls;
        lastProposal = calls;
        for (const { to, data } of calls) await dao.sendTransaction({ to, data });
      }
      await networkHelpers.time.increase(trial.reviewed.timelock.minDelay);
    }

    expect(await trial.check()).to.match(GREEN);
  }

  async function readLiveAdapter() {
    const { contracts, markets } = trial.read("deployments/trial/deployment.json") as DeploymentRecord;
    const guardian = await ethers.getContractAt("PauseGuardian", contracts["PauseGuardian"]!.address);

    return ethers.getContractAt("IPriceHolds", (await guardian.policyOf(markets!["WETH"]!.marketId)).adapter);
  }

  before(async () => {
    server = await serveRpc(connection.provider, 0);
    trial = await aTrial(`http://127.0.0.1:${server.port}`);
  });

  after(async () => {
    await server.close();
    rmSync(trial.folder, { recursive: true });
  });

  it("refuses a budget that the adapter would refuse", async () => {
    trial.edit((file) => Object.assign(file, { holds: { hoursPerWeek: 25 } }));

    expect(await trial.deploy("deployer").catch(String)).to.contain("holds.hoursPerWeek");
  });

  it("adds them to a live deployment", async () => {
    await deployWith(undefined);
    await deployWith({ hoursPerWeek: 6 });

    expect(await (await readLiveAdapter()).holdBudget()).to.equal(6 * 3_600);
  });

  it("changes their budget", async () => {
    await deployWith({ hoursPerWeek: 3 });

    expect(await (await readLiveAdapter()).holdBudget()).to.equal(3 * 3_600);
  });

  it("begins the proposal that replaces the guardian with the check that no hold stands", async () => {
    const { contracts } = trial.read("deployments/trial/deployment.json") as DeploymentRecord;
    const former = await readLiveAdapter();
    trial.edit((file) => (file.replaces = [contracts["PauseGuardian"]!.address]));
    await deployWith({ hoursPerWeek: 3 });
    trial.edit((file) => delete file.replaces);

    expect(lastProposal[0]).to.include({
      to: former.target,
      data: former.interface.encodeFunctionData("requireNoHold"),
    });
    expect((await readLiveAdapter()).target).not.to.equal(former.target);
  });

  it("takes them away", async () => {
    await deployWith(undefined);

    await expect((await readLiveAdapter()).holdBudget()).to.revert(ethers);
  });
});
