// The tripwires' guarantees as properties. Each plays one seeded story on a real watcher, and throws where the story breaks it.
import { expect } from "chai";
import { ZeroHash } from "ethers";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { Freezes } from "../../../../committee/jobs/tripwires/freezes.ts";
import { pin } from "../../../../committee/jobs/tripwires/watcher.ts";
import type { Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import type { Dice } from "../../../simulator/dice.ts";
import {
  aStore,
  ASSET,
  DOLLAR,
  ETHER,
  GUARDIAN,
  OWN_FEED,
  POOL,
  ScriptedPool,
  steady,
  step,
} from "./aScriptedPool.ts";
import type { Path, Position } from "./aScriptedPool.ts";

/** Long enough for every rule. */
const MINUTES = 18;

const WIDE: Position = { from: 1e-4, to: 1e4, usd: 2e6 };
const NARROW: Position = { from: 0.975, to: 1.025, usd: 1e6 };

const share = (dice: Dice, least: number, most: number): number =>
  dice.between(1e3 * least, 1e3 * most) / 1e3;
const aFall = (dice: Dice): number => share(dice, 0.05, 0.85);

const tripsOf = (watcher: Watcher): string[] =>
  watcher.findings().flatMap(({ asset, rule }) => (asset === ASSET ? rule : []));

async function pass(pool: ScriptedPool, watchers: readonly Watcher[]): Promise<void> {
  pool.minute++;
  for (const watcher of watchers) await watcher.advance(pool.head);
}

/** Whether a rule trips on the asset within `MINUTES`, and what is shown of it then. */
async function play(pool: ScriptedPool) {
  pool.minute = -1;
  // Three hours show a standing depth, and more only take time.
  pool.memory = 200;
  const watcher = await pool.watch();
  let trips = false;
  while (pool.minute < MINUTES) {
    await pass(pool, [watcher]);
    trips ||= tripsOf(watcher).length > 0;
  }
  return { trips, ...watcher.coverage()[0]! };
}

/** What a source says: the market's prices in USD, by asset. */
type Market = Readonly<Partial<Record<Hex, Path>>>;

const priceIn = (market: Market, asset: Hex): Path => market[asset] ?? steady(1);

function addFeed(pool: ScriptedPool, dice: Dice, market: Market, asset = ASSET): void {
  const heartbeat = dice.pick([60, 1_440]);
  pool.sources[asset]!.feeds.push(
    pool.feed(priceIn(market, asset), { heartbeat, last: -dice.between(1, heartbeat - 20) }),
  );
}

/** It is named for one of its assets or for both, as `soldIn` does. */
function addExchange(
  pool: ScriptedPool,
  dice: Dice,
  market: Market,
  positions = [WIDE],
  asset = ASSET,
): void {
  const paid = dice.pick([DOLLAR, DOLLAR, ETHER].filter((one) => one !== asset));
  const ratio: Path = (minute) => priceIn(market, asset)(minute) / priceIn(market, paid)(minute);
  const address = pool.exchange([asset, paid], ratio, () => positions);
  for (const one of dice.chance(0.7) ? [asset, paid] : [asset]) pool.sources[one]!.exchanges.push(address);
}

/** A source that tells a price at all times. */
const addSource = (pool: ScriptedPool, dice: Dice, market: Market): void => {
  dice.pick([addFeed, addExchange])(pool, dice, market);
};

/** Honest, but of little use in a fall: a pool that sells out, one that is thin, a feed that has been dead for days. */
function addWeakSource(pool: ScriptedPool, dice: Dice, market: Market): void {
  if (dice.chance(0.3)) pool.sources[ASSET]!.feeds.push(pool.feed(steady(1), { last: -5_000 }));
  else addExchange(pool, dice, market, [dice.pick([NARROW, NARROW, { ...WIDE, usd: 1e4 }])]);
}

/** The pool's own feed, or another proxy of it. */
function addOwnFeed(pool: ScriptedPool, dice: Dice): void {
  pool.sources[ASSET]!.feeds.push(dice.chance(0.5) ? OWN_FEED : pool.feed(steady(1), { over: OWN_FEED }));
}

export const PROPERTIES = {
  async ownOracle(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    addOwnFeed(pool, dice);
    expect(await play(pool), "alone").to.include({ trips: false, isBlind: true, secondPrices: 0 });
    addSource(pool, dice, { [ASSET]: step(1, aFall(dice)) });
    const { trips, faults } = await play(pool);
    expect([trips, faults.join().includes("is the pool's own")], "beside an honest source").to.deep.equal([
      true,
      true,
    ]);
  },

  /** The pool's liquidity is gone, or sold out, and its price is pushed anywhere. A few dollars may stand there. */
  async pushedPool(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const price = dice.pick([1e-30, 1e30, aFall(dice), 1 / aFall(dice)]);
    const dust =
      dice.chance(0.6) && price > 1e-9 && price < 1e9 ? [{ from: price, to: price, usd: 3e4 }] : [];
    const after = [...dust, ...(dice.chance(0.5) ? [NARROW] : [])];
    const address = pool.exchange([ASSET, DOLLAR], step(1, price), (minute) =>
      minute < 0 ? [NARROW] : after,
    );
    pool.sources[ASSET]!.exchanges.push(address);
    expect(await play(pool)).to.include({ trips: false, isBlind: true });
  },

  /** Sellers have taken a pool's money down to the end of its positions, and left its price anywhere below. */
  async soldOutPool(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const end = dice.pick([0.975, aFall(dice)]);
    const ratio = step(1, dice.pick([1e-30, 0.9 * end]));
    pool.sources[ASSET]!.exchanges.push(
      pool.exchange([ASSET, DOLLAR], ratio, () => [{ ...NARROW, from: end }]),
    );
    expect((await play(pool)).trips, "alone").to.equal(end < 0.9);
    addFeed(pool, dice, { [ASSET]: step(1, 0.5 * end) });
    expect((await play(pool)).trips, "beside a feed").to.equal(true);
  },

  async oneBadOfThree(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const truth = dice.pick([1, aFall(dice), 1 / aFall(dice)]);
    const lie = dice.pick([1, 1 / aFall(dice), aFall(dice)].filter((one) => one !== truth));
    for (const price of dice.shuffled([truth, truth, lie]))
      addSource(pool, dice, { [ASSET]: step(1, price) });
    expect((await play(pool)).trips, `at ${truth}, with one source at ${lie}`).to.equal(truth !== 1);
  },

  /** The asset falls, and the dollar that pools pay in may fall a little with it. */
  async furtherHonestSource(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const market = { [ASSET]: step(1, share(dice, 0.05, 0.7)), [DOLLAR]: step(1, dice.pick([1, 0.88])) };
    addExchange(pool, dice, market);
    for (let more = dice.between(1, 4); more > 0; more--) {
      const kind = dice.between(0, 4);
      if (kind === 0) addFeed(pool, dice, market, DOLLAR);
      else if (kind === 1) addExchange(pool, dice, market, [WIDE], DOLLAR);
      else dice.pick([addExchange, addExchange, addFeed, addWeakSource])(pool, dice, market);
    }
    expect((await play(pool)).trips).to.equal(true);
  },

  async heartbeat(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const heartbeat = dice.pick([360, 1_440, 4_320]);
    const isDead = dice.chance(0.3);
    const last = -(isDead
      ? dice.between(1.5 * heartbeat + 5, 3 * heartbeat)
      : dice.between(125, heartbeat - MINUTES));
    pool.sources[ASSET]!.feeds.push(pool.feed(steady(1), { heartbeat, last }));
    pool.prices[ASSET] = step(1, aFall(dice));
    expect(await play(pool), `every ${heartbeat} min, last at ${last}`).to.include({
      trips: !isDead,
      isBlind: isDead,
    });
  },

  /** The oracle follows ether by a rate, and ether moves by up to 1 % a minute. */
  async depegBehindRate(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const [drift, discount] = [dice.pick([-1, 1]) * share(dice, 0.001, 0.01), dice.pick([0.905, 0.92, 0.95])];
    const ether: Path = (minute) => (1 + drift) ** Math.max(0, minute);
    [pool.prices[ASSET], pool.prices[ETHER]] = [ether, ether];
    addSource(pool, dice, { [ASSET]: (minute) => ether(minute) * step(1, discount)(minute), [ETHER]: ether });
    expect((await play(pool)).trips, `${discount} of the oracle's price`).to.equal(discount < 0.925);
  },

  /** In a fall the pool is thin at its new price. The endpoint forgets at once and there is a store, or the other way round. */
  async restart(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const market = { [ASSET]: step(1, share(dice, 0.4, 0.8)) };
    addExchange(pool, dice, market, [NARROW, { ...WIDE, usd: 6e4 }]);
    if (dice.chance(0.3)) pool.prices[ASSET] = step(1, 2);
    const store = dice.chance(0.5) ? aStore() : undefined;
    [pool.minute, pool.memory] = [-3, 200];
    const [running, stopped] = [await pool.watch(), await pool.watch(store)];
    for (const stopAt = dice.between(0, 10); pool.minute < stopAt;) await pass(pool, [running, stopped]);
    if (store !== undefined) pool.memory = 1;
    const restarted = await pool.watch(store);
    while (pool.minute < MINUTES) {
      await pass(pool, [running, restarted]);
      expect(tripsOf(restarted), `at minute ${pool.minute}`).to.deep.equal(tripsOf(running));
    }
    expect(tripsOf(running)).to.include("price-gap");
  },

  /**
   * A gap brings a freeze, and changes before a proposal names it. Then it stays, widens before or after the lifting is
   * executed, or closes and comes back.
   */
  async lifting(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const [first, lifted, later] = [
      share(dice, 0.3, 0.91),
      share(dice, 0.3, 0.91),
      dice.pick(["stays", "widens", "returns", "widens in the timelock"]),
    ];
    const [liftAt, returnAt, endAt] = [40, 70, 90];
    const changeAt = later === "widens in the timelock" ? dice.between(34, 38) : 55;
    pool.named = { ratio: lifted, proposed: 32, executed: liftAt };
    const market: Path = (minute) => {
      if (minute < changeAt) return minute < 0 ? 1 : minute < 20 ? first : lifted;
      if (later === "returns") return minute < returnAt ? 1 : lifted;
      return lifted * (later === "stays" ? 1 + 0.01 * (minute % 3) : 0.85);
    };
    // The pool's feed ticks now and then, which interrupts a rule.
    pool.prices[ASSET] = (minute) => (minute < 43 ? 1 : 1.001);
    addSource(pool, dice, { [ASSET]: market });
    pool.memory = 200;
    const store = aStore();
    const start = async () => ({
      watcher: await pool.watch(store),
      freezes: new Freezes(POOL, pool.deps.rpc, store),
    });
    let [node, frozenAt] = [await start(), Infinity];
    pool.isFrozen = (minute) => minute >= frozenAt && minute < liftAt;
    const orders: number[] = [];
    while (pool.minute < endAt) {
      await pass(pool, [node.watcher]);
      if (dice.chance(0.02)) node = await start();
      const { watcher, freezes } = node;
      await freezes.follow(watcher, GUARDIAN, pool.head, pin(pool.head, pool.deps));
      const due = watcher.findings().find((one) => one.asset === ASSET && freezes.answerTo(one) === null);
      if (due === undefined) continue;
      orders.push(pool.minute);
      if (orders.length > 1) break;
      frozenAt = pool.minute;
      freezes.begin(due, { marketId: ZeroHash as Hex, block: pool.head });
    }
    const story = `${first}, lifted at ${lifted}, which ${later}; orders at minutes ${orders.join()}`;
    expect(
      orders.map((minute) => minute >= changeAt),
      story,
    ).to.deep.equal(later === "stays" ? [false] : [false, true]);
  },

  /** Either of two assets is priced wrongly. They trade only with each other, or the one that pays has a second source. */
  async pairOfAssets(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const wrong = dice.pick([ASSET, DOLLAR]);
    const hasWitness = dice.chance(0.5);
    pool.prices[wrong] = step(1, dice.pick([aFall(dice), 1 / share(dice, 0.6, 0.85)]));

    const name = (pair: readonly [Hex, Hex]) => {
      const address = pool.exchange(pair, steady(1), () => [WIDE]);
      for (const asset of pair) pool.sources[asset]!.exchanges.push(address);
    };
    name([ASSET, DOLLAR]);
    if (hasWitness) name([DOLLAR, ETHER]);

    pool.memory = 200;
    const watcher = await pool.watch(undefined, "act");
    while (pool.minute < MINUTES) await pass(pool, [watcher]);

    const assetsOn = (mode: string) => [
      ...new Set(watcher.findings().flatMap((one) => (one.mode === mode ? one.asset : []))),
    ];
    expect(assetsOn("act"), "frozen").to.deep.equal(hasWitness ? [wrong] : []);
    if (!hasWitness) expect(assetsOn("alert"), "alerted on").to.deep.equal([ASSET, DOLLAR]);
  },

  /** Whatever is named, an asset is blind or a fall trips a rule. */
  async blindness(dice: Dice): Promise<void> {
    const pool = new ScriptedPool();
    const market = { [ASSET]: step(1, aFall(dice)) };
    for (let more = dice.between(0, 3); more > 0; more--)
      dice.pick([addSource, addWeakSource, addWeakSource, addOwnFeed])(pool, dice, market);
    const { trips, isBlind } = await play(pool);
    expect(isBlind).to.equal(!trips);
  },
} as const;

export type PropertyName = keyof typeof PROPERTIES;
