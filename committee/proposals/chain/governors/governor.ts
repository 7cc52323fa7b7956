// What Breakwater needs to know of a kind of governor. Each kind has a file beside this one, and a row in table.ts.
// The web app bundles the table, so a kind must import nothing that needs Node.
import { ZeroAddress } from "ethers";
import type { Interface } from "ethers";
import type { Call, View } from "../../../lib/calls.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { EventForm } from "./events.ts";

/** Reads a view; null where the contract reverts or lacks it. On a node, views that are asked side by side share a request. */
export type Ask = <Answer>(view: View<Answer>) => Promise<Answer | null>;

/** In the order of their usual numbers. */
export const SIDES = ["against", "for", "abstain"] as const;
export type Side = (typeof SIDES)[number];

export interface CallLists {
  readonly targets: readonly string[];
  readonly values: readonly bigint[];
  /** Each with its selector. */
  readonly calldatas: readonly string[];
}

export interface ProposeArguments extends CallLists {
  readonly description: string;
  /** 0 for a normal proposal. */
  readonly type: bigint;
}

export interface SubmittedProposal extends CallLists {
  readonly id: bigint;
  readonly descriptionHash: string;
}

/** Null for what the governor does not tell. */
export interface Progress {
  /** Against, for and abstaining. */
  readonly votes: readonly bigint[] | null;
  /** The end of the vote, in the governor's clock. */
  readonly end: bigint | null;
  /** From when it can be executed, in unix seconds. Zero until it is queued. */
  readonly eta: bigint | null;
}

export interface VotingTerms {
  /** In the governor's clock, as the period is. */
  readonly votingDelay: bigint;
  readonly votingPeriod: bigint;
  /** The votes that a proposer needs; null where the governor does not tell. */
  readonly threshold: bigint | null;
}

export interface VotingToken {
  readonly token: Hex;
  /** The contract that keeps the votes: the token, or a vault in which it is staked. */
  readonly votesAt: Hex;
}

export interface QuorumQuery {
  /** 0 for a new proposal. */
  readonly id: bigint;
  /** When the votes were measured, in the governor's clock; null while that has not passed. */
  readonly start: bigint | null;
}

export const NO_EXPIRATION = 2n ** 96n - 1n;

export interface SeatHolder {
  readonly account: string;
  /** Unix seconds, or `NO_EXPIRATION`. */
  readonly expiration: bigint;
}

/** The place of a guardian, who may cancel any proposal. */
export interface Seat {
  /** Has the function that `give` calls. */
  readonly abi: Interface;
  readonly holder: (governor: string) => View<SeatHolder>;
  readonly give: (governor: string, to: SeatHolder) => Call;
  /** Who may give the seat, where that need not be the timelock. */
  readonly admin?: (governor: string) => View<Hex>;
}

export interface GovernorKind {
  /** As it stands in "the governor is …". */
  readonly name: string;
  /** Asks for something that the rows below its own lack. */
  readonly recognise: (governor: string, ask: Ask) => Promise<boolean>;
  readonly events: readonly EventForm[];
  /** Set if its times are unix seconds although no `CLOCK_MODE()` says so. */
  readonly countsSeconds?: true;

  readonly readToken: (governor: string, ask: Ask) => Promise<VotingToken | null>;
  /** What an account could vote with at a time, asked of the contract that keeps the votes. Null where that does not tell. */
  readonly readVotes: (
    votesAt: string,
    account: string,
    timepoint: bigint | "now",
    ask: Ask,
  ) => Promise<bigint | null>;
  /** One for each type of proposal, the normal one first. */
  readonly readTimelocks: (governor: string, ask: Ask) => Promise<readonly (Hex | null)[]>;
  /** The seconds for which a timelock holds a proposal. */
  readonly readDelay: (timelock: string, ask: Ask) => Promise<bigint | null>;
  /** In the order of the timelocks. Empty where the governor does not tell. */
  readonly readTerms: (governor: string, ask: Ask) => Promise<readonly VotingTerms[]>;
  /** In the words of OpenZeppelin's `COUNTING_MODE()`. */
  readonly readCountingMode: (governor: string, ask: Ask) => Promise<string | null>;
  readonly readQuorum: (governor: string, proposal: QuorumQuery, ask: Ask) => Promise<bigint | null>;
  /** The most calls that a proposal may have; null where no limit is known. */
  readonly readMostCalls: (governor: string, ask: Ask) => Promise<bigint | null>;
  readonly readProgress: (governor: string, id: bigint, ask: Ask) => Promise<Progress>;
  /** Views, because a rehearsal asks them about a proposal that exists only within its call. */
  readonly votingTimes: (governor: string, id: bigint) => Readonly<Record<"start" | "end", View<bigint>>>;

  /** By this `review` opens a call of `propose`. Name its lists `targets`, `values`, `signatures` and `calldatas`. */
  readonly proposeSignature: string;
  readonly propose: (governor: string, newProposal: ProposeArguments) => Call;
  /** The call that casts each vote which the governor takes. */
  readonly ballots: (
    governor: string,
    id: bigint,
  ) => { readonly for: Call; readonly against: Call; readonly abstain?: Call };
  readonly queue: (governor: string, proposal: SubmittedProposal) => Call;
  readonly execute: (governor: string, proposal: SubmittedProposal) => Call;
  /** Who pays the ether that a proposal's calls send. */
  readonly etherFrom: "timelock" | "sender";
  /** Set if `queue` and `execute` take only a number, which is not known before the proposal is made. */
  readonly numbering?: {
    readonly count: (governor: string) => View<bigint>;
    readonly calls: (
      governor: string,
      id: bigint,
    ) => View<CallLists & { readonly signatures: readonly string[] }>;
  };

  /** Set if GovernorReader.sol knows this kind, so that the gate can fit it: the views that must then answer. */
  readonly listGateViews?: (governor: string, past: bigint, ask: Ask) => Promise<readonly View[]>;
  readonly seat?: Seat;
}

/** The first answer that is not the zero address. */
export async function findAddress(views: readonly View<Hex>[], ask: Ask): Promise<Hex | null> {
  const answers = await Promise.all(views.map(ask));

  return answers.find((address) => address !== null && address !== ZeroAddress) ?? null;
}

/** A token that keeps its votes itself, by the first getter that names one. */
export async function findToken(getters: readonly View<Hex>[], ask: Ask): Promise<VotingToken | null> {
  const token = await findAddress(getters, ask);

  return token && { token, votesAt: token };
}

export const answersAny = async (views: readonly View[], ask: Ask): Promise<boolean> =>
  (await Promise.all(views.map(ask))).some((answer) => answer !== null);

/** The type of proposal that a timelock executes; the normal one if it is none of the governor's. */
export const findType = (timelock: Hex | null, timelocks: readonly (Hex | null)[]): bigint =>
  BigInt(Math.max(0, timelocks.indexOf(timelock)));
