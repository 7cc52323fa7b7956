import { NOBODY } from "../../chain/logs.ts";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, silence } from "../../chain/views.ts";
import { isRefusal } from "../gauge.ts";
import { blueAbi, routeAbi, vaultAbi } from "./abi.ts";
import { readQueue, readRoute } from "./routes.ts";
import type { Ask, Lender, Route } from "./routes.ts";

export type { Ask, Lender };

export interface VaultMarket {
  readonly id: Hex;
  readonly collateral: Hex;
  readonly oracle: Hex;
  /** Times 1e18. */
  readonly lltv: bigint;
  readonly lenders: readonly Lender[];
}

/** A Morpho vault: MetaMorpho, which is version 1, or a Vault V2. */
export interface Vault {
  readonly version: 1 | 2;
  /** Morpho Blue; the zero address for a Vault V2 that has no way there yet. */
  readonly morpho: Hex;
  /** What it lends. */
  readonly token: Hex;
  /** Those of the withdraw queue, or those in which a Vault V2 has something. Without the market of what lies idle. */
  readonly markets: readonly VaultMarket[];
  /** MetaMorpho vaults that a Vault V2 may lend to. */
  readonly inner: readonly Hex[];
  /** Adapters of a Vault V2 that hold something, and whose loans cannot be read. */
  readonly unread: readonly Hex[];
  /** All that can be read. A MetaMorpho vault is its own only route. */
  readonly routes?: readonly Route[];
}

async function must<Answer>(ask: Ask, view: View<Answer>): Promise<Answer> {
  const answer = await ask(view);
  if (answer === null) throw silence(view);
  return answer;
}

const listOf = (ask: Ask, itemAt: (place: number) => View<Hex>, count: bigint): Promise<Hex[]> =>
  Promise.all(Array.from({ length: Number(count) }, (_, i) => must(ask, itemAt(i))));

/** Its views share their requests with no others. A view that burns all gas makes the endpoint refuse its request. */
function openOwnRequests(shared: PinnedReader): Ask {
  const at = { ...shared };

  return (view) =>
    readOptionalView(view, at).catch((error: unknown) => {
      if (isRefusal(error)) return null;
      throw error;
    });
}

/** A route that burns gas takes the others in its request with it. So after any failure, each is asked by itself. */
async function readRoutes(adapters: readonly Hex[], isolate: () => Ask): Promise<readonly (Route | null)[]> {
  const together = isolate();
  const found = await Promise.all(adapters.map((adapter) => readRoute(adapter, together)));

  return found.includes(null) ? Promise.all(adapters.map((adapter) => readRoute(adapter, isolate()))) : found;
}

/** The vault at a block; null for a contract that is no vault of Morpho's. */
export const readVault = (vault: Hex, at: PinnedReader): Promise<Vault | null> =>
  askVault(
    vault,
    (view) => readOptionalView(view, at),
    () => openOwnRequests(at),
  );

/** @param isolate gives an `ask` whose failure harms no other view, if `ask` bundles them */
export async function askVault(vault: Hex, ask: Ask, isolate = (): Ask => ask): Promise<Vault | null> {
  const [token, own, count] = await Promise.all([
    ask(vaultAbi.at(vault).asset()),
    readQueue(vault, ask),
    ask(vaultAbi.at(vault).adaptersLength()),
  ]);
  if (token === null || (own === null && count === null)) return null;
  const adapters = own === null ? await listOf(ask, vaultAbi.at(vault).adapters, count ?? 0n) : [];
  const found = await readRoutes(adapters, isolate);
  const routes = [own, ...found].filter((route) => route !== null);
  const morpho = routes[0]?.morpho ?? NOBODY;
  const others = adapters.filter((_, i) => found[i]?.morpho !== morpho);
  const held = await Promise.all(others.map((adapter) => isolate()(routeAbi.at(adapter).realAssets())));
  return {
    version: own === null ? 2 : 1,
    morpho,
    token,
    markets: await marketsOf(morpho, routes, ask),
    inner: found.flatMap((route, i) =>
      route && route.lender.address !== adapters[i] ? route.lender.address : [],
    ),
    unread: others.filter((_, i) => held[i] !== 0n),
    routes: routes.filter((route) => route.morpho === morpho),
  };
}

async function marketsOf(morpho: Hex, all: readonly Route[], ask: Ask) {
  const routes = all.filter((route) => route.morpho === morpho);
  const markets = [...new Set(routes.flatMap(({ ids }) => ids))].map(async (id): Promise<VaultMarket> => {
    const { collateralToken, oracle, lltv } = await must(ask, blueAbi.at(morpho).idToMarketParams(id));
    const lenders = routes
      .filter(({ ids }) => ids.includes(id))
      .map(({ lender, countedShares }) => ({ ...lender, countedShares: countedShares?.get(id) }));
    return { id, collateral: collateralToken, oracle, lltv, lenders };
  });
  return (await Promise.all(markets)).filter(({ collateral }) => collateral !== NOBODY);
}
