import { ChainError } from "../../chain/errors.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import type { SaleCurve } from "../../pool/uniswap.ts";
import { measureBidsUsd, measureDepth, readNewPositions } from "./depth.ts";
import type { Depth } from "./depth.ts";
import type { Desk } from "./desk.ts";
import type { Failures } from "./failures.ts";
import type { Offer } from "./offers.ts";
import { identifyHop, isOpen, readCurves } from "./order-books.ts";
import type { Curves } from "./order-books.ts";
import type { Hop, Route } from "./routes.ts";

/** A route, and how far the keeper relies on it. */
export interface RatedRoute {
  readonly route: Route;
  /**
   * Deepest: the first in rank. Demoted: it is deeper than that one, but was the last to fail. Doubtful: one of its pools has
   * failed in the last hour, or most of its liquidity has just been added.
   */
  readonly rating: "Deepest" | "Demoted" | "Sound" | "Doubtful";
}

/** Uniswap at one block, as far as some offers need it. */
export interface Exchange {
  readonly curves: Curves;
  /** The routes that have liquidity, the first in rank first. The deepest is never left out, whatever has failed (K9). */
  readonly findRoutes: (sold: Hex, bought: Hex) => readonly RatedRoute[];
  /** Whether a route is so deep that its price is the market's, even where a sale does not pay (K6). */
  readonly hasMarket: (sold: Hex, bought: Hex) => boolean;
  /** Whether one of its pools has failed in the last hour. */
  readonly hasFailed: (route: Route) => boolean;
}

interface ExchangeDeps {
  readonly rpc: Pick<Rpc, "send">;
  readonly clock: Pick<Clock, "now">;
  readonly failures: Failures;
}

type Pair = readonly [sold: Hex, bought: Hex];

/** Beside the direct pools, so many routes through other assets are tried for a pair. */
const MOST_DETOURS = 4;
/** Pools that prove shallower than their balances make way for others so often in a look. The next look goes on. */
const MOST_READINGS = 3;
/** A stranger can keep less than this in a pool at any price, only to be the collateral's one route. */
const LEAST_MARKET_USD = 100_000;
const DEPTH_KEPT_MS = 600_000;
/** In ranking routes, each hop weighs as much as this fee. */
const HOP_AS_FEE = 1_000;
/** New liquidity only decides between routes that have no other. */
const WEIGHT_OF_NEW = 1e-6;
/** Each failure of a pool divides the rank of its routes by this. */
const FAILURE_DIVISOR = 16;

/** Reads the pools that offers might sell through, and ranks their routes by depth that a stranger cannot fake for a block. */
export class ExchangeReader {
  readonly #deps: ExchangeDeps;
  readonly #depths = new Map<string, Depth & { readonly at: number }>();

  constructor(deps: ExchangeDeps) {
    this.#deps = deps;
  }

