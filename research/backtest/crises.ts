import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { ResearchError } from "../errors.ts";
import { findCrises, inSeconds, knownCrises, marketIndex } from "../../scripts/evaluation/forecast/crises.ts";
import type { Forecaster, ForecastManifest } from "../../scripts/evaluation/forecast/manifest.ts";
import type { History } from "../../scripts/evaluation/forecast/history.ts";

/** A crisis, unix seconds; `to` is the first moment after it. */
export interface Crisis {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  /** Named: some member's manifest lists it as withheld. Rule: found in the prices. */
  readonly foundBy: "name" | "rule";
}

/** A crisis found by rule is played from two days before its first hour to three days after its last. */
const BEFORE_HOURS = 48;
const AFTER_HOURS = 72;

/** The crises that members' manifests name, in the order of time. */
export function namedCrises(manifests: readonly Pick<ForecastManifest, "trained">[]): Crisis[] {
  return knownCrises(manifests).map((crisis) => ({ ...inSeconds(crisis), foundBy: "name" }));
}

/** Crises found by rule that begin at `from` or later; two whose dates overlap are played as one. */
export function crisesByRule(history: History, from: number): Crisis[] {
  const at = (hour: number): number => history.firstHour + hour * HOUR_S;
  const played: Crisis[] = [];
  for (const { name, first, last } of findCrises(history, marketIndex(history), [])) {
    if (at(first) < from) continue;
    const [begins, to] = [at(first - BEFORE_HOURS), at(last + AFTER_HOURS)];
    const open = played.at(-1);
    if (open !== undefined && begins < open.to) played[played.length - 1] = { ...open, to };
    else played.push({ name, from: begins, to, foundBy: "rule" });
  }
  return played;
}

/** The named crises, and those that the rule finds after the members' training. */
export const allCrises = (history: History, models: readonly Forecaster[]): Crisis[] => [
  ...namedCrises(models.map(({ manifest }) => manifest)),
  ...crisesByRule(history, fitEnd(models)),
];

/** The last date that any member was fitted to, unix seconds. */
export function fitEnd(models: readonly Forecaster[]): number {
  const members = models.filter(({ kind }) => kind === "member");
  return (
    Math.max(...members.map(({ manifest }) => Date.parse(`${manifest.trained.range.to}T00:00:00Z`))) / 1_000
  );
}

/** A crisis whose window the data do not hold is left out and said; any other failure ends the command. */
export const skipped =
  ({ name }: Crisis, notices: string[]) =>
  (error: unknown): undefined => {
    if (!(error instanceof ResearchError) || error.code !== "BACKTEST_NO_PRICES") throw error;
    notices.push(`${name} is left out: ${error.message}`);
  };
