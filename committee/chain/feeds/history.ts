import type { Hex } from "../../lib/hex.ts";
import { MarketError } from "../chain-reader.ts";
import { hourFrom } from "./closes.ts";
import type { FeedRound, ReadRounds } from "./feed.ts";

/** What is kept of a feed: the round in force at each full hour, and the newest one. */
export interface FeedHistory {
  readonly feed: Hex;
  readonly decimals: number;
  /** Oldest first, ids and times ascending. */
  readonly rounds: readonly FeedRound[];
}

/** The times whose prices are wanted: full hours, and the snapshot's own; unix seconds. */
interface HistoryWindow {
  readonly firstHour: bigint;
  readonly now: bigint;
}

/** A Chainlink proxy's round id is `phase << 64 | round`: each phase is an aggregator, and numbers its rounds from 1. */
const PHASE_SHIFT = 64n;
/** More new aggregators than a feed ever had within the longest history. */
const MOST_PHASES = 16n;
/** No phase has so many rounds: aggregators number them with 32 bits. */
const MOST_ROUNDS = 1n << 33n;

const phaseOf = ({ id }: FeedRound) => id >> PHASE_SHIFT;

/** Reads a feed's history up to its newest round. Throws FEED_UNUSABLE for a feed that keeps no rounds. */
export async function readHistory(
  { feed, decimals }: Pick<FeedHistory, "feed" | "decimals">,
  newest: FeedRound | null,
  window: HistoryWindow,
  read: ReadRounds,
): Promise<FeedHistory> {
  if (newest === null) return { feed, decimals, rounds: [] };
  await assertKeepsRounds(feed, newest, read);
  return { feed, decimals, rounds: await readRounds(newest, window, read) };
}

/**
 * The rounds in force in a window, of a feed with this newest one. Of two phases the later is in force from its first
 * round on, as in the ledger, though the proxy may have turned to it later.
 */
export async function readRounds(
  newest: FeedRound,
  window: HistoryWindow,
  read: ReadRounds,
): Promise<readonly FeedRound[]> {
  let rounds: readonly FeedRound[] = [];
  const last = phaseOf(newest);
  for (let phase = last; phase >= 0n && phase > last - MOST_PHASES; phase--) {
    const turn = rounds[0]?.updatedAt;
    if (turn !== undefined && turn <= window.firstHour) break;
    const first = (phase << PHASE_SHIFT) + 1n;
    const span = { first, end: phase === last ? newest.id + 1n : await endOfPhase(first, read) };
    const known = phase === last ? [...(await stepsBack(newest, first, window, read)), newest] : [];
    const found = await searchRounds(span, known, wantedIn(window, turn), read);
    rounds = [...found.filter(({ updatedAt }) => turn === undefined || updatedAt < turn), ...rounds];
  }
  return keepHourly(rounds, window);
}

/** One moment is most often a recent one: steps that double from the newest round close in on it with few readings. */
async function stepsBack(
  newest: FeedRound,
  first: bigint,
  { firstHour, now }: HistoryWindow,
  read: ReadRounds,
): Promise<readonly FeedRound[]> {
  const ids: bigint[] = [];
  for (let back = 1n; firstHour === now && newest.id - back >= first; back *= 2n)
    ids.unshift(newest.id - back);
  const rounds = ids.length === 0 ? [] : await read(ids);
  return ids.flatMap((id, index) => toProbe(id, rounds[index] ?? null).round ?? []);
}

/**
 * Refuses an adapter that speaks AggregatorV3 and keeps no rounds. It could be read at past blocks, but only by members
 * with an archive endpoint, and the ledger could never settle an event on it: both need the feed's own rounds.
 */
async function assertKeepsRounds(feed: Hex, { id, updatedAt }: FeedRound, read: ReadRounds): Promise<void> {
  const inPhase = BigInt.asUintN(64, id);
  const first = id - inPhase + 1n;
  // A proxy whose aggregator has just begun: its phase stands above the round.
  if (inPhase === 1n && id !== 1n) return;
  const [next, ...past] = await read([id + 1n, id > 0n ? id - 1n : 0n, first]);
  if (next?.updatedAt === updatedAt) throw unusable(feed, "answers every round id with its present price");
  if (past.every((round) => round === null || round.updatedAt === updatedAt)) {
    throw unusable(feed, "has no round but its newest");
  }
}

