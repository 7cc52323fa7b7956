import { trueOf } from "../committee/lib/words.ts";
import { RISK_CLASSES } from "../committee/page/types.ts";
import type { RiskClass, VoteState } from "../committee/page/types.ts";

/** A class has the name that contracts, commands and manual give it. */
export const CLASSES: Readonly<Record<RiskClass, Readonly<Record<"shape" | "words", string>>>> = {
  Low: { shape: "○", words: "Risk class Low" },
  Elevated: { shape: "▲", words: "Risk class Elevated" },
  Strict: { shape: "■", words: "Risk class Strict" },
};

export interface Bands {
  readonly elevatedFromBps: number;
  readonly strictFromBps: number;
}

/** For a governor that has no bands of its own: those of a review. The scorer is too large to be loaded for them. */
const USUAL_BANDS: Bands = { elevatedFromBps: 2_000, strictFromBps: 4_000 };

export const bandsOf = ({ risk }: Pick<VoteState, "risk">): Bands => ({
  elevatedFromBps: risk?.elevatedFromBps ?? USUAL_BANDS.elevatedFromBps,
  strictFromBps: risk?.strictFromBps ?? USUAL_BANDS.strictFromBps,
});

export const classOf = (riskBps: number, { elevatedFromBps, strictFromBps }: Bands): RiskClass =>
  riskBps >= strictFromBps ? "Strict" : riskBps >= elevatedFromBps ? "Elevated" : "Low";

/** The newest score with its spread; null where there is none. */
export const newestRiskOf = ({ score, review, risk }: VoteState): number | null =>
  score === null ? (review?.scoreBps ?? risk?.riskBps ?? null) : score.scoreBps + score.spreadBps;

export const isOpen = ({ state }: VoteState): boolean => ["pending", "active", "unknown"].includes(state);

/** Whether a gate applies, and no score has fixed the class. */
export const isUnscored = ({ risk }: VoteState): boolean =>
  risk?.reason === "awaiting-score" || risk?.reason === "no-score-in-time";

export const isFlagged = ({ score }: VoteState): boolean =>
  score?.status === "degraded" || score?.isFlagged === true;

/** What was not read or not tried, a sentence each. */
export function gapsOf(vote: VoteState): readonly string[] {
  const { unchecked, warnings = [], conditions = [], calls } = vote;
  const isDoubted = calls.some(({ problems }) => problems.length > 0);
  return [
    ...warnings,
    ...unchecked,
    ...trueOf([
      unchecked.length === 0 && isDoubted && "A call could not be read, or is not what it says.",
      conditions.some(({ fault }) => fault !== undefined) && "One of its conditions is not what it seems.",
      isFlagged(vote) && "Its score is flagged: some inputs could not be read.",
    ]),
  ];
}

/** How the page warns of a proposal. */
export interface Standing {
  /** Null where the page vouches for no class: it is never green then. */
  readonly riskClass: RiskClass | null;
  readonly words: string;
}

const withoutClass = (words: string): Standing => ({ riskClass: null, words });

/** The worst of the class that the governor fixed, that of the newest score, and that of a review. */
function worstClassOf(vote: VoteState): RiskClass | undefined {
  const { risk, score, review } = vote;
  const known = [
    risk?.reason === "scored" && risk.class,
    score !== null && classOf(score.scoreBps + score.spreadBps, bandsOf(vote)),
    review?.class,
  ];
  return RISK_CLASSES.findLast((one) => known.includes(one));
}

/** A score that is missing is never called risk, although the gate then asks for as much as of a high one. */
export function standingOf(vote: VoteState): Standing {
  const { risk, loans } = vote;
  const riskClass = worstClassOf(vote);

  if (riskClass === undefined || riskClass === "Low") {
    if (loans?.some(({ dueLoans }) => dueLoans > 0)) return { riskClass: "Elevated", words: "Loans at risk" };
    if (isUnscored(vote) && isFlagged(vote)) return withoutClass("Score flagged");
    if (risk?.reason === "no-score-in-time") return withoutClass("Not scored in time");
    if (risk?.reason === "exempt") return withoutClass("Exempt from the risk gate");
    if (riskClass === undefined) return withoutClass("Not checked yet");
    if (loans === null || gapsOf(vote).length > 0) return withoutClass("Not fully checked");
  }

  const { words } = CLASSES[riskClass];
  return { riskClass, words: risk?.reason === "awaiting-score" ? `${words} so far` : words };
}
