// Replays Black Thursday on every collateral, and tells a policy that acts from one that hardly can, or never.
import { percent } from "../../../committee/lib/words.ts";
import { listed } from "../../report/words.ts";
import { say, startProgress } from "../../command-line/terminal.ts";
import type { OpenDeployment } from "../../deploy/targets/pool/open.ts";
import type { Clock } from "../../fork/clock.ts";
import { listReturns } from "../../fork/market.ts";
import type { Feed } from "../../fork/links.ts";
import type { HourlyChange } from "../../fork/market.ts";
import type { System } from "../../fork/system.ts";
import { reconstruct } from "../../simulation/reconstruct.ts";
import { loadScenario } from "../../simulation/scenario.ts";
import { NO_POOL, RUNG_WORDS, keepFailures, withNodes } from "../stage.ts";
import { notRun } from "../types.ts";
import type { Findings } from "../types.ts";
import {
  addHour,
  beginHistories,
  describeLtv,
  describePeak,
  describeUnscored,
  findPeak,
  findTightening,
  toCourse,
} from "./hours.ts";
import type { GuardedMarket, History } from "./hours.ts";

/** From the evening before Black Thursday to the noon after it. */
const CRASH = { scenario: "black-thursday", from: Date.UTC(2020, 2, 11, 18) / 1_000, hours: 42 };
/** The hours of that crash from its first plunge to its last. They come twice more while a policy has not acted. */
const WORST_HOURS = [16, 35] as const;

const measureVolatility = (feed: Feed | null): number => Math.hypot(...listReturns(feed ?? { closes: [] }));

/** Each feed falls as ether did, times its own volatility over ether's. So a stablecoin hardly moves. */
function listCrashHours({ market }: System): readonly HourlyChange[] {
  const { hours, usd } = reconstruct(loadScenario(CRASH.scenario));
  const first = hours.indexOf(CRASH.from);
  const ofEther = measureVolatility(market.ether);

  return listReturns({ closes: usd.WETH.slice(first, first + CRASH.hours + 1) }).map(
    (change) => (feed) => Math.exp((change * measureVolatility(feed)) / ofEther),
  );
}

/**
 * The hour in which a market's own score brought a rung: -1 if it never did, and 0 if the rung was in force before. The switch
 * alone proves nothing, because another asset or an order may have set it.
 */
export function findRungHour(hours: History["hours"], rung: number, enterBps: number, dwell: number): number {
  if ((hours[0]?.rung ?? 0) >= rung) return 0;

  let since = Infinity;
  let isDue = false;

  return hours.findIndex((hour) => {
    since = (hour.scoreBps ?? 0) >= enterBps ? Math.min(since, hour.round) : Infinity;
    isDue ||= hour.raised >= rung || hour.round - since + 1 >= dwell;

    return isDue && hour.rung >= rung;
  });
}

/** Those that a score can bring. */
const listRungs = ({ market, hours }: History) =>
  (market.guardian?.rungs ?? []).flatMap(({ enter, dwell }, place) =>
    Number(enter) === 0
      ? []
      : {
          name: RUNG_WORDS[place + 1] ?? "",
          enterBps: Number(enter),
          hour: findRungHour(hours, place + 1, Number(enter), Number(dwell)),
        },
  );

/** The crash begins with an ordinary hour, so a band of that hour is no answer to it. Trailing caps can lower a cap too. */
function hasStewardAnswered(history: History): boolean {
  const [, first, ...later] = history.hours.map(({ band }) => band);
  const hasRisen = later.some((band) => band > (first ?? 0) || band === history.market.steward?.bands.length);

  return hasRisen && findTightening(history) > 0;
}

/** No peg breaks and no pool runs dry in the crash. */
const isAboutPrice = (market: GuardedMarket): boolean => !("section" in market);

