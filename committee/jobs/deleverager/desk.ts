import type { Rpc } from "../../chain/rpc.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readGasCost } from "./cost.ts";
import type { CostConfig, GasCost } from "./cost.ts";
import { readGasNeeds } from "./gas-needs.ts";
import type { GasNeeds } from "./gas-needs.ts";
import { readListing, readPrices, readServed, readStocks } from "./reserves.ts";
import type { Listing, Served, Stock } from "./reserves.ts";
import { RouteMap, readRouteMap } from "./routes.ts";
import { chooseRouter } from "./settings.ts";
import type { KeeperSettings } from "./settings.ts";
import type { Moment } from "./readings.ts";

/** All that a decision goes by, read at one block. */
export interface Desk extends Moment {
  readonly settings: KeeperSettings;
  readonly stocks: readonly Stock[];
  readonly cost: GasCost;
  readonly gas: GasNeeds;
  /** Of a flash loan, as a share of its amount. */
  readonly premium: number;
  readonly routes: RouteMap;
  /** The keeper's balance of the chain's currency, in wei. */
  readonly gasMoney: bigint;
  /** Assets on which a tripwire of this node has tripped. */
  readonly alerted: ReadonlySet<Hex>;
}

export interface DeskDeps {
  readonly config: CostConfig;
  readonly settings: KeeperSettings;
  readonly account: Hex;
  readonly rpc: Rpc;
  readonly clock: Pick<Clock, "now">;
  /** What this node's tripwires say now. */
  readonly alerts: () => readonly { readonly pool: Hex; readonly asset: Hex; readonly isActive: boolean }[];
}

const LISTING_MS = 60_000;
const ROUTES_MS = 3_600_000;
/** While a loan lacks a route, new pools are looked for this often. */
const MISSING_ROUTES_MS = 600_000;

/** Reads the chain for a keeper, and remembers what seldom changes. */
export class DeskReader {
  /** Set while some loan has no route. */
  lacksRoute = false;
  readonly #deps: DeskDeps;
  #served: Served | null = null;
  #gas: GasNeeds | null = null;
  #listing: Listing | null = null;
  #listedAt = -Infinity;
  #routes = new RouteMap([]);
  #routedAt = -Infinity;
  /** The assets whose pools have been looked for. One that was just listed, or had no price, is not among them. */
  #routed = new Set<Hex>();

  constructor(deps: DeskDeps) {
    this.#deps = deps;
  }

  /** Prices and triggers: one request, and a second one each minute. `now` in unix seconds. */
  async readMoment(now: number, at: PinnedReader): Promise<Moment> {
    const { settings, config, clock } = this.#deps;
    this.#served ??= await readServed(settings.address, chooseRouter(settings, config.chain.chainId), at);
    const served = this.#served;

    const kept = clock.now() - this.#listedAt < LISTING_MS ? this.#listing : null;
    const prices = kept && (await readPrices(served, kept, at));
    if (prices?.isOracleReplaced === false) return { served, now, at, ...prices };

    this.#listing = await readListing(served, this.#listing, at);
    this.#listedAt = clock.now();
    return { served, now, at, ...(await readPrices(served, this.#listing, at)) };
  }

  /** Rejects with a sentence where the price of gas is unknown. */
  async readDesk(moment: Moment, executor: Hex | null, rpc = this.#deps.rpc): Promise<Desk> {
    const { settings, config, account, alerts } = this.#deps;
    const { served, reserves, at } = moment;
    const [stocks, cost, gasMoney] = await Promise.all([
      readStocks(reserves, { pool: served.pool, account, executor: executor ?? account }, at),
      readGasCost(config, rpc, moment),
      rpc.send("eth_getBalance", [account, "latest"], at.signal),
    ]);

    this.#gas ??= await readGasNeeds(account, served, rpc, at.signal);

    const tripped = alerts().filter(({ isActive, pool }) => isActive && pool === served.pool);
    return {
      ...moment,
      settings,
      stocks,
      cost,
      gas: this.#gas,
      premium: this.#listing?.premium ?? 0,
      routes: await this.#readRoutes(moment, stocks),
      gasMoney: BigInt(gasMoney as string),
      alerted: new Set(tripped.map(({ asset }) => asset)),
    };
  }

  async #readRoutes({ served, at }: Moment, stocks: readonly Stock[]): Promise<RouteMap> {
    const { clock } = this.#deps;
    const isOld = clock.now() - this.#routedAt >= (this.lacksRoute ? MISSING_ROUTES_MS : ROUTES_MS);
    const hasNewAsset = stocks.some(({ asset }) => !this.#routed.has(asset));

    if (served.router !== null && (isOld || hasNewAsset)) {
      this.#routes = await readRouteMap(served.router.factory, stocks, at);
      this.#routedAt = clock.now();
      this.#routed = new Set(stocks.map(({ asset }) => asset));
    }
    return this.#routes;
  }
}
