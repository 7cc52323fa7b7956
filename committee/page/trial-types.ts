import type { Hex } from "../lib/hex.ts";
import type { ShadowState } from "./shadow-types.ts";

/** What a model's manifest calls it. Both are null where this node has no manifest of the hash, and never more than plain text. */
export interface ModelLabel {
  readonly modelHash: Hex;
  readonly name: string | null;
  /** The manifest's `architecture` before its first comma, such as "lstm", "cnn" or "transformer". */
  readonly kind: string | null;
}

/** `IModelRegistry.Stage`, in its order. */
export const STAGES = ["unknown", "proposed", "shadow", "active", "retired"] as const;

/** The candidate models beside the committee, as `ShadowLedger` has judged them. */
export interface TrialState {
  /** Those in shadow, those that were judged in the last 30 days, and the one that this node runs. */
  readonly models: readonly TrialModel[];
  /** Up to six newest falls, and up to six newest other outcomes, the newest first. */
  readonly outcomes: readonly TrialOutcome[];
  /**
   * Why `models` and their evidence may be incomplete: the node is still reading the chain's events, could not read them, or
   * has no `ledger.shadow.address`. Absent where nothing is missing.
   */
  readonly missing?: "reading" | "unread" | "no-address";
}

export interface TrialModel extends ModelLabel {
  readonly stage: (typeof STAGES)[number];
  /** Where the registry says that the model is described. Never more than plain text. */
  readonly cardUri: string;
  /** Of the last 30 days; null where no judged forecast was found. */
  readonly evidence: TrialEvidence | null;
  /** The contract's totals by member, since the trial began; null where this node has no `ledger.shadow.address`. */
  readonly records: ShadowState["records"] | null;
}

/** An outcome is one market in one round, however many nodes signed a forecast of it. Brier scores are 0 to 1. */
export interface TrialEvidence {
  readonly outcomes: number;
  readonly falls: number;
  /** How many spans of 24 hours hold these forecasts, and how many hold those that a fall came after. */
  readonly days: number;
  readonly fallDays: number;
  /** Outcomes whose forecast only one node signed. */
  readonly unconfirmed: number;
  /** Outcomes of which the nodes signed different forecasts. Each of them counts with the mean of the nodes' errors. */
  readonly disputed: number;
  readonly brierLoss: number;
  readonly meanBps: number;
  /** Of the committee's median, on the same outcomes. */
  readonly committeeLoss: number;
  readonly committeeMeanBps: number;
}

export interface TrialOutcome {
  readonly marketId: Hex;
  /** When the round of the forecasts began. */
  readonly time: number;
  readonly fell: boolean;
  readonly committeeBps: number;
  /** By the hash of each model that was judged on it: the mean of what the nodes signed. */
  readonly forecastsBps: Readonly<Record<Hex, number>>;
}
