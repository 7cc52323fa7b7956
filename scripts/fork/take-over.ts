// Takes over the feeds behind a forked pool, and finds out by trial which of its prices each one moves.
import { dataSlice, id as hashOfText } from "ethers";
import { marketOf } from "../../committee/jobs/tripwires/rules.ts";
import type { Watcher } from "../../committee/jobs/tripwires/watcher.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { candidatesOf } from "../live-pool/history.ts";
import type { Leg } from "../live-pool/oracles.ts";
import { watchPool } from "../live-pool/tripwires.ts";
import type { OpenDeployment } from "../deploy/targets/pool/open.ts";
import { DevError } from "../local-chain/errors.ts";
import type { Fork } from "./chain.ts";
import { placeFeed } from "./feeds.ts";
import { chooseLever, listWitnessLegs, type Asset } from "./links.ts";
import type { ForkPool } from "./loans.ts";
import { ForkMarket } from "./market.ts";
import type { ForkOptions } from "./options.ts";
import { findFormulas, readPrices, requireSamePrices } from "./pool-prices.ts";
import { replaceAllFeeds } from "./replace-feeds.ts";

const FEED_DECIMALS = 8;

/** An asset of the pool or of the parameters. */
interface Candidate {
  readonly symbol: string;
  readonly token: Hex;
  readonly scored: Hex | undefined;
  /** The feeds that were found behind the pool's price. */
  readonly legs: readonly Hex[];
  readonly secondFeeds: readonly Hex[];
  readonly exchanges: readonly Hex[];
  /** Of its bound. A trace misses one that keeps no past rounds. */
  readonly witness: Hex | undefined;
}

function listCandidates({ input, breakwater }: OpenDeployment, pool: ForkPool | null): readonly Candidate[] {
  const { protocol, parameters } = input;
  const scoredFeeds = [
    ...breakwater.markets,
    ...breakwater.forecasts.filter(({ section }) => section === "pegs"),
  ];
  const listed = Object.entries(protocol.tokens).map(([symbol, token]) => ({
    symbol,
    token: lowerHex(token),
  }));
  const others = (pool?.known ?? []).filter(({ token }) => listed.every((one) => one.token !== token));

  return [...listed, ...others.map(({ name, token }) => ({ symbol: name, token }))].map(
    ({ symbol, token }) => {
      const scored = scoredFeeds.find(({ asset }) => lowerHex(asset) === token)?.feed;
      const { feeds = [], exchanges = [] } = parameters.reserves[symbol]?.secondPrices ?? {};
      const witness = parameters.bounds?.[symbol]?.witness?.feed;

      return {
        symbol,
        token,
        scored: scored === undefined ? undefined : lowerHex(scored),
        legs: pool?.known.find((one) => one.token === token)?.oracle.legs.map(({ feed }) => feed) ?? [],
        secondFeeds: feeds,
        exchanges,
        witness: witness === undefined ? undefined : lowerHex(witness),
      };
    },
  );
}

/** The feeds of bitcoin and ether, which every model reads. */
function findPanel(
  { source }: Fork,
  { input }: OpenDeployment,
  pool: ForkPool | null,
  named: ForkOptions["feed"],
) {
  const legs = pool?.known.flatMap(({ oracle }) => oracle.legs) ?? [];
  const candidates = candidatesOf(legs, source.chainId, named).filter(({ quote }) => quote === "USD");

  const findFeed = (series: "BTC" | "ETH"): Hex => {
    const feed =
      input.protocol.feeds[`W${series}`] ??
      input.parameters.modelFeeds?.[series] ??
      candidates.find((one) => one.series === series)?.feed;
    if (feed !== undefined) return lowerHex(feed);

    throw new DevError(
      `Every model reads the price of ${series}, and no feed of it was found: add --feed ${series}=ADDRESS.`,
    );
  };

  return { WBTC: findFeed("BTC"), WETH: findFeed("ETH") };
}

/** What nodes would see of the named reference prices on the real chain. */
function watchReferences(fork: Fork, pool: ForkPool, candidates: readonly Candidate[]): Promise<Watcher> {
  const sources = candidates.map(
    ({ token, secondFeeds, exchanges }): [Hex, Parameters<typeof watchPool>[1][Hex]] => [
      token,
      { feeds: [...secondFeeds], exchanges: [...exchanges], rules: {}, thresholds: {} },
    ],
  );

  return watchPool(pool.entry, Object.fromEntries(sources), fork.reader);
}

/** The fork gives every feed new rounds, so a reference that does not count on the real chain must stay out. */
function isWorking(watcher: Watcher, token: Hex, source: Hex): boolean {
  const flaw = watcher.judgementOf(token)?.flaws.get(lowerHex(source));

  return !watcher.isBlind(token) && (flaw === null || flaw === "shallow");
}