function unusable(feed: Hex, why: string): MarketError {
  return new MarketError(
    "FEED_UNUSABLE",
    `The feed ${feed} keeps no history: it ${why}. Name a feed of the same asset that keeps its rounds, as Chainlink's do, in "feeds.panel" or "feeds.markets".`,
    { feed },
  );
}

/** The same history up to a newer round; what was read before is not read again, unless a new phase began. */
export async function extendHistory(
  history: FeedHistory,
  newest: FeedRound | null,
  window: HistoryWindow,
  read: ReadRounds,
): Promise<FeedHistory> {
  const last = history.rounds.at(-1);
  if (newest === null) return history;
  if (last === undefined || phaseOf(last) !== phaseOf(newest) || isRewritten(last, newest)) {
    return readHistory(history, newest, window, read);
  }
  const isAllInWindow = (history.rounds[1]?.updatedAt ?? NEVER) > window.firstHour;
  if (newest.id === last.id && isAllInWindow) return history;
  const span: IdSpan = { first: last.id + 1n, end: newest.id + 1n };
  const wanted = wantedIn(window, undefined);
  const added = await searchRounds(
    span,
    newest.id === last.id ? [] : [newest],
    (from, before) => wanted(from > last.updatedAt ? from : last.updatedAt, before),
    read,
  );
  const first = history.rounds.findIndex(
    (_, at, all) => (all[at + 1]?.updatedAt ?? NEVER) > window.firstHour,
  );
  return { ...history, rounds: history.rounds.slice(first, -1).concat(keepHourly([last, ...added], window)) };
}

/** A round that changed, or went back, was not written by an aggregator that keeps its rounds. */
function isRewritten(last: FeedRound, newest: FeedRound): boolean {
  return newest.id < last.id || (newest.id === last.id && newest.updatedAt !== last.updatedAt);
}

/** The window's times before `turn`, from which on a later phase is in force. */
function wantedIn({ firstHour, now }: HistoryWindow, turn: bigint | undefined): WantedTime {
  return (from, before) => {
    const end = turn !== undefined && turn < before ? turn : before;
    const hour = from > firstHour ? hourFrom(from) : firstHour;
    if (hour <= now && hour < end) return hour;
    return from <= now && now < end ? now : null;
  };
}

/** The id behind the last round of a phase that is over: where no later one of those asked for answers. */
async function endOfPhase(first: bigint, read: ReadRounds): Promise<bigint> {
  let [known, missing] = [first - 1n, first + MOST_ROUNDS];
  let ids: readonly bigint[] = Array.from({ length: 33 }, (_, power) => first - 1n + (1n << BigInt(power)));
  while (missing - known > 1n) {
    const rounds = await read(ids);
    const last = rounds.findLastIndex((round) => round !== null);
    missing = ids[last + 1] ?? missing;
    known = ids[last] ?? known;
    ids = evenly({ first: known + 1n, size: missing - known - 1n }, 100n);
  }
  return missing;
}

/** Without rounds that stood at no full hour of the window, are of the future, or go back in time. */
function keepHourly(rounds: readonly FeedRound[], { firstHour, now }: HistoryWindow): readonly FeedRound[] {
  const ascending: FeedRound[] = [];
  for (const round of rounds) {
    if (round.updatedAt <= now && round.updatedAt >= (ascending.at(-1)?.updatedAt ?? 0n))
      ascending.push(round);
  }
  return ascending.filter(({ updatedAt }, index) => {
    const next = ascending[index + 1]?.updatedAt;
    if (next === undefined) return true;
    return next > firstHour && hourFrom(updatedAt) < next;
  });
}

/** Ids from `first` up to `end`, which is not one of them. */
interface IdSpan {
  readonly first: bigint;
  readonly end: bigint;
}

