import { DEEPEST, aggregatorAbi, innerFeedsOf } from "../../chain/feeds/feed.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { answersOf } from "../../pool/probes.ts";
import type { Ask, FindTerms, PoolTerms, Probe, Question } from "../../pool/probes.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import { toAddress } from "../effects/observed.ts";
import type { SeenPool } from "../snapshot.ts";

/** Puts the questions that are asked at one moment into one request. */
function gather(ask: Ask): Ask {
  let batch: { questions: Question[]; answers: ReturnType<Ask> } | null = null;

  return async (asked) => {
    const { questions, answers } = (batch ??= {
      questions: [],
      answers: new Promise(setImmediate).then(() => {
        const all = batch?.questions ?? [];
        batch = null;
        return ask(all);
      }),
    });
    const end = questions.push(...asked);

    return (await answers).slice(end - asked.length, end);
  };
}

/** The lending pools that some contracts are, or belong to. */
export const findMarkets: FindTerms = async (contracts, sides, codeOf) => {
  const finders = Object.values(PROTOCOLS).flatMap(({ findTerms }) => findTerms ?? []);
  const shared = { ...sides, before: gather(sides.before) };

  return (await Promise.all(finders.map((find) => find(contracts, shared, codeOf)))).flat();
};

export const isOfPriceSource = ({ fields }: Probe): boolean =>
  fields.some(({ what }) => what === "price source");

/** Those that the pool names. */
export async function readPriceSources({ probes }: PoolTerms, ask: Ask): Promise<Hex[]> {
  const sources = probes.filter(isOfPriceSource);
  const answers = await ask(sources);

  return sources.flatMap(({ fields }, place) => {
    const feed = fields.find(({ what }) => what === "price source")?.read(answers[place] ?? null);
    return feed ? toAddress(feed) : [];
  });
}

/** Some feeds, and all that they read. */
async function addInnerFeeds(feeds: readonly Hex[], ask: Ask): Promise<Hex[]> {
  const all = new Set(feeds);

  for (let depth = 0, outer = feeds; depth < DEEPEST && outer.length > 0; depth++) {
    const views = outer.flatMap((feed) => [...innerFeedsOf(feed), aggregatorAbi.at(feed).aggregator()]);
    outer = [...new Set(await answersOf(views, ask))].flatMap((feed) =>
      feed && BigInt(feed) !== 0n && !all.has(feed) ? feed : [],
    );
    for (const feed of outer) all.add(feed);
  }

  return [...all];
}

export const marketAbi = new Abi(["function interestRateModel() view returns (address)"]);

async function readRateModels({ parts }: PoolTerms, ask: Ask): Promise<Hex[]> {
  const views = parts.map((part) => marketAbi.at(part).interestRateModel());

  return (await answersOf(views, ask)).filter((model) => model !== null);
}

/** The same pool, whose rate models count as its parts, and whose price sources as its oracles. */
export const addWhatItReads = async (terms: PoolTerms, ask: Ask): Promise<PoolTerms> => ({
  ...terms,
  parts: [...terms.parts, ...(terms.rateModels ?? (await readRateModels(terms, ask)))],
  oracles: await addInnerFeeds([...(terms.oracles ?? []), ...(await readPriceSources(terms, ask))], ask),
});

export const describePools = (
  found: readonly PoolTerms[],
  watched: readonly Hex[],
  isConcerned: (address: Hex) => boolean,
): SeenPool[] =>
  found.map(({ pool, root = pool, parts, tokens = [], markets = [], oracles = [], isZeroCapOpen }) => ({
    pool,
    isWatched: watched.includes(pool) || watched.includes(root),
    parts: [...new Set([pool, ...parts])].filter(isConcerned),
    tokens: [...tokens, ...markets].filter(isConcerned),
    ...(markets.some(isConcerned) && {
      markets: markets.filter(isConcerned),
    }),
    ...(oracles.some(isConcerned) && {
      oracles: oracles.filter(isConcerned),
    }),
    ...(isZeroCapOpen === true && { isZeroCapOpen }),
  }));
