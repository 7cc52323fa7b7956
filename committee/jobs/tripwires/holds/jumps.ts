// A jump of the pool's price may be true or false, and its rule trips for an hour only. So a node keeps a trusted price, which
// is at first the one before the jump. Only sound sources move it, and the jump is over once the price is proven right, or the
// DAO accepts it.
import type { Hex } from "../../../lib/hex.ts";
import type { Seen } from "../readings.ts";
import { held, lasting, marketOf } from "../rules.ts";
import { agree } from "../sources.ts";
import type { Counted } from "../sources.ts";
import type { Finding, Watcher } from "../watcher.ts";

/** Times are in unix seconds. */
export interface PriceJump {
  readonly trusted: number;
  /** The pool's prices of all its assets before the jump, and their time. */
  readonly before: Readonly<Record<Hex, number>>;
  readonly at: number;
  readonly trippedAt: number;
  /** When the price was last away from the trusted one, to within an hour. */
  readonly awayAt: number;
  readonly isOver: boolean;
}

type Subject = Pick<Finding, "watcher" | "asset">;

/** The rule takes a return to a price of the last day for no jump, so a fault that comes again within it would be missed. */
const REMEMBERED_SECONDS = 90_000;
const HOUR = 3_600;

/** No ordinary day moves a price by half. */
export const isAway = (price: number, trusted: number): boolean => Math.abs(price - trusted) >= trusted / 2;

export const isRemembered = ({ awayAt }: PriceJump, now: number): boolean =>
  now - awayAt <= REMEMBERED_SECONDS;

const isOfPrice = ({ rule, trip }: Finding): boolean => rule === "price-jump" && trip.market === undefined;

const readSeries = ({ watcher, asset }: Subject): readonly Seen[] => watcher.seriesOf(asset, "price-gap");

const findReading = (subject: Subject, time: number): Seen | undefined =>
  readSeries(subject).findLast(({ at, price }) => at <= time && price !== undefined);

const readPrices = (watcher: Watcher, time: number): PriceJump["before"] =>
  Object.fromEntries(
    watcher.survey.assets.map(({ asset }) => [asset, findReading({ watcher, asset }, time)?.price ?? 0]),
  );

/** Whether the rule on jumps trips on a correction: to the trusted price, or to about one that pool or market had before. */
export function isWayBack(finding: Finding, jump: PriceJump | undefined, subject: Subject): boolean {
  const { found, expected, evidence } = finding.trip;
  if (!isOfPrice(finding)) return false;
  if (jump !== undefined) return !isAway(found, jump.trusted);

  const limits = subject.watcher.plan.limitsOf(subject.asset);
  const base = evidence.slice(0, 2);
  const earlier = readSeries(subject).filter(({ at }) => at <= (base[0]?.at ?? 0));
  const market = Math.min(...base.map((one) => marketOf(one, limits) || 0));
  const highest = Math.max(market, ...earlier.map(({ price = 0 }) => price));

  return found > expected && found * (1 - limits.gapBps / 100_00) < highest;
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
  const isNear = (price: number): boolean =>
    Math.abs((reading.price ?? NaN) / price - 1) < watcher.plan.limitsOf(asset).gapBps / 100_00;

  return isNear(trusted) || isNear(readSoundMarket(reading, { ...jump, trusted }, paying, [...path, asset]));
}

/**
 * The market's price by sound sources; NaN without one. Their vote starts from the trusted price. So an exchange without bids
 * confirms a fall only down to its lowest offer, because a small depeg empties it as a real collapse does (W2).
 */
export function readSoundMarket(reading: Seen, jump: PriceJump, subject: Subject, path: Hex[] = []): number {
  const others = (reading.others ?? []).filter((one) => isSound(one, reading.at, jump, subject, path));

  return marketOf({ price: jump.trusted, others }, subject.watcher.plan.limitsOf(subject.asset));
}

/** The jump after one more reading, with a trip that is new, or with a price that is again as far away as a trip takes. */
export function noteTrip(
  known: PriceJump | undefined,
  acting: readonly Finding[],
  subject: Subject,
): PriceJump | undefined {
  const limits = subject.watcher.plan.limitsOf(subject.asset);
  const last = held(readSeries(subject), limits);
  const now = last.at(-1)?.at ?? 0;
  const trip = acting.find(isOfPrice)?.trip;
  const at = trip?.evidence[0]?.at ?? NaN;
  const opened = { trippedAt: now, awayAt: now, isOver: false };

  if (known === undefined)
    return trip && { trusted: trip.expected, before: readPrices(subject.watcher, at), at, ...opened };

  const isFar = ({ price = NaN }: Seen): boolean =>
    price >= known.trusted * (1 + limits.priceJumpBps / 100_00) ||
    price <= known.trusted * (1 - limits.collapseBps / 100_00);
  const isAgain = known.isOver && last.length > 0 && last.every(isFar);
  if (at >= known.trippedAt || isAgain) return { ...known, ...opened };

  const isStillAway = !known.isOver && isAway(last.at(-1)?.price ?? NaN, known.trusted);

  return isStillAway && now - known.awayAt >= HOUR ? { ...known, awayAt: now } : known;
}

/** Moves the trusted price to the sound sources' one. An exchange can be pushed for a moment, so that must have lasted. */
export function followMarket(jump: PriceJump, subject: Subject): PriceJump {
  const limits = subject.watcher.plan.limitsOf(subject.asset);
  const markets = lasting(readSeries(subject), limits.lagSeconds, limits).map((one) =>
    readSoundMarket(one, jump, subject),
  );
  const trusted = markets.at(-1) ?? NaN;
  const hasLasted = trusted > 0 && markets.every((market) => market > 0 && !isAway(market, trusted));

  return hasLasted && !agree(trusted, jump.trusted) ? { ...jump, trusted } : jump;
}

/** Trusts the present prices. */
export function endJump(jump: PriceJump, { watcher, asset }: Subject): PriceJump {
  const before = readPrices(watcher, Infinity);

  return { ...jump, trusted: before[asset] ?? jump.trusted, before, isOver: true };
}
