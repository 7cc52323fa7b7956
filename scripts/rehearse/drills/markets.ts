// Lets real nodes score a calm day and a crash, and notes hour by hour what steward and guardian make of it.
import { formatEther, formatUnits, toQuantity } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { percent } from "../../../committee/lib/words.ts";
import { count, listed } from "../../assess/words.ts";
import { startProgress } from "../../command-line/terminal.ts";
import type { OpenDeployment } from "../../deploy/open.ts";
import { readRung } from "../../fork/freeze.ts";
import { listReturns } from "../../fork/market.ts";
import type { Feed, HourlyChange } from "../../fork/market.ts";
import type { System } from "../../fork/system.ts";
import { DAY_HOURS } from "../../market-data/hours.ts";
import { reconstruct } from "../../simulation/reconstruct.ts";
import { loadScenario } from "../../simulation/scenario.ts";
import { NO_POOL, RUNG_WORDS, readTerms, withNodes } from "../stage.ts";
import type { Terms } from "../stage.ts";
import { notRun } from "../types.ts";
import type { Course, Findings } from "../types.ts";

/** From the evening before Black Thursday to the noon after it. */
const CRASH = { scenario: "black-thursday", from: Date.UTC(2020, 2, 11, 18) / 1_000, hours: 42 };

/** A collateral's price, or a reserve's peg or liquidity. */
type GuardedMarket = OpenDeployment["breakwater"]["guarded"][number];

interface Hour {
  readonly price: number;
  readonly scoreBps: number | null;
  readonly terms: Terms | null;
  readonly rung: number;
  /** The steward's band; 0 below the first. */
  readonly band: number;
}

/** A market's hours. The first is the deployment as it was before any node ran. */
interface History {
  readonly market: GuardedMarket;
  readonly hours: Hour[];
}

async function readHour(system: System, deployment: OpenDeployment, market: GuardedMarket): Promise<Hour> {
  const token = lowerHex(market.asset);
  const feed = system.market.assets.find((asset) => asset.token === token)?.scored;
  const { record } = await deployment.breakwater.oracle.score(market.marketId);
  const state = market.steward && (await deployment.breakwater.steward.stateOf(market.marketId));
  const round = Math.floor(system.market.pricedAt / deployment.input.parameters.oracle.roundLength);

  return {
    price: feed == null ? 1 : system.market.levelOf(feed),
    scoreBps: Number(record.round) === round ? Number(record.score) : null,
    terms: market.steward && (await readTerms(deployment, token)),
    rung: market.guardian === null ? 0 : await readRung(system, { token }),
    band: Number(state?.band ?? 0),
  };
}

/** @param changes One for each hour; undefined for a calm one. */
async function passHours(
  system: System,
  deployment: OpenDeployment,
  name: string,
  changes: readonly (HourlyChange | undefined)[],
) {
  const histories = deployment.breakwater.guarded.map((market): History => ({ market, hours: [] }));
  const noteHour = async (): Promise<void> => {
    for (const { market, hours } of histories) hours.push(await readHour(system, deployment, market));
  };
  await noteHour();

  return withNodes(system, name, async (clock) => {
    const firstBlock = Number(await system.fork.request("eth_blockNumber")) + 1;
    const tell = startProgress(changes.length);

    for (const [hour, change] of changes.entries()) {
      await clock.passHour(change);
      await noteHour();
      tell(changes.length - hour - 1, `Hour ${hour + 1} of ${changes.length}`);
    }

    return { histories, firstBlock };
  });
}

const toCourse = ({ market, hours }: History): Course => ({
  symbol: market.symbol,
  prices: hours.map(({ price }) => price),
  scoresBps: hours.map(({ scoreBps }) => scoreBps),
  ltvsBps: market.steward && hours.map(({ terms }) => Number(terms?.ltvBps)),
  rungs: hours.map(({ rung }) => rung),
});

/** The first hour in which a ratio or a cap was below its start; -1 if there is none. */
function findTightening({ hours }: History): number {
  const start = hours[0]?.terms;
  const isLower = (terms: Terms): boolean =>
    (Object.keys(terms) as (keyof Terms)[]).some((key) => start != null && terms[key] < start[key]);

  return hours.findIndex(({ terms }) => terms !== null && isLower(terms));
}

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

