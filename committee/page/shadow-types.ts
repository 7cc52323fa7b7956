import type { Hex } from "../lib/hex.ts";

/** A candidate model beside the committee, as `ShadowLedger` has judged both. */
export interface ShadowState {
  readonly model: string;
  readonly modelHash: Hex;
  /** False before the DAO takes it into shadow, and once it is active or retired: nothing is counted then. */
  readonly inShadow: boolean;
  /** One for each member with a judged forecast of it. Losses are mean squared errors on the same events, 0 to 1. */
  readonly records: readonly {
    readonly member: number;
    readonly forecasts: number;
    readonly brierLoss: number;
    readonly committeeLoss: number;
  }[];
}
