import { scenarioNear } from "../../scripts/simulation/scenario.ts";
import type { Economy } from "../../scripts/simulation/scenario.ts";
import { HOUR_S, formatHour } from "../../scripts/market-data/hours.ts";
import type { Collateral, PricePath } from "../../scripts/simulation/price-path.ts";
import { findCrises, marketIndex } from "../../scripts/evaluation/forecast/crises.ts";
import { hourIndex } from "../../scripts/evaluation/forecast/history.ts";
import type { AssetHistory, History } from "../../scripts/evaluation/forecast/history.ts";
import type { Crisis } from "./crises.ts";
import { ResearchError } from "../errors.ts";

/** Days before a crisis that a policy is judged on too. */
export const LEAD_IN_DAYS = 90;
const DAY_HOURS = 24;
/** A price that nobody has seen for longer is no price; the market's index says the same. */
const MAX_GAP_HOURS = 24;

/** Which asset of the history each collateral is. wstETH is left to ETH: its ratio is not known for most dates. */
export const HISTORY_SYMBOL = { WETH: "ETH", WBTC: "BTC", LINK: "LINK" } as const;
export type PricedCollateral = keyof typeof HISTORY_SYMBOL;
export const PRICED: readonly PricedCollateral[] = ["WETH", "WBTC", "LINK"];

/** Hours of a history: the index of the first, and how many. */
export interface Span {
  readonly firstIndex: number;
  readonly hours: number;
}

/** A crisis and the days before it, ninety unless told, ready to be lived through. */
export type Window = ReturnType<typeof windowOf>;

/**
 * Cuts a window out of the history. An hour without a close keeps the last price for up to a day, as the pool's feed
 * does. Throws ResearchError where bitcoin or ether have no price at the window's start, where a longer gap follows, and
 * where the history ends before the crisis.
 */
export function windowOf(history: History, crisis: Crisis, leadInHours = LEAD_IN_DAYS * DAY_HOURS) {
  const from = crisis.from - leadInHours * HOUR_S;
  const [start, end] = [hourIndex(history, from) - DAY_HOURS, hourIndex(history, crisis.to)];
  if (start < 0) throw noPrices(crisis, from);
  const dataEnd = history.firstHour + history.hours * HOUR_S;
  if (crisis.to > dataEnd) throw endsEarly(crisis, dataEnd);
  let missing = 0;
  const priced = (symbol: string): number[] | undefined => {
    const asset = history.assets.find((one) => one.symbol === symbol);
    if (asset === undefined) return undefined;
    const { prices, kept, gapAt } = lastKnown(asset, start, end);
    if (gapAt !== undefined) throw hasGap(crisis, symbol, history.firstHour + gapAt * HOUR_S);
    missing = Math.max(missing, kept);
    return prices;
  };
  const [eth, btc, link] = [priced("ETH"), priced("BTC"), priced("LINK")];
  if (eth === undefined || btc === undefined) throw noPrices(crisis, from);
  const note = `${crisis.name}: hours without a close (${missing}) keep the last price, as the pool's feed does.`;
  const ones = new Array<number>(end - start).fill(1);
  const scenario = scenarioNear(crisis.from);
  const path: PricePath = {
    hours: ones.map((_, i) => history.firstHour + (start + i) * HOUR_S),
    // Nobody holds wstETH, nor LINK where it has no price.
    usd: { WETH: eth, WBTC: btc, wstETH: eth, LINK: link ?? ones, USDC: ones, DAI: ones },
    from: DAY_HOURS,
    to: end - start - 1,
    notes: missing > 0 ? [note] : [],
  };
  return {
    crisis,
    /** Index of the window's first hour in the history. */
    firstIndex: start + DAY_HOURS,
    hours: end - start - DAY_HOURS,
    /** Of the window: the one at which the crisis begins. */
    crisisHour: leadInHours,
    /** By hour of the window: 1 in the lead-in while the market has no crisis by the rule, else 0. */
    calm: calmHours(history, start + DAY_HOURS, end - start - DAY_HOURS, leadInHours),
    path,
    economy: simplified(scenario.economy, link !== undefined),
    economyOf: scenario.name,
    /** Collaterals with a price from the window's start. */
    assets: PRICED.filter((asset) => asset !== "LINK" || link !== undefined),
  };
}

/** Some lead-ins hold an earlier crisis: what is withheld in it is not withheld in calm days. */
function calmHours(history: History, firstIndex: number, hours: number, leadInHours: number): Uint8Array {
  const calm = new Uint8Array(hours).fill(1, 0, leadInHours);
  for (const { first, last } of findCrises(history, marketIndex(history), [])) {
    if (last >= firstIndex) calm.fill(0, Math.max(0, first - firstIndex), last - firstIndex + 1);
  }
  return calm;
}

/**
 * Prices from `start` to `end`; none where there is none at the start. In `kept` hours the last one stands. `gapAt` is the
 * first hour of a gap that is too long for that.
 */
function lastKnown(
  { closes }: AssetHistory,
  start: number,
  end: number,
): { prices?: number[]; kept: number; gapAt?: number } {
  let [last, age, kept] = [NaN, 0, 0];
  const prices: number[] = [];
  for (let i = Math.max(0, start - DAY_HOURS); i < end; i++) {
    const close = closes[i] ?? NaN;
    age = Number.isNaN(close) ? age + 1 : 0;
    if (age === 0) last = close;
    if (i < start) continue;
    if (Number.isNaN(last)) return { kept: 0 };
    if (age > MAX_GAP_HOURS) return { kept, gapAt: i + 1 - age };
    if (age > 0) kept++;
    prices.push(last);
  }
  return { prices, kept };
}

/**
 * Loans of dollars against one collateral. Ether holds what staked ether held, and its order books; LINK's share falls to
 * the others where it has no price.
 */
function simplified(economy: Economy, hasLink: boolean): Economy {
  const { collateralShares, loops } = economy.book;
  const { calm, stressed } = economy.liquidators.depthUsd;
  const joined = (values: Readonly<Record<Collateral, number>>) => ({
    ...values,
    WETH: values.WETH + values.wstETH,
  });
  const shares = { ...joined(collateralShares), wstETH: 0, LINK: hasLink ? collateralShares.LINK : 0 };
  return {
    ...economy,
    book: { ...economy.book, collateralShares: shares, severalShare: 0, loops: { ...loops, borrowers: 0 } },
    liquidators: { ...economy.liquidators, depthUsd: { calm: joined(calm), stressed: joined(stressed) } },
  };
}

const noPrices = ({ name }: Crisis, from: number): ResearchError =>
  new ResearchError(
    "BACKTEST_NO_PRICES",
    `The data have no price of BTC and ETH at ${formatHour(from)}, where the window of "${name}" starts: choose a later --from.`,
    { name, from },
  );

const endsEarly = ({ name, to }: Crisis, end: number): ResearchError =>
  new ResearchError(
    "BACKTEST_NO_PRICES",
    `The data end at ${formatHour(end)}, and "${name}" goes on until ${formatHour(to)}: add later prices, or choose an earlier --to.`,
    { name, end },
  );

const hasGap = ({ name }: Crisis, symbol: string, gapAt: number): ResearchError =>
  new ResearchError(
    "BACKTEST_NO_PRICES",
    `The data have no price of ${symbol} for more than ${MAX_GAP_HOURS} hours from ${formatHour(gapAt)}, in the window of "${name}": add the missing rows.`,
    { name, symbol, gapAt },
  );
