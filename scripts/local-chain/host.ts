// Runs several members' nodes in one process: `node host.ts NODE_JSON...`. Each has its own keys, model, store and sockets.
// They share only the loaded code, which V8 then optimises once and not for each of them.
import { isGateMember, loadConfig, requireSeat } from "../../committee/config.ts";
import { messageOf } from "../../committee/lib/errors.ts";
import { useFastCrypto } from "../../committee/lib/fast-crypto.ts";
import { startNode } from "../../committee/node/node.ts";
import { openParts } from "../../committee/node/parts.ts";
import type { RunningNode } from "../../committee/node/running-node.ts";

/** Whatever has not closed after this time is cut off. */
const STOP_MS = 900;

async function start(file: string): Promise<RunningNode> {
  const given = loadConfig(file);
  if (isGateMember(given)) {
    const { openGateParts, startGateNode } = await import("../../committee/node/gate.ts");
    return startGateNode(given, await openGateParts(given));
  }

  const config = requireSeat(given, "run");
  return startNode(config, await openParts(config));
}

async function stop(nodes: readonly Promise<RunningNode>[]): Promise<void> {
  setTimeout(() => process.exit(0), STOP_MS);
  await Promise.allSettled(nodes.map(async (node) => (await node).close()));
  process.exit(0);
}

useFastCrypto();
const nodes = process.argv.slice(2).map(start);

// Only the run holds the other end of the standard input, so the nodes end with the run, however that ends.
const end = (): void => void stop(nodes);
process.once("SIGINT", end).once("SIGTERM", end);
process.stdin.once("close", end).resume();

await Promise.all(nodes).catch((error: unknown) => {
  process.stderr.write(`${messageOf(error)}\n`);
  process.exit(1);
});
