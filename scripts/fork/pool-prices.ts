// How the pool's prices follow the feeds, found by trial, and whether the pool has the prices that the fork intends.
import type { PinnedReader } from "../../committee/chain/chain-reader.ts";
import type { Call } from "../../committee/lib/calls.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { ask } from "../../committee/pool/gauge.ts";
import { DevError } from "../local-chain/errors.ts";
import type { Fork } from "./chain.ts";
import { encodePush } from "./feeds.ts";
import type { Asset, Feed, PriceFormula } from "./links.ts";
import type { ForkPool } from "./loans.ts";
import type { ForkMarket } from "./market.ts";

/** A trial raises a feed by this factor. Oracles that compare several sources refuse a larger step. */
const TRIAL_FACTOR = 1.002;
/** A price that changes by less has only gathered interest. */
const SAME_PRICE = 1e-4;
/** A rate gathers interest in a drill's days, and an oracle may cap a stablecoin at its peg. */
const MOST_DEVIATION = 0.02;

/** The pool's price of each asset, after a call that is then taken back. */
export async function readPrices({ found }: ForkPool, at: PinnedReader, before: readonly Call[] = []) {
  const answers = await ask([[...before, ...found.assets.flatMap(({ price }) => price.calls)]], at);

  return new Map(found.assets.map(({ asset, price }) => [asset, price.read(answers)]));
}

/** By token. */
export async function findFormulas(
  fork: Fork,
  pool: ForkPool,
  feeds: readonly Feed[],
): Promise<ReadonlyMap<Hex, PriceFormula>> {
  const { block, at } = await fork.reader.pin();
  const before = await readPrices(pool, at);
  const formulas = new Map(
    [...before].map(([token, start]) => [token, { start, factors: [] as Feed[], divisors: [] as Feed[] }]),
  );

  for (const feed of feeds) {
    const round = { answer: BigInt(Math.round(feed.start * TRIAL_FACTOR)), updatedAt: block.timestamp };
    const after = await readPrices(pool, at, [encodePush(feed.address, [round])]);

    for (const [token, { start, factors, divisors }] of formulas) {
      const price = after.get(token) ?? NaN;
      if (price > start * (1 + SAME_PRICE)) factors.push(feed);
      if (price > 0 && price < start * (1 - SAME_PRICE)) divisors.push(feed);
    }
  }

  return formulas;
}

/** Rejects if the pool no longer prices an asset as it did with the real feeds. */
export function requireSamePrices(
  pool: ForkPool,
  before: ReadonlyMap<Hex, number>,
  after: ReadonlyMap<Hex, number>,
): void {
  for (const { token, name } of pool.known) {
    const price = before.get(token) ?? NaN;
    if (!(price > 0) || Math.abs((after.get(token) ?? NaN) / price - 1) < SAME_PRICE) continue;

    throw new DevError(
      `The pool's oracle asks the feed of ${name} for more than its rounds, so the fork cannot take that feed over. This pool cannot be forked yet.`,
    );
  }
}

/** A sentence for each of these assets whose price in the pool is not what the fork's feeds should give. */
export function listMissedPrices(
  market: ForkMarket,
  assets: readonly Asset[],
  prices: ReadonlyMap<Hex, number>,
): readonly string[] {
  const multiply = (feeds: readonly Feed[]): number =>
    feeds.reduce((product, feed) => (product * Number(market.answerOf(feed))) / feed.start, 1);

  return assets.flatMap(({ symbol, token, formula }) => {
    if (formula === undefined || !(formula.start > 0)) return [];

    const price = prices.get(token) ?? NaN;
    if (!(price > 0)) return `The pool's oracle gave no price of ${symbol}.`;

    // What the fork cannot move may go its own way.
    const ratio = price / ((formula.start * multiply(formula.factors)) / multiply(formula.divisors));
    return formula.factors.length === 0 || Math.abs(ratio - 1) <= MOST_DEVIATION
      ? []
      : `The pool's price of ${symbol} was ${ratio.toFixed(2)} times the intended one.`;
  });
}
