import { DAY_HOURS } from "../market-data/hours.ts";
import { LOOP_MODE } from "./book.ts";
import type { Book, Quantiles } from "./book.ts";
import { REACTION_HOURS } from "./borrowers.ts";
import type { Borrower, BorrowerType } from "./borrowers.ts";
import { COLLATERALS, STABLES, byCollateral, drawdown24h, pricesAt } from "./price-path.ts";
import type { Collateral, PricePath, Prices } from "./price-path.ts";
import { createRandom, seedOf } from "./random.ts";
import type { Random } from "./random.ts";
import type { Economy } from "./scenario.ts";

/** Everything that happens to a market, whatever its parameters: prices, depth, gas, and who comes and goes. */
export interface Stage {
  /** Who has a loan before the first hour. */
  readonly residents: readonly ArrivingBorrower[];
  readonly hours: readonly StageHour[];
}

/** One round. Hours count from the path's first scored one. */
export interface StageHour {
  readonly hour: number;
  readonly conditions: HourConditions;
  /** Who has come since the round before. */
  readonly arrivals: readonly ArrivingBorrower[];
}

/** What the hour is like for everybody. */
export interface HourConditions {
  readonly prices: Prices;
  /** Hours since the round before. */
  readonly step: number;
  /** Return over the last 24 hours. */
  readonly dayReturn: Readonly<Record<Collateral, number>>;
  readonly depthUsd: Readonly<Record<Collateral, number>>;
  readonly gasGwei: number;
  /** Of one liquidation. */
  readonly gasUsd: number;
}

/** Somebody with collateral in hand; what is borrowed depends on the terms that the side offers then. */
export interface ArrivingBorrower {
  readonly borrower: Borrower;
  readonly collateralUsd: number;
  readonly comesAt: number;
  /** The hour in which the borrower repays and goes, if the collateral is still worth more than the debt. */
  readonly leavesAt: number;
}

/**
 * Draws a stage from its seed. Nothing in it depends on what a side does.
 * @param rounds indices of the path; left away, every scored hour
 */
export function createStage(
  { book, liquidators }: Economy,
  seed: number,
  path: PricePath,
  rounds: readonly number[] = Array.from({ length: path.to - path.from + 1 }, (_, i) => path.from + i),
): Stage {
  const everybody = [...drawSeats(book, seed, path.to - path.from), ...drawDipBuyers(book, seed, path)];
  const numbered = everybody.map((arrival, id) => ({ ...arrival, borrower: { ...arrival.borrower, id } }));
  const byHour = Map.groupBy(numbered, ({ comesAt }) => comesAt);
  const hours = rounds.map((index, i) => {
    const [hour, step] = [index - path.from, index - (rounds[i - 1] ?? index - 1)];
    const since = Array.from({ length: step }, (_, back) => byHour.get(hour - back) ?? []);
    return { hour, conditions: conditionsAt(liquidators, path, index, step), arrivals: since.flat() };
  });
  return { residents: byHour.get(BEFORE) ?? [], hours };
}

/** The hour in which residents came. */
const BEFORE = -1;
/** Assumed of those who buy a dip: they stay three days on average, and borrow close to what the LTV allows. */
const DIP_STAY_HOURS = 72;
const DIP_HEALTH = [1.06, 1.22] as const;
/** Least and most of a loan's collateral that is of the second kind. */
const SECOND_SHARE = [0.1, 0.5] as const;

/**
 * The first loans, and whoever follows them. Each who repays is followed by a new borrower with as much collateral, drawn
 * like the first ones: so the market keeps its size and its shape, however fast it turns over.
 */
function drawSeats(book: Book, seed: number, lastHour: number): ArrivingBorrower[] {
  const random = createRandom(seedOf(seed, "sizes"));
  const sizes = (length: number): number[] => Array.from({ length }, () => drawSize(book, random));
  const [plain, loops] = [sizes(book.borrowers), sizes(book.loops.borrowers)];
  const { collateralShare } = book.loops;
  const loopScale = (sumOf(plain) * collateralShare) / (1 - collateralShare) / sumOf(loops);
  const seats = [
    ...plain.map((collateralUsd) => ({ collateralUsd, draw: drawResident })),
    ...loops.map((size) => ({ collateralUsd: size * loopScale, draw: drawLoop })),
  ];
  return seats.flatMap(({ collateralUsd, draw }, seat) => {
    const own = createRandom(seedOf(seed, `seat ${seat}`));
    const arrivals: ArrivingBorrower[] = [];
    for (let comesAt = BEFORE; comesAt <= lastHour;) {
      const borrower = draw(book, own);
      const leavesAt = comesAt + drawStay(own, DAY_HOURS / book.turnoverPerDay);
      arrivals.push({ borrower, collateralUsd, comesAt, leavesAt });
      comesAt = leavesAt;
    }
    return arrivals;
  });
}

