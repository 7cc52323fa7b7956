// Whether a pool's price is proven wrong, proven right, or neither. Only the first renews a hold, and only the second ends one.
//
// Each reading has an error: how far the pool's price is from its reference, beyond the gap that the DAO has accepted. The
// reference is the market. After a jump, it is what sound sources say, or else the trusted price. Other sources then prove no
// price right, and count against one only if it is near the trusted price.
// - Wrong takes a rule that acts, and an error in the last two readings. Its side is that of the error, never that of the rule.
// - Right takes readings without an error.
// The one exception is a leap upwards, because a pump moves the market too. It is wrong for an hour.
import { id } from "ethers";
import type { Hex } from "../../../lib/hex.ts";
import { openNotes } from "../../../pool/store.ts";
import type { NoteStore, Notes } from "../../../pool/store.ts";
import type { Seen } from "../readings.ts";
import { held, isGapRule, lasting, marketOf } from "../rules.ts";
import type { Finding, Watcher } from "../watcher.ts";
import {
  followMarket,
  followPrice,
  isAway,
  isPumped,
  isRemembered,
  readSoundMarket,
  tryToEnd,
} from "./jumps.ts";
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

interface Question extends Pick<Finding, "watcher" | "asset">, Pick<Past, "acceptedRatio"> {
  /** What trips on the asset's price with the mode `act`. */
  readonly acting: readonly Finding[];
  /** Whether the price, or the value of a market's shares, is pumped. */
  readonly isLeap: boolean;
  readonly jump: PriceJump | undefined;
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
/** The error of a price that is half as high again as the trusted one. */
const LEAST_JUMP_ERROR = 1 / 3;

const keyOf = (asset: Hex): Hex => id(asset) as Hex;

const holdsIn = (readings: readonly Seen[], test: (reading: Seen) => boolean): boolean =>
  readings.length > 0 && readings.every(test);

/** A share of the higher price: positive where the pool's is too low, and NaN where either is unknown. */
function measureError(price: number, reference: number, acceptedRatio: number): number {
  const [least, most] = [price * Math.min(1, acceptedRatio), price * Math.max(1, acceptedRatio)];
  const nearest = Math.min(Math.max(reference, least), most);

  return (reference - nearest) / Math.max(reference, nearest);
}

function readLatest({ watcher, asset }: Question) {
  const limits = watcher.plan.limitsOf(asset);
  const series = watcher.seriesOf(asset, "price-gap");
  const { at = 0, price = NaN } = series.at(-1) ?? {};

  return { limits, least: Math.min(limits.gapBps, limits.stuckBps) / 100_00, series, at, price };
}

/** Of one pool. It stores what it needs to judge after a restart as it did before (W5). */
export class PriceVerdicts {
  readonly #proofs: Notes<Proof>;
  readonly #jumps: Notes<PriceJump>;

  constructor(pool: Hex, store: NoteStore) {
    this.#proofs = openNotes(store, pool, "proven errors of prices");
    this.#jumps = openNotes(store, pool, "trusted prices");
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
    const subject = { watcher, asset };
    const last = watcher.seriesOf(asset, "price-gap").at(-1) ?? { at: 0 };
    const stored = this.#jumps.all.get(keyOf(asset));
    const isActing = watcher.plan.modeOf(asset, "price-jump") === "act";
    const known = isActing && stored && isRemembered(stored, last.at) ? stored : undefined;

    // A feed that a bound holds back proves nothing about the pool's price.
    const trips = findings
      .filter((one) => one.asset === asset && (isGapRule(one.rule) || one.rule === "price-jump"))
      .filter((one) => one.trip.isOfRawPrice !== true && !past.isAccepted(one));
    const acting = trips.filter(({ mode }) => mode === "act");

    let jump = followPrice(known, acting, subject);
    if (jump?.isOver === false) jump = tryToEnd(followMarket(jump, subject), past.acceptedAt, subject);
    if (jump !== undefined && jump !== stored) this.#jumps.put(new Map([[keyOf(asset), jump]]));

    const isLeap =
      (jump !== undefined && isPumped(jump, last, subject)) ||
      acting.some(({ trip }) => trip.market !== undefined);
    const question = { ...subject, acting, isLeap, jump, acceptedRatio: past.acceptedRatio };
    const isDoubted =
      trips.length > acting.length ||
      (past.isGapOpen && past.acceptedRatio === 1) ||
      watcher.judgementOf(asset)?.isUnproven === true;

    return this.#proveError(question) ?? (!isDoubted && this.#isRight(question) ? "right" : "unknown");
  }

