// What the routes for proposing answer. Times are unix seconds, and amounts of votes are in the token's smallest unit.
import type { Hex } from "../../lib/hex.ts";
import type { Term } from "../../pool/changes.ts";
import type { Stage } from "../../proposals/chain/governors/events.ts";
import type { RiskClass, VoteState, VoterState } from "../types.ts";

/** GET /api/daos */
export interface DaosState {
  readonly daos: readonly DaoState[];
}

export interface DaoState {
  readonly governor: Hex;
  readonly name: string;
  /** The contract that keeps the votes; null where the governor does not say. */
  readonly token: Hex | null;
  readonly decimals: number;
}

/** `word` stands for it in a proposal's line. */
export interface Choice {
  readonly word: string;
  /** Anybody's text. */
  readonly name: string;
}

/** GET /api/choices: what the form offers. */
export interface Choices extends DaosState {
  readonly pools: readonly PoolChoices[];
  readonly gates: readonly (Choice & { readonly token: string; readonly perDay: string })[];
  /** `held` is in words. */
  readonly vaults: readonly (Choice & { readonly held: string })[];
  readonly tokens: readonly (Choice & { readonly asset: Hex })[];
  /** Whether the node knows a `ScoreCondition`. */
  readonly hasConditions: boolean;
  /** What could not be read, a sentence each. */
  readonly problems: readonly string[];
}

export interface PoolChoices {
  readonly pool: Hex;
  readonly title: string;
  /** `terms` has what a line can change: shares in bps, and caps in whole tokens or null for none. */
  readonly assets: readonly (Choice & {
    readonly asset: Hex;
    readonly terms: Partial<Record<Term, number | null>>;
  })[];
}

/** The body of POST /api/preview. */
export interface ProposalForm {
  readonly governor: string;
  readonly pool?: string | undefined;
  readonly title: string;
  /** In Markdown. */
  readonly text: string;
  /** As in a file of `propose`. */
  readonly lines: readonly string[];
  /** The text of a file of calls, or nothing. */
  readonly calls: string;
  /** Who would propose it. */
  readonly account?: string | undefined;
}

export interface Preview {
  readonly block: { readonly number: number; readonly time: number };
  readonly vote: VoteState & { readonly review: NonNullable<VoteState["review"]> };
  /** What may still change its class, a sentence each. */
  readonly notKnownYet: readonly string[];
  /** Proposes exactly the calls and the text of `vote`. Null where `failure` is set. */
  readonly transaction: { readonly to: Hex; readonly data: Hex } | null;
  /** Why the calls would not do what the proposal says. */
  readonly failure: string | null;
  /** Mends `failure`, by creating the contract that keeps the calls from writing an old value. */
  readonly creation?: { readonly to: Hex; readonly data: Hex; readonly creates: Hex };
  /** Why the governor would not take it from the account. Absent where none was named. */
  readonly refusal?: string | null;
  /** As they stand now. Null where the governor does not tell its quorum. */
  readonly needs: {
    readonly decimals: number;
    readonly normal: string;
    /** Null where no gate was found. */
    readonly byClass: Readonly<
      Record<RiskClass, { readonly votes: string; readonly extraDelaySeconds: number }>
    > | null;
  } | null;
  /** Whether the governor tells its delay and its period, from which `vote` has its dates. */
  readonly hasDates: boolean;
}

/** GET /api/vote-record?governor=ADDRESS&id=NUMBER */
export interface VoteRecord {
  /** Those that a transaction brought about. */
  readonly stages: Readonly<Partial<Record<Stage, { readonly time: number; readonly txHash: Hex }>>>;
  /** Of the largest votes that have one. A stranger's words. `support` is null for a split vote. */
  readonly reasons: readonly (Pick<VoterState, "voter" | "weight"> & {
    readonly support: VoterState["support"] | null;
    readonly reason: string;
  })[];
  readonly reasonCount: number;
  /** Unset where the node has not read all of the governor's events about it. */
  readonly isComplete: boolean;
}
