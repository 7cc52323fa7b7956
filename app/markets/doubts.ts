// Which figures rest on a price that a tripwire doubts. A loan can hold or owe any asset, so all figures on a pool's loans do.
import { listDoubts } from "../../committee/jobs/tripwires/types.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { MarketState } from "../../committee/page/types.ts";
import { listNames, withNames } from "../format.ts";
import type { Moment } from "./levels.ts";
import type { AssetView, PoolView } from "./pools.ts";

interface Doubted {
  readonly address: Hex;
  readonly name: string;
}

/** By the list that the keeper and the tab My loan go by. */
export function listDoubted(pool: PoolView, { tripwires }: Moment): Doubted[] {
  const { alerts = [], assets = [] } = tripwires ?? {};
  const addresses = listDoubts({ alerts, assets })
    .filter((doubt) => doubt.pool === (pool.address ?? doubt.pool))
    .flatMap(({ asset, blindAssets = [] }) => [asset, ...blindAssets]);

  return [...new Set(addresses)].map((address) => {
    const named =
      pool.assets.find((one) => one.address === address) ??
      [...alerts, ...assets].find(({ asset }) => asset === address);

    return { address, name: withNames(named?.name ?? address, {}) };
  });
}

/** A recording knows its assets only by name. */
export const isDoubted = (pool: PoolView, { address, name }: AssetView, moment: Moment): boolean =>
  listDoubted(pool, moment).some((one) =>
    address === undefined ? one.name === name : one.address === address,
  );

/** A loss risk rests on all prices of the pool, the liquidity on none, and any other score on that of its asset. */
export function isScoreInDoubt(
  { kind }: MarketState,
  pool: PoolView,
  asset: AssetView,
  moment: Moment,
): boolean {
  if (kind === "pool") return listDoubted(pool, moment).length > 0;

  return kind !== "liquidity" && isDoubted(pool, asset, moment);
}

export function describeDoubt(doubted: readonly Doubted[]): string {
  const names = listNames(doubted.map(({ name }) => name));

  return doubted.length === 1
    ? `The pool's price of ${names} is in doubt`
    : `The pool's prices of ${names} are in doubt`;
}
