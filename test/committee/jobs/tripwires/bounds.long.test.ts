import { expect } from "chai";
import { ZeroAddress, id, parseEther } from "ethers";
import { Outbox } from "../../../../committee/alerts/outbox.ts";
import type { Market } from "../../../../committee/chain/roster.ts";
import { MARKET_KIND } from "../../../../committee/chain/roster.ts";
import { BoundAlerts } from "../../../../committee/jobs/tripwires/bound-alerts.ts";
import { NOTHING, narrowed } from "../../../../committee/jobs/tripwires/accepted.ts";
import {
  checkReadings,
  evidenceIn,
  reasonOf,
  tripOf,
} from "../../../../committee/jobs/tripwires/evidence.ts";
import { needsOrder } from "../../../../committee/jobs/tripwires/freeze-note.ts";
import { NO_STORE } from "../../../../committee/pool/store.ts";
import { PriceVerdicts } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import { assembleTripwires } from "../../../../committee/jobs/tripwires/job.ts";
import { listDoubts } from "../../../../committee/jobs/tripwires/types.ts";
import { sentenceOf } from "../../../../committee/jobs/tripwires/words.ts";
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

const NO_PAST = { isAccepted: () => false, acceptedRatio: 1, isGapOpen: false, acceptedAt: 0 };

describe("A pool that reads a price through a bound", function () {
  this.timeout(300_000);
  let world: Awaited<ReturnType<typeof aBoundedPool>>;

  before(async () => (world = await aBoundedPool()));
  afterEach(() => world.reset());

  /** A node without a seat. `look` passes some seconds, and resolves with the rules whose alerts are open then. */
  function startNode(store = openSqliteStore(":memory:"), tripwires = {}) {
    const { connection, pool, multicall } = world;
    const rpc = hardhatRpc(connection.provider);
    const usual = aConfig({ tripwires, pools: [{ pool, assets: {} }] });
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

  /** The witness is the reference price, and the rules on prices order a freeze. */
  function toActingRules() {
    const rules = { "price-jump": "act", "price-gap": "act", "stuck-price": "act" };

    return { assets: { [world.asset]: { feeds: [world.witness.address], rules } } };
  }

  /** The feed reports a wrong price, and a watcher reads the next minutes. */
  async function misprice(price: number) {
    const watching = await aWatcher(world, { tripwires: toActingRules() });
    await watching.tripsWithin(24);
    await world.feed.set(price);

    return { ...watching, tripped: await watching.tripsWithin(48) };
  }

  for (const [raw, bounded] of [
    [630, 220.5],
    [1.12, 205.8],
  ] as const)
    it(`asks for a freeze, but for no hold, when the feed says ${raw} and the pool uses ${bounded}`, async () => {
      const { watcher, deps, tripped } = await misprice(raw);
      const findings = watcher.findings();

      expect(tripped).to.have.members(["wstETH price-jump", "wstETH price-gap"]);
      expect(findings.map(({ mode }) => mode)).to.deep.equal(["act", "act"]);
      expect(
        new PriceVerdicts(watcher.plan.pool, NO_STORE).judge(watcher, world.asset, findings, NO_PAST),
      ).to.be.oneOf(["right", "unknown"]);

      for (const finding of findings) {
        const evidence = evidenceIn(reasonOf(finding))!;
        const forged = { ...evidence, readings: evidence.readings.map((one) => ({ ...one, rawPrice: 900 })) };

        expect(sentenceOf(finding.rule, "wstETH", tripOf(evidence)!))
          .to.match(/^The feed/)
          .and.contain(`$${raw} `)
          .and.contain(`A bound holds the pool's price at $${bounded}.`);

        for (const recalling of [watcher, undefined]) {
          expect(await checkReadings(evidence, deps, recalling)).to.deep.equal([]);
          expect((await checkReadings(forged, deps, recalling)).join()).to.match(
            /the rawPrice is [\d.]+, not 900/,
          );
        }
      }
    });

  it("does not hold the feed behind the bound against the pool's price, where the market's scores read it", async () => {
    const { pool, asset, feed } = world;
    const market = {
      id: id("wstETH"),
      target: pool,
      subject: asset,
      kind: MARKET_KIND.Collateral,
      referenceFeed: lowerHex(feed.address),
    };
    const { watcher, tripsWithin } = await aWatcher({ ...world, listed: [market as Market] });
    await tripsWithin(24);
    expect(watcher.judgementOf(asset)?.counted).to.have.length(1);

    await feed.set(630);

    expect(await tripsWithin(48)).to.deep.equal(["wstETH price-jump"]);
    expect(watcher.findings()[0]?.trip.isOfRawPrice).to.equal(true);
  });

  it("freezes again after a lifting, unless the DAO has accepted the feed's gap", async () => {
    const { watcher } = await misprice(630);
    const finding = watcher.findings().find(({ rule }) => rule === "price-gap")!;
    const series = watcher.seriesOf(world.asset, "price-gap");
    const acceptedAt = (ratio: number) => ({ ...NOTHING, at: series.at(-1)!.at, ratio });

    expect([1, 1 / 3].map((ratio) => needsOrder(acceptedAt(ratio), finding))).to.deep.equal([true, false]);
    expect(narrowed(acceptedAt(1 / 3), series, watcher.plan.limitsOf(world.asset)).ratio).to.equal(1 / 3);
  });

  it("cites no raw price where the pool's own price trips, and then holds", async () => {
    await world.connection.networkHelpers.time.increase(12);
    await world.witness.set(100);
    const { watcher } = await misprice(630);
    const findings = watcher.findings();

    expect(reasonOf(findings.find(({ rule }) => rule === "price-gap")!)).not.to.contain("rawPrice");
    expect(
      new PriceVerdicts(watcher.plan.pool, NO_STORE).judge(watcher, world.asset, findings, NO_PAST),
    ).to.equal("too high");
  });

  it("doubts the pool's price only once that trips too", async () => {
    const { job, look } = startNode(undefined, toActingRules());
    for (let looks = 0; looks < 3; looks++) await look(12);

    await world.feed.set(630);
    for (let looks = 0; looks < 3; looks++) await look(12);

    expect(
      job.state.alerts.map(({ rule, isOfRawPrice, prices }) => [rule, isOfRawPrice, prices]),
    ).to.deep.equal([
      ["price-jump", true, undefined],
      ["price-gap", true, undefined],
    ]);
    expect(listDoubts(job.state)).to.deep.equal([]);

    await world.witness.set(100);
    for (let looks = 0; looks < 3; looks++) await look(12);

    expect(listDoubts(job.state).map(({ rule, prices }) => [rule, prices?.poolUsd])).to.deep.include.members([
      ["price-gap", 220.5],
    ]);
    await job.close();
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
