import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Hex } from "../../committee/lib/hex.ts";
import type { TimelineState } from "../../committee/page/timeline/types.ts";
import type { MarketState } from "../../committee/page/types.ts";
import { markOf } from "../acts.tsx";
import { currentScoreOf, levelOf } from "../at-risk.ts";
import { StackedCharts } from "../chart.tsx";
import type { Mark, Pane } from "../chart.tsx";
import { askSoon, wordsOf } from "../feeds.ts";
import type { Past, Shown } from "../feeds.ts";
import { exactly, price, utc, withNames } from "../format.ts";
import { isDoubted, isScoreInDoubt } from "./doubts.ts";
import type { Moment } from "./levels.ts";
import { formatChance, nameRisk } from "./words.ts";
import { listLtvs } from "./ltvs.ts";
import { Updating } from "./panel-head.tsx";
import type { AssetView, PoolView } from "./pools.ts";
import { PriceDoubt } from "./price-doubt.tsx";

interface Props {
  readonly pool: PoolView;
  /** Undefined for a whole pool. */
  readonly asset: AssetView | undefined;
  /** Those whose scores are drawn. */
  readonly markets: readonly MarketState[];
  readonly moment: Moment;
  readonly shown: Shown;
  readonly newestId: string;
  /** What stands beside the title. */
  readonly children?: ComponentChildren;
}

/** A month of an asset. */
interface Month {
  /** One for each market. */
  readonly pasts: readonly Past[];
  readonly prices: Pick<Past, "times" | "pricesUsd"> | undefined;
  readonly timeline: TimelineState | undefined;
}

const HOUR = 3_600;
const DAY = 24 * HOUR;
const PERIODS = { Day: DAY, Week: 7 * DAY, Month: 30 * DAY };
const MOST_ENTRIES = 2_000;

/** Undefined for a whole pool, and in a recording. */
const findPlace = ({ pool, asset }: Props): Readonly<Record<"pool" | "asset", Hex>> | undefined =>
  pool.address && asset?.address && { pool: pool.address, asset: asset.address };

async function readMonth(props: Props, signal: AbortSignal): Promise<Month> {
  const { markets, shown } = props;
  const reserve = props.asset?.reserve;
  const place = findPlace(props);
  const query = new URLSearchParams(place).toString();
  const from = Math.floor(shown.now) - PERIODS.Month;

  const [pasts, prices, timeline] = await Promise.all([
    Promise.all(markets.map(({ id }) => shown.readPast(id, signal))),
    place && reserve ? askSoon<Past>(`/api/prices?${query}`, signal).catch(() => undefined) : undefined,
    place &&
      askSoon<TimelineState>(`/api/timeline?${query}&from=${from}&limit=${MOST_ENTRIES}`, signal).catch(
        () => undefined,
      ),
  ]);

  return { pasts, prices: reserve ? prices : pasts[0], timeline };
}

/** A committee that has just begun would leave a week nearly empty. */
function choosePeriod(month: Month | string): number {
  const scoresBps = typeof month === "string" ? undefined : month.pasts[0]?.scoresBps;

  return scoresBps?.slice(0, -24).every((bps) => bps === null) ? PERIODS.Day : PERIODS.Week;
}

/** Another asset's month never shows under this one's name, not even while its own is being read. */
function useMonth(props: Props): Month | string {
  const { asset, markets, shown, newestId } = props;
  const [read, setRead] = useState<{ readonly id: string | undefined; readonly month: Month | string }>();

  useEffect(() => {
    const stop = new AbortController();
    const keep = (month: Month | string): void => {
      if (!stop.signal.aborted) setRead({ id: asset?.id, month });
    };

    readMonth(props, stop.signal).then(keep, (error: unknown) => {
      keep(wordsOf(error));
    });

    return () => {
      stop.abort();
    };
  }, [asset?.id, markets[0]?.score?.observedAt, newestId, asset?.reserve?.asset, Math.floor(shown.now / 60)]);

  return read !== undefined && read.id === asset?.id ? read.month : "Reading...";
}

