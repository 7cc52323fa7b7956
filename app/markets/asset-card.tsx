import type { MarketState } from "../../committee/page/types.ts";
import { AssetMark } from "../asset-mark.tsx";
import { currentScoreOf, levelOf } from "../at-risk.ts";
import { chanceOf, exactly, percent, price, shortUsd, span } from "../format.ts";
import { isDoubted, isScoreInDoubt } from "./doubts.ts";
import {
  findCautionBps,
  hasAlert,
  isChangeKnown,
  nameStop,
  rateAsset,
  rateMove,
  rateScore,
} from "./levels.ts";
import type { Moment } from "./levels.ts";
import { Updating } from "./panel-head.tsx";
import type { AssetView, PoolView } from "./pools.ts";
import { formatChance, nameRisk } from "./words.ts";

export interface AssetProps {
  readonly pool: PoolView;
  readonly asset: AssetView;
  readonly moment: Moment;
}

export function AssetCard(props: AssetProps) {
  const { pool, asset, moment } = props;
  const [first] = asset.markets;

  return (
    <li class={`card asset ${rateAsset(pool, asset, moment)}`} aria-label={asset.name}>
      <div class="asset-head">
        <h3>
          <a href={`#/markets/${asset.id}`}>
            <AssetMark name={asset.name} />
            {asset.name}
          </a>
        </h3>
        <Price {...props} />
      </div>
      <Badges {...props} />
      {first && asset.trend && <Sparkline market={first} scoresBps={asset.trend.scoresBps} moment={moment} />}
      <Figures {...props} />
      {first && (
        <p class="meaning soft">
          {nameRisk(first.kind)}: the {chanceOf(first, 0)[1]}.
        </p>
      )}
    </li>
  );
}

export function Price({ pool, asset, moment }: AssetProps) {
  const { priceUsd, changeBps } = asset;
  const sign = changeBps === null || Math.abs(changeBps) < 5 ? "" : changeBps < 0 ? "−" : "+";

  return (
    <p class="price">
      {priceUsd === null ? "price unknown" : price(priceUsd)}
      {isDoubted(pool, asset, moment) && " (in doubt)"}
      <b class={rateMove(asset)}>
        {changeBps === null
          ? "change unknown"
          : `${sign}${exactly(Math.abs(changeBps))} ${isChangeKnown(asset) ? "in a day" : "or worse"}`}
      </b>
    </p>
  );
}

export function Badges({ pool, asset, moment }: AssetProps) {
  const stop = nameStop(asset);
  const isAlerted = hasAlert(pool, asset, moment);
  const isLagging = asset.reserve !== undefined && pool.lags.totals;
  if (stop === undefined && !isAlerted && !isLagging) return null;

  return (
    <p>
      {isAlerted && <span class="badge danger">Tripwire alert</span>}
      {stop !== undefined && <span class="badge caution">{stop}</span>}
      {isLagging && <Updating />}
    </p>
  );
}

interface FigureProps {
  readonly name: string;
  readonly value: string;
  readonly note?: string | undefined;
  /** How full its bar is, from 0 to 1. */
  readonly share?: number;
  readonly tone?: string;
  /** Whether it rests on a price that is in doubt. */
  readonly isInDoubt?: boolean;
}

const Figure = ({ name, value, note, share, tone = "first", isInDoubt = false }: FigureProps) => (
  <div class={tone}>
    <dt>{name}</dt>
    <dd>
      <b>{value}</b> {note !== undefined && <span class="soft">{note}</span>}
      {isInDoubt && <span class="caveat">at a price in doubt</span>}
      {share !== undefined && (
        <span class="meter" aria-hidden="true">
          <span style={{ width: `${100 * Math.min(1, share)}%` }} />
        </span>
      )}
    </dd>
  </div>
);

const CAP_NAMES = { supply: "Supply cap", borrow: "Borrow cap", lending: "Lending cap" } as const;