function listUnjudged({ breakwater }: OpenDeployment): readonly string[] {
  const ofOthers = breakwater.guarded.filter(
    (market) => !isAboutPrice(market) && listRungs({ market, hours: [] }).length > 0,
  );
  const subjects = [
    ...(breakwater.pools.some(({ guardian }) => guardian !== null) ? ["the pool's losses"] : []),
    ...ofOthers.map(({ symbol }) => `the peg or liquidity of ${symbol}`),
  ];

  return subjects.length === 0 ? [] : [`No drill judges the rungs that follow ${listed(subjects)}.`];
}

function describeRungs(history: History): string {
  const peak = findPeak(history) ?? 0;
  const words = listRungs(history).map(({ name, enterBps, hour }) => {
    if (hour >= 0) return `${name} ${hour === 0 ? "was in force before" : `in hour ${hour}`}`;

    const reason =
      peak < enterBps ? `${((enterBps - peak) / 100).toFixed(1)} points short of` : "at times above";
    return `${name} never, with the score ${reason} ${percent(enterBps)}`;
  });

  return words.join("; ") || "none follows the score";
}

/** A policy that follows the score of a price, and has done nothing so far. */
interface IdlePolicy {
  /** In the parameters. */
  readonly key: string;
  readonly words: string;
  readonly distance: string;
}

function listIdlePolicies(history: History): readonly IdlePolicy[] {
  const { symbol, steward } = history.market;
  if (!isAboutPrice(history.market)) return [];

  const peak = `Its score reached ${describePeak(history)}`;
  const idle: IdlePolicy[] = [];

  if (steward !== null && !hasStewardAnswered(history)) {
    const nextBand = percent(Number(steward.bands[history.hours[1]?.band ?? 0]?.enter ?? 10_000));
    idle.push({
      key: `steward.${symbol}.bands`,
      words: `The steward did not answer the fall of ${symbol}`,
      distance: `${peak}, and its next band begins at ${nextBand}`,
    });
  }

  const rungs = listRungs(history).filter(({ hour }) => hour !== 0);
  const [lowest] = rungs;
  if (lowest !== undefined && rungs.every(({ hour }) => hour < 0)) {
    idle.push({
      key: `guardian.${symbol}.rungs`,
      words: `The guardian did not restrict ${symbol}`,
      distance: `${peak}, and "${lowest.name}" begins at ${percent(lowest.enterBps)}`,
    });
  }

  return idle;
}

/** Resolves with the histories of the crash, and with the same ones up to the hour in which the last policy acted. */
async function passCrashHours(system: System, deployment: OpenDeployment) {
  const changes = listCrashHours(system);
  const worst = changes.slice(...WORST_HOURS);
  let histories = await beginHistories(system, deployment);

  let prolonged = histories;
  let lastBlock = 0;

  async function passHour(clock: Clock, change: HourlyChange): Promise<void> {
    await clock.passHour(change);
    prolonged = await addHour(system, deployment, prolonged);
    lastBlock = Number(await system.fork.request("eth_blockNumber"));
  }

  async function passAll(clock: Clock): Promise<void> {
    const tell = startProgress(changes.length);
    for (const [hour, change] of changes.entries()) {
      await passHour(clock, change);
      tell(changes.length - hour - 1, `Hour ${hour + 1} of ${changes.length}`);
    }

    histories = prolonged;
    for (const change of [...worst, ...worst]) {
      if (prolonged.flatMap(listIdlePolicies).length === 0) break;
      if (change === worst[0]) say("A policy has not acted yet, so the worst hours come again.");

      await passHour(clock, change);
    }
  }

  const listFailures = async (): Promise<readonly string[]> => [
    ...prolonged.flatMap(describeUnscored),
    ...(await listFalseAlarms(system, deployment, prolonged, lastBlock)),
  ];
  await keepFailures(() => withNodes(system, "crash", passAll), listFailures);

  return { histories, prolonged };
}

