import { expect } from "chai";
import { readRoster } from "../../../../committee/chain/roster.ts";
import { Alerts } from "../../../../committee/jobs/tripwires/alerts.ts";
import { checkReadings, evidenceIn, reasonOf } from "../../../../committee/jobs/tripwires/evidence.ts";
import { isGapRule } from "../../../../committee/jobs/tripwires/rules.ts";
import { isInDoubt } from "../../../../committee/jobs/tripwires/types.ts";
import { pin } from "../../../../committee/jobs/tripwires/watcher.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { pushPrice } from "../../pool/aMarketOf.ts";
import { NEVER, aWatchedPool, aWatcher } from "./aWatchedPool.ts";
import type { WatchedPool } from "./aWatchedPool.ts";

const REVERTING = "0x60006000fd";

describe("The doubt about a price of LINK, which the pool has at 4 dollars", () => {
  let world: WatchedPool;
  before(async () => {
    world = await aWatchedPool();
  });
  afterEach(() => world.reset());

  const quote = (feed: string, usd: number) => pushPrice(world.connection, feed, usd);
  const setCode = (feed: string, code: string) => world.connection.networkHelpers.setCode(feed, code);

  async function aFeed(): Promise<string> {
    const feed = await (await world.connection.ethers.deployContract("ScriptedAggregator")).getAddress();
    await quote(feed, 4);

    return feed;
  }

  /** With the oracle's markets, the pool's own feed stands in when the named ones fail. */
  const watch = (...feeds: readonly string[]) => watchWith({ feeds });

  async function watchWith(sources: object) {
    const { connection, link, oracle, committee, multicall } = world;
    const { time } = connection.networkHelpers;
    await quote(world.aave.feeds["LINK"]!, 4);

    const rpc = hardhatRpc(connection.provider);
    const at = pin(await rpc.head(NEVER), { rpc, multicall: lowerHex(multicall), signal: NEVER });
    const { markets } = await readRoster(
      lowerHex(await oracle.getAddress()),
      lowerHex(await committee.getAddress()),
      at,
    );
    const sections = { tripwires: { assets: { [link]: sources } } };
    const {
      watcher,
      deps: watching,
      trips,
      coverageOf,
    } = await aWatcher({ ...world, listed: markets }, sections);

    const deps = {
      config: aConfig(sections),
      log: silentLogger,
      metrics: createMetrics("test"),
      clock: systemClock,
      store: openSqliteStore(":memory:"),
      signal: NEVER,
    };
    let alerts = new Alerts(deps);

    /** Whether the alert of a gap is active, whether it is unresolved, and its reference price. */
    const lookAfter = async (seconds: number) => {
      await time.increase(seconds);
      await trips();
      alerts.see(watcher.plan.pool, watcher.findings(), await time.latest(), () => undefined);
      alerts.followGaps(watcher, watcher.findings());

      const { isActive, isUnresolved, prices } = alerts.all.findLast(({ rule }) => isGapRule(rule)) ?? {};
      return [isActive, isUnresolved, prices?.referenceUsd];
    };

    return {
      watcher,
      deps: watching,
      lookAfter,
      readCoverage: () => coverageOf("LINK"),
      countEnded: () => [alerts.all.filter(({ isActive }) => !isActive).length, alerts.dropped],
      readAlerts: () => alerts,
      reopenAlerts: () => (alerts = new Alerts(deps)),
    };
  }

  it("begins at over twice the price of the coin that it follows, and ends within that", async () => {
    const leader = await aFeed();
    const { lookAfter } = await watchWith({ follows: leader });

    await quote(leader, 3);
    await lookAfter(12);
    expect(await lookAfter(400), "a premium of a third").to.deep.equal([undefined, undefined, undefined]);

    await quote(leader, 0.5);
    await lookAfter(12);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, 1]);

    await quote(leader, 3);
    await lookAfter(12);
    expect((await lookAfter(700)).slice(0, 2)).to.deep.equal([false, undefined]);
  });

  it("is one incident across a restart, and says that its freeze was lifted also after its end", async () => {
    const leader = await aFeed();
    const { lookAfter, readAlerts, reopenAlerts } = await watchWith({
      follows: leader,
      rules: { "price-gap": "act" },
    });
    const listIncidents = () =>
      readAlerts()
        .all.filter(({ rule }) => rule === "price-gap")
        .map(({ time: begun, isActive, isFrozen, outcome }) => ({ begun, isActive, isFrozen, outcome }));
    await quote(leader, 0.5);
    await lookAfter(12);
    await lookAfter(12);
    const { pool, asset } = readAlerts().all[0]!;
    readAlerts().conclude(pool, asset, { kind: "frozen", sentence: "Frozen." });
    const [frozen] = listIncidents();

    expect(reopenAlerts().all.some(isInDoubt), "before the first look").to.equal(true);
    await lookAfter(60);
    expect(frozen).to.include({ isActive: true, isFrozen: true });
    expect(listIncidents()).to.deep.equal([frozen]);

    await quote(leader, 3);
    await lookAfter(12);
    await lookAfter(700);
    expect(listIncidents()).to.deep.equal([{ ...frozen, isActive: false }]);

    reopenAlerts().conclude(pool, asset, { kind: "lifted", sentence: "Lifted." });
    reopenAlerts();
    expect(listIncidents()).to.deep.equal([
      { ...frozen, isActive: false, isFrozen: false, outcome: "Lifted." },
    ]);
  });

  it("ends an undone freeze at the first look after a restart, if the freeze stands again", async () => {
    const { watcher, deps, readAlerts, reopenAlerts, lookAfter } = await watchWith({});
    await lookAfter(12);
    const { pool } = watcher.plan;
    const head = await deps.rpc.head(NEVER);
    const undone = {
      watcher,
      asset: watcher.survey.assets[0]!.asset,
      name: "LINK",
      rule: "undone",
      at: 0,
    } as const;
    readAlerts().followUndone(pool, [undone], head, () => true);
    await lookAfter(12);

    expect(reopenAlerts().all.map(({ isActive }) => isActive)).to.deep.equal([true]);
    readAlerts().followUndone(pool, [], head, () => true);

    expect(readAlerts().all[0]).to.include({ isActive: false });
    expect(readAlerts().all[0]!.outcome).to.contain("is no longer undone");
  });

  it("stands from a node's start if it should follow the dollar, and peers can check that", async () => {
    const { watcher, deps, lookAfter } = await watchWith({ follows: "dollar" });
    await lookAfter(12);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, 2]);

    const evidence = evidenceIn(reasonOf(watcher.findings().at(-1)!))!;
    expect(await checkReadings(evidence, deps)).to.deep.equal([]);
  });

  it("says how many ended alerts it no longer lists", async () => {
    const feed = await aFeed();
    const { lookAfter, countEnded } = await watch(feed);

    for (let episode = 0; episode < 35; episode++) {
      for (const [usd, seconds] of [
        [1.2, 12],
        [1.2, 12],
        [4, 12],
        [4, 700],
      ] as const) {
        await quote(feed, usd);
        await lookAfter(seconds);
      }
    }

    expect(countEnded()).to.deep.equal([32, 3]);
  });

  it("follows the reference, has no price while that fails, and lasts until it agrees again", async () => {
    const feed = await aFeed();
    const code = await world.connection.ethers.provider.getCode(feed);
    const { watcher, lookAfter, readCoverage, reopenAlerts } = await watch(feed);

    await quote(feed, 1.2);
    await lookAfter(12);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, 1.2]);

    await quote(feed, 1);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, 1]);
    expect(readCoverage()).to.not.have.property("hasLostSources");

    await setCode(feed, REVERTING);
    expect(await lookAfter(12), "the reference fails").to.deep.equal([true, undefined, undefined]);
    expect(watcher.seriesOf(world.link, "price-gap").at(-1)?.others?.[0]?.price, "what stands in").to.equal(
      4,
    );
    expect(await lookAfter(700), "the alert has ended").to.deep.equal([false, true, undefined]);
    expect(readCoverage().hasLostSources).to.equal(true);
    expect(reopenAlerts().all.map(isInDoubt), "from the store").to.deep.equal([true]);

    await setCode(feed, code);
    await quote(feed, 3.6);
    expect(await lookAfter(12), "a gap of 10 % is left").to.deep.equal([false, true, 3.6]);

    await quote(feed, 3.8);
    expect(await lookAfter(12), "a gap of 5 % trips no rule").to.deep.equal([false, undefined, undefined]);
    expect(reopenAlerts().all.map(isInDoubt)).to.deep.equal([false]);
  });

  it("is not ended by a source that agreed with the pool all along", async () => {
    const failing = await aFeed();
    const remaining = await aFeed();
    const { lookAfter } = await watch(failing, remaining, await aFeed());

    for (const feed of [failing, remaining]) await quote(feed, 1);
    await lookAfter(12);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, 1]);

    await setCode(failing, REVERTING);
    await lookAfter(12);
    expect(await lookAfter(700)).to.deep.equal([false, true, 1]);

    await quote(remaining, 4);
    expect(await lookAfter(12)).to.deep.equal([false, undefined, undefined]);
  });

  it("is over once its sources have seen the gap close, even if they fail soon after", async () => {
    const feed = await aFeed();
    const { lookAfter } = await watch(feed);

    await quote(feed, 1);
    await lookAfter(12);
    await lookAfter(12);
    await quote(feed, 4);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, 4]);

    await setCode(feed, REVERTING);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, undefined]);
    expect(await lookAfter(700)).to.deep.equal([false, undefined, undefined]);
  });

  it("begins before a rule trips only while the node has not watched for long", async () => {
    const feed = await aFeed();
    const { watcher, lookAfter, readCoverage } = await watch(feed);
    expect(readCoverage()).to.not.have.property("earlyGap");

    await quote(feed, 3);
    expect(await lookAfter(12), "no rule trips yet").to.deep.equal([undefined, undefined, undefined]);
    expect(readCoverage().earlyGap).to.include({ poolUsd: 4, referenceUsd: 3 });
    expect(
      JSON.stringify(watcher.coverage((await world.connection.networkHelpers.time.latest()) + 1_100)),
      "also without a new look",
    ).to.not.contain("earlyGap");
    expect(
      JSON.stringify(watcher.coverage((await world.connection.networkHelpers.time.latest()) + 900)),
      "while a look may be under way",
    ).to.contain("earlyGap");

    await quote(feed, 4);
    await lookAfter(900);
    await quote(feed, 3);
    await lookAfter(12);
    expect(readCoverage()).to.not.have.property("earlyGap");
  });
});
