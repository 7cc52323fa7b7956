import { pinnedAt } from "../chain/chain-reader.ts";
import { listOutdated, refuseOldContracts, refuseOutdated } from "../chain/refuse-old.ts";
import type { NamedContract, ReplaceableContract } from "../chain/refuse-old.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { NodeConfig } from "../config.ts";
import { applySuccessors, readSuccessors } from "./successors.ts";

export const listNamedContracts = (config: NodeConfig): readonly NamedContract[] => [
  ["oracle", "model" in config ? config.chain.oracle : undefined],
  ["deleverager", config.deleverager?.address],
  ...(config.proposals?.governors ?? []).map(({ canceller }): NamedContract => ["canceller", canceller]),
];

const listFollowed = (config: NodeConfig): readonly ReplaceableContract[] =>
  "model" in config
    ? [
        ["guardian", config.hooks?.guardian ?? config.chain.guardian],
        ["ledger", config.ledger?.address],
      ]
    : [];

/** Rejects with OldContractError. A node follows a replaced guardian or ledger by itself, so only the newest counts. */
export async function refuseOldConfig(config: NodeConfig, rpc: Rpc, signal: AbortSignal): Promise<void> {
  await refuseOldContracts(listNamedContracts(config), rpc, signal);
  if ((await listOutdated(listFollowed(config), rpc, signal)).length === 0) return;

  const at = pinnedAt({ rpc, contracts: config.chain, signal }, await rpc.head(signal));
  const followed = applySuccessors(config, await readSuccessors(config, at), false);
  refuseOutdated(await listOutdated(listFollowed(followed), rpc, signal));
}
