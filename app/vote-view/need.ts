import { UNKNOWN_GATE } from "../../committee/lib/words.ts";
import type { RiskState, VoteState } from "../../committee/page/types.ts";
import { isUnproposed } from "../count.ts";
import { span, votes } from "../format.ts";
import { isFlagged, isOpen, isUnscored } from "../standing.ts";
import { explainClass } from "./findings.ts";
import { isUnderWay } from "./notices.ts";

/** How many votes a proposal needs, and why. */
export interface NeedView {
  /** "Needs 80,000 votes instead of 40,000". */
  readonly headline: string;
  /** Completes the headline's sentence. */
  readonly reason: string;
  /** What raised the quorum; null where nothing is known to have. */
  readonly raisedBy: "Elevated" | "Strict" | "none" | null;
}

/** Null for a proposal that ended before it had a quorum. */
export function describeNeed(vote: VoteState): NeedView | null {
  const { tally, risk } = vote;
  const { needed, neededWithoutGate: normal } = tally;
  if (needed === null || isUnproposed(vote)) return describeUnknownNeed(vote);

  const count = (amount: string): string => votes(BigInt(amount), tally.decimals, "up");
  const headline = `${isOpen(vote) ? "Needs" : "Needed"} ${count(needed)} votes`;
  if (risk === null || risk.class === "Low" || needed === normal)
    return { headline, reason: explainNormalQuorum(vote), raisedBy: null };

  return {
    headline: normal === null ? headline : `${headline} instead of ${count(normal)}`,
    reason: `because ${explainRaise(vote, risk)}.`,
    raisedBy: isUnscored(vote) ? "none" : risk.class,
  };
}

function describeUnknownNeed(vote: VoteState): NeedView | null {
  if (vote.state === "pending") {
    const reason = isUnscored(vote)
      ? "and is raised if it is risky, or not scored in time."
      : vote.isGateUnknown
        ? UNKNOWN_GATE
        : "";
    return { headline: "Its quorum is set when voting opens", reason, raisedBy: null };
  }

  return isOpen(vote) ? { headline: "Its quorum is not known", reason: "", raisedBy: null } : null;
}

function explainNormalQuorum(vote: VoteState): string {
  const { risk, isGateUnknown } = vote;
  if (isGateUnknown) return `or more. ${UNKNOWN_GATE}`;
  if (risk === null) return "as usual: no risk gate was found for it.";
  if (risk.reason === "exempt") return "as usual: it is exempt from the risk gate.";

  return risk.class === "Low" ? `as usual, because ${explainClass(vote, "Low")}.` : "as usual.";
}

function explainRaise(vote: VoteState, risk: RiskState): string {
  if (!isUnscored(vote)) return explainClass(vote, risk.class);

  const outlook = risk.isFinal ? "" : ". It may need fewer later";
  if (isFlagged(vote)) return `the committee's score is flagged${outlook}`;

  return risk.isFinal
    ? "the committee did not score it in time"
    : `the committee's score is not in yet${outlook}`;
}

/** The wait that the gate adds. Until the class is final, the chain tells only the longest that it can be. */
export function describeDelay(vote: VoteState): string | null {
  const { risk } = vote;
  if (risk === null || risk.extraDelaySeconds === 0 || !isUnderWay(vote)) return null;

  const longer = `${span(risk.extraDelaySeconds).replaceAll("\u00a0", " ")} longer`;
  if (!risk.isFinal) return `Its execution may wait up to ${longer}.`;

  return `${isOpen(vote) ? "If it passes, it" : "Its execution"} waits ${longer}.`;
}
