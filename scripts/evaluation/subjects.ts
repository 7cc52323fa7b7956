import { committeeAt, medianOf, probabilitiesAt } from "./forecast/committee.ts";
import type { Horizon } from "./forecast/committee.ts";
import type { Forecast } from "./forecast/forecast.ts";
import { quantiles } from "./metrics/losses.ts";

export const COMMITTEE = "committee";

export type SubjectKind = "baseline" | "member" | "challenger" | "committee";

/** Whether the committee is compared with it: with what it has to beat, and with what was tried against it. */
export const isRival = (kind: SubjectKind): boolean => kind === "baseline" || kind === "challenger";

/** Something that is judged: what it says of every row. Columns are computed once. */
export interface Subject {
  readonly id: string;
  readonly kind: SubjectKind;
  /** P(lowest close of the next 24 h at least the threshold below now). */
  readonly at: (thresholdBps: number) => Float64Array;
  /** ln of the root mean squared hourly return of the next 24 h; null when it does not say. */
  readonly logvol: ArrayLike<number> | null;
  /** Quantile of the lowest log price ratio over the horizon; null when it does not say. */
  readonly quantile: (level: number, horizon: Horizon) => Float64Array | null;
}

/** Every model as a subject, and the committee of the members among them. */
export function subjectsOf(forecasts: readonly Forecast[]): Subject[] {
  const members = forecasts.filter(({ manifest }) => manifest.kind === "member");
  const alone = forecasts.map((forecast) => subjectOf(forecast));
  return members.length === 0 ? alone : [...alone, committeeOf(members)];
}

export function subjectOf(forecast: Forecast): Subject {
  const { id, manifest, probability, probability72, logvol } = forecast;
  return {
    id,
    kind: manifest.kind,
    at: once((bps: number) => probabilitiesAt(forecast, bps) ?? new Float64Array()),
    logvol,
    quantile: once((level: number, horizon: Horizon) => {
      const grid = horizon === 24 ? probability : probability72;
      return grid === null ? null : quantiles(grid, manifest.gridBps, level);
    }),
  };
}

/** The committee: scores as the contract aggregates them; volatility and quantiles as the median of its members'. */
export function committeeOf(members: readonly Forecast[]): Subject {
  const subjects = members.map((member) => subjectOf(member));
  const volatilities = subjects.map(({ logvol }) => logvol).filter((logvol) => logvol !== null);
  return {
    id: COMMITTEE,
    kind: "committee",
    at: once((bps: number) => committeeAt(members, bps)),
    logvol: volatilities.length === subjects.length ? medianOf(volatilities) : null,
    quantile: once((level: number, horizon: Horizon) => {
      const columns = subjects
        .map((subject) => subject.quantile(level, horizon))
        .filter((one) => one !== null);
      return columns.length === subjects.length ? medianOf(columns) : null;
    }),
  };
}

function once<Args extends readonly number[], V>(compute: (...args: Args) => V): (...args: Args) => V {
  const known = new Map<string, V>();
  return (...args) => {
    const key = args.join();
    if (!known.has(key)) known.set(key, compute(...args));
    return known.get(key) as V;
  };
}
