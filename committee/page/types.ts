import type { HookAction } from "../jobs/hooks/actions.ts";
import type { Hex } from "../lib/hex.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { PoolReport } from "../scoring/scores/pool/report.ts";
import type { TripwiresState } from "../jobs/tripwires/types.ts";
import type { ProposalCalls } from "../proposals/chain/canceller.ts";
import type { ShadowState } from "./shadow-types.ts";
import type { ModelLabel, TrialState } from "./trial-types.ts";

/**
 * What GET /api/state answers: all that the page shows, read at one block. Others build on it: fields are added, and none
 * is taken away or given another meaning. Times are unix seconds. Amounts of votes are decimal strings in the token's
 * smallest unit.
 */
export interface PageState {
  readonly chainId: number;
  readonly block: { readonly number: number; readonly hash: Hex; readonly time: number };
  readonly committee: CommitteeState;
  readonly markets: readonly MarketState[];
  /** Those that are open or to come first, the soonest end first. Of those that have ended, it has the newest ten. */
  readonly votes: readonly VoteState[];
  /** Why votes may be open that `votes` lacks. */
  readonly missingVotes?: string;
  /** How many more ended votes /api/votes has. */
  readonly olderVotes?: number;
  /** How many proposals this node has found that neither route lists: those of `missingVotes`, and ended ones. */
  readonly unlistedVotes?: number;
  /** What steward and guardian did, the newest last. */
  readonly acts: readonly ActState[];
  /** From when `acts` is complete; null while they are being read, absent where this node knows neither contract. */
  readonly actsSince?: number | null;
  /** Forecasts of the last month, and what came of them; null until this node has read them. */
  readonly outcomes: OutcomesState | null;
  /** Left out where the node has none. */
  readonly tripwires?: TripwiresState | undefined;
  /** Left out where the node runs no candidate model. */
  readonly shadow?: ShadowState | undefined;
  /** Every candidate model, whichever node runs it; null where the registry could not be read. Absent without a seat, and in a run. */
  readonly trial?: TrialState | null;
  /** The model of each seat, by the member's index. */
  readonly seatedModels?: readonly ModelLabel[];
  /** Set where the node follows a governor, and has the routes of the form for proposals. */
  readonly canPropose?: true;
  /** Set by a node without a seat, which knows no members or markets. It reads some pool's loans, or some governor's votes. */
  readonly seatless?: {
    readonly hasLoans: boolean;
    readonly hasVotes?: boolean;
    readonly hasPools?: boolean;
  };
}

/** Forecasts of price falls whose time is over, of all markets together. */
export interface OutcomesState {
  /** By the chance that was forecast, in tenths; those that nobody forecast are left out. */
  readonly bins: readonly {
    readonly fromBps: number;
    readonly toBps: number;
    readonly forecasts: number;
    /** How many of them the fall came after. */
    readonly fell: number;
    /** The mean of the forecasts. */
    readonly meanBps: number;
  }[];
  /** The same forecasts by the period that begins at `time`, the oldest first. Absent where nothing is judged. */
  readonly course?: {
    readonly periodSeconds: number;
    readonly periods: readonly Readonly<Record<"time" | "forecasts" | "fell" | "meanBps", number>>[];
  };
  /** Days that the forecasts are of: those of one day overlap. */
  readonly days: number;
  /** How the committee's median and each member did; absent where nothing is judged. */
  readonly skill?: SkillState;
  readonly members?: readonly (SkillState & {
    readonly member: number;
    /** The models that made these forecasts, where they are known. The seat may have another one now. */
    readonly modelHashes?: readonly Hex[];
  })[];
}

/** Mean squared errors, 0 to 1: of some forecasts, and of always saying the share of them that the fall came after. */
export interface SkillState {
  readonly forecasts: number;
  readonly brierLoss: number;
  /** The mean of the forecasts. */
  readonly meanBps: number;
  readonly baseRateBps: number;
  /** The error of always giving each market its own base rate. */
  readonly baseLoss: number;
}

/** What GET /api/history?market=ID answers: a market's last week, or with `&days=N` up to 30 days, hour by hour, the oldest first. */
export interface HistoryState {
  readonly marketId: Hex;
  readonly times: readonly number[];
  /** Null where the oracle took none in that hour. */
  readonly scoresBps: readonly (number | null)[];
  /** At the full hour; null where the feed was silent, and for a pool. */
  readonly pricesUsd: readonly (number | null)[];
}

