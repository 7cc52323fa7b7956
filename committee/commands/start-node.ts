import type { NodeConfig } from "../config.ts";
import type { StartedNode } from "../node/follow-successors.ts";
import type { InputOf } from "./arguments.ts";

/** Only a member loads the peer network, and only one that scores markets the model's runtime. */
export async function startConfigured(config: NodeConfig): Promise<StartedNode> {
  const { startFollowing } = await import("../node/follow-successors.ts");
  const seats = await (await import("./current-config.ts")).findSeats(config);

  if ("model" in config) {
    const { startNode } = await import("../node/node.ts");
    const { openParts } = await import("../node/parts.ts");
    return startFollowing(
      config,
      async (current, openWatch) => startNode(current, await openParts(current), openWatch),
      seats,
    );
  }

  if ("member" in config) {
    const { openGateParts, startGateNode } = await import("../node/gate.ts");
    return startFollowing(
      config,
      async (current, openWatch) => startGateNode(current, await openGateParts(current), openWatch),
      seats,
    );
  }

  const { startSeatlessNode } = await import("../node/seatless.ts");
  const { openChainParts } = await import("../node/chain-parts.ts");
  return startFollowing(config, async (current, openWatch) =>
    startSeatlessNode(current, await openChainParts(current), openWatch),
  );
}

export async function startKeeper(input: InputOf<"keeper">): Promise<StartedNode> {
  const { explainPortInUse, prepareKeeper } = await import("./keeper.ts");
  const { startSeatlessNode } = await import("../node/seatless.ts");
  const { openChainParts } = await import("../node/chain-parts.ts");
  const { startFollowing } = await import("../node/follow-successors.ts");

  const { config, key } = await prepareKeeper(input);
  return startFollowing(config, async (current, openWatch) =>
    startSeatlessNode(current, await openChainParts(current, key), openWatch),
  ).catch(explainPortInUse);
}
