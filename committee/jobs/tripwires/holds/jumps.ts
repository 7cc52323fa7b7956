// A jump of the pool's price may be true or false, and its rule trips for an hour only. So a node keeps a trusted price, which
// is at first the one before the jump. Only sound sources move it, and the jump is over once the pool's price is near it, or the
// DAO accepts that price.
import type { Hex } from "../../../lib/hex.ts";
import type { Seen } from "../readings.ts";
import { anyPriceJump, dropSpikes, held, lasting, marketOf, priceOf } from "../rules.ts";
import type { Reading, Trip } from "../rules.ts";
import { agree } from "../sources.ts";
import type { Counted } from "../sources.ts";
import type { Finding, Watcher } from "../watcher.ts";

/** Times are in unix seconds. */
export interface PriceJump {
  readonly trusted: number;
  /** When sound sources last moved it, or first confirmed it. */
  readonly provenAt: number;
  /** The pool's highest price in the day before the jump, but for earlier pumps. Only a leap above it is a pump. */
  readonly ceiling: number;
  /** A pump moves the market too, so until then no price above the ceiling proves anything. */
  readonly pumpUntil: number;
  /** The pool's prices of all its assets before the jump, and their time. */
  readonly before: Readonly<Record<Hex, number>>;
  readonly at: number;
  /** The level that the pool's price has last moved to, and when. */
  readonly level: number;
  readonly movedAt: number;
  readonly isOver: boolean;
}

type Subject = Pick<Finding, "watcher" | "asset">;

/** The rule takes a return to a price of the last day for no jump, so a fault that comes again within it would be missed. */
const REMEMBERED_SECONDS = 90_000;

/** No ordinary day moves a price by half. */
export const isAway = (price: number, trusted: number): boolean => Math.abs(price - trusted) >= trusted / 2;

export const isRemembered = ({ isOver, level, trusted, movedAt }: PriceJump, now: number): boolean =>
  (!isOver && isAway(level, trusted)) || now - movedAt <= REMEMBERED_SECONDS;

const isOfPrice = ({ rule, trip }: Finding): boolean => rule === "price-jump" && trip.market === undefined;

const readSeries = ({ watcher, asset }: Subject): readonly Seen[] => watcher.seriesOf(asset, "price-gap");

const isNear = (price: number, other: number, { watcher, asset }: Subject): boolean =>
  Math.abs(price / other - 1) < watcher.plan.limitsOf(asset).gapBps / 100_00;

const isWellAbove = (price: number, other: number, subject: Subject): boolean =>
  price > other && !isNear(price, other, subject);

const findReading = (subject: Subject, time: number): Seen | undefined =>
  readSeries(subject).findLast(({ at, price }) => at <= time && price !== undefined);

const readPrices = (watcher: Watcher, time: number): PriceJump["before"] =>
  Object.fromEntries(
    watcher.survey.assets.map(({ asset }) => [asset, findReading({ watcher, asset }, time)?.price ?? 0]),
  );

const readBefore = ({ evidence }: Trip, subject: Subject): readonly Seen[] =>
  readSeries(subject).filter(({ at }) => at <= (evidence[1]?.at ?? 0));

function findCeiling(trip: Trip, subject: Subject): number {
  const factor = 1 + subject.watcher.plan.limitsOf(subject.asset).priceJumpBps / 100_00;

  return Math.max(...dropSpikes(readBefore(trip, subject), priceOf, factor).map(({ price = 0 }) => price));
}

/** Whether a jump goes well above the ceiling, and above where the market has stood for an hour. A feed follows a pump late. */
function isPump(trip: Trip, ceiling: number, subject: Subject): boolean {
  const limits = subject.watcher.plan.limitsOf(subject.asset);
  const hour = lasting(readBefore(trip, subject), limits.jumpSeconds, limits);
  const market = hour.length > 0 ? Math.min(...hour.map((one) => marketOf(one, limits) || 0)) : 0;

  return trip.found > trip.expected && isWellAbove(trip.found, Math.max(ceiling, market), subject);
}

/**
 * W1: whether a source is proven not to have failed with the price. A feed is, if it is named and was traced to other feeds.
 * An exchange is, if the pool's price of the asset that it pays in has stayed, or is borne out by sound sources of its own.
 *
 * @param path the assets whose prices are in question already
 */
function isSound({ source }: Counted, time: number, jump: PriceJump, subject: Subject, path: Hex[]): boolean {
  const { watcher, asset } = subject;
  if (watcher.plan.sourcesOf(asset).feeds.includes(source))
    return watcher.isTraced(asset) && !watcher.sharesFeed(asset, source);

  const paidIn = watcher.judgementOf(asset)?.paidIn.get(source);
  const paying = paidIn && !path.includes(paidIn) ? { watcher, asset: paidIn } : undefined;
  const reading = paying && findReading(paying, time);
  if (paying === undefined || reading === undefined) return false;

  const trusted = jump.before[paying.asset] ?? NaN;
  const { price = NaN } = reading;

  return (
    isNear(price, trusted, subject) ||
    isNear(price, readSoundMarket(reading, { ...jump, trusted }, paying, [...path, asset]), subject)
  );
}