/** They come for an asset while it stands well below its 24-hour high. */
function drawDipBuyers(book: Book, seed: number, path: PricePath): ArrivingBorrower[] {
  const random = createRandom(seedOf(seed, "dip buyers"));
  const meanGapHours = DAY_HOURS / (book.dip.extraShare * book.turnoverPerDay * book.borrowers);
  const arrivals: ArrivingBorrower[] = [];
  for (
    let at = drawWait(random, meanGapHours);
    at <= path.to - path.from;
    at += drawWait(random, meanGapHours)
  ) {
    const comesAt = Math.ceil(at);
    const borrower = drawBorrower(book, random, "dip-buyer", random.between(...DIP_HEALTH));
    const leavesAt = comesAt + drawStay(random, DIP_STAY_HOURS);
    arrivals.push({ borrower, collateralUsd: drawSize(book, random), comesAt, leavesAt });
  }
  return arrivals.filter(
    ({ borrower, comesAt }) =>
      drawdown24h(path, borrower.collateral, path.from + comesAt) >= book.dip.drawdown,
  );
}

function drawResident(book: Book, random: Random): Borrower {
  const type = random.pick(Object.entries(book.typeShares) as [BorrowerType, number][]);
  const borrower = drawBorrower(book, random, type, quantile(book.healthFactors, random.uniform()));
  const others = COLLATERALS.filter((asset) => asset !== borrower.collateral);
  const second = { asset: pickCollateral(book, random, others), share: random.between(...SECOND_SHARE) };
  return random.uniform() < book.severalShare ? { ...borrower, second } : borrower;
}

/** Loops hold: their health factors are below everybody else's alarm from the start. */
const drawLoop = (book: Book, random: Random): Borrower => ({
  ...drawBorrower(book, random, "holder", quantile(book.loops.healthFactors, random.uniform())),
  collateral: LOOP_MODE.collateral,
  debt: LOOP_MODE.debt,
});

/** Assets by the book's shares, habits by type. The stage numbers borrowers afterwards. */
function drawBorrower(book: Book, random: Random, type: BorrowerType, health: number): Borrower {
  const [soonest, latest] = REACTION_HOURS[type] ?? [0, 0];
  return {
    id: 0,
    type,
    collateral: pickCollateral(book, random, COLLATERALS),
    debt: random.pick(STABLES.map((asset) => [asset, book.debtShares[asset]])),
    traits: {
      health,
      alarmHealth: random.between(1.08, 1.3),
      reactionHours: Math.round(random.between(soonest, latest)),
      walletShare: random.between(0.05, 0.35),
      repays: random.uniform() < 0.5,
    },
  };
}

const pickCollateral = (book: Book, random: Random, among: readonly Collateral[]): Collateral =>
  random.pick(among.map((asset) => [asset, book.collateralShares[asset]]));

function drawSize({ collateralUsd: { median, logSigma, min, max } }: Book, random: Random): number {
  return Math.min(max, Math.max(min, median * Math.exp(logSigma * random.normal())));
}

/** Exponentially distributed: who has waited long waits no longer than others. */
const drawWait = (random: Random, meanHours: number): number => -meanHours * Math.log(1 - random.uniform());

/** Whole hours, at least one. */
const drawStay = (random: Random, meanHours: number): number =>
  Math.max(1, Math.round(drawWait(random, meanHours)));

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** The value at quantile `q` of a table. */
export function quantile(table: Quantiles, q: number): number {
  const above = table.findIndex(([at]) => at >= q);
  const [high, low] = [table[above] ?? table.at(-1), table[Math.max(0, above - 1)]];
  if (high === undefined || low === undefined) throw new RangeError("A quantile table needs two rows.");
  if (above <= 0 || high[0] === low[0]) return high[1];
  return low[1] + ((high[1] - low[1]) * (q - low[0])) / (high[0] - low[0]);
}

/** The price of gas at an hour of the path: it is high while ether is stressed. */
export const findGasGwei = (
  { stressDrawdown, gasGwei }: Economy["liquidators"],
  path: PricePath,
  index: number,
): number => (drawdown24h(path, "WETH", index) >= stressDrawdown ? gasGwei.stressed : gasGwei.calm);

function conditionsAt(
  liquidators: Economy["liquidators"],
  path: PricePath,
  index: number,
  step: number,
): HourConditions {
  const { depthUsd, stressDrawdown, gasPerLiquidation } = liquidators;
  const gasGwei = findGasGwei(liquidators, path, index);
  const moodOf = (asset: Collateral): keyof typeof depthUsd =>
    drawdown24h(path, asset, index) >= stressDrawdown ? "stressed" : "calm";
  const prices = pricesAt(path, index);
  return {
    prices,
    step,
    dayReturn: byCollateral((asset) => {
      const before = path.usd[asset][index - DAY_HOURS] ?? null;
      return before === null ? 0 : prices[asset] / before - 1;
    }),
    depthUsd: byCollateral((asset) => depthUsd[moodOf(asset)][asset] * step),
    gasGwei,
    gasUsd: gasPerLiquidation * gasGwei * 1e-9 * prices.WETH,
  };
}
