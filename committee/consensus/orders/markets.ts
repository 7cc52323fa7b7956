import { pinnedAt } from "../../chain/chain-reader.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readView } from "../../chain/views.ts";
import { guardianAbi, oracleAbi } from "../../lib/abi.ts";
import { currencySymbolOf } from "../../lib/currency.ts";
import { isHex, lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { NATIVE } from "../../lib/token.ts";
import { readSymbol } from "../../pool/symbols.ts";
import { readGuardian } from "./guardian.ts";
import type { GuardianView, OrderDeps } from "./guardian.ts";
import { reasonHashOf, refusal } from "./order.ts";
import type { Order, Rung } from "./order.ts";
import { faultsOf } from "./terms.ts";

/** A token that does not answer must not hold up the order that stops it. */
async function findSymbol(asset: Hex, chainId: number, at: PinnedReader): Promise<string | undefined> {
  if (asset === NATIVE) return currencySymbolOf(chainId) ?? undefined;

  return readSymbol(asset, at).catch(() => undefined);
}

/** The asset of an order's market. A token chooses its own symbol, so the address stands beside it. */
export async function nameAsset(
  { market: { asset }, block }: GuardianView,
  deps: OrderDeps,
): Promise<string> {
  const symbol = await findSymbol(asset, deps.contracts.chainId, pinnedAt(deps, block));

  return symbol === undefined ? asset : `${symbol} (${asset})`;
}

/** An order for a market as it stands now; without `validUntil`, for as long as the policy allows. */
export function composeOrder(
  {
    marketId,
    rung,
    reason,
    validUntil,
  }: Pick<Order, "marketId" | "rung"> & { reason: string; validUntil: bigint | null },
  { current, nonce, committeeDigest, block, validity }: GuardianView,
): Order {
  const until = validUntil ?? block.timestamp + validity;

  return {
    marketId,
    rung,
    from: current,
    nonce,
    validUntil: until,
    committeeDigest,
    reasonHash: reasonHashOf(reason),
  };
}

/**
 * The market that a person names by its id or by its asset's symbol. An asset may have several markets in one pool, such as
 * one for its peg, and all stop the same thing: the first that takes the order is chosen. Rejects with ORDER_REFUSED where
 * the symbol fits no guarded asset, or more than one.
 */
export async function findMarketId(named: string, rung: Rung, deps: OrderDeps): Promise<Hex> {
  if (isHex(named, 32)) return lowerHex(named);

  const guarded = await listGuarded(deps);
  const fitting = guarded.filter(({ symbol }) => symbol?.toLowerCase() === named.toLowerCase());
  const [first] = fitting;
  if (first === undefined)
    throw refusal([
      `The guardian guards no asset with the symbol ${named}. It guards:`,
      ...guarded.map(describe),
    ]);
  if (fitting.some(({ target, asset }) => target !== first.target || asset !== first.asset))
    throw refusal([
      `Several markets have the symbol ${named}, so name one by its id:`,
      ...fitting.map(describe),
    ]);

  for (const { marketId } of fitting) {
    const view = await readGuardian({ marketId, rung }, deps);
    const order = composeOrder({ marketId, rung, reason: "", validUntil: null }, view);
    if (faultsOf(order, view).length === 0) return marketId;
  }

  return first.marketId;
}

type GuardedMarket = Awaited<ReturnType<typeof listGuarded>>[number];

const describe = ({ marketId, symbol = "no symbol", asset, target }: GuardedMarket): string =>
  `  ${marketId}  ${symbol} (${asset}) at ${target}`;

async function listGuarded(deps: OrderDeps) {
  const { chainId, oracle, guardian } = deps.contracts;
  const at = pinnedAt(deps, await deps.rpc.head(deps.signal));

  const ids = (await readView(oracleAbi.at(oracle).marketIds(), at)).map(lowerHex);
  const markets = await Promise.all(
    ids.map(async (marketId) => {
      const { adapter, target, asset } = await readView(guardianAbi.at(guardian).policyOf(marketId), at);
      return BigInt(adapter) === 0n ? [] : [{ marketId, target: lowerHex(target), asset: lowerHex(asset) }];
    }),
  );

  return Promise.all(
    markets
      .flat()
      .map(async (market) => ({ ...market, symbol: await findSymbol(market.asset, chainId, at) })),
  );
}
