import { expect } from "chai";
import { ZeroAddress, id, parseEther } from "ethers";
import { Outbox } from "../../../../committee/alerts/outbox.ts";
import { BoundAlerts } from "../../../../committee/jobs/tripwires/bound-alerts.ts";
import { assembleTripwires } from "../../../../committee/jobs/tripwires/job.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { REVERTS, aFeed, toTerms } from "../../../fixtures/aBound.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { aDaoOverAave, act } from "../../proposals/chain/aDaoWithPool.ts";
import { NEVER, aWatcher } from "./aWatchedPool.ts";

const DAY = 86_400;

/** On Aave, wstETH is priced at 210 by a market feed, through a bound with a rate and a witness. */
async function aBoundedPool() {
  const world = await aDaoOverAave();
  const { connection, aave } = world;
  const { ethers, networkHelpers } = connection;
  const asset = lowerHex(aave.tokens["wstETH"]!);
  const [feed, base, witness] = [
    await aFeed(connection, 210),
    await aFeed(connection, 200),
    await aFeed(connection, 210),
  ];
  const rate = await aFeed(connection, 1.05, 18);

  const terms = toTerms({
    feed: feed.address,
    base: base.address,
    line: { start: parseEther("1.05"), since: await networkHelpers.time.latest(), growthBps: 1 },
    rate: { source: rate.address, selector: id("latestAnswer()").slice(0, 10), argument: 0, decimals: 18 },
    witness: { feed: witness.address, isInCoins: false, maxAge: 3_900, sequencer: ZeroAddress },
  });
  const bound = await ethers.deployContract("PriceBound", [terms]);
  await aave.oracle.setAssetSources([asset], [bound]);

  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const pool = lowerHex(await aave.pool.getAddress());
  const start = await networkHelpers.takeSnapshot();

  return {
    ...world,
    asset,
    feed,
    base,
    rate,
    witness,
    terms,
    bound,
    multicall,
    pool,
    reset: () => start.restore(),
  };
}

describe("A pool that reads a price through a bound", function () {
  this.timeout(300_000);
  let world: Awaited<ReturnType<typeof aBoundedPool>>;

  before(async () => (world = await aBoundedPool()));
  afterEach(() => world.reset());

  /** A node without a seat. `look` passes some seconds, and resolves with the rules whose alerts are open then. */
  function startNode(store = openSqliteStore(":memory:")) {
    const { connection, pool, multicall } = world;
    const rpc = hardhatRpc(connection.provider);
    const usual = aConfig({ tripwires: {}, pools: [{ pool, assets: {} }] });
    const config = { ...usual, chain: { ...usual.chain, multicall } };
    const job = assembleTripwires({
      rpc,
      config,
      log: silentLogger,
      clock: systemClock,
      metrics: createMetrics("test"),
      store,
    } as never)!;

    const listOpen = () =>
      job.outbox.open.map(({ fields }) => fields).filter(({ event }) => event === "bound.raised");
    async function look(seconds: number): Promise<(string | undefined)[]> {
      await connection.networkHelpers.time.increase(seconds);
      // On a chain with fast blocks, a node reads only some of them.
      await connection.networkHelpers.mine(12);
      const head = await rpc.head(NEVER);
      job.onHead(head);
      await eventually("it has looked", () => job.state.block === Number(head.number));

      return listOpen().map(({ rule }) => rule);
    }

    return { job, store, look, listOpen };
  }

  it("keeps the bound's witness as a reference price, and the feed behind it as the pool's own", async () => {
    const { asset, feed, witness } = world;
    const assets = { [asset]: { feeds: [witness.address, feed.address] } };

    const { watcher, coverageOf } = await aWatcher(world, { tripwires: { assets } });

    expect(coverageOf("wstETH")).to.include({ secondPrices: 1, isBlind: false });
    expect([feed, witness].map(({ address }) => watcher.feedsOf(asset).has(lowerHex(address)))).to.deep.equal(
      [true, false],
    );
  });

  it("is told at once that the bound acts, with both prices, and across a restart only once", async () => {
    const first = startNode();
    expect(await first.look(12)).to.deep.equal([]);

    await world.feed.set(5.8e9);
    expect(await first.look(12)).to.deep.equal(["bound-acts"]);
    expect(first.listOpen()[0]!.text).to.contain(
      "wstETH acts: the feed says 5,800,000,000, and the pool uses 220.5.",
    );
    const [told] = first.job.outbox.open;
    await first.job.close();

    const second = startNode(first.store);
    await second.look(12);
    expect(second.job.outbox.open).to.deep.equal([told]);

    await world.feed.set(210);
    expect(await second.look(300)).to.deep.equal(["bound-acts"]);
    expect(await second.look(400)).to.deep.equal([]);
    await second.job.close();
  });

  it("is told after five minutes that the rate has left the line, or cannot be read", async () => {
    const { job, look, listOpen } = startNode();

    expect(await look(12)).to.deep.equal([]);

    await world.rate.set(1.062);
    expect([await look(12), await look(300)]).to.deep.equal([[], ["bound-line"]]);
    expect(listOpen()[0]!.text).to.contain("the rate is 1.1 % above it");

    await world.connection.networkHelpers.setCode(world.rate.address, REVERTS);
    expect([await look(400), await look(400)]).to.deep.equal([["bound-line"], ["bound-idle"]]);
    await job.close();
  });

  it("shows a stale witness at once, and a line that is a year old", async () => {
    await world.connection.networkHelpers.time.increase(366 * DAY);
    await world.base.set(200);

    const { faults } = (await aWatcher(world)).coverageOf("wstETH");

    expect(faults.join()).to.contain("its witness is not fresh").and.contain("it is over a year old");
  });

  it("has a proposal that removes or loosens the bound rated Strict", async () => {
    const { aave, asset, feed, terms, connection, review } = world;
    const looser = await connection.ethers.deployContract("PriceBound", [
      { ...terms, line: { ...terms.line, growthBps: 50_00 } },
    ]);
    await connection.networkHelpers.time.increase(30 * DAY);
    await connection.networkHelpers.mine(8_000);

    for (const source of [feed.address, looser.target]) {
      const told = await review([
        act(aave.oracle.target, "setAssetSources(address[],address[])", [asset], [source]),
      ]);

      expect([told.class, told.snapshot.simulation?.reverts]).to.deep.equal(["Strict", null]);
    }
  });
});

describe("BoundAlerts", () => {
  it("waits for as long as the news says, and begins anew after a break", () => {
    const [pool, asset] = [lowerHex(ZeroAddress), lowerHex(ZeroAddress)];
    const deps = {
      config: aConfig({}),
      log: silentLogger,
      metrics: createMetrics("test"),
      clock: systemClock,
    };
    const outbox = new Outbox({ ...deps, store: openSqliteStore(":memory:"), signal: NEVER });
    const alerts = new BoundAlerts(outbox, silentLogger);
    const news = new Map([
      [asset, [{ rule: "bound-idle", sentence: "Idle.", afterSeconds: 1_000 }] as const],
    ]);

    const counts = [0, 500, 1_200, 1_700, 2_200].map((now) => {
      alerts.follow(pool, news, now);
      return outbox.open.length;
    });

    expect(counts).to.deep.equal([0, 0, 0, 0, 1]);
  });
});