/** Price, risk, LTV and actions on one time axis. */
export function History(props: Props) {
  const { pool, asset, markets, moment, children } = props;
  const [chosen, setPeriod] = useState<number | null>(null);
  const month = useMonth(props);

  const period = chosen ?? choosePeriod(month);
  const isWhole =
    typeof month !== "string" && (findPlace(props) === undefined || month.timeline?.completeSince != null);
  const isInDoubt =
    asset === undefined ||
    isDoubted(pool, asset, moment) ||
    markets.some((market) => isScoreInDoubt(market, pool, asset, moment));

  return (
    <section class="panel history">
      <div class="asset-head">
        <h2>History</h2>
        {children}
        {asset?.reserve !== undefined && pool.lags.totals && <Updating />}
        <div class="periods">
          {Object.entries(PERIODS).map(([name, seconds]) => (
            <button
              key={name}
              type="button"
              class={seconds === period ? undefined : "quiet"}
              aria-pressed={seconds === period}
              onClick={() => {
                setPeriod(seconds);
              }}
            >
              {name}
            </button>
          ))}
        </div>
      </div>
      {typeof month === "string" ? <p>{month}</p> : <Charts {...props} month={month} period={period} />}
      {isInDoubt && <PriceDoubt pool={pool} moment={moment} effect="the latest figures here may be wrong" />}
      {typeof month !== "string" && !isWhole && (
        <p class="doubt">This node has not read all actions, so some may be missing here.</p>
      )}
    </section>
  );
}

/** The full hours of a period, and then its end. A recording has only the hours that were played. */
function listTimes({ state, player }: Shown, period: number): number[] {
  const end = state.block.time;
  if (player !== null)
    return player.run.hours.map(({ hour }) => hour).filter((hour) => hour >= end - period && hour <= end);

  const first = Math.ceil((end - period) / HOUR);

  return [...Array.from({ length: Math.ceil(end / HOUR) - first }, (_, i) => (first + i) * HOUR), end];
}

const formatTick = (value: number): string => value.toLocaleString("en-US", { maximumSignificantDigits: 6 });
const formatPercentTick = (bps: number): string => `${formatTick(bps / 100)}\u00a0%`;

function Charts({
  markets,
  asset,
  shown,
  month,
  period,
}: Props & { readonly month: Month; readonly period: number }) {
  const { pasts, prices, timeline } = month;
  const { ltv = null, priceUsd = null } = asset ?? {};
  const times = listTimes(shown, period);
  const hours = times.slice(0, -1);

  const align = (own: readonly number[] = [], values: readonly (number | null)[] = []): (number | null)[] => {
    const byTime = new Map(own.map((time, i) => [time, values[i]]));
    return hours.map((time) => byTime.get(time) ?? null);
  };
  const drawLevel = (name: string, bps: number | null): Pane["lines"] =>
    bps === null ? [] : [{ name, tone: "level", values: times.map(() => bps) }];

  const panes = markets.map((market, i): Pane => {
    const score = currentScoreOf(market, { ...shown.state, now: shown.now });
    const values = [...align(pasts[i]?.times, pasts[i]?.scoresBps), score?.scoreBps ?? null];

    return {
      lines: [
        { name: nameRisk(market.kind), tone: "first", values },
        ...drawLevel("Alarm level", levelOf(market)),
      ],
      format: (bps) => formatChance(market, bps),
      tick: formatPercentTick,
      includes: [0, 5_00],
    };
  });

  if (priceUsd !== null) {
    const values = [...align(prices?.times, prices?.pricesUsd), priceUsd];
    const includes = [0.98 * priceUsd, 1.02 * priceUsd];
    panes.unshift({
      lines: [{ name: "Price", tone: "first", values }],
      format: price,
      tick: formatTick,
      includes,
    });
  }

  if (ltv !== null && timeline !== undefined) {
    // The steward acts just after the full hour, so each hour shows the LTV at its end.
    const ends = hours.map((hour) => hour + HOUR - 1);
    const values = [...listLtvs(ends, timeline, ltv.nowBps), ltv.nowBps];
    const lines = [
      { name: "LTV", tone: "first", values } as const,
      ...drawLevel("Normal", ltv.calmBps || null),
    ];
    panes.push({
      lines,
      format: exactly,
      tick: formatPercentTick,
      includes: [ltv.calmBps - 2_00],
      isStepped: true,
    });
  }

  const cutAt = timeline?.next === undefined ? undefined : timeline.entries.at(-1)?.time;

  return (
    <>
      <StackedCharts times={times} panes={panes} marks={listMarks({ markets, shown }, timeline)} />
      {cutAt !== undefined && cutAt > shown.now - period && (
        <p class="small soft">
          Only the newest {MOST_ENTRIES.toLocaleString("en-US")} actions are marked, from {utc(cutAt)} on.
        </p>
      )}
    </>
  );
}

function listMarks(
  { markets, shown }: Pick<Props, "markets" | "shown">,
  timeline: TimelineState | undefined,
): Mark[] {
  if (timeline === undefined)
    return shown.state.acts.filter((act) => markets.some(({ id }) => id === act.marketId)).map(markOf);

  return timeline.entries.toReversed().map(({ time, action }) => ({ time, text: withNames(action, {}) }));
}
