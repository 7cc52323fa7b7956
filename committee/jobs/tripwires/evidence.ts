import { z } from "zod";
import type { Hex } from "../../lib/hex.ts";
import { address, hex } from "../../lib/schema.ts";
import { trueOf } from "../../lib/words.ts";
import { pastBlock } from "../../chain/rounds.ts";
import { Past } from "../../pool/past.ts";
import { look } from "./look.ts";
import { judgeRawPrice } from "./raw-price.ts";
import type { Seen } from "./readings.ts";
import { highOf, lowOf, RULE_NAMES, RULES, THRESHOLDS } from "./rules.ts";
import type { MarketShares, RuleName, Trip } from "./rules.ts";
import { sourcesSchema, thresholdsSchema } from "./settings.ts";
import { AGREEING } from "./sources.ts";
import type { Said } from "./sources.ts";
import { surveyPool, withSources } from "./survey.ts";
import type { Survey } from "./survey.ts";
import { pin } from "./watcher.ts";
import type { Finding, WatchDeps, Watcher } from "./watcher.ts";

const amount = z.number().min(0).exactOptional();
const source = z.union([address, hex(32, "an id")]);
const range = z.tuple([z.number().min(0), z.number().min(0).nullable()]).readonly();

const readingSchema = z.strictObject({
  block: z.int().min(0),
  hash: hex(32, "a block's hash"),
  at: z.int().min(0),
  price: amount,
  rawPrice: amount,
  floor: amount,
  supply: amount,
  backing: amount,
  escrow: amount,
  markets: z
    .array(z.strictObject({ market: address, price: z.number(), rate: z.number(), supplied: z.number() }))
    .max(1)
    .exactOptional(),
  others: z
    .array(z.strictObject({ source, price: z.number().min(0), range: range.exactOptional() }))
    .max(40)
    .exactOptional(),
});

const evidenceSchema = z.strictObject({
  tripwire: z.enum(RULE_NAMES),
  pool: address,
  asset: address,
  /** Set where the order is for this asset, to which the gap was carried over. */
  carriedTo: address.optional(),
  sources: sourcesSchema,
  lentFeed: address.optional(),
  uniswapV4: z.strictObject({ positionManager: address, stateView: address }).optional(),
  thresholds: thresholdsSchema,
  readings: z
    .array(readingSchema)
    .min(2)
    .max(10)
    .refine((all) => all.every(({ block }, i) => block > (all[i - 1]?.block ?? -1))),
});

/** The reason of a tripwire's order: all that anybody needs to read the same blocks and apply the same rule. */
export type Evidence = z.infer<typeof evidenceSchema>;
type Cited = Evidence["readings"][number];

const AMOUNTS = ["price", "rawPrice", "floor", "supply", "backing", "escrow"] as const;

/** What each rule reads. The less is cited, the more members can confirm it from what they have read themselves. */
const CITED: Readonly<Record<RuleName, readonly (keyof Cited)[]>> = {
  "price-gap": ["price", "rawPrice", "others"],
  "stuck-price": ["price", "rawPrice", "floor", "others"],
  "price-jump": ["price", "rawPrice", "markets"],
  "supply-jump": ["price", "supply", "backing"],
  "backing-short": ["price", "supply", "backing", "escrow"],
};

/** Members with the same sources who trip at the same block write the same text. */
export function reasonOf(finding: Finding): string {
  const { watcher, asset, rule, trip } = finding.cause ?? finding;
  const { plan, survey } = watcher;
  const readings = trip.evidence.map(({ others = [], ...seen }) => {
    const all = {
      ...seen,
      rawPrice: trip.isOfRawPrice && seen.rawPrice,
      markets:
        trip.market === undefined ? undefined : seen.markets?.filter(({ market }) => market === trip.market),
      others: others.map((one) => ({ source: one.source, price: one.price, range: one.range })),
    };
    const cited = Object.entries(all).filter(([name]) => CITED[rule].includes(name as keyof Cited));
    return { block: seen.block, hash: seen.hash, at: seen.at, ...Object.fromEntries(cited) };
  });
  const used = CITED[rule].includes("others") ? trip.evidence.flatMap(({ others = [] }) => others) : [];
  const named = (isFeed: boolean) =>
    [
      ...new Set(used.filter(({ depthUsd }) => (depthUsd === null) === isFeed).map((one) => one.source)),
    ].sort();
  const { reserveFeed, escrow } = plan.sourcesOf(asset);
  const backing = CITED[rule].includes("backing") && { reserveFeed, escrow };
  return JSON.stringify({
    tripwire: rule,
    pool: plan.pool,
    asset,
    carriedTo: finding.cause && finding.asset,
    sources: { feeds: named(true), exchanges: named(false), ...backing },
    lentFeed: survey.lentFeed,
    uniswapV4: plan.uniswapV4,
    thresholds: plan.limitsOf(asset),
    readings,
  });
}

