import type { Hex } from "../../lib/hex.ts";
import type { Seen } from "./readings.ts";
import { RULES } from "./rules.ts";
import type { RuleName, Thresholds, Trip } from "./rules.ts";

/** The asset whose gap was carried over into a trip's evidence. */
export const findOrigin = ({ evidence }: Trip<Seen>): Hex | undefined =>
  evidence.findLast(({ carriedFrom }) => carriedFrom !== undefined)?.carriedFrom;

const undoCarry = ({ carriedFrom, uncarried = [], ...reading }: Seen): Seen =>
  carriedFrom === undefined ? reading : { ...reading, others: uncarried };

/** A rule that trips on the same side without a carried gap waits for no other asset, and cites only this one's readings. */
export function applyRule(rule: RuleName, series: readonly Seen[], limits: Thresholds): Trip<Seen> | null {
  const trip = RULES[rule](series, limits);
  if (trip === null || findOrigin(trip) === undefined) return trip;

  const own = RULES[rule](series.map(undoCarry), limits);

  return own !== null && own.found > own.expected === trip.found > trip.expected ? own : trip;
}