function findPeak({ hours }: History): number | null {
  const scores = hours.flatMap(({ scoreBps }) => scoreBps ?? []);

  return scores.length === 0 ? null : Math.max(...scores);
}

const describePeak = (history: History): string => {
  const peak = findPeak(history);
  return peak === null ? "none" : percent(peak);
};

function describeUnscored({ market, hours }: History): readonly string[] {
  const missing = hours.slice(1).filter(({ scoreBps }) => scoreBps === null).length;

  return missing === 0
    ? []
    : [`${market.symbol} had no score in ${missing} of ${hours.length - 1} hours. The nodes' logs say why.`];
}

function describeLtv(history: History): string {
  if (history.market.steward === null) return "not steered";

  const hour = findTightening(history);
  const [start = 0, ...later] = toCourse(history).ltvsBps ?? [];
  const least = Math.min(...later);
  if (hour < 0) return "unchanged";

  const firstFall = later.findIndex((ltv) => ltv < start) + 1;
  return least < start
    ? `fell in hour ${firstFall}, from ${percent(start)}, and reached ${percent(least)} in hour ${later.indexOf(least) + 1}`
    : `a cap fell in hour ${hour}`;
}

/** Each block of the fork has one transaction at most. */
async function sumGas({ fork }: System, firstBlock: number): Promise<number> {
  const pricer = fork.accounts.pricer.address.toLowerCase();
  let gas = 0;

  for (let number = Number(await fork.request("eth_blockNumber")); number >= firstBlock; number--) {
    const { gasUsed, transactions } = (await fork.request(
      "eth_getBlockByNumber",
      toQuantity(number),
      true,
    )) as {
      readonly gasUsed: string;
      readonly transactions: readonly { readonly from: string }[];
    };
    if (transactions.some(({ from }) => from.toLowerCase() !== pricer)) gas += Number(gasUsed);
  }

  return gas;
}

export async function passCalmDay(system: System): Promise<Findings> {
  const { deployment, fork } = system;
  if (deployment === null) return notRun(NO_POOL);
  if (deployment.breakwater.guarded.length === 0) return notRun("No asset has a policy.");

  const { histories, firstBlock } = await passHours(
    system,
    deployment,
    "calm-day",
    Array.from({ length: DAY_HOURS }),
  );
  const gas = await sumGas(system, firstBlock);
  const { baseFee } = fork.source.block;

  const restrictions = histories.flatMap((history) => {
    const { market, hours } = history;
    const highest = Math.max(...hours.map(({ rung }) => rung));

    return [
      ...(highest > (hours[0]?.rung ?? 0)
        ? [`${market.symbol} got the rung "${RUNG_WORDS[highest] ?? ""}".`]
        : []),
      ...(hours.some(({ band }) => band === market.steward?.bands.length)
        ? [`${market.symbol} reached the steward's last band, with a score of ${describePeak(history)}.`]
        : []),
    ];
  });

  const trimmed = histories
    .filter((history) => findTightening(history) >= 0 && history.hours.some(({ band }) => band > 0))
    .map(({ market }) => market.symbol);
  const calm =
    trimmed.length === 0
      ? "Nothing was restricted."
      : `No market was restricted, but the steward's lower bands trimmed ${listed(trimmed)}.`;

  const toWords = (amount: string): string =>
    Number(amount).toLocaleString("en-US", { maximumSignificantDigits: 2 });
  const ether = toWords(formatEther(BigInt(gas) * baseFee));
  const gwei = toWords(formatUnits(baseFee, "gwei"));
  const cost = `The day cost ${count(gas)} gas, which is ${ether} of the chain's currency at this block's base fee of ${gwei} gwei.`;

  return {
    summary: `${restrictions.length === 0 ? calm : "A calm day brought restrictions."} ${cost}`,
    failures: [...restrictions, ...histories.flatMap(describeUnscored)],
    notes: [
      "The day repeats the calmest one in the feeds' real history. It follows the real days before the fork, so a stormy week can still raise its scores.",
      "Later days cost more, because forecasts are rated only once they are a day old.",
    ],
    table: {
      head: ["asset", "highest score", "LTV"],
      rows: histories.map((history) => [history.market.symbol, describePeak(history), describeLtv(history)]),
    },
    figures: { gas, baseFeeWei: String(baseFee) },
  };
}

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