export interface CommitteeState {
  /** Set where this node knows no skill ledger, so that no seat has a `brierLoss`. */
  readonly isUnrated?: true;
  readonly members: number;
  /** Members that a report needs. */
  readonly needed: number;
  /** Scores that are older say nothing about now. */
  readonly maxAgeSeconds: number;
  /** The newest round that this node took part in; null before the first. */
  readonly round: {
    readonly number: number;
    readonly outcome: string | null;
    readonly reason: string | null;
    /** Indices of the members whose scores were collected. */
    readonly members: readonly number[];
  } | null;
  /** Every member, by its index in the Committee contract. */
  readonly seats: readonly SeatState[];
  /** As GET /readyz has them, each with what to do where it fails. */
  readonly checks: readonly HealthCheck[];
}

export interface SeatState {
  readonly member: number;
  readonly suspended: boolean;
  /** Of its vote in the median; null where it is not known. */
  readonly weightBps: number | null;
  /** Of the last 24 rounds, those in which this node heard from anybody, and from this member. */
  readonly rounds: number;
  readonly heard: number;
  /** Newest rounds in a row without a word from it. */
  readonly silentFor: number;
  /** Mean squared error of its forecasts, 0 to 1, as the skill ledger has it; null where nothing is known. */
  readonly brierLoss: number | null;
}

/** How often a member was heard, in rounds that each name who was: the newest first. */
export function attendanceOf(
  member: number,
  rounds: readonly (readonly number[])[],
): Pick<SeatState, "rounds" | "heard" | "silentFor"> {
  const last = rounds.findIndex((heard) => heard.includes(member));
  const heard = rounds.filter((members) => members.includes(member)).length;
  return { rounds: rounds.length, heard, silentFor: last < 0 ? rounds.length : last };
}

/** A score as a contract holds it. */
export interface ScoreState {
  readonly scoreBps: number;
  /** How far the members lie apart. */
  readonly spreadBps: number;
  readonly contributors: number;
  readonly observedAt: number;
  /** A degraded score rests on missing or unusual prices. */
  readonly status: "stale" | "degraded" | "fresh";
  /** Set where the score is degraded, or was until it became stale. */
  readonly isFlagged?: true;
}

export const RUNGS = ["none", "borrowing-off", "ltv-zero", "frozen", "paused"] as const;

export interface MarketState {
  readonly id: Hex;
  /** The collateral's symbol; of a lending pool as a whole its address. */
  readonly name: string;
  /** The pool, and the asset unless the score is about the whole pool. The markets of a run have neither. */
  readonly target?: Hex;
  readonly asset?: Hex;
  /** The score is the chance of a fall of the price; of a pool, that it loses such a share of its loans; of `liquidity`, that a reserve runs dry. */
  readonly kind: "price" | "pool" | "peg" | "liquidity";
  /** The event in words, without its horizon. Absent for a kind that this node does not know, and for the prices of a run. */
  readonly event?: string;
  /** Why nodes abstain from this market's event, if they do. */
  readonly unsupported?: string;
  /** The fall, or the share. */
  readonly fallBps: number;
  readonly horizonSeconds: number;
  /** Null as long as nobody reported. */
  readonly score: ScoreState | null;
  /** What each member said in the newest round; a score is null where the member abstained. */
  readonly members: readonly { readonly member: number; readonly scoreBps: number | null }[];
  /** The round of `members`, `movedBy` and `pool`. Absent before this node has scored one, and in a run. */
  readonly scoredRound?: number;
  /** What moved this node's own score of a price away from that of a calm day, the most first. */
  readonly movedBy?: readonly { readonly group: string; readonly bps: number }[];
  /** This node's own score of that calm day. Set together with `movedBy`. */
  readonly baselineBps?: number;
  readonly priceUsd: number | null;
  /** Most that a new loan may be, of its collateral's value, now and in calm; null where neither a steward nor an Aave pool tells. */
  readonly ltv: { readonly nowBps: number; readonly calmBps: number } | null;
  /** Score and spread from which the steward lowers it; null where this node knows no steward. */
  readonly tightensFromBps: number | null;
  /** Score and spread from which the market counts as at risk: the steward's last band, or else the guardian's first rung. */
  readonly alarmBps?: number;
  /** Score and spread at which each of the steward's bands begins. */
  readonly bandsBps?: readonly number[];
  /** Of a pool's market: what it stands to lose by this node's own forecast; null where it has none. */
  readonly pool: PoolState | null;
  /** What the guardian stopped; null where this node knows no guardian. */
  readonly rung: (typeof RUNGS)[number] | null;
  /** Until when the guardian takes a tripwire's order to freeze it; 0 if it takes none now. Absent in a run. */
  readonly freezesUntil?: number;
  /** Which of the asset's caps trail usage; null where this node does not know. Absent in a run. */
  readonly trailedCaps?: Readonly<Record<"supply" | "borrow", boolean>> | null;
  /** On the two lower rungs: the lent assets that nobody can borrow because of it. Only Aave's lending adapter names any. Absent where that was not read. */
  readonly stopsLoansOf?: readonly string[];
}

