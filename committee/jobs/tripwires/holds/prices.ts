// Whether a pool's price is proven wrong, proven right, or neither. Only the first renews a hold, and only the second ends one.
import type { Hex } from "../../../lib/hex.ts";
import type { Jump } from "../freeze-note.ts";
import { gapOf, held, isGapRule, lasting } from "../rules.ts";
import type { Reading, Thresholds } from "../rules.ts";
import type { Finding, Watcher } from "../watcher.ts";

export type Verdict = "too high" | "too low" | "right" | "unknown";

/** What a node remembers of an asset besides its readings. */
export interface Past {
  /** Whether the DAO has accepted what trips. */
  readonly isAccepted: (finding: Finding) => boolean;
  /** Whether a gap has tripped, and no source as good has seen it close. */
  readonly isGapOpen: boolean;
  /** A jump of the pool's price that the DAO has not accepted. Its rule trips for an hour only. */
  readonly jump: Jump | undefined;
}

/** An error of the pool's price. Times are in unix seconds. */
interface Proof {
  readonly isTooLow: boolean;
  /** The higher one of the pool's price and the right one. */
  readonly higherUsd: number;
  /** The pool's price. */
  readonly price: number;
  readonly since: number;
  readonly lastAt: number;
}

/** An error that comes back within this time is the same one, and needs no new trip. */
const SAME_ERROR_SECONDS = 3_600;
/** A hold buys time for a correction. An error that has outlasted this would only spend each week's budget. */
const LONGEST_ERROR_SECONDS = 86_400;

const leastGapOf = ({ gapBps, stuckBps }: Thresholds): number => Math.min(gapBps, stuckBps) / 100_00;

const holdsIn = (readings: readonly Reading[], test: (reading: Reading) => boolean): boolean =>
  readings.length > 0 && readings.every(test);

/** Of one pool. */
export class PriceVerdicts {
  readonly #proofs = new Map<Hex, Proof>();

  /** By the last proof of an error. NaN without one. */
  higherUsdOf(asset: Hex): number {
    return this.#proofs.get(asset)?.higherUsd ?? NaN;
  }

  judge(watcher: Watcher, asset: Hex, findings: readonly Finding[], past: Past): Verdict {
    const limits = watcher.plan.limitsOf(asset);
    const least = leastGapOf(limits);
    const series = watcher.seriesOf(asset, "price-gap");
    const { at = 0, price = NaN } = series.at(-1) ?? {};

    // Without a reference price, a jump is judged by the price from which it began.
    const isBlind = watcher.isBlind(asset);
    const { fromPrice } = past.jump ?? {};
    const others = fromPrice === undefined ? [] : [{ price: fromPrice, depthUsd: null }];
    const measureGap = (one: Reading): number => gapOf(isBlind ? { ...one, others } : one, limits);
    const gap = measureGap(series.at(-1) ?? { at });

    const last = this.#proofs.get(asset);
    const earlier = last && at - last.lastAt <= SAME_ERROR_SECONDS ? last : undefined;
    const prove = (isTooLow: boolean, higherUsd: number, first = at): Verdict => {
      const since = earlier?.isTooLow === isTooLow ? earlier.since : first;
      this.#proofs.set(asset, { isTooLow, higherUsd, price, since, lastAt: at });

      return at - since > LONGEST_ERROR_SECONDS ? "unknown" : isTooLow ? "too low" : "too high";
    };

    const trips = listTrips(findings, asset, !isBlind && Math.abs(gap) < least);
    const unaccepted = trips.filter((one) => !past.isAccepted(one));
    const acting = unaccepted.filter(({ mode }) => mode === "act");
    const trip = (acting.find(({ rule }) => isGapRule(rule)) ?? acting[0])?.trip;

    if (trip !== undefined)
      return prove(
        trip.found < trip.expected,
        Math.max(price, trip.market === undefined ? trip.expected : 0),
      );
    if (unaccepted.length > 0) return "unknown";
    if (trips.length > 0) {
      this.#proofs.delete(asset);
      return "right";
    }

    const isTooLow = isBlind ? past.jump?.hasFallen === true : earlier?.isTooLow;
    const goesOn = (one: Reading): boolean => (isTooLow === true ? 1 : -1) * measureGap(one) >= least;
    if (isTooLow !== undefined && holdsIn(held(series, limits), goesOn))
      return prove(isTooLow, price / (1 - Math.max(gap, 0)), isBlind ? past.jump?.at : at);

    // An exchange can be pushed to a wrong price for a moment. So the market alone must agree as long as a gap takes to trip.
    const isCorrected = isBlind || Math.abs(price / (earlier?.price ?? NaN) - 1) >= least / 2;
    const window = isCorrected ? held(series, limits) : lasting(series, limits.lagSeconds, limits);

    return !past.isGapOpen && holdsIn(window, (one) => Math.abs(measureGap(one)) < least)
      ? "right"
      : "unknown";
  }
}

/**
 * A feed that a bound holds back proves nothing about the pool's price. A pump moves exchanges too, but a collapse that they
 * confirm is real, and needs its liquidations.
 */
const listTrips = (findings: readonly Finding[], asset: Hex, doSourcesAgree: boolean): Finding[] =>
  findings
    .filter((one) => one.asset === asset && one.trip.isOfRawPrice !== true)
    .filter(
      ({ rule, trip }) =>
        isGapRule(rule) || (rule === "price-jump" && (trip.found > trip.expected || !doSourcesAgree)),
    );
