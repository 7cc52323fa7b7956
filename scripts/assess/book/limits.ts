import { getHeapStatistics } from "node:v8";
import { MarketDataError } from "../../market-data/errors.ts";
import { MAX_MIB } from "../../market-data/file.ts";
import { AssessError } from "../../live-pool/errors.ts";
import { count } from "../../report/words.ts";

/** Of all pools together. The simulated days have a column for each asset, and all reports are held until the last is made. */
export const MOST_ASSETS = 2_000;

/** Node counts this part of its heap, which holds nothing for long, on top of `--max-old-space-size`. */
const YOUNG_MIB = 192;
/** For the program, the reports and garbage. */
const BASE_MIB = 112;
/** The worst case is a loan for each balance, with the longest names, copied for two shocks. */
const BALANCES_A_MIB = 1_000;

/** How many collaterals and debts this process can assess. */
export function mostBalances(): number {
  const heapMib = Math.round(getHeapStatistics().heap_size_limit / 2 ** 20);
  return BALANCES_A_MIB * Math.max(heapMib - YOUNG_MIB - BASE_MIB, 10);
}

const SMALLER = "leave out accounts without debt and the smallest loans";

export const tooManyBalances = (path: string, most: number): AssessError =>
  new AssessError(
    `${path} has more than ${count(most)} balances, the most that fit into Node's memory here: name one pool with --pool, ` +
      `${SMALLER}, or give Node more with NODE_OPTIONS=--max-old-space-size=8192.`,
  );

export const tooManyAssets = (path: string): AssessError =>
  new AssessError(
    `${path} has more than ${count(MOST_ASSETS)} assets, counted in each of its pools: name one pool with --pool, ` +
      'call the column "market" to assess the pools together, or check that the assets are symbols.',
  );

/** The reader of files advises on prices. */
export function withAdviceForBooks(path: string, error: unknown): unknown {
  if (!(error instanceof MarketDataError) || error.code !== "DATA_TOO_LARGE") return error;
  return new AssessError(
    `${path} holds more than ${MAX_MIB} MiB of text, the most that a book may: give each pool a file, delete columns that are not read, or ${SMALLER}.`,
    error,
  );
}
