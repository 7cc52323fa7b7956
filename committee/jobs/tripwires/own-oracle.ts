import { id } from "ethers";
import type { Rpc } from "../../chain/rpc.ts";
import { isHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { aggregatorAbi, DEEPEST, innerFeedsOf } from "../../chain/feeds/feed.ts";
import { addressAt } from "../../pool/gauge.ts";
import { sharesState, touchedBy } from "./access-costs.ts";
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
  /** False where an oracle or a named feed could not be run, so that the trace has to be repeated. */
  readonly isComplete: boolean;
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

    const own = await findOwn(watched, restsOn, trees, at);
    const hidden = await findHidden(watched, restsOn, trees, rpc, at);
    // A feed that fails confirms nothing until it has been traced. Where the endpoint runs no oracle, a fault says so.
    const doubted = touched === null ? [] : hidden.unknown;

    return {
      asset,
      restsOn: new Set([...restsOn, ...hidden.found, ...doubted]),
      own,
      isTraced: touched !== null,
      isComplete: touched !== null && hidden.unknown.length === 0,
    };
  };
  const traced = await Promise.all(assets.map(traceAsset));
  const listFeeds = (tree: Tree): Hex[] => [
    ...feedsIn(tree),
    ...[hiddenBehind(tree.feed)].filter((hidden) => traced.some(({ restsOn }) => restsOn.has(hidden))),
  ];

  return {
    ofAssets: new Map(traced.map(({ asset, restsOn }) => [asset, restsOn])),
    ofFeeds: new Map(trees.map((tree) => [tree.feed, new Set(listFeeds(tree))])),
    own: new Map(traced.map(({ asset, own }) => [asset, own])),
    untraced: new Set(traced.filter(({ isTraced }) => !isTraced).map(({ asset }) => asset)),
    isComplete: traced.every(({ isComplete }) => isComplete),
  };
}

/** Stands for the feed of unknown address that a named feed shares with the pool's oracle. */
const hiddenBehind = (feed: Hex): Hex => id(`hidden behind ${feed}`).slice(0, 42) as Hex;

/**
 * Two adapters without getters may read one feed that nobody names. Finds such feeds behind those of an asset's named feeds
 * that share no known one with the pool's oracle.
 */
async function findHidden(
  { oracleCalls, feeds }: Watched,
  restsOn: ReadonlySet<Hex>,
  trees: readonly Tree[],
  rpc: Pick<Rpc, "send">,
  at: PinnedReader,
): Promise<Readonly<Record<"found" | "unknown", readonly Hex[]>>> {
  const isApart = (source: Hex): boolean =>
    trees.some((tree) => tree.feed === source && !feedsIn(tree).some((feed) => restsOn.has(feed)));
  const apart = feeds.filter(({ source }) => isApart(source));

  const shared = await Promise.all(apart.map(({ calls }) => sharesState(oracleCalls, calls, rpc, at)));
  const listHidden = (answer: true | null): Hex[] =>
    apart.filter((_, i) => shared[i] === answer).map(({ source }) => hiddenBehind(source));

  return { found: listHidden(true), unknown: listHidden(null) };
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
