import type { PinnedReader } from "../chain/chain-reader.ts";
import type { Hex } from "../lib/hex.ts";
import { unitOf } from "./gauge.ts";
import type { WriteOff } from "./protocol.ts";

/**
 * None if nothing is lost. An unknown amount stays NaN, and so do the dollars of an asset without a price.
 * @param amount in the asset's smallest unit
 */
export async function toWriteOffs(
  { market, asset, amount, price }: { market: Hex; asset: Hex; amount: number; price: number },
  at: PinnedReader,
): Promise<WriteOff[]> {
  if (amount <= 0) return [];

  const tokens = amount / (await unitOf(asset, at));
  return [{ market, asset, tokens, usd: price > 0 ? tokens * price : NaN }];
}