/** For each rung that a score can bring: the hour in which it came, or -1. It is 0 for one that was in force before. */
const listRungs = ({ market, hours }: History) =>
  (market.guardian?.rungs ?? []).flatMap(({ enter }, place) =>
    Number(enter) === 0
      ? []
      : {
          name: RUNG_WORDS[place + 1] ?? "",
          enterBps: Number(enter),
          hour: hours.findIndex(({ rung }) => rung > place),
        },
  );

function describeRungs(history: History): string {
  const peak = findPeak(history) ?? 0;
  const words = listRungs(history).map(({ name, enterBps, hour }) => {
    if (hour >= 0) return `${name} ${hour === 0 ? "was in force before" : `in hour ${hour}`}`;

    const reason =
      peak < enterBps ? `${((enterBps - peak) / 100).toFixed(1)} points short of` : "too briefly above";
    return `${name} never, with the score ${reason} ${percent(enterBps)}`;
  });

  return words.join("; ") || "none follows the score";
}

/** A policy that does nothing in this crash will hardly ever act. */
function describeIdlePolicies(history: History): readonly string[] {
  const { symbol, steward } = history.market;
  if (!isAboutPrice(history.market)) return [];

  const rungs = listRungs(history).filter(({ hour }) => hour !== 0);
  const peak = `Its score reached ${describePeak(history)}`;
  const [lowest] = rungs;
  const nextBand = percent(Number(steward?.bands[history.hours[1]?.band ?? 0]?.enter ?? 10_000));

  return [
    ...(steward !== null && !hasStewardAnswered(history)
      ? [
          `The steward did not answer the fall of ${symbol}. ${peak}, and its next band begins at ${nextBand}.`,
        ]
      : []),
    ...(lowest !== undefined && rungs.every(({ hour }) => hour < 0)
      ? [
          `The guardian never restricted ${symbol}. ${peak}, and "${lowest.name}" begins at ${percent(lowest.enterBps)}: lower that in guardian.${symbol}.rungs, or remove the rung.`,
        ]
      : []),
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

  const { histories, firstBlock } = await passHours(system, deployment, "crash", listCrashHours(system));
  const { guardian } = deployment.breakwater;
  const orders = await guardian.queryFilter(guardian.getEvent("EmergencyRaised"), firstBlock);
  const ordered = histories.filter((one) => orders.some(({ args }) => args.marketId === one.market.marketId));

  const ofPrices = histories.filter((one) => isAboutPrice(one.market));
  const answering = ofPrices.filter(
    (one) => hasStewardAnswered(one) || listRungs(one).some(({ hour }) => hour > 0),
  );
  const names = listed(answering.map((one) => one.market.symbol));
  const findFall = ({ hours }: History): number =>
    10_000 * (1 - Math.min(...hours.map(({ price }) => price)));

  return {
    summary: `In ${CRASH.hours} hours like those of Black Thursday, ${answering.length === 0 ? "no policy acted" : `policies acted on ${names}`}.`,
    failures: [
      ...histories.flatMap(describeIdlePolicies),
      ...histories.flatMap(describeUnscored),
      ...ordered.map((one) => `A tripwire froze ${one.market.symbol}, although its price was right.`),
    ],
    notes: [
      "The hours are reconstructed from ether's prices of 11 to 13 March 2020, and scaled by each feed's own volatility. Nobody liquidates or repays meanwhile, and no peg breaks.",
    ],
    table: {
      head: ["asset", "fall", "highest score", "LTV", "rungs"],
      rows: histories.map((one) => [
        one.market.symbol,
        percent(findFall(one)),
        describePeak(one),
        describeLtv(one),
        describeRungs(one),
      ]),
    },
    courses: ofPrices.map(toCourse),
    caveats: listUnjudged(deployment),
    ...(answering.length === 0 && { isNotRun: true }),
  };
}
