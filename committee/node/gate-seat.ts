import { pinnedAt } from "../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import { ChainError } from "../chain/errors.ts";
import { membershipProblem, readCommitteeDigest } from "../chain/roster.ts";
import { roundAt } from "../chain/rounds.ts";
import type { GateConfig } from "../config/gate.ts";
import { assembleNetwork } from "../consensus/network/exchange.ts";
import type { Exchange } from "../consensus/network/exchange.ts";
import { assembleProposals } from "../jobs/governance/job.ts";
import type { ProposalJob } from "../jobs/governance/job.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import { Job } from "../lib/job.ts";
import { addressOfKey, RemoteKey } from "../lib/keys/keys.ts";
import { readTerms } from "../proposals/chain/reader.ts";
import { toChecks } from "./chain-health.ts";
import { gasOfRound, readGasAccount } from "./gas-account.ts";
import type { GasAccount } from "./gas-account.ts";
import { listMemberProblems, showChecks } from "./health.ts";
import type { NodeJob, NodeView } from "./jobs.ts";
import type { MemberContext, MemberDeps } from "./member-parts.ts";

/** What the jobs of a member share whose committee scores only proposals. */
export interface GateDeps extends MemberDeps {
  readonly config: GateConfig;
  /** The seat keeps `current` up to date. */
  readonly contexts: { current: MemberContext | null; readonly pools: readonly [] };
}

/** The gas account and the remote signer are asked this often at most. */
const EVERY_MS = 60_000;
/** The smallest committee's, which stands in until the DAO has configured one. */
const LEAST_QUORUM = 3;

const WAITING =
  "The DAO has not configured the committee yet. Leave this node running: it takes its seat when the DAO executes the proposal that deploy wrote.";

/** The job of a member that scores only proposals: it meets the peers, waits for its seat, and then scores. */
export class GateSeat implements NodeJob {
  readonly #deps: GateDeps;
  readonly #node: NodeView;
  readonly #exchange: Exchange;
  readonly #proposals: ProposalJob | null;
  readonly #remoteKeys: readonly RemoteKey[];
  readonly #stop = new AbortController();
  readonly #job = new Job(() => this.#readAgain());
  #accounts: readonly GasAccount[] = [];
  #readAt = -Infinity;
  /** Of the committee as it was read last. */
  #digest: Hex | null = null;
  #failure: string | null = null;

  constructor(deps: GateDeps, node: NodeView) {
    const { channels, exchange } = assembleNetwork(deps.config, deps);

    this.#deps = deps;
    this.#node = node;
    this.#exchange = exchange;
    this.#proposals = assembleProposals(deps, channels);
    this.#remoteKeys = [deps.reportKey, deps.gasKey].filter((key) => key instanceof RemoteKey);
  }

  async start(head: Block): Promise<void> {
    const { config, contexts, log } = this.#deps;
    const { member } = config;
    await this.#read(head);

    // A suspended seat can be given back while the node runs.
    const { current } = contexts;
    if (current?.problem != null && current.roster.members[member]?.suspended !== true)
      throw new ChainError("WRONG_MEMBER", current.problem, { member });

    if (current === null) log.info({ event: "seat.awaited" }, WAITING);
    await this.#exchange.start();
  }

  onHead(head: Block): void {
    this.#job.ask();
    this.#proposals?.onHead(head);
  }

