import type { FallChance, LoanAlarm, LoanState } from "../../committee/page/borrower/types.ts";
import type { VoteState } from "../../committee/page/types.ts";
import { listNames, usd, withNames } from "../format.ts";
import type { ProtectionPart } from "./protection.ts";
import { computeShortfall } from "./shortfall.ts";
import { isDanger, isHarmless } from "./topics.ts";
import type { Context, Verdict } from "./types.ts";

/** Chances within three days from which the page warns. */
const ELEVATED_BPS = 1_00;
const HIGH_BPS = 10_00;
/** Below this health the advice names the repayment that would reach it. */
export const ADVISED_HEALTH = 1.1;

/** Answers "Is my loan safe?". Green needs everything to be known. */
export function judgeLoan(loan: LoanState, context: Context): Verdict {
  const { outdated } = context;
  const verdict = judgeReading(loan, context);
  if (outdated === null) return verdict;

  // A danger does not end because the node falls silent.
  return verdict.tone === "Strict"
    ? { tone: "Strict", sentence: `When last read: ${verdict.sentence}` }
    : { tone: "none", sentence: "Whether it is safe is not known now." };
}

function judgeReading(loan: LoanState, { state, inPool }: Context): Verdict {
  const { health, chance, alarm } = loan;

  if (health === null) return { tone: "none", sentence: "Its health is unknown." };
  if (
    health < 1 &&
    inPool.words.isPauseOfLiquidations &&
    loan.assets.some(({ stopped }) => stopped === "paused")
  )
    return { tone: "Strict", sentence: "It can be liquidated as soon as the pause ends." };
  if (health < 1) return { tone: "Strict", sentence: "It can be liquidated now." };
  if (isDueByVote(loan)) return { tone: "Strict", sentence: "A proposal would let it be liquidated." };
  if (alarm !== undefined) return { tone: "Strict", sentence: describeAlarm(loan, alarm) };

  const standing = "It cannot be liquidated now.";
  if (state.seatless !== undefined)
    return { tone: "none", sentence: `${standing} This node makes no forecasts.` };
  if (chance === null) return { tone: "none", sentence: `${standing} Its chance of liquidation is unknown.` };

  const worst = chance.threeDaysBps ?? chance.dayBps;
  if (worst >= HIGH_BPS || chance.bound === "at least")
    return { tone: "Strict", sentence: "It is in danger." };
  if (worst >= ELEVATED_BPS) return { tone: "Elevated", sentence: "It is at some risk." };

  const caveat = findCaveat(loan, chance, state.votes);

  return caveat === null
    ? { tone: "Low", sentence: "A liquidation is unlikely in the next three days." }
    : { tone: "none", sentence: caveat };
}

/** Only a loan that is lost at the reference price already has a nearer danger. */
const isDueByVote = ({ votes, alarm, health }: LoanState): boolean =>
  votes.some((effect) => isDanger(effect, health)) && (alarm?.atReference?.health ?? 1) >= 1;

/** What keeps a loan with a small chance of liquidation from being called safe. */
function findCaveat(loan: LoanState, chance: FallChance, known: readonly VoteState[]): string | null {
  const { health, doubts, votes, assets } = loan;

  if (doubts.length > 0 || chance.threeDaysBps === null || chance.models < chance.members)
    return "It cannot be liquidated now, but its forecast is incomplete.";
  if (assets.some(({ stopped }) => stopped === null))
    return "It cannot be liquidated now, but an asset may be frozen.";
  if (assets.some(({ stopped }) => stopped === "frozen" || stopped === "paused"))
    return "It cannot be liquidated now, but an asset is frozen or paused.";
  if (!votes.every((effect) => isHarmless(effect, health, known)))
    return "Prices are unlikely to liquidate it, but a proposal may affect it.";

  return null;
}

/** A feed that is too low can liquidate a loan as well. Null where the reference prices are unknown. */
function findWorstHealth({ health, alarm }: LoanState): number | null {
  if (health === null || alarm?.atReference === null) return null;

  return Math.min(health, alarm?.atReference.health ?? Infinity);
}

const nameAssets = ({ assets }: LoanAlarm): string =>
  withNames(listNames(assets.map(({ name }) => name)), {});

