import { createHash } from "node:crypto";
import type { Hex } from "../../lib/hex.ts";
import type { FeedRound } from "./feed.ts";

export const HOUR = 3_600n;

/** The last full hour at or before a time, unix seconds. */
export function hourOf(timestamp: bigint): bigint {
  return timestamp - (timestamp % HOUR);
}

/** The first full hour at or after a time, unix seconds. */
export function hourFrom(timestamp: bigint): bigint {
  return hourOf(timestamp + HOUR - 1n);
}

/**
 * Hourly prices of one feed, `count` hours ending with `lastHour`: the answer of the last round with
 * `updatedAt <= hour`, null where there is none or a stale one. No price is stale up to `staleAfterSeconds`; beyond,
 * what the feed's own rounds say decides, unless `ownStaleAfterSeconds` does.
 */
export function hourlyCloses(
  rounds: readonly FeedRound[],
  lastHour: bigint,
  count: number,
  staleAfterSeconds: bigint,
  ownStaleAfterSeconds?: bigint,
): readonly (bigint | null)[] {
  const staleAfter = ownStaleAfterSeconds ?? learnStaleAfter(rounds, lastHour, staleAfterSeconds);
  const closes: (bigint | null)[] = [];
  let index = -1;
  let hour = lastHour - BigInt(count - 1) * HOUR;
  for (; hour <= lastHour; hour += HOUR) {
    while ((rounds[index + 1]?.updatedAt ?? hour + 1n) <= hour) index += 1;
    const round = rounds[index];
    closes.push(round !== undefined && hour - round.updatedAt <= staleAfter ? round.answer : null);
  }
  return closes;
}

/** Hours of a feed's past that say how long it is silent as a rule: 45 days, whatever else a node keeps. */
export const LEARNED_HOURS = 1_080n;

/** Two longer silences are taken for outages. */
const USUAL = 3;

/**
 * After how many seconds a feed's price is stale: one and a half times the longest silence that the feed kept at least
 * three times in 45 days, and never less than `least`. A feed that speaks every day is so given 36 hours, one that
 * speaks every hour `least`. Silences are counted up to the last full hour in them, and the one that lasts is not: the
 * result depends on the rounds in force at full hours alone, and a dead feed does not excuse itself.
 */
export function learnStaleAfter(rounds: readonly FeedRound[], lastHour: bigint, least: bigint): bigint {
  const since = lastHour - LEARNED_HOURS * HOUR;
  // A shorter silence cannot raise the result above `least`.
  const shortest = (least * 2n) / 3n;
  const silences: bigint[] = [];
  for (const [index, { updatedAt }] of rounds.entries()) {
    const next = rounds[index + 1]?.updatedAt;
    if (next === undefined || next - updatedAt <= shortest || next > lastHour || next <= since) continue;
    const last = hourOf(next - 1n);
    if (last >= hourFrom(updatedAt)) silences.push(last - updatedAt);
  }
  const usual = silences.sort((a, b) => (a > b ? -1 : 1))[USUAL - 1] ?? 0n;
  const learned = (usual * 3n) / 2n;
  return learned > least ? learned : least;
}

type Closes = readonly (bigint | null)[];

/** The window of the hour before, where a window is that one moved on by an hour. */
const earlier = new WeakMap<Closes, Closes>();

/** Lets `rolling` go on from the window `before`, if the two agree. */
export function noteSuccession(before: Closes, closes: Closes): void {
  earlier.delete(before);
  if (closes.length > 1 && continues(before, closes, 1)) earlier.set(closes, before);
}

/** Computes something of a window once. Where it is known of the hour before, `next` drops the oldest close and adds the newest. */
function rolling<Value>(whole: (closes: Closes) => Value, next: (before: Value, newest: Value) => Value) {
  const known = new WeakMap<Closes, Value>();
  return (closes: Closes): Value => {
    const before = known.get(earlier.get(closes) ?? []);
    const value =
      known.get(closes) ?? (before === undefined ? whole(closes) : next(before, whole(closes.slice(-1))));
    known.set(closes, value);
    return value;
  };
}

const nextText = (before: string, newest: string): string =>
  `${before.slice(before.indexOf(",") + 1)},${newest}`;

/** Decimal texts joined by commas, nothing between two commas for a missing one. */
const textOfCloses = rolling((closes) => closes.join(), nextText);

/** What stands between the brackets of their JSON: decimal strings and nulls. */
export const jsonOfCloses = rolling(
  (closes) => closes.map((close) => (close === null ? "null" : `"${close}"`)).join(),
  nextText,
);

export const numbersOfCloses = rolling(
  (closes) => closes.map((close) => (close === null ? null : Number(close))),
  (before, newest) => before.slice(1).concat(newest),
);

/** Whether two windows of one length, so many hours apart, have the same prices in the hours that they share. */
export function continues(before: Closes, after: Closes, hours: number): boolean {
  if (before.length !== after.length) return false;
  for (let at = hours; at < before.length; at++) if (before[at] !== after[at - hours]) return false;
  return true;
}

/** sha256 of their text. */
export function hashCloses(closes: readonly (bigint | null)[]): Hex {
  return `0x${createHash("sha256").update(textOfCloses(closes)).digest("hex")}`;
}

/** The one conversion of a feed's answer to a price in its quote currency. */
export function toPrice(answer: bigint, decimals: number): number {
  return Number(answer) / 10 ** decimals;
}
