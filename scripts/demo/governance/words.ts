import { percent } from "../../../committee/lib/words.ts";
import { HOUR_S, speakTime } from "../../market-data/hours.ts";
import { count, usd } from "../screen.ts";
import type { DaoResult, EventOf, Outcome, ProposalResult, TimelineEvent } from "./result.ts";

/** One event in a person's words; the proposal's name stands before it. */
export function inWords(event: TimelineEvent): string {
  switch (event.kind) {
    case "proposed":
      return `${event.by} proposes it`;
    case "scored":
      return `is scored ${percent(event.scoreBps)} ±${percent(event.spreadBps)} by ${event.contributors} nodes`;
    case "class":
      return classInWords(event);
    case "voted":
      return `${event.by} votes ${event.support} it with ${count(event.votes)}`;
    case "extended":
      return `reaches its quorum late: the vote goes on until ${speakTime(event.until)}`;
    case "hindsight": {
      const last = `has a last score and spread of ${percent(event.scoreBps + event.spreadBps)}`;
      return event.riskClass === event.standing
        ? `${last}, in the same class`
        : `${last}: ${event.riskClass}, had it come in time; it stays ${event.standing}`;
    }
    case "succeeded":
      return `passes: ${tallyInWords(event)}`;
    case "defeated":
      return `is defeated: ${tallyInWords(event)}`;
    case "queued":
      return `is queued, to be executed from ${speakTime(event.until)}`;
    case "refused":
      return `is not executed: ${event.why}`;
    case "executed":
      return "is executed";
    case "noted":
      return event.what;
  }
}

/** Class, why, and what follows from it, as the gate tells it. */
function classInWords(event: EventOf<"class">): string {
  const { riskClass, reason, scoreBps, spreadBps, quorumVotes, ownQuorumVotes, extraDelayS } = event;
  const risk = `score and spread are ${percent(scoreBps + spreadBps)}`;
  const why = `since ${reason === "scored" ? risk : "no fresh score came in time"}`;
  const own =
    quorumVotes === ownQuorumVotes ? ", as without the gate" : ` where ${count(ownQuorumVotes)} would do`;
  const longer = extraDelayS === 0 ? "" : `, and waits ${Math.round(extraDelayS / HOUR_S)} h longer`;
  return `is ${riskClass}, ${why}: it needs ${count(quorumVotes)} votes${own}${longer}`;
}

function tallyInWords({ forVotes, againstVotes, quorumVotes }: EventOf<"succeeded" | "defeated">): string {
  const missing = quorumVotes - forVotes;
  const short = missing > 0 ? `, ${count(missing)} too few` : "";
  return `${count(forVotes)} for, ${count(againstVotes)} against, ${count(quorumVotes)} needed${short}`;
}

/** `executed after 169 h`, and why not where it was not. */
export function ended(outcome: Outcome): string {
  const hours = `${Math.round(outcome.hours)} h`;
  if (outcome.end === "executed") return `executed after ${hours}`;
  if (outcome.end === "waiting") return `not executed after ${hours}`;
  return outcome.missingVotes > 0
    ? `defeated, ${count(outcome.missingVotes)} votes short`
    : "defeated by the votes against it";
}

/** `65,000 / 80,000`: votes for it, and votes needed; empty while it is not decided. */
export function votesInWords({ events, quorumVotes }: ProposalResult["gated"]): string {
  const decided = events.find((event) => event.kind === "succeeded" || event.kind === "defeated");
  return quorumVotes === null ? "" : `${count(decided?.forVotes ?? 0)} / ${count(quorumVotes)}`;
}

/** `5,000 WETH and 60,000 VOTE, USD 840,000` of what a treasury lost. */
export function lostInWords({ WETH, USDC, VOTE, usd: value }: DaoResult["losses"]): string {
  if (value < 1) return "nothing";
  const parts = Object.entries({ WETH, USDC, VOTE }).filter(([, amount]) => Math.round(amount) !== 0);
  const words = parts.map(([asset, amount]) => `${count(amount)} ${asset}`);
  return `${new Intl.ListFormat("en-GB").format(words)}, worth ${usd(value)}`;
}

/** What the gate did about an attack that it did not stop: how much later it was executed, and what was seen too late. */
export function passedInWords({ gated, ungated }: ProposalResult): string {
  const { hindsight, riskClass, outcome } = gated;
  const hours = Math.round(outcome.hours - ungated.outcome.hours);
  const later = ungated.outcome.end === "executed" ? `, ${hours} h later than without` : "";
  const tooLate =
    hindsight === null || hindsight.riskClass === riskClass
      ? ""
      : `; it stayed ${riskClass ?? "open"}, and its last score of ${percent(hindsight.scoreBps)} came too late to make it ${hindsight.riskClass}`;
  return `passed with the gate too${later}${tooLate}`;
}
