import { above, findBaseFee, higher } from "./fees.ts";
import type { Fees, Refusal } from "./fees.ts";

const GWEI = 1_000_000_000n;
/** A tip of nothing cannot be multiplied: a raise leads at least to this, or to a 32nd of the base fee. */
const LEAST_RAISED_TIP = GWEI / 1_000n;
/** A transaction without a stated worth is raised to this multiple of the suggested tip, or to the base fee. */
const MOST_TIMES_SUGGESTED = 16n;
const SMALLEST_LIMIT = GWEI / 10n;

const max = (...values: readonly bigint[]): bigint => values.reduce((a, b) => (a > b ? a : b));
const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);

const findLeastRaise = (market: Fees): bigint => max(LEAST_RAISED_TIP, findBaseFee(market) / 32n);

const withTip = (market: Fees, tip: bigint): Fees => ({
  maxFeePerGas: 2n * findBaseFee(market) + tip,
  maxPriorityFeePerGas: tip,
});

/** No tip above this is signed, whatever waits at the nonce, and whatever an endpoint asks for. */
export const findTipCap = (market: Fees): bigint =>
  MOST_TIMES_SUGGESTED * max(market.maxPriorityFeePerGas, findBaseFee(market), SMALLEST_LIMIT);

/** The highest tip that is offered by choice. Negative where the base fee alone exceeds the transaction's worth. */
export function findTipLimit(market: Fees, mostWeiPerGas: bigint | undefined): bigint {
  const baseFee = findBaseFee(market);
  if (mostWeiPerGas !== undefined) return min(mostWeiPerGas - baseFee, findTipCap(market));

  return max(MOST_TIMES_SUGGESTED * market.maxPriorityFeePerGas, baseFee, SMALLEST_LIMIT);
}

/**
 * The price at a free nonce; null where the transaction is not worth the base fee. `recentTip` is what the transaction
 * before needed. It counts up to twice the suggestion, so that a slow mempool cannot drive the tip up from one to the next.
 */
export function bidFirst(market: Fees, recentTip: bigint, mostWeiPerGas: bigint | undefined): Fees | null {
  const suggested = market.maxPriorityFeePerGas;
  const wanted = max(suggested, min(recentTip, max(2n * suggested, LEAST_RAISED_TIP)));
  const tip = min(wanted, findTipLimit(market, mostWeiPerGas));

  return tip < 0n ? null : withTip(market, tip);
}

/**
 * The next price of a transaction that was not mined: a third more tip, so twice the suggestion is passed in three steps,
 * and room for the present base fee. Null where the limit allows no replacement.
 */
export function bidAgain(waiting: Fees, market: Fees, mostWeiPerGas: bigint | undefined): Fees | null {
  const least = above(waiting);
  const limit = findTipLimit(market, mostWeiPerGas);
  if (least.maxPriorityFeePerGas > limit) {
    const isLeftBehind = waiting.maxFeePerGas < findBaseFee(market) + market.maxPriorityFeePerGas;
    const mayFollow = isLeftBehind && mostWeiPerGas === undefined;
    return mayFollow ? higher(least, withTip(market, least.maxPriorityFeePerGas)) : null;
  }

  const raised = (4n * waiting.maxPriorityFeePerGas) / 3n + 1n;
  const tip = min(max(raised, market.maxPriorityFeePerGas, findLeastRaise(market)), limit);
  return higher(least, withTip(market, tip));
}

/** Sends at a price. Resolves with null once the endpoint takes it. */
export type Offer = (fees: Fees) => Promise<Refusal | null>;

/** Each doubles at least: a ceiling of 250 times the first is found, and a tip of 4,000 times the least. */
const CEILING_STEPS = 8;
const TIP_STEPS = 12;

export interface Search {
  readonly market: Fees;
  readonly mostWeiPerGas: bigint | undefined;
  /** Whether a transaction of unknown price may be pushed out of its nonce. */
  readonly mayDisplace: boolean;
}

/**
 * Offers one price after another. A tip below the endpoint's minimum is doubled. A transaction of unknown price at the same
 * nonce is outbid first by a higher ceiling, which costs nothing while the base fee stays below it, and then by a higher
 * tip. Resolves with null once a price is taken, or else with the refusal that it could not overcome.
 */
export async function findPrice(first: Fees, offer: Offer, search: Search): Promise<Refusal | null> {
  const { market, mostWeiPerGas, mayDisplace } = search;
  const limit = mostWeiPerGas === undefined ? findTipCap(market) : findTipLimit(market, mostWeiPerGas);
  let fees = first;
  let refusal = await offer(first);

  const climb = async (answer: Refusal, steps: number, raise: (fees: Fees) => Fees): Promise<void> => {
    for (let step = 0; step < steps; step++) {
      const wanted = raise(fees);
      const tip = min(wanted.maxPriorityFeePerGas, limit);
      const next = { ...wanted, maxPriorityFeePerGas: tip };
      if (tip === fees.maxPriorityFeePerGas && raise !== doubleCeiling) return;

      refusal = await offer(next);
      if (refusal === answer || refusal === "too low") fees = next;
      if (refusal !== answer) return;
    }
  };
  const isTooDear = (): boolean => refusal !== null && refusal !== "other";
  const doubleTip = (before: Fees): Fees =>
    higher(before, withTip(market, max(2n * before.maxPriorityFeePerGas, findLeastRaise(market))));

  if (refusal === "tip too low") await climb("tip too low", TIP_STEPS, doubleTip);
  if (refusal !== "too low" || !mayDisplace) return refusal;

  await climb("too low", CEILING_STEPS, doubleCeiling);
  if (isTooDear()) await climb("too low", TIP_STEPS, doubleTip);
  return isTooDear() ? "too low" : refusal;
}

function doubleCeiling(fees: Fees): Fees {
  const more = above(fees);
  return { ...more, maxFeePerGas: 2n * more.maxFeePerGas };
}
