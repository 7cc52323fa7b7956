import { pinnedAt } from "../chain/chain-reader.ts";
import { openKey } from "../chain/open-key.ts";
import { OldContractError } from "../chain/refuse-old.ts";
import { readSeats } from "../chain/roster.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { NodeConfig } from "../config.ts";
import { addressOfKey } from "../lib/keys/keys.ts";
import { listNamedContracts, refuseOldConfig } from "../node/refuse-old.ts";
import { applySeats } from "../node/seats.ts";
import type { FoundSeats } from "../node/seats.ts";
import { applySuccessors, readSuccessors } from "../node/successors.ts";
import { withRpc } from "./open-rpc.ts";

/**
 * A member's configuration with the contracts and seats that its running node uses. If the chain cannot be read, it stays as it is
 * written: each command then says in its own words what is wrong with the endpoints. Rejects if a node would refuse its
 * contracts.
 */
export async function readCurrentConfig(written: NodeConfig): Promise<NodeConfig> {
  const seats = await findSeats(written).catch(() => undefined);
  const config = seats ? applySeats(written, seats.members, seats.signer) : written;
  if (listNamedContracts(config).every(([, address]) => address === undefined)) return config;

  const read = async (rpc: Rpc, signal: AbortSignal): Promise<NodeConfig> => {
    await refuseOldConfig(config, rpc, signal);
    if (!("model" in config)) return config;

    const at = pinnedAt({ rpc, contracts: config.chain, signal }, await rpc.head(signal));

    return applySuccessors(
      config,
      await readSuccessors(config, at),
      config.deleverager?.keeper !== undefined,
    );
  };

  return withRpc(read, config.chain, config.timing.rpcTimeoutMs).catch((error: unknown) => {
    if (error instanceof OldContractError) throw error;

    return config;
  });
}

/** Undefined for a node that keeps the index of its node.json. Rejects if its key does not open. */
export async function findSeats(config: NodeConfig): Promise<FoundSeats | undefined> {
  if (!("member" in config) || config.findsSeat !== true) return undefined;

  const { chain, keys, timing } = config;
  const signer = addressOfKey(await openKey("report key", keys.report, config));
  const read = async (rpc: Rpc, signal: AbortSignal) =>
    readSeats(chain.committee, pinnedAt({ rpc, contracts: chain, signal }, await rpc.head(signal)));

  // The node's own start says better what is wrong with the chain.
  const { members } = await withRpc(read, chain, timing.rpcTimeoutMs).catch(() => ({ members: [] }));

  return { committee: chain.committee, signer, members };
}
