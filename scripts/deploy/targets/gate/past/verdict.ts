// What a gate's terms would have done to proposals that a DAO executed.
import { ONE_BPS, toQuorums } from "../../../../../committee/proposals/chain/quorums.ts";
import type { QuorumBase, QuorumTerms, RiskClass } from "../../../../../committee/proposals/chain/quorums.ts";

/** The Elevated quorum may stop one executed proposal in so many. */
export const TOLERATED_ONE_IN = 20;
const STEP_BPS = 1_00;

export type UnreadCause = "creation" | "past" | "state" | "simulation" | "limit";

/** Null stands for what could not be read. */
export interface PastProposal {
  readonly id: bigint;
  /** Its proposer's words. */
  readonly title: string | null;
  /** The votes that the canceller counts. */
  readonly turnout: bigint | null;
  readonly base: QuorumBase | null;
  readonly riskClass: RiskClass | null;
  /** Why it has no class. */
  readonly unread?: UnreadCause | undefined;
}

export type Verdict = "passes" | "stopped" | "unknown";

/** Whether the canceller would cancel it in this class (X1); null if its votes or its quorum are unknown. */
export function isShortAs(
  riskClass: RiskClass,
  { turnout, base }: PastProposal,
  terms: QuorumTerms,
): boolean | null {
  if (turnout === null || base === null) return null;

  return riskClass !== "Low" && turnout < toQuorums(base, terms)[riskClass];
}

/** Without a class the verdict is unknown at any turnout, because the quorum of that time may be unread too. */
export function judge(proposal: PastProposal, terms: QuorumTerms): Verdict {
  const isShort = proposal.riskClass && isShortAs(proposal.riskClass, proposal, terms);
  if (isShort === null) return "unknown";

  return isShort ? "stopped" : "passes";
}

export const countStoppedAsElevated = (proposals: readonly PastProposal[], terms: QuorumTerms): number =>
  proposals.filter((one) => one.riskClass === "Elevated" && judge(one, terms) === "stopped").length;

/** The terms with the highest Elevated quorum that stops at most one in twenty; null if the given ones do. */
export function suggestTerms(proposals: readonly PastProposal[], terms: QuorumTerms): QuorumTerms | null {
  const isTolerable = (tried: QuorumTerms): boolean =>
    countStoppedAsElevated(proposals, tried) * TOLERATED_ONE_IN <= proposals.length;
  if (isTolerable(terms)) return null;

  const lowerTo = (elevatedQuorumBps: number): QuorumTerms => ({
    ...terms,
    settings: { ...terms.settings, elevatedQuorumBps },
  });

  let bps = Math.floor(Number(terms.settings.elevatedQuorumBps) / STEP_BPS) * STEP_BPS;
  while (bps > ONE_BPS && !isTolerable(lowerTo(bps))) bps -= STEP_BPS;

  return lowerTo(bps);
}
