// What a round of the local committee came to.
import type { MarketScore } from "../../committee/consensus/report/scores.ts";

/** One scored market in one round. */
export interface MarketHour {
  readonly votes: readonly Vote[];
  readonly scoreBps: number;
  readonly spreadBps: number;
  readonly contributors: number;
  readonly status: "unknown" | "stale" | "degraded" | "fresh";
  readonly ltvBps: number;
  /** 0 nothing, 1 borrowing off, 2 LTV 0, 3 frozen, 4 paused. */
  readonly rung: number;
}

/** What one member said of one market. */
export interface Vote extends MarketScore {
  readonly member: number;
}
