import { ChainError } from "../chain/errors.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { Call } from "../lib/calls.ts";
import { isHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { aggregatorAbi, DEEPEST, innerFeedsOf } from "../market/feed.ts";
import { wordsOf } from "../market/views.ts";
import { addressAt } from "../pool/gauge.ts";
import type { Watched } from "./survey.ts";

/** The named sources of an asset that the lending pool's oracle reads. */
export interface OwnSources {
  readonly own: ReadonlySet<Hex>;
  /** False where the endpoint did not run the oracle: then only adapters with known getters were followed. */
  readonly isTraced: boolean;
}

/** A feed, and the feeds that it says it reads. */
interface Tree {
  readonly feed: Hex;
  readonly inner: readonly Tree[];
}

async function treeOf(feed: Hex, at: PinnedReader, depth = 0): Promise<Tree> {
  const getters = depth > DEEPEST ? [] : [aggregatorAbi.at(feed).aggregator(), ...innerFeedsOf(feed)];
  const named = await Promise.all(getters.map((getter) => addressAt(getter, at)));
  const inner = [...new Set(named)].filter((one) => one !== null && one !== feed) as Hex[];
  return { feed, inner: await Promise.all(inner.map((one) => treeOf(one, at, depth + 1))) };
}

const feedsIn = ({ feed, inner }: Tree): readonly Hex[] => [feed, ...inner.flatMap(feedsIn)];

/** A feed is the oracle's own too if the oracle reads all that the feed reads, as with a second proxy of one aggregator. */
export async function findOwnSources(
  { price, feed, feeds, quotes }: Watched,
  rpc: Pick<Rpc, "send">,
  at: PinnedReader,
): Promise<OwnSources> {
  const treesOf = (all: readonly Hex[]) => Promise.all(all.map((one) => treeOf(one, at)));
  const [named, oracles] = await Promise.all([
    treesOf(feeds.map(({ source }) => source)),
    treesOf([...(feed === null ? [] : [feed]), ...price.calls.map(({ target }) => target)]),
  ]);
  const pools = quotes
    .filter(({ source }) => isHex(source, 20))
    .map(({ source }) => ({ feed: source, inner: [] }));
  const trees = [...named, ...pools];
  const touched = await touchedBy(price.calls, [...new Set(trees.flatMap(feedsIn))], rpc, at);
  const read = new Set([...oracles.flatMap(feedsIn), ...(touched ?? [])]);
  const isOwn = (tree: Tree): boolean =>
    read.has(tree.feed) || (tree.inner.length > 0 && tree.inner.every(isOwn));
  return { own: new Set(trees.filter(isOwn).map((tree) => tree.feed)), isTraced: touched !== null };
}

const OP = {
  sub: "03",
  and: "16",
  balance: "31",
  pop: "50",
  mstore: "52",
  gas: "5a",
  swap: "90",
  return: "f3",
  staticcall: "fa",
};

/** Nobody reads this address: it shows what a first access and a second one cost. */
const UNTOUCHED: Hex = `0x${"c0".repeat(20)}`;

function push(value: number | string): string {
  const digits = typeof value === "number" ? value.toString(16).padStart(4, "0") : value;
  return `${(0x5f + digits.length / 2).toString(16)}${digits}`;
}

/**
 * Which addresses the calls touch, through whatever contracts; null where the endpoint or a call fails. A first access to an
 * address costs more gas than a later one (EIP-2929). So code that is run but not deployed makes the calls, and then returns
 * what an access to each address costs, and whether all calls succeeded.
 */
async function touchedBy(
  calls: readonly Call[],
  addresses: readonly Hex[],
  rpc: Pick<Rpc, "send">,
  { blockHash, signal }: PinnedReader,
): Promise<readonly Hex[] | null> {
  const makeCall = ({ target, data }: Call) => [
    ...(data.slice(2).match(/.{1,64}/g) ?? []).flatMap((word, i) => [
      push(word.padEnd(64, "0")),
      push(32 * i),
      OP.mstore,
    ]),
    ...[0, 0, data.length / 2 - 1, 0, target.slice(2)].map(push),
    OP.gas + OP.staticcall + OP.and,
  ];
  const storeCost = (address: Hex, i: number) => [
    OP.gas + push(address.slice(2)) + OP.balance + OP.pop + OP.gas + OP.swap + OP.sub,
    push(32 * i) + OP.mstore,
  ];
  const asked = [...addresses, UNTOUCHED, UNTOUCHED];
  const end = [push(32 * asked.length), OP.mstore, push(32 * asked.length + 32), push(0), OP.return];
  const data = `0x${[push(1), ...calls.flatMap(makeCall), ...asked.flatMap(storeCost), ...end].join("")}`;
  const answer = await rpc
    .send("eth_call", [{ data }, { blockHash }], signal, "0x", true)
    .catch((error: unknown) => {
      if (!(error instanceof ChainError)) throw error;
    });
  if (!isHex(answer, 32 * asked.length + 32)) return null;
  const costs = wordsOf(answer);
  const [first = 0n, later = 0n, hasSucceeded] = costs.slice(-3);
  return hasSucceeded === 1n && first > later ? addresses.filter((_, i) => costs[i] === later) : null;
}
