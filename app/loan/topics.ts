import type {
  Amount,
  History,
  LoanState,
  PastEvent,
  VoteOnLoan,
} from "../../committee/page/borrower/types.ts";
import type { VoteState } from "../../committee/page/types.ts";
import type { Stop } from "../../committee/pool/protocol.ts";
import { count, feeInWords, healthInWords, listNames, moment, usd, withNames } from "../format.ts";
import { gapsOf } from "../standing.ts";
import { plainly } from "../vote-view/names.ts";
import type { Context, Part, Statement } from "./types.ts";

const NOTHING: Part = { warnings: [], topics: [] };

/** Interest moves a health by less than this share between two blocks. */
const SAME = 1e-4;

const findVote = ({ marketId }: VoteOnLoan, known: readonly VoteState[]): VoteState | undefined =>
  known.find((vote) => vote.marketId === marketId);

/** The pool itself gives the loan's health after the calls, so their events would add nothing to it. */
const NO_EVENTS = "did not give the calls' events";

const isPartlyTried = (vote: VoteState): boolean => gapsOf(vote).some((gap) => !gap.includes(NO_EVENTS));

/** Whether a proposal was tried as a whole, and leaves the loan as healthy as it is. */
export function isHarmless(effect: VoteOnLoan, health: number | null, known: readonly VoteState[]): boolean {
  const after = effect.after?.health;
  const vote = findVote(effect, known);
  if (after == null || health === null || vote === undefined) return false;

  return after > health * (1 - SAME) && !isPartlyTried(vote);
}

/** Whether a proposal would let the loan be liquidated. To one that is due anyway, it is a danger only if it lowers the health. */
export const isDanger = ({ after }: VoteOnLoan, health: number | null): boolean =>
  after?.isDue === true && (health === null || health >= 1 || (after.health ?? health) < health * (1 - SAME));

/** What proposals would do to a loan. Those that may harm it are warnings, the worst first. */
export function describeVotes({ votes, health }: LoanState, { state, isRun }: Context): Part {
  if (isRun || state.seatless !== undefined) return NOTHING;

  const describe = (effect: VoteOnLoan): Statement => {
    const vote = findVote(effect, state.votes);
    const isPartial = effect.after !== null && vote !== undefined && isPartlyTried(vote);

    return {
      lead: vote?.does[0] === undefined ? "A proposal." : `Proposal: ${plainly(vote.does[0], vote)}`,
      href: `#/vote/${effect.marketId}`,
      text: `${describeEffect(effect, health)}${isPartial ? " Part of the proposal was not read or not tried." : ""}`,
    };
  };

  const due = votes.filter((effect) => isDanger(effect, health));
  const harmless = votes.filter((effect) => !due.includes(effect) && isHarmless(effect, health, state.votes));
  const doubtful = votes.filter((effect) => !due.includes(effect) && !harmless.includes(effect));
  const none = state.missingVotes ?? "This node knows no proposal that may still be executed.";

  const topic = {
    title: harmless.length < votes.length ? "Other open votes" : "Open votes",
    gist: votes.length > 0 ? `${harmless.length} harmless to it` : "none found",
    statements: votes.length > 0 ? harmless.map(describe) : [{ text: none }],
  };

  return {
    warnings: [
      ...due.map((effect) => ({ ...describe(effect), kind: "problem" as const })),
      ...doubtful.map((effect) => ({ ...describe(effect), kind: "doubt" as const })),
    ],
    topics: topic.statements.length > 0 ? [topic] : [],
  };
}

function describeEffect(effect: VoteOnLoan, now: number | null): string {
  const { after } = effect;
  if (after === null) return "This node could not try it on this loan.";

  const liquidated = "The loan could be liquidated at once.";
  const isWorse = isDanger(effect, now);
  if (after.health === null && after.isDue)
    return isWorse ? liquidated : "The pool does not tell whether it would make the loan worse.";
  if (after.health === null) return "The loan could not be liquidated at once.";

  const isSame = now !== null && Math.abs(after.health - now) < SAME * now;
  const health = `The loan's health would ${isSame ? "stay" : "be"} ${healthInWords(after.health)}.`;

  return isWorse ? `${health} ${liquidated}` : health;
}

const STOP_NAMES: Readonly<Record<Stop, string>> = {
  "ltv-zero": "closed to new loans",
  frozen: "frozen",
  paused: "paused",
};

