/** A second opinion on an asset's price: an exchange pool, or another feed. */
export interface SecondPrice {
  /** USD. */
  readonly price: number;
  /** What the exchange pool has been ready to buy, USD; null for a feed. */
  readonly depthUsd: number | null;
  /** Where it only bounds the price, as a pool that is sold out does. USD; null for no upper bound. */
  readonly range?: readonly [low: number, high: number | null];
}

/** What was seen of one asset at one moment: a block, or a row of a replay. What is left out is unknown. */
export interface Reading {
  /** Unix seconds. */
  readonly at: number;
  /** The lending pool's own price, USD. */
  readonly price?: number;
  /** What that price would be without its bound, USD. Set only while the bound acts. */
  readonly rawPrice?: number;
  /** The lowest price that its feed can report, USD. */
  readonly floor?: number;
  readonly others?: readonly SecondPrice[];
  /** The token's total supply, in whole tokens. */
  readonly supply?: number;
  /** What stands behind that supply, in the same unit. */
  readonly backing?: number;
  /** What a bridge holds of the token for its copies on other chains, in the same unit. */
  readonly escrow?: number;
  /** What the pool holds of the token and has not lent, in the same unit. */
  readonly cash?: number;
  /** Where the pool holds collateral as shares of markets. */
  readonly markets?: readonly MarketShares[];
}

/** One market of an asset. Amounts are whole tokens. */
export interface MarketShares {
  readonly market: string;
  /** The pool's price of this market's tokens, USD. */
  readonly price: number;
  /** The tokens for one share, and for all of them. */
  readonly rate: number;
  readonly supplied: number;
}

/** `npm run tripwires` chose gapBps, stuckBps, priceJumpBps, collapseBps and supplyJumpBps. No data shows what the others should be. */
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
  /** price-jump: the share that a price loses in a collapse. */
  collapseBps: 90_00,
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
  /** Set where the two figures are the value of a share in this market, and not the price of the token. */
  readonly market?: string;
  /** Set where the rule trips only on the feed behind a bound. Then `found` is not the pool's price. */
  readonly isOfRawPrice?: true;
}

/** Judges the last reading of a series, which is ordered by time. A replay passes the last `reboundSeconds` or more. */
export type Rule = <R extends Reading>(series: readonly R[], limits: Thresholds) => Trip<R> | null;

/** The pool's price is far from the market's, in either direction, and neither is just late. */
export const priceGap: Rule = (series, limits) =>
  apart(held(series, limits), limits.wideGapBps, limits) ??
  apart(lasting(series, limits.lagSeconds, limits), limits.gapBps, limits);

/** Interest moves a token's rate by less than this within `stuckSeconds`. */
const ACCRUAL = 1e-5;

export const isStill = (before = NaN, after = NaN): boolean => Math.abs(after / before - 1) <= ACCRUAL;

/**
 * The market has left the pool's price, which is at its feed's floor, stands still, or follows another coin by a rate. A market
 * that stands while the pool's price moves is more likely a dead second feed, and is left to `priceGap`.
 */
export const stuckPrice: Rule = (series, limits) => {
  const last = held(series, limits);
  if (last.every((one) => marketOf(one, limits) < (one.floor ?? 0)))
    return isStill(last[0]?.price, last.at(-1)?.price) ? apart(last, limits.stuckBps, limits) : null;
  const window = lasting(series, limits.stuckSeconds, limits);
  const [first, now] = [window[0], window.at(-1)];
  if (first === undefined || now === undefined) return null;
  const side = Math.sign(gapOf(now, limits));
  const isApart = (one: Reading) => apart([one], limits.stuckBps, limits) && side * gapOf(one, limits) > 0;
  if (!window.every(isApart)) return null;
  if (isStill(first.price, now.price)) return tripOf(window, limits);
  if (marketOf(first, limits) === marketOf(now, limits)) return null;
  // A feed that is only late stays among the market's recent prices.
  const late = apart(lasting(window, Math.min(limits.lagSeconds, limits.stuckSeconds), limits), 0, limits);
  return late && { ...late, evidence: [...new Set([first, ...late.evidence])] };
};

