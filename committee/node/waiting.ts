import type { NodeConfig } from "../config.ts";
import { describeNoEndpoint, listMachineProblems, showResults, toChecks } from "./chain-health.ts";
import { assembleChain, openChainParts, withMulticall } from "./chain-parts.ts";
import type { ChainDeps } from "./chain-parts.ts";
import type { NodeJob, NodeView, OpenJob } from "./jobs.ts";
import { RunningNode } from "./running-node.ts";
import { WAITING_FOR_SEAT } from "./seats.ts";

/** A member whose seat is not live yet only follows the chain, and says so. */
export async function startWaitingNode(
  config: NodeConfig,
  openWatch: OpenJob<ChainDeps>,
): Promise<RunningNode> {
  const parts = await openChainParts(config);
  const deps = assembleChain(config, { ...parts, endpoints: await withMulticall(config, parts) });

  return RunningNode.start({ deps, openJobs: (node) => [tellWaiting(deps, node), openWatch(deps, node)] });
}

function tellWaiting({ config, log, metrics }: ChainDeps, node: NodeView): NodeJob {
  log.info({ event: "seat.awaited" }, WAITING_FOR_SEAT);

  return {
    checks: () =>
      toChecks({
        seat: WAITING_FOR_SEAT,
        endpoints: describeNoEndpoint(node.chainHealth),
        ...listMachineProblems(node.chainHealth),
      }),
    status: () => ("member" in config ? { member: config.member } : {}),
    measure: () => {
      showResults(node.checks(), metrics);
    },
  };
}
