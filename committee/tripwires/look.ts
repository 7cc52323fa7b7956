import type { Hex } from "../lib/hex.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import { ask } from "./gauge.ts";
import type { Answers, FeedGauge, Gauge } from "./gauge.ts";
import type { Survey, Watched } from "./survey.ts";

/** What a feed said, and how many seconds before the block. */
interface Said {
  readonly source: Hex;
  readonly value: number;
  readonly age: number;
}

/** What an exchange pool paid, and what it held, both in USD at the lending pool's prices. */
interface Paid {
  readonly source: Hex;
  readonly paidIn: Hex;
  readonly ratio: number;
  readonly price: number;
  readonly holdsUsd: number;
}

/** All that a block says of one asset, before anybody decides what counts. NaN is unknown. */
export interface Figures {
  readonly price: number;
  readonly feeds: readonly Said[];
  readonly reference: Said | undefined;
  readonly quotes: readonly Paid[];
  readonly supply: number;
  readonly backing: Omit<Said, "source">;
  readonly escrow: number;
}

export interface Look {
  /** Whether the sequencer is down, has just come back, or does not say: feeds may be behind then. */
  readonly isSettling: boolean;
  readonly figures: ReadonlyMap<Hex, Figures>;
}

/** Reads every asset of a pool at one block. */
export async function look(survey: Survey, { timestamp }: Block, at: PinnedReader): Promise<Look> {
  const { assets, sequencer, plan } = survey;
  const [answers, now] = [await ask(survey.requests, at), Number(timestamp)];
  const prices = new Map(assets.map(({ asset, price }) => [asset, price.read(answers) || NaN]));
  const figures = new Map(assets.map((one) => [one.asset, figuresOf(one, prices, answers, now)]));
  if (sequencer === undefined) return { isSettling: false, figures };
  const [isUp, since] = [answers(sequencer, 1) === 0, answers(sequencer, 2)];
  return { isSettling: !(isUp && since > 0 && now - since > (plan.sequencer?.graceSeconds ?? 0)), figures };
}

function figuresOf(
  watched: Watched,
  prices: ReadonlyMap<Hex, number>,
  answers: Answers,
  now: number,
): Figures {
  const price = prices.get(watched.asset) ?? NaN;
  const valueOf = (gauge: Gauge | undefined) => gauge?.read(answers) ?? NaN;
  const ageOf = (gauge: Gauge | FeedGauge | undefined) =>
    gauge !== undefined && "updatedAt" in gauge ? now - gauge.updatedAt(answers) : 0;
  const said = (feed: FeedGauge): Said => ({
    source: feed.source,
    value: valueOf(feed) || NaN,
    age: ageOf(feed),
  });
  return {
    price,
    feeds: watched.feeds.map(said),
    reference: watched.reference && said(watched.reference),
    quotes: watched.quotes.map(({ source, paidIn, ratio: gauge, holds: [own, other] }) => {
      const [ratio, paidPrice] = [valueOf(gauge) || NaN, prices.get(paidIn) ?? NaN];
      const holdsUsd = (valueOf(own) * price || 0) + (valueOf(other) * paidPrice || 0);
      return { source, paidIn, ratio, price: ratio * paidPrice, holdsUsd };
    }),
    supply: valueOf(watched.supply),
    backing: { value: valueOf(watched.backing), age: ageOf(watched.backing) },
    escrow: valueOf(watched.escrow),
  };
}
