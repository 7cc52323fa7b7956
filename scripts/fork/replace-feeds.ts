// Replaces every feed that the parameters name or the pool reads.
import type { Call } from "../../committee/lib/calls.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { openChain } from "../command-line/chain.ts";
import { startProgress } from "../command-line/terminal.ts";
import { PAIR } from "../live-pool/oracles.ts";
import type { Leg } from "../live-pool/oracles.ts";
import { serveRpc } from "../local-chain/rpc.ts";
import type { Fork } from "./chain.ts";
import { copyFeed, encodePush, placeFeed } from "./feeds.ts";
import { addQuotes } from "./links.ts";
import type { Feed } from "./links.ts";
import type { ForkPool } from "./loans.ts";
import { createFeedTracer } from "./trace-feeds.ts";
import { toRpcSource } from "./views.ts";

/** An oracle turns to its fallback only once its sources disagree, as they do if one is wrong by this factor. */
const WRONG_FACTOR = 3n;

/** Reads each feed from the source, in batches, unless only the fork has it. */
async function replaceFeeds(
  fork: Fork,
  addresses: readonly Hex[],
  scored: ReadonlySet<Hex>,
  known: readonly Leg[],
): Promise<{ readonly feeds: readonly Feed[]; readonly legs: readonly Leg[] }> {
  const server = await serveRpc(toRpcSource(fork.source.request.bind(fork.source)), 0);
  const { at: ofSource } = await (await openChain(`http://127.0.0.1:${server.port}`, undefined)).pin();
  const { at: ofFork } = await fork.reader.pin();
  const tell = startProgress(addresses.length);
  const feeds: Feed[] = [];
  const legs: Leg[] = [];

  for (const [place, address] of addresses.entries()) {
    const isOfSource = (await fork.source.request("eth_getCode", [address])) !== "0x";
    // A feed moves by its own history, and the pool may read another one than the models.
    const isMoving =
      scored.has(address) || known.some(({ feed, quote }) => feed === address && quote === "USD");
    const copy = await copyFeed(address, isMoving, fork.source.block.time, isOfSource ? ofSource : ofFork);
    tell(addresses.length - place, "Reading the feeds' history");
    if (copy === null) continue;

    await placeFeed(fork, address, copy);
    feeds.push({ address, start: Number(copy.rounds.at(-1)?.answer), closes: copy.closes });

    const [, base, quote] = PAIR.exec(copy.description) ?? [];
    if (base !== undefined && quote !== undefined)
      legs.push({ feed: address, base, quote: quote.toUpperCase() });
  }

  await server.close();
  return { feeds, legs };
}

/** Replaces the named feeds, and all that the pool's price calls read. */
export async function replaceAllFeeds(
  fork: Fork,
  pool: ForkPool | null,
  named: ReadonlySet<Hex>,
  scored: ReadonlySet<Hex>,
  known: readonly Leg[],
) {
  const ofRightPrices = pool === null ? new Map<Hex, readonly Hex[]>() : await traceFeeds(fork, pool, named);
  const addresses = new Set([...named, ...[...ofRightPrices.values()].flat()]);
  const first = await replaceFeeds(fork, [...addresses], scored, known);

  const updatedAt = BigInt(await fork.now());
  const wrongPushes = first.feeds
    .filter(({ address }) => named.has(address))
    .map(({ address, start }) => encodePush(address, [{ answer: BigInt(start) * WRONG_FACTOR, updatedAt }]));
  const hasSecondSources = pool !== null && addresses.size > named.size;
  const ofWrongPrices = hasSecondSources
    ? await traceFeeds(fork, pool, addresses, wrongPushes)
    : ofRightPrices;
  const fallbacks = new Set([...ofWrongPrices.values()].flat().filter((feed) => !addresses.has(feed)));
  const second = fallbacks.size === 0 ? null : await replaceFeeds(fork, [...fallbacks], scored, known);

  // A peg can be scored by a rate that the pool does not read. A named feed's coin is known by its use.
  const described = [...first.legs, ...(second?.legs ?? [])].filter(
    ({ feed, quote }) => !quote.endsWith("USD") || !named.has(feed),
  );
  const feeds = addQuotes([...first.feeds, ...(second?.feeds ?? [])], [...known, ...described]);
  const listTraced = (token: Hex): readonly Hex[] => [
    ...new Set([ofRightPrices, ofWrongPrices].flatMap((traced) => traced.get(token) ?? [])),
  ];

  return { feeds: new Map(feeds.map((feed) => [feed.address, feed])), listTraced };
}

/** By token, the feeds that the pool's price call reads. */
async function traceFeeds(
  fork: Fork,
  { found }: ForkPool,
  known: ReadonlySet<Hex>,
  before: readonly Call[] = [],
): Promise<ReadonlyMap<Hex, readonly Hex[]>> {
  const listFeeds = createFeedTracer(fork, known);
  const pushed = new Set(before.map(({ target }) => target));
  const traced = new Map<Hex, readonly Hex[]>();

  for (const { asset, price } of found.assets)
    traced.set(
      asset,
      (await listFeeds([...before, ...price.calls])).filter((feed) => !pushed.has(feed)),
    );

  return traced;
}
