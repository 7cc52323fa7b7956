import { id, parseEther } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { askChain } from "../../../../scripts/local-chain/rpc.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { deployDeleverager } from "../../../fixtures/deployDeleverager.ts";
import type { Exchange } from "./anExchange.ts";

type Market = Awaited<ReturnType<typeof deployDeleverager>> & { readonly connection: NetworkConnection };

const TICKERS = ["WETH", "WBTC", "wstETH", "LINK", "USDC", "DAI"] as const;

/** Terms under which a safe loan is always due, and promises the highest fee that the contract allows. */
export const GREEDY_TERMS = { lowTrigger: 200_00, highTrigger: 200_00, maxFee: 10_00 };

/** An account with gas money. Each name gives another. */
export async function aStranger({ connection }: Pick<Market, "connection">, name: string) {
  const owner = await connection.ethers.getImpersonatedSigner(`0x${id(name).slice(-40)}`);
  await connection.networkHelpers.setBalance(owner.address, parseEther("10000"));
  return owner;
}

async function readPriceUsd({ connection, aave }: Market, ticker: (typeof TICKERS)[number]): Promise<number> {
  const abi = ["function latestRoundData() view returns (uint80, int256)"];
  const feed = await connection.ethers.getContractAt(abi, aave.feeds[ticker]!);
  const [, answer] = (await feed.getFunction("latestRoundData")()) as [bigint, bigint];
  return Number(answer) / 1e8;
}

/**
 * A loan of USD 900 in stablecoins that no crash endangers and no keeper can earn on. It has dust of every asset on both
 * sides, so it takes 36 quotes, and it allows keepers one satoshi. The chain must mine each transaction at once.
 */
export async function openDecoy(market: Market, index: number) {
  const owner = await aStranger(market, `decoy ${index}`);

  await market.supply(owner, "USDC", 1_600);
  for (const ticker of TICKERS) await market.supply(owner, ticker, 1 / (await readPriceUsd(market, ticker)));

  await market.borrow(owner, "DAI", 900);
  for (const ticker of TICKERS)
    await market.borrow(owner, ticker, 0.1 / (await readPriceUsd(market, ticker)));

  const all = TICKERS.map((ticker) => market.tokens[ticker]);
  const terms = { ...market.terms, ...GREEDY_TERMS, collaterals: all, debts: all };
  await (await market.aToken("WBTC")).connect(owner).approve(market.deleverager, 1);
  await market.deleverager.connect(owner).protect(terms, []);
  return owner;
}

/** A safe loan of ether that is always due, and really pays a higher fee than any honest one, up to its allowance. */
export async function openGreedyLoan(
  market: Market,
  index: number,
  weth: number,
  debt: "USDC" | "DAI" = "USDC",
) {
  const owner = await aStranger(market, `greedy ${index}`);
  await market.supply(owner, "WETH", weth);
  await market.borrow(owner, debt, 0.66 * weth * (await readPriceUsd(market, "WETH")));
  await market.protect({ ...GREEDY_TERMS, debts: [market.tokens[debt]] }, owner);

  const aWeth = (await market.aToken("WETH")).connect(owner);
  return { owner, allow: (tokens: number) => aWeth.approve(market.deleverager, parseEther(String(tokens))) };
}

/** Lets a stranger act just ahead of each transaction that goes through an endpoint. */
export const aheadOfEachTransaction =
  ({ provider }: NetworkConnection, act: () => Promise<unknown>): Tamper =>
  (method, params) =>
    method === "eth_sendRawTransaction" ? act().then(() => askChain(provider, method, params)) : undefined;

export interface BaitOptions {
  readonly asset: string;
  readonly paid: string;
  /** Whole tokens of `paid` for one of `asset`. */
  readonly price: number;
  /** Of the pool, in millionths. The lowest if left out. */
  readonly fee?: number;
  /** Whole tokens of `paid` that the position would pay for each 2 % that the price falls. */
  readonly depth?: number;
}

/**
 * A stranger's pool that quotes a little better than the deep one. Its owner lays a position at the end of a block, where
 * keepers see it, and pulls it at the start of the next, before they sell. The tokens of pulled positions stay in the pool, so
 * its balance looks large too.
 */
export async function openBait(exchange: Exchange, options: BaitOptions) {
  const { asset, paid, price, fee = 100, depth = 1e7 } = options;
  const pool = await exchange.open(asset, paid, price, 1, fee);
  await pool.drain();

  // A position must be wider than the pool's tick spacing.
  const width = Math.max(0.001, (2 * fee) / 1e6);
  let burn: (() => Promise<unknown>) | null = null;

  const pull = async (): Promise<void> => {
    await burn?.();
    burn = null;
  };

  const lay = async (at = price): Promise<void> => {
    await pull();
    await pool.moveTo(at);
    burn = await pool.add(at * (1 - width), at * (1 + width), depth);
  };

  return { address: pool.address, lay, pull };
}

export type Bait = Awaited<ReturnType<typeof openBait>>;
