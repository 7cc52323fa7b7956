import type { Hex } from "../../lib/hex.ts";
import { trueOf } from "../../lib/words.ts";
import { chanceOfFall } from "./forecasts.ts";
import type { Forecasts } from "./forecasts.ts";
import type { Holding, Position } from "./position.ts";
import type { LoanState } from "./types.ts";

/** The feed whose forecast stands for an asset, and whether the asset can fall to a discount against it. */
export type SourceOf = (asset: Hex) => { readonly feed: Hex; readonly isLinked: boolean } | undefined;

type Answer = Pick<LoanState, "chance" | "doubts">;

const unknown = (why: string): Answer => ({ chance: null, doubts: [why] });
const namesOf = (assets: readonly Holding[]): string => assets.map(({ name }) => name).join(" and ");

/** The chance that a loan's collateral falls to its liquidation. Of several collaterals the likeliest to fall so far counts. */
export function chanceOfLoan(
  { health, fallBps, assets }: Position,
  forecasts: Forecasts | null,
  sourceOf: SourceOf,
): Answer {
  if (health === null)
    return unknown(
      `The pool has no price of ${namesOf(assets.filter(({ priceUsd }) => priceUsd === null))}.`,
    );
  if (health < 1) return { chance: null, doubts: [] };
  const owed = assets.filter(({ isDollar, debtUsd }) => !isDollar && debtUsd > 0);
  if (owed.length > 0)
    return unknown(
      `The loan owes ${namesOf(owed)}. The models forecast falls against the dollar, not a debt that rises.`,
    );
  if (fallBps === null)
    return unknown(
      "Only interest, or a stablecoin that loses its peg, can liquidate this loan. The models forecast neither.",
    );
  if (forecasts === null) return unknown("This node has no forecast from the last hours.");
  const held = assets
    .filter(({ isDollar }) => !isDollar)
    .map((one) => {
      const source = sourceOf(one.asset);
      const curves = (source && forecasts.curves.get(source.feed)) ?? [];
      return { ...one, ...source, curves, chance: chanceOfFall(curves, fallBps) };
    });
  const chances = held.flatMap(({ chance }) => chance ?? []).sort((a, b) => b.dayBps - a.dayBps);
  const [worst] = chances;
  if (worst === undefined || chances.length < held.length)
    return unknown(
      `The committee has no forecast of ${namesOf(held.filter(({ chance }) => chance === null))}.`,
    );
  const far = chances.flatMap(({ threeDaysBps }) => threeDaysBps ?? []);
  const linked = held.filter(({ isLinked }) => isLinked);
  const { members, hour } = forecasts;
  return {
    chance: { ...worst, threeDaysBps: far.length < chances.length ? null : Math.max(...far), members, hour },
    doubts: trueOf([
      held.length > 1 &&
        `${namesOf(held)} are taken to fall together. The chance is that of the likeliest to fall so far.`,
      linked.length > 0 &&
        `The chance leaves out a discount of ${namesOf(linked)} against the asset that it follows.`,
      held.some(({ curves }) => curves.some(({ isDoubted }) => isDoubted)) &&
        "Recent prices have gaps, or are unlike those that the models were trained on.",
    ]),
  };
}
