import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../chain/chain-reader.ts";
import { aave } from "./aave/protocol.ts";
import { comet } from "./comet/protocol.ts";
import { compoundV2, venus } from "./compound-v2/protocol.ts";
import { morpho } from "./morpho/protocol.ts";
import type { Listings, Protocol } from "./protocol.ts";

const TABLE = {
  aave,
  comet,
  compoundV2,
  venus,
  morpho,
};

/** As node.json has it in `pools[].protocol`. */
export type ProtocolName = keyof typeof TABLE;

export const PROTOCOLS: Readonly<Record<ProtocolName, Protocol>> = TABLE;

/** Of a pool for which node.json or a deployment names none. */
export const DEFAULT_PROTOCOL = "aave";

export const PROTOCOL_NAMES = Object.keys(TABLE) as [ProtocolName, ...ProtocolName[]];

/** "Aave v3 pool, … or Morpho vault". */
export const KINDS_OF_POOL = new Intl.ListFormat("en-GB", { type: "disjunction" }).format(
  Object.values(TABLE).map(({ words }) => words.title),
);

export type FoundPool = Listings & { readonly protocol: ProtocolName };

/**
 * Finds out which protocol a contract is a pool of, and what it lists; null if of none.
 * @param named assets that the pool may have without listing them
 */
export async function findPool(
  pool: Hex,
  at: PinnedReader,
  named: readonly Hex[] = [],
): Promise<FoundPool | null> {
  const found = PROTOCOL_NAMES.map(async (protocol) => {
    const listings = await PROTOCOLS[protocol].list(pool, at, named);
    return listings && { ...listings, protocol };
  });
  return (await Promise.all(found)).find((one) => one !== null) ?? null;
}
