import { CURVE_POOL, CURVE_POOLS, ERC20, TOKENS, UNISWAP_POOL, UNISWAP_POOLS } from "../contracts.ts";
import { endsOf } from "../months.ts";
import { firstBig, units } from "../rpc.ts";
import type { Row } from "../store.ts";
import { feedPrices } from "./feeds.ts";
import { DAY, fromChain, HOUR, hourly } from "./task.ts";

/**
 * Uniswap's stable pools at the end of every hour, named by the hour's start: prices, and what both balances are worth by
 * Chainlink. Volume is left empty: it would take every swap of the hour.
 */
export const poolsTask = hourly("pools", async (rpc, at) => {
  const [USDC = null, USDT = null, DAI = null] = await feedPrices(
    rpc,
    ["USDC/USD", "USDT/USD", "DAI/USD"],
    at,
  );
  const prices = { USDC, USDT, DAI };
  const rows: Row[] = [];
  for (const [name, { address, tokens }] of Object.entries(UNISWAP_POOLS)) {
    const views = tokens.map((token) => ({
      to: TOKENS[token].address,
      abi: ERC20,
      name: "balanceOf",
      args: [address],
    }));
    const [slot0, ...balances] = await rpc.read(
      [{ to: address, abi: UNISWAP_POOL, name: "slot0" }, ...views],
      at.block,
    );
    const root = firstBig(slot0);
    if (root === null) continue;
    const worths = tokens.map((token, i) => {
      const [balance, price] = [firstBig(balances[i]), prices[token]];
      return balance === null || price === null ? null : units(balance, TOKENS[token].decimals) * price;
    });
    const tvl = worths.includes(null) ? null : worths.reduce<number>((sum, worth) => sum + (worth ?? 0), 0);
    const [first, second] = tokens;
    const price = (Number(root) / 2 ** 96) ** 2 * 10 ** (TOKENS[first].decimals - TOKENS[second].decimals);
    rows.push([at.hour - HOUR, name, price === 0 ? null : 1 / price, price, null, tvl]);
  }
  return rows;
});

/** The USDC/USDT pool's block, tick and in-range liquidity at the end of every hour. */
export const poolStateTask = hourly("pool-state", async (rpc, { hour, block }) => {
  const to = UNISWAP_POOLS.USDC_USDT_pool.address;
  const views = ["slot0", "liquidity"].map((name) => ({ to, abi: UNISWAP_POOL, name }));
  const [slot0, liquidity] = await rpc.read(views, block);
  const depth = firstBig(liquidity);
  return slot0 && depth !== null ? [[hour, block, Number(slot0[1]), depth.toString()]] : [];
});

/** Curve pools' balances and virtual price (base units) at the end of every day. */
export const curveTask = fromChain(
  "curve",
  (month) => endsOf(month, DAY),
  async (day, { rpc, blocks }) => {
    const { number, timestamp } = await blocks.at(day);
    const rows: Row[] = [];
    for (const [pool, { address: to, fields, index }] of Object.entries(CURVE_POOLS)) {
      const abi = CURVE_POOL[index];
      const balances = fields.map((_, i) => ({ to, abi, name: "balances", args: [i] }));
      const results = await rpc.read([...balances, { to, abi, name: "get_virtual_price" }], number);
      [...fields, "Virtual Price"].forEach((field, i) => {
        const value = firstBig(results[i]);
        if (value !== null) rows.push([timestamp, pool, field, value.toString()]);
      });
    }
    return rows;
  },
);
