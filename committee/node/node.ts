import { keepComparing } from "../chain/heads.ts";
import { CheckAlerts } from "./check-alerts.ts";
import type { Config } from "../config.ts";
import { CancelJob } from "../jobs/governance/cancel.ts";
import { assembleProposals } from "../jobs/governance/job.ts";
import { listPublicChecks, openKeeper, openRestrictions, openTripwires, servePage } from "./jobs.ts";
import type { NodeJob, NodeView, OpenJob } from "./jobs.ts";
import { assembleHooks } from "../jobs/hooks/turns.ts";
import { LedgerJob } from "../jobs/ledger/job.ts";
import { assembleVaults } from "../jobs/hooks/vaults/job.ts";
import { OrdersJob } from "../jobs/orders/job.ts";
import { guardianOf } from "../jobs/tripwires/plans.ts";
import { Vitals } from "./vitals.ts";
import { assembleNetwork } from "../consensus/network/exchange.ts";
import { openPage } from "../page/state.ts";
import { openVisitorAccess } from "../page/access.ts";
import { assemble } from "./parts.ts";
import type { NodeDeps, NodeParts } from "./parts.ts";
import { ProposalWatch } from "./proposal-watch.ts";
import { createBookReader } from "../proposals/simulation/loans.ts";
import { RoundJob } from "../jobs/rounds/job.ts";
import { RunningNode } from "./running-node.ts";
import { Membership } from "./seat.ts";
import type { Seat } from "./seat.ts";
import { Stances } from "./stances.ts";
import { Actor } from "../jobs/tripwires/actor.ts";
import { countKeptRounds } from "../store/pruning.ts";

export type { RunningNode };

/** A member's jobs. What protects comes before the rounds, because the jobs behind them wait while a round ends. */
export const MEMBER_JOBS = {
  membership: (seat, node) => new Membership(seat, node),
  tripwires: ({ deps, channels }, node) =>
    openTripwires(deps, node, (parts) => new Actor(deps, channels, parts)),
  deleverager: ({ deps }, node) => openKeeper(deps, node),
  vaults: openVaults,
  rounds: ({ rounds }) => ({
    onHead: (head, signal) => rounds.onHead(head, signal),
    status: () => ({ lastRound: rounds.last, timings: rounds.timings }),
    close: () => rounds.close(),
  }),
  ledger: ({ ledger }) => ({
    onHead: ledger.onHead.bind(ledger),
    onRound: ledger.onRound.bind(ledger),
    status: () => ({ keeping: ledger.state }),
    close: () => ledger.close(),
  }),
  hooks: ({ hooks }) =>
    hooks && {
      onHead: hooks.onHead.bind(hooks),
      onRound: hooks.onRound.bind(hooks),
      status: () => ({ hooks: hooks.state }),
      close: () => hooks.close(),
    },
  vitals: openVitals,
  proposals: ({ proposals }) =>
    proposals && {
      onHead: proposals.onHead.bind(proposals),
      status: () => ({ proposals: proposals.state.proposals }),
      close: () => proposals.close(),
    },
  watch: watchGatedGovernors,
  pruning: pruneStore,
  mirrors: compareMirrorHeads,
  alerts: ({ deps }, node) => new CheckAlerts(deps, node),
  restrictions: ({ deps }, node) =>
    openRestrictions(deps, node, () => deps.contexts.current?.roster.markets ?? []),
  orders: openOrders,
  stances: ({ deps, channels }, node) => new Stances(deps.config, channels, node),
  page: ({ deps, rounds, proposals }, node) =>
    servePage(() =>
      openPage({
        ...deps,
        ...openVisitorAccess(deps, node),
        keeper: node.running.keeper,
        checks: () => listPublicChecks(node),
        lastRound: () => rounds.last,
        tripwires: () => node.running.tripwires?.state,
        network: () => node.running.stances?.network,
        watched: () => node.running.watch?.watched,
        findDao: (governor) => node.running.watch?.findDao(governor) ?? proposals?.findDao(governor),
      }),
    ),
} satisfies Readonly<Record<string, OpenJob<Seat>>>;