  #findRecentProof(asset: Hex, now: number): Proof | undefined {
    const proof = this.#proofs.all.get(keyOf(asset));

    return proof && now - proof.lastAt <= SAME_ERROR_SECONDS ? proof : undefined;
  }

  /** Stores the proof of an error, and gives its side. */
  #proveError(question: Question): "too high" | "too low" | undefined {
    const { asset, acting, isLeap, jump, acceptedRatio } = question;
    const { limits, least, series, at, price } = readLatest(question);

    const away = jump?.isOver === false && isAway(price, jump.trusted) ? jump : undefined;
    const referenceOf = (one: Seen): number =>
      away ? readSoundMarket(one, away, question) || away.trusted : marketOf(one, limits);
    const errorOf = (one: Seen): number => measureError(one.price ?? NaN, referenceOf(one), acceptedRatio);
    const reference = series.slice(-1).map(referenceOf)[0] ?? NaN;
    const error = measureError(price, reference, acceptedRatio);

    const earlier = this.#findRecentProof(asset, at);
    const isTooLow = !isLeap && error > 0;
    const isSame = earlier?.isTooLow === isTooLow;

    // In a collapse, feed and market are far apart for a moment. Only the gap's own rules know what a lag explains.
    const isKnown = isSame || acting.some(({ rule }) => isGapRule(rule));
    const needed = isKnown ? least : away ? LEAST_JUMP_ERROR : Infinity;
    const isWrong = holdsIn(held(series, limits), (one) => (isTooLow ? 1 : -1) * errorOf(one) >= needed);
    if (!isLeap && !isWrong) return undefined;

    const size = Math.abs(error) || 0;
    const goesOn = isSame && size < earlier.leastSize + limits.gapBps / 100_00;
    const since = goesOn ? earlier.since : at;
    const leastSize = goesOn ? Math.min(size, earlier.leastSize) : size;
    const higherUsd = Math.max(price, reference || 0);
    this.#proofs.put(new Map([[keyOf(asset), { isTooLow, price, higherUsd, since, leastSize, lastAt: at }]]));

    return isTooLow ? "too low" : "too high";
  }

  #isRight(question: Question): boolean {
    const { asset, jump, acceptedRatio } = question;
    const { limits, least, series, at, price } = readLatest(question);
    const agrees = (one: Seen, reference: number): boolean =>
      Math.abs(measureError(one.price ?? NaN, reference, acceptedRatio)) < least;

    // An exchange can be pushed to a wrong price for a moment. So the market alone must agree as long as a gap takes to trip.
    const isCorrected = Math.abs(price / (this.#findRecentProof(asset, at)?.price ?? NaN) - 1) >= least / 2;
    const window = isCorrected ? held(series, limits) : lasting(series, limits.lagSeconds, limits);

    // The trusted price may be wrong too. It is proof only for an asset that no source has judged since the jump.
    const isUnjudged = jump && series.every((one) => one.at < jump.at || Number.isNaN(marketOf(one, limits)));
    const isProven = (one: Seen): boolean =>
      !(jump && isPumped(jump, one, question)) &&
      agrees(one, isUnjudged ? jump.trusted : marketOf(one, limits)) &&
      (jump?.isOver !== false || agrees(one, readSoundMarket(one, jump, question) || jump.trusted));

    return holdsIn(window, isProven);
  }
}
