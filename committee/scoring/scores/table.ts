import type { ExplanationContext } from "../explain/explain.ts";
import type { Hex } from "../../lib/hex.ts";
import { MARKET_KIND } from "../../chain/roster.ts";
import type { Market } from "../../chain/roster.ts";
import { collateralScore } from "./collateral.ts";
import type { Explained, MarketEvent, Reads, ScoreKind, Sources } from "./kind.ts";
import { liquidityScore } from "./liquidity.ts";
import { pegScore } from "./peg.ts";
import { poolScore } from "./pool.ts";

/** Every kind of market that nodes score, by its number on chain. A new kind is one module and one row. */
export const SCORE_KINDS: ReadonlyMap<number, ScoreKind> = new Map([
  [MARKET_KIND.Collateral, collateralScore],
  [MARKET_KIND.Pool, poolScore],
  [MARKET_KIND.Peg, pegScore],
  [MARKET_KIND.Liquidity, liquidityScore],
]);

const nameOf = (kind: number): string =>
  Object.entries(MARKET_KIND).find(([, number]) => number === kind)?.[0] ?? String(kind);

/** Why no module scores an event; null where one does. */
export function whyUnsupported({
  kind,
  horizonSeconds,
  thresholdBps,
}: Pick<MarketEvent, "kind" | "horizonSeconds"> & Partial<MarketEvent>): string | null {
  const { horizons, thresholdsBps } = SCORE_KINDS.get(kind) ?? {};
  const [least, most] = thresholdsBps?.(horizonSeconds) ?? [0, Infinity];
  if (horizons === undefined)
    return `nodes score markets of the kinds ${[...SCORE_KINDS.keys()].map(nameOf).join(", ")}, not ${nameOf(kind)}`;
  const [scored, hours] = [`nodes score markets of the kind ${nameOf(kind)}`, horizonSeconds / 3_600];
  if (!horizons.includes(horizonSeconds))
    return `${scored} over ${horizons.map((seconds) => seconds / 3_600).join(" or ")} hours, not ${hours}`;
  if (thresholdBps === undefined || (thresholdBps >= least && thresholdBps <= most)) return null;
  return `${scored} over ${hours} hours at thresholds of ${least} to ${most} bps, not ${thresholdBps}`;
}

/** The markets that can be scored, by their module, in the order of the table. */
export const byKind = (markets: readonly Market[]): readonly (readonly [ScoreKind, readonly Market[]])[] =>
  [...SCORE_KINDS].map(([number, kind]) => [
    kind,
    markets.filter((market) => market.kind === number && whyUnsupported(market) === null),
  ]);

/** What a snapshot must hold for these markets. */
export function readsOf(markets: readonly Market[], sources: Sources): Required<Reads> {
  const all = byKind(markets).flatMap(([kind, own]) => own.map((market) => kind.reads(market, sources)));
  const distinct = (what: Exclude<keyof Reads, "reserves">): Hex[] => [
    ...new Set(all.flatMap((reads) => reads[what])),
  ];
  return {
    feeds: distinct("feeds"),
    optionalFeeds: distinct("optionalFeeds"),
    pools: distinct("pools"),
    reserves: all.flatMap(({ reserves = [] }) => reserves),
  };
}

/** The module that made an explanation; none for an abstention. */
export const kindOf = (explained: Explained): ScoreKind | undefined =>
  [...SCORE_KINDS.values()].find((kind) => kind.reasonsOf(explained) !== null);

/** The leaves of the root that a member signs, in the order of the markets. An abstention has none. */
export const leavesOf = (
  markets: readonly (Explained & { readonly marketId: Hex })[],
  signer: Omit<ExplanationContext, "marketId">,
): Hex[] => markets.flatMap((one) => kindOf(one)?.leafOf({ ...signer, marketId: one.marketId }, one) ?? []);