/** What the borrower can still do with an asset that the pool has stopped. */
export function describeStops({ assets }: LoanState, { inPool }: Context): Part {
  const warnings: Statement[] = [];
  const statements: Statement[] = [];

  for (const [stop, text] of Object.entries(inPool.words.stops) as [Stop, string][]) {
    // An LTV of 0 does not concern what is only owed.
    const names = assets
      .filter(({ stopped, collateralUsd }) => stopped === stop && (stop !== "ltv-zero" || collateralUsd > 0))
      .map(({ name }) => withNames(name, {}));
    const lead = `${listNames(names)} ${names.length > 1 ? "are" : "is"} ${STOP_NAMES[stop]} now.`;

    if (names.length > 0) warnings.push({ lead, text, kind: "problem" });
    else statements.push({ lead: `If an asset is ${STOP_NAMES[stop]}:`, text });
  }

  if (warnings.length + statements.length === 0)
    statements.push({ text: "Nobody can freeze this market. You can always repay and add collateral." });
  if (assets.some(({ stopped }) => stopped === null))
    warnings.push({ text: "The pool does not say what is stopped now.", kind: "doubt" });

  return {
    warnings,
    topics: statements.length > 0 ? [{ title: "What a freeze lets you do", statements }] : [],
  };
}

/** What keepers and liquidators did to a loan. Undefined where nobody has looked, null where it could not be read. */
export function describeHistory(history: History | null | undefined): Part {
  if (history === undefined) return NOTHING;

  const title = "History";
  if (history === null) {
    const text = "Repayments by keepers and liquidations could not be read. There may have been some.";
    return {
      warnings: [],
      topics: [{ title, gist: "could not be read", statements: [{ text, kind: "doubt" }] }],
    };
  }

  const { since, events, repayments, liquidations, feesUsd } = history;
  const fees = feesUsd === null ? "fees of unknown worth" : `${usd(feesUsd)} in fees`;
  const repaid = repayments === 0 ? "no repayment" : `${count(repayments, "repayment")} for ${fees}`;
  const liquidated = liquidations === 0 ? "no liquidation" : count(liquidations, "liquidation");
  const limits = [
    events.length < repayments + liquidations && `The newest ${events.length} are listed.`,
    repayments > 0 && "Fees in USD are at today's price of the debt.",
    "Nothing earlier was read.",
  ];

  const statements: Statement[] = [
    { text: `Since ${moment(since)}: ${repaid}, and ${liquidated}.` },
    ...events.map(describeEvent),
    { text: limits.filter(Boolean).join(" "), kind: "soft" },
  ];
  const counts = [repayments > 0 && count(repayments, "repayment"), liquidations > 0 && liquidated];

  return {
    warnings: [],
    topics: [{ title, gist: counts.filter(Boolean).join(", ") || "nothing found", statements }],
  };
}

export function describeAmount({ amount, name }: Amount): string {
  const digits = amount < 1_000 ? { maximumSignificantDigits: 4 } : { maximumFractionDigits: 0 };
  const figure = amount < 1e-6 ? "under 0.000001" : amount.toLocaleString("en-US", digits);

  return `${figure}\u00a0${withNames(name, {})}`;
}

export const describeBonus = ({ feeUsd }: PastEvent): string =>
  feeUsd === null
    ? "What was taken includes the liquidator's bonus, whose worth is not known."
    : `The liquidator's bonus cost ${usd(feeUsd)}, and the pool may have taken a fee besides.`;

function describeEvent(event: PastEvent): Statement {
  const { kind, time, repaid, taken, feeBps, feeUsd, healthBefore, healthAfter } = event;
  const lead = `${moment(time)}:`;
  const deal = `repaid ${describeAmount(repaid)} and took ${describeAmount(taken)}.`;
  if (kind === "liquidation")
    return { lead, text: `A liquidator ${deal} ${describeBonus(event)}`, kind: "problem" };
  if (feeBps === null || healthBefore === null || healthAfter === null)
    return { lead, text: `A keeper ${deal}`, kind: "note" };

  const fee = `Fee ${feeInWords(feeBps)}${feeUsd === null ? "" : `, ${usd(feeUsd)}`}.`;
  const health = `Health from ${healthInWords(healthBefore)} to ${healthInWords(healthAfter)}.`;

  return { lead, text: `A keeper ${deal} ${fee} ${health}`, kind: "note" };
}
