import type { VoteState } from "../committee/page/types.ts";
import { span, utc, votes } from "./format.ts";

/** Calls that nobody has proposed yet. */
export const isUnproposed = ({ id }: VoteState): boolean => id === "draft";

export const hasPassed = ({ state }: VoteState): boolean => state === "succeeded" || state === "queued";

/** The votes that count towards the quorum, and what is missing. `needed` is null where the quorum cannot be compared. */
export function countOf({ tally }: VoteState) {
  const { quorumOf = ["for", "abstain"], isUnknown } = tally;
  const cast = (quorumOf ?? []).reduce((sum, side) => sum + BigInt(tally[side]), 0n);
  const needed = tally.needed === null || quorumOf === null || isUnknown ? null : BigInt(tally.needed);
  const missing = needed === null || cast >= needed ? 0n : needed - cast;
  return { cast, needed, missing, isAhead: BigInt(tally.for) > BigInt(tally.against) };
}

/** Whether its votes are enough for the governor, but not for the canceller that gates it. */
function passesOnlyGovernor(vote: VoteState): boolean {
  const { cast, missing, isAhead } = countOf(vote);
  const normal = vote.tally.neededWithoutGate;

  return vote.cancel !== undefined && isAhead && missing > 0n && normal !== null && cast >= BigInt(normal);
}

/** Whether the governor has let it pass, and anybody can cancel it because it missed its raised quorum. */
export const isCancellable = (vote: VoteState): boolean =>
  vote.cancel !== undefined && vote.risk?.isFinal === true && hasPassed(vote) && countOf(vote).missing > 0n;

/** What the count of an open vote would mean if the vote ended now. */
function standInWords(vote: VoteState, short: string): string {
  const { needed, missing, isAhead } = countOf(vote);
  if (needed === null) return "Voting has begun";
  if (passesOnlyGovernor(vote)) return `Could be cancelled: ${short} short of its raised quorum`;
  if (missing > 0n) return `Would fail now: ${short} short`;
  if (vote.tally.hasOwnMajority) return "Has its quorum, and its type sets the majority";
  return isAhead ? "Would pass now" : "Would fail now: no majority for it";
}

/** Where a vote stands, in one line. */
export function tallyInWords(vote: VoteState, now: number): string {
  const { opensAt, closesAt, tally } = vote;
  const { missing, isAhead } = countOf(vote);
  const short = `${votes(missing, tally.decimals, "up")} votes`;
  if (isCancellable(vote))
    return `${short} short of its raised quorum: anybody can cancel it before it is executed`;

  switch (vote.state) {
    case "pending":
      return isUnproposed(vote) ? "Nobody has proposed it yet" : `Voting opens ${utc(opensAt)}`;
    case "active":
      return `${standInWords(vote, short)} · closes in ${span(Math.max(0, closesAt - now))}`;
    case "defeated":
      if (missing > 0n) return `Defeated: ${short} short`;
      return isAhead || tally.isUnknown ? "Defeated" : "Defeated: no majority for it";
    case "succeeded":
      return "Passed, not executed yet";
    case "queued":
      return "Passed and queued, not executed yet";
    case "executed":
      return "Passed and executed";
    case "canceled":
      return passesOnlyGovernor(vote) ? `Cancelled: ${short} short of its raised quorum` : "Cancelled";
    case "expired":
      return "Passed, but never executed";
    case "unknown":
      return "Its state is not known: it may be open";
  }
}

/** Of a proposal that has failed under a gate: what the same votes would have done without it. */
export function compareWithoutGate(vote: VoteState, now: number): string | null {
  const { state, risk, tally, closesAt } = vote;
  const { cast, needed, missing, isAhead } = countOf(vote);
  const passed = "Without the gate, this would have passed.";
  const failed = "It would have failed without the gate too.";
  const unknown = "Whether it would have passed without the gate is not known.";

  const wasStopped = state === "canceled" && closesAt <= now && passesOnlyGovernor(vote);
  if (risk === null || (state !== "defeated" && !wasStopped)) return null;
  if (wasStopped) return passed;

  // A canceller acts only after the vote, so a defeat is the governor's own.
  if (vote.cancel !== undefined || risk.class === "Low") return failed;
  if (needed === null || tally.neededWithoutGate === null) return unknown;
  if (missing === 0n || cast < BigInt(tally.neededWithoutGate)) return failed;
  if (tally.hasOwnMajority) return unknown;

  return isAhead ? passed : failed;
}
