/** A second opinion on an asset's price: an exchange pool, or another feed. */
export interface SecondPrice {
  /** USD. */
  readonly price: number;
  /** What the exchange pool has been ready to buy, USD; null for a feed. */
  readonly depthUsd: number | null;
}

/** What was seen of one asset at one moment: a block, or a row of a replay. What is left out is unknown. */
export interface Reading {
  /** Unix seconds. */
  readonly at: number;
  /** The lending pool's own price, USD. */
  readonly price?: number;
  /** The lowest price that its feed can report, USD. */
  readonly floor?: number;
  readonly others?: readonly SecondPrice[];
  /** The token's total supply, in whole tokens. */
  readonly supply?: number;
  /** What stands behind that supply, in the same unit. */
  readonly backing?: number;
  /** What a bridge holds of the token for its copies on other chains, in the same unit. */
  readonly escrow?: number;
}

/** `npm run tripwires` chose gapBps, stuckBps, priceJumpBps and supplyJumpBps. No data shows what the others should be. */
export const THRESHOLDS = {
  /** So many readings in a row must show the sign. Never less than 2. */
  readings: 2,
  /** An exchange pool with less standing depth says nothing. */
  minDepthUsd: 250_000,
  /** price-gap: how far the two prices are apart, as a share of the higher one. */
  gapBps: 10_00,
  /** price-gap: one price may follow the other so late. */
  lagSeconds: 300,
  /** price-gap: no lag explains a gap this wide. */
  wideGapBps: 50_00,
  /** stuck-price: how far the market is from a price that does not move. */
  stuckBps: 7_50,
  /** stuck-price: for how long, unless the market is under the feed's floor. */
  stuckSeconds: 900,
  /** price-jump, supply-jump and a draining escrow: the time within which the change comes. */
  jumpSeconds: 3_600,
  priceJumpBps: 75_00,
  /** price-jump: a return to a price of this much time before is a rebound. */
  reboundSeconds: 86_400,
  supplyJumpBps: 75_00,
  /** backing-short: the share of the supply that has no backing. */
  shortBps: 5_00,
  /** backing-short: the share that leaves a bridge's escrow. */
  drainBps: 75_00,
  /** supply-jump and a draining escrow: tokens worth less trip nothing. */
  minAmountUsd: 1_000_000,
};

export type Thresholds = Readonly<typeof THRESHOLDS>;

/** Why a rule trips: a figure is `found` where one near `expected` was due. */
export interface Trip<R extends Reading = Reading> {
  readonly found: number;
  readonly expected: number;
  /** The few readings that show it, oldest first. The rule trips on these alone too. */
  readonly evidence: readonly R[];
}

/** Judges the last reading of a series, which is ordered by time. A replay passes the last `reboundSeconds` or more. */
export type Rule = <R extends Reading>(series: readonly R[], limits: Thresholds) => Trip<R> | null;

/** The pool's price is far from the market's, in either direction, and neither is just late. */
export const priceGap: Rule = (series, limits) =>
  apart(held(series, limits), limits.wideGapBps, limits) ??
  apart(lasting(series, limits.lagSeconds, limits), limits.gapBps, limits);

/** The pool's price stands still, or at its feed's floor, and the market has left it. */
export const stuckPrice: Rule = (series, limits) => {
  const last = held(series, limits);
  const isFloored = last.every((one) => marketOf(one, limits) < (one.floor ?? 0));
  const window = isFloored ? last : lasting(series, limits.stuckSeconds, limits);
  const isStill = window.every(({ price }) => price === window[0]?.price);
  return isStill ? apart(window, limits.stuckBps, limits) : null;
};

/** The pool's price has leapt above all its recent prices. Exchanges cannot clear it: a pump moves them too. */
export const priceJump: Rule = (series, limits) => {
  const trip = leap(series, ({ price }) => price, 1 + limits.priceJumpBps / 1e4, limits);
  const low = trip?.evidence[0];
  if (trip === null || low === undefined) return null;
  const before = series.filter(({ at }) => at < low.at && at >= low.at - limits.reboundSeconds);
  return before.some(({ price = 0 }) => price >= trip.found) ? null : trip;
};

/** The token's supply has leapt, and its backing, where one is named, does not cover it. */
export const supplyJump: Rule = (series, limits) => {
  const trip = leap(series, ({ supply }) => supply, 1 + limits.supplyJumpBps / 1e4, limits);
  if (trip === null || !isLarge(trip, limits)) return null;
  const isCovered = ({ supply = NaN, backing = NaN }: Reading) =>
    backing >= supply * (1 - limits.shortBps / 1e4);
  return held(series, limits).some(isCovered) ? null : trip;
};