/**
 * In US dollars. Bad debt is what is lost within a day: on average, and what only one day in a hundred exceeds. `falls` has
 * what becomes of the loans if every price, or one asset's, falls by so much.
 */
export interface PoolState extends Pick<PoolReport, "debtUsd" | "badDebtUsd" | "judgedShare" | "flags"> {
  readonly falls: readonly Omit<PoolReport["falls"][number], "halfIn">[];
}

export const RISK_CLASSES = ["Low", "Elevated", "Strict"] as const;
export type RiskClass = (typeof RISK_CLASSES)[number];
export const RISK_REASONS = ["exempt", "scored", "awaiting-score", "no-score-in-time"] as const;
export const VOTE_STATES = [
  "pending",
  "active",
  "canceled",
  "defeated",
  "succeeded",
  "queued",
  "expired",
  "executed",
] as const;

export interface VoteState {
  /** The proposal's id at its governor. */
  readonly id: string;
  readonly governor: Hex;
  readonly marketId: Hex;
  readonly dao: string;
  /** "unknown" where the governor does not say, or has states of its own. */
  readonly state: (typeof VOTE_STATES)[number] | "unknown";
  /** A stranger's words: never anything but plain text. */
  readonly title: string;
  readonly text: string;
  /** Set where `text` is empty because it was not asked for. /api/vote has it. */
  readonly isTextLeftOut?: true;
  /** Set where a list has only the beginning of a large vote's sentences and calls, and no transactions. /api/vote has all. */
  readonly isCut?: true;
  readonly opensAt: number;
  readonly closesAt: number;
  readonly tally: TallyState;
  /** Null where no risk gate applies to it. */
  readonly risk: RiskState | null;
  /** The committee's newest score of it; null as long as there is none. */
  readonly score: ScoreState | null;
  /** What its calls do, the weightiest first. */
  readonly does: readonly string[];
  /**
   * What it does to the loans of each lending pool that this node knows; none where that could not be simulated, null as long
   * as this node works on it.
   */
  readonly loans: readonly LoansState[] | null;
  /** What speaks against it, the strongest first: the rules behind this node's own score. */
  readonly why: readonly string[];
  readonly calls: readonly CallState[];
  /** Who and what the addresses in these sentences are, in lower case. */
  readonly names: Readonly<Record<string, string>>;
  /** This, `checkedAt` and `createdAt` are null only where a recording does not tell. */
  readonly proposer: Hex | null;
  /** When `does`, `why` and `loans` were read. Their figures are of that time, not of the state's block. */
  readonly checkedAt: number | null;
  /** The token whose holders vote, once they have delegated, or the vault that keeps its votes. */
  readonly token: Hex | null;
  /** When that token measures each account's votes, in the governor's clock. */
  readonly votesAsOf?: string;
  /** What was not read or not computed, a sentence each. Nothing is green beside them. */
  readonly unchecked: readonly string[];
  /** Scores that must be low enough when it is executed. */
  readonly conditions?: readonly ConditionState[];
  /** What to send to the governor for each vote that it takes. Absent until it is proposed. */
  readonly ballots?: Readonly<Partial<Record<"for" | "against" | "abstain", Hex>>>;
  /** What to send to the governor to queue it, and to execute it; `queue` is null where there is no timelock. */
  readonly steps?: { readonly queue: Hex | null; readonly execute: Hex; readonly value: string } | null;
  /**
   * Set where a canceller gates it: the governor itself asks only for `tally.neededWithoutGate`, and this transaction
   * cancels the proposal if it is queued with less than `tally.needed`. `data` is null while it would be too large.
   */
  readonly cancel?: {
    readonly to: Hex;
    readonly data: Hex | null;
    /** The transaction also works on a proposal that has passed and is not queued. */
    readonly worksUnqueued?: true;
  };
  /** Set while it is exempt from cancellers that do not know this yet: for each, the transaction that records it there. */
  readonly exemptions?: readonly { readonly to: Hex; readonly data: Hex }[];
  /** Set where its calls retire a canceller, or take its role or its seat away. */
  readonly endsGate?: "retirement" | "removal";
  /** Set where a canceller may gate it that was not found: `risk` and `tally.needed` may then be too low. */
  readonly isGateUnknown?: true;
  /** From when a queued proposal can be executed. */
  readonly executableAt?: number | null;
  /** Where no committee scored it: what the same rules say. */
  readonly review?: { readonly class: RiskClass; readonly scoreBps: number };
  /** What its score does not show, such as a new proposal that is sent otherwise than its file seems to say. */
  readonly warnings?: readonly string[];
  /** The settings that its calls write, each as a key. */
  readonly sets?: readonly string[];
  /** Set where something that it does was not read, simulated or searched to its end. */
  readonly isUnread?: true;
  /** Set where it calls a hook or a deleverager that has a successor. A warning names both. */
  readonly callsReplaced?: true;
  readonly createdAt: number | null;
  /** The timelock's wait before an execution, without what the gate adds; null where no timelock says. */
  readonly delaySeconds: number | null;
  /** The largest votes and the number of all voters, as of the newest score or review; null where the votes were not read. */
  readonly voters: {
    readonly count: number;
    readonly asOf: number;
    readonly largest: readonly VoterState[];
  } | null;
}

