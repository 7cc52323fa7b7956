// Which hours of which assets a model is judged on.
import { namesTrainingDates } from "../../committee/scoring/inference/manifest.ts";
import { JUDGED_EVERY_HOURS } from "../evaluation/compare.ts";
import { refuse } from "../evaluation/errors.ts";
import { inSeconds } from "../evaluation/forecast/crises.ts";
import { historyOf } from "../evaluation/forecast/history.ts";
import type { ForecastManifest } from "../evaluation/forecast/manifest.ts";
import { usableRows } from "../evaluation/forecast/rows.ts";
import { narrowed, placesWhere, sampleOf } from "../evaluation/sample.ts";
import type { Sample } from "../evaluation/sample.ts";
import type { HourlyCloses } from "../market-data/hour-grid.ts";
import { MARKET_ASSETS } from "../market-data/panel.ts";
import { createRandom } from "../simulation/random.ts";

export interface HourRequest {
  /** Where the prices were read. */
  readonly prices: string;
  /** All assets if it is empty. */
  readonly asset: readonly string[];
  readonly from: number;
  readonly to: number;
}

export interface Hours {
  readonly sample: Sample;
  /** Of a made-up stablecoin. They count in no score. */
  readonly steady: Sample;
  readonly notices: readonly string[];
}

/** A range may include its last day, and the outcomes of its rows reach three days further. */
const EMBARGO_S = 4 * 86_400;
const STEADY = "a steady dollar";
/** About the hourly noise of USDC on an exchange. */
const STEADY_NOISE = 0.0004;

export const toDay = (moment: number): string => new Date(moment * 1_000).toISOString().slice(0, 10);

/** The hours that were judged, in days. */
export const countDays = ({ moments }: Pick<Sample, "moments">): number =>
  Math.floor((new Set(moments).size * JUDGED_EVERY_HOURS) / 24);

function chooseAssets({ closes }: HourlyCloses, { prices, asset }: HourRequest): string[] {
  const priced = [...closes.keys()].filter((symbol) => closes.get(symbol)?.some((close) => close !== null));

  const absent = MARKET_ASSETS.filter((symbol) => !priced.includes(symbol));
  if (absent.length > 0)
    refuse(
      `${prices} has no prices of ${absent.join(" or ")}, and every model reads both BTC and ETH: put an export of each into one folder, and name that.`,
    );

  const named = asset.map(
    (wanted) =>
      priced.find((symbol) => symbol.toUpperCase() === wanted.toUpperCase()) ??
      refuse(`${prices} has no prices of ${wanted}: give --asset one of ${priced.join(", ")}.`),
  );
  return named.length > 0 ? named : priced;
}

function listSeenRanges({ id, trained }: ForecastManifest): { from: number; to: number }[] {
  const ranges: readonly { from: number; to: number }[] = namesTrainingDates(trained)
    ? [trained.range, ...trained.calibration].map(inSeconds)
    : [];
  if (ranges.some(({ from, to }) => from > to))
    refuse(`A range under "trained" in the manifest of ${id} ends before it begins: correct it.`);

  return ranges.map(({ from, to }) => ({ from: from - EMBARGO_S, to: to + EMBARGO_S }));
}

/** Prices may be long enough, and still lack too many hours in between. */
function describeGaps(closes: HourlyCloses["closes"]): string {
  const gaps = [...closes].flatMap(([symbol, own]) => {
    const between = own.slice(own.findIndex(Boolean), own.findLastIndex(Boolean));
    const missing = between.filter((close) => close === null).length;

    return missing === 0
      ? []
      : ` ${symbol} has gaps: ${missing} of its ${between.length + 1} hours have no price.`;
  });

  return gaps.join("");
}

/** Leaves out the training dates of all these models, because a rival that has seen the answers is no fair one either. */
export function chooseHours(
  prices: HourlyCloses,
  manifests: readonly ForecastManifest[],
  request: HourRequest,
): Hours {
  const assets = chooseAssets(prices, request);
  const random = createRandom(1);
  const closes = new Map(
    [...prices.closes].filter(([symbol]) => [...MARKET_ASSETS, ...assets].includes(symbol)),
  );
  closes.set(
    STEADY,
    Array.from({ length: prices.hours }, () => 1 + STEADY_NOISE * (random.uniform() - 0.5)),
  );

  const history = historyOf({ ...prices, closes });
  const findRows = (symbols: readonly string[], every: number): Sample =>
    sampleOf(history, usableRows(history, manifests, { ...request, assets: symbols, every }));

  const usable = findRows(assets, JUDGED_EVERY_HOURS);
  if (usable.rows.length === 0)
    refuse(
      `No verdict: no chosen hour of ${request.prices} has 41 days of hourly prices before it, and a full day after it.${describeGaps(closes)} Add prices, or widen --from and --to.`,
    );

  const seen = manifests.flatMap(listSeenRanges);
  const isUnseen = (moment = NaN): boolean => seen.every(({ from, to }) => moment < from || moment >= to);
  const sample = narrowed(
    usable,
    placesWhere(usable.rows.length, (row) => isUnseen(usable.moments[row])),
  );
  if (sample.rows.length === 0)
    refuse(
      `No verdict: the model or its rivals were trained on all of these hours. Add prices after ${toDay(Math.max(...seen.map(({ to }) => to)))}.`,
    );

  const seenDays = countDays(usable) - countDays(sample);
  const unjudged = assets.filter(
    (symbol) => !sample.rows.asset.includes(history.assets.findIndex((one) => one.symbol === symbol)),
  );
  const notices = [
    ...history.notices,
    ...(seenDays > 0
      ? [`${seenDays} days are left out, because the model or its rivals were trained on them.`]
      : []),
    ...(unjudged.length > 0 ? [`No hour of ${unjudged.join(", ")} could be judged.`] : []),
  ];

  return { sample, steady: findRows([STEADY], 24), notices };
}