/** Starts a member's node on its parts; rejects with a sentence when it may not run, and closes the parts then. */
export async function startNode(
  config: Config,
  parts: NodeParts,
  openLastJob?: OpenJob<NodeDeps>,
): Promise<RunningNode> {
  const closeModels = () => Promise.all([parts.model.close(), parts.shadowModel?.close()]);
  let deps: NodeDeps;
  try {
    deps = assemble(config, parts);
  } catch (error) {
    await closeModels();
    parts.store.close();
    throw error;
  }

  return RunningNode.start({
    deps,
    openJobs: (node) => {
      const seat = openSeat(deps, parts, node);
      const jobs = Object.values<OpenJob<Seat>>(MEMBER_JOBS).map((open) => open(seat, node));
      return [...jobs, openLastJob?.(deps, node) ?? null];
    },
    release: async () => {
      for (const { rpc } of deps.mirrors) rpc.close();
      await closeModels();
    },
  });
}

function openSeat(deps: NodeDeps, parts: NodeParts, node: NodeView): Seat {
  const { channels, exchange } = assembleNetwork(deps.config, { ...parts, store: deps.store });

  return {
    deps,
    channels,
    exchange,
    ledger: new LedgerJob(deps),
    vitals: new Vitals(deps),
    hooks: assembleHooks(deps),
    proposals: assembleProposals(deps, channels),
    rounds: new RoundJob({ ...deps, exchange }, (record) => {
      node.endRound(record);
    }),
  };
}

/** A governor that does not know of its gate cannot announce or enforce the raised quorum, so members do both. */
function watchGatedGovernors({ deps }: Seat, node: NodeView): NodeJob | null {
  const governors = deps.config.proposals?.governors.filter(({ canceller }) => canceller !== undefined) ?? [];
  if (governors.length === 0) return null;

  return new ProposalWatch(deps, node, governors, {
    readBook: createBookReader(deps.contexts.pools),
    openCancelJob: (signal) => new CancelJob(deps, signal),
  });
}

/** It comes after the job that opens the outbox. */
function openOrders({ deps, channels }: Seat, { running }: NodeView): NodeJob | null {
  const guardian = guardianOf(deps.config);
  if (guardian === undefined || running.outbox === undefined) return null;

  const orders = new OrdersJob(deps, channels, guardian, running.outbox);
  running.orders = orders;

  return orders;
}

function openVaults({ deps }: Seat): NodeJob | null {
  const vaults = assembleVaults(deps);
  return (
    vaults && { onHead: vaults.onHead.bind(vaults), checks: () => vaults.check, close: () => vaults.close() }
  );
}

function pruneStore({ deps: { contexts, store } }: Seat): NodeJob {
  return {
    onRound: ({ round }) => {
      const roster = contexts.current?.roster;
      if (roster === undefined) return;

      const horizons = roster.markets.map(({ horizonSeconds }) => horizonSeconds);
      store.pruneRounds(round, countKeptRounds(roster.roundLength, horizons));
    },
  };
}

/** A mirror is written to once a round, so its endpoints are compared less often than the home chain's. */
const MIRROR_COMPARE_MS = 60_000;

function compareMirrorHeads({ deps: { mirrors, clock } }: Seat): NodeJob | null {
  const stop = new AbortController();
  const comparing = mirrors
    .filter(({ mirror }) => mirror.rpcUrls.length > 1)
    .map(({ rpc }) => keepComparing({ rpc, clock }, () => undefined, stop.signal, MIRROR_COMPARE_MS));

  const close = async (): Promise<void> => {
    stop.abort();
    await Promise.all(comparing);
  };
  return comparing.length > 0 ? { close } : null;
}

function openVitals({ vitals }: Seat, node: NodeView): NodeJob {
  return {
    onHead: (head) => {
      vitals.read(head);
    },
    onRound: () => {
      if (node.head !== null) vitals.read(node.head, true);
    },
    status: () => ({ gasAccounts: vitals.state.accounts }),
    close: () => vitals.close(),
  };
}
