// The answer to "Is the pool in danger?". A pool is calm only if nothing is wrong and nothing is unknown.
import type { AlertState } from "../../committee/jobs/tripwires/types.ts";
import { trueOf } from "../../committee/lib/words.ts";
import type { MarketState } from "../../committee/page/types.ts";
import { currentScoreOf } from "../at-risk.ts";
import { percent, price, span, usd, withNames } from "../format.ts";
import { describeOutflow } from "../outflow.ts";
import { describeDoubt, listDoubted } from "./doubts.ts";
import {
  compareLevels,
  hasLostPeg,
  isChangeKnown,
  isStablecoin,
  isStop,
  listOpenAlerts,
  nameStop,
  rateFall,
  rateScore,
} from "./levels.ts";
import type { Level, Moment } from "./levels.ts";
import { addAge, findLosses } from "./loss-findings.ts";
import type { Finding } from "./loss-findings.ts";
import { NOTABLE_DEBT, backsMuch, holdsMuch } from "./pools.ts";
import type { AssetView, PoolView } from "./pools.ts";
import { describeShare, nameSome } from "./words.ts";

export interface Verdict {
  readonly level: Level;
  readonly title: string;
  /** The gravest first. */
  readonly findings: readonly string[];
}

export interface Situation extends Moment {
  /** Whether the node has stopped answering, or sees no new blocks. */
  readonly isOutdated: boolean;
  readonly isRecording: boolean;
}

const TITLES: Readonly<Record<Level, string>> = {
  danger: "The pool is in danger",
  unknown: "The pool's risk is unknown",
  caution: "The pool needs attention",
  calm: "The pool is calm",
};

/** A pool is read once a minute. */
export const OLD_READING_S = 600;
/** Of a reserve's supply. */
const DRY_SHARE = 0.99;

export function judgePool(pool: PoolView, situation: Situation): Verdict {
  const findings = [
    ...(situation.isOutdated
      ? [["unknown", "This page gets no news from the node or the chain."] as const]
      : []),
    ...findAlerts(pool, situation),
    ...findDoubts(pool, situation),
    ...addAge(findFalls(pool), pool.overview?.totals.last, situation),
    ...findLosses(pool, situation),
    ...findStops(pool, situation),
    ...findScores(pool, situation),
    ...addAge(findStrains(pool), pool.overview?.totals.last, situation),
    ...findFunds(pool),
    ...(situation.isRecording ? [] : findGaps(pool, situation)),
  ].sort(([a], [b]) => compareLevels(a, b));

  const level = findings[0]?.[0] ?? "calm";
  return {
    level,
    title: TITLES[level],
    findings: [...(level === "calm" ? describeCalm(pool) : []), ...findings.map(([, text]) => text)],
  };
}

function describeCalm(pool: PoolView): string[] {
  const isScored = pool.scores.length > 0 || pool.assets.some(({ markets }) => markets.length > 0);
  const linked = pool.assets.filter(({ reserve }) => reserve?.hasOwnPast === false);

  return trueOf([
    `No major collateral has fallen sharply in a day${isScored ? ", and the forecast risk is normal." : ". This node has no forecast."}`,
    backsMuch(linked, pool) &&
      `For ${nameSome(linked)}, that goes by linked assets until this node has run for a day.`,
  ]);
}

const sumBacked = (assets: readonly AssetView[]): number =>
  assets.reduce((sum, { loans }) => sum + (loans?.backedUsd ?? 0), 0);

function describeBacked(assets: readonly AssetView[]): string {
  const backedUsd = sumBacked(assets);

  return backedUsd === 0
    ? ""
    : ` ${assets.length === 1 ? "It backs" : "They back"} ${usd(backedUsd)} of debt.`;
}

function findAlerts(pool: PoolView, situation: Situation): Finding[] {
  const alerts = listOpenAlerts(pool, situation);
  const assets = pool.assets.filter(({ address }) => alerts.some(({ asset }) => asset === address));
  const outflow = situation.tripwires?.outflows?.find((one) => one.pool === pool.address)?.alert;

  return [
    ...(alerts.length > 0 ? [["danger", describeAlerts(alerts) + describeBacked(assets)] as const] : []),
    ...(outflow ? [["danger", `${describeOutflow(outflow)}.`] as const] : []),
    ...findOwnTrips(situation),
  ];
}

