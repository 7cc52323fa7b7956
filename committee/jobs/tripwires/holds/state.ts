import type { PinnedReader } from "../../../chain/chain-reader.ts";
import { readOptionalViews, readViews } from "../../../chain/views.ts";
import { RUNGS } from "../../../consensus/orders/order.ts";
import { guardianAbi, holdsAbi } from "../../../lib/abi.ts";
import type { Hex } from "../../../lib/hex.ts";
import { somebody } from "../../../pool/protocol.ts";

/** A market on which the guardian takes orders to freeze through a holding adapter. */
export interface HoldingMarket {
  readonly marketId: Hex;
  readonly pool: Hex;
  readonly asset: Hex;
  readonly adapter: Hex;
}

export async function findHoldingMarkets(
  guardian: Hex,
  marketIds: readonly Hex[],
  at: PinnedReader,
): Promise<HoldingMarket[]> {
  const policies = await readOptionalViews(
    marketIds.map((id) => guardianAbi.at(guardian).policyOf(id)),
    at,
  );
  const adapters = [...new Set(policies.flatMap((policy) => somebody(policy?.adapter ?? null) ?? []))];
  const budgets = await readOptionalViews(
    adapters.map((adapter) => holdsAbi.at(adapter).holdBudget()),
    at,
  );

  return marketIds.flatMap((marketId, place) => {
    const policy = policies[place];
    const isHolding = policy != null && budgets[adapters.indexOf(policy.adapter)] != null;

    return isHolding && policy.emergency.ceiling >= RUNGS.indexOf("freeze")
      ? { marketId, pool: policy.target, asset: policy.asset, adapter: policy.adapter }
      : [];
  });
}

export type AdapterState = Awaited<ReturnType<typeof readAdapter>>;

/** The holds that have not been ended. Times are in unix seconds. */
export async function readAdapter(adapter: Hex, at: PinnedReader) {
  const ask = holdsAbi.at(adapter);
  const [marketIds, held, nextUntil, budget] = await readViews(
    [ask.heldMarkets(), ask.heldSwitches(), ask.nextHoldUntil(), ask.holdBudget()] as const,
    at,
  );
  const holds = marketIds.map(async (marketId) => {
    const [{ asset, isTooLow, isOwed, until }, isInForce] = await readViews(
      [ask.holdOf(marketId), ask.isInForce(marketId)] as const,
      at,
    );

    return { marketId, asset, isTooLow, isOwed, until, isInForce };
  });

  return { adapter, holds: await Promise.all(holds), held, nextUntil, budget };
}
