import type { Clock } from "../lib/clock.ts";
import { createPulse, sleepUnlessAborted, withDeadline } from "../lib/clock.ts";
import { messageOf } from "../lib/errors.ts";
import type { Logger } from "../lib/logger.ts";
import type { Block } from "./chain-reader.ts";
import type { Endpoint } from "./endpoint.ts";
import type { Rpc } from "./rpc.ts";
import { COMPARE_MS } from "./standings.ts";
import type { Pace } from "./pace.ts";

interface HeadDeps {
  readonly rpc: Rpc;
  readonly endpoints: readonly Endpoint[];
  readonly pollMs: number;
  readonly clock: Clock;
  readonly log: Logger;
  /** Told whenever an endpoint answered, with or without a new block. */
  readonly onPoll: () => void;
}

/** While new blocks are pushed, the head is still asked for now and then, in case the pushing stops. */
const SLOW_POLLS = 20;

/** A `pollMs` below this says that requests cost nothing, as on a local chain. */
const LEAST_PACED_POLL_MS = 250;
const LONGEST_GAP_MS = 2_000;
/** So many heads in a row are followed at once, so that a chain of uneven blocks is not held up. */
const BURST = 3;
/** After so many heads, the subscriptions are dropped if blocks were skipped before more than this share of them. */
const JUDGED_HEADS = 12;
const MOST_SKIPPING = 3 / 4;

/** The time that is left between two heads on average, on a chain that is faster than that. */
export const findHeadGapMs = (pollMs: number): number =>
  pollMs < LEAST_PACED_POLL_MS ? 0 : Math.min(2 * pollMs, LONGEST_GAP_MS);

/**
 * Yields the newest block each time that it has changed, until the signal fires. An error is waited out. On a fast chain
 * blocks are skipped, but never the last one.
 */
export async function* followHeads(deps: HeadDeps, signal: AbortSignal): AsyncGenerator<Block> {
  const { endpoints, pollMs, clock } = deps;
  const pushes = createPulse<true>();
  let pushCount = 0;
  const wake = (): void => {
    pushCount += 1;
    pushes.fire(true);
  };
  for (const endpoint of endpoints) endpoint.onHead(wake);
  const comparing = endpoints.length > 1 ? keepComparing(deps, wake, signal) : null;
  const gapMs = findHeadGapMs(pollMs);
  const noteFollowed = createSkipCounter(endpoints);
  /** When the heads so far would have been through, had each taken its gap. */
  let pacedUntil = -Infinity;
  let hash = "";
  // A subscription may end without a word: pushing is relied upon only while it does push.
  let isTold = false;
  while (!signal.aborted) {
    const countBefore = pushCount;
    const head = await readHead(deps, signal);
    const isNew = head !== null && head.hash !== hash;
    if (isNew) {
      hash = head.hash;
      if (gapMs > 0) noteFollowed(head);
      pacedUntil = Math.max(pacedUntil, clock.now()) + gapMs;
      yield head;

      const pauseMs = pacedUntil - (BURST - 1) * gapMs - clock.now();
      if (gapMs > 0 && pauseMs > 0) await sleepUnlessAborted(clock, pauseMs, signal);
    }
    isTold &&= endpoints.some((endpoint) => endpoint.pushes);
    // Where nobody tells of it, another block may have come while this one was seen to.
    if (isNew && !isTold) continue;
    const waitMs: number = isTold ? pollMs * SLOW_POLLS : pollMs;
    isTold =
      pushCount > countBefore ||
      (await withDeadline(clock, waitMs, signal, (until) => pushes.next(until))) !== null;
  }
  await comparing;
}

/** Yields the newest block after each of the pace's pauses, also if it is the same. It subscribes to nothing. */
export async function* pollHeads(deps: HeadDeps, pace: Pace, signal: AbortSignal): AsyncGenerator<Block> {
  do {
    await deps.rpc.compareHeads(signal).catch(() => false);
    const head = await readHead(deps, signal);

    if (head === null) pace.hurry();
    else yield head;
  } while (await pace.pause(signal));
}

async function readHead({ rpc, log, onPoll }: HeadDeps, signal: AbortSignal): Promise<Block | null> {
  try {
    const head = await rpc.head(signal);
    onPoll();
    return head;
  } catch (error) {
    if (!signal.aborted) log.debug({ event: "head.missed", reason: messageOf(error) }, "No head.");
    return null;
  }
}

/** Providers bill every pushed block. A node that mostly skips blocks finds a new one whenever it asks, and needs no pushes. */
function createSkipCounter(endpoints: readonly Endpoint[]): (head: Block) => void {
  let last: bigint | null = null;
  let steps: bigint[] = [];

  return ({ number }) => {
    if (last !== null) steps.push(number - last);
    last = number;
    if (steps.length < JUDGED_HEADS) return;

    const skipping = steps.filter((step) => step > 1n).length / steps.length;
    for (const endpoint of endpoints) endpoint.wantPushes?.(skipping <= MOST_SKIPPING);
    steps = [];
  };
}

/** Compares the endpoints' heads until the signal fires, and calls back when their order has changed. Never rejects. */
export async function keepComparing(
  { rpc, clock }: Pick<HeadDeps, "rpc" | "clock">,
  onChange: () => void,
  signal: AbortSignal,
  everyMs = COMPARE_MS,
): Promise<void> {
  while (await sleepUnlessAborted(clock, everyMs, signal)) {
    if (await rpc.compareHeads(signal).catch(() => false)) onChange();
  }
}
