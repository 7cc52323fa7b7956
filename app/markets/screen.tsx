import type { DashboardState } from "../../committee/page/dashboard/types.ts";
import type { TimelineState } from "../../committee/page/timeline/types.ts";
import type { MarketState } from "../../committee/page/types.ts";
import { Acts } from "../acts.tsx";
import { Fold } from "../chart.tsx";
import { isOutdated, useRoute, useTitle } from "../feeds.ts";
import type { Player, Shown } from "../feeds.ts";
import { count, withNames } from "../format.ts";
import { pastOf } from "../run.ts";
import { Terms } from "../terms.tsx";
import { Timeline } from "../timeline.tsx";
import { AssetCard } from "./asset-card.tsx";
import { AssetPage, PoolScoresPage } from "./asset-page.tsx";
import { compareLevels, rateAsset } from "./levels.ts";
import { KINDS, listPools } from "./pools.ts";
import type { PoolView, Sources } from "./pools.ts";
import { Restrictions } from "./restrictions.tsx";
import { StoppedLoans } from "./score.tsx";
import { Stake } from "./stake.tsx";
import { judgePool } from "./verdict.ts";
import type { Situation, Verdict } from "./verdict.ts";
import { nameRisk, summarizeRestrictions } from "./words.ts";

type Props = Shown & { readonly id: string };

export const Markets = (props: Props) =>
  props.player === null ? (
    <NodeMarkets {...props} />
  ) : (
    <Screen
      {...props}
      dashboard={recallTrends(props.player, props.state.markets)}
      timeline={null}
      isLoading={false}
    />
  );

/** The last figures stay when a route fails, because they carry their time. Restrictions do not, so they become unknown. */
function NodeMarkets(props: Props) {
  const dashboard = useRoute<DashboardState>("/api/dashboard");
  const timeline = useRoute<TimelineState>("/api/timeline");
  const isLoading = [dashboard, timeline].some(({ answer, trouble }) => answer === null && trouble === null);

  return (
    <Screen
      {...props}
      dashboard={dashboard.answer}
      timeline={timeline.trouble === null ? timeline.answer : null}
      isLoading={isLoading}
    />
  );
}

const HOUR = 3_600;
const TREND_HOURS = 72;

/** A run skips quiet hours, so each hour takes the last round before it. */
function recallTrends({ run, at }: Player, markets: readonly MarketState[]): DashboardState {
  const now = run.hours[at]?.hour ?? 0;

  const trends = markets.map(({ id }) => {
    const { times, scoresBps, pricesUsd } = pastOf(id, run, at);
    const findRound = (hoursAgo: number): number =>
      times.findLastIndex((time) => time <= now - hoursAgo * HOUR);
    const hourly = Array.from(
      { length: TREND_HOURS },
      (_, i) => scoresBps[findRound(TREND_HOURS - 1 - i)] ?? null,
    );

    // On a run's first day, the change counts from its start.
    return [id, { scoresBps: hourly, dayAgoUsd: pricesUsd[Math.max(0, findRound(24))] ?? null }] as const;
  });

  return { pools: [], trends: Object.fromEntries(trends) };
}

function Screen({
  id,
  dashboard,
  timeline,
  isLoading,
  ...shown
}: Props & Omit<Sources, "markets" | "now"> & { readonly isLoading: boolean }) {
  const { state, now, player } = shown;
  const situation = { ...state, now, isOutdated: isOutdated(shown), isRecording: player !== null };
  const pools = listPools({ markets: state.markets, dashboard, timeline, now });
  const newestId = timeline?.entries[0]?.id ?? "";

  const isNamed = (market: MarketState): boolean => encodeURIComponent(market.id) === id;
  const whole = pools.find(({ scores }) => scores.some(isNamed));
  const opened = pools
    .flatMap((pool) => pool.assets.map((asset) => ({ pool, asset })))
    .find(({ asset }) => asset.id === id || asset.markets.some(isNamed));
  useTitle(opened?.asset.name ?? (whole ? "The pool's loss risk" : "Markets"));

  if (isLoading) return <h1>Reading the pool...</h1>;
  if (opened) return <AssetPage key={id} {...opened} moment={situation} shown={shown} newestId={newestId} />;
  if (whole) return <PoolScoresPage pool={whole} shown={shown} />;

  const judged = pools.map((pool) => ({ pool, verdict: judgePool(pool, situation) }));
  const assets = pools
    .flatMap((pool) => pool.assets)
    .flatMap(({ address, name }) => (address ? { asset: address, name } : []));

  return (
    <>
      <h1 class="unseen">Markets</h1>
      {pools.length === 0 && <p class="doubt">This node could not say which pools it watches.</p>}
      {judged
        .sort((a, b) => compareLevels(a.verdict.level, b.verdict.level))
        .map((one) => (
          <Pool
            key={one.pool.address}
            {...one}
            situation={situation}
            chainId={state.chainId}
            isNamed={pools.length > 1}
          />
        ))}
      <Glossary {...state} />
      {player === null ? (
        <Timeline
          chainId={state.chainId}
          assets={[...new Map(assets.map((one) => [one.asset, one])).values()]}
          newestId={newestId}
        />
      ) : (
        <Acts {...state} />
      )}
    </>
  );
}

