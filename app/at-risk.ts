import type { MarketState, PageState } from "../committee/page/types.ts";
import { listNames, percent } from "./format.ts";

type Moment = Pick<PageState, "committee"> & { readonly now: number };

const STOPS: Readonly<Record<NonNullable<MarketState["rung"]>, string | null>> = {
  none: null,
  "borrowing-off": "Borrowing stopped",
  "ltv-zero": "No new loans",
  frozen: "Frozen",
  paused: "Paused",
};

export const stopOf = ({ rung }: MarketState): string | null => rung && STOPS[rung];

/** The score of a market if it says something about now. */
export const currentScoreOf = ({ score }: MarketState, { committee, now }: Moment) =>
  score === null || score.status === "stale" || now - score.observedAt > committee.maxAgeSeconds
    ? null
    : score;

/** Nodes of earlier releases give no alarm level. */
export const levelOf = ({ alarmBps, tightensFromBps }: MarketState): number | null =>
  alarmBps ?? tightensFromBps;

/** Whether a market is stopped, or its score has reached the level at which something is done. Null where that is not known. */
export function isAtRisk(market: MarketState, props: Moment): boolean | null {
  if (stopOf(market) !== null) return true;
  const [score, level] = [currentScoreOf(market, props), levelOf(market)];
  return score === null || level === null ? null : score.scoreBps + score.spreadBps >= level;
}

/** Why a market is at risk. Its score may be below the level, since the spread counts too. */
export function levelInWords(market: MarketState): string {
  const level = levelOf(market) ?? 0;
  const { scoreBps = 0, spreadBps = 0 } = market.score ?? {};
  const from = `At risk from ${percent(level)}.`;

  return scoreBps >= level ? from : `With the nodes' spread it is ${percent(scoreBps + spreadBps)}. ${from}`;
}

/** The lent assets that nobody can borrow because of these markets' rungs; null where there are none. */
export function nameStoppedLoans(markets: readonly MarketState[]): string | null {
  const stopping = markets.filter(({ rung }) => rung === "borrowing-off" || rung === "ltv-zero");
  const names = new Set(
    stopping.flatMap(
      ({ stopsLoansOf = ["any stablecoin that the DAO has tied to the guardian"] }) => stopsLoansOf,
    ),
  );

  return names.size === 0 ? null : listNames([...names]);
}
