// A jump of the pool's price may be true or false, and its rule trips for an hour only. So the price before it stays the
// trusted one until a sound source confirms the new level, or the DAO accepts it. Until then:
// - While the price is away from the trusted level, only sound sources count, and without one that level is the reference.
// - Further jumps change nothing. The way back is none, and a price that is back is judged like any other.
import type { Hex } from "../../../lib/hex.ts";
import type { Seen } from "../readings.ts";
import { highOf, lowOf, marketOf } from "../rules.ts";
import type { Reading } from "../rules.ts";
import type { Counted } from "../sources.ts";
import type { Finding } from "../watcher.ts";

/** Times are in unix seconds. */
export interface PriceJump {
  /** The trusted price, its time, and the price at which each exchange was converted then. */
  readonly fromPrice: number;
  readonly at: number;
  readonly paying: Readonly<Record<Hex, number>>;
  readonly trippedAt: number;
  /** When the price was last away, to within an hour. */
  readonly awayAt: number;
  readonly isConfirmed?: true;
}

type Subject = Pick<Finding, "watcher" | "asset">;

/** The rule takes a return to a price of the last day for no jump, so a fault that comes again within it would be missed. */
const REMEMBERED_SECONDS = 90_000;
const HOUR = 3_600;

/** Prices within this factor are at one level. */
export const LEVEL_FACTOR = 1.5;

const distanceOf = (a: number, b: number): number => Math.max(a / b, b / a);
export const isAway = (price: number, { fromPrice }: PriceJump): boolean =>
  distanceOf(price, fromPrice) >= LEVEL_FACTOR;

const isOfPrice = ({ rule, trip }: Finding): boolean => rule === "price-jump" && trip.market === undefined;

export const isRemembered = (jump: PriceJump, now: number, acceptedAt: number): boolean =>
  jump.trippedAt > acceptedAt && now - jump.awayAt <= REMEMBERED_SECONDS;

export const isWayBack = (finding: Finding, jump: PriceJump | undefined): boolean =>
  jump !== undefined && !jump.isConfirmed && isOfPrice(finding) && !isAway(finding.trip.found, jump);

/** The pool's price of the asset that an exchange pays in; NaN for another source. */
function readPaying(source: Hex, time: number, { watcher, asset }: Subject): number {
  const paidIn = watcher.judgementOf(asset)?.paidIn.get(source);
  const series = paidIn ? watcher.seriesOf(paidIn, "price-jump") : [];

  return series.findLast(({ at, price }) => at <= time && price !== undefined)?.price ?? NaN;
}

/**
 * W1: whether a source is proven not to have failed with the price. A feed is, if it is named and was traced to other feeds.
 * An exchange is, if the price at which it is converted has not made half such a jump with it.
 */
function isSound(source: Hex, { at, price = NaN }: Reading, jump: PriceJump, subject: Subject): boolean {
  const { watcher, asset } = subject;
  if (watcher.plan.sourcesOf(asset).feeds.includes(source))
    return watcher.isTraced(asset) && !watcher.sharesFeed(asset, source);

  const move = readPaying(source, at, subject) / (jump.paying[source] ?? NaN);

  return distanceOf(move, 1) < distanceOf(move, price / jump.fromPrice);
}

/**
 * W2: whether a source only bounds the price, and leaves room for the new level and for one nearer to the old. An exchange
 * without bids is such a bound: a small depeg empties it as a real collapse does, and may be what has broken the feed.
 */
function isOpen(source: Counted, price: number, { fromPrice }: PriceJump): boolean {
  const [low, high] = [lowOf(source), highOf(source)];
  const nearestToOld = Math.min(Math.max(fromPrice, low), high);

  return low <= price && price <= high && distanceOf(nearestToOld, price) >= LEVEL_FACTOR;
}

/** The asset's readings. Those away from the trusted level keep only the sources that can tell a true jump from a false one. */
export function readSoundSeries(jump: PriceJump, subject: Subject): Seen[] {
  return subject.watcher.seriesOf(subject.asset, "price-gap").map((reading) => {
    const { at, price = NaN, others = [] } = reading;
    if (at <= jump.at || !isAway(price, jump)) return reading;

    return {
      ...reading,
      others: others.filter(
        (one) => !isOpen(one, price, jump) && isSound(one.source, reading, jump, subject),
      ),
    };
  });
}

/** Whether sound sources have been nearer to the present price than to the trusted one. */
function isConfirmed(jump: PriceJump, { price = NaN }: Reading, subject: Subject): boolean {
  const limits = subject.watcher.plan.limitsOf(subject.asset);

  return readSoundSeries(jump, subject).some((one) => {
    const market = marketOf(one, limits);
    const then = one.price ?? NaN;
    const isAtNewLevel = one.at > jump.at && isAway(then, jump) && distanceOf(then, price) < LEVEL_FACTOR;

    return isAtNewLevel && distanceOf(market, price) < distanceOf(market, jump.fromPrice);
  });
}

function addTrip(known: PriceJump | undefined, { trip }: Finding, now: number, subject: Subject): PriceJump {
  const at = trip.evidence[0]?.at ?? now;
  if (known !== undefined && at < known.trippedAt) return known;
  if (known !== undefined && !known.isConfirmed) return { ...known, trippedAt: now };

  const paying = subject.watcher.plan
    .sourcesOf(subject.asset)
    .exchanges.map((source) => [source, readPaying(source, at, subject)] as const)
    .filter(([, price]) => price > 0);

  return { fromPrice: trip.expected, at, paying: Object.fromEntries(paying), trippedAt: now, awayAt: now };
}

/** The jump after one more reading. Returns the same object where nothing needs storing. */
export function followJump(
  known: PriceJump | undefined,
  acting: readonly Finding[],
  last: Reading,
  subject: Subject,
): PriceJump | undefined {
  const finding = acting.find(isOfPrice);
  const jump = finding ? addTrip(known, finding, last.at, subject) : known;
  if (jump === undefined || jump.isConfirmed || !isAway(last.price ?? NaN, jump)) return jump;

  if (isConfirmed(jump, last, subject)) return { ...jump, isConfirmed: true };
  return last.at - jump.awayAt < HOUR ? jump : { ...jump, awayAt: last.at };
}