/** No price is wrong in the crash, and no peg breaks. */
async function listFalseAlarms(
  { fork, market: { assets } }: System,
  { breakwater }: OpenDeployment,
  histories: readonly History[],
  lastBlock = Infinity,
): Promise<readonly string[]> {
  const { guardian } = breakwater;
  const orders = await guardian.queryFilter(
    guardian.getEvent("EmergencyRaised"),
    fork.source.block.number + 1,
  );

  return histories.flatMap((history) => {
    const { market } = history;

    // A price that the fork cannot move is stuck, so a freeze is right there.
    const isMoved = assets.some(({ symbol, lever }) => symbol === market.symbol && lever !== null);
    if (
      isMoved &&
      orders.some(({ args, blockNumber }) => args.marketId === market.marketId && blockNumber <= lastBlock)
    )
      return `A tripwire froze ${market.symbol}, although its price was right.`;

    return !isAboutPrice(market) && listRungs(history).some(({ hour }) => hour > 0)
      ? `The score of ${market.symbol} restricted it, although its peg and its liquidity held.`
      : [];
  });
}

function describeStillPrices({ market }: System, histories: readonly History[]): readonly string[] {
  const still = market.assets
    .filter(({ symbol }) => histories.some((one) => one.market.symbol === symbol))
    .filter(
      (asset) =>
        asset.drivers.every((feed) => market.levelOf(feed) === 1) ||
        (asset.drivers.length === 1 && !market.canStick(asset)),
    )
    .map(({ symbol }) => symbol);

  return still.length === 0
    ? []
    : [`Only the models saw the fall of ${listed(still)}: the pool's own price did not move.`];
}

function toRow(history: History): readonly string[] {
  const fallBps = 10_000 * (1 - Math.min(...history.hours.map(({ price }) => price)));

  return [
    history.market.symbol,
    percent(fallBps),
    describePeak(history),
    describeLtv(history),
    describeRungs(history),
  ];
}

export async function passCrash(system: System): Promise<Findings> {
  const { deployment, market } = system;
  if (deployment === null) return notRun(NO_POOL);
  if (!(measureVolatility(market.ether) > 0))
    return notRun("The feed of ether has no history, so the crash cannot be scaled to the collaterals.");
  if (
    deployment.breakwater.markets.every(
      (one) => one.steward === null && listRungs({ market: one, hours: [] }).length === 0,
    )
  )
    return notRun("No policy follows the score of a price.");

  const { histories, prolonged } = await passCrashHours(system, deployment);
  const never = prolonged.flatMap(listIdlePolicies);
  const late = histories.flatMap(listIdlePolicies).filter(({ key }) => never.every((one) => one.key !== key));

  const ofPrices = histories.filter((one) => isAboutPrice(one.market));
  const answering = ofPrices.filter(
    (one) => hasStewardAnswered(one) || listRungs(one).some(({ hour }) => hour > 0),
  );
  const names = listed(answering.map((one) => one.market.symbol));

  return {
    summary: `In ${CRASH.hours} hours like those of Black Thursday, ${answering.length === 0 ? "no policy acted" : `policies acted on ${names}`}.`,
    failures: [
      ...never.map(
        ({ key, words, distance }) =>
          `${words}, even in three such falls in a row. ${distance}: lower that in ${key}, or remove it.`,
      ),
      ...prolonged.flatMap(describeUnscored),
      ...(await listFalseAlarms(system, deployment, prolonged)),
    ],
    caveats: [
      ...late.map(
        ({ key, words, distance }) =>
          `${words} in the crash, but only when the fall was repeated, so ${key} will hardly ever act. ${distance}.`,
      ),
      ...listUnjudged(deployment),
      ...describeStillPrices(system, ofPrices),
    ],
    notes: [
      "The hours are reconstructed from ether's prices of 11 to 13 March 2020, and scaled by each feed's own volatility. Nobody liquidates or repays meanwhile, and no peg breaks. Reference prices move in the same block as the pool's feeds, so a false alarm by a lagging feed cannot show here.",
    ],
    table: { head: ["asset", "fall", "highest score", "LTV", "rungs"], rows: ofPrices.map(toRow) },
    courses: ofPrices.map(toCourse),
    ...(answering.length + late.length === 0 && { isNotRun: true }),
  };
}