const describeDropped = (
  watcher: Watcher,
  { symbol, token, secondFeeds, exchanges }: Candidate,
): readonly string[] =>
  [...secondFeeds, ...exchanges]
    .filter((source) => !isWorking(watcher, token, source))
    .map(
      (source) =>
        `The reference price ${source} of ${symbol} does not count on the real chain, so the fork leaves it out. npx breakwater assess --second says why.`,
    );

/** The fork cannot move an exchange. A feed stands in for an asset's exchanges, if they judge its price on the real chain. */
async function placeStandIn(fork: Fork, { token, exchanges }: Candidate, watcher: Watcher, now: number) {
  const reading = watcher.seriesOf(token, "price-gap").at(-1);
  if (reading === undefined || !exchanges.some((one) => isWorking(watcher, token, one))) return null;

  const address = lowerHex(dataSlice(hashOfText(`The exchanges of ${token}`), 12));
  const start = Math.round(marketOf(reading, watcher.plan.limitsOf(token)) * 10 ** FEED_DECIMALS);
  const round = { answer: BigInt(start), updatedAt: BigInt(now) };
  await placeFeed(fork, address, {
    description: "Exchanges / USD",
    decimals: FEED_DECIMALS,
    rounds: [round],
  });

  return { address, start, closes: [] };
}

/** @param pool Null if Breakwater has no reader of it. Its price is then taken to move with the feed that is scored. */
export async function takeOverFeeds(
  fork: Fork,
  deployment: OpenDeployment,
  pool: ForkPool | null,
  named: ForkOptions["feed"],
) {
  const candidates = listCandidates(deployment, pool);
  const panel = findPanel(fork, deployment, pool, named);
  const scored = new Set([...Object.values(panel), ...candidates.flatMap((one) => one.scored ?? [])]);
  const listedFeeds = Object.values(deployment.input.protocol.feeds).map(lowerHex);
  const primary = new Set([...scored, ...listedFeeds, ...candidates.flatMap(({ legs }) => legs)]);

  const watcher = pool && (await watchReferences(fork, pool, candidates));
  const pricesBefore = pool && (await readPrices(pool, (await fork.reader.pin()).at));
  const now = await fork.now();
  const addresses = new Set([
    ...primary,
    ...candidates.flatMap(({ secondFeeds }) => secondFeeds),
    ...candidates.flatMap(({ witness }) => witness ?? []),
  ]);

  const legs: readonly Leg[] = [
    { feed: panel.WETH, base: "ETH", quote: "USD" },
    ...(pool?.known.flatMap(({ oracle }) => oracle.legs) ?? []),
    { feed: panel.WBTC, base: "BTC", quote: "USD" },
  ];
  const allLegs = [...legs, ...listWitnessLegs(deployment.input.parameters.bounds ?? {}, legs)];
  const { feeds, listTraced } = await replaceAllFeeds(fork, pool, addresses, scored, allLegs);

  await fork.mineAt((await fork.now()) + 1);
  if (pool && pricesBefore)
    requireSamePrices(pool, pricesBefore, await readPrices(pool, (await fork.reader.pin()).at));

  const traced = new Set(candidates.flatMap(({ token }) => listTraced(token)));
  const tried = [...feeds.values()].filter(({ address }) => primary.has(address) || traced.has(address));
  const formulas = pool && (await findFormulas(fork, pool, tried));

  const assets: Asset[] = [];
  for (const candidate of candidates) {
    const { symbol, token, secondFeeds } = candidate;
    const own = (candidate.scored && feeds.get(candidate.scored)) ?? null;
    const formula = formulas?.get(token);
    const drivers = formula?.factors ?? (own === null || pool !== null ? [] : [own]);
    const checks = listTraced(token)
      .flatMap((address) => feeds.get(address) ?? [])
      .filter((feed) => !drivers.includes(feed) && formula?.divisors.includes(feed) !== true)
      .filter(({ address }) => !primary.has(address));

    const standIn = watcher && (await placeStandIn(fork, candidate, watcher, now));
    if (standIn !== null) feeds.set(standIn.address, standIn);

    const working = secondFeeds.filter((address) => watcher === null || isWorking(watcher, token, address));
    const references = [
      ...working.flatMap((address) => feeds.get(address) ?? []),
      ...(standIn ? [standIn] : []),
    ];
    const lever = chooseLever(drivers, own);
    const witness = candidate.witness && feeds.get(candidate.witness);
    assets.push({ symbol, token, drivers, scored: own, references, checks, witness, formula, lever });
  }

  return {
    market: new ForkMarket(fork, [...feeds.values()], assets, feeds.get(panel.WETH) ?? null, now),
    panel,
    dropped: watcher === null ? [] : candidates.flatMap((one) => describeDropped(watcher, one)),
  };
}
