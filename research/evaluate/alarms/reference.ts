import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ResearchError } from "../../errors.ts";

export const REFERENCE_FILE: string = join(import.meta.dirname, "alarm.json");

/** The score at which an alarm is raised, and what it cost on the dates of the choice. */
export interface AlarmChoice {
  readonly thresholdBps: number;
  readonly falseAlarmsPerMonth: number;
  readonly share: number;
  /** What a lower threshold would have exceeded; "none" where every score is an alarm within the budget. */
  readonly limit: "false alarms" | "hours" | "none";
}

/** What was fixed before any judged year: alarm thresholds and base rates, from dates that training may read. */
export interface Reference {
  readonly how: string;
  readonly from: string;
  readonly to: string;
  readonly eventBps: number;
  readonly maxShare: number;
  /** The choices for each budget, by id of a baseline, or "committee"; scores are means over the market's assets. */
  readonly budgets: readonly {
    readonly falseAlarmsPerMonth: number;
    readonly chosen: Readonly<Record<string, AlarmChoice>>;
  }[];
  /** Share of events on the training dates by threshold in bps. */
  readonly trainingBase: Readonly<Record<string, number>>;
  /** sha256 of the models that it was chosen with. */
  readonly models: Readonly<Record<string, string>>;
}

/** Reads the choice that --choose-alarm wrote. Throws ResearchError when it cannot be read. */
export function readReference(path = REFERENCE_FILE): Reference {
  try {
    return JSON.parse(readFileSync(path, "utf8")) as Reference;
  } catch (cause) {
    const message = `The alarm file ${path} cannot be read: write it anew with --choose-alarm on a data folder that covers the training years.`;
    throw new ResearchError("EVALUATE_ALARM_FILE", message, { path }, cause);
  }
}

/** Says when the thresholds were chosen with other models than those at hand. */
export function staleReference(reference: Reference, models: Readonly<Record<string, string>>): string[] {
  const other = Object.entries(models).filter(([id, sha256]) => reference.models[id] !== sha256);
  if (other.length === 0) return [];
  const ids = other.map(([id]) => id).join(", ");
  return [`The alarm thresholds were chosen before these models changed or came: ${ids}.`];
}
