import { RISK_NAMES, sentence } from "../../committee/lib/words.ts";
import type { FundState } from "../../committee/page/timeline/types.ts";
import type { MarketState } from "../../committee/page/types.ts";
import { chanceOf, count, exactly, listNames } from "../format.ts";
import { STOP_NAMES } from "./levels.ts";
import type { PoolView } from "./pools.ts";

const MOST_NAMED = 4;

export function nameSome(all: readonly { readonly name: string }[]): string {
  const names = [...new Set(all.map(({ name }) => name))];

  return listNames(
    names.length > MOST_NAMED
      ? [...names.slice(0, MOST_NAMED - 1), `${names.length - MOST_NAMED + 1} more`]
      : names,
  );
}

export const nameRisk = (kind: MarketState["kind"]): string => sentence(RISK_NAMES[kind]).slice(0, -1);

/** A loss risk counts 500 simulated days, so a score of 0 says only that the chance is small. */
export const formatChance = (market: MarketState, scoreBps: number): string =>
  market.kind === "pool" && scoreBps === 0 ? "<\u00a00.2\u00a0%" : chanceOf(market, scoreBps)[0];

/** Rounded down, so that a part is never called the whole. */
export const describeShare = (share: number): string => exactly(Math.floor(share * 1e3) * 10);

const FUND_NAMES: Readonly<Record<NonNullable<FundState["restriction"]>, string>> = {
  suspended: "Rewards suspended",
  stopped: "Rewards stopped",
  moved: "Treasury moved",
};

/** Every restriction in a few words, such as "Frozen: LINK", "LTV cut: 12 assets" and "Rewards suspended". */
export const summarizeRestrictions = (pool: PoolView): string[] => [
  ...summarizeLimits(pool),
  ...new Set(
    pool.funds?.flatMap(({ restriction }) => (restriction === undefined ? [] : FUND_NAMES[restriction])),
  ),
];

const summarizeLimits = ({ restrictions }: PoolView): string[] =>
  Object.entries(STOP_NAMES).flatMap(([kind, words]) => {
    const names = new Set(restrictions?.filter((one) => one.kind === kind).map(({ name }) => name));

    return names.size === 0
      ? []
      : `${words}: ${names.size > MOST_NAMED ? count(names.size, "asset") : listNames([...names])}`;
  });
