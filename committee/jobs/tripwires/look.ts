import type { Hex } from "../../lib/hex.ts";
import { MarketError } from "../../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { askAround } from "./ask-around.ts";
import type { NewsByAsset } from "./bounds.ts";
import type { Quote, Side } from "./exchanges.ts";
import { isRefusal, numberOf } from "../../pool/gauge.ts";
import type { Answers, FeedGauge, Gauge } from "../../pool/gauge.ts";
import type { MarketShares } from "./rules.ts";
import { agree, AGREEING } from "./sources.ts";
import type { Said } from "./sources.ts";
import { saleUsdOf } from "./survey.ts";
import type { Survey, Watched } from "./survey.ts";

/** All that a block says of one asset, before anybody decides what counts. NaN is unknown. */
export interface Figures {
  readonly price: number;
  /** That price without its bound, while the bound acts. */
  readonly rawPrice?: number;
  readonly sources: readonly Said[];
  readonly supply: number;
  readonly backing: { readonly value: number; readonly age: number };
  readonly escrow: number;
  readonly cash: number;
  readonly markets: readonly (MarketShares & { readonly market: Hex })[];
}

export interface Look {
  readonly block: Block;
  /** Whether the sequencer is down, has just come back, or does not say: feeds may be behind then. */
  readonly isSettling: boolean;
  readonly figures: ReadonlyMap<Hex, Figures>;
  readonly bounds: NewsByAsset;
  /** Whether a call has failed that the survey found to work. */
  readonly hasNewFailure: boolean;
}

/** Whether an exchange pool's positions are worth reading. */
export type Matters = (asset: Hex, source: Hex) => boolean;

/** Reads every asset of a pool at one block. That is one request, unless an exchange pool is thin at its price or sources disagree. */
export async function look(
  survey: Survey,
  block: Block,
  at: PinnedReader,
  matters: Matters = () => true,
): Promise<Look> {
  const { assets, sequencer, plan } = survey;
  const { answers, failed } = await askAround(survey.requests, at);
  const now = Number(block.timestamp);
  const prices = new Map(assets.map(({ asset, price }) => [asset, price.read(answers) || NaN]));
  const figuresOf = async (watched: Watched): Promise<[Hex, Figures]> => {
    const { asset, quotes } = watched;
    const read = readOwn(watched, answers, now);
    const marketOf = (quote: Quote): Market => {
      const paidPrice = prices.get(quote.paidIn) ?? NaN;
      return { price: read.price, paidPrice, saleUsd: saleUsdOf(plan, asset) };
    };
    const estimates = quotes.map((quote) => estimate(quote, marketOf(quote), answers));
    const isCalm = [...read.sources, ...estimates].every(
      ({ price, kind }) =>
        kind === "stand-in" || kind === "leader" || !(price > 0) || agree(price, read.price),
    );
    const exact = quotes.map(async (quote, i) => {
      const said = estimates[i] as Said;
      const isPlain = isCalm && agree(said.low, said.price) && said.high <= said.price / (1 - AGREEING);
      return isPlain || !matters(asset, said.source) ? said : walkedIfSound(said, quote, marketOf(quote), at);
    });
    return [asset, { ...read, sources: [...read.sources, ...(await Promise.all(exact))] }];
  };
  const figures = new Map(await Promise.all(assets.map(figuresOf)));
  const bounds = new Map(
    assets.flatMap(({ asset, bound }) => (bound ? [[asset, bound.read(answers, now)]] : [])),
  );
  const hasNewFailure = failed.size > 0;
  if (sequencer === undefined) return { block, isSettling: false, figures, bounds, hasNewFailure };
  const status = answers(sequencer);
  const [isUp, since] = [status?.answer === 0n, numberOf(status?.startedAt)];
  const isSettled = isUp && since > 0 && now - since > (plan.sequencer?.graceSeconds ?? 0);
  return { block, isSettling: !isSettled, figures, bounds, hasNewFailure };
}

