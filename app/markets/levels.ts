// How grave a score, a move of a price or an asset's whole state is. Colours and the verdict both follow these.
import { isOpen } from "../../committee/jobs/tripwires/types.ts";
import type { AlertState } from "../../committee/jobs/tripwires/types.ts";
import type { Restriction } from "../../committee/page/timeline/types.ts";
import type { MarketState, PageState } from "../../committee/page/types.ts";
import { currentScoreOf, isAtRisk, stopOf } from "../at-risk.ts";
import type { AssetView, PoolView } from "./pools.ts";

/** The gravest first. Each is also a class of the style sheet. */
const LEVELS = ["danger", "unknown", "caution", "calm"] as const;
export type Level = (typeof LEVELS)[number];

export type Moment = Pick<PageState, "committee" | "tripwires"> & { readonly now: number };

export const compareLevels = (a: Level, b: Level): number => LEVELS.indexOf(a) - LEVELS.indexOf(b);

/** A drafted policy reaches its last two bands in one hour of eight, and its lower ones on ordinary days. */
export const findCautionBps = ({ bandsBps }: MarketState): number | undefined => bandsBps?.at(-2);

export function rateScore(market: MarketState, moment: Moment): Level {
  const score = currentScoreOf(market, moment);
  if (score === null) return "unknown";

  const isHigh = isAtRisk({ ...market, rung: null }, moment);
  if (isHigh === true) return "danger";

  return isHigh === null || score.scoreBps + score.spreadBps >= (findCautionBps(market) ?? Infinity)
    ? "caution"
    : "calm";
}

/** A fall of so much within a day is a crash, and half of it calls for caution. */
const CRASH_BPS = { stablecoin: 2_00, other: 10_00 };

/** A principal token of a stablecoin trades below a dollar until it matures. */
export const isStablecoin = ({ name }: AssetView): boolean =>
  /^(?!PT[-_ ]).*(?:USD|DAI|GHO|FRAX)/i.test(name);

export const hasLostPeg = (asset: AssetView): boolean =>
  isStablecoin(asset) && (asset.priceUsd ?? 1) <= 1 - CRASH_BPS.stablecoin / 100_00;

/** By what has been seen, even if a source is missing. */
export function rateFall(asset: AssetView): Level {
  const { changeBps } = asset;
  if (changeBps === null) return "unknown";

  const crashBps = isStablecoin(asset) ? CRASH_BPS.stablecoin : CRASH_BPS.other;
  if (-changeBps >= crashBps) return "danger";

  return -changeBps >= crashBps / 2 ? "caution" : "calm";
}

export const isChangeKnown = ({ changeBps, reserve }: AssetView): boolean =>
  reserve?.isChangeComplete ?? changeBps !== null;

export const rateMove = (asset: AssetView): Level =>
  isChangeKnown(asset) || rateFall(asset) === "danger" ? rateFall(asset) : "unknown";

/** Lower limits are everyday work. Anything else stops something that users could do. */
export const isStop = ({ kind }: Restriction): boolean => kind !== "lowered-ltv" && kind !== "lowered-cap";

/** The gravest first. */
export const STOP_NAMES: Readonly<Record<Restriction["kind"], string>> = {
  paused: "Paused",
  frozen: "Frozen",
  "ltv-zero": "No new loans",
  "borrowing-off": "Borrowing stopped",
  "lowered-ltv": "LTV cut",
  "lowered-cap": "Cap cut",
  other: "Restricted",
};

/** The gravest thing that is stopped of an asset. */
export function nameStop({ restrictions, markets }: AssetView): string | undefined {
  const stop = Object.keys(STOP_NAMES)
    .flatMap((kind) => restrictions.filter((one) => one.kind === kind))
    .find(isStop);

  return stop === undefined ? markets.map(stopOf).find((name) => name !== null) : STOP_NAMES[stop.kind];
}

export const listOpenAlerts = ({ address }: PoolView, { tripwires }: Moment): AlertState[] =>
  (tripwires?.alerts ?? []).filter((alert) => isOpen(alert) && alert.pool === (address ?? alert.pool));

export const hasAlert = (pool: PoolView, { address, name }: AssetView, moment: Moment): boolean =>
  listOpenAlerts(pool, moment).some((alert) =>
    address === undefined
      ? alert.name === name
      : [alert.asset, ...(alert.blindAssets ?? [])].includes(address),
  );

export function rateAsset(pool: PoolView, asset: AssetView, moment: Moment): Level {
  if (hasAlert(pool, asset, moment) || hasLostPeg(asset)) return "danger";

  const levels = [rateMove(asset), ...asset.markets.map((market) => rateScore(market, moment))];
  if (nameStop(asset) !== undefined) levels.push("caution");

  return levels.sort(compareLevels)[0] ?? "unknown";
}
