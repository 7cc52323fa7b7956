import { FEATURE_COUNT, featureIndex } from "../features/schema.ts";
import { percent } from "../../lib/words.ts";
import type { Explanation } from "./explain.ts";

/** Hourly closes under the name that a person knows, oldest first, ending with the window's newest hour. */
export interface NamedCloses {
  readonly name: string;
  readonly closes: readonly (number | null)[];
}

/** A price's strongest move of the last day. */
interface Move {
  readonly name: string;
  readonly hours: number;
  /** Log return. */
  readonly log: number;
  /** The log return over what `hours` bring at the week's volatility. */
  readonly sigmas: number;
}

const SPANS = [1, 3, 6, 12, 24] as const;
const WEEK = 168;
/** Returns below which a week has no volatility to speak of. */
const LEAST_RETURNS = 24;

/**
 * The move over 1 to 24 h that is largest in sigmas, at the root mean square of the hourly returns of the week before
 * it, so that the move does not measure itself. Null when the newest close is missing or the week is too thin or flat.
 */
export function strongestMove({ name, closes }: NamedCloses): Move | null {
  const newest = closes.at(-1) ?? null;
  const moves = SPANS.flatMap((hours): Move[] => {
    const before = closes.at(-1 - hours) ?? null;
    const sigma = volatility(closes.slice(-1 - hours - WEEK, closes.length - hours));
    if (newest === null || before === null || sigma === null) return [];
    const log = Math.log(newest / before);
    return [{ name, hours, log, sigmas: log / (sigma * Math.sqrt(hours)) }];
  });
  const [first = null, ...others] = moves;
  return others.reduce((a, b) => (a !== null && Math.abs(b.sigmas) <= Math.abs(a.sigmas) ? a : b), first);
}

/** Root mean square of the hourly log returns between closes that stand side by side. */
function volatility(closes: readonly (number | null)[]): number | null {
  let [sum, count] = [0, 0];
  for (let i = 1; i < closes.length; i++) {
    const before = closes[i - 1] ?? null;
    const close = closes[i] ?? null;
    if (before === null || close === null) continue;
    sum += Math.log(close / before) ** 2;
    count += 1;
  }
  return count < LEAST_RETURNS || sum === 0 ? null : Math.sqrt(sum / count);
}

/** Another's move must be stronger by a quarter to be told instead of the asset's own. */
const OWN_FIRST = 0.8;

/**
 * "BTC fell 6.1 % in 3 h while WETH's 24 h volatility is 4.0 times its monthly level": the strongest move, in sigmas, of
 * the asset and of the market's assets, and the volatility of the day from the window's newest row.
 * @param own the asset's closes, oldest first, ending with the window's newest hour; `market` likewise
 */
export function describeWindow(
  window: Float32Array,
  own: NamedCloses,
  market: readonly NamedCloses[] = [],
): string {
  const newest = window.subarray(-FEATURE_COUNT);
  const of = (name: string) => newest[featureIndex(name)] ?? NaN;
  if (of("missing") !== 0) return `${own.name} has no usable price this hour`;
  const level = `24 h volatility is ${Math.exp(of("volRatio24") + of("volRatio168")).toFixed(1)} times its monthly level`;
  const move = tellingMove(own, market);
  if (move === null) return `${own.name}'s ${level}`;
  const told = describeMove(move);
  return move.name === own.name ? `${told} and its ${level}` : `${told} while ${own.name}'s ${level}`;
}

/** The market's strongest move where it is clearly stronger than the asset's own. */
function tellingMove(own: NamedCloses, market: readonly NamedCloses[]): Move | null {
  const others = market.map(strongestMove);
  return [strongestMove(own), ...others].reduce((a, b) => {
    if (a === null || b === null) return a ?? b;
    return Math.abs(b.sigmas) * OWN_FIRST > Math.abs(a.sigmas) ? b : a;
  }, null);
}

function describeMove({ name, hours, log }: Move): string {
  return `${name} ${log < 0 ? "fell" : "rose"} ${percent(Math.abs(Math.expm1(log)) * 10_000)} in ${hours} h`;
}

/** "score 12.3 % against 1.1 % on a calm day, raised most by volatility today (+6.0 %), lowered most by time of week (-1.1 %)". */
export function describeExplanation({ attributions, scoreBps, baselineBps }: Explanation): string {
  const strongest = (sign: 1 | -1): string => {
    const top = attributions.reduce((a, b) => (sign * b.bps > sign * a.bps ? b : a));
    const [verb, mark] = sign > 0 ? ["raised", "+"] : ["lowered", "-"];
    return sign * top.bps > 0 ? `, ${verb} most by ${top.group} (${mark}${percent(Math.abs(top.bps))})` : "";
  };
  const first = scoreBps >= baselineBps ? 1 : -1;
  const head = `score ${percent(scoreBps)} against ${percent(baselineBps)} on a calm day`;
  return `${head}${strongest(first)}${strongest(first > 0 ? -1 : 1)}`;
}