export const priceOf = ({ price }: Reading): number | undefined => price;

/**
 * The pool's price, or the value of its shares, has leapt above all recent ones, or the price has collapsed below them.
 * Exchanges cannot clear it: a pump moves them too.
 */
export const priceJump: Rule = (series, limits) =>
  leapToNewHigh(series, priceOf, limits) ?? shareJump(series, limits) ?? priceCollapse(series, limits);

/** The end of a pump is no collapse. */
const priceCollapse: Rule = (series, limits) => {
  const factor = 1 - limits.collapseBps / 1e4;
  const trip = leap(series, priceOf, factor, limits);
  if (trip === null) return null;

  const before = readingsBefore(dropSpikes(series, priceOf, factor), trip, limits.reboundSeconds);

  return before.some(({ price = Infinity }) => price * factor < trip.found) ? null : trip;
};

/** As `priceJump`, but a return to a recent price counts too. */
export const anyPriceJump: Rule = (series, limits) =>
  leap(series, priceOf, 1 + limits.priceJumpBps / 1e4, limits) ??
  leap(series, priceOf, 1 - limits.collapseBps / 1e4, limits);

/** Inflating a market to less would be a cheap way to have a whole pool frozen. */
const LEAST_INFLATED_USD = 10_000;
/** Interest raises an exchange rate by less within `jumpSeconds`. */
const MOST_INTEREST = 1.01;

export const sharesIn = (
  reading: Reading | undefined,
  market: string | undefined,
): MarketShares | undefined => reading?.markets?.find((one) => one.market === market);

/** A plain transfer to a market raises its exchange rate, and with it what its shares may borrow. Each market is judged alone. */
const shareJump: Rule = (series, limits) => {
  for (const { market, price, rate, supplied } of series.at(-1)?.markets ?? []) {
    if (supplied * price < LEAST_INFLATED_USD) continue;

    const valueOf = (reading: Reading): number | undefined => {
      const shares = sharesIn(reading, market);
      return shares && shares.price * shares.rate;
    };
    const trip = leapToNewHigh(series, valueOf, limits);
    if (trip === null) continue;

    // Interest alone must not turn the rebound of a price into a new high.
    const isInflated = rate > (sharesIn(trip.evidence[0], market)?.rate ?? NaN) * MOST_INTEREST;
    if (isInflated || leapToNewHigh(series, (one) => sharesIn(one, market)?.price, limits))
      return { ...trip, market };
  }

  return null;
};

function leapToNewHigh<R extends Reading>(
  series: readonly R[],
  figureOf: (reading: Reading) => number | undefined,
  limits: Thresholds,
): Trip<R> | null {
  const factor = 1 + limits.priceJumpBps / 1e4;
  const trip = leap(series, figureOf, factor, limits);
  if (trip === null) return null;

  const before = readingsBefore(dropSpikes(series, figureOf, factor), trip, limits.reboundSeconds);

  return before.some((one) => (figureOf(one) ?? 0) >= trip.found) ? null : trip;
}

