import type { SignersNeeded } from "../../consensus/quorum/shortage.ts";
import type { Hex } from "../../lib/hex.ts";

/** What `breakwater status --json` prints, and /api/status serves. Null is unknown. */
export interface CommitteeStatus {
  readonly block: { readonly number: number; readonly time: number };
  readonly quorum: number;
  readonly needs: readonly (SignersNeeded & { readonly purpose: "a score" | "a freeze" })[];
  /** Null for a gate without a pool, which has no rounds to miss. */
  readonly round: number | null;
  readonly members: readonly MemberStatus[];
  readonly markets: readonly MarketStatus[];
  /** What the pools have stopped or limited, a sentence each. */
  readonly restrictions: readonly string[] | null;
  /** What steward, guardian and trailing caps should do now, a sentence each. */
  readonly due: readonly string[] | null;
  /** Set where a node was asked. */
  readonly network?: NetworkStatus;
  /** Why the committee could not act now, or why that is not known. Empty if it could. */
  readonly problems: readonly string[];
}

export interface MemberStatus {
  readonly member: number;
  readonly signer: Hex;
  readonly operator: Hex;
  readonly modelHash: Hex;
  readonly isSuspended: boolean;
  readonly isModelRetired: boolean;
  /** Of the reports on the chain. "none" is no signature in the last 24 rounds. */
  readonly lastRound: number | "none" | null;
  /** Whether it is known to have signed a report that is still fresh. */
  readonly isSigning: boolean;
  /** `balance` is in the chain's currency. */
  readonly gas: { readonly address: Hex; readonly balance: string; readonly paysForFreeze: boolean } | null;
}

export interface MarketStatus {
  readonly id: Hex;
  readonly name: string;
  /** Null before its first score. */
  readonly scoreBps: number | null;
  readonly isStale: boolean;
}

/** The members as one node hears them. */
export interface NetworkStatus {
  /** That node included. */
  readonly connected: readonly number[];
  readonly assets: readonly {
    readonly pool: Hex;
    readonly asset: Hex;
    readonly name: string;
    /** By rule, how many of those members say that they would freeze the asset on it. */
    readonly wouldFreeze: Readonly<Record<string, number>>;
  }[];
}
