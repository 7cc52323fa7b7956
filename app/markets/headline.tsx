// A pool's verdict, as every tab shows it.
import type { ComponentChildren } from "preact";
import type { DashboardState } from "../../committee/page/dashboard/types.ts";
import type { TimelineState } from "../../committee/page/timeline/types.ts";
import type { MarketState } from "../../committee/page/types.ts";
import { Fold } from "../chart.tsx";
import { isOutdated, useRoute } from "../feeds.ts";
import type { Player, Shown } from "../feeds.ts";
import { count, withNames } from "../format.ts";
import { pastOf } from "../run.ts";
import { compareLevels } from "./levels.ts";
import { listPools } from "./pools.ts";
import type { PoolView, Sources } from "./pools.ts";
import { judgePool } from "./verdict.ts";
import type { Situation, Verdict } from "./verdict.ts";
import { summarizeRestrictions } from "./words.ts";

export interface Pools {
  readonly pools: readonly PoolView[];
  readonly situation: Situation;
  /** Of the timeline's entries. */
  readonly newestId: string;
  readonly funds: TimelineState["funds"];
  readonly isLoading: boolean;
}

type Props = Shown & { readonly children: (pools: Pools) => ComponentChildren };

function toPools(shown: Shown, sources: Pick<Sources, "dashboard" | "timeline">, isLoading = false): Pools {
  const { state, now, player } = shown;

  return {
    pools: listPools({ ...sources, markets: state.markets, now, recorded: player?.run.hours[player.at] }),
    situation: { ...state, now, isOutdated: isOutdated(shown), isRecording: player !== null },
    newestId: sources.timeline?.entries[0]?.id ?? "",
    funds: sources.timeline?.funds,
    isLoading,
  };
}

export const WithPools = (props: Props) =>
  props.player === null ? (
    <WithNodePools {...props} />
  ) : (
    <>
      {props.children(
        toPools(props, { dashboard: recallTrends(props.player, props.state.markets), timeline: null }),
      )}
    </>
  );

/** The last figures stay when a route fails, because they carry their time. Restrictions do not, so they become unknown. */
function WithNodePools(props: Props) {
  const dashboard = useRoute<DashboardState>("/api/dashboard");
  const timeline = useRoute<TimelineState>("/api/timeline");
  const isLoading = [dashboard, timeline].some(({ answer, trouble }) => answer === null && trouble === null);
  const sources = {
    dashboard: dashboard.answer,
    timeline: timeline.trouble === null ? timeline.answer : null,
  };

  return <>{props.children(toPools(props, sources, isLoading))}</>;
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

export const namePool = ({ overview, address, recorded }: PoolView): string =>
  recorded !== undefined
    ? "The simulated Aave pool"
    : withNames(`${overview?.title ?? "Pool"} ${address ?? ""}`, {});

const SIGNS = { danger: "■", unknown: "?", caution: "▲", calm: "○" } as const;
/** More would push the dollars off a phone's first screen. */
const FIRST_FINDINGS = 2;

export function Headline({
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
      <p>
        {Object.values(pool.lags).includes(true) && <b>Being updated: </b>}
        {findings.slice(0, FIRST_FINDINGS).join(" ")}
      </p>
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

/** For whoever came for the votes. */
export const Verdicts = (shown: Shown) => (
  <WithPools {...shown}>
    {({ pools, situation, isLoading }) =>
      !isLoading && (
        <div class="verdicts">
          {pools
            .map((pool) => ({ pool, ...judgePool(pool, situation) }))
            .sort((a, b) => compareLevels(a.level, b.level))
            .map((one) => (
              <Headline key={one.pool.address} {...one} name={pools.length > 1 ? namePool(one.pool) : null} />
            ))}
          <a href="#/markets">All markets</a>
        </div>
      )
    }
  </WithPools>
);
