import type { Hex } from "../../lib/hex.ts";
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

/** The same pool, whose price sources count as its oracles. */
export const addPriceSources = async (terms: PoolTerms, ask: Ask): Promise<PoolTerms> => ({
  ...terms,
  oracles: [...new Set([...(terms.oracles ?? []), ...(await readPriceSources(terms, ask))])],
});

export const describePools = (
  found: readonly PoolTerms[],
  watched: readonly Hex[],
  concerned: ReadonlySet<Hex | null>,
): SeenPool[] =>
  found.map(({ pool, root = pool, parts, tokens = [], markets = [], oracles = [], isZeroCapOpen }) => ({
    pool,
    isWatched: watched.includes(pool) || watched.includes(root),
    parts: [...new Set([pool, ...parts])].filter((part) => concerned.has(part)),
    tokens: [...tokens, ...markets].filter((token) => concerned.has(token)),
    ...(markets.some((one) => concerned.has(one)) && {
      markets: markets.filter((one) => concerned.has(one)),
    }),
    ...(oracles.some((one) => concerned.has(one)) && {
      oracles: oracles.filter((one) => concerned.has(one)),
    }),
    ...(isZeroCapOpen === true && { isZeroCapOpen }),
  }));
