// The ways from a vault to Morpho Blue. contracts/libraries/adapters/MorphoRoutes.sol reads the same ones.
import { AbiCoder, keccak256 } from "ethers";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { blueAbi, routeAbi, vaultAbi } from "./abi.ts";

/** The adapter reads no longer list. */
const MOST_MARKETS = 100n;
/** Most markets that a MetaMorpho vault may have (its ConstantsLib). */
const LONGEST_QUEUE = 30;
const PARAMS = ["address", "address", "address", "address", "uint256"];

/** What a contract answers; null if it lacks the function. */
export type Ask = <Answer>(view: View<Answer>) => Promise<Answer | null>;

/** An account that lends on Morpho Blue for a vault. */
export interface Lender {
  readonly address: Hex;
  /** How much of what it lends is the vault's, 0 to 1. */
  readonly part: number;
  /** Its shares of one market, where it counts them itself. Its position also has gifts and burnt shares. */
  readonly countedShares?: bigint | undefined;
}

export interface Route {
  /** A Vault V2's adapter, or a MetaMorpho vault that is read by itself. */
  readonly address: Hex;
  /** Morpho's first adapter lists its markets by their parameters. */
  readonly kind: "by-id" | "by-params" | "queue";
  readonly morpho: Hex;
  readonly ids: readonly Hex[];
  readonly lender: Lender;
  /** By market, where the route counts its shares itself. */
  readonly countedShares?: ReadonlyMap<Hex, bigint | undefined>;
}

const hashMarket = (params: readonly unknown[]): Hex =>
  keccak256(AbiCoder.defaultAbiCoder().encode(PARAMS, params)) as Hex;

/** Null unless every item is answered. */
async function readList<Item>(ask: Ask, itemAt: (place: number) => View<Item>, count: bigint | null) {
  if (count === null || count > MOST_MARKETS) return null;

  const items = await Promise.all(Array.from({ length: Number(count) }, (_, place) => ask(itemAt(place))));
  return items.includes(null) ? null : (items as Item[]);
}

/** Null for a contract that is no MetaMorpho vault. */
export async function readQueue(address: Hex, ask: Ask): Promise<Route | null> {
  const vault = vaultAbi.at(address);
  const morpho = await ask(vault.MORPHO());
  if (morpho === null) return null;

  const places = Array.from({ length: LONGEST_QUEUE }, (_, place) => ask(vault.withdrawQueue(place)));
  const ids = (await Promise.all(places)).filter((id) => id !== null);
  return { address, kind: "queue", morpho, ids, lender: { address, part: 1 } };
}

async function readInner(address: Hex, inner: Hex, ask: Ask): Promise<Route | null> {
  const shares = tokenAbi.at(inner);
  const [queue, count, held, all] = await Promise.all([
    readQueue(inner, ask),
    ask(vaultAbi.at(inner).withdrawQueueLength()),
    ask(shares.balanceOf(address)),
    ask(shares.totalSupply()),
  ]);
  if (queue === null || count !== BigInt(queue.ids.length) || held === null || all === null) return null;

  return {
    ...queue,
    address,
    lender: { address: inner, part: held === 0n ? 0 : Number(held) / Number(all) },
  };
}

async function readListing(address: Hex, ask: Ask): Promise<Route | null> {
  const route = routeAbi.at(address);
  const [morpho, idCount, paramsCount, inner] = await Promise.all([
    ask(route.morpho()),
    ask(route.marketIdsLength()),
    ask(route.marketParamsListLength()),
    ask(route.morphoVaultV1()),
  ]);
  if (morpho === null) return inner === null ? null : readInner(address, inner, ask);

  const common = { address, morpho, lender: { address, part: 1 } };
  const listed = await readList(ask, route.marketIds, idCount);
  if (listed !== null) {
    const counts = listed.map(async (id) => [id, (await ask(route.supplyShares(id))) ?? undefined] as const);
    const countedShares = new Map(await Promise.all(counts));

    // A market stays listed after its shares were burnt.
    const ids = listed.filter((id) => countedShares.get(id) !== 0n);
    return { ...common, kind: "by-id", ids, countedShares };
  }

  const markets = await readList(ask, route.marketParamsList, paramsCount);
  const ids = markets?.map(hashMarket);
  return ids === undefined ? null : { ...common, kind: "by-params", ids };
}

/** Null for an adapter of a Vault V2 whose markets cannot all be read, or are none of Morpho Blue's. */
export async function readRoute(address: Hex, ask: Ask): Promise<Route | null> {
  const route = await readListing(address, ask);
  if (route === null) return null;

  const markets = await Promise.all(
    route.ids.map((id) => ask(blueAbi.at(route.morpho).idToMarketParams(id))),
  );
  return markets.every((params, place) => params !== null && hashMarket(params) === route.ids[place])
    ? route
    : null;
}
