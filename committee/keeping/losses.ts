import { feedAbi, lossFeedAbi } from "../lib/abi.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Market } from "../market/roster.ts";
import { readOptionalViews, view } from "../market/views.ts";
import { isWholePool } from "./ledger.ts";
import type { LedgerState, Look } from "./ledger.ts";
import { shortId } from "./types.ts";
import type { KeepingCall } from "./types.ts";

/** A LossFeed that settles a market. */
type LossFeed = Awaited<ReturnType<typeof readLossFeeds>>[number];

/** Of the whole pools among the markets, those whose reference feed counts the losses of this very pool. */
export async function readLossFeeds(markets: readonly Market[], { head, at }: Pick<Look, "head" | "at">) {
  const read = async ({ id: market, referenceFeed: address, target }: Market) => {
    const newest = view(feedAbi, address, "latestRoundData");
    const asked = [view(lossFeedAbi, address, "pool"), newest, view(lossFeedAbi, address, "parts")];
    type Answers = readonly [pool: string | null, last: Round, parts: bigint | null];
    const [pool, last, parts] = (await readOptionalViews(asked, at)) as unknown as Answers;
    if (pool === null || lowerHex(pool) !== target || last === null || parts === null) return [];
    // A call sees what those before it in the request have written, and the chain keeps nothing of it.
    const trial = [view(lossFeedAbi, address, "record"), newest];
    const [, next] = (await readOptionalViews(trial, at)) as unknown as readonly [unknown, Round];
    return {
      address,
      market,
      /** Reserves, collaterals or markets, each of which a recording reads. */
      parts,
      /** Seconds since its last round. */
      age: head.timestamp - last[3],
      /** Whether a recording would lower it by more than a basis point: no event's threshold is less. */
      falls: next !== null && (last[1] - next[1]) * 10_000n > last[1],
    };
  };
  return (await Promise.all(markets.filter(isWholePool).map(read))).flat();
}

/** What `latestRoundData` answers: id, answer, startedAt, updatedAt, answeredInRound. */
type Round = readonly [bigint, bigint, bigint, bigint, bigint] | null;

/** Of the turns, one a round, the one that is closest to half of the gap limit: the other half is for turns that fail. */
const isOld = (age: bigint, { gapLimit, roundLength }: LedgerState): boolean =>
  2n * age + roundLength > gapLimit;

/** Whether the turn in which the feed grew old has passed without a recording. */
export const isOverdue = ({ age }: LossFeed, state: LedgerState): boolean =>
  isOld(age - state.roundLength, state);

const RECORD_GAS = 300_000n;
const GAS_PER_PART = 150_000n;

/** A recording for each feed that has grown old, or whose pool has lost something since. */
export const lossCalls = (feeds: readonly LossFeed[], state: LedgerState): readonly KeepingCall[] =>
  feeds
    .filter(({ age, falls }) => falls || isOld(age, state))
    .map(({ address, market, parts }) => ({
      job: "record-losses",
      target: address,
      data: lossFeedAbi.encodeFunctionData("record") as Hex,
      gas: RECORD_GAS + GAS_PER_PART * parts,
      about: { market: shortId(market) },
    }));