/** All but the exchange pools. */
function readOwn(watched: Watched, answers: Answers, now: number): Figures {
  const { feeds, reference, leader, backing } = watched;
  const valueOf = (gauge: Gauge | undefined) => gauge?.read(answers) ?? NaN;
  const ageOf = (gauge: Gauge | FeedGauge | undefined) =>
    gauge !== undefined && "updatedAt" in gauge ? now - gauge.updatedAt(answers) : 0;
  const saidBy = (feed: FeedGauge, kind: Said["kind"]): Said => {
    const price = valueOf(feed) || NaN;
    return { source: feed.source, kind, price, low: price, high: price, age: ageOf(feed) };
  };
  const poolPrice = valueOf(watched.price) || NaN;
  const rawPrice = poolPrice * (watched.bound?.readRawRatio(answers) ?? NaN);

  return {
    price: poolPrice,
    ...(rawPrice > 0 && { rawPrice }),
    sources: [
      ...feeds.map((feed) => saidBy(feed, "feed")),
      ...(reference ? [saidBy(reference, "stand-in")] : []),
      ...(leader ? [saidBy(leader, "leader")] : []),
    ],
    supply: valueOf(watched.supply),
    backing: { value: valueOf(backing), age: ageOf(backing) },
    escrow: valueOf(watched.escrow),
    cash: valueOf(watched.cash),
    markets: (watched.shares ?? []).map(({ market, price, rate, supplied }) => ({
      market,
      price: valueOf(price),
      rate: valueOf(rate),
      supplied: valueOf(supplied),
    })),
  };
}

/** The lending pool's prices of both tokens of an exchange pool, and the sale that tries its liquidity. USD. */
type Market = Readonly<Record<"price" | "paidPrice" | "saleUsd", number>>;

function estimate({ source, paidIn, ratio, sides }: Quote, market: Market, answers: Answers): Said {
  const { price, paidPrice, saleUsd } = market;
  return {
    source,
    kind: "exchange",
    paidIn,
    age: 0,
    price: ratio.read(answers) * paidPrice || NaN,
    low: sides[0].after(answers, saleUsd / price) * paidPrice,
    high: paidPrice / sides[1].after(answers, saleUsd / paidPrice),
  };
}

/** A walk ends at this share of the exchange's price or the lending pool's, whichever is lower. */
const FARTHEST = 0.5;
/** A run can leave a pool's price far under its last liquidity, so a pool that seems empty is searched up to 512 times as high. */
const FURTHER = Array.from({ length: 8 }, (_, step) => FARTHEST ** (step + 2));

/** An exchange pool whose positions cannot be read has no known liquidity. Walks share requests, so one that fails is tried alone. */
async function walkedIfSound(said: Said, quote: Quote, market: Market, at: PinnedReader): Promise<Said> {
  for (const reader of [at, { ...at }]) {
    try {
      return await walked(said, quote, market, reader);
    } catch (error) {
      if (!isRefusal(error) && !(error instanceof MarketError)) throw error;
    }
  }

  return { ...said, low: 0, high: Infinity };
}

/** The liquidity at a price says little: a position of a few dollars, one tick wide, has as much as a deep pool. */
async function walked(said: Said, { sides }: Quote, market: Market, at: PinnedReader): Promise<Said> {
  const { price, paidPrice, saleUsd } = market;
  const [sell, buy] = [sides[0].walk, sides[1].walk];
  if (sell === undefined || buy === undefined || !(said.price * price > 0)) return said;
  const after = async (walk: NonNullable<Side["walk"]>, amount: number, now: number, own: number) =>
    (await walk(amount, now * (1 - AGREEING), at)) || walk(amount, FARTHEST * Math.min(now, own), at);
  const [bid, inverse] = await Promise.all([
    after(sell, saleUsd / price, said.price / paidPrice, price / paidPrice),
    after(buy, saleUsd / paidPrice, paidPrice / said.price, paidPrice / price),
  ]);
  if (bid > 0 || inverse > 0) return { ...said, low: bid * paidPrice, high: paidPrice / inverse };

  const start = paidPrice / Math.max(said.price, price);
  const inverses = await Promise.all(FURTHER.map((share) => buy(saleUsd / paidPrice, share * start, at)));

  return { ...said, low: 0, high: Infinity, farAsk: paidPrice / Math.max(...inverses) };
}
