import { isInShadow } from "../jobs/ledger/shadow.ts";
import { shadowAbi } from "../lib/abi.ts";
import { lowerHex } from "../lib/hex.ts";
import type { PinnedReader } from "../chain/chain-reader.ts";
import type { Roster } from "../chain/roster.ts";
import { readView } from "../chain/views.ts";
import type { NodeDeps } from "../node/parts.ts";
import type { ShadowState } from "./shadow-types.ts";

/** A Brier loss of one, in bps squared. */
const ONE = 1e8;

/** What `ShadowLedger` has of the candidate that this node runs, from every member that runs it too. */
export async function readShadow(
  { members }: Pick<Roster, "members">,
  { config, shadowModel: model }: Pick<NodeDeps, "config" | "shadowModel">,
  at: PinnedReader,
): Promise<ShadowState | undefined> {
  const address = config.ledger?.shadow?.address;
  if (address === undefined || model === undefined) return undefined;
  const ask = shadowAbi.at(address);
  const records = members.map(async ({ index, signer }) => {
    const { events, loss, committeeLoss } = await readView(ask.recordOf(model.sha256, signer), at);
    if (events === 0n) return [];
    const mean = (sum: bigint): number => Number(sum) / Number(events) / ONE;
    return {
      member: index,
      forecasts: Number(events),
      brierLoss: mean(loss),
      committeeLoss: mean(committeeLoss),
    };
  });
  const [inShadow, ...all] = await Promise.all([isInShadow(address, model.sha256, at), ...records]);
  return { model: model.id, modelHash: lowerHex(model.sha256), inShadow, records: all.flat() };
}
