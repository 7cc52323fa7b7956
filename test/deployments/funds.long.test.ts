import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Interface } from "ethers";
import { readRefusal } from "../fixtures/aGate.ts";
import { createFunds } from "../fixtures/createFunds.ts";
import { DAY } from "../fixtures/deployIncentives.ts";
import { anAavePool } from "./aave.ts";
import type { AavePool } from "./aave.ts";
import { RECORD, send } from "./place.ts";
import { usePlace } from "./stages.ts";

/** Of a gate, as in test/snapshots. */
const SUSPENDED_SLOT = 1;
const CONTROLLER = new Interface(["function createPayload((address,bool,uint8,uint256,string,bytes)[])"]);

interface DeploymentRecord {
  readonly contracts: Record<string, { readonly address: string }>;
  readonly incentives?: readonly string[];
  readonly treasury?: readonly { readonly rebalancer: string; readonly edges: readonly string[] }[];
}

const readRecord = ({ read }: AavePool): DeploymentRecord => read(RECORD) as DeploymentRecord;

/** The deployer does its part, the DAO sends the calls that were written for it, the delay passes, and anybody executes. */
async function carryOut({ deploy, read, owner, waitForTimelock }: AavePool): Promise<string> {
  const said = await deploy("deployer");
  const { aave } = read("deployments/trial/proposal/calls.json") as { aave: { createPayload: string } };
  const [actions] = CONTROLLER.decodeFunctionData("createPayload", aave.createPayload) as unknown as [
    string[][],
  ];
  for (const [to, , , , , data] of actions) await send(owner, { to: to!, data: data! });

  await waitForTimelock();
  await deploy("deployer");
  return said;
}

async function aPoolWithFunds(connection: AavePool["connection"]) {
  const pool = await anAavePool(connection);
  const funds = await createFunds(connection, pool);
  pool.set({ ledger: undefined, caps: undefined, deleverager: undefined });
  await pool.deployUnchecked();

  /** The section with one edge, which has these changes. */
  const withEdge = (changes: object) => ({
    treasury: { USDC: { dailyCapTokens: 800, edges: [{ ...funds.edge, ...changes }] } },
  });
  return { ...pool, funds, withEdge };
}

async function addFunds(pool: Awaited<ReturnType<typeof aPoolWithFunds>>) {
  const before = readRecord(pool);
  pool.set(pool.funds.sections);

  return { before, refusal: await readRefusal(pool.check()), said: await carryOut(pool) };
}

