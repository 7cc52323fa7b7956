// Finds the block in which a proposal was made, without a search of events.
import { ChainError } from "../../committee/chain/errors.ts";
import { findSnapshotBlock } from "../../committee/chain/rounds.ts";
import { quantity } from "../../committee/chain/rpc.ts";
import { governorAbi } from "../../committee/lib/abi.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { askAt, readKind } from "../../committee/proposals/chain/governors/table.ts";
import type { Chain } from "../command-line/chain.ts";
import { findFirstBlockWhere, nullIfRefused } from "../events/creation.ts";

/** The blocks that may hold the proposal's event, the cheapest to find first. */
export async function* listCreationBlocks(chain: Chain, governor: Hex, id: bigint): AsyncGenerator<bigint> {
  const { block: head, at } = await chain.pin();
  const ask = askAt(at);
  const kind = await readKind(governor, ask);

  const start = await ask(kind.votingTimes(governor, id).start);
  if (start === null || start === 0n) return;

  for (const { votingDelay } of await kind.readTerms(governor, ask)) {
    // A time in seconds is larger than any chain's height.
    const made = start - votingDelay;
    if (made <= head.number) yield made;
    else if (made <= head.timestamp)
      yield (await findSnapshotBlock(chain.rpc, head, made, chain.signal)).number;
  }

  // The voting delay may have changed since, or count the blocks of a parent chain.
  const found = await findFirstBlockWhere((block) => existsAt(chain, governor, id, block), head.number).catch(
    nullIfRefused,
  );
  if (found !== null) yield found;
}

/** A governor refuses to tell the state of a proposal that is not made yet. */
async function existsAt({ rpc, signal }: Chain, governor: Hex, id: bigint, block: bigint): Promise<boolean> {
  const call = { to: governor, data: governorAbi.at(governor).state(id).data };

  try {
    return (await rpc.send("eth_call", [call, quantity(block)], signal, "0x", true)) !== "0x";
  } catch (error) {
    if (error instanceof ChainError && error.code === "CALL_REVERTED") return false;
    throw error;
  }
}
