// Whether a pool's price is proven wrong, proven right, or neither. Only the first renews a hold, and only the second ends one.
//
// Each reading has an error: how far the pool's price is from its reference, beyond the gap that the DAO has accepted. The
// reference is the market. Only where no sound source has worked since a jump is it the price from which that jump began.
// - Wrong takes a rule that acts, and an error in the last two readings. Its side is that of the error, never that of the rule.
// - Right takes readings without an error.
// The one exception is a leap upwards, because a pump moves the market too. It is wrong for as long as its rule trips.
import type { Hex } from "../../../lib/hex.ts";
import type { Jump } from "../freeze-note.ts";
import type { Seen } from "../readings.ts";
import { held, isGapRule, lasting, marketOf } from "../rules.ts";
import type { Reading, Thresholds } from "../rules.ts";
import type { Finding, Watcher } from "../watcher.ts";

export type Verdict = "too high" | "too low" | "right" | "unknown";

/** What a node remembers of an asset besides its readings. */
export interface Past {
  /** Whether the DAO has accepted what trips. */
  readonly isAccepted: (finding: Finding) => boolean;
  /** The market's price that the DAO has accepted, as a multiple of the pool's. */
  readonly acceptedRatio: number;
  /** Whether a gap has tripped, and no source as good has seen it close. */
  readonly isGapOpen: boolean;
  /** A jump of the pool's price that the DAO has not accepted. Its rule trips for an hour only. */
  readonly jump: Jump | undefined;
}

/** An error that was proven. Times are in unix seconds. */
interface Proof {
  readonly isTooLow: boolean;
  /** The pool's price, and the higher one of it and its reference. */
  readonly price: number;
  readonly higherUsd: number;
  readonly since: number;
  /** An error that has grown from this by a threshold is a new one. */
  readonly leastSize: number;
  readonly lastAt: number;
}

/** An error that comes back within this time is the same one, and needs no new trip. */
const SAME_ERROR_SECONDS = 3_600;
/** A hold buys time for a correction. An error that has outlasted this would only spend each week's budget. */
const LONGEST_ERROR_SECONDS = 86_400;

/** No crash of a major asset has come near this factor in a day, and a smaller error could not hide a collapse. */
const STEADY_FACTOR = 5;

const holdsIn = (readings: readonly Reading[], test: (reading: Reading) => boolean): boolean =>
  readings.length > 0 && readings.every(test);

/** A share of the higher price: positive where the pool's is too low, and NaN where either is unknown. */
function measureError(price: number, reference: number, acceptedRatio: number): number {
  const [least, most] = [price * Math.min(1, acceptedRatio), price * Math.max(1, acceptedRatio)];
  const nearest = Math.min(Math.max(reference, least), most);

  return (reference - nearest) / Math.max(reference, nearest);
}

/**
 * W1: after a jump, only sources count that are proven not to have failed with the price. A feed is, if it is named and was
 * traced to other feeds. An exchange is, if the price at which it is converted has not collapsed or leapt too.
 */
function keepSound(series: readonly Seen[], watcher: Watcher, asset: Hex): Seen[] {
  const { feeds, exchanges } = watcher.plan.sourcesOf(asset);
  const isConvertedSoundly = (source: Hex): boolean => {
    const paidIn = watcher.judgementOf(asset)?.paidIn.get(source);
    const prices = paidIn ? watcher.seriesOf(paidIn, "price-jump").flatMap(({ price }) => price ?? []) : [];

    return prices.length > 0 && Math.max(...prices) < STEADY_FACTOR * Math.min(...prices);
  };
  const sound = [
    ...feeds.filter((source) => watcher.isTraced(asset) && !watcher.sharesFeed(asset, source)),
    ...exchanges.filter(isConvertedSoundly),
  ];

  return series.map(({ others = [], ...reading }) => ({
    ...reading,
    others: others.filter(({ source }) => sound.includes(source)),
  }));
}

/** A jump of the pool's price within the last day. The readings reach back no further, so they could not check an older one. */
function findJump(
  trips: readonly Finding[],
  past: Past,
  now: number,
): Required<Omit<Jump, "isOfRawPrice">> | undefined {
  const trip = trips.find(
    ({ rule, trip: { market } }) => rule === "price-jump" && market === undefined,
  )?.trip;
  const {
    at = NaN,
    fromPrice,
    hasFallen = false,
  } = trip
    ? { at: trip.evidence[0]?.at, fromPrice: trip.expected, hasFallen: trip.found < trip.expected }
    : (past.jump ?? {});

  return fromPrice === undefined || now - at > LONGEST_ERROR_SECONDS
    ? undefined
    : { at, fromPrice, hasFallen };
}

