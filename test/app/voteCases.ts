import { parseEther } from "ethers";
import { findScales } from "../../app/vote-view/bars.ts";
import { describeVote } from "../../app/vote-view/describe.ts";
import type { VoteContext, VoteView } from "../../app/vote-view/describe.ts";
import type { RiskState, TallyState, VoteState } from "../../committee/page/types.ts";
import { aVote } from "./aState.ts";
import { BEGUN } from "./sixProposals.ts";

export const DAY = 86_400;

export const toWei = (votes: number): string => parseEther(String(votes)).toString();

export const withTally = (vote: VoteState, more: Partial<TallyState>): VoteState => ({
  ...vote,
  tally: { ...vote.tally, ...more },
});

export const withRisk = (vote: VoteState, more: Partial<RiskState>): VoteState => ({
  ...vote,
  risk: { ...vote.risk!, ...more },
});

const KNOWN = { unchecked: [], checkedAt: BEGUN, delaySeconds: 2 * DAY };

/** Low risk, with 36,000 of the 40,000 votes that it needs. */
export const HARMLESS = withTally(aVote("harmless", KNOWN), { for: toWei(36_000) });

/** High risk, with 60,000 votes: enough for the normal quorum, and 20,000 short of its own. */
export const DRAIN = withRisk(
  withTally(aVote("loan", { ...KNOWN, why: ["it lets 60.4 % of the treasury's value leave"] }), {
    for: toWei(60_000),
    against: toWei(12_000),
  }),
  { extraDelaySeconds: 3 * DAY },
);

/** Harmless by a score that came too late to count. */
export const UNSCORED = withRisk(withTally(HARMLESS, { needed: toWei(80_000) }), {
  class: "Strict",
  reason: "no-score-in-time",
  riskBps: null,
  extraDelaySeconds: 3 * DAY,
});

/** Harmless by a score from before its vote, which has not opened. */
export const PENDING = withRisk(
  withTally({ ...UNSCORED, state: "pending" }, { for: "0", needed: null, neededWithoutGate: null }),
  { reason: "awaiting-score", isFinal: false },
);

export const DEFEATED: VoteState = { ...DRAIN, state: "defeated" };

/** The view of a live node's only proposal, with plain spaces in the place of those that do not break. */
export function viewOf(vote: VoteState, more: Partial<VoteContext> = {}): VoteView {
  const context = { now: BEGUN, scales: findScales([vote]), chainId: 31_337, own: null, ...more };

  return JSON.parse(JSON.stringify(describeVote(vote, context)).replaceAll("\u00a0", " ")) as VoteView;
}