/**
 * The market's price by sound sources; NaN without one. Their vote starts from the trusted price. So an exchange without bids
 * confirms a fall only down to its lowest offer, because a small depeg empties it as a real collapse does (W2).
 */
export function readSoundMarket(reading: Seen, jump: PriceJump, subject: Subject, path: Hex[] = []): number {
  const others = (reading.others ?? []).filter((one) => isSound(one, reading.at, jump, subject, path));

  return marketOf({ price: jump.trusted, others }, subject.watcher.plan.limitsOf(subject.asset));
}

/** A jump is a collapse or a pump. After an earlier one, its rule may take it for a return, and not trip. */
function openJump(
  ended: PriceJump | undefined,
  acting: readonly Finding[],
  subject: Subject,
): PriceJump | undefined {
  const series = readSeries(subject);
  const since = series.filter(({ at }) => at >= (ended?.movedAt ?? Infinity));
  const limits = subject.watcher.plan.limitsOf(subject.asset);
  const trip = ended ? anyPriceJump(since, limits) : acting.find(isOfPrice)?.trip;
  if (!trip) return undefined;

  const ceiling = Math.min(findCeiling(trip, subject), ended?.ceiling ?? Infinity);
  if (trip.found > trip.expected && !isPump(trip, ceiling, subject)) return undefined;

  const at = trip.evidence[0]?.at ?? 0;

  return {
    trusted: trip.expected,
    provenAt: 0,
    ceiling,
    pumpUntil: 0,
    before: readPrices(subject.watcher, at),
    at,
    level: trip.found,
    movedAt: series.at(-1)?.at ?? 0,
    isOver: false,
  };
}

/** The jump after one more reading of the pool's price. */
export function followPrice(
  known: PriceJump | undefined,
  acting: readonly Finding[],
  subject: Subject,
): PriceJump | undefined {
  let jump = known?.isOver === false ? known : openJump(known, acting, subject);
  if (jump === undefined) return known;

  const series = readSeries(subject);
  const { at = 0, price = NaN } = series.at(-1) ?? {};
  if (isAway(price, jump.level) || isAway(jump.level, price)) jump = { ...jump, level: price, movedAt: at };

  const limits = subject.watcher.plan.limitsOf(subject.asset);
  const trip = anyPriceJump(series, limits);
  const isNewPump = at >= jump.pumpUntil && trip !== null && isPump(trip, jump.ceiling, subject);

  return isNewPump ? { ...jump, pumpUntil: at + limits.jumpSeconds } : jump;
}

/** Whether a price, of the pool or of the market, is part of a pump. */
export const isPumped = (jump: PriceJump, { at, price = NaN }: Reading, subject: Subject): boolean =>
  !jump.isOver && at < jump.pumpUntil && isWellAbove(price, jump.ceiling, subject);

/**
 * Moves the trusted price only as far as sound sources have gone for a while, since an exchange can be pushed for a
 * moment. The market may have moved long before the feed, so all readings count since the pool's price came to its old level.
 */
export function followMarket(jump: PriceJump, subject: Subject): PriceJump {
  const limits = subject.watcher.plan.limitsOf(subject.asset);
  const series = readSeries(subject);
  const old = jump.before[subject.asset] ?? NaN;
  const first =
    series.findLastIndex(({ at, price = old }) => at < jump.at && !isNear(price, old, subject)) + 1;
  const markets = series
    .slice(first)
    .map((one) => ({ at: one.at, price: readSoundMarket(one, jump, subject) }));

  const window = markets
    .map((_, place) => lasting(markets.slice(0, place + 1), limits.lagSeconds, limits))
    .findLast(
      (one) => one.length > 0 && one.every((market) => market.price > 0 && !isPumped(jump, market, subject)),
    );
  const provenAt = window?.at(-1)?.at ?? 0;
  if (window === undefined || provenAt <= jump.provenAt) return jump;

  const prices = window.map(({ price }) => price);
  const trusted = Math.min(Math.max(jump.trusted, Math.min(...prices)), Math.max(...prices));

  return agree(trusted, jump.trusted) && jump.provenAt > 0 ? jump : { ...jump, trusted, provenAt };
}

/**
 * Ends the jump if the price has come near the trusted one, or if the DAO has accepted it since its last move. Until sound
 * sources confirm or move the trusted price, it may have been a false dip itself, so a price from there up to the ceiling is as good.
 */
export function tryToEnd(jump: PriceJump, acceptedAt: number, subject: Subject): PriceJump {
  const last = held(readSeries(subject), subject.watcher.plan.limitsOf(subject.asset));
  if (jump.movedAt <= acceptedAt) return { ...jump, trusted: last.at(-1)?.price ?? jump.level, isOver: true };

  const highest = jump.provenAt === 0 ? Math.max(jump.trusted, jump.ceiling) : jump.trusted;
  const isUsual = ({ price = NaN }: Seen): boolean =>
    isNear(price, Math.min(Math.max(price, jump.trusted), highest), subject);
  const isBack = last.length > 0 && last.every(isUsual);

  return isBack ? { ...jump, isOver: true } : jump;
}
