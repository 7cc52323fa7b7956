import { BreakwaterError } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { findPool, KINDS_OF_POOL } from "../../pool/protocols.ts";
import type { FoundPool } from "../../pool/protocols.ts";

/** A contract whose prices cannot be read, such as a protocol that has an adapter and no folder in pool/. */
export class UnknownPoolError extends BreakwaterError<"POOL_UNKNOWN"> {}

/** What a pool lists. Rejects with POOL_UNKNOWN. */
export async function readListings(
  pool: Hex,
  at: PinnedReader,
  named: readonly Hex[] = [],
): Promise<FoundPool> {
  const found = await findPool(pool, at, named);
  if (found !== null) return found;
  throw new UnknownPoolError(
    "POOL_UNKNOWN",
    `${pool} is no ${KINDS_OF_POOL}, so its prices cannot be watched.`,
    { pool },
  );
}
