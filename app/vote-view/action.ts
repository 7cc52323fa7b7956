import { nameCurrency } from "../../committee/lib/currency.ts";
import type { VoteState } from "../../committee/page/types.ts";
import { hasPassed, isCancellable } from "../count.ts";
import { span, utc, votes } from "../format.ts";
import type { OwnVote } from "../own-vote.ts";
import type { Transaction } from "../transaction.ts";
import { told } from "./names.ts";

/** What the connected account has done in a vote, or can do. */
export interface BallotView {
  /** "You voted for"; null as long as it can vote. */
  readonly cast: string | null;
  readonly status: string;
  readonly warning: string | null;
}

/** What anybody may do for a proposal, besides voting. */
export interface ActionView {
  readonly heading: string;
  readonly text: string;
  readonly button: "Queue" | "Execute" | "Cancel the proposal" | "Record the exemption";
  /** The proposal's state afterwards. A record leaves the state as it is. */
  readonly goal: "queued" | "executed" | "canceled" | "recorded";
  /** Null where there is nothing to send yet. */
  readonly transaction: Transaction | null;
  /** Whether nothing is known that would make the transaction fail now. */
  readonly isPossible: boolean;
}

const CAST = {
  for: "You voted for",
  against: "You voted against",
  abstain: "You abstained",
  unknown: "You have voted",
};

/** Null where the account has not voted, and nobody can now. */
export function describeBallot({ state, tally }: VoteState, own: OwnVote | null): BallotView | null {
  const power = own?.power == null ? null : `${votes(own.power, tally.decimals)} votes`;

  if (own?.cast != null) {
    const cast = CAST[own.cast];
    return { cast, status: power === null ? `${cast}.` : `${cast}, with ${power}.`, warning: null };
  }
  if (state !== "active") return null;

  return {
    cast: null,
    status: power === null ? "" : `You have ${power}.`,
    warning: own?.isUnread
      ? "The governor does not tell whether you have voted. A second vote would fail."
      : null,
  };
}

/** Tokens give no votes until their holder has delegated them. Null where the token is not known. */
export function describeDelegation({ token, state }: VoteState): string | null {
  if (token == null) return null;

  return state === "pending"
    ? "Delegate before this vote opens."
    : "It counts for later votes, not for this one.";
}

export function describeAction(vote: VoteState, now: number, chainId: number): ActionView | null {
  const { steps, state, governor: to } = vote;
  if (isCancellable(vote)) return describeCancellation(vote);
  if (vote.exemptions !== undefined) return describeExemptions(vote.exemptions, vote);
  if (steps == null || !hasPassed(vote)) return null;

  const heading = "Carry it out";
  if (state === "succeeded" && steps.queue !== null)
    return {
      heading,
      text: "Anybody may queue it now. That begins the wait before its execution.",
      button: "Queue",
      goal: "queued",
      transaction: { to, data: steps.queue, value: "0x0" },
      isPossible: true,
    };

  const wei = BigInt(steps.value);
  const hindrance = findHindrance(vote, now);
  const cost =
    wei > 0n ? ` Whoever executes it sends ${Number(wei) / 1e18} ${nameCurrency(chainId)} with it.` : "";
  return {
    heading,
    text: `${hindrance ?? "Anybody may execute it now."}${cost}`,
    button: "Execute",
    goal: "executed",
    transaction: { to, data: steps.execute, value: `0x${wei.toString(16)}` },
    isPossible: hindrance === null,
  };
}

/** Why a proposal cannot be executed now; null where nothing is known against it. */
function findHindrance(vote: VoteState, now: number): string | null {
  const { executableAt, conditions = [] } = vote;
  if (executableAt != null && executableAt > now)
    return `It can be executed in ${span(executableAt - now)} (${utc(executableAt)}).`;

  const failing = conditions.find((condition) => !condition.holds && condition.fault === undefined);
  return failing
    ? told(`It cannot be executed while its condition on ${failing.marketId} fails.`, vote)
    : null;
}

function describeExemptions(calls: NonNullable<VoteState["exemptions"]>, { cancel }: VoteState): ActionView {
  const [next] = calls;
  const count =
    calls.length > 1 ? ` It takes ${calls.length} transactions, one for each canceller that exempts it.` : "";
  const need =
    cancel === undefined
      ? "It needs only the normal quorum, but the risk gate"
      : "One of the DAO's cancellers exempts it, but";

  return {
    heading: "Protect it",
    text: `${need} must be shown its calls once, before it is queued. Anybody may do that.${count}`,
    button: "Record the exemption",
    goal: "recorded",
    transaction: next === undefined ? null : { ...next, value: "0x0" },
    isPossible: true,
  };
}

function describeCancellation({ cancel, state, executableAt, steps, governor }: VoteState): ActionView {
  const heading = "Cancel it";
  const isReady = state === "queued" || cancel?.worksUnqueued === true;
  if (!isReady && cancel?.data != null && steps?.queue != null)
    return {
      heading,
      text: "It missed its raised quorum. Cancelling it takes two transactions: queue it first, and then cancel it here.",
      button: "Queue",
      goal: "queued",
      transaction: { to: governor, data: steps.queue, value: "0x0" },
      isPossible: true,
    };

  const transaction =
    isReady && cancel?.data != null ? { to: cancel.to, data: cancel.data, value: "0x0" } : null;
  const deadline = executableAt == null ? "" : ` From ${utc(executableAt)}, anybody can execute it instead.`;

  return {
    heading,
    text: `It missed its raised quorum, so anybody may cancel it ${isReady ? "now" : "once it is queued"}.${deadline}`,
    button: "Cancel the proposal",
    goal: "canceled",
    transaction,
    isPossible: transaction !== null,
  };
}
