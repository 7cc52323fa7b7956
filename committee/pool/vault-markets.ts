import { Interface } from "ethers";
import { NOBODY } from "../chain/logs.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { MarketError } from "../market/chain-reader.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readOptionalViews, view } from "../market/views.ts";

export const VAULT_ABI = new Interface([
  "function MORPHO() view returns (address)",
  "function adapters(uint256 place) view returns (address)",
  "function adaptersLength() view returns (uint256)",
  "function asset() view returns (address)",
  "function balanceOf(address holder) view returns (uint256)",
  "function idToMarketParams(bytes32 id) view returns (address, address collateralToken, address oracle, address, uint256 lltv)",
  "function marketIds(uint256 place) view returns (bytes32)",
  "function marketIdsLength() view returns (uint256)",
  "function morpho() view returns (address)",
  "function morphoVaultV1() view returns (address)",
  "function realAssets() view returns (uint256)",
  "function totalSupply() view returns (uint256)",
  "function withdrawQueue(uint256 place) view returns (bytes32)",
]);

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

/** What a contract answers to a function of `VAULT_ABI`; null if it lacks it. */
export type Ask = <Answer>(target: Hex, name: string, ...args: unknown[]) => Promise<Answer | null>;

async function must<Answer>(ask: Ask, ...[target, name, ...args]: Parameters<Ask>): Promise<Answer> {
  const answer = await ask<Answer>(target, name, ...args);
  if (answer !== null) return answer;
  throw new MarketError("CALL_FAILED", `${target} does not answer ${name}().`, { target, name });
}

const listOf = (ask: Ask, target: Hex, name: string, count: bigint): Promise<Hex[]> =>
  Promise.all(Array.from({ length: Number(count) }, (_, i) => must<Hex>(ask, target, name, i)));

/** The vault at a block; null for a contract that is no vault of Morpho's. */
export const readVault = (vault: Hex, at: PinnedReader): Promise<Vault | null> =>
  askVault(vault, async <Answer>(target: Hex, name: string, ...args: unknown[]) => {
    const [answer] = await readOptionalViews([view(VAULT_ABI, target, name, args)], at);
    return answer as Answer | null;
  });

export async function askVault(vault: Hex, ask: Ask): Promise<Vault | null> {
  const [token, own, count] = await Promise.all([
    ask<Hex>(vault, "asset"),
    queueOf(vault, ask),
    ask<bigint>(vault, "adaptersLength"),
  ]);
  if (token === null || (own === null && count === null)) return null;
  const adapters = own === null ? await listOf(ask, vault, "adapters", count ?? 0n) : [];
  const found = await Promise.all(adapters.map((adapter) => routeOf(adapter, ask)));
  const routes = [own, ...found].filter((route) => route !== null);
  const morpho = routes[0]?.morpho ?? NOBODY;
  const others = adapters.filter((_, i) => found[i]?.morpho !== morpho);
  const held = await Promise.all(others.map((adapter) => ask<bigint>(adapter, "realAssets")));
  return {
    version: own === null ? 2 : 1,
    morpho,
    token: lowerHex(token),
    markets: await marketsOf(morpho, routes, ask),
    inner: found.flatMap((route, i) =>
      route && route.lender.address !== adapters[i] ? lowerHex(route.lender.address) : [],
    ),
    unread: others.filter((_, i) => held[i] !== 0n).map(lowerHex),
  };
}

async function queueOf(vault: Hex, ask: Ask): Promise<Route | null> {
  const morpho = await ask<Hex>(vault, "MORPHO");
  if (morpho === null) return null;
  const places = Array.from({ length: MOST_MARKETS }, (_, i) => ask<Hex>(vault, "withdrawQueue", i));
  const ids = (await Promise.all(places)).filter((id) => id !== null);
  return { morpho, ids, lender: { address: vault, part: 1 } };
}

/** Morpho has two kinds of adapters: one lends to markets, the other to a MetaMorpho vault. */
async function routeOf(adapter: Hex, ask: Ask): Promise<Route | null> {
  const [morpho, count, inner] = await Promise.all([
    ask<Hex>(adapter, "morpho"),
    ask<bigint>(adapter, "marketIdsLength"),
    ask<Hex>(adapter, "morphoVaultV1"),
  ]);
  if (morpho !== null && count !== null)
    return {
      morpho,
      ids: await listOf(ask, adapter, "marketIds", count),
      lender: { address: adapter, part: 1 },
    };
  const route = inner === null ? null : await queueOf(inner, ask);
  if (inner === null || route === null) return null;
  const [own, all] = await Promise.all([
    must<bigint>(ask, inner, "balanceOf", adapter),
    must<bigint>(ask, inner, "totalSupply"),
  ]);
  return { ...route, lender: { address: inner, part: own === 0n ? 0 : Number(own) / Number(all) } };
}

async function marketsOf(morpho: Hex, all: readonly Route[], ask: Ask) {
  const routes = all.filter((route) => route.morpho === morpho);
  const markets = [...new Set(routes.flatMap(({ ids }) => ids))].map(async (id): Promise<VaultMarket> => {
    type Params = Readonly<Record<"collateralToken" | "oracle", Hex>> & { readonly lltv: bigint };
    const { collateralToken, oracle, lltv } = await must<Params>(ask, morpho, "idToMarketParams", id);
    const lenders = routes.filter(({ ids }) => ids.includes(id)).map(({ lender }) => lender);
    return { id, collateral: lowerHex(collateralToken), oracle, lltv, lenders };
  });
  return (await Promise.all(markets)).filter(({ collateral }) => collateral !== NOBODY);
}
