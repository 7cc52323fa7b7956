import { table } from "../../../scripts/report/markdown.ts";
import { calibrationLine, reliability } from "../../../scripts/evaluation/metrics/calibration.ts";
import { brierSkill, logit, mean } from "../../../scripts/evaluation/metrics/probability.ts";
import { averagePrecision, rank, rocAuc } from "../../../scripts/evaluation/metrics/ranking.ts";
import { percent, usd } from "../../../scripts/evaluation/cells.ts";
import type { Outcome } from "../replay.ts";
import { LOSS_SHARE, PREDICTORS } from "./study.ts";
import type { PoolWindow, Predictor, ScoredHour } from "./study.ts";

/** An alarm goes above what a predictor says in one calm hour of fifty. */
const CALM_ALARMS = 0.02;
/** An alarm that is older than this is of another day. */
const LONGEST_LEAD_HOURS = 72;

/** How well each predictor foretold the losses of all windows. */
export function judge(windows: readonly PoolWindow[]) {
  const hours = windows.flatMap((window) => window.hours);
  return PREDICTORS.map((predictor) => {
    const [p, y] = [saysOf(hours, predictor), lostOf(hours)];
    const ranking = rank(p);
    const calm = saysOf(
      hours.filter(({ calm }) => calm),
      predictor,
    ).sort();
    const alarm = calm[Math.floor((1 - CALM_ALARMS) * calm.length)] ?? Infinity;
    return {
      predictor,
      /** 1 ranks every hour before a loss above every other, 0.5 is chance. */
      auc: rocAuc(ranking, y),
      averagePrecision: averagePrecision(ranking, y),
      /** Against the base rate, once the predictor is recalibrated on the other windows. */
      brierSkill: skillElsewhere(windows, predictor),
      /** By window with a loss: hours before half of the worst bad debt at which the alarm went, null where it did not. */
      leads: windows.flatMap((window) =>
        window.halfLostAt === null ? [] : [leadOf(window, predictor, alarm)],
      ),
    };
  });
}

const saysOf = (hours: readonly ScoredHour[], predictor: Predictor): Float64Array =>
  Float64Array.from(hours, ({ says }) => says[predictor]);

const lostOf = (hours: readonly ScoredHour[]): Uint8Array =>
  Uint8Array.from(hours, ({ lost }) => (lost ? 1 : 0));

function leadOf({ hours, halfLostAt }: PoolWindow, predictor: Predictor, alarm: number): number | null {
  const half = halfLostAt ?? 0;
  const first = hours.find(
    ({ hour, says }) => hour <= half && hour >= half - LONGEST_LEAD_HOURS && says[predictor] > alarm,
  );
  return first === undefined ? null : half - first.hour;
}

/**
 * A rule is no probability: a line through its log odds, drawn on all other windows, makes it one. What separates their
 * hours perfectly has no line, and is taken as it is.
 */
function skillElsewhere(windows: readonly PoolWindow[], predictor: Predictor): number {
  const parts = windows.map((window) => {
    const others = windows.filter((one) => one !== window).flatMap(({ hours }) => hours);
    const line = calibrationLine(saysOf(others, predictor), lostOf(others));
    const { slope, intercept } = Number.isNaN(line.slope) ? AS_IT_IS : line;
    return saysOf(window.hours, predictor).map(
      (value) => 1 / (1 + Math.exp(-intercept - slope * logit(value))),
    );
  });
  const y = lostOf(windows.flatMap(({ hours }) => hours));
  return brierSkill(Float64Array.from(parts.flatMap((part) => [...part])), y, mean(y));
}

const AS_IT_IS = { slope: 1, intercept: 0 };

/** What people read. */
export function poolReport(windows: readonly PoolWindow[], notices: readonly string[]): string {
  const hours = windows.flatMap((window) => window.hours);
  const events = hours.filter(({ lost }) => lost).length;
  const withLoss = windows.filter(({ halfLostAt }) => halfLostAt !== null);
  const rows = judge(windows).map(({ predictor, auc, averagePrecision: ap, brierSkill: skill, leads }) => [
    predictor,
    auc.toFixed(3),
    ap.toFixed(2),
    skill.toFixed(2),
    `${leads.filter((lead) => lead !== null).length} of ${leads.length}`,
    leads.map((lead) => (lead === null ? "-" : String(lead))).join(", "),
  ]);
  const bins = reliability(saysOf(hours, "pool's score"), lostOf(hours)).filter(
    ({ forecast }) => forecast > 0,
  );
  return [
    `## How well losses were foretold`,
    "",
    `The event: within a day new bad debt exceeds ${percent(LOSS_SHARE)} of the pool's debt. Hours in which it does already are left out. It followed ${events} of ${hours.length} scored hours, in ${windows.length} windows. An alarm goes above what a predictor says in one calm hour of fifty; its lead is counted to half of the window's worst bad debt, from three days before at most.`,
    "",
    table(["predictor", "AUC", "average precision", "Brier skill", "alarms in time", "leads, h"], rows),
    "",
    `Windows with a loss, in the order of the leads: ${withLoss.map(({ name }) => name).join(", ")}.`,
    "",
    `## What the score said, and how often the loss came`,
    "",
    table(
      ["hours", "said", "came"],
      bins.map(({ rows: count, forecast, observed }) => [
        String(count),
        percent(forecast),
        percent(observed),
      ]),
    ),
    "",
    `## What the guardian makes of it`,
    "",
    `Of each window with a loss or a raise: bad debt in USD at its end / at its worst, alone and with the deployed guardian on the scores of the collaterals. Capacity is hours of all borrowing, withheld in the whole window and in calm days alone.`,
    "",
    guardianTable(windows),
    ...(notices.length > 0 ? ["", ...notices.map((notice) => `- ${notice}`)] : []),
  ].join("\n");
}

function guardianTable(windows: readonly PoolWindow[]): string {
  const badDebt = (of: Outcome): string => `${usd(of.badDebtUsd)} / ${usd(of.peakBadDebtUsd)}`;
  const told = windows.filter(({ raises, alone }) => raises > 0 || alone.peakBadDebtUsd > 0);
  const rows = told.map(({ name, raises, alone, guarded }) => {
    const capacity = [guarded.capacityHoursLost, guarded.calmCapacityHoursLost].map((hours) =>
      hours.toFixed(0),
    );
    return [name, badDebt(alone), badDebt(guarded), String(raises), ...capacity];
  });
  return table(["window", "alone", "guarded", "raises", "capacity-hours", "calm"], rows);
}
