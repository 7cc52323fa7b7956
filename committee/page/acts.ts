import { LogCursor } from "../chain/log-cursor.ts";
import { readStretches } from "../chain/logs.ts";
import type { RawLog } from "../chain/logs.ts";
import { actionOf } from "../jobs/hooks/actions.ts";
import type { HookAction } from "../jobs/hooks/actions.ts";
import { guardianAbi, stewardAbi } from "../lib/abi.ts";
import { messageOf } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Block } from "../chain/chain-reader.ts";
import { findSnapshotBlock } from "../chain/rounds.ts";
import type { NodeDeps } from "../node/parts.ts";
import type { ActState, MarketState, PageState } from "./types.ts";

const WEEK = 7n * 86_400n;
const MOST_ACTS = 200;
/** For the first reading, where endpoints give few blocks at a time. */
const LONGEST_MS = 600_000;
/** An answer waits no longer for the newest events. */
const PATIENCE_MS = 2_000;
/** A list that is further behind the chain is not called complete. */
const MOST_LAG_S = 600n;

interface Event {
  readonly by: HookAction["by"];
  readonly log: RawLog;
  readonly time: number;
}

type Acts = Pick<PageState, "acts" | "actsSince">;
type ActsDeps = Pick<NodeDeps, "rpc" | "log"> & {
  readonly config: Pick<NodeDeps["config"], "chain" | "hooks">;
};

/**
 * What steward and guardian did in the last week, by their events: whoever called them, and also before this node started.
 * A long reading goes on beside the answers.
 */
export function createActsReader({ rpc, config: { chain, hooks }, log }: ActsDeps) {
  const contracts = [
    { by: "steward", abi: stewardAbi, address: hooks?.steward },
    { by: "guardian", abi: guardianAbi, address: hooks?.guardian ?? chain.guardian },
  ] as const;
  let known: { readonly events: readonly Event[]; readonly from: bigint; readonly to: Block } | null = null;
  let reading: Promise<void> | null = null;
  let triedAt: Hex | null = null;

  const readEvents = async (from: bigint, to: bigint, signal: AbortSignal): Promise<Event[]> => {
    const found: Omit<Event, "time">[] = [];
    for (const { by, abi, address } of contracts) {
      if (address === undefined) continue;
      const topics: string[] = [];
      abi.forEachEvent(({ topicHash }) => topics.push(topicHash));
      for await (const { logs } of readStretches(rpc, { address, topics: [topics] }, from, to, signal))
        found.push(...logs.map((one) => ({ by, log: one })));
    }
    const times = new Map(known?.events.map(({ log: { blockHash }, time }) => [blockHash, time]));
    const events: Event[] = [];
    for (const event of found.sort(inOrderOfChain).slice(-MOST_ACTS)) {
      const { blockHash, blockNumber } = event.log;
      const time = times.get(blockHash) ?? Number((await rpc.block(BigInt(blockNumber), signal))?.timestamp);
      times.set(blockHash, time);
      if (!Number.isNaN(time)) events.push({ ...event, time });
    }
    return events;
  };

  const readOn = async (head: Block): Promise<void> => {
    const signal = AbortSignal.timeout(LONGEST_MS);
    const first = known?.from ?? (await findSnapshotBlock(rpc, head, head.timestamp - WEEK, signal)).number;
    const from = known === null ? first : LogCursor.after(known.to.number, first).next;
    const old = known?.events.filter((event) => BigInt(event.log.blockNumber) < from) ?? [];
    const events = [...old, ...(await readEvents(from, head.number, signal))].slice(-MOST_ACTS);
    known = { events, from: first, to: head };
  };

  return async (head: Block, markets: readonly MarketState[], roundLength: bigint): Promise<Acts> => {
    if (contracts.every(({ address }) => address === undefined)) return { acts: [] };
    if (reading === null && triedAt !== head.hash) {
      triedAt = head.hash;
      reading = readOn(head)
        .catch((error: unknown) => {
          log.warn({ event: "page.unread", reason: messageOf(error) }, "The page lacks what the hooks did.");
        })
        .finally(() => (reading = null));
      await Promise.race([reading, new Promise((resolve) => setTimeout(resolve, PATIENCE_MS).unref())]);
    }
    if (known === null) return { acts: [], actsSince: null };
    const since = Number(head.timestamp - WEEK);
    const events = known.events.filter(({ time }) => time >= since);
    const subjectOf = (marketId: Hex) => markets.find(({ id }) => id === marketId);
    const acts = events.flatMap(({ by, log: event, time }): ActState[] => {
      const action = actionOf(event, by, subjectOf);
      const round = Math.floor(time / Number(roundLength));
      return action === null ? [] : [{ ...action, round, time, txHash: lowerHex(event.transactionHash) }];
    });
    if (head.timestamp - known.to.timestamp > MOST_LAG_S) return { acts, actsSince: null };
    return { acts, actsSince: events.length < MOST_ACTS ? since : (events[0]?.time ?? since) };
  };
}

const inOrderOfChain = ({ log: a }: Pick<Event, "log">, { log: b }: Pick<Event, "log">): number =>
  Number(a.blockNumber) - Number(b.blockNumber) || Number(a.logIndex) - Number(b.logIndex);