interface PoolProps {
  readonly pool: PoolView;
  readonly verdict: Verdict;
  readonly situation: Situation;
  readonly chainId: number;
  readonly isNamed: boolean;
}

function Pool({ pool, verdict, situation, chainId, isNamed }: PoolProps) {
  const { overview, address = "" } = pool;
  const assets = pool.assets
    .map((asset) => ({ asset, level: rateAsset(pool, asset, situation) }))
    .sort(
      (a, b) =>
        compareLevels(a.level, b.level) || (b.asset.loans?.backedUsd ?? 0) - (a.asset.loans?.backedUsd ?? 0),
    );

  return (
    <div class="pool">
      <Headline
        {...verdict}
        name={isNamed ? withNames(`${overview?.title ?? "Pool"} ${address}`, {}) : null}
        pool={pool}
      />
      {!situation.isRecording && (
        <div class="pair">
          {overview && <Stake pool={pool} overview={overview} moment={situation} />}
          <Restrictions
            {...pool}
            lacksSteward={pool.assets.every(({ markets }) =>
              markets.every(({ tightensFromBps }) => tightensFromBps === null),
            )}
            chainId={chainId}
            now={situation.now}
          />
        </div>
      )}
      <StoppedLoans markets={pool.assets.flatMap(({ markets }) => markets)} />
      <ul class="assets">
        {assets.map(({ asset }) => (
          <AssetCard key={asset.id} pool={pool} asset={asset} moment={situation} />
        ))}
      </ul>
    </div>
  );
}

const SIGNS = { danger: "■", unknown: "?", caution: "▲", calm: "○" } as const;
/** More would push the dollars off a phone's first screen. */
const FIRST_FINDINGS = 2;

function Headline({
  level,
  title,
  findings,
  name,
  pool,
}: Verdict & { readonly name: string | null; readonly pool: PoolView }) {
  const more = findings.slice(FIRST_FINDINGS);

  return (
    <section class={`headline ${level}`}>
      {name !== null && <p class="small">{name}</p>}
      <h2>
        <span aria-hidden="true">{SIGNS[level]}</span> {title}
      </h2>
      <p>{findings.slice(0, FIRST_FINDINGS).join(" ")}</p>
      {more.length > 0 && (
        <Fold title={count(more.length, "more finding")}>{() => <p>{more.join(" ")}</p>}</Fold>
      )}
      <ul class="chips" aria-label="Restrictions in short">
        {summarizeRestrictions(pool).map((words) => (
          <li key={words}>{withNames(words, {})}</li>
        ))}
      </ul>
    </section>
  );
}

const MEANINGS = {
  price: "the chance that an asset's price falls. Its page says by how much, and how soon.",
  pool: "the chance that a lending pool loses money on its loans, or on those against one asset. It depends on how close they are to liquidation, and includes what was lost within the last day.",
  peg: "the chance that a pegged price falls from where it is now. A low one does not say that the peg holds.",
  liquidity: "the chance that so much of a reserve is lent out that lenders cannot withdraw.",
} as const;

const Glossary = ({ markets, committee }: Shown["state"]) => (
  <section>
    <ul class="terms">
      {KINDS.filter((kind) => markets.some((market) => market.kind === kind)).map((kind) => (
        <li key={kind}>
          <dfn>{nameRisk(kind)}</dfn>: {MEANINGS[kind]}
        </li>
      ))}
      {markets.length > 0 && (
        <li>
          <dfn>Score</dfn>: each risk is the median of {committee.members} nodes, of which {committee.needed}{" "}
          must answer. Open an asset for its last days.
        </li>
      )}
      {markets.some(({ tightensFromBps }) => tightensFromBps !== null) && (
        <li>
          <dfn>Band</dfn>: with each band that the score and the nodes' spread reach, new loans get smaller;
          that does not protect old ones. The last band, the alarm level, is red, and the one before it is
          amber.
        </li>
      )}
    </ul>
    <Terms of={["LTV"]} />
  </section>
);