export function Figures({ pool, asset, moment }: AssetProps) {
  const { markets, ltv, reserve } = asset;
  const { suppliedUsd, borrowedUsd, caps } = reserve ?? {};
  const isInDoubt = isDoubted(pool, asset, moment);

  return (
    <dl class="asset-figures">
      {markets.map((market) => (
        <Figure
          key={market.id}
          name={nameRisk(market.kind)}
          tone={rateScore(market, moment)}
          isInDoubt={isScoreInDoubt(market, pool, asset, moment)}
          {...describeScore(market, moment)}
        />
      ))}
      {ltv !== null && (
        <Figure
          name="LTV"
          value={exactly(ltv.nowBps)}
          note={ltv.nowBps === ltv.calmBps ? undefined : `normally ${exactly(ltv.calmBps)}`}
        />
      )}
      {reserve && suppliedUsd !== 0 && (
        <Figure name="Supplied" value={shortUsd(suppliedUsd)} isInDoubt={isInDoubt} />
      )}
      {reserve && borrowedUsd !== 0 && (
        <Figure name="Borrowed" value={shortUsd(borrowedUsd)} isInDoubt={isInDoubt} />
      )}
      {caps?.map(({ kind, usedBps }) => (
        <Figure
          key={kind}
          name={CAP_NAMES[kind]}
          value={percent(usedBps)}
          note="used"
          share={usedBps / 100_00}
        />
      ))}
      {(caps === null || caps?.length === 0) && (
        <Figure name="Caps" value={caps === null ? "unknown" : "none set"} />
      )}
    </dl>
  );
}

function describeScore(market: MarketState, moment: Moment): Pick<FigureProps, "value" | "note"> {
  const score = currentScoreOf(market, moment);
  if (score === null) return { value: market.score === null ? "no score yet" : "outdated" };

  const { bandsBps = [] } = market;
  const band = bandsBps.filter((enterBps) => score.scoreBps + score.spreadBps >= enterBps).length;
  const level = rateScore(market, moment);

  const notes = [
    level === "danger" && "at risk",
    level !== "danger" && band > 0 && `band ${band} of ${bandsBps.length}`,
    level === "caution" && band === 0 && "raised",
    score.status === "degraded" && "unusual inputs",
  ];

  return { value: formatChance(market, score.scoreBps), note: notes.filter(Boolean).join(", ") };
}

interface SparklineProps {
  readonly market: MarketState;
  readonly scoresBps: readonly (number | null)[];
  readonly moment: Moment;
}

/** The least height of the scale, so that the noise of a tiny score looks flat. */
const LEAST_TOP_BPS = 10_00;
const LEAST_HOURS = 6;

/** Up to three days of a score against the steward's bands. The stroke at its end adds the spread, as the steward does. */
function Sparkline({ market, scoresBps: all, moment }: SparklineProps) {
  const scoresBps = all.slice(Math.min(all.findIndex((bps) => bps !== null) - all.length, -LEAST_HOURS));
  const score = currentScoreOf(market, moment);
  const alarmBps = levelOf(market);
  const cautionBps = findCautionBps(market);

  const riskBps = score === null ? 0 : score.scoreBps + score.spreadBps;
  const topBps = 1.2 * Math.max(LEAST_TOP_BPS, alarmBps ?? 0, riskBps, ...scoresBps.map((bps) => bps ?? 0));
  const toY = (bps: number): number => Math.round(96 - (96 * bps) / topBps);

  const end = scoresBps.length - 1;
  const width = 1.03 * Math.max(1, end);
  const line = scoresBps.map((bps, x) =>
    bps === null ? "" : `${scoresBps[x - 1] == null ? "M" : "L"}${x} ${toY(bps)}h0`,
  );

  return (
    <figure class="sparkline">
      <figcaption>
        {nameRisk(market.kind)}, last {span(3_600 * scoresBps.length)}
      </figcaption>
      <svg viewBox={`0 0 ${width} 100`} preserveAspectRatio="none" aria-hidden="true">
        {cautionBps !== undefined && <rect class="caution" width={width} height={toY(cautionBps)} />}
        {alarmBps !== null && <rect class="danger" width={width} height={toY(alarmBps)} />}
        <path class="bands" d={(market.bandsBps ?? []).map((bps) => `M0 ${toY(bps)}H${width}`).join("")} />
        <g class={rateScore(market, moment)}>
          <path d={line.join("")} />
          {score && <path class="spread" d={`M${end} ${toY(score.scoreBps)}V${toY(riskBps)}`} />}
        </g>
      </svg>
    </figure>
  );
}
