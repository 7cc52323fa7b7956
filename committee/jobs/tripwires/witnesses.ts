import type { Hex } from "../../lib/hex.ts";
import type { Setting } from "./caution.ts";
import { countReferences } from "./modes.ts";
import type { WatchPlan } from "./plans.ts";
import type { Reading, Trip } from "./rules.ts";
import { listSoldOut } from "./sold-out.ts";
import type { Judgement } from "./sources.ts";

interface Case {
  readonly plan: WatchPlan;
  readonly asset: Hex;
  readonly judgement: Judgement | undefined;
  readonly series: readonly Reading[];
}

/** The named sources that can bear a trip out, as `findCaution` takes them. */
export function gatherWitnesses(
  { found, expected }: Trip,
  { plan, asset, judgement, series }: Case,
): Omit<Setting, "isFreezeOfPool"> {
  const { counted = [], outvoted = [], flaws } = judgement ?? {};
  const soldOut = expected < found ? listSoldOut(judgement, series) : [];

  return {
    limits: plan.limitsOf(asset),
    references: countReferences(plan.sourcesOf(asset)),
    working: [...counted, ...outvoted, ...soldOut].filter(({ source }) => flaws?.has(source)),
  };
}