/** The reason that follows the arguments of an order's transaction; empty where there is none. */
export function reasonIn(calldata: string): string {
  const data = Buffer.from(calldata.slice(2), "hex");
  const start = data.lastIndexOf('{"tripwire"');
  return start < 0 ? "" : data.subarray(start).toString();
}

/** Null for a reason that people wrote. */
export function evidenceIn(reason: string): Evidence | null {
  try {
    return evidenceSchema.parse(JSON.parse(reason));
  } catch {
    return null;
  }
}

/** What the rule makes of the cited figures. Each member judges by itself which exchange pools are deep. */
export function tripOf({ tripwire, readings, thresholds }: Evidence): Trip<Seen> | null {
  const series = readings.map(({ others = [], ...reading }) => ({
    ...reading,
    others: others.map((one) => ({ ...one, depthUsd: null })),
  }));
  const limits = { ...THRESHOLDS, ...thresholds };
  const citesRawPrice = readings.some(({ rawPrice }) => rawPrice !== undefined);

  return citesRawPrice ? judgeRawPrice(tripwire, series, limits) : RULES[tripwire](series, limits);
}

/** Members may ask Curve for the price of different amounts. All else differs by rounding only. */
const [QUOTE_TOLERANCE, TOLERANCE] = [1e-2, 1e-7];

const differs = (cited: number, found = NaN, tolerance = TOLERANCE): boolean =>
  !(Math.abs(cited - found) <= tolerance * cited);

interface Found extends Partial<Record<(typeof AMOUNTS)[number], number | undefined>> {
  readonly at: number;
  readonly markets?: readonly MarketShares[];
  readonly others: readonly Pick<Said, "source" | "price" | "low" | "high">[];
}

/** The cited figures that are not what was found, a sentence each. */
function differencesOf(cited: Cited, found: Found): string[] {
  const tell = (what: string, said: number, is = NaN) =>
    `At block ${cited.block} ${what} is ${Number.isNaN(is) ? "unknown" : is}, not ${said}.`;
  const others = cited.others ?? [];
  return trueOf([
    cited.at !== found.at && tell("the time", cited.at, found.at),
    new Set(others.map((one) => one.source)).size < others.length &&
      `Block ${cited.block} cites a source twice.`,
    ...AMOUNTS.map((name) => {
      const said = cited[name];
      return said !== undefined && differs(said, found[name]) && tell(`the ${name}`, said, found[name]);
    }),
    ...(cited.markets ?? []).flatMap((said) => {
      const is = found.markets?.find(({ market }) => market === said.market);
      return (["price", "rate", "supplied"] as const).map(
        (name) =>
          differs(said[name], is?.[name]) &&
          tell(`"${name}" of the market ${said.market}`, said[name], is?.[name]),
      );
    }),
    ...others.map(({ source: from, price, range: bounds }) => {
      const is = found.others.find((one) => one.source === from);
      if (bounds === undefined)
        return differs(price, is?.price, QUOTE_TOLERANCE) && tell(`the price of ${from}`, price, is?.price);
      // A range may say less than the source does. An end near the source's price is that price.
      const [low, high, slack] = [bounds[0], bounds[1] ?? Infinity, 1 - AGREEING - QUOTE_TOLERANCE];
      const holds = is !== undefined && is.low >= low * slack && is.high * slack <= high;
      return !holds && `At block ${cited.block} ${from} does not bound the price by ${low} and ${high}.`;
    }),
  ]);
}

