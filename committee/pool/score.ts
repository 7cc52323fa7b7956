import type { Market } from "../chain/roster.ts";
import { scorePools as score } from "../scoring/scores/pool.ts";
import type { PoolRound } from "../scoring/scores/pool.ts";

/** @deprecated The manual of an earlier release names this file. Use scoring/scores/pool.ts, which calls the report `pool`. */
export const scorePools = async (markets: readonly Market[], round: PoolRound) =>
  (await score(markets, round)).map(({ pool, ...one }) => ({ ...one, report: pool ?? undefined }));
