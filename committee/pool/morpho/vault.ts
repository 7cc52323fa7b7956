import { NOBODY } from "../../chain/logs.ts";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, silence } from "../../chain/views.ts";
import { blueAbi, routeAbi, vaultAbi } from "./abi.ts";

/** Most markets that a MetaMorpho vault may have (its ConstantsLib). */
const MOST_MARKETS = 30;

/** An account that lends on Morpho Blue for a vault. */
export interface Lender {
  readonly address: Hex;
  /** How much of what it lends is the vault's, 0 to 1. */
  readonly part: number;
}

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
}

/** One way from a vault to Morpho Blue. */
interface Route {
  readonly morpho: Hex;
  readonly ids: readonly Hex[];
  readonly lender: Lender;
}

/** What a contract answers; null if it lacks the function. */
export type Ask = <Answer>(view: View<Answer>) => Promise<Answer | null>;

async function must<Answer>(ask: Ask, view: View<Answer>): Promise<Answer> {
  const answer = await ask(view);
  if (answer === null) throw silence(view);
  return answer;
}

const listOf = (ask: Ask, itemAt: (place: number) => View<Hex>, count: bigint): Promise<Hex[]> =>
  Promise.all(Array.from({ length: Number(count) }, (_, i) => must(ask, itemAt(i))));

/** The vault at a block; null for a contract that is no vault of Morpho's. */
export const readVault = (vault: Hex, at: PinnedReader): Promise<Vault | null> =>
  askVault(vault, (view) => readOptionalView(view, at));

export async function askVault(vault: Hex, ask: Ask): Promise<Vault | null> {
  const [token, own, count] = await Promise.all([
    ask(vaultAbi.at(vault).asset()),
    queueOf(vault, ask),
    ask(vaultAbi.at(vault).adaptersLength()),
  ]);
  if (token === null || (own === null && count === null)) return null;
  const adapters = own === null ? await listOf(ask, vaultAbi.at(vault).adapters, count ?? 0n) : [];
  const found = await Promise.all(adapters.map((adapter) => routeOf(adapter, ask)));
  const routes = [own, ...found].filter((route) => route !== null);
  const morpho = routes[0]?.morpho ?? NOBODY;
  const others = adapters.filter((_, i) => found[i]?.morpho !== morpho);
  const held = await Promise.all(others.map((adapter) => ask(routeAbi.at(adapter).realAssets())));
  return {
    version: own === null ? 2 : 1,
    morpho,
    token,
    markets: await marketsOf(morpho, routes, ask),
    inner: found.flatMap((route, i) =>
      route && route.lender.address !== adapters[i] ? route.lender.address : [],
    ),
    unread: others.filter((_, i) => held[i] !== 0n),
  };
}

async function queueOf(vault: Hex, ask: Ask): Promise<Route | null> {
  const morpho = await ask(vaultAbi.at(vault).MORPHO());
  if (morpho === null) return null;
  const places = Array.from({ length: MOST_MARKETS }, (_, i) => ask(vaultAbi.at(vault).withdrawQueue(i)));
  const ids = (await Promise.all(places)).filter((id) => id !== null);
  return { morpho, ids, lender: { address: vault, part: 1 } };
}

/** Morpho has two kinds of adapters: one lends to markets, the other to a MetaMorpho vault. */
async function routeOf(adapter: Hex, ask: Ask): Promise<Route | null> {
  const own = routeAbi.at(adapter);
  const [morpho, count, inner] = await Promise.all([
    ask(own.morpho()),
    ask(own.marketIdsLength()),
    ask(own.morphoVaultV1()),
  ]);
  if (morpho !== null && count !== null)
    return {
      morpho,
      ids: await listOf(ask, own.marketIds, count),
      lender: { address: adapter, part: 1 },
    };
  const route = inner === null ? null : await queueOf(inner, ask);
  if (inner === null || route === null) return null;
  const shares = tokenAbi.at(inner);
  const [held, all] = await Promise.all([
    must(ask, shares.balanceOf(adapter)),
    must(ask, shares.totalSupply()),
  ]);
  return { ...route, lender: { address: inner, part: held === 0n ? 0 : Number(held) / Number(all) } };
}

async function marketsOf(morpho: Hex, all: readonly Route[], ask: Ask) {
  const routes = all.filter((route) => route.morpho === morpho);
  const markets = [...new Set(routes.flatMap(({ ids }) => ids))].map(async (id): Promise<VaultMarket> => {
    const { collateralToken, oracle, lltv } = await must(ask, blueAbi.at(morpho).idToMarketParams(id));
    const lenders = routes.filter(({ ids }) => ids.includes(id)).map(({ lender }) => lender);
    return { id, collateral: collateralToken, oracle, lltv, lenders };
  });
  return (await Promise.all(markets)).filter(({ collateral }) => collateral !== NOBODY);
}