/** The token's supply has leapt, and its backing, where one is named, does not cover it. Minting what was just redeemed is no leap. */
export const supplyJump: Rule = (series, limits) => {
  const factor = 1 + limits.supplyJumpBps / 1e4;
  const trip = leap(series, ({ supply }) => supply, factor, limits);
  if (trip === null || !isLarge(trip, limits)) return null;
  const before = readingsBefore(series, trip, limits.reboundSeconds);
  if (before.some(({ supply = 0 }) => supply * factor > trip.found)) return null;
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
  if (drain === null || !isLarge(drain, limits)) return null;

  // Taking out what has just been put in is no drain.
  const before = readingsBefore(series, drain, limits.reboundSeconds);
  return before.some(({ escrow = 0 }) => escrow > 0 && escrow * (1 - limits.drainBps / 1e4) < drain.found)
    ? null
    : drain;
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

/** The rules that compare the pool's price with the market's. */
export const GAP_RULES: readonly RuleName[] = ["stuck-price", "price-gap"];

export const PRICE_RULES: readonly RuleName[] = ["price-jump", ...GAP_RULES];

export const isGapRule = (rule: string): boolean => GAP_RULES.some((one) => one === rule);

export const lowOf = ({ price, range }: SecondPrice): number => range?.[0] ?? price;
export const highOf = ({ price, range }: SecondPrice): number => (range ? (range[1] ?? Infinity) : price);

/**
 * The price farthest from the pool's that more sources confirm than contradict; NaN without a source. Of plain prices that
 * is the median, and of two middle ones the nearer to the pool's. A bound has no say on prices within it.
 */
export function marketOf(
  { price = NaN, others = [] }: Pick<Reading, "price" | "others">,
  { minDepthUsd }: Thresholds,
): number {
  const deep = others.filter(({ depthUsd }) => (depthUsd ?? Infinity) >= minDepthUsd);
  let market = deep.length === 0 ? NaN : price;
  for (const one of deep) {
    const [low, high] = [lowOf(one), highOf(one)];
    const votes = (isFor: (other: SecondPrice) => boolean, isAgainst: (other: SecondPrice) => boolean) =>
      deep.filter(isFor).length > deep.filter(isAgainst).length;
    if (
      high < Math.min(price, market) &&
      votes(
        (other) => highOf(other) <= high,
        (other) => lowOf(other) > high,
      )
    )
      market = high;
    if (
      low > Math.max(price, market) &&
      votes(
        (other) => lowOf(other) >= low,
        (other) => highOf(other) < low,
      )
    )
      market = low;
  }
  return market;
}

/** How far the market is above the pool's price, as a share of the higher one; negative where it is below. */
export function gapOf(reading: Pick<Reading, "price" | "others">, limits: Thresholds): number {
  const [price, market] = [reading.price ?? NaN, marketOf(reading, limits)];
  return (market - price) / Math.max(market, price);
}

/** Without the readings that are beyond `factor` times both neighbours. Such a spike trips nothing, so it excuses no later leap. */
export function dropSpikes<R extends Reading>(
  series: readonly R[],
  figureOf: (reading: Reading) => number | undefined,
  factor: number,
): readonly R[] {
  const figures = series.map((one) => figureOf(one) ?? NaN);
  const isBeyond = (figure = NaN, neighbour = NaN): boolean =>
    factor > 1 ? figure >= neighbour * factor : figure <= neighbour * factor;

  return series.filter(
    (_, i) => !(isBeyond(figures[i], figures[i - 1]) && isBeyond(figures[i], figures[i + 1])),
  );
}

/** The readings of this many seconds before the level from which a figure leapt. */
function readingsBefore<R extends Reading>(series: readonly R[], { evidence }: Trip, seconds: number) {
  const level = evidence[0]?.at ?? NaN;
  return series.filter(({ at }) => at < level && at >= level - seconds);
}

/** The last readings, which must all show the sign; none where there are too few. */
export function held<R>(series: readonly R[], { readings }: Thresholds): readonly R[] {
  const count = Math.max(2, readings);
  return series.length < count ? [] : series.slice(-count);
}

/** The readings that span the last so many seconds; none where the series is shorter. */
export function lasting<R extends Reading>(
  series: readonly R[],
  seconds: number,
  limits: Thresholds,
): readonly R[] {
  const since = (series.at(-1)?.at ?? NaN) - seconds;
  const first = Math.min(
    series.findLastIndex(({ at }) => at <= since),
    series.length - Math.max(2, limits.readings),
  );
  return first < 0 ? [] : series.slice(first);
}

/** Trips if every price of the pool in the window is this far from every price of the market in it. */
function apart<R extends Reading>(window: readonly R[], bps: number, limits: Thresholds): Trip<R> | null {
  if (window.length === 0) return null;
  const isBelow = (low: readonly number[], high: readonly number[]) =>
    Math.max(...low) <= Math.min(...high) * (1 - bps / 1e4);
  const own = window.map(({ price = NaN }) => price);
  const market = window.map((one) => marketOf(one, limits));
  return isBelow(own, market) || isBelow(market, own) ? tripOf(window, limits) : null;
}

function tripOf<R extends Reading>(window: readonly R[], limits: Thresholds): Trip<R> {
  const [first, last] = [window[0], window.at(-1)] as [R, R];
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
