// A chain that passes for a public one, and that can cut a client off or undo its last block.
import { network } from "hardhat";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import type { RpcSource } from "../../scripts/local-chain/rpc.ts";
import { saveFolder } from "./save-folder.ts";

export interface Disturbance {
  /** The run is killed once this many of its transactions are mined, before it learns of the last one. */
  readonly killAfter?: number;
  /** The run's last block is undone while it waits for finality, or else after its end. */
  readonly undoesBlocks?: boolean;
}

const KILLED = "The run was killed.";
const SENDING = ["eth_sendRawTransaction", "eth_sendTransaction"];

export type UnsteadyChain = Awaited<ReturnType<typeof startUnsteadyChain>>;

export async function startUnsteadyChain() {
  const override = { allowBlocksWithSameTimestamp: true, initialDate: "2026-01-01T00:00:00Z" };
  const connection = await network.create({ override });
  const { provider, networkHelpers } = connection;

  let request: RpcSource["request"] = (call) => provider.request(call);
  const server = await serveRpc(
    { on: (event, listener) => provider.on(event, listener), request: (call) => request(call) },
    0,
  );

  /**
   * Time stands still during a run, so that two runs store the same. A killed run gets no more answers, and whatever it
   * writes to its folder afterwards is undone.
   */
  async function disturb(
    run: () => Promise<number>,
    folder: string,
    { killAfter, undoesBlocks = false }: Disturbance,
  ) {
    let restoreFolder: (() => void) | undefined;
    const undone = new Set<number>();
    let beforeLast: { readonly restore: () => Promise<void> } | undefined;
    let sent = 0;

    const undoLastBlock = async (): Promise<void> => {
      const block = await networkHelpers.time.latestBlock();
      if (beforeLast === undefined || undone.has(block)) return;

      undone.add(block);
      await beforeLast.restore();
      beforeLast = undefined;
    };

    request = async (call) => {
      if (restoreFolder !== undefined) throw new Error(KILLED);
      if (call.method === "web3_clientVersion") return "reth/v1.0.0";

      if (call.method === "eth_getBlockByNumber" && call.params[0] === "finalized") {
        // Of this answer, the client reads only the height, which the other branch has too.
        const block: unknown = await provider.request(call);
        await undoLastBlock();
        return block;
      }
      if (!SENDING.includes(call.method)) return provider.request(call);

      if (undoesBlocks) beforeLast = await networkHelpers.takeSnapshot();
      await networkHelpers.time.setNextBlockTimestamp(await networkHelpers.time.latest());
      const hash: unknown = await provider.request(call);

      if (++sent !== killAfter) return hash;

      restoreFolder = saveFolder(folder);
      throw new Error(KILLED);
    };

    const exitCode = await run();
    restoreFolder?.();
    await undoLastBlock();
    request = (call) => provider.request(call);

    return { exitCode, sent, isKilled: restoreFolder !== undefined, undoneBlocks: undone.size };
  }

  return { connection, url: `http://127.0.0.1:${server.port}`, disturb, close: () => server.close() };
}