/** The named backing does not cover the supply, or a bridge's escrow has drained. */
export const backingShort: Rule = (series, limits) => {
  const evidence = held(series, limits);
  const isShort = ({ supply = NaN, backing = NaN }: Reading) =>
    backing < supply * (1 - limits.shortBps / 1e4);
  const { backing = NaN, supply = NaN } = evidence.at(-1) ?? {};
  if (evidence.length > 0 && evidence.every(isShort)) return { found: backing, expected: supply, evidence };
  const drain = leap(series, ({ escrow }) => escrow, 1 - limits.drainBps / 1e4, limits);
  return drain !== null && isLarge(drain, limits) ? drain : null;
};

/** Where several trip at once, the first one names the cause best. */
export const RULES = {
  "backing-short": backingShort,
  "supply-jump": supplyJump,
  "price-jump": priceJump,
  "stuck-price": stuckPrice,
  "price-gap": priceGap,
} as const;

export type RuleName = keyof typeof RULES;

export const RULE_NAMES = Object.keys(RULES) as readonly RuleName[];

/**
 * The median of the second prices that count; NaN where none does. Of two middle ones it takes what is nearest to the
 * pool's price, so most of them must disagree with the pool.
 */
export function marketOf({ price = NaN, others = [] }: Reading, { minDepthUsd }: Thresholds): number {
  const prices = others
    .filter(({ depthUsd }) => (depthUsd ?? Infinity) >= minDepthUsd)
    .map((one) => one.price);
  prices.sort((a, b) => a - b);
  const [low = NaN, high = NaN] = [prices[(prices.length - 1) >> 1], prices[prices.length >> 1]];
  return Math.min(Math.max(price, low), high);
}

/** The last readings, which must all show the sign; none where there are too few. */
function held<R>(series: readonly R[], { readings }: Thresholds): readonly R[] {
  const count = Math.max(2, readings);
  return series.length < count ? [] : series.slice(-count);
}

/** The readings that span the last so many seconds; none where the series is shorter. */
function lasting<R extends Reading>(series: readonly R[], seconds: number, limits: Thresholds): readonly R[] {
  const since = (series.at(-1)?.at ?? NaN) - seconds;
  const first = Math.min(
    series.findLastIndex(({ at }) => at <= since),
    series.length - Math.max(2, limits.readings),
  );
  return first < 0 ? [] : series.slice(first);
}

/** Trips if every price of the pool in the window is this far from every price of the market in it. */
function apart<R extends Reading>(window: readonly R[], bps: number, limits: Thresholds): Trip<R> | null {
  const [first, last] = [window[0], window.at(-1)];
  if (first === undefined || last === undefined) return null;
  const isBelow = (low: readonly number[], high: readonly number[]) =>
    Math.max(...low) <= Math.min(...high) * (1 - bps / 1e4);
  const own = window.map(({ price = NaN }) => price);
  const market = window.map((one) => marketOf(one, limits));
  if (!isBelow(own, market) && !isBelow(market, own)) return null;
  const evidence = [...new Set([first, ...held(window, limits)])];
  return { found: last.price ?? NaN, expected: marketOf(last, limits), evidence };
}

/**
 * Trips if the last readings are all beyond `factor` times a level of the `jumpSeconds` before them. A level takes two
 * readings, so that one odd reading is no base to leap from.
 */
function leap<R extends Reading>(
  series: readonly R[],
  figureOf: (reading: Reading) => number | undefined,
  factor: number,
  limits: Thresholds,
): Trip<R> | null {
  const last = held(series, limits);
  const since = (last[0]?.at ?? NaN) - limits.jumpSeconds;
  // A fall is judged as a rise of the negated figure.
  const sign = factor > 1 ? 1 : -1;
  const signed = (one: R | undefined) => sign * ((one && figureOf(one)) ?? NaN);
  let [end, level] = [0, Infinity];
  for (let i = series.length - last.length - 1; (series[i]?.at ?? NaN) >= since; i--) {
    const higher = Math.max(signed(series[i]), signed(series[i - 1]));
    if (higher !== 0 && higher < level) [end, level] = [i, higher];
  }
  const found = Math.min(...last.map(signed));
  if (!(found >= level * factor) || end === 0) return null;
  const evidence = [...series.slice(end - 1, end + 1), ...last];
  return { found: sign * found, expected: sign * level, evidence };
}

/** Whether the tokens that came or left are worth enough, at the highest price in the evidence. */
function isLarge({ found, expected, evidence }: Trip, { minAmountUsd }: Thresholds): boolean {
  return Math.abs(found - expected) * Math.max(...evidence.map(({ price = 0 }) => price)) >= minAmountUsd;
}