/** The chance of a fall is unknown now, so an alarm is red at any health. */
function describeAlarm(loan: LoanState, alarm: LoanAlarm): string {
  const isOfSupply = alarm.assets.every(({ rule }) => rule === "supply-jump" || rule === "backing-short");
  const cause = isOfSupply
    ? `${nameAssets(alarm)} may not be backed`
    : `the pool's price of ${nameAssets(alarm)} is in doubt`;
  const health = findWorstHealth(loan);

  return `It ${health !== null && health < ADVISED_HEALTH ? "is" : "may be"} in danger: ${cause}.`;
}

interface Findings {
  readonly verdict: Verdict;
  readonly protection: ProtectionPart;
  readonly hasWarnings: boolean;
}

/** Answers "What should I do?". */
export function adviseOn(read: LoanState, findings: Findings, { outdated, inPool }: Context): string {
  const loan = inPool.words.isPauseOfLiquidations ? takePauseForFreeze(read) : read;
  const { health, alarm } = loan;
  const { verdict, protection } = findings;
  const { isProtected, actions } = protection.view;

  if (outdated !== null) return `${outdated} Check the loan in the pool's own app.`;
  if (health === null) return "Check the loan in the pool's own app.";

  const remedy = describeRemedy(loan, "with the amount");
  if (health < 1) return `Act at once: ${remedy}.`;
  if (isDueByVote(loan)) return `Before that proposal is executed, ${describeRemedy(loan)}.`;
  if (alarm !== undefined) return adviseOnAlarm(loan);

  const isRisky = verdict.tone === "Strict" || verdict.tone === "Elevated";
  if (isProtected && protection.isDue) return `To avoid a sale by a keeper, ${describeRemedy(loan)}.`;
  if (isProtected && isRisky) return `A sudden fall can outrun the keeper. To be safer, ${remedy}.`;
  if (isProtected && actions?.offer?.isNeeded === true) return "Renew the terms, because they end soon.";
  if (isProtected && loan.chance === null)
    return "Watch the loan, because a sudden move can outrun the keeper.";
  if (isProtected)
    return findings.hasWarnings ? "Nothing urgent. Read the notes below." : "Nothing, for now.";

  const distrust = protection.hasTerms ? "Do not count on a keeper. " : "";
  const offer =
    actions?.offer?.isNeeded === true && actions.offer.warnings.every(({ kind }) => kind !== "problem");
  const alternative = offer ? (protection.hasTerms ? " Or set new terms." : " Or protect the loan.") : "";

  return isRisky
    ? `${distrust}To be safer, ${remedy}.${alternative}`
    : `${distrust}Watch the loan, and ${describeRemedy(loan)} if its health falls.${alternative}`;
}

/** A pause that leaves repaying open leaves a borrower the same remedies as a freeze. */
const takePauseForFreeze = (loan: LoanState): LoanState => ({
  ...loan,
  assets: loan.assets.map((asset) => (asset.stopped === "paused" ? { ...asset, stopped: "frozen" } : asset)),
});

function adviseOnAlarm(loan: LoanState): string {
  const health = findWorstHealth(loan);
  const remedy = describeRemedy(loan, "with the amount");

  if (health !== null && health < 1)
    return `It can be liquidated once the pool's price catches up. Only you can act: ${remedy}.`;
  if (health !== null && health >= ADVISED_HEALTH)
    return `Only you can act while this lasts: if the health falls, ${remedy}.`;

  return `Only you can act while this lasts: ${remedy}.`;
}

/** What the pool still lets the borrower do. It names an amount only where the health is known to be low. */
function describeRemedy(loan: LoanState, detail?: "with the amount"): string {
  const { assets, alarm } = loan;
  const isClosed = assets.some(
    ({ asset, collateralUsd, stopped }) =>
      collateralUsd > 0 &&
      (stopped === "frozen" ||
        stopped === "paused" ||
        alarm?.assets.some((one) => one.asset === asset && !one.referenceUsd)),
  );
  const add = isClosed ? "add other collateral" : "add collateral";

  const debts = assets.filter(({ debtUsd }) => debtUsd > 0);
  if (debts.every(({ stopped }) => stopped === "paused")) return `${add}, since repaying is paused`;

  const health = detail === undefined ? null : findWorstHealth(loan);
  if (health === null || health >= ADVISED_HEALTH) return `repay or ${add}`;

  const dollars = Number(computeShortfall(loan, "repay", ADVISED_HEALTH, () => 1));

  return `repay ${usd(dollars)} for a health of ${ADVISED_HEALTH.toFixed(2)}, or ${add}`;
}
