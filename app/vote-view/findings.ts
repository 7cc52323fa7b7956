import { sentence, trueOf } from "../../committee/lib/words.ts";
import type { VoteState } from "../../committee/page/types.ts";
import { utc } from "../format.ts";
import { CLASSES, bandsOf, classOf, gapsOf, isFlagged, newestRiskOf } from "../standing.ts";
import { told } from "./names.ts";

/** What the rules found, and what the committee made of it. */
export interface FindingsView {
  /** Says of when they are. */
  readonly label: string;
  /** The strongest first. */
  readonly reasons: readonly string[];
  /** The newest score, and how it relates to the class that the gate goes by. */
  readonly score: readonly string[];
}

/** ", as of 9 Mar, 23:30 UTC". Earlier releases give that time only with the voters, or not at all. */
export function dateCheck({ checkedAt, voters }: VoteState): string {
  const time = checkedAt ?? voters?.asOf;
  return time === undefined ? "" : `, as of ${utc(time)}`;
}

function listFindings(vote: VoteState): readonly string[] {
  const gaps = gapsOf(vote);
  return vote.why.filter((reason) => !gaps.includes(reason)).map((reason) => told(reason, vote));
}

/** Null where the newest findings give another class than the one that the gate fixed: they do not explain it then. */
export function findMainFinding(vote: VoteState): string | null {
  const [finding] = listFindings(vote);
  const newest = newestRiskOf(vote);
  if (finding === undefined || newest === null || classOf(newest, bandsOf(vote)) !== vote.risk?.class)
    return null;

  // Every later vote outdates a finding about the votes.
  return `${finding.replace(/\.$/, "")}${/\bvote/.test(finding) ? dateCheck(vote) : ""}`;
}

export function describeFindings(vote: VoteState): FindingsView {
  const reasons = listFindings(vote).map(sentence);

  return {
    label: `${reasons.length === 0 ? "No rule speaks against it" : "What the rules found"}${dateCheck(vote)}`,
    reasons,
    score: describeScore(vote),
  };
}

const toPoints = (bps: number): number => Math.floor(bps / 100);

function describeScore(vote: VoteState): readonly string[] {
  const { risk, score, review } = vote;
  if (risk?.reason === "no-score-in-time")
    return [
      "The gate takes only an unflagged score from the start of the vote. No other changes the quorum.",
    ];

  const newest = newestRiskOf(vote);
  if (newest === null) return [];

  const bands = bandsOf(vote);
  const isReview = score === null && review !== undefined;
  const name = isFlagged(vote) ? "Flagged risk score" : "Risk score";
  const scale = isReview ? "" : `; high from ${toPoints(bands.strictFromBps)} on`;

  return trueOf([
    `${name}: ${toPoints(newest)} of 100${scale}. This is not a probability.`,
    isReview && "It is by the rules alone: no committee has signed it.",
    risk?.reason === "awaiting-score" && "Only a score from after the start of the vote sets the quorum.",
    risk?.reason === "scored" &&
      risk.class !== classOf(newest, bands) &&
      `Its risk score was ${toPoints(risk.riskBps ?? 0)} when its class was fixed. So it has the quorum of ${CLASSES[risk.class].words.toLowerCase()}, whatever its score is now.`,
  ]);
}