/** Whether this node has read the same at a cited block. That spares a request, and endpoints forget old states. */
function isRecalled({ asset, sources, lentFeed }: Evidence, cited: Cited, watcher: Watcher): boolean {
  const [seen, own] = [watcher.recalled(asset, cited.hash), watcher.plan.sourcesOf(asset)];
  const backingOf = ({ reserveFeed, escrow }: typeof sources) =>
    [reserveFeed, escrow?.holder, escrow?.token].join();
  const isSameBacking =
    (cited.backing ?? cited.escrow) === undefined || backingOf(sources) === backingOf(own);
  if (seen?.block !== cited.block || !isSameBacking || lentFeed !== watcher.survey.lentFeed) return false;
  const others = (seen.others ?? []).map((one) => ({ ...one, low: lowOf(one), high: highOf(one) }));
  return differencesOf(cited, { ...seen, others }).length === 0;
}

/** The cited readings that a node cannot confirm from its own. */
const unrecalledOf = (evidence: Evidence, watcher?: Watcher): readonly Cited[] =>
  evidence.readings.filter((one) => watcher === undefined || !isRecalled(evidence, one, watcher));

/** Surveys the pool for the sources that the evidence names, as they were at its last block. */
export async function surveyOf(evidence: Evidence, deps: WatchDeps, known?: Survey): Promise<Survey> {
  const { pool, asset, sources, lentFeed, uniswapV4, readings, thresholds } = evidence;
  const last = await pastBlock(deps.rpc, BigInt(readings.at(-1)?.block ?? 0), deps.signal);
  const plan = {
    pool,
    uniswapV4,
    named: () => [asset],
    sourcesOf: (one: Hex) => (one === asset ? sources : { feeds: [], exchanges: [] }),
    lentFeedOf: () => lentFeed,
    minDepthOf: () => thresholds.minDepthUsd ?? THRESHOLDS.minDepthUsd,
  };
  const isKnown = known !== undefined && known.lentFeed === lentFeed;
  return isKnown ? withSources(known, plan, asset, pin(last, deps)) : surveyPool(plan, pin(last, deps));
}

/**
 * Reads the cited blocks on the own endpoints, and says where they differ from the evidence. Rejects where an endpoint does
 * not have a block or its state.
 */
export async function checkReadings(
  evidence: Evidence,
  deps: WatchDeps,
  watcher?: Watcher,
): Promise<string[]> {
  const { rpc, signal } = deps;
  const unknown = unrecalledOf(evidence, watcher);
  if (unknown.length === 0) return [];
  const survey = await surveyOf(evidence, deps, watcher?.survey);
  const floor = survey.assets.find(({ asset }) => asset === evidence.asset)?.floor;
  const head = await rpc.head(signal);
  const past = new Past(rpc, head, pin(head, deps));
  const check = async (cited: Cited): Promise<string[]> => {
    const block = await pastBlock(rpc, BigInt(cited.block), signal);
    if (block.hash !== cited.hash) return [`Block ${cited.block} is ${block.hash}, not ${cited.hash}.`];
    const figures = (await look(survey, block, past.at(block.number))).figures.get(evidence.asset);
    if (figures === undefined) return [`The pool ${evidence.pool} does not list ${evidence.asset}.`];
    const found = { ...figures, backing: figures.backing.value, others: figures.sources };
    return differencesOf(cited, { ...found, floor, at: Number(block.timestamp) });
  };
  return (await Promise.all(unknown.map(check))).flat();
}

/** Honest evidence of ten readings takes fewer requests than this. */
const MOST_REQUESTS = 64;

/** Endpoints for checking a peer's evidence: one request at a time, and few in all, so that the node's own work does not wait. */
export function rationed(rpc: WatchDeps["rpc"]): WatchDeps["rpc"] {
  let [left, last]: [number, Promise<unknown>] = [MOST_REQUESTS, Promise.resolve()];
  const inTurn =
    <Args extends unknown[], Answer>(request: (...args: Args) => Promise<Answer>) =>
    (...args: Args): Promise<Answer> => {
      if (left-- <= 0)
        return Promise.reject(new Error(`Its evidence takes more than ${MOST_REQUESTS} requests to check.`));
      const answer = last.then(() => request(...args));
      last = answer.catch(() => undefined);
      return answer;
    };
  return {
    send: inTurn(rpc.send.bind(rpc)),
    head: inTurn(rpc.head.bind(rpc)),
    block: inTurn(rpc.block.bind(rpc)),
    call: inTurn(rpc.call.bind(rpc)),
  };
}
