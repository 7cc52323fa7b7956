import type { Hex } from "../../lib/hex.ts";
import type { Block, ChainReader } from "../../chain/chain-reader.ts";
import { pastBlock } from "../../chain/rounds.ts";
import type { History } from "./history.ts";
import type { Seen } from "./readings.ts";
import type { Trip } from "./rules.ts";

/** Drops the newest readings until the last one is of a block that leads to the head. */
export async function dropReorganised(
  history: History,
  head: Block,
  rpc: ChainReader,
  signal: AbortSignal,
): Promise<void> {
  for (let last = history.kept.at(-1); last !== undefined; last = history.kept.at(-1)) {
    const { number, hash } = last.block;
    if ([head.hash, head.parentHash].includes(hash)) return;
    if (number < head.number && (await pastBlock(rpc, number, signal)).hash === hash) return;
    history.kept = history.kept.slice(0, -1);
  }
}

/** Drops readings until every rule that trips cites only blocks that the chain still has. Costs nothing while none trips. */
export async function dropReorganisedEvidence(
  history: History,
  listFindings: () => readonly { readonly trip: Trip<Seen> }[],
  rpc: ChainReader,
  signal: AbortSignal,
): Promise<void> {
  const checked = new Set<Hex>();

  for (;;) {
    const cited = listFindings().flatMap(({ trip }) => trip.evidence);
    const unchecked = new Map(
      cited.filter(({ hash }) => !checked.has(hash)).map(({ hash, block }) => [hash, block]),
    );
    if (unchecked.size === 0) return;

    for (const [hash, number] of unchecked) {
      checked.add(hash);
      const standing = await pastBlock(rpc, BigInt(number), signal);
      if (standing.hash !== hash) history.kept = history.kept.filter(({ block }) => block.hash !== hash);
    }
  }
}