describe("npx breakwater deploy with incentives and a treasury", function () {
  this.timeout(600_000);
  const load = usePlace(aPoolWithFunds);

  it("refuses terms that could never act, and a vault of another token, each with its key", async () => {
    const { funds, withEdge, findRefusal } = await load();
    const refuse = (changes: object) => findRefusal((file) => Object.assign(file, withEdge(changes)));

    expect(await refuse({ market: "DOGE" })).to.contain("treasury.USDC.edges.0.market (DOGE)");
    expect(await refuse({ referenceAge: 3_000 })).to.contain("treasury.USDC.edges.0.referenceAge (3000)");
    expect(await refuse({ refuge: funds.reward.target })).to.contain("A vault of treasury.USDC");
  });

  it("sends and proposes nothing for a refuge that pays only after a cooldown", async () => {
    const { ethers, funds, folder, set, withEdge, findRefusal, check } = await load();
    const refuge = await ethers.deployContract("HaltingVault", [await funds.from.asset()]);
    await refuge.halt(false, true);
    set(withEdge({ refuge: refuge.target }));

    for (const said of [await findRefusal(() => undefined), await readRefusal(check())])
      expect(said).to.contain("treasury.USDC.edges.0 cannot move funds both ways");
    expect(existsSync(join(folder, "deployments/trial/proposal"))).to.equal(false);
  });

  it("creates a feed for the pool's score only where the file asks for it", async () => {
    const pool = await load();
    const listFeeds = (): string[] =>
      Object.keys(readRecord(pool).contracts).filter((id) => id.endsWith("ScoreFeed"));
    const before = listFeeds();

    pool.set({ pool: { lossBps: 10, allCollateral: true, guardian: pool.reviewed.guardian["WETH"] } });
    await carryOut(pool);
    expect(listFeeds()).to.deep.equal(before);

    pool.set({ allScoreFeeds: true });
    await pool.deploy("deployer");
    expect(listFeeds()).to.include.members([...before, "PoolLossScoreFeed"]);
    await pool.expectLive();
  });

  it("adds both to a live deployment, with the bill and the record that `config` reads", async () => {
    const pool = await load(addFunds);
    const { manager, reward, distributor, from, dao } = pool.funds;
    expect(pool.before).to.not.have.property("incentives");
    expect(pool.refusal).to.contain("differ from what was reviewed");
    expect(pool.said).to.contain("Incentive gates and the treasury cost nothing in a calm month");
    await pool.expectLive();

    const { incentives, treasury } = readRecord(pool);
    const { rebalancer, edges } = treasury![0]!;
    const contract = await pool.ethers.getContractAt("TreasuryRebalancer", rebalancer);
    expect([await manager.getEmissionAdmin(reward), await distributor.rewardsDistribution()]).to.deep.equal(
      incentives,
    );
    expect([(await contract.stateOf(edges[0]!)).enabled, await contract.treasury()]).to.deep.equal([
      true,
      dao.address,
    ]);
    expect(await from.allowance(dao, rebalancer)).to.be.above(0n);
  });

  it("finds and mends a gate that has lost its say, an approval that is gone, and a changed edge", async () => {
    const pool = await load(addFunds);
    const { manager, reward, from, dao } = pool.funds;
    await manager.connect(dao).setEmissionAdmin(reward, dao);
    await from.connect(dao).approve(readRecord(pool).treasury![0]!.rebalancer, 0);
    pool.set(pool.withEdge({ enterBps: 30_00 }));

    expect(await readRefusal(pool.check()))
      .to.contain("switch its rewards")
      .and.contain("move the treasury's shares")
      .and.contain("treasury.USDC: edges.0.enter");

    await carryOut(pool);
    await pool.expectLive();
  });

  it("is not green while the rewards of a suspended gate are paid", async () => {
    const pool = await load(addFunds);
    const gate = await pool.ethers.getContractAt("AaveIncentiveGate", readRecord(pool).incentives![0]!);

    // The controller keeps its rate, as if another admin had set that during the suspension.
    await pool.networkHelpers.setStorageAt(await gate.getAddress(), SUSPENDED_SLOT, 1);
    expect(await gate.suspended()).to.equal(true);

    expect(await readRefusal(pool.check())).to.contain("incentives.Supply: another admin has set a rate");
  });

  it("sets an edge and its gates anew after their market's event has changed, before there is a score", async () => {
    const pool = await load(addFunds);

    for (const horizon of [3 * DAY, DAY]) {
      const gates = readRecord(pool).incentives!;
      pool.edit((file) => (file.oracle.horizon = horizon));

      expect(await carryOut(pool)).to.contain("stops once its market is changed");
      expect(await readRefusal(pool.check()))
        .to.contain("edges.0 follows an event that its market no longer has")
        .and.to.contain("switch its rewards");

      await carryOut(pool);
      await pool.expectLive();
      expect(gates).to.not.include(await pool.funds.manager.getEmissionAdmin(pool.funds.reward));
    }
  });

  it("is not green with a refuge that takes no deposit", async () => {
    const { ethers, funds, set, withEdge, check } = await load(addFunds);
    const refuge = await ethers.deployContract("FickleVault", [await funds.from.asset(), 0]);
    await refuge.setLimits(0, 0);
    set(withEdge({ refuge: refuge.target }));

    expect(await readRefusal(check())).to.contain("maxDeposit leaves no room");
  });

  it("records a gate beside its successor until the handover, and says that nodes need `config`", async () => {
    const pool = await load(addFunds);
    const { manager, reward, sections } = pool.funds;
    const [former] = readRecord(pool).incentives!;
    pool.set({ incentives: { ...sections.incentives, Supply: { ...sections.incentives.Supply, dwell: 3 } } });

    expect(await pool.deploy("deployer")).to.contain("every member must run config again");
    expect(readRecord(pool).incentives).to.have.length(3).and.to.include(former);

    await carryOut(pool);
    expect(await manager.getEmissionAdmin(reward)).to.equal(readRecord(pool).incentives![0]);
    expect(await pool.expectLive()).to.not.contain(former);
  });

  it("gives another holder another rebalancer, and records the former one until its approvals are gone", async () => {
    const pool = await load(addFunds);
    const { from, dao, sections } = pool.funds;
    const former = readRecord(pool).treasury![0]!.rebalancer;
    const holder = (await pool.ethers.getSigners())[5]!;
    pool.set({ treasury: { USDC: { ...sections.treasury.USDC, holder: holder.address } } });

    expect(await pool.deploy("deployer")).to.contain("has no shares of the vaults");
    const [successor, kept] = readRecord(pool).treasury!.map(({ rebalancer }) => rebalancer);
    const contract = await pool.ethers.getContractAt("TreasuryRebalancer", successor!);
    expect([await contract.treasury(), kept]).to.deep.equal([holder.address, former]);

    pool.set({ treasury: undefined });
    await pool.deploy("deployer");
    expect(await pool.check()).to.contain(`of the rebalancer ${former}. It moves funds until`);

    await from.connect(dao).approve(former, 0);
    expect(await pool.check()).to.not.contain(former);
  });
});
