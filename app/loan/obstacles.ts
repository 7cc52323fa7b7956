import type { Clearing, Obstacle } from "../../committee/page/borrower/types.ts";
import { blocks } from "../../committee/page/borrower/verdict.ts";
import { healthInWords, listNames, usd, withNames } from "../format.ts";
import type { ClearingView, Statement } from "./types.ts";

type Sentences = Readonly<Record<Obstacle["reason"], (names: string, is: string) => string>>;

const BLOCKING: Sentences = {
  Expired: () => "The terms have expired.",
  NotCovered: (names) => `The terms leave out ${names}, which the loan uses.`,
  NotInLoan: (names) => `The contract does not find ${names} in the loan.`,
  NoAllowance: (names) => `There is no allowance on ${names}, so no keeper can take it.`,
  LowAllowance: (names) => `The allowance covers only a part of the ${names}.`,
  AssetStopped: (names, is) =>
    `${names || "An asset"} ${is} frozen, paused or switched off. No keeper may act until that ends.`,
  LtvZero: (names, is) =>
    `${names || "A collateral"} ${is} closed to new loans (an LTV of 0), and Aave lets no other collateral leave first. A keeper cannot get past that.`,
  GracePeriod: () =>
    "The pool gives a grace period after a pause or an outage. No keeper may act until it nears its end.",
  Liquidatable: () => "Its health is below 1: that is too late for a keeper.",
  Dust: (names) => `There is too little ${names} to repay anything with.`,
  Unread: () => "A price or the contract could not be read, so a keeper may not be able to act.",
};

const NOTES: Partial<Sentences> = {
  NotCovered: (names) => `The terms leave out a very small amount of ${names}. That alone stops no keeper.`,
  NoAllowance: (names) => `A very small amount of ${names} has no allowance. That alone stops no keeper.`,
  LowAllowance: (names) =>
    `A very small amount of ${names} has too low an allowance. That alone stops no keeper.`,
  AssetStopped: (names, is) =>
    `${names} ${is} frozen, paused or switched off, but the loan has too little of that for this alone to stop a keeper.`,
  LtvZero: (names, is) =>
    `${names} ${is} closed to new loans (an LTV of 0), and Aave lets no other collateral leave first. A keeper has to clear it first, and may do so.`,
};

function describeObstacle(obstacle: Obstacle): string {
  const { reason, names } = obstacle;
  const say = (blocks(obstacle) ? undefined : NOTES[reason]) ?? BLOCKING[reason];

  return say(listNames(names), names.length > 1 ? "are" : "is");
}

/** A note on an asset that blocks anyway would only confuse. */
export function describeObstacles(obstacles: readonly Obstacle[]): Record<"problems" | "notes", Statement[]> {
  const blocking = obstacles.filter(blocks);
  const blockers = blocking.flatMap(({ names }) => names);
  const notes = obstacles
    .filter((obstacle) => !blocks(obstacle))
    .map((note) => ({ ...note, names: note.names.filter((name) => !blockers.includes(name)) }))
    .filter(({ names }) => names.length > 0);

  const say = (obstacle: Obstacle): string => withNames(describeObstacle(obstacle), {});

  return {
    problems: blocking.map((obstacle) => ({ text: say(obstacle), kind: "problem" })),
    notes: notes.map((obstacle) => ({ text: say(obstacle), kind: "note" })),
  };
}

const REFUSALS: Readonly<Record<NonNullable<Clearing["refusal"]>, (after: string) => string>> = {
  Paused: () => "Aave refuses that while the asset is paused.",
  LtvZeroFirst: () => "Aave refuses that until the collateral with an LTV of 0 is gone.",
  Liquidatable: () => "The loan could be liquidated without it. Repay or add other collateral first.",
  Due: (after) =>
    `The health would fall to ${after}, which is too near a sale or a liquidation. Repay or add other collateral first.`,
};

/** For each collateral in a keeper's way, what it does to switch it off, or why that is not offered. */
export const describeClearings = (clearings: readonly Clearing[]): ClearingView[] =>
  clearings
    .filter(({ refusal, isNeeded }) => refusal === null || isNeeded)
    .map((clearing) => ({
      clearing,
      name: withNames(clearing.name, {}),
      effect: describeClearing(clearing),
      isUrgent: clearing.isNeeded && clearing.refusal === null,
    }));

function describeClearing({
  name,
  collateralUsd,
  isNeeded,
  health,
  healthAfter,
  refusal,
}: Clearing): Statement {
  const asset = withNames(name, {});
  const after = healthInWords(healthAfter);
  if (refusal !== null)
    return { text: `${asset} cannot be switched off as collateral here. ${REFUSALS[refusal](after)}` };

  const worth = collateralUsd < 0.01 ? "less than USD 0.01" : usd(collateralUsd);
  const step = [0.001, 0.01].find((bound) => health - healthAfter < bound);
  const loss =
    step === undefined ? `falls from ${healthInWords(health)} to ${after}` : `falls by less than ${step}`;

  return {
    lead: isNeeded ? `To get ${asset} out of the way,` : `If you want ${asset} out of the way,`,
    text: `switch it off as collateral. It is worth ${worth} and stays yours, but no longer backs the loan: the health ${loss}.`,
  };
}
