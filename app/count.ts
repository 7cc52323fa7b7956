import type { ConditionState, VoteState } from "../committee/page/types.ts";
import { span, utc, votes } from "./format.ts";

/** Calls that nobody has proposed yet. */
export const isDraft = ({ id }: VoteState): boolean => id === "draft";

export const hasPassed = ({ state }: VoteState): boolean => state === "succeeded" || state === "queued";

/** Nodes and recordings of earlier releases say `holds` at any score. */
export const isFailing = ({ holds, nowBps, belowBps }: ConditionState): boolean =>
  !holds || nowBps === null || nowBps >= belowBps;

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
      return isDraft(vote) ? "A draft: nobody has proposed it yet" : `Voting opens ${utc(opensAt)}`;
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

/** The count is the chain's of now, and the list of voters is that of the nodes' last round. */
export function votersInWords({ voters, tally, state }: VoteState): string {
  if (voters == null) return "The single votes could not be read.";

  const { count, largest, asOf } = voters;
  const listed = largest.reduce((sum, { weight }) => sum + BigInt(weight), 0n);
  const later = BigInt(tally.for) + BigInt(tally.against) + BigInt(tally.abstain) - listed;
  const isWhole = largest.length >= count;
  const who = count === 1 ? "1 address" : `${count.toLocaleString("en-US")} addresses`;
  if (!isWhole) return `${who} had voted by ${utc(asOf)}. Later votes are counted, but not listed.`;
  if (later <= 0n)
    return count === 0 ? `Nobody had voted by ${utc(asOf)}.` : `${who} had voted by ${utc(asOf)}.`;

  const amount = `${votes(later, tally.decimals)}${count === 0 ? "" : " more"} votes`;
  const listing =
    state === "active" ? "They are listed after the nodes' next round." : "They are counted, but not listed.";
  return `${amount} came after ${utc(asOf)}. ${listing}`;
}
