import type { Result } from "ethers";
import { AAVE, AAVE_ORACLE, AAVE_POOL, ERC20, TOKENS } from "../contracts.ts";
import type { AaveVersion } from "../contracts.ts";
import { endsOf } from "../months.ts";
import { firstBig, units } from "../rpc.ts";
import type { Rpc } from "../rpc.ts";
import type { Cell, Row } from "../store.ts";
import { feedPrices } from "./feeds.ts";
import type { FeedName } from "./feeds.ts";
import { DAY, fromChain, HOUR } from "./task.ts";
import type { Clients, HourEnd } from "./task.ts";

/** A LiquidationCall of Aave, amounts in base units. */
interface Liquidation {
  readonly version: AaveVersion;
  readonly block: number;
  readonly transaction: string;
  readonly event: Result;
}

/** The liquidations on Aave v2 and v3 between two moments, in order of their blocks. */
async function liquidationsIn(from: number, to: number, { rpc, blocks }: Clients): Promise<Liquidation[]> {
  const [first, last] = [await blocks.at(from), await blocks.at(to)];
  const found: Liquidation[] = [];
  for (const version of ["v2", "v3"] as const) {
    const abi = AAVE_POOL[version];
    const topic = abi.getEvent("LiquidationCall")?.topicHash ?? "";
    for (const log of await rpc.logs(AAVE[version].pool, topic, first.number + 1, last.number)) {
      const event = abi.decodeEventLog("LiquidationCall", log.data, log.topics);
      found.push({ version, block: log.block, transaction: log.transaction, event });
    }
  }
  return found.sort((a, b) => a.block - b.block);
}

/** Aave's own price of a token, US dollars: v3 says it in dollars (1e8), v2 in ether (1e18). */
async function aavePrice(rpc: Rpc, version: AaveVersion, token: string, at: HourEnd): Promise<number | null> {
  const view = { to: AAVE[version].oracle, abi: AAVE_ORACLE, name: "getAssetPrice", args: [token] };
  const price = firstBig((await rpc.read([view], at.block))[0]);
  if (price === null || price === 0n) return null;
  if (version === "v3") return units(price, 8);
  const [ether = null] = await feedPrices(rpc, ["ETH/USD"], at);
  return ether === null ? null : units(price, 18) * ether;
}

interface Token {
  readonly symbol: string;
  readonly decimals: number;
}

/** Tokens that were met in this run, by address. */
const tokens = new Map<string, Token>();

/** Liquidations with symbols, whole tokens and dollars by the price that Aave itself had in that block. */
export const liquidationsTask = fromChain(
  "liquidations",
  (month) => endsOf(month, DAY),
  async (day, clients) => {
    const rows: Row[] = [];
    for (const liquidation of await liquidationsIn(day - DAY, day, clients))
      rows.push(await rowOf(liquidation, clients.rpc));
    return rows;
  },
);

async function rowOf({ version, block, transaction, event }: Liquidation, rpc: Rpc): Promise<Row> {
  const { timestamp: hour } = await rpc.block(block);
  const amounts: Cell[] = [];
  for (const [asset, amount] of [
    ["collateralAsset", "liquidatedCollateralAmount"],
    ["debtAsset", "debtToCover"],
  ] as const) {
    const address = String(event[asset]);
    const token = tokens.get(address) ?? (await tokenOf(rpc, address, block));
    tokens.set(address, token);
    const price = await aavePrice(rpc, version, address, { hour, block });
    const whole = units(event[amount] as bigint, token.decimals);
    amounts.push(token.symbol, whole, price === null ? null : whole * price);
  }
  const people = [event["user"], event["liquidator"]].map((address) => String(address).toLowerCase());
  return [hour, `aave_${version}`, "ethereum", ...amounts, ...people, transaction, "rpc"];
}

async function tokenOf(rpc: Rpc, to: string, block: number): Promise<Token> {
  const views = ["symbol", "decimals"].map((name) => ({ to, abi: ERC20, name }));
  const [symbol, decimals] = await rpc.read(views, block);
  // Maker's token names itself in 32 bytes, which decode to nothing here: its address stands in.
  const name: unknown = symbol?.[0];
  return {
    symbol: typeof name === "string" ? name.replaceAll(",", "") : to,
    decimals: Number(decimals?.[0] ?? 18),
  };
}

const RESERVES: readonly (readonly [AaveVersion, keyof typeof TOKENS, market: string, FeedName])[] = [
  ["v2", "USDC", "aave_v2_usdc", "USDC/USD"],
  ["v2", "USDT", "aave_v2_usdt", "USDT/USD"],
  ["v2", "DAI", "aave_v2_dai", "DAI/USD"],
  ["v3", "USDC", "aave_v3_usdc", "USDC/USD"],
  ["v3", "USDT", "aave_v3_usdt", "USDT/USD"],
  ["v3", "DAI", "aave_v3_dai", "DAI/USD"],
  ["v3", "WETH", "aave_v3_eth", "ETH/USD"],
];

/** Aave's rates are in rays a year; the file has percent. */
const RAY_PERCENT = 1e25;
const ZERO = `0x${"0".repeat(40)}`;

/** Reserves at the end of every hour: supplied and borrowed dollars, dollars of it seized in the hour, rates. */
export const reservesTask = fromChain(
  "reserves",
  (month) => endsOf(month, HOUR),
  async (hour, clients) => {
    const { rpc, blocks } = clients;
    const { number: block } = await blocks.at(hour);
    const views = RESERVES.map(([version, token]) => ({
      to: AAVE[version].pool,
      abi: AAVE_POOL[version],
      name: "getReserveData",
      args: [TOKENS[token].address],
    }));
    const states = await rpc.read(views, block);
    const feeds = RESERVES.map(([, , , feed]) => feed);
    const prices = await feedPrices(rpc, feeds, { hour, block });
    const liquidations = await liquidationsIn(hour - HOUR, hour, clients);
    const rows: Row[] = [];
    for (const [i, [version, token, market]] of RESERVES.entries()) {
      const [state, price] = [states[i]?.[0] as Result | undefined, prices[i] ?? null];
      if (state === undefined || price === null || state["aTokenAddress"] === ZERO) continue;
      // What was supplied, then each kind of debt that the version still has.
      const supplies = ["aTokenAddress", "variableDebtTokenAddress", "stableDebtTokenAddress"]
        .map((name) => String(state[name]))
        .filter((to) => to !== ZERO)
        .map((to) => ({ to, abi: ERC20, name: "totalSupply" }));
      const amounts = (await rpc.read(supplies, block)).map(firstBig);
      if (amounts.includes(null)) continue;
      const { address, decimals } = TOKENS[token];
      const sum = (some: readonly unknown[]): bigint =>
        some.reduce<bigint>((total, amount) => total + (amount as bigint), 0n);
      const seized = liquidations
        .filter((one) => one.version === version && one.event["collateralAsset"] === address)
        .map(({ event }): unknown => event["liquidatedCollateralAmount"]);
      const totals = [amounts.slice(0, 1), amounts.slice(1), seized];
      const rates = ["currentLiquidityRate", "currentVariableBorrowRate", "currentStableBorrowRate"];
      rows.push([
        hour,
        market,
        ...totals.map((some) => units(sum(some), decimals) * price),
        ...rates.map((name) => Number(state[name]) / RAY_PERCENT),
      ]);
    }
    return rows;
  },
);
