import { postingGas, readFees } from "../chain/fees.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { NodeConfig } from "../config.ts";
import { Abi } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { decodeRound, latestRoundCall } from "../market/feed.ts";
import { readMany, readView } from "../market/views.ts";
import { readPrice } from "../pool/oracle-views.ts";
import type { Priced } from "../pool/reader.ts";
import { ProtectionError } from "./purse.ts";

/** Ethereum, Optimism, Base, Arbitrum One and Nova, their test chains, and local ones. */
const PAID_IN_ETHER = new Set([
  1, 10, 8_453, 42_161, 42_170, 11_155_111, 11_155_420, 84_532, 421_614, 31_337, 1_337,
]);
/** Optimism, Base and their test chains charge for posting a transaction to Ethereum, beside its gas. */
const OP_CHAINS = new Set([10, 8_453, 11_155_420, 84_532]);
const OP_ORACLE: Hex = "0x420000000000000000000000000000000000000f";
const opAbi = new Abi(["function getL1FeeUpperBound(uint256 unsignedTxSize) view returns (uint256)"]);
/** None of the keeper's transactions has more bytes, or more calldata. */
const [TRANSACTION_BYTES, CALLDATA] = [256, `0x${"ff".repeat(164)}`] as const;

/** A feed that is quiet for a day has not moved by its deviation. */
const STALE_SECONDS = 90_000;

/** What so many transactions with so much gas in all cost now: USD with eight decimals. */
export type CostOf = (gas: bigint, transactions: number) => bigint;

/** The feed that prices the chain's currency; throws a sentence where none is known. */
export function gasFeedOf({
  deleverager,
  chain,
  feeds,
}: Pick<NodeConfig, "deleverager" | "chain" | "feeds">): Hex {
  const feed =
    deleverager?.gasFeed ??
    (PAID_IN_ETHER.has(chain.chainId) && "panel" in feeds ? feeds.panel.ETH : undefined);
  if (feed !== undefined) return feed;
  throw new ProtectionError(
    "NO_GAS_PRICE",
    `The keeper does not know what gas is paid in on chain ${chain.chainId}: name the USD feed of its currency in "deleverager.gasFeed".`,
  );
}

/** Rejects with a sentence where the price of gas is not known. `now` in unix seconds. */
export async function readCost(
  { config, rpc }: { readonly config: NodeConfig; readonly rpc: Rpc },
  now: number,
  at: PinnedReader,
): Promise<CostOf> {
  const [feed, { chainId }] = [gasFeedOf(config), config.chain];
  const [price, [latest = null], fees, posting, postingWei] = await Promise.all([
    readPrice(feed, at),
    readMany([latestRoundCall(feed)], at),
    readFees(chainId, rpc, at.signal),
    postingGas(chainId, feed, CALLDATA, rpc, at.signal),
    OP_CHAINS.has(chainId) ? readView(opAbi.at(OP_ORACLE).getL1FeeUpperBound(TRANSACTION_BYTES), at) : 0n,
  ]);
  const age = now - Number(decodeRound(latest)?.updatedAt ?? 0);
  if (price === 0n || age > (config.feeds.staleAfterSecondsOf[feed] ?? STALE_SECONDS))
    throw new ProtectionError(
      "NO_GAS_PRICE",
      `The feed ${feed} has no recent price of the chain's currency, so the cost of gas is unknown and nothing is repaid: check "deleverager.gasFeed".`,
    );
  // The offer has room for twice the base fee, which is not paid.
  const weiPerGas = (fees.maxFeePerGas + fees.maxPriorityFeePerGas) / 2n;
  return (gas, transactions) => {
    const wei = gas * weiPerGas + BigInt(transactions) * (posting * weiPerGas + postingWei);
    return ceilDiv(wei * price, 10n ** 18n);
  };
}

const ONE_BPS = 10_000n;
const ceilDiv = (a: bigint, b: bigint): bigint => (a + b - 1n) / b;

export interface Trade {
  readonly repaid: bigint;
  readonly debt: Priced;
  readonly collateral: Priced;
}

/** The least collateral whose sale pays for what is repaid and for `cost`; null where a price is unknown. */
export function leastTaken(
  { repaid, debt, collateral }: Trade,
  cost: bigint,
  sellingCostBps: number,
): bigint | null {
  if (debt.price === 0n || collateral.price === 0n) return null;
  const spent = ceilDiv(repaid * debt.price, debt.unit) + cost;
  return ceilDiv(spent * collateral.unit * ONE_BPS, collateral.price * (ONE_BPS - BigInt(sellingCostBps)));
}
