import { ledgerAbi } from "../../lib/abi.ts";
import { KeepingError, messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { decodeRound, latestRoundCall, roundsOf } from "../../chain/feeds/feed.ts";
import type { FeedRound, ReadRounds } from "../../chain/feeds/feed.ts";
import { readRounds } from "../../chain/feeds/history.ts";
import { readMany } from "../../chain/views.ts";
import { isOpen } from "./ledger.ts";
import type { MarketWindow, RoundWindows } from "./ledger.ts";
import { shortId } from "./types.ts";
import type { Look } from "./ledger.ts";
import type { KeepingCall } from "./types.ts";

/** Which round a window begins with, and the feed's newest, so that the way between them can be measured. */
interface RoundInForce {
  readonly id: bigint;
  readonly latest: bigint;
}

/**
 * The round that was in force at a time: the last one at or before it, in the newest phase that had begun by then. The
 * ledger refuses any other start. Rejects with NO_ROUND_IN_FORCE.
 */
export async function roundInForce(feed: Hex, observedAt: bigint, at: PinnedReader): Promise<RoundInForce> {
  const [answer = null] = await readMany([latestRoundCall(feed)], at);
  const newest = decodeRound(answer);
  const window = { firstHour: observedAt, now: observedAt };
  // A history steps over rounds without a price; for the ledger they are rounds, whose window is void.
  const read: ReadRounds = async (ids) =>
    (await roundsOf(feed, at)(ids)).map((round) => round && priced(round));
  const [found] = newest === null ? [] : await readRounds(priced(newest), window, read);
  if (newest !== null && found !== undefined) return { id: found.id, latest: newest.id };
  throw new KeepingError(
    "NO_ROUND_IN_FORCE",
    `The feed ${feed} has no round at or before ${observedAt}: its window cannot be settled.`,
  );
}

const priced = (round: FeedRound): FeedRound => ({ ...round, answer: 1n });

const SETTLE_GAS = 90_000n;
const GAS_PER_FEED_ROUND = 12_000n;

/** A walk for every window that is over and open, each in pieces of at most `maxFeedRounds`. */
export async function settleCalls(due: readonly RoundWindows[], look: Look): Promise<readonly KeepingCall[]> {
  const { deps, at } = look;
  const { maxFeedRounds, contracts, log } = deps;
  const starts = new Map<string, Promise<RoundInForce>>();

  const planWalk = async (
    { marketsDigest, observedAt, round }: RoundWindows["kept"],
    { market }: MarketWindow,
  ) => {
    const about = { round: round.toString(), market: shortId(market.id) };
    const key = `${market.feed} ${observedAt}`;
    const search = starts.get(key) ?? roundInForce(market.feed, observedAt, at);
    starts.set(key, search);

    try {
      const start = await search;
      const { data } = ledgerAbi
        .at(contracts.ledger)
        .settle(marketsDigest, market.id, observedAt, start.id, maxFeedRounds);
      const gas = SETTLE_GAS + GAS_PER_FEED_ROUND * roundsToWalk(start, maxFeedRounds);
      return [{ job: "settle", target: contracts.ledger, data, gas, about } as const];
    } catch (error) {
      if (!(error instanceof KeepingError)) throw error;

      log.warn(
        { event: "keeping.unsettled", ...about, reason: messageOf(error) },
        "A window cannot be settled.",
      );
      return [];
    }
  };

  // The searches run side by side, so that they share their requests.
  const walks = due.flatMap(({ kept, windows }) =>
    windows.filter((window) => isOpen(window, look)).map((window) => planWalk(kept, window)),
  );
  return (await Promise.all(walks)).flat();
}

/** At most from the start to the feed's newest round; across a turn of the proxy nobody can say. */
function roundsToWalk({ id, latest }: RoundInForce, most: number): bigint {
  const isOfOnePhase = latest >> 64n === id >> 64n;
  return isOfOnePhase && latest - id < BigInt(most) ? latest - id + 1n : BigInt(most);
}
