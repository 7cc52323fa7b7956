import type { Hex } from "../lib/hex.ts";
import type { HistoryState, MarketState, OutcomesState, SkillState } from "./types.ts";

/** What each member said, and with which model. */
type Said = readonly (MarketState["members"][number] & { readonly modelHash?: Hex })[];

/** What a market's scores said, and what its price did. */
export type Past = Omit<HistoryState, "marketId"> &
  Pick<MarketState, "fallBps" | "horizonSeconds"> & {
    /** What each member said in an hour, as far as that is known. */
    readonly saidAt?: (time: number) => Said;
  };

interface Judged {
  /** Its place in the list of markets. */
  readonly market: number;
  readonly time: number;
  readonly scoreBps: number;
  readonly fell: boolean;
  readonly said: Said;
}

const TENTH_BPS = 1_000;
const HOUR = 3_600;
const DAY = 86_400;
/** So many bars fit a phone. */
const MOST_PERIODS = 48;

/** Compares forecasts with what came of them. */
export function outcomesOf(markets: readonly Past[]): OutcomesState {
  const judged = markets.flatMap(judge);
  const tenths = Map.groupBy(judged, ({ scoreBps }) => Math.min(9, Math.floor(scoreBps / TENTH_BPS)));
  const own = judged.flatMap(({ market, said, fell }) =>
    said.flatMap(({ scoreBps, ...who }) => (scoreBps === null ? [] : { ...who, market, scoreBps, fell })),
  );
  const members = [...Map.groupBy(own, ({ member }) => member)]
    .sort(([a], [b]) => a - b)
    .map(([member, all]) => {
      const modelHashes = [...new Set(all.flatMap(({ modelHash }) => modelHash ?? []))];
      return { member, ...skillOf(all), ...(modelHashes.length > 0 && { modelHashes }) };
    });
  return {
    ...(judged.length === 0 ? {} : { skill: skillOf(judged), members, course: traceCourse(judged) }),
    days: new Set(judged.map(({ time }) => Math.floor(time / DAY))).size,
    bins: [...tenths]
      .sort(([a], [b]) => a - b)
      .map(([tenth, all]) => ({
        fromBps: tenth * TENTH_BPS,
        toBps: (tenth + 1) * TENTH_BPS,
        ...tally(all),
      })),
  };
}

const tally = (all: readonly Judged[]): Record<"forecasts" | "fell" | "meanBps", number> => ({
  forecasts: all.length,
  fell: all.filter(({ fell }) => fell).length,
  meanBps: skillOf(all).meanBps,
});

function traceCourse(judged: readonly Judged[]): NonNullable<OutcomesState["course"]> {
  const times = [...new Set(judged.map(({ time }) => time))];
  const shortest = (Math.max(...times) - Math.min(...times)) / MOST_PERIODS;
  const periodSeconds = [1, 3, 6, 12].map((hours) => hours * HOUR).find((one) => one > shortest) ?? DAY;

  const periods = [...Map.groupBy(judged, ({ time }) => time - (time % periodSeconds))]
    .sort(([a], [b]) => a - b)
    .map(([time, all]) => ({ time, ...tally(all) }));

  return { periodSeconds, periods };
}

const rateOf = (all: readonly Pick<Judged, "fell">[]): number =>
  all.filter(({ fell }) => fell).length / all.length;

/** Each market has its own base rate. With one for all, knowing that a stablecoin is stable would pass for skill. */
function skillOf(all: readonly Pick<Judged, "market" | "scoreBps" | "fell">[]): SkillState {
  const byMarket = [...Map.groupBy(all, ({ market }) => market).values()];
  const baseErrors = byMarket.reduce((sum, own) => sum + own.length * rateOf(own) * (1 - rateOf(own)), 0);
  const errors = all.reduce((sum, { scoreBps, fell }) => sum + (scoreBps / 10_000 - Number(fell)) ** 2, 0);
  return {
    forecasts: all.length,
    brierLoss: errors / all.length,
    meanBps: Math.round(all.reduce((sum, { scoreBps }) => sum + scoreBps, 0) / all.length),
    baseRateBps: Math.round(rateOf(all) * 10_000),
    baseLoss: baseErrors / all.length,
  };
}

/** Leaves out forecasts whose time is not over, and those with a price missing in it: nothing is filled. */
function judge(
  { times, scoresBps, pricesUsd, fallBps, horizonSeconds, saidAt }: Past,
  market: number,
): readonly Judged[] {
  const last = times.at(-1) ?? 0;
  return times.flatMap((time, i) => {
    const [scoreBps, price] = [scoresBps[i] ?? null, pricesUsd[i] ?? null];
    const end = time + horizonSeconds;
    if (scoreBps === null || price === null || end > last) return [];
    let lowest = price;
    for (let later = i + 1; (times[later] ?? Infinity) <= end; later++) {
      const next = pricesUsd[later] ?? null;
      if (next === null) return [];
      lowest = Math.min(lowest, next);
    }
    return [
      { market, time, scoreBps, fell: lowest <= price * (1 - fallBps / 10_000), said: saidAt?.(time) ?? [] },
    ];
  });
}
