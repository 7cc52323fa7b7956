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

/** Which feeds the prices of one lending pool rest on. */
export interface Dependencies {
  /** By asset, the feeds and adapters behind the pool's price. */
  readonly ofAssets: ReadonlyMap<Hex, ReadonlySet<Hex>>;
  /** By named feed, that feed and all that it reads. */
  readonly ofFeeds: ReadonlyMap<Hex, ReadonlySet<Hex>>;
  /** By asset, the named sources that say nothing but what the pool's oracle reads. */
  readonly own: ReadonlyMap<Hex, ReadonlySet<Hex>>;
  /** The assets whose oracle the endpoint did not run: for them only adapters with known getters were followed. */
  readonly untraced: ReadonlySet<Hex>;
}

/** A feed, and the feeds that it reads. */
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

/** A feed or adapter, and the feeds that its getters name. */
export const readFeedsBehind = async (feed: Hex | null, at: PinnedReader): Promise<readonly Hex[]> =>
  feed === null ? [] : feedsIn(await treeOf(feed, at));

/**
 * Finds what each price rests on. Adapters are followed by their getters. Those without getters are run, to see which of the
 * other feeds they touch. That takes a request each, so it is done only for the prices that are compared with another.
 */
export async function traceFeeds(
  assets: readonly Watched[],
  rpc: Pick<Rpc, "send">,
  at: PinnedReader,
): Promise<Dependencies> {
  const gauges = new Map(assets.flatMap(({ feeds }) => feeds.map((feed) => [feed.source, feed] as const)));
  const [declared, named] = await Promise.all([
    Promise.all(assets.map(({ feed }) => readFeedsBehind(feed, at))),
    Promise.all([...gauges.keys()].map((feed) => treeOf(feed, at))),
  ]);
  const known = [...new Set([...declared.flat(), ...named.flatMap(feedsIn)])];

  const traceFeed = async (tree: Tree): Promise<Tree> => {
    const others = known.filter((feed) => !feedsIn(tree).includes(feed));
    const touched = await touchedBy(gauges.get(tree.feed)?.calls ?? [], others, rpc, at);

    return { ...tree, inner: [...tree.inner, ...(touched ?? []).map((feed) => ({ feed, inner: [] }))] };
  };
  const trees = await Promise.all(named.map(traceFeed));

  const paying = new Set(assets.flatMap(({ quotes }) => quotes.map(({ paidIn }) => paidIn)));
  const traceAsset = async (watched: Watched, place: number) => {
    const { asset, oracleCalls, feeds, quotes } = watched;
    const pools = quotes.map(({ source }) => source).filter((source) => isHex(source, 20));
    const isCompared = feeds.length + quotes.length > 0 || paying.has(asset);
    const touched = isCompared
      ? await touchedBy(oracleCalls, [...new Set([...known, ...pools])], rpc, at)
      : [];
    const restsOn = new Set([...(declared[place] ?? []), ...(touched ?? [])]);

    return { asset, restsOn, own: await findOwn(watched, restsOn, trees, at), isTraced: touched !== null };
  };
  const traced = await Promise.all(assets.map(traceAsset));

  return {
    ofAssets: new Map(traced.map(({ asset, restsOn }) => [asset, restsOn])),
    ofFeeds: new Map(trees.map((tree) => [tree.feed, new Set(feedsIn(tree))])),
    own: new Map(traced.map(({ asset, own }) => [asset, own])),
    untraced: new Set(traced.filter(({ isTraced }) => !isTraced).map(({ asset }) => asset)),
  };
}

/** A feed is the oracle's own too if the oracle reads all that the feed reads, as with a second proxy of one aggregator. */
async function findOwn(
  { price, feeds, quotes }: Watched,
  restsOn: ReadonlySet<Hex>,
  trees: readonly Tree[],
  at: PinnedReader,
): Promise<ReadonlySet<Hex>> {
  // These include the feed by which a node turns the price into dollars.
  const called = feeds.length === 0 ? [] : price.calls.map(({ target }) => readFeedsBehind(target, at));
  const read = new Set([...restsOn, ...(await Promise.all(called)).flat()]);
  const isOwn = ({ feed, inner }: Tree): boolean =>
    read.has(feed) || (inner.length > 0 && inner.every(isOwn));

  const named = trees.filter(({ feed }) => feeds.some(({ source }) => source === feed));
  const pools = quotes.map(({ source }) => ({ feed: source, inner: [] }));

  return new Set([...named, ...pools].filter(isOwn).map(({ feed }) => feed));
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
