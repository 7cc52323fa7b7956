// A pool may read an asset's feed through a PriceBound. This reads the feed behind it, and tells when the bound needs attention.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { aggregatorAbi } from "../../chain/feeds/feed.ts";
import { boundAbi, feedAbi } from "../../lib/abi.ts";
import type { Call } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { percent } from "../../lib/words.ts";
import { answerAt, unitOf } from "../../pool/gauge.ts";
import type { Answers } from "../../pool/gauge.ts";

const YEAR_SECONDS = 365 * 86_400;
/** A line is due once the rate has left it by this share, or a price without a rate is halfway to its ceiling. */
const MOST_DRIFT = 0.01;
const MOST_RISE = 0.025;
/** A witness with a long heartbeat is stale for most of each day, so only a longer silence says that it has stopped. */
const WITNESS_SECONDS = 95_040;
const SOURCE_SECONDS = 300;

/** By IPriceBound.Idle. */
const IDLENESS = [
  null,
  { words: "bounds nothing, because its base has failed or stopped", afterSeconds: SOURCE_SECONDS },
  { words: "has no floor, because its rate cannot be read", afterSeconds: SOURCE_SECONDS },
  { words: "has no floor, because its witness is not fresh", afterSeconds: WITNESS_SECONDS },
] as const;

export interface BoundNews {
  readonly rule: "bound-acts" | "bound-idle" | "bound-line";
  readonly sentence: string;
  /** It is told only once it has lasted so long. */
  readonly afterSeconds: number;
}

export interface WatchedBound {
  /** Reads the feed behind the bound, and none of the bound's other sources. */
  readonly feedCall: Call;
  readonly calls: readonly Call[];
  /** @param now Unix seconds. */
  readonly read: (answers: Answers, now: number) => readonly BoundNews[];
  /** The feed's price as a multiple of the bound's. NaN unless the bound acts. */
  readonly readRawRatio: (answers: Answers) => number;
}

/** Undefined where the source is no bound. */
export async function openBound(
  source: Hex | null,
  name: string,
  at: PinnedReader,
): Promise<WatchedBound | undefined> {
  const terms = source && (await answerAt(boundAbi.at(source).terms(), at));
  if (source === null || terms === null) return undefined;

  const round = feedAbi.at(terms.feed).latestRoundData();
  const [unit, hasRounds] = await Promise.all([unitOf(source, at), answerAt(round, at)]);
  const status = boundAbi.at(source).status();
  const subject = `The bound ${source} on the price of ${name}`;
  const show = (answer: bigint): string =>
    (Number(answer) / unit).toLocaleString("en", { maximumSignificantDigits: 6 });

  function read(answers: Answers, now: number): readonly BoundNews[] {
    const found = answers(status);
    if (found === null)
      return [{ rule: "bound-idle", sentence: `${subject} cannot be read.`, afterSeconds: SOURCE_SECONDS }];

    const { raw, answer } = found;
    const idleness = IDLENESS[Number(found.idle)];
    const whyDue =
      raw === answer && explainDue(found, now - Number(terms?.line.since), terms?.line.growthBps !== 0n);

    const news: readonly (BoundNews | false)[] = [
      raw !== answer && {
        rule: "bound-acts",
        sentence: `${subject} acts: the feed says ${show(raw)}, and the pool uses ${show(answer)}. Find out which is right.`,
        afterSeconds: 0,
      },
      !!idleness && {
        rule: "bound-idle",
        sentence: `${subject} ${idleness.words}.`,
        afterSeconds: idleness.afterSeconds,
      },
      whyDue !== false && {
        rule: "bound-line",
        sentence: `${subject} needs a new line, because ${whyDue}. Renew it in the parameters, and run deploy.`,
        afterSeconds: SOURCE_SECONDS,
      },
    ];

    return news.filter((one) => one !== false);
  }

  function readRawRatio(answers: Answers): number {
    const { raw = 0n, answer = 0n } = answers(status) ?? {};

    return raw === answer ? NaN : Number(raw) / Number(answer);
  }

  const feedCall = hasRounds ? round : aggregatorAbi.at(terms.feed).latestAnswer();

  return { feedCall, calls: [status], read, readRawRatio };
}

type Status = Readonly<Record<"answer" | "ceiling" | "rate" | "line", bigint>>;

function explainDue(
  { answer, ceiling, rate, line }: Status,
  ageSeconds: number,
  isGrowing: boolean,
): string | false {
  const drift = Number(rate) / Number(line) - 1;
  if (rate > 0n && Math.abs(drift) > MOST_DRIFT)
    return `the rate is ${percent(Math.round(10_000 * Math.abs(drift)))} ${drift > 0 ? "above" : "below"} it`;
  if (rate === 0n && ceiling > 0n && Number(answer) * (1 + MOST_RISE) > Number(ceiling))
    return "the price is near its ceiling";

  return isGrowing && ageSeconds > YEAR_SECONDS && "it is over a year old";
}

/** The news of each asset of a pool that has a bound. */
export type NewsByAsset = ReadonlyMap<Hex, readonly BoundNews[]>;
