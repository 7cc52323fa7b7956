import type { Outbox } from "../alerts/outbox.ts";
import { recordAlerts } from "../page/timeline/alerts.ts";
import type { Hex } from "../lib/hex.ts";
import type { NetworkStatus } from "../page/status/types.ts";
import type { WatchedVotes } from "../page/types.ts";
import type { Dao } from "../proposals/chain/dao.ts";
import type { ChainHealth } from "./chain-health.ts";
import type { ChainDeps } from "./chain-parts.ts";
import type { HealthCheck, OrdersRoute, StatusServer } from "../lib/http-server.ts";
import type { Block } from "../chain/chain-reader.ts";
import { assembleKeeper } from "../jobs/deleverager/assemble.ts";
import type { ProtectionKeeper } from "../jobs/deleverager/keeper.ts";
import { RestrictionAlerts } from "./restriction-alerts.ts";
import type { RestrictionDeps } from "./restriction-alerts.ts";
import type { RoundRecord } from "../jobs/rounds/round.ts";
import { assembleTripwires } from "../jobs/tripwires/job.ts";
import type { OpenActor, TripwireJob } from "../jobs/tripwires/job.ts";
import { listDoubts } from "../jobs/tripwires/types.ts";

/** One thing that a node does. The node calls each method on all its jobs, in the order of their table. */
export interface NodeJob {
  /** Opens its port, before the chain is read. */
  listen?(): Promise<void>;
  /** Rejects with a sentence where the node may not run. */
  start?(head: Block, signal: AbortSignal): Promise<void>;
  /** There is a new block. The jobs behind this one wait for what it returns. */
  onHead?(head: Block, signal: AbortSignal): Promise<void> | void;
  onRound?(record: RoundRecord): void;
  /** Its checks of /readyz. */
  checks?(): readonly HealthCheck[];
  /** Its keys of /status. */
  status?(): object;
  /** Its fields of the line `node.ready`, such as the address that it listens on. */
  describe?(): Readonly<Record<string, unknown>>;
  /** Sets the gauges that are computed when /metrics is read. */
  measure?(): void;
  close?(): Promise<void>;
}

/** What a job may ask of its node. */
export interface NodeView {
  readonly head: Block | null;
  readonly chainHealth: ChainHealth;
  /** Jobs that others read from. Each is set by its row, so read it when it is needed. */
  readonly running: {
    tripwires?: TripwireJob;
    keeper?: ProtectionKeeper;
    watch?: {
      readonly watched: WatchedVotes;
      visit(): WatchedVotes;
      findDao(governor: Hex): Dao | undefined;
    };
    outbox?: Outbox;
    stances?: { readonly network: NetworkStatus };
    orders?: OrdersRoute;
  };
  /** Of the public page; null where there is none. */
  readonly pageAddress: string | null;
  checks(): readonly HealthCheck[];
  /** Tells all jobs that a round has ended. */
  endRound(record: RoundRecord): void;
}

/** A row of a table of jobs. It gives null where the configuration does not ask for the job. */
export type OpenJob<Deps> = (deps: Deps, node: NodeView) => NodeJob | null;

export function openTripwires(deps: ChainDeps, node: NodeView, openActor?: OpenActor): NodeJob | null {
  const tripwires = assembleTripwires(deps, openActor);
  if (tripwires === null) return null;

  // The page's timeline needs each alert, also if nobody visits while it lasts.
  const record = (): void => {
    if (deps.config.page !== undefined) recordAlerts(deps, tripwires.state);
  };

  node.running.tripwires = tripwires;
  return {
    onHead: (head) => {
      tripwires.onHead(head);
      record();
    },
    checks: () => [tripwires.check],
    status: () => ({ tripwires: tripwires.state }),
    close: () => tripwires.close().then(record),
  };
}

/** It comes after the job that opens the outbox. */
export function openRestrictions(
  deps: ChainDeps,
  node: NodeView,
  listMarkets: RestrictionDeps["listMarkets"] = () => [],
): NodeJob | null {
  const { outbox } = node.running;

  return outbox === undefined ? null : new RestrictionAlerts({ ...deps, outbox, listMarkets });
}

/** Loans may be due, so a starting keeper waits no longer than this for the tripwires. */
const LONGEST_HOLD_MS = 120_000;

/** Gives the keeper its first block only when the tripwires have looked at the prices. Until then it reports `Starting`. */
function holdForTripwires(
  keeper: ProtectionKeeper,
  { clock }: ChainDeps,
  node: NodeView,
): (head: Block) => void {
  let until: number | null = null;
  let held: Block | null = null;

  const release = (): void => {
    if (held !== null) keeper.onHead(held);
    held = null;
  };

  return (head) => {
    const { tripwires } = node.running;
    held = head;

    if (until === null) void tripwires?.started.then(release);
    until ??= clock.now() + LONGEST_HOLD_MS;

    if ((tripwires?.uncheckedPools.length ?? 0) === 0 || clock.now() >= until) release();
  };
}

export function openKeeper(deps: ChainDeps, node: NodeView): NodeJob | null {
  // The keeper must not sell at a price that the node doubts, whether or not a rule trips on it now.
  const listDoubted = () =>
    listDoubts(node.running.tripwires?.state ?? { alerts: [], assets: [] }).flatMap(
      ({ pool, asset, blindAssets = [] }) =>
        [asset, ...blindAssets].map((one) => ({ pool, asset: one, isActive: true })),
    );

  const keeper = assembleKeeper(deps, listDoubted);
  if (keeper === null) return null;

  node.running.keeper = keeper;
  return {
    onHead: holdForTripwires(keeper, deps, node),
    checks: () => [keeper.check],
    status: () => ({ deleverager: keeper.state }),
    close: () => keeper.close(),
  };
}

const IN_PUBLIC: Readonly<Record<string, { readonly advice: string }>> = {
  signer: { advice: "The remote signer does not sign." },
  endpoints: { advice: "Some of this node's RPC endpoints do not answer, or are out of date." },
  store: { advice: "This node cannot write to its database." },
  sending: { advice: "This node's transactions do not reach the chain." },
  deleverager: { advice: "This node's keeper may not repay every loan that is due." },
  watch: { advice: "This node cannot read every proposal." },
  canceller: { advice: "This node may not cancel a proposal that missed its raised quorum." },
};

/** The checks as the page may show them: where the signer stands and what the keeper holds is not public. */
export const listPublicChecks = (node: NodeView): readonly HealthCheck[] =>
  node.checks().map((check) => (check.ok ? check : { ...check, ...IN_PUBLIC[check.name] }));

/** The job of serving the public page, which `open` starts. */
export function servePage(open: () => Promise<StatusServer | null>): NodeJob {
  let page: StatusServer | null = null;

  return {
    listen: async () => {
      page = await open();
    },
    describe: () => ({ page: page?.address }),
    close: async () => page?.close(),
  };
}