/** A price can be in doubt without an alert of its own. */
function findDoubts(pool: PoolView, situation: Situation): Finding[] {
  const alerts = listOpenAlerts(pool, situation);
  const doubted = listDoubted(pool, situation).filter(
    ({ address }) => !alerts.some(({ asset }) => asset === address),
  );

  return doubted.length === 0 ? [] : [["unknown", `${describeDoubt(doubted)}.`]];
}

/** A trip that concerns no listed asset has no alert, so nothing says which pool it spares. */
function findOwnTrips({ tripwires }: Situation): Finding[] {
  const { ownRules = [], alerts = [] } = tripwires ?? {};
  const hasAlert = (name: string): boolean =>
    alerts.some((one) => one.rule === `own:${name}` && one.isActive);

  return ownRules
    .filter(({ name, trip }) => trip !== null && !hasAlert(name))
    .map(({ name }) => ["danger", `The DAO's own rule "${name}" has raised an alert.`]);
}

function describeAlerts(alerts: readonly AlertState[]): string {
  const { name, prices, rule } = alerts.find((alert) => alert.prices !== undefined) ?? {};
  if (prices === undefined) return `A safety check has raised an alert for ${nameSome(alerts)}.`;

  const move = prices.poolUsd < prices.referenceUsd ? "fallen" : "jumped";
  const reference = rule === "price-jump" ? `it has just ${move} from` : "it trades at";
  const others = alerts.filter((alert) => alert.name !== name);
  const more = others.length === 0 ? "" : ` There is an alert for ${nameSome(others)} too.`;

  return `The pool values ${name ?? ""} at ${price(prices.poolUsd)}, but ${reference} ${price(prices.referenceUsd)}.${more}`;
}

/** A stablecoin's fall hurts its lenders too, even if it backs no debt. */
const isPriceVital = (assets: readonly AssetView[], pool: PoolView): boolean =>
  backsMuch(assets, pool) || holdsMuch(assets.filter(isStablecoin), pool);

function findFalls(pool: PoolView): Finding[] {
  return (["danger", "caution"] as const).flatMap((level): Finding[] => {
    const fallen = pool.assets.filter((asset) => rateFall(asset) === level);
    const matters = isPriceVital(fallen, pool);
    if (fallen.length === 0 || (level === "caution" && !matters)) return [];

    const falls = fallen.map(({ changeBps }) => -(changeBps ?? 0));
    const range = new Set([percent(Math.min(...falls)), percent(Math.max(...falls))]);

    return [
      [
        matters ? level : "caution",
        `${nameSome(fallen)} fell ${[...range].join(" to ")} in a day.${describeBacked(fallen)}`,
      ],
    ];
  });
}

/** One for each, pauses first. */
function findStops({ assets, restrictions }: PoolView, { now }: Situation): Finding[] {
  if (restrictions === null) {
    const stopped = assets.filter((asset) => nameStop(asset) !== undefined);

    return stopped.length === 0 ? [] : [["caution", `Lending is restricted for ${nameSome(stopped)}.`]];
  }

  return restrictions
    .filter(isStop)
    .toSorted((a, b) => Number(b.kind === "paused") - Number(a.kind === "paused"))
    .map(({ title, cause }) => {
      const since = cause === null ? "" : ` That began ${span(now - cause.time)} ago.`;

      return ["caution", `${withNames(title, {})}.${since}`];
    });
}

/** What is unusual without being a restriction is told, but leaves the level as it is. */
function findFunds({ funds = [] }: PoolView): Finding[] {
  if (funds === null) return [["unknown", "This node has not read how the rewards and the treasury stand."]];

  return funds.flatMap(({ title, ending, restriction, isUnread, isUnusual }): Finding[] => {
    const state = `${withNames(title, {})}.`;
    if (isUnread) return [["unknown", state]];
    if (restriction !== undefined) return [["caution", state]];

    return isUnusual ? [["calm", `${state} ${withNames(ending, {})}`]] : [];
  });
}

