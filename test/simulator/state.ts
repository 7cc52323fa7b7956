// What the simulated chain holds after a block, and how the DAO changes it. Digests are made as the contracts make them.
import { AbiCoder, getCreateAddress, id, keccak256, zeroPadValue } from "ethers";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { marketIdOf } from "../../committee/chain/roster.ts";
import { reportKeyOf } from "./keys.ts";

export const CHAIN_ID = 31_337;
export const ROUND_SECONDS = 180;
export const MAX_AGE_SECONDS = 2 * ROUND_SECONDS;
/** Of the first block. */
export const GENESIS = Date.UTC(2024, 0, 1) / 1_000;
export const MODELS = 3;
export const MIN_MODELS = 2;

const named = (name: string) => lowerHex(`0x${id(name).slice(-40)}`);
export const DEPLOYER = named("deployer");
const deployed = (nonce: number) => lowerHex(getCreateAddress({ from: DEPLOYER, nonce }));

/** The replay deploys the first four in this order. */
export const AT = {
  registry: deployed(0),
  committee: deployed(1),
  oracle: deployed(2),
  guardian: deployed(3),
  multicall: named("multicall"),
  /** It answers as Aave's pool, provider and oracle do, and lists `asset` alone. */
  pool: named("pool"),
  asset: named("asset"),
  BTC: named("BTC"),
  ETH: named("ETH"),
  /** The pool's source of the asset, and the feed behind that. */
  adapter: named("adapter"),
  ownFeed: named("own feed"),
};

/** The feeds that nodes hold the pool's price against. */
export const SECOND_FEEDS = [1, 2, 3].map((place) => named(`second feed ${place}`));

/** What is wrong with some of them: they revert, say a fifth of the price, or repeat the pool's. */
export type FeedFaults = Readonly<Partial<Record<Hex, "down" | "low" | "echo">>>;

export const DOMAIN = { chainId: BigInt(CHAIN_ID), oracle: AT.oracle };
export const ORDER_DOMAIN = { chainId: CHAIN_ID, guardian: AT.guardian };

export const MARKETS = [AT.asset, named("second asset"), named("third asset")].map((asset, index) => {
  const subject = zeroPadValue(asset, 32);
  const event = { threshold: 3_00, horizon: 86_400, referenceFeed: index === 1 ? AT.BTC : AT.ETH };
  return { id: marketIdOf(CHAIN_ID, 0, AT.pool, subject), kind: 0, target: AT.pool, subject, ...event };
});
/** The one that the guardian can freeze. */
export const WATCHED = MARKETS[0]!.id;

export const EMERGENCY_SECONDS = 3_600;
export const modelHashOf = (member: number) => id(`model ${member % MODELS}`) as Hex;

export type Change =
  | { readonly kind: "weights"; readonly heaviest: number }
  | { readonly kind: "suspend" | "reinstate"; readonly member: number }
  | { readonly kind: "markets"; readonly count: number };

/** Equal weights, and a little more for one member. */
export function seatsOf(size: number, heaviest: number) {
  const weight = Math.floor(10_000 / size) - 20;
  return Array.from({ length: size }, (_, member) => ({
    signer: reportKeyOf(member).address,
    operator: named(`operator ${member}`),
    modelHash: modelHashOf(member),
    weightBps: member === heaviest ? 10_000 - weight * (size - 1) : weight,
  }));
}

export const FIRST_CHANGES: readonly Change[] = [
  { kind: "weights", heaviest: 0 },
  { kind: "markets", count: 2 },
];

export type Setup = ReturnType<typeof setupAfter>;

const hashOf = (types: readonly string[], values: readonly unknown[]) =>
  keccak256(AbiCoder.defaultAbiCoder().encode(types, values)) as Hex;

/** Committee and markets after all these changes. */
export function setupAfter(size: number, changes: readonly Change[]) {
  const faults = Math.floor((size - 1) / 3);
  const seats = seatsOf(size, changes.findLast((one) => one.kind === "weights")?.heaviest ?? 0);
  const listings = changes.filter((one) => one.kind === "markets");
  const markets = MARKETS.slice(0, listings.at(-1)?.count);
  const suspended = changes.reduce((bits, one) => ("member" in one ? bits ^ (1 << one.member) : bits), 0);
  const configured = hashOf(
    ["(address signer,address operator,bytes32 modelHash,uint16 weightBps)[]", "uint8", "uint8", "uint8"],
    [seats, faults, MIN_MODELS, 1],
  );
  const committeeDigest = hashOf(
    ["uint256", "address", "uint32", "uint32", "bytes32"],
    [CHAIN_ID, AT.committee, changes.length - listings.length, suspended, configured],
  );
  const market =
    "uint8 kind,address target,bytes32 subject,uint16 threshold,uint32 horizon,address referenceFeed";
  const marketsDigest = hashOf(["uint32", `(${market})[]`], [listings.length, markets]);
  return {
    changes,
    faults,
    quorum: 2 * faults + 1,
    members: seats.map((seat, index) => ({ ...seat, index, suspended: ((suspended >> index) & 1) === 1 })),
    markets,
    committeeDigest,
    configDigest: hashOf(["bytes32", "bytes32"], [committeeDigest, marketsDigest]),
  };
}

export interface StoredScore {
  readonly scoreBps: number;
  readonly round: bigint;
  readonly observedAt: bigint;
}

export interface State {
  readonly setup: Setup;
  readonly scores: Readonly<Partial<Record<Hex, StoredScore>>>;
  /** Of the members' gas accounts. */
  readonly nonces: Readonly<Partial<Record<number, number>>>;
  /** The guardian's ladder of the watched market. */
  readonly ladder: { readonly rung: number; readonly nonce: bigint; readonly since: number };
  /** The pool's price as a share of the market's, and that share when the DAO lifted a freeze, until the gap closes. */
  readonly priced: number;
  readonly accepted: number;
  /** When the DAO named that share, in unix seconds. */
  readonly acceptedAt: number;
  readonly feedFaults: FeedFaults;
}

export interface Block {
  readonly number: number;
  readonly hash: Hex;
  readonly parent: Block | null;
  /** Unix seconds. */
  readonly time: number;
  readonly state: State;
}
