import { createGasWallet } from "../chain/gas-wallet.ts";
import type { GateConfig } from "../config/gate.ts";
import { CancelJob } from "../jobs/governance/cancel.ts";
import { openGatePage } from "../page/gate.ts";
import { openVisitorAccess } from "../page/access.ts";
import { RULES_HASH } from "../proposals/rules-hash.ts";
import { createBookReader } from "../proposals/simulation/loans.ts";
import { assembleChain, openChainParts, withMulticall } from "./chain-parts.ts";
import { CheckAlerts } from "./check-alerts.ts";
import { GateSeat } from "./gate-seat.ts";
import type { GateDeps } from "./gate-seat.ts";
import { listPublicChecks, servePage } from "./jobs.ts";
import type { NodeView, OpenJob } from "./jobs.ts";
import { createMesh, openMemberKeys } from "./member-parts.ts";
import type { MemberParts } from "./member-parts.ts";
import { ProposalWatch } from "./proposal-watch.ts";
import { RunningNode } from "./running-node.ts";

/** The jobs of a member whose committee scores only proposals. None may load a model. */
const GATE_JOBS = {
  seat: (deps, node) => new GateSeat(deps, node),
  watch: (deps, node) =>
    new ProposalWatch(deps, node, deps.config.proposals.governors, {
      readBook: createBookReader([]),
      openCancelJob: (signal) => new CancelJob(deps, signal),
    }),
  alerts: (deps, node) => new CheckAlerts(deps, node),
  page: (deps, node) =>
    servePage(() =>
      openGatePage({
        ...deps,
        ...openVisitorAccess(deps, node),
        checks: () => listPublicChecks(node),
        watched: () => node.running.watch?.watched,
        findDao: (governor) => node.running.watch?.findDao(governor),
      }),
    ),
} satisfies Readonly<Record<string, OpenJob<GateDeps>>>;

/** Starts such a member; rejects with a sentence when it may not run, and closes the parts then. */
export async function startGateNode(
  config: GateConfig,
  parts: MemberParts,
  openLastJob?: OpenJob<GateDeps>,
): Promise<RunningNode> {
  const endpoints = await withMulticall(config, parts);
  const chain = assembleChain(config, { ...parts, endpoints });
  const deps: GateDeps = {
    ...parts,
    ...chain,
    wallet: createGasWallet(parts.gasKey, config.chain.chainId, chain.rpc, chain.store),
    modelHash: RULES_HASH,
    contexts: { current: null, pools: [] },
  };

  const openJobs = (node: NodeView) => [
    ...Object.values<OpenJob<GateDeps>>(GATE_JOBS).map((open) => open(deps, node)),
    openLastJob?.(deps, node) ?? null,
  ];
  return RunningNode.start({ deps, openJobs });
}

/** Opens the keys, the store and the endpoints as the configuration says. */
export async function openGateParts(config: GateConfig): Promise<MemberParts> {
  const { transportKey, ...keys } = await openMemberKeys(config);
  const chainParts = await openChainParts(config);

  return { ...chainParts, ...keys, transport: createMesh(config, transportKey, chainParts) };
}
