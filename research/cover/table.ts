import { DASH, usd } from "../../scripts/evaluation/cells.ts";
import { blocksOf, blockSums, interval } from "../../scripts/evaluation/metrics/bootstrap.ts";
import { countEpisodes } from "../../scripts/evaluation/sample.ts";
import { pageTable } from "../../scripts/tools/docs/block.ts";
import { sum } from "./offers.ts";
import type { Trade } from "./replay.ts";
import { PRICINGS } from "./settings.ts";

const DRAWS = 2_000;
const HEAD = [
  "priced by",
  "mean quote",
  "sold",
  "refused",
  "void",
  "paid (separate falls)",
  "buyer's gain",
  "above the committee's",
];

const momentsOf = (trades: readonly Trade[]): Float64Array =>
  Float64Array.from(trades, ({ offeredAt }) => offeredAt);

/** The buyer's gain, less that from other trades on the same offers, with 90 % bounds from resampled months. */
function gainWithin(trades: readonly Trade[], others: readonly Trade[] = []): string {
  if (![...trades, ...others].some(({ outcome }) => outcome === "paid")) return "no payout to judge by";

  const gains = trades.map(({ wonUsd }, i) => wonUsd - (others[i]?.wonUsd ?? 0));
  const blocks = blocksOf(momentsOf(trades));
  const sums = [...blockSums(gains, blocks)];
  const resampled = (counts: Float64Array): number => sum(sums.map((gain, i) => gain * (counts[i] ?? 0)));
  const { lo, hi } = interval(sum(gains), blocks, DRAWS, resampled);

  return `${usd(sum(gains))} (${lo === null || hi === null ? "too few weeks for bounds" : `${usd(lo)} to ${usd(hi)}`})`;
}

/** One row for each pool, in USD. */
export function coverTable(trades: readonly Trade[]): string {
  const committee = trades.filter(({ pricing }) => pricing === "committee");

  const rows = PRICINGS.map((pricing) => {
    const own = trades.filter((trade) => trade.pricing === pricing);
    const endedAs = (...outcomes: Trade["outcome"][]): Trade[] =>
      own.filter(({ outcome }) => outcomes.includes(outcome));
    const quotes = own.flatMap(({ premiumUsd }) => premiumUsd ?? []);
    const paid = endedAs("paid");
    const falls = countEpisodes({ moments: momentsOf(paid) }, new Uint8Array(paid.length).fill(1));

    return [
      pricing,
      usd(sum(quotes) / quotes.length),
      endedAs("paid", "expired", "void").length,
      endedAs("refused").length,
      endedAs("void").length,
      paid.length === 0 ? "none" : `${paid.length} (${falls})`,
      gainWithin(own),
      pricing === "committee" ? DASH : gainWithin(own, committee),
    ];
  });

  return pageTable(HEAD, rows);
}
