import { expect } from "chai";
import { Alerts } from "../../../../committee/jobs/tripwires/alerts.ts";
import type { Answered } from "../../../../committee/jobs/tripwires/alerts.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { ASSET, DOLLAR, GUARDIAN, POOL, ScriptedPool, steady, step } from "./aScriptedPool.ts";

const FROZEN = { kind: "frozen", sentence: "The market is frozen at block 7." } as const;

/** A real watcher whose pool has a price 35 % low from minute 0 until `until`. */
async function aNode(until = Infinity) {
  const pool = new ScriptedPool();
  pool.prices[ASSET] = (minute) => (minute < until ? step(100, 65)(minute) : 100);
  pool.sources[ASSET]!.exchanges.push(
    pool.exchange([ASSET, DOLLAR], steady(100), () => [{ from: 50, to: 200, usd: 5e6 }]),
  );
  const watcher = await pool.watch();
  const deps = {
    config: aConfig({}),
    log: silentLogger,
    metrics: createMetrics("test"),
    clock: systemClock,
    store: openSqliteStore(":memory:"),
    signal: pool.deps.signal,
  };

  const node = {
    pool,
    alerts: new Alerts(deps),
    restart: () => void (node.alerts = new Alerts(deps)),
    async look(minutes: number, more: Partial<Answered>) {
      for (let i = 0; i < minutes; i++) {
        pool.minute++;
        await watcher.advance(pool.head);
        const findings = watcher
          .findings()
          .filter(({ rule }) => rule === "price-gap")
          .map((one) => ({ ...one, ...more }));
        node.alerts.see(POOL, findings, Number(pool.head.timestamp), () => undefined);
        node.alerts.followGaps(watcher, findings);
      }
    },
  };

  return node;
}

describe("An incident", function () {
  this.timeout(60_000);

  for (const mode of ["act", "alert"] as const)
    it(`no longer says that a freeze stands once it is lifted, in the mode ${mode}`, async () => {
      const node = await aNode(20);
      // `Actor.answer` gives every finding on a frozen asset this answer, whatever its mode.
      await node.look(15, { mode, answer: FROZEN });
      node.alerts.conclude(POOL, ASSET, { kind: "lifted", sentence: "The DAO has lifted the freeze." });
      await node.look(40, { mode, answer: null });
      node.restart();

      expect(node.alerts.all.map(({ isActive, isFrozen }) => ({ isActive, isFrozen }))).to.deep.equal([
        { isActive: false, isFrozen: false },
      ]);
    });

  for (const isRestarted of [false, true])
    it(`stays one where a trip that froze now only alerts, ${isRestarted ? "with" : "without"} a restart`, async () => {
      const node = await aNode();
      await node.look(10, { mode: "act", answer: null });
      node.alerts.conclude(POOL, ASSET, FROZEN);
      // One of two references has failed, so a cautious node only alerts.
      const cautious = {
        mode: "alert",
        caution: "Fewer than two reference prices bear the gap out.",
        answer: FROZEN,
      } as const;
      await node.look(5, cautious);
      if (isRestarted) node.restart();
      await node.look(2, cautious);

      expect(node.alerts.all.map(({ isActive, outcome }) => [isActive, outcome])).to.deep.equal([
        [true, FROZEN.sentence],
      ]);
    });

  for (const isRestarted of [false, true])
    it(`does not end while its pool cannot be read, ${isRestarted ? "with" : "without"} a restart`, async () => {
      const node = await aNode();
      await node.look(10, { mode: "act", rule: "backing-short", answer: null });
      if (isRestarted) node.restart();
      // Only another pool can be read.
      node.alerts.see(GUARDIAN, [], Number(node.pool.head.timestamp) + 1_300, () => undefined);

      expect(node.alerts.all.map(({ isActive }) => isActive)).to.deep.equal([true]);
    });

  it("ends some minutes after a start if its pool is no longer watched", async () => {
    const node = await aNode();
    await node.look(10, { mode: "act", rule: "backing-short", answer: null });
    node.restart();

    const start = Number(node.pool.head.timestamp);
    const areActive = [0, 300, 700].map((seconds) => {
      node.alerts.endUnwatched([GUARDIAN], start + seconds);
      node.alerts.see(GUARDIAN, [], start + seconds, () => undefined);

      return node.alerts.all[0]?.isActive;
    });

    expect(areActive).to.deep.equal([true, true, false]);
  });

  it("does not promise a freeze after a restart with the rule set to alert", async () => {
    const node = await aNode();
    await node.look(10, { mode: "act", answer: null });
    node.restart();
    await node.look(60, { mode: "alert", answer: null });

    const open = node.alerts.all.filter(({ isActive }) => isActive);
    expect(open.map(({ mode, outcome }) => [mode, outcome])).to.deep.equal([
      ["alert", "The rule only alerts."],
    ]);
  });

  it("does not say that the freeze is lifted once it stands again", async () => {
    const node = await aNode();
    await node.look(15, { mode: "alert", answer: FROZEN });
    node.alerts.conclude(POOL, ASSET, { kind: "lifted", sentence: "The DAO has lifted the freeze." });
    await node.look(1, { mode: "alert", answer: null });
    node.alerts.conclude(POOL, ASSET, FROZEN);
    await node.look(30, { mode: "alert", answer: FROZEN });

    expect(
      node.alerts.all.map(({ isActive, isFrozen, outcome }) => [isActive, isFrozen, /lifted/.test(outcome)]),
    ).to.deep.equal([[true, true, false]]);
  });

  for (const isRestarted of [false, true])
    it(`stays one incident when a reference fails and returns, ${isRestarted ? "with" : "without"} a restart`, async () => {
      const node = await aNode();
      await node.look(10, { mode: "act", answer: null });
      node.alerts.conclude(POOL, ASSET, FROZEN);
      const before = node.alerts.all.map(({ block, time }) => [block, time]);
      const cautious = {
        mode: "alert",
        caution: "Fewer than two reference prices bear the gap out.",
        answer: FROZEN,
      } as const;
      await node.look(5, cautious);
      if (isRestarted) node.restart();
      await node.look(2, cautious);
      await node.look(2, { mode: "act", answer: FROZEN });

      expect(node.alerts.all.map(({ block, time }) => [block, time])).to.deep.equal(before);
    });
});
