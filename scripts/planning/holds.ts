import { holdsAbi } from "../../committee/lib/abi.ts";
import { answerOf, grantOf } from "./listings.ts";
import type { Plan, Step } from "./plan.ts";

/**
 * Puts a check before the steps that take an adapter's rights away. Without those rights, it could never open what a hold has
 * stopped.
 */
export function requireNoHold(reader: Plan, adapter: string, steps: readonly Step[]): readonly Step[] {
  const by = steps[0]?.by;
  if (by == null) return steps;

  const isDone = async (): Promise<boolean> =>
    (await answerOf(reader, holdsAbi.at(adapter).holdBudget())) === null ||
    (await Promise.all(steps.map((step) => step.isDone()))).every(Boolean);
  const check = grantOf(
    [`Make sure that ${adapter} holds nothing`, "this fails during a hold, and can be executed after it"],
    by,
    holdsAbi.at(adapter).requireNoHold(),
    isDone,
  );

  return [{ ...check, needsNext: true, grantsNothing: true }, ...steps];
}