  async read(offers: readonly Offer[], desk: Desk, block: bigint): Promise<Exchange> {
    const pairs = listPairs(offers);
    const curves = new Map<string, SaleCurve>();
    const hasChoice = pairs.some((pair) => desk.routes.find(...pair).length > 1);

    for (let reading = 0; reading < MOST_READINGS; reading++) {
      const routes = pairs.flatMap((pair) => this.#listCandidates(desk.routes.find(...pair)));
      const hops = routes.flat().filter((hop) => !curves.has(identifyHop(hop)));
      if (hops.length === 0) break;

      for (const [key, curve] of await readCurves([hops], desk.at)) curves.set(key, curve);
      if (hasChoice) await this.#measure(hops, curves, desk, block);
    }

    const rate = (pair: Pair) =>
      this.#rate(desk.routes.find(...pair).filter((route) => isOpen(route, curves)));
    const rated = new Map(pairs.map((pair) => [pair.join(), rate(pair)]));
    const isDeep = (hop: Hop): boolean =>
      measureBidsUsd(hop, curves.get(identifyHop(hop)), desk.stocks) >= LEAST_MARKET_USD;
    const markets = pairs.filter((pair) => desk.routes.find(...pair).some((route) => route.every(isDeep)));

    return {
      curves,
      findRoutes: (...pair) => rated.get(pair.join()) ?? [],
      hasMarket: (sold, bought) => markets.some((pair) => pair[0] === sold && pair[1] === bought),
      hasFailed: (route) => this.#countFailures(route) > 0,
    };
  }

  /** A pool that was never measured may be as deep as its balance, so it must not displace those that are known to be good. */
  #listCandidates(routes: readonly Route[]): Route[] {
    const measured = routes.filter((route) => route.every((hop) => this.#findDepth(hop) !== null));
    return [...this.#choose(routes), ...this.#choose(measured), ...this.#findDeepest(measured)];
  }

  /** The direct routes and the best detours, the deepest first. */
  #choose(routes: readonly Route[]): Route[] {
    const ranked = routes
      .map((route) => ({
        route,
        rank: this.#rankByDepth(route) / FAILURE_DIVISOR ** this.#countFailures(route),
      }))
      .sort((a, b) => b.rank - a.rank)
      .map(({ route }) => route);

    const detours = ranked.filter((route) => route.length > 1).slice(0, MOST_DETOURS);
    return ranked.filter((route) => route.length === 1 || detours.includes(route));
  }

  #rankByDepth(route: Route): number {
    const depthsUsd = route.map((hop) => {
      const depth = this.#findDepth(hop);
      return depth === null ? hop.holdsUsd : depth.standingUsd + WEIGHT_OF_NEW * depth.totalUsd;
    });
    const fees = route.reduce((sum, { fee }) => sum + fee + HOP_AS_FEE, 0);

    return Math.min(...depthsUsd) / fees;
  }

  #countFailures(route: Route): number {
    return route.reduce((sum, { pool }) => sum + this.#deps.failures.countOfPool(pool), 0);
  }

  /**
   * A borrower can make its own order fail in any pool. So failures put the deepest route behind another only until that one has
   * failed too, and it gets every second attempt at least.
   */
  #wasLastToFail(deepest: Route, routes: readonly Route[]): boolean {
    const findQuietMs = ({ pool }: Hop): number => this.#deps.failures.findQuietMs(pool);
    const quietMs = Math.max(...deepest.map(findQuietMs));
    const otherHops = routes.flat().filter((hop) => !deepest.includes(hop));

    return quietMs < Infinity && otherHops.every((hop) => findQuietMs(hop) >= quietMs);
  }

  /** By depth alone; none where there is no route. */
  #findDeepest(routes: readonly Route[]): Route[] {
    const ranks = routes.map((route) => this.#rankByDepth(route));
    const place = ranks.indexOf(ranks.reduce((a, b) => Math.max(a, b), 0));
    return routes.slice(place, place + 1);
  }

  #rate(routes: readonly Route[]): RatedRoute[] {
    const { failures } = this.#deps;
    const chosen = this.#choose(routes);
    const [deepest] = this.#findDeepest(routes);
    if (deepest === undefined) return [];

    const first = this.#wasLastToFail(deepest, routes) ? (chosen[0] ?? deepest) : deepest;
    return [...new Set([first, deepest, ...chosen])].flatMap((route): RatedRoute[] => {
      if (route === first) return [{ route, rating: "Deepest" }];
      if (route === deepest) return [{ route, rating: "Demoted" }];

      const ownHops = route.filter((hop) => !first.includes(hop));
      if (ownHops.some(({ pool }) => failures.isAvoided(pool))) return [];

      const isDoubtful = ownHops.some((hop) => failures.countOfPool(hop.pool) > 0 || this.#isNew(hop));
      return [{ route, rating: isDoubtful ? "Doubtful" : "Sound" }];
    });
  }

  #isNew(hop: Hop): boolean {
    const depth = this.#findDepth(hop);
    return depth === null || depth.standingUsd <= depth.totalUsd / 2;
  }

  #findDepth(hop: Hop): Depth | null {
    const depth = this.#depths.get(identifyHop(hop));
    return depth !== undefined && this.#deps.clock.now() - depth.at < DEPTH_KEPT_MS ? depth : null;
  }

  async #measure(hops: readonly Hop[], curves: Curves, { stocks, at }: Desk, block: bigint): Promise<void> {
    const { rpc, clock } = this.#deps;
    const pools = hops.map(({ pool }) => pool);
    // An endpoint that refuses logs must not stop the repayments.
    const added = await readNewPositions(pools, block, rpc, at.signal).catch((error: unknown) => {
      if (error instanceof ChainError) return null;
      throw error;
    });

    for (const hop of new Set(hops)) {
      const curve = curves.get(identifyHop(hop));
      if (curve !== undefined)
        this.#depths.set(identifyHop(hop), { ...measureDepth(hop, curve, added, stocks), at: clock.now() });
    }
  }
}

/** What the offers might sell for what, each pair once. */
function listPairs(offers: readonly Offer[]): Pair[] {
  const pairs = offers.flatMap(({ clearing, main, debt }) =>
    [...clearing, main].map(({ collateral }): Pair => [collateral.asset, debt.asset]),
  );
  return [...new Map(pairs.map((pair) => [pair.join(), pair])).values()].filter(([a, b]) => a !== b);
}
