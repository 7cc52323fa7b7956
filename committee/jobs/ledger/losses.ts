import { feedAbi, lossFeedAbi } from "../../lib/abi.ts";
import type { Market } from "../../chain/roster.ts";
import { readOptionalViews } from "../../chain/views.ts";
import { isWholePool } from "./ledger.ts";
import type { LedgerState, Look } from "./ledger.ts";
import { shortId } from "./types.ts";
import type { KeepingCall } from "./types.ts";

/** A LossFeed that settles a market. */
type LossFeed = Awaited<ReturnType<typeof readLossFeeds>>[number];

/** Of the whole pools among the markets, those whose reference feed counts the losses of this very pool. */
export async function readLossFeeds(markets: readonly Market[], { head, at }: Pick<Look, "head" | "at">) {
  const read = async ({ id: market, referenceFeed: address, target }: Market) => {
    const newest = feedAbi.at(address).latestRoundData();
    const asked = [lossFeedAbi.at(address).pool(), newest, lossFeedAbi.at(address).parts()] as const;
    const [pool, last, parts] = await readOptionalViews(asked, at);
    if (pool === null || pool !== target || last === null || parts === null) return [];
    // A call sees what those before it in the request have written, and the chain keeps nothing of it.
    const trial = [lossFeedAbi.at(address).record(), newest] as const;
    const [, next] = await readOptionalViews(trial, at);
    return {
      address,
      market,
      /** Reserves, collaterals or markets, each of which a recording reads. */
      parts,
      /** Seconds since its last round. */
      age: head.timestamp - last.updatedAt,
      /** Whether a recording would lower it by more than a basis point: no event's threshold is less. */
      falls: next !== null && (last.answer - next.answer) * 10_000n > last.answer,
    };
  };
  return (await Promise.all(markets.filter(isWholePool).map(read))).flat();
}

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
      data: lossFeedAbi.at(address).record().data,
      gas: RECORD_GAS + GAS_PER_PART * parts,
      about: { market: shortId(market) },
    }));
