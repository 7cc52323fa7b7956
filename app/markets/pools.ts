// Joins what the committee scores with what the pools hold, by pool and by asset.
import type {
  CollateralFigures,
  DashboardState,
  PoolOverview,
  ReserveState,
  Trend,
} from "../../committee/page/dashboard/types.ts";
import type {
  PoolLosses,
  Restriction,
  TimelineEntry,
  TimelineState,
} from "../../committee/page/timeline/types.ts";
import type { MarketState } from "../../committee/page/types.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { isAddress, withNames } from "../format.ts";
import type { HourLine } from "../run.ts";
import { findLags } from "./lags.ts";
import type { Lags } from "./lags.ts";

export interface Sources {
  readonly markets: readonly MarketState[];
  readonly now: number;
  /** Null while they are unread, and in a recording. */
  readonly dashboard: DashboardState | null;
  readonly timeline: TimelineState | null;
  /** The hour that a recording shows. */
  readonly recorded?: Pick<HourLine, "guarded" | "control"> | undefined;
}

export interface PoolView extends Pick<Sources, "recorded"> {
  /** A recording has none. */
  readonly address: Hex | undefined;
  /** Undefined if the node does not read this pool's loans. */
  readonly overview: PoolOverview | undefined;
  readonly assets: readonly AssetView[];
  /** The scores of the pool as a whole. */
  readonly scores: readonly MarketState[];
  /** The newest first, without the settled ones. Null if they are unknown. */
  readonly restrictions: readonly Restriction[] | null;
  /** Those that are older than a month, on assets that no longer matter. */
  readonly settled: readonly Restriction[];
  readonly lastAction: TimelineEntry | undefined;
  /** Undefined if they are unknown. */
  readonly losses: PoolLosses | undefined;
  /** Whether the timeline answers, but has not read the last day's write-offs. */
  readonly awaitsLosses: boolean;
  /** The DAO's rewards and treasury, which count for each of its pools. */
  readonly funds: TimelineState["funds"];
  readonly lags: Lags;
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
  readonly ltv: MarketState["ltv"];
  readonly restrictions: readonly Restriction[];
}

export const KINDS = ["price", "peg", "pool", "liquidity"] as const;

const isOfWholePool = ({ kind, asset, name }: MarketState): boolean =>
  kind === "pool" && asset === undefined && isAddress(name);

export function listPools(sources: Sources): PoolView[] {
  const { markets, dashboard, timeline, recorded } = sources;
  const addresses = new Set([
    ...markets.map(({ target }) => target),
    ...(dashboard?.pools ?? []).map(({ pool }) => pool),
  ]);

  return [...addresses].map((address) => {
    const own = markets.filter(({ target }) => target === address);
    const overview = dashboard?.pools.find((one) => one.pool === address);
    const all = timeline?.restrictions
      ?.filter((one) => one.pool === address)
      .sort((a, b) => (b.cause?.time ?? 0) - (a.cause?.time ?? 0));
    const pool = {
      address,
      overview,
      scores: own.filter(isOfWholePool),
      restrictions: all?.filter((one) => !isSettled(one, overview, sources)) ?? null,
      settled: all?.filter((one) => isSettled(one, overview, sources)) ?? [],
      lastAction:
        timeline?.completeSince == null
          ? undefined
          : timeline.entries.find(({ pool, by }) => pool === address && by !== "liquidator" && by !== "pool"),
      losses: timeline?.losses?.find((one) => one.pool === address),
      awaitsLosses: timeline !== null && (timeline.losses?.some(({ hasWholeDay }) => !hasWholeDay) ?? true),
      funds: timeline?.funds,
      lags: findLags(overview, timeline, own),
      recorded,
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

/** A market's feed stands in only where the node does not read the pool. */
function findPrice(
  market: MarketState | undefined,
  trend: Trend | undefined,
  reserve: ReserveState | undefined,
): Pick<AssetView, "priceUsd" | "changeBps"> {
  if (reserve !== undefined) return { priceUsd: reserve.priceUsd, changeBps: reserve.changeBps };

  const priceUsd = market?.kind === "price" ? market.priceUsd : null;
  const dayAgoUsd = trend?.dayAgoUsd ?? null;

  return {
    priceUsd,
    changeBps:
      priceUsd === null || dayAgoUsd === null ? null : Math.round(100_00 * (priceUsd / dayAgoUsd - 1)),
  };
}

/** A share of the pool's debt. */
export const NOTABLE_DEBT = 0.01;
const MONTH_S = 30 * 86_400;

type Assets = readonly { readonly address: Hex | undefined }[];

/** Whether some dollars of these assets together are a notable share of the pool's debt. If that is unknown, they are. */
function isNotable(
  assets: Assets,
  overview: PoolOverview | undefined,
  weigh: (reserve: ReserveState) => number | null,
): boolean {
  const stakes = assets.map(({ address }) => {
    const reserve = overview?.totals.last?.reserves.find(({ asset }) => asset === address);
    return (reserve && overview?.loans.last && weigh(reserve)) ?? Infinity;
  });

  return stakes.reduce((sum, usd) => sum + usd, 0) > NOTABLE_DEBT * (overview?.loans.last?.debtUsd ?? 0);
}

/** A fall matters by the debt that the assets back. */
export const backsMuch = (assets: Assets, { overview }: Pick<PoolView, "overview">): boolean =>
  isNotable(assets, overview, ({ asset }) => overview?.loans.last?.collaterals[asset]?.backedUsd ?? 0);

/** A depeg or a stop matters to lenders too. */
export const holdsMuch = (assets: Assets, pool: Pick<PoolView, "overview">): boolean =>
  backsMuch(assets, pool) || isNotable(assets, pool.overview, ({ suppliedUsd }) => suppliedUsd);

/** Real pools keep retired assets closed for years. */
const isSettled = (
  { asset, cause }: Restriction,
  overview: PoolOverview | undefined,
  { timeline, now }: Sources,
): boolean =>
  now - (cause?.time ?? timeline?.completeSince ?? now) > MONTH_S &&
  !holdsMuch([{ address: asset }], { overview });
