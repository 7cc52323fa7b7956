import type { Config } from "../../config.ts";
import { messageOf } from "../../lib/errors.ts";
import type { NodeDeps } from "../../node/parts.ts";
import type { VisitorAccess } from "../access.ts";
import { MinuteReading } from "../dashboard/minute-reading.ts";
import type { Background, Route } from "../listener.ts";
import { addNetwork } from "./members.ts";
import { readStatus } from "./read.ts";
import type { CommitteeStatus, NetworkStatus } from "./types.ts";

export interface StatusDeps extends Pick<NodeDeps, "clock" | "log" | "signer" | "wallet">, VisitorAccess {
  readonly config: Config;
  readonly network?: () => NetworkStatus | undefined;
}

const HEAD_MS = 15_000;
/** An older reading is from before this visit, and the next one is under way. */
const OLDEST_SECONDS = 300;

/** /api/status. The chain is read once a minute, and only while somebody asks. */
export function openStatus(deps: StatusDeps): Background & { readonly route: Route } {
  const { config, rpc, clock, log, signer, wallet, openSlowRpc } = deps;
  const ofPeers = config.transport.peers.flatMap((peer) =>
    peer.signer && peer.gas ? [[peer.signer, peer.gas] as const] : [],
  );
  const gasAccounts = new Map([...ofPeers, [signer.address, wallet.address]]);

  const reader = openSlowRpc?.() ?? rpc;
  const reading = new MinuteReading<{ readonly status: CommitteeStatus }>(
    clock,
    (error) => {
      log.warn({ event: "page.unread", reason: messageOf(error) }, "The page lacks the committee's status.");
    },
    async (_, signal) => ({ status: await readStatus({ ...config, gasAccounts }, reader, signal) }),
  );

  return {
    async route() {
      const head = await rpc.head(AbortSignal.timeout(HEAD_MS));
      const { last, hasFailed } = await reading.ask(head);
      if (hasFailed) throw new Error("This node cannot read the committee's status now.");
      if (last === null || Number(head.timestamp) - last.time > OLDEST_SECONDS) return null;

      const network = deps.network?.();
      return network ? addNetwork(last.status, network) : last.status;
    },
    keepUp: () => Promise.resolve(),
    close: () => reading.close(),
  };
}
