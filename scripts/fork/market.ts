// The world outside a forked pool: what each asset costs, and the feeds that report it.
import { DOLLAR } from "../../committee/scoring/scores/pool/types.ts";
import { familyOf } from "../market-data/symbols.ts";
import { DAY_HOURS, HOUR_S } from "../market-data/hours.ts";
import type { Fork } from "./chain.ts";
import { encodePush, sendPushes } from "./feeds.ts";
import { linkFeeds, type Asset, type Feed } from "./links.ts";

/** So many hours of all feeds fit into one transaction. */
const HOURS_AT_ONCE = 48;

interface Quote {
  /** The market's price, as a multiple of that at the fork. */
  readonly level: number;
  /** What the feed reports in its place, while it is stuck or wrong. */
  readonly wrongLevel: number | null;
}

const AT_FORK: Quote = { level: 1, wrongLevel: null };

/** By what an hour multiplies a feed's price. Hours count from 1970. */
export type HourlyChange = (feed: Feed, hour: number) => number;

/** The logarithms of the hourly changes. An hour without a price changes nothing. */
export const listReturns = ({ closes }: Pick<Feed, "closes">): readonly number[] =>
  closes.slice(1).map((close, place) => Math.log((close ?? NaN) / (closes[place] ?? NaN)) || 0);

/** The calmest whole day in ether's real history. Its drift is taken out, so that a skipped month liquidates nobody. */
function replayCalmestDay(ether: Feed | null): HourlyChange {
  const returns = listReturns(ether ?? { closes: [] });
  const days = returns.map((_, first) => {
    const isWhole =
      ether?.closes.slice(first, first + DAY_HOURS + 1).filter(Boolean).length === DAY_HOURS + 1;
    const day = returns.slice(first, first + DAY_HOURS);

    return isWhole ? day.reduce((sum, one) => sum + one * one, 0) : Infinity;
  });
  const first = days.indexOf(Math.min(...days));

  return (feed, hour) => {
    const day = listReturns({ closes: feed.closes.slice(first, first + DAY_HOURS + 1) });
    const drift = day.reduce((sum, one) => sum + one, 0) / DAY_HOURS;

    return Math.exp((day[hour % DAY_HOURS] ?? 0) - drift);
  };
}

export class ForkMarket {
  readonly assets: readonly Asset[];
  /** The feed of ether that every model reads; null without a pool. */
  readonly ether: Feed | null;
  readonly #fork: Fork;
  readonly #feeds: readonly Feed[];
  readonly #calmHour: HourlyChange;
  readonly #findLeader: (feed: Feed) => Feed;
  #quotes = new Map<Feed, Quote>();
  #pricedAt: number;

  /** @param pricedAt No feed has a later round. */
  constructor(
    fork: Fork,
    feeds: readonly Feed[],
    assets: readonly Asset[],
    ether: Feed | null,
    pricedAt: number,
  ) {
    this.assets = assets;
    this.#findLeader = linkFeeds(feeds, assets, ether);
    this.ether = ether;
    this.#fork = fork;
    this.#feeds = feeds;
    this.#calmHour = replayCalmestDay(ether);
    this.#pricedAt = pricedAt;
  }

  get pricedAt(): number {
    return this.#pricedAt;
  }

  /** The dollar price of a feed's coin, as a multiple of that at the fork. */
  levelOf(feed: Feed): number {
    const leader = this.#findLeader(feed);

    return this.#quoteOf(leader).level * (leader.quotedIn ? this.levelOf(leader.quotedIn) : 1);
  }

