import { expect } from "chai";
import { zeroPadValue } from "ethers";
import { network } from "hardhat";
import type { Market } from "../../../../committee/chain/roster.ts";
import { Alerts } from "../../../../committee/jobs/tripwires/alerts.ts";
import { Freezes } from "../../../../committee/jobs/tripwires/freezes.ts";
import { isInDoubt, isOpen } from "../../../../committee/jobs/tripwires/types.ts";
import { pin } from "../../../../committee/jobs/tripwires/watcher.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { aPoolWithALoan } from "../../../fixtures/adapters/compoundV2World.ts";
import type { CompoundV2Market } from "../../../fixtures/adapters/deployCompoundV2.ts";
import { freezeOnly } from "../../../fixtures/adapters/hooks.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { AN_EMERGENCY, deployEmergency } from "../../../fixtures/deployEmergency.ts";
import { aWatcher, NEVER } from "./aWatchedPool.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** A pool of Compound v2 in which members can order a freeze of WBTC and of WETH. */
async function aGuardedPool() {
  const world = await aPoolWithALoan(connection);
  const { oracle, guardian, raise } = await deployEmergency(connection);
  const target = world.pool.address;
  const adapter = await ethers.deployContract("CompoundV2PauseAdapter", [target, guardian, world.multisig]);
  await world.govern("_setPauseGuardian", adapter);

  const markets: Market[] = [];
  for (const { asset } of [world.wbtc, world.weth]) {
    const event = {
      kind: 0,
      target,
      subject: zeroPadValue(asset, 32),
      threshold: 500,
      horizon: 86_400,
      referenceFeed: asset,
    };
    const id = await oracle.list.staticCall(event);
    await oracle.list(event);

    const policy = freezeOnly({ target, asset, admin: "" }, await adapter.getAddress());
    await guardian.setPolicy(id, { ...policy, emergency: { ...AN_EMERGENCY, budget: 2 } });
    markets.push({ id, target: lowerHex(target), subject: lowerHex(asset) } as Market);
  }

  async function freeze({ asset }: CompoundV2Market): Promise<void> {
    const marketId = markets.find(({ subject }) => subject === lowerHex(asset))!.id;
    await raise({ marketId, nonce: (await guardian.emergencyStateOf(marketId)).nonce });
  }

  /** It raises the guardian's nonce, as an order does. */
  const voidOrders = () => guardian.voidOrders(markets[0]!.id);

  async function reopenBorrowing(): Promise<void> {
    for (const { address } of world.pool.markets) await world.govern("_setBorrowPaused", address, false);
  }

  return {
    ...world,
    markets,
    guardian: lowerHex(await guardian.getAddress()),
    freeze,
    voidOrders,
    reopenBorrowing,
  };
}

/** What a member's node does about freezes at each look. No rule of it acts. */
async function aFollower({ pool, markets, guardian }: Awaited<ReturnType<typeof aGuardedPool>>) {
  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  const { watcher, deps, trips } = await aWatcher({ connection, pool: pool.address, multicall });
  const store = openSqliteStore(":memory:");
  const metrics = createMetrics("test");
  const config = aConfig({ tripwires: {} });
  const alerts = new Alerts({ config, log: silentLogger, metrics, clock: systemClock, store, signal: NEVER });
  let freezes = new Freezes(guardian, deps.rpc, store);

  /** Resolves with the assets whose freeze is undone. */
  async function look(): Promise<readonly string[]> {
    await networkHelpers.time.increase(100);
    await trips();

    const head = await deps.rpc.head(NEVER);
    await freezes.findOrdered(watcher, guardian, markets, head, pin(head, deps));
    await freezes.follow(watcher, guardian, head, pin(head, deps));
    alerts.followUndone(watcher.plan.pool, freezes.listUndone(watcher, head), head, () => false);

    return alerts.all.filter(isOpen).map(({ name }) => name);
  }

  const restart = (): unknown => (freezes = new Freezes(guardian, deps.rpc, store));
  return { watcher, alerts, metrics, look, restart };
}

describe("A freeze whose shared switch reopens", function () {
  this.timeout(300_000);

  async function anUndoneFreeze() {
    const pool = await aGuardedPool();
    const node = await aFollower(pool);

    await node.look();
    await pool.freeze(pool.wbtc);
    expect(await node.look()).to.deep.equal([]);

    await pool.reopenBorrowing();
    expect(await node.look()).to.deep.equal(["WBTC"]);
    return { pool, node };
  }

  it("W6 pages until the DAO opens the asset's own switch, and puts no price in doubt", async () => {
    const { pool, node } = await anUndoneFreeze();
    const readGauge = async () =>
      /^breakwater_tripwire_tripped\{.*rule="undone".*\} (\d)/m.exec(await node.metrics.text())?.[1];

    expect(await readGauge()).to.equal("1");
    expect(node.alerts.all[0]?.outcome).to.contain("No rule is set to act");
    expect(node.alerts.all.filter(isInDoubt)).to.deep.equal([]);

    await pool.govern("_setMintPaused", pool.wbtc.address, false);
    expect(await node.look()).to.deep.equal([]);
    expect(await readGauge()).to.equal("0");
  });

  it("W6 gets no all-clear while that switch cannot be read", async () => {
    const { node } = await anUndoneFreeze();
    Object.assign(node.watcher.survey, { isOwnSwitchSet: () => Promise.resolve(null) });

    expect(await node.look()).to.deep.equal(["WBTC"]);
  });

  it("W6 stays undone when only the blocks of the node's looks are reorganised away", async () => {
    const pool = await aGuardedPool();
    const node = await aFollower(pool);
    await node.look();
    await pool.freeze(pool.wbtc);
    await pool.reopenBorrowing();

    const beforeLooks = await networkHelpers.takeSnapshot();
    await node.look();
    await beforeLooks.restore();
    await networkHelpers.mine(3, { interval: 7 });

    expect(await node.look()).to.deep.equal(["WBTC"]);
  });

  it("W6 stays lifted, although its supply is paused again and the node restarts during another freeze", async () => {
    const { pool, node } = await anUndoneFreeze();
    await pool.govern("_setMintPaused", pool.wbtc.address, false);
    await node.look();

    await pool.govern("_setMintPaused", pool.wbtc.address, true);
    await pool.voidOrders();
    await pool.freeze(pool.weth);
    node.restart();
    await node.look();
    await pool.reopenBorrowing();

    expect(await node.look()).to.deep.equal(["WETH"]);
  });

  for (const isRestarted of [false, true])
    it(`W6 is followed again after a new order, by a node that ${isRestarted ? "was down" : "runs"} meanwhile`, async () => {
      const { pool, node } = await anUndoneFreeze();
      await pool.govern("_setMintPaused", pool.wbtc.address, false);
      expect(await node.look()).to.deep.equal([]);

      // A starting node can tell the new order from the old one only once the old one has left the budget.
      if (isRestarted) await networkHelpers.time.increase(8 * 86_400);
      await pool.freeze(pool.wbtc);
      if (isRestarted) {
        await networkHelpers.mine(100);
        node.restart();
      }

      await node.look();
      await pool.reopenBorrowing();

      expect(await node.look()).to.deep.equal(["WBTC"]);
    });
});
