import { postingGas, readFees } from "../../chain/fees.ts";
import type { Fees } from "../../chain/fees.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { decodeRound, latestRoundCall } from "../../chain/feeds/feed.ts";
import { readMany, readView } from "../../chain/views.ts";
import { readPrice } from "../../pool/oracle-views.ts";
import { ProtectionError, toUsd } from "./reserves.ts";
import type { PricedReserve, Served } from "./reserves.ts";
import type { KeeperSettings } from "./settings.ts";

/** Ethereum, Optimism, Base, Arbitrum One and Nova, their test chains, and local ones. */
const PAID_IN_ETHER = new Set([
  1, 10, 8_453, 42_161, 42_170, 11_155_111, 11_155_420, 84_532, 421_614, 31_337, 1_337,
]);
/** Optimism, Base and their test chains charge for posting a transaction to Ethereum, beside its gas. */
const OP_CHAINS = new Set([10, 8_453, 11_155_420, 84_532]);
const OP_ORACLE: Hex = "0x420000000000000000000000000000000000000f";
const opAbi = new Abi(["function getL1FeeUpperBound(uint256 unsignedTxSize) view returns (uint256)"]);
/** What is left of one order's calldata once a rollup has compressed its zeros, rounded up. */
const ORDER_BYTES = 256;

/** A feed that is quiet for a day has not moved by its deviation. */
const STALE_SECONDS = 90_000;

/** What the price of gas depends on in node.json. A node without a seat has no `feeds`. */
export interface CostConfig {
  readonly chain: { readonly chainId: number };
  readonly deleverager?: KeeperSettings | undefined;
  readonly feeds?:
    | {
        readonly panel?: { readonly ETH: Hex } | undefined;
        readonly staleAfterSecondsOf?: Readonly<Record<Hex, number>> | undefined;
      }
    | undefined;
}

/** The price of gas at one block. */
export interface GasCost {
  readonly fees: Fees;
  readonly usdPerWei: number;
  readonly usdPerGas: number;
  /** What a rollup charges for posting one order to Ethereum. */
  readonly postingUsd: number;
}

/** What one order with so much gas costs. */
export const priceOrder = (gas: number, { usdPerGas, postingUsd }: GasCost): number =>
  gas * usdPerGas + postingUsd;

interface Place {
  readonly served: Served;
  readonly reserves: readonly PricedReserve[];
  /** Unix seconds. */
  readonly now: number;
  readonly at: PinnedReader;
}

/** Rejects with a sentence where the price of gas is not known. */
export async function readGasCost(config: CostConfig, rpc: Rpc, place: Place): Promise<GasCost> {
  const { chainId } = config.chain;
  const { served, at } = place;
  const [currencyUsd, fees, posting, postingWei] = await Promise.all([
    readCurrencyPrice(config, place),
    readFees(chainId, rpc, at.signal),
    postingGas(chainId, served.deleverager, `0x${"ff".repeat(ORDER_BYTES)}`, rpc, at.signal),
    OP_CHAINS.has(chainId) ? readView(opAbi.at(OP_ORACLE).getL1FeeUpperBound(ORDER_BYTES), at) : 0n,
  ]);

  const usdPerWei = currencyUsd / 1e18;
  // The offer has room for twice the base fee, which is not paid.
  const usdPerGas = (Number(fees.maxFeePerGas + fees.maxPriorityFeePerGas) / 2) * usdPerWei;
  const postingUsd = Number(posting) * usdPerGas + Number(postingWei) * usdPerWei;
  return { fees, usdPerWei, usdPerGas, postingUsd };
}

/** From the feed that node.json names, or else from the pool's price of the wrapped currency. */
async function readCurrencyPrice(config: CostConfig, place: Place): Promise<number> {
  const { chainId } = config.chain;
  const isEther = PAID_IN_ETHER.has(chainId);
  const feed = config.deleverager?.gasFeed ?? (isEther ? config.feeds?.panel?.ETH : undefined);
  if (feed !== undefined) return readFeedPrice(feed, config, place);

  const wrapped =
    place.reserves.find(({ asset }) => asset === place.served.router?.wrappedCurrency) ??
    place.reserves.find(({ name }) => isEther && name === "WETH");
  if (wrapped !== undefined && wrapped.priceUsd !== null) return wrapped.priceUsd;

  throw new ProtectionError(
    "NO_GAS_PRICE",
    `The pool has no price for the currency of chain ${chainId}, so the cost of gas is unknown and nothing is repaid: name its USD feed in "deleverager.gasFeed".`,
  );
}

async function readFeedPrice(feed: Hex, config: CostConfig, { now, at }: Place): Promise<number> {
  const [price, [latest = null]] = await Promise.all([
    readPrice(feed, at),
    readMany([latestRoundCall(feed)], at),
  ]);

  const age = now - Number(decodeRound(latest)?.updatedAt ?? 0);
  if (price > 0n && age <= (config.feeds?.staleAfterSecondsOf?.[feed] ?? STALE_SECONDS)) return toUsd(price);

  throw new ProtectionError(
    "NO_GAS_PRICE",
    `The feed ${feed} has no recent price of the chain's currency, so the cost of gas is unknown and nothing is repaid: check "deleverager.gasFeed".`,
  );
}
