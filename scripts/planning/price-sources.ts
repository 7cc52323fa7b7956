// How a pool names the sources of its prices, and how its admin changes them.
import type { BaseContract } from "ethers";
import type { Call, Step } from "./plan.ts";

/** Where the pool keeps one asset's source. */
export interface SourceSlot {
  /** The word at `index` in the answer to it is the source's address. */
  readonly question: Call;
  readonly index: number;
  readonly callToSet: (source: string) => Call;
}

export interface PriceSources {
  /** Who may change them. */
  readonly admin: string;
  /** Those that the calls go to, by the names under which people read of them. */
  readonly contracts: Readonly<Record<string, BaseContract>>;
  /** Rejects with a `ParametersError` where the pool has no such place for the token. */
  readonly locate: (symbol: string, token: string) => Promise<SourceSlot>;
  /** Where a new source is only staged: the step that brings it into force. */
  readonly planUpgrade?: (isDone: Step["isDone"]) => Step;
}
