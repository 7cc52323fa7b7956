import { expect } from "chai";
import { readRoster } from "../../../../committee/chain/roster.ts";
import { Alerts } from "../../../../committee/jobs/tripwires/alerts.ts";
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

describe("The prices of a tripwire's alert", () => {
  it("follow the reference feed, are unknown while it fails, and stay in doubt until it agrees again", async () => {
    const world = await aWatchedPool();
    const { connection, link, oracle, committee, multicall } = world;
    const { time } = connection.networkHelpers;

    // With the oracle's markets, the pool's own feed stands in when the named one fails.
    await pushPrice(connection, world.aave.feeds["LINK"]!, 4);
    const rpc = hardhatRpc(connection.provider);
    const at = pin(await rpc.head(NEVER), { rpc, multicall: lowerHex(multicall), signal: NEVER });
    const { markets } = await readRoster(
      lowerHex(await oracle.getAddress()),
      lowerHex(await committee.getAddress()),
      at,
    );

    const feed = await (await connection.ethers.deployContract("ScriptedAggregator")).getAddress();
    const code = await connection.ethers.provider.getCode(feed);
    await pushPrice(connection, feed, 4);

    const sections = { tripwires: { assets: { [link]: { feeds: [feed] } } } };
    const { watcher, trips, coverageOf } = await aWatcher({ ...world, listed: markets }, sections);
    const store = openSqliteStore(":memory:");
    const deps = {
      config: aConfig(sections),
      log: silentLogger,
      metrics: createMetrics("test"),
      clock: systemClock,
    };
    const start = (): Alerts => new Alerts({ ...deps, store, signal: NEVER });
    let alerts = start();

    const lookAfter = async (seconds: number) => {
      await time.increase(seconds);
      await trips();
      alerts.see(watcher.plan.pool, watcher.findings(), await time.latest(), () => undefined);
      alerts.followGaps(watcher);

      const { isActive, isUnresolved, prices } = alerts.all.find(({ rule }) => rule === "price-gap") ?? {};
      return [isActive, isUnresolved, prices?.referenceUsd];
    };

    await pushPrice(connection, feed, 1.2);
    await lookAfter(12);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, 1.2]);

    await pushPrice(connection, feed, 1);
    expect(await lookAfter(12)).to.deep.equal([true, undefined, 1]);
    expect(coverageOf("LINK")).to.not.have.property("hasLostSources");

    await connection.networkHelpers.setCode(feed, "0x60006000fd");
    expect(await lookAfter(12), "the reference fails").to.deep.equal([true, undefined, undefined]);
    expect(watcher.seriesOf(link, "price-gap").at(-1)?.others?.[0]?.price, "what stands in").to.equal(4);
    expect(await lookAfter(700), "the alert has ended").to.deep.equal([false, true, undefined]);
    expect(coverageOf("LINK").hasLostSources).to.equal(true);
    expect(alerts.all).to.have.length(1);

    alerts = start();
    expect(alerts.all.map(isInDoubt), "after a restart").to.deep.equal([true]);
    expect(await lookAfter(12)).to.deep.equal([false, true, undefined]);

    await connection.networkHelpers.setCode(feed, code);
    await pushPrice(connection, feed, 3.6);
    expect(await lookAfter(12), "a gap of 10 % is left").to.deep.equal([false, true, 3.6]);

    await pushPrice(connection, feed, 3.8);
    expect(await lookAfter(12), "a gap of 5 % trips no rule").to.deep.equal([
      undefined,
      undefined,
      undefined,
    ]);
    expect(start().all).to.deep.equal([]);
  });
});
