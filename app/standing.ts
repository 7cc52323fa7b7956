import { trueOf } from "../committee/lib/words.ts";
import { RISK_CLASSES } from "../committee/page/types.ts";
import type { RiskClass, VoteState } from "../committee/page/types.ts";

/** The contracts' classes in a voter's words. */
export const CLASSES: Readonly<Record<RiskClass, Readonly<Record<"shape" | "words" | "advice", string>>>> = {
  Low: { shape: "○", words: "Low risk", advice: "No danger was found." },
  Elevated: { shape: "▲", words: "Elevated risk", advice: "Read what it does before you vote." },
  Strict: { shape: "■", words: "High risk", advice: "Look closely before you vote." },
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

/** What was not read or not tried, a sentence each. */
export function gapsOf({
  unchecked,
  warnings = [],
  conditions = [],
  calls,
  why,
  score,
}: VoteState): readonly string[] {
  const isDoubted = calls.some(({ problems }) => problems.length > 0);
  // Earlier releases tell of a failed simulation among the reasons.
  const said = unchecked ?? why.filter((reason) => reason.startsWith("simulation:"));
  return [
    ...warnings,
    ...said,
    ...trueOf([
      said.length === 0 && isDoubted && "A call could not be read, or is not what it says.",
      conditions.some(({ fault }) => fault !== undefined) && "One of its conditions is not what it seems.",
      score?.status === "degraded" && "The committee lacked some of what it needs for a score.",
    ]),
  ];
}

/** How the page warns of a proposal. */
export interface Standing {
  /** Null where the page vouches for no class: it is never green then. */
  readonly riskClass: RiskClass | null;
  readonly words: string;
  readonly advice: string;
}

const withoutClass = (words: string, advice: string): Standing => ({ riskClass: null, words, advice });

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

export function standingOf(vote: VoteState): Standing {
  const { risk, loans } = vote;
  const riskClass = worstClassOf(vote);
  if (risk?.reason === "no-score-in-time" && riskClass !== "Strict")
    return { riskClass: "Strict", words: "Not checked in time", advice: "It counts as high risk." };
  if (risk?.reason === "exempt" && (riskClass ?? "Low") === "Low")
    return withoutClass("Exempt from the risk gate", "Read its calls yourself.");
  if (riskClass === undefined)
    return withoutClass(
      "Not checked yet",
      risk === null ? "Read its calls yourself." : "Until it is, it counts as high risk.",
    );
  if (riskClass === "Low" && loans?.some(({ dueLoans }) => dueLoans > 0))
    return { riskClass: "Elevated", words: "Loans at risk", advice: "Some could be liquidated at once." };
  if (riskClass === "Low" && (loans === null || gapsOf(vote).length > 0))
    return withoutClass("Not fully checked", "Part of it was not read or not tried.");
  const { words, advice } = CLASSES[riskClass];
  return {
    riskClass,
    words: risk?.reason === "awaiting-score" ? `${words} so far` : words,
    advice: isOpen(vote) || riskClass === "Low" ? advice : "",
  };
}
