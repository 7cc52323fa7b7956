import { sentence, trueOf } from "../../committee/lib/words.ts";
import type { RiskClass, VoteState } from "../../committee/page/types.ts";
import { utc } from "../format.ts";
import { bandsOf, classOf, gapsOf, newestRiskOf } from "../standing.ts";
import { told } from "./names.ts";
import { isUnderWay } from "./notices.ts";

/** What the rules found, and what the committee made of it. */
export interface FindingsView {
  /** The strongest first, and never none. Once the proposal has ended, also what was not checked. */
  readonly reasons: readonly string[];
  /** The newest score, and how it relates to the class that the gate goes by. */
  readonly score: readonly string[];
}

/** ", as of 9 Mar, 23:30 UTC" */
export const dateCheck = ({ checkedAt }: VoteState): string =>
  checkedAt === null ? "" : `, as of ${utc(checkedAt)}`;

/** Every later vote outdates a finding about the votes, so such a finding carries its date. */
function listFindings(vote: VoteState): readonly string[] {
  const gaps = gapsOf(vote);

  return vote.why
    .filter((reason) => !gaps.includes(reason))
    .map((reason) => `${told(reason, vote)}${/\bvot/.test(reason) ? dateCheck(vote) : ""}`);
}

/** Whether the newest score, and so the newest findings, give the class that the gate has fixed. */
function isClassCurrent(vote: VoteState): boolean {
  const newest = newestRiskOf(vote);
  return newest !== null && classOf(newest, bandsOf(vote)) === vote.risk?.class;
}

/** Completes "because ...". Findings of another class than the fixed one do not explain it, and are left out. */
export function explainClass(vote: VoteState, riskClass: RiskClass): string {
  const words = `its risk class ${isClassCurrent(vote) ? "is" : "was fixed as"} ${riskClass}`;
  if (!isClassCurrent(vote)) return words;

  const [finding] = listFindings(vote);
  return finding === undefined || riskClass === "Low" ? words : `${words}: ${finding}`;
}

export function describeFindings(vote: VoteState): FindingsView {
  const found = listFindings(vote);
  const reasons = found.length === 0 ? [`No rule speaks against it${dateCheck(vote)}`] : found;
  const gaps = isUnderWay(vote) ? [] : gapsOf(vote).map((gap) => told(gap, vote));

  return { reasons: [...reasons, ...gaps].map(sentence), score: describeScore(vote) };
}

const WHICH_SCORE_COUNTS = "Only a score from soon after voting opens sets the quorum.";

const toPoints = (bps: number): number => Math.floor(bps / 100);

function describeScore(vote: VoteState): readonly string[] {
  const { risk, score, review } = vote;
  if (risk?.reason === "no-score-in-time") return [WHICH_SCORE_COUNTS];

  const newest = newestRiskOf(vote);
  if (newest === null) return [];

  const isReview = score === null && review !== undefined;
  const scale = isReview ? "" : `; Strict from ${toPoints(bandsOf(vote).strictFromBps)} on`;

  return trueOf([
    `Risk score: ${toPoints(newest)} of 100${scale}. This is not a probability.`,
    isReview && "It is by the rules alone: no committee has signed it.",
    risk?.reason === "scored" &&
      !isClassCurrent(vote) &&
      `Its risk score was ${toPoints(risk.riskBps ?? 0)} when its class was fixed.`,
    risk?.reason === "awaiting-score" && WHICH_SCORE_COUNTS,
  ]);
}