/** Whether a source has worked since then, while the pool's price was at about its present level. */
function isCheckedSince(at: number, series: readonly Reading[], limits: Thresholds): boolean {
  const { price = NaN } = series.at(-1) ?? {};
  const isNear = ({ price: then = NaN }: Reading): boolean => Math.max(then / price, price / then) < 1.5;

  return series.some((one) => one.at > at && isNear(one) && !Number.isNaN(marketOf(one, limits)));
}

/** Of one pool. */
export class PriceVerdicts {
  readonly #proofs = new Map<Hex, Proof>();

  /** By the last proof of an error. NaN without one. */
  higherUsdOf(asset: Hex): number {
    return this.#proofs.get(asset)?.higherUsd ?? NaN;
  }

  /** Whether the asset's error has stood for so long that it gets no more holds. */
  isOld(asset: Hex): boolean {
    const { since = 0, lastAt = 0 } = this.#proofs.get(asset) ?? {};

    return lastAt - since > LONGEST_ERROR_SECONDS;
  }

  judge(watcher: Watcher, asset: Hex, findings: readonly Finding[], past: Past): Verdict {
    const limits = watcher.plan.limitsOf(asset);
    const least = Math.min(limits.gapBps, limits.stuckBps) / 100_00;
    const readings = watcher.seriesOf(asset, "price-gap");
    const { at = 0, price = NaN } = readings.at(-1) ?? {};

    // A feed that a bound holds back proves nothing about the pool's price.
    const trips = findings
      .filter((one) => one.asset === asset && (isGapRule(one.rule) || one.rule === "price-jump"))
      .filter((one) => one.trip.isOfRawPrice !== true && !past.isAccepted(one));
    const acting = trips.filter(({ mode }) => mode === "act");
    const leap = acting.find(({ rule, trip }) => rule === "price-jump" && trip.found > trip.expected);

    const recent = findJump(acting, past, at);
    const series = recent ? keepSound(readings, watcher, asset) : readings;
    const last: Reading = series.at(-1) ?? { at };
    const jump = recent && !isCheckedSince(recent.at, series, limits) ? recent : undefined;

    const referenceOf = (one: Reading): number => jump?.fromPrice ?? marketOf(one, limits);
    const errorOf = (one: Reading): number =>
      measureError(one.price ?? NaN, referenceOf(one), past.acceptedRatio);
    const error = errorOf(last);

    const stored = this.#proofs.get(asset);
    const earlier = stored && at - stored.lastAt <= SAME_ERROR_SECONDS ? stored : undefined;
    const isTooLow = leap === undefined && error > 0;
    const isSame = earlier?.isTooLow === isTooLow;

    // In a collapse, feed and market are far apart for a moment. Only the gap's own rules know what a lag explains.
    const isKnown = jump ? jump.hasFallen === isTooLow : isSame || acting.some(({ rule }) => isGapRule(rule));
    const needed = isKnown ? least : acting.length > 0 && !jump ? limits.wideGapBps / 100_00 : Infinity;
    const isWrong = holdsIn(held(series, limits), (one) => (isTooLow ? 1 : -1) * errorOf(one) >= needed);

    if (leap !== undefined || isWrong) {
      const size = Math.abs(error) || 0;
      const goesOn = isSame && size < earlier.leastSize + limits.gapBps / 100_00;
      const since = goesOn ? earlier.since : at;
      const leastSize = goesOn ? Math.min(size, earlier.leastSize) : size;
      const higherUsd = Math.max(price, referenceOf(last) || 0);
      this.#proofs.set(asset, { isTooLow, price, higherUsd, since, leastSize, lastAt: at });

      return isTooLow ? "too low" : "too high";
    }

    // An exchange can be pushed to a wrong price for a moment. So the market alone must agree as long as a gap takes to trip.
    const isCorrected = Math.abs(price / (earlier?.price ?? NaN) - 1) >= least / 2;
    const window = isCorrected ? held(series, limits) : lasting(series, limits.lagSeconds, limits);
    const isDoubted = trips.length > acting.length || (past.isGapOpen && past.acceptedRatio === 1);

    return !isDoubted && holdsIn(window, (one) => Math.abs(errorOf(one)) < least) ? "right" : "unknown";
  }
}