/** What GET /api/votes and GET /api/vote answer. */
export type VotesState = Pick<PageState, "votes">;

/** What a node's watch of governors knows. */
export interface WatchedVotes<Vote extends VoteState = VoteState> {
  readonly votes: readonly Vote[];
  readonly cancellers: readonly Hex[];
  /** A proposal as its governor's event has it. */
  readonly findCalls: (governor: Hex, id: bigint) => ProposalCalls | undefined;
  /** Whether `votes` has every proposal that is under way. */
  readonly isComplete: boolean;
}

export interface VoterState {
  readonly voter: Hex;
  readonly support: "for" | "against" | "abstain";
  readonly weight: string;
  readonly castAt: number;
}

/** A proposal takes effect only while the score of this market, with its spread, is below the bound. */
export interface ConditionState {
  readonly marketId: Hex;
  readonly belowBps: number;
  /** Score and spread now; null where there is no fresh score. */
  readonly nowBps: number | null;
  readonly holds: boolean;
  /** Set where the market has a recent score that does not count, because the committee has flagged its inputs. */
  readonly isFlagged?: true;
  /** What the market's score is called, such as "fall risk"; absent where the oracle does not list the market. */
  readonly riskName?: string;
  /** Set where the contract is not the check that it seems to be: the call may pass at any score. */
  readonly fault?: string;
}

/** A proposal's effect on a pool's loans, had it been executed when it was last scored. In US dollars. */
export interface LoansState {
  readonly pool: Hex;
  readonly loans: number;
  /** Loans that could be liquidated at once, and could not before. */
  readonly dueLoans: number;
  readonly dueUsd: number;
  /** By how much more borrowers could take against the same collateral; less than 0 if they could take less. */
  /** Known only of Aave. */
  readonly borrowableUsd?: number | undefined;
  /** Where only some loans are known: their share of the pool's debt. */
  readonly knownBps?: number | undefined;
}

export interface TallyState {
  readonly for: string;
  readonly against: string;
  readonly abstain: string;
  /** Set where the governor does not tell its count: the three figures above mean nothing then. */
  readonly isUnknown?: true;
  /** The votes that count towards `needed`; null where the governor does not say. Without it: for and abstaining. */
  readonly quorumOf?: readonly VoterState["support"][] | null;
  /** Set where more votes for than against may not be enough. */
  readonly hasOwnMajority?: true;
  /** The quorum; null as long as the vote has not begun. */
  readonly needed: string | null;
  /** What the governor would ask for without the gate. */
  readonly neededWithoutGate: string | null;
  readonly decimals: number;
}

export interface RiskState {
  readonly class: RiskClass;
  readonly reason: (typeof RISK_REASONS)[number];
  /** Whether nothing can change the class any more. */
  readonly isFinal: boolean;
  /** Score and spread that fixed the class; null where none did. */
  readonly riskBps: number | null;
  /** Score and spread from which a proposal is Elevated, and Strict, at this block; null where the governor does not say. */
  readonly elevatedFromBps: number | null;
  readonly strictFromBps: number | null;
  /** Added to the wait between a vote that passes and its execution. */
  readonly extraDelaySeconds: number;
}

export interface CallState {
  /** "2" is the second call, "2.1" the first one that it carries. */
  readonly path: string;
  readonly words: string;
  /** Where a call is not what it says, or cannot be read. */
  readonly problems: readonly string[];
  readonly target: Hex;
  readonly function: string | null;
  /** Null for a call that another one carries. */
  readonly data: Hex | null;
}

export interface ActState extends HookAction {
  readonly round: number;
  readonly txHash: Hex;
  /** Of its block. */
  readonly time: number;
}
