import type { Obstacle } from "../committee/page/borrower/types.ts";
import { blocks } from "../committee/page/borrower/verdict.ts";
import { listNames, withNames } from "./format.ts";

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
    "The pool gives a grace period after a pause or an outage. No keeper may act until it ends.",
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
  const { reason, names, isBlocking } = obstacle;
  // Older recordings name the collateral that is held back.
  if (reason === "LtvZero" && isBlocking === undefined)
    return `Aave lets no ${listNames(names)} leave before another collateral, which is closed to new loans.`;

  const say = (blocks(obstacle) ? undefined : NOTES[reason]) ?? BLOCKING[reason];

  return say(listNames(names), names.length > 1 ? "are" : "is");
}

/** A note on an asset that blocks anyway would only confuse. */
export function Obstacles({ obstacles }: { readonly obstacles: readonly Obstacle[] }) {
  const blocking = obstacles.filter(blocks);
  const blockers = blocking.flatMap(({ names }) => names);
  const notes = obstacles
    .filter((obstacle) => !blocks(obstacle))
    .map((note) => ({ ...note, names: note.names.filter((name) => !blockers.includes(name)) }))
    .filter(({ names }) => names.length > 0);

  return (
    <>
      {[...blocking, ...notes].map((obstacle) => (
        <p
          key={`${obstacle.reason} ${String(obstacle.isBlocking)}`}
          class={blocks(obstacle) ? "problem" : "note"}
        >
          {withNames(describeObstacle(obstacle), {})}
        </p>
      ))}
    </>
  );
}
