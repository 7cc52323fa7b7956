import type { Hex } from "../../lib/hex.ts";
import { judgeRawPrice } from "./raw-price.ts";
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
  const judge = (readings: readonly Seen[]): Trip<Seen> | null =>
    RULES[rule](readings, limits) ?? judgeRawPrice(rule, readings, limits);
  const trip = judge(series);
  if (trip === null || findOrigin(trip) === undefined) return trip;

  const own = judge(series.map(undoCarry));
  if (own === null || own.isOfRawPrice !== trip.isOfRawPrice) return trip;

  return own.found > own.expected === trip.found > trip.expected ? own : trip;
}