/** What lasts longer than the day on which it came. */
function findStrains(pool: PoolView): Finding[] {
  const { assets, overview } = pool;
  const notableUsd = NOTABLE_DEBT * (overview?.totals.last?.borrowedUsd ?? 0);

  const depegged = assets.filter(hasLostPeg);
  const dry = assets.filter(
    ({ reserve }) =>
      (reserve?.borrowedUsd ?? 0) > Math.max(notableUsd, DRY_SHARE * (reserve?.suppliedUsd ?? Infinity)),
  );
  // The models find every stablecoin's prices unusual.
  const flagged = assets.filter(
    (asset) => !isStablecoin(asset) && asset.markets[0]?.score?.status === "degraded",
  );

  const findings: Finding[] = [];
  if (holdsMuch(depegged, pool))
    findings.push([
      "danger",
      `The dollar peg of ${nameSome(depegged)} is broken.${depegged.every((asset) => rateFall(asset) === "danger") ? "" : describeBacked(depegged)}`,
    ]);
  if (dry.length > 0)
    findings.push([
      "caution",
      `Nearly all ${nameSome(dry)} is lent out, so lenders may be unable to withdraw.`,
    ]);
  if (backsMuch(flagged, pool))
    findings.push(["caution", `The forecasts for ${nameSome(flagged)} rest on missing or unusual prices.`]);

  return findings;
}

function findScores(pool: PoolView, situation: Situation): Finding[] {
  const { assets, scores } = pool;
  const markets = [...assets.flatMap((asset) => asset.markets), ...scores];

  const raised = (["danger", "caution"] as const).flatMap((level): Finding[] => {
    const isAtLevel = (market: MarketState): boolean => rateScore(market, situation) === level;
    const risky = assets.filter((asset) => asset.markets.some(isAtLevel));
    const isOfPool = scores.some(isAtLevel);

    const matters =
      isOfPool ||
      backsMuch(risky, pool) ||
      markets.some((market) => market.kind !== "price" && isAtLevel(market));
    if (!matters && (level === "caution" || risky.length === 0)) return [];

    const names = nameSome(isOfPool ? [{ name: "the pool" }, ...risky] : risky);
    return [
      [
        matters ? level : "caution",
        `The forecast risk of ${names} is ${level === "danger" ? "at its alarm level" : "raised"}.`,
      ],
    ];
  });

  return [...raised, ...findSilence(markets, situation)];
}

function findSilence(markets: readonly MarketState[], situation: Situation): Finding[] {
  const { committee, now } = situation;
  const unscored = markets.filter((market) => currentScoreOf(market, situation) === null);
  const newest = Math.max(...markets.map(({ score }) => score?.observedAt ?? 0));

  if (unscored.length > 0 && unscored.length === markets.length) {
    const since = newest === 0 ? "yet" : `for ${span(now - newest)}`;
    return [
      [
        "unknown",
        `The committee that forecasts the risk has given no score ${since}, so the limits on loans do not follow the market.`,
      ],
    ];
  }
  if (markets.length > 0 && committee.round?.outcome === "no-quorum")
    return [
      [
        "unknown",
        `Only ${committee.round.members.length} of ${committee.needed} needed nodes answered in the last round of scores.`,
      ],
    ];

  return unscored.length === 0
    ? []
    : [["unknown", `${unscored.length} of ${markets.length} scores are missing or outdated.`]];
}

function findGaps(pool: PoolView, { now, tripwires }: Situation): Finding[] {
  const { address, overview, assets, restrictions } = pool;
  const figures = overview?.loans.last;
  const unpriced = assets.filter((asset) => !isChangeKnown(asset));

  const gaps = [
    figures == null && "This node has not read the pool's loans.",
    figures != null &&
      now - figures.time >= OLD_READING_S &&
      `The loans were last read ${span(now - figures.time)} ago.`,
    figures != null &&
      figures.judgedShare < 1 - NOTABLE_DEBT &&
      `Only ${describeShare(figures.judgedShare)} of the debt could be judged.`,
    overview !== undefined &&
      (overview.totals.hasFailed || now - (overview.totals.last?.time ?? 0) >= OLD_READING_S) &&
      "This node has no current reading of the pool's prices and totals.",
    isPriceVital(unpriced, pool) && `The price change of ${nameSome(unpriced)} is unknown.`,
    restrictions === null && "This node has not read which restrictions are in force.",
    tripwires?.uncheckedPools?.some((one) => one === address) === true &&
      "The pool's prices have not been checked yet.",
    (tripwires?.problems.length ?? 0) > 0 && "The checks of the prices at every block are incomplete.",
    tripwires?.ownRules?.some(({ fault }) => fault !== null) === true &&
      "A contract that the DAO has asked to watch cannot be read.",
    figures != null && overview?.loans.hasFailed === true && "The latest reading of the loans has failed.",
  ];

  return gaps.filter((gap) => gap !== false).map((gap) => ["unknown", gap]);
}
