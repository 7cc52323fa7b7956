// Whether a pool's price is proven wrong, proven right, or neither. Only the first renews a hold, and only the second ends one.
//
// Each reading has an error: how far the pool's price is from its reference, beyond the gap that the DAO has accepted. The
// reference is the market. Only where no sound source works after an unconfirmed jump is it the price before that jump.
// - Wrong takes a rule that acts, and an error in the last two readings. Its side is that of the error, never that of the rule.
// - Right takes readings without an error.
// The one exception is a leap upwards, because a pump moves the market too. It is wrong for as long as its rule trips.
import { id } from "ethers";
import type { Hex } from "../../../lib/hex.ts";
import { openNotes } from "../../../pool/store.ts";
import type { NoteStore, Notes } from "../../../pool/store.ts";
import { held, isGapRule, lasting, marketOf } from "../rules.ts";
import type { Reading } from "../rules.ts";
import type { Finding, Watcher } from "../watcher.ts";
import { LEVEL_FACTOR, followJump, isAway, isRemembered, isWayBack, readSoundSeries } from "./jumps.ts";
import type { PriceJump } from "./jumps.ts";

export type Verdict = "too high" | "too low" | "right" | "unknown";

/** What a node remembers of an asset besides its readings. */
export interface Past {
  /** Whether the DAO has accepted what trips. */
  readonly isAccepted: (finding: Finding) => boolean;
  /** The market's price that the DAO has accepted, as a multiple of the pool's. */
  readonly acceptedRatio: number;
  /** Whether a gap has tripped, and no source as good has seen it close. */
  readonly isGapOpen: boolean;
  /** Unix seconds up to which the DAO has accepted what happened. */
  readonly acceptedAt: number;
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

const keyOf = (asset: Hex): Hex => id(asset) as Hex;

const holdsIn = (readings: readonly Reading[], test: (reading: Reading) => boolean): boolean =>
  readings.length > 0 && readings.every(test);

/** A share of the higher price: positive where the pool's is too low, and NaN where either is unknown. */
function measureError(price: number, reference: number, acceptedRatio: number): number {
  const [least, most] = [price * Math.min(1, acceptedRatio), price * Math.max(1, acceptedRatio)];
  const nearest = Math.min(Math.max(reference, least), most);

  return (reference - nearest) / Math.max(reference, nearest);
}

/** Of one pool. It stores what it needs to judge after a restart as it did before (W5). */
export class PriceVerdicts {
  readonly #proofs: Notes<Proof>;
  readonly #jumps: Notes<PriceJump>;

  constructor(pool: Hex, store: NoteStore) {
    this.#proofs = openNotes(store, pool, "proven errors of prices");
    this.#jumps = openNotes(store, pool, "jumps of prices");
  }

  /** By the last proof of an error. NaN without one. */
  higherUsdOf(asset: Hex): number {
    return this.#proofs.all.get(keyOf(asset))?.higherUsd ?? NaN;
  }

  /** Whether the asset's error has stood for so long that it gets no more holds. */
  isOld(asset: Hex): boolean {
    const { since = 0, lastAt = 0 } = this.#proofs.all.get(keyOf(asset)) ?? {};

    return lastAt - since > LONGEST_ERROR_SECONDS;
  }

  judge(watcher: Watcher, asset: Hex, findings: readonly Finding[], past: Past): Verdict {
    const limits = watcher.plan.limitsOf(asset);
    const least = Math.min(limits.gapBps, limits.stuckBps) / 100_00;
    const readings = watcher.seriesOf(asset, "price-gap");
    const { at = 0, price = NaN } = readings.at(-1) ?? {};

    const known = this.#jumps.all.get(keyOf(asset));
    const remembered = known && isRemembered(known, at, past.acceptedAt) ? known : undefined;

    // A feed that a bound holds back proves nothing about the pool's price.
    const trips = findings
      .filter((one) => one.asset === asset && (isGapRule(one.rule) || one.rule === "price-jump"))
      .filter(
        (one) => one.trip.isOfRawPrice !== true && !past.isAccepted(one) && !isWayBack(one, remembered),
      );
    const acting = trips.filter(({ mode }) => mode === "act");
    const leap = acting.find(({ rule, trip }) => rule === "price-jump" && trip.found > trip.expected);

    const noted = followJump(remembered, acting, { at, price }, { watcher, asset });
    if (noted !== undefined && noted !== known) this.#jumps.put(new Map([[keyOf(asset), noted]]));

    const jump = noted?.isConfirmed ? undefined : noted;
    const series = jump ? readSoundSeries(jump, { watcher, asset }) : readings;
    const last: Reading = series.at(-1) ?? { at };

    const referenceOf = (one: Reading): number => marketOf(one, limits) || (jump?.fromPrice ?? NaN);
    const errorOf = (one: Reading): number =>
      measureError(one.price ?? NaN, referenceOf(one), past.acceptedRatio);
    const error = errorOf(last);

    const stored = this.#proofs.all.get(keyOf(asset));
    const earlier = stored && at - stored.lastAt <= SAME_ERROR_SECONDS ? stored : undefined;
    const isTooLow = leap === undefined && error > 0;
    const isSame = earlier?.isTooLow === isTooLow;

    // In a collapse, feed and market are far apart for a moment. Only the gap's own rules know what a lag explains.
    const isKnown = isSame || acting.some(({ rule }) => isGapRule(rule));
    const byMarket = isKnown ? least : acting.length > 0 ? limits.wideGapBps / 100_00 : Infinity;
    // A price that is back at its old level may follow the market again.
    const byJump = jump && isAway(price, jump) ? 1 - 1 / LEVEL_FACTOR : Infinity;
    const needed = Number.isNaN(marketOf(last, limits)) ? byJump : Math.min(byJump, byMarket);
    const isWrong = holdsIn(held(series, limits), (one) => (isTooLow ? 1 : -1) * errorOf(one) >= needed);

    if (leap !== undefined || isWrong) {
      const size = Math.abs(error) || 0;
      const goesOn = isSame && size < earlier.leastSize + limits.gapBps / 100_00;
      const since = goesOn ? earlier.since : at;
      const leastSize = goesOn ? Math.min(size, earlier.leastSize) : size;
      const higherUsd = Math.max(price, referenceOf(last) || 0);
      this.#proofs.put(
        new Map([[keyOf(asset), { isTooLow, price, higherUsd, since, leastSize, lastAt: at }]]),
      );

      return isTooLow ? "too low" : "too high";
    }

    // An exchange can be pushed to a wrong price for a moment. So the market alone must agree as long as a gap takes to trip.
    const isCorrected = Math.abs(price / (earlier?.price ?? NaN) - 1) >= least / 2;
    const window = isCorrected ? held(series, limits) : lasting(series, limits.lagSeconds, limits);
    const isDoubted = trips.length > acting.length || (past.isGapOpen && past.acceptedRatio === 1);

    // The old price may have been wrong too. It proves one right only for an asset that no source has judged since.
    const hasMarket = (one: Reading): boolean => !Number.isNaN(marketOf(one, limits));
    const needsMarket = series.some((one) => one.at >= (jump?.at ?? 0) && hasMarket(one));
    const isRight = (one: Reading): boolean =>
      Math.abs(errorOf(one)) < least && (hasMarket(one) || !needsMarket);

    return !isDoubted && holdsIn(window, isRight) ? "right" : "unknown";
  }
}
