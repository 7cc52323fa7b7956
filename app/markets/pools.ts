// Joins what the committee scores with what the pools hold, by pool and by asset.
import type {
  CollateralFigures,
  DashboardState,
  PoolOverview,
  ReserveState,
  Trend,
} from "../../committee/page/dashboard/types.ts";
import type { Restriction, TimelineEntry, TimelineState } from "../../committee/page/timeline/types.ts";
import type { MarketState } from "../../committee/page/types.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { isAddress, withNames } from "../format.ts";

export interface Sources {
  readonly markets: readonly MarketState[];
  readonly now: number;
  /** Null while they are unread, and in a recording. */
  readonly dashboard: DashboardState | null;
  readonly timeline: TimelineState | null;
}

export interface PoolView {
  /** Recordings name no pool. */
  readonly address: Hex | undefined;
  /** Undefined if the node does not read this pool's loans. */
  readonly overview: PoolOverview | undefined;
  readonly assets: readonly AssetView[];
  /** The scores of the pool as a whole. */
  readonly scores: readonly MarketState[];
  /** The newest first, without the settled ones. Null if they are unknown. */
  readonly restrictions: readonly Restriction[] | null;
  /** What the DAO or an admin closed more than a month ago. */
  readonly settled: readonly Restriction[];
  readonly lastAction: TimelineEntry | undefined;
}

export interface AssetView {
  /** What names its page. */
  readonly id: string;
  readonly name: string;
  readonly address: Hex | undefined;
  /** One of each kind, that of the price first. */
  readonly markets: readonly MarketState[];
  /** Of the first market. */
  readonly trend: Trend | undefined;
  readonly reserve: ReserveState | undefined;
  readonly loans: CollateralFigures | undefined;
  readonly priceUsd: number | null;
  /** Within a day. */
  readonly changeBps: number | null;
  /** Whether the first market's feed gives the price that the pool uses. */
  readonly hasOwnFeed: boolean;
  readonly ltv: MarketState["ltv"];
  readonly restrictions: readonly Restriction[];
}

export const KINDS = ["price", "peg", "pool", "liquidity"] as const;

const isOfWholePool = ({ kind, asset, name }: MarketState): boolean =>
  kind === "pool" && asset === undefined && isAddress(name);

export function listPools(sources: Sources): PoolView[] {
  const { markets, dashboard, timeline } = sources;
  const addresses = new Set([
    ...markets.map(({ target }) => target),
    ...(dashboard?.pools ?? []).map(({ pool }) => pool),
  ]);

  return [...addresses].map((address) => {
    const own = markets.filter(({ target }) => target === address);
    const all = timeline?.restrictions
      ?.filter((one) => one.pool === address)
      .sort((a, b) => (b.cause?.time ?? 0) - (a.cause?.time ?? 0));
    const pool = {
      address,
      overview: dashboard?.pools.find((one) => one.pool === address),
      scores: own.filter(isOfWholePool),
      restrictions: all?.filter((one) => !isSettled(one, sources)) ?? null,
      settled: all?.filter((one) => isSettled(one, sources)) ?? [],
      lastAction:
        timeline?.completeSince == null ? undefined : timeline.entries.find((one) => one.pool === address),
    };

    return {
      ...pool,
      assets: listAssets(
        pool,
        own.filter((market) => !isOfWholePool(market)),
        sources,
      ),
    };
  });
}

function listAssets(
  pool: Omit<PoolView, "assets">,
  scored: readonly MarketState[],
  { dashboard }: Sources,
): AssetView[] {
  const reserves = pool.overview?.totals.last?.reserves ?? [];
  const byAsset = Map.groupBy(scored, ({ asset, name }) => asset ?? name);

  return [...new Set([...byAsset.keys(), ...reserves.map(({ asset }) => asset)])].map((key) => {
    const markets = (byAsset.get(key) ?? []).toSorted(
      (a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind),
    );
    const [first] = markets;
    const reserve = reserves.find(({ asset }) => asset === key);
    const address = reserve?.asset ?? first?.asset;
    const trend = first && dashboard?.trends[first.id];
    const poolLtv = reserve?.ltvBps == null ? null : { nowBps: reserve.ltvBps, calmBps: reserve.ltvBps };

    return {
      id: first === undefined ? `${pool.address ?? ""}-${key}` : encodeURIComponent(first.id),
      name: withNames(reserve?.name ?? first?.name ?? key, {}),
      address,
      markets,
      trend,
      reserve,
      loans: address && pool.overview?.loans.last?.collaterals[address],
      ...findPrice(first, trend, reserve),
      ltv: markets.find(({ ltv }) => ltv !== null)?.ltv ?? poolLtv,
      restrictions: [...(pool.restrictions ?? []), ...pool.settled].filter(
        ({ asset }) => asset === address || asset === pool.address,
      ),
    };
  });
}

/** A market's feed that is further from the pool's price stands in for another asset, as ether's does for staked ether. */
const FEED_TOLERANCE = 0.02;

function findPrice(
  market: MarketState | undefined,
  trend: Trend | undefined,
  reserve: ReserveState | undefined,
): Pick<AssetView, "priceUsd" | "changeBps" | "hasOwnFeed"> {
  const ofPool = {
    priceUsd: reserve?.priceUsd ?? null,
    changeBps: reserve?.changeBps ?? null,
    hasOwnFeed: false,
  };
  if (market?.kind !== "price" || market.priceUsd === null) return ofPool;

  const { priceUsd } = market;
  if (reserve !== undefined && Math.abs((reserve.priceUsd ?? 0) / priceUsd - 1) > FEED_TOLERANCE)
    return ofPool;

  const dayAgoUsd = trend?.dayAgoUsd ?? null;
  const changeBps =
    dayAgoUsd === null
      ? null
      : Math.min(Math.round(100_00 * (priceUsd / dayAgoUsd - 1)), ofPool.changeBps ?? Infinity);

  return { priceUsd, changeBps, hasOwnFeed: true };
}

const MONTH_S = 30 * 86_400;

/** Real pools keep retired assets closed for years. A pause, and whatever Breakwater did, stay news until they end. */
function isSettled({ kind, cause }: Restriction, { timeline, now }: Sources): boolean {
  const isByBreakwater = cause !== null && cause.by !== "dao" && cause.by !== "admin";
  if (kind === "paused" || isByBreakwater) return false;

  return now - (cause?.time ?? timeline?.completeSince ?? now) > MONTH_S;
}