  checks(): readonly HealthCheck[] {
    const { transport, contexts } = this.#deps;
    const health = this.#node.chainHealth;
    const { failure = null, proposals = [] } = this.#proposals?.state ?? {};
    const unscored = proposals.filter(({ outcome }) => outcome === "no-quorum");

    return toChecks({
      started: !health.started && "The node is still reading the chain: wait.",
      seat: health.started && contexts.current === null && WAITING,
      ...listMemberProblems({
        ...health,
        membership: this.#failure ?? contexts.current?.problem ?? null,
        connectedPeers: transport.connected().length,
        strangers: transport.strangers?.() ?? [],
        quorum: contexts.current?.roster.quorum ?? LEAST_QUORUM,
        vitals: { accounts: this.#accounts, signerFailures: this.#remoteKeys.map((key) => key.failure) },
      }),
      quorum:
        unscored.length > 0 &&
        `No quorum scored ${unscored.map(({ proposalId }) => proposalId).join(", ")}, and a proposal without a score is Strict: ask the other operators.`,
      round: failure !== null && `${failure} Proposals are scored again in the next round.`,
    });
  }

  status(): object {
    const { config, transport, reportKey, contexts } = this.#deps;
    const connected = new Set(transport.connected());

    return {
      member: config.member,
      signer: addressOfKey(reportKey),
      configDigest: contexts.current?.roster.configDigest ?? null,
      peers: config.transport.peers.map(({ member }) => ({ member, connected: connected.has(member) })),
      committee: config.chain.committee,
      network: { connected: [config.member, ...connected].toSorted((a, b) => a - b), assets: [] },
      gasAccounts: this.#accounts,
      proposals: this.#proposals?.state.proposals,
    };
  }

  describe(): Readonly<Record<string, unknown>> {
    const { config, transport } = this.#deps;

    return { member: config.member, transport: transport.address?.() ?? config.transport.listen };
  }

  measure(): void {
    const { metrics, transport, contexts } = this.#deps;
    showChecks(this.#node.checks(), { strangers: transport.strangers?.() ?? [], lastRound: null }, metrics);

    const roster = contexts.current?.roster;
    const { head } = this.#node;
    if (roster === undefined || head === null) return;

    metrics.set("breakwater_quorum", roster.quorum);
    metrics.set("breakwater_round_length_seconds", Number(roster.roundLength));
    metrics.set("breakwater_round", Number(roundAt(head.timestamp, roster.roundLength)));
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await Promise.all([this.#job.done, this.#proposals?.close(), this.#exchange.close()]);
  }

  async #readAgain(): Promise<void> {
    const { head } = this.#node;
    if (head === null || this.#stop.signal.aborted) return;

    try {
      await this.#read(head);
      this.#failure = null;
      // The block that brought the seat may be the last one for a while.
      this.#proposals?.onHead(head);
    } catch (error) {
      this.#failure = `The committee cannot be read. ${messageOf(error)}`;
    }
  }

  async #read(head: Block): Promise<void> {
    const { config, rpc, clock } = this.#deps;
    const at = pinnedAt({ rpc, contracts: config.chain, signal: this.#stop.signal }, head);

    try {
      const isKnown =
        this.#digest !== null && this.#digest === (await readCommitteeDigest(config.chain.committee, at));
      if (!isKnown) await this.#readCommittee(at);
    } finally {
      if (clock.now() - this.#readAt >= EVERY_MS) {
        await this.#readVitals();
        this.#readAt = clock.now();
      }
    }
  }

  async #readCommittee(at: PinnedReader): Promise<void> {
    const { config, contexts, reportKey, modelHash, log } = this.#deps;
    const { roster } = await readTerms(config.chain, config.proposals, at);

    const isConfigured = roster.members.length > 0;
    const problem = membershipProblem(roster, config.member, addressOfKey(reportKey), modelHash);
    if (contexts.current === null && problem === null)
      log.info({ event: "seat.taken", member: config.member }, "This node has its seat.");

    contexts.current = isConfigured ? { roster, problem } : null;
    this.#digest = roster.configDigest;
  }

  async #readVitals(): Promise<void> {
    const { config, rpc, wallet, contexts, metrics } = this.#deps;
    const quorum = contexts.current?.roster.quorum ?? LEAST_QUORUM;
    const { signal } = this.#stop;
    const { chainId } = config.chain;
    const payer = { address: wallet.address, chainId, rpc, largestGas: wallet.largestGas() };

    if (!config.dryRun)
      this.#accounts = [await readGasAccount(payer, gasOfRound(quorum, 1), metrics, signal)];
    // Each key keeps why it failed.
    await Promise.allSettled(this.#remoteKeys.map((key) => key.assertHeld(signal)));
  }
}
