// A pause that repeats a hold's changes nothing in the pool, so only the pool's events show it (L4).
import { EventFragment } from "ethers";
import type { Block, PinnedReader } from "../../../chain/chain-reader.ts";
import { settledBefore } from "../../../chain/log-cursor.ts";
import { readAllLogs, topicOf } from "../../../chain/logs.ts";
import type { RawLog } from "../../../chain/logs.ts";
import { findSnapshotBlock } from "../../../chain/rounds.ts";
import type { Rpc } from "../../../chain/rpc.ts";
import { readView } from "../../../chain/views.ts";
import { holdsAbi } from "../../../lib/abi.ts";
import { findEvent } from "../../../lib/find-event.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { HoldSwitches } from "../../../pool/controls.ts";
import type { AdapterState } from "./state.ts";

const OWN_TOPIC = topicOf(holdsAbi, "SwitchesHeld");

/** Follows the pauses in one pool while its adapter holds. */
export class OtherAdmins {
  readonly #rpc: Pick<Rpc, "send" | "block">;
  #logs: readonly RawLog[] = [];
  /** No earlier event is missing. Null until the adapter is first read. */
  #from: bigint | null = null;

  constructor(rpc: Pick<Rpc, "send" | "block">) {
    this.#rpc = rpc;
  }

  /** Those of the held switches that somebody else has set last. */
  async listRepeated(
    { adapter, held, holds, budget }: AdapterState,
    pool: Hex,
    switches: HoldSwitches,
    head: Block,
    at: PinnedReader,
  ): Promise<bigint[]> {
    if (holds.length === 0 || held.every((bits) => bits === 0n)) {
      this.#logs = [];
      this.#from = settledBefore(head.number);
      return [];
    }

    const events = Object.entries(switches.events).map(([signature, read]) => {
      const fragment = EventFragment.from(signature);
      return { fragment, topic: fragment.topicHash, read };
    });
    const [subjects, emitters] = await Promise.all([
      readView(holdsAbi.at(adapter).subjects(), at),
      switches.listEmitters(pool, at),
    ]);

    const from =
      this.#from ?? (await findSnapshotBlock(this.#rpc, head, head.timestamp - budget, at.signal)).number;
    const query = {
      address: [adapter, ...emitters],
      topics: [[OWN_TOPIC, ...events.map(({ topic }) => topic)]],
    };
    const newer = await readAllLogs(this.#rpc, query, from, head.number, at.signal);
    this.#logs = [...this.#logs.filter(({ blockNumber }) => BigInt(blockNumber) < from), ...newer];
    this.#from = settledBefore(head.number);

    const own = new Set(
      this.#logs.flatMap((log) => (log.topics[0] === OWN_TOPIC ? log.transactionHash : [])),
    );
    const repeated = held.map(() => 0n);

    for (const log of this.#logs) {
      const event = findEvent(log, events);
      const isOwn = own.has(log.transactionHash);

      for (const { kind, subject, isSet } of event?.read(event.args) ?? []) {
        const bit = 1n << BigInt(subject === undefined ? 0 : subjects.indexOf(subject));

        // The adapter may restate a flag that another admin has set.
        if (!isSet) repeated[kind] = (repeated[kind] ?? 0n) & ~bit;
        else if (!isOwn) repeated[kind] = (repeated[kind] ?? 0n) | bit;
      }
    }

    return held.map((bits, kind) => bits & (repeated[kind] ?? 0n));
  }
}