/** The first time that is asked for, from one time on and before another; null when the rounds between do not matter. */
type WantedTime = (from: bigint, before: bigint) => bigint | null;

/** An id that was read; its round is null where there is none, or one without a price. */
interface Probe {
  readonly id: bigint;
  readonly round: FeedRound | null;
}

/** Unread ids, the times of the nearest rounds on either side, and the first time between them that is asked for. */
interface Gap {
  readonly first: bigint;
  readonly size: bigint;
  readonly since: bigint;
  readonly until: bigint;
  readonly wanted: bigint;
}

const LONG_AGO = -1n;
const NEVER = 1n << 256n;

/** A step asks for so many rounds at least, if there are: they fit one request. */
const STEP = 300n;

/**
 * A feed may have dropped or skipped millions of rounds. Where so many in a row were asked for in vain, what lies between
 * two of them is not read, unless it is this little.
 */
const MISSING_IN_A_ROW = 4;
const SHORT_GAP = 100n;

/**
 * Finds the rounds in force at every time asked for, and returns them among others that were read on the way, oldest
 * first. A feed's times ascend with its ids, so that a few readings stand for all: a round every 25 seconds takes some
 * 20 requests for 1,100 hours. Rounds that are missing or have no price are stepped over.
 */
async function searchRounds(
  span: IdSpan,
  known: readonly FeedRound[],
  wanted: WantedTime,
  read: ReadRounds,
): Promise<readonly FeedRound[]> {
  let probes = known.map((round) => toProbe(round.id, round));
  for (let step = 0; ; step++) {
    const gaps = gapsOf(span, probes, wanted);
    if (gaps.length === 0) return probes.flatMap(({ round }) => round ?? []);
    const share = STEP / BigInt(gaps.length);
    const ids = gaps.flatMap((gap) => (share > 1n ? evenly(gap, share) : guess(gap, step)));
    const rounds = await read(ids);
    const found = ids.map((id, index) => toProbe(id, rounds[index] ?? null));
    probes = [...probes, ...found].sort((a, b) => (a.id < b.id ? -1 : 1));
  }
}

function toProbe(id: bigint, round: FeedRound | null): Probe {
  return { id, round: round !== null && round.answer > 0n ? { ...round, id } : null };
}

function gapsOf({ first, end }: IdSpan, probes: readonly Probe[], wanted: WantedTime): readonly Gap[] {
  const gaps: Gap[] = [];
  let since = LONG_AGO;
  /** The nearest round before, and the ids behind it that have none. */
  let edges = [first - 1n];
  for (const { id, round } of [...probes, { id: end, round: { updatedAt: NEVER } }]) {
    edges.push(id);
    if (round === null) continue;
    const until = round.updatedAt;
    const time = wanted(since, until);
    edges.slice(1).forEach((next, index) => {
      const before = edges[index] ?? 0n;
      const size = next - before - 1n;
      const isAmongMissing = index > 0 && next !== id && edges.length - 2 >= MISSING_IN_A_ROW;
      if (time === null || size === 0n || (isAmongMissing && size > SHORT_GAP)) return;
      gaps.push({ first: before + 1n, size, since, until, wanted: time });
    });
    [since, edges] = [until, [id]];
  }
  return gaps;
}

/** So many ids of a gap, evenly spread, or all where it has no more. */
function evenly({ first, size }: Pick<Gap, "first" | "size">, count: bigint): readonly bigint[] {
  const parts = size < count ? size : count;
  return Array.from(
    { length: Number(parts) },
    (_, part) => first + ((2n * BigInt(part) + 1n) * size) / (2n * parts),
  );
}

/** Where the round would be if all came equally often; the middle in every other step, so that the search ends soon. */
function guess({ first, size, since, until, wanted }: Gap, step: number): bigint {
  if (step % 2 === 0 || since === LONG_AGO || until === NEVER) return first + size / 2n;
  return first + ((wanted - since) * (size - 1n)) / (until - since);
}
