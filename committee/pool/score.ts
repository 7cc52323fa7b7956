import type { Market } from "../market/roster.ts";
import { scorePools as score } from "../scores/pool.ts";
import type { PoolRound } from "../scores/pool.ts";

/** @deprecated The manual of an earlier release names this file. Use scores/pool.ts, which calls the report `pool`. */
export const scorePools = async (markets: readonly Market[], round: PoolRound) =>
  (await score(markets, round)).map(({ pool, ...one }) => ({ ...one, report: pool ?? undefined }));