  /** What the feed's next round reports. */
  answerOf(feed: Feed): bigint {
    return BigInt(
      Math.max(1, Math.round(feed.start * (this.#quoteOf(feed).wrongLevel ?? this.#ratioOf(feed)))),
    );
  }

  isWrong({ lever }: Asset): boolean {
    return lever !== null && this.#quoteOf(lever).wrongLevel !== null;
  }

  /** False for a rate to the coin whose price the models read: that rate never moves, so it is right even when stuck. */
  canStick({ lever }: Asset): boolean {
    return lever?.quotedIn === undefined || this.#findLeader(lever) !== this.#findLeader(lever.quotedIn);
  }

  /** The asset, and all others whose price in the pool moves with it. */
  listLinked({ lever }: Asset): readonly Asset[] {
    return this.assets.filter(({ drivers }) => lever !== null && drivers.includes(lever));
  }

  /** Whether the nodes have any other price to hold its feed against. Without one, they can notice only a jump. */
  hasSecondPrice(asset: Asset): boolean {
    return this.listLinked(asset).some(
      ({ references, scored, drivers }) =>
        references.length > 0 || (scored !== null && !drivers.includes(scored)),
    );
  }

  /** The asset, and if it has the price of ether or bitcoin themselves, all their other forms, such as staked ether. */
  listForms(asset: Asset): readonly Asset[] {
    const leader = asset.lever && this.#findLeader(asset.lever);
    const { follows, pricedBy } = familyOf(leader === this.ether ? "ETH" : asset.symbol) ?? {};
    if (follows === undefined || follows === DOLLAR || pricedBy !== undefined) return [asset];

    return this.assets.filter(
      (one) => one === asset || (one.lever !== null && familyOf(one.symbol)?.follows === follows),
    );
  }

  /** Multiplies the dollar price of each asset once. The feeds show the move with their next round. */
  move(assets: readonly Asset[], factor: number): void {
    const leaders = new Set(assets.flatMap(({ lever }) => (lever === null ? [] : this.#findLeader(lever))));

    for (const leader of leaders)
      if (leader.quotedIn === undefined || !leaders.has(this.#findLeader(leader.quotedIn)))
        this.#multiply(leader, factor);
  }

  /** From its next round on, the pool's feed repeats this multiple of the present price. Null mends it. */
  setWrong({ lever }: Asset, factor: number | null): void {
    if (lever === null) return;

    const wrongLevel = factor === null ? null : this.#ratioOf(lever) * factor;
    this.#quotes.set(lever, { ...this.#quoteOf(lever), wrongLevel });
  }

  /** Resolves with what takes the prices back to those of now. */
  save(): () => void {
    const quotes = new Map(this.#quotes);
    const pricedAt = this.#pricedAt;

    return () => {
      this.#quotes = quotes;
      this.#pricedAt = pricedAt;
    };
  }

  /** Gives each feed a round for every full hour up to this time, and one for the time itself. The last block carries that time. */
  async passTo(time: number, change = this.#calmHour): Promise<void> {
    const times: number[] = [];
    for (let hour = Math.floor(this.#pricedAt / HOUR_S) + 1; hour * HOUR_S < time; hour++)
      times.push(hour * HOUR_S);
    times.push(time);

    // Nodes would begin a round at each block between.
    const lastPart = Math.max(0, times.length - HOURS_AT_ONCE);
    if (lastPart > 0) {
      await this.#fork.holdHead(async () => {
        for (let first = 0; first < lastPart; first += HOURS_AT_ONCE)
          await this.#write(times.slice(first, Math.min(first + HOURS_AT_ONCE, lastPart)), change);
      });
    }

    await this.#write(times.slice(lastPart), change);
  }

  async #write(times: readonly number[], change: HourlyChange): Promise<void> {
    const rounds = times.map((time) => {
      for (const feed of this.#feeds)
        if (time % HOUR_S === 0 && this.#findLeader(feed) === feed)
          this.#multiply(feed, change(feed, time / HOUR_S));

      return this.#feeds.map((feed) => ({ answer: this.answerOf(feed), updatedAt: BigInt(time) }));
    });
    const pushes = this.#feeds.map(({ address }, place) =>
      encodePush(
        address,
        rounds.flatMap((ofTime) => ofTime[place] ?? []),
      ),
    );

    this.#pricedAt = times.at(-1) ?? this.#pricedAt;
    // Blocks that were mined in bulk may be later than the hours that they skipped.
    await this.#fork.setNextTime(Math.max(this.#pricedAt, await this.#fork.now()));
    await sendPushes(this.#fork, pushes);
  }

  /** The feed's right answer, as a multiple of that at the fork. */
  #ratioOf(feed: Feed): number {
    return this.levelOf(feed) / (feed.quotedIn ? this.levelOf(feed.quotedIn) : 1);
  }

  #quoteOf(feed: Feed): Quote {
    return this.#quotes.get(feed) ?? AT_FORK;
  }

  #multiply(feed: Feed, factor: number): void {
    const quote = this.#quoteOf(feed);
    this.#quotes.set(feed, { ...quote, level: quote.level * factor });
  }
}
