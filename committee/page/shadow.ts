import { isInShadow } from "../jobs/ledger/shadow.ts";
import { shadowAbi } from "../lib/abi.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../chain/chain-reader.ts";
import type { Roster } from "../chain/roster.ts";
import { readView } from "../chain/views.ts";
import type { NodeDeps } from "../node/parts.ts";
import type { ShadowState } from "./shadow-types.ts";

/** A Brier loss of one, in bps squared. */
const ONE = 1e8;

/** What `ShadowLedger` has of the candidate that this node runs, from every member that runs it too. */
export async function readShadow(
  roster: Pick<Roster, "members">,
  { config, shadowModel: model }: Pick<NodeDeps, "config" | "shadowModel">,
  at: PinnedReader,
): Promise<ShadowState | undefined> {
  const address = config.ledger?.shadow?.address;
  if (address === undefined || model === undefined) return undefined;

  const [inShadow, records] = await Promise.all([
    isInShadow(address, model.sha256, at),
    readRecords(roster, address, model.sha256, at),
  ]);
  return { model: model.id, modelHash: lowerHex(model.sha256), inShadow, records };
}

/** The totals that `ShadowLedger` keeps of a model, one for each member with a judged forecast of it. */
export async function readRecords(
  { members }: Pick<Roster, "members">,
  shadowLedger: Hex,
  modelHash: string,
  at: PinnedReader,
): Promise<ShadowState["records"]> {
  const ask = shadowAbi.at(shadowLedger);
  const records = members.map(async ({ index, signer }) => {
    const { events, loss, committeeLoss } = await readView(ask.recordOf(modelHash, signer), at);
    if (events === 0n) return [];
    const mean = (sum: bigint): number => Number(sum) / Number(events) / ONE;
    return {
      member: index,
      forecasts: Number(events),
      brierLoss: mean(loss),
      committeeLoss: mean(committeeLoss),
    };
  });
  return (await Promise.all(records)).flat();
}
