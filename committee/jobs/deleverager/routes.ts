import { solidityPacked } from "ethers";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readViews } from "../../chain/views.ts";
import { valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";

/** A swap in one pool of Uniswap v3. */
export interface Hop {
  readonly pool: Hex;
  readonly sold: Hex;
  readonly bought: Hex;
  /** In millionths. */
  readonly fee: number;
  /** What the pool held of the bought token when it was found. */
  readonly holdsUsd: number;
}

export type Route = readonly Hop[];

const factoryAbi = new Abi(["function getPool(address a, address b, uint24 fee) view returns (address)"]);

const FEES = [100, 200, 300, 400, 500, 3_000, 10_000];
/** A pool with less is not worth a swap's gas. */
const LEAST_POOL_USD = 1_000;

/** The pools of Uniswap v3 between a lending pool's assets, and the routes through them. */
export class RouteMap {
  readonly #hopsFrom: ReadonlyMap<Hex, readonly Hop[]>;
  readonly #routes = new Map<string, readonly Route[]>();

  constructor(hops: readonly Hop[]) {
    this.#hopsFrom = Map.groupBy(hops, ({ sold }) => sold);
  }

  /** All routes of up to three hops. */
  find(sold: Hex, bought: Hex): readonly Route[] {
    const known = this.#routes.get(sold + bought);
    if (known !== undefined) return known;

    const routes = this.#walk([], sold, bought);
    this.#routes.set(sold + bought, routes);
    return routes;
  }

  #walk(before: Route, from: Hex, to: Hex): Route[] {
    return (this.#hopsFrom.get(from) ?? []).flatMap((hop) => {
      if (hop.bought === to) return [[...before, hop]];

      const isLoop = before.some(({ sold }) => sold === hop.bought);
      return isLoop || before.length === 2 ? [] : this.#walk([...before, hop], hop.bought, to);
    });
  }
}

/** Asks the factory for every pair of the assets at every fee: some 55 requests for 67 assets. */
export async function readRouteMap(
  factory: Hex,
  stocks: readonly Stock[],
  at: PinnedReader,
): Promise<RouteMap> {
  const asked = stocks.flatMap((first, index) =>
    stocks.slice(index + 1).flatMap((second) => FEES.map((fee) => ({ first, second, fee }))),
  );
  const { getPool } = factoryAbi.at(factory);
  const pools = await readViews(
    asked.map(({ first, second, fee }) => getPool(first.asset, second.asset, fee)),
    at,
  );

  const hops = asked.map(async ({ first, second, fee }, index): Promise<Hop[]> => {
    const pool = pools[index];
    if (pool === undefined || BigInt(pool) === 0n) return [];

    const [firstHeld, secondHeld] = await readOptionalViews(
      [tokenAbi.at(first.asset).balanceOf(pool), tokenAbi.at(second.asset).balanceOf(pool)],
      at,
    );
    return [
      { pool, fee, sold: first.asset, bought: second.asset, holdsUsd: valueInUsd(secondHeld ?? 0n, second) },
      { pool, fee, sold: second.asset, bought: first.asset, holdsUsd: valueInUsd(firstHeld ?? 0n, first) },
    ];
  });
  return new RouteMap((await Promise.all(hops)).flat().filter(({ holdsUsd }) => holdsUsd >= LEAST_POOL_USD));
}

/** The route as Uniswap's router takes it; empty for no swap. */
export function encodePath(route: Route): Hex {
  const steps = route.map(({ fee, bought }) => solidityPacked(["uint24", "address"], [fee, bought]).slice(2));
  return `${route[0]?.sold ?? "0x"}${steps.join("")}` as Hex;
}
