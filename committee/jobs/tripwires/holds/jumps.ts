// A jump of the pool's price may be true or false, and its rule trips for an hour only. So a node remembers it for a day.
// - While the price is away from its old level, only sources count that can tell a true jump from a false one.
// - Until one of them has worked, the old price is the reference.
// - The way back is no jump, and a price that is back is judged like any other.
import type { Hex } from "../../../lib/hex.ts";
import type { Seen } from "../readings.ts";
import { highOf, lowOf, marketOf } from "../rules.ts";
import type { Reading } from "../rules.ts";
import { AGREEING } from "../sources.ts";
import type { Counted } from "../sources.ts";
import type { Finding, Watcher } from "../watcher.ts";

/** Times are in unix seconds. */
export interface PriceJump {
  /** Of the level from which it began. */
  readonly at: number;
  readonly fromPrice: number;
  readonly hasFallen: boolean;
  readonly trippedAt: number;
  /** Set once a sound source has worked at the new price. The readings that showed this are soon thinned out. */
  readonly isChecked?: true;
}

type Subject = Pick<Finding, "watcher" | "asset">;

/** The readings reach back no further, so they could not check an older jump. */
const LONGEST_JUMP_SECONDS = 86_400;

/** Prices within this factor are at one level. */
export const LEVEL_FACTOR = 1.5;

const areLevel = (a = NaN, b = NaN): boolean => Math.max(a / b, b / a) < LEVEL_FACTOR;

const isOfPrice = ({ rule, trip }: Finding): boolean => rule === "price-jump" && trip.market === undefined;

export const isOpen = (jump: PriceJump, now: number, acceptedAt: number): boolean =>
  jump.trippedAt > acceptedAt && now - jump.at <= LONGEST_JUMP_SECONDS;

export const isWayBack = (finding: Finding, open: PriceJump | undefined): boolean =>
  isOfPrice(finding) && areLevel(finding.trip.found, open?.fromPrice);

/** The jump that trips now, or else the open one. */
export function followJump(
  open: PriceJump | undefined,
  acting: readonly Finding[],
  now: number,
): PriceJump | undefined {
  const trip = acting.find(isOfPrice)?.trip;
  if (trip === undefined) return open;

  const at = trip.evidence[0]?.at ?? now;
  const isWhereOpenLed = (price: number): boolean =>
    open?.hasFallen === price < (open?.fromPrice ?? NaN) && !areLevel(price, open.fromPrice);
  if (open !== undefined && at < open.trippedAt && isWhereOpenLed(trip.found)) return open;

  // A price that no source has checked is no reference.
  const fromPrice = open && !open.isChecked && isWhereOpenLed(trip.expected) ? open.fromPrice : trip.expected;

  return { at, fromPrice, hasFallen: trip.found < fromPrice, trippedAt: now };
}

/**
 * W1: whether a source is proven not to have failed with the price at a reading. A feed is, if it is named and was traced to
 * other feeds. An exchange is, if the price at which it is converted has not made half such a jump with it.
 */
function isSound(source: Hex, when: number, jump: PriceJump, { watcher, asset }: Subject): boolean {
  if (watcher.plan.sourcesOf(asset).feeds.includes(source))
    return watcher.isTraced(asset) && !watcher.sharesFeed(asset, source);

  const paidIn = watcher.judgementOf(asset)?.paidIn.get(source);
  const paying = paidIn ? watcher.seriesOf(paidIn, "price-jump") : [];
  const readPrice = (time: number): number =>
    paying.findLast(({ at, price }) => at <= time && price !== undefined)?.price ?? NaN;
  const move = readPrice(when) / readPrice(jump.at);

  const { collapseBps, priceJumpBps } = watcher.plan.limitsOf(asset);
  return jump.hasFallen ? move ** 2 > 1 - collapseBps / 100_00 : move ** 2 < 1 + priceJumpBps / 100_00;
}

const isWellBelow = (lower: number, higher: number): boolean => lower < higher * (1 - AGREEING);

/** W2: a bound that leaves room for the old price and the new one favours neither. */
const fitsBoth = (bound: Counted, price: number, { fromPrice }: PriceJump): boolean =>
  lowOf(bound) <= price &&
  price <= highOf(bound) &&
  isWellBelow(lowOf(bound), fromPrice) &&
  isWellBelow(fromPrice, highOf(bound));

/** The asset's readings. Those away from the old level keep only the sources that can check the jump. */
export function readSoundSeries(jump: PriceJump, subject: Subject): Seen[] {
  return subject.watcher.seriesOf(subject.asset, "price-gap").map((reading) => {
    const { at, price = NaN, others = [] } = reading;
    if (at <= jump.at || areLevel(price, jump.fromPrice)) return reading;

    const canCheck = (one: Counted): boolean =>
      !fitsBoth(one, price, jump) && isSound(one.source, at, jump, subject);

    return { ...reading, others: others.filter(canCheck) };
  });
}

/** Returns the same object where nothing needs storing. */
export function addCheck(jump: PriceJump, sound: readonly Reading[], subject: Subject): PriceJump {
  const { watcher, asset } = subject;
  const { at = 0, price } = sound.at(-1) ?? {};
  if (jump.isChecked || price === undefined || areLevel(price, jump.fromPrice)) return jump;

  const limits = watcher.plan.limitsOf(asset);
  const hasWorked = (one: Reading): boolean =>
    one.at > jump.at &&
    areLevel(one.price, price) &&
    !areLevel(one.price, jump.fromPrice) &&
    !Number.isNaN(marketOf(one, limits));

  // Sellers have taken all bids of such an exchange. Nobody does that at a price that is only wrong.
  const showsRun = ([source, ask]: readonly [Hex, number]): boolean =>
    jump.hasFallen && !isWellBelow(jump.fromPrice, ask) && isSound(source, at, jump, subject);
  const farAsks = [...(watcher.judgementOf(asset)?.farAsks ?? [])];

  return sound.some(hasWorked) || farAsks.some(showsRun) ? { ...jump, isChecked: true } : jump;
}
