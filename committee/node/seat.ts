import { pinnedAt } from "../chain/chain-reader.ts";
import { ChainError } from "../chain/errors.ts";
import type { ProposalJob } from "../jobs/governance/job.ts";
import { healthChecks, showChecks } from "./health.ts";
import type { NodeJob, NodeView } from "./jobs.ts";
import type { HookTurns } from "../jobs/hooks/turns.ts";
import type { LedgerJob } from "../jobs/ledger/job.ts";
import type { Vitals } from "./vitals.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { Block } from "../chain/chain-reader.ts";
import { membershipProblem } from "../chain/roster.ts";
import { roundAt } from "../chain/rounds.ts";
import type { Channels } from "../consensus/network/channels.ts";
import type { Exchange } from "../consensus/network/exchange.ts";
import type { NodeDeps } from "./parts.ts";
import type { RoundJob } from "../jobs/rounds/job.ts";
import type { RoundRecord } from "../jobs/rounds/round.ts";
import { followMembers } from "./seats.ts";

/** By the blocks' time. */
const READ_EVERY_SECONDS = 60n;

/** What a member's jobs are made of. */
export interface Seat {
  readonly deps: NodeDeps;
  readonly channels: Channels;
  readonly exchange: Exchange;
  readonly rounds: RoundJob;
  readonly ledger: LedgerJob;
  readonly vitals: Vitals;
  readonly hooks: HookTurns | null;
  readonly proposals: ProposalJob | null;
}

/** The job of being a member: it proves the seat at the start, meets the peers, and tells whether the seat is well. */
export class Membership implements NodeJob {
  readonly #seat: Seat;
  readonly #node: NodeView;
  /** Those since the last one with a report. A round that is tried again counts once. */
  readonly #missedRounds = new Set<bigint>();
  readonly #readMembers: ReturnType<typeof followMembers>;
  /** By the committee at the newest block that was read. A round goes by the one at its first block. */
  #problem: string | null = null;
  #nextReadAt = 0n;
  #reading: Promise<void> | null = null;

  constructor(seat: Seat, node: NodeView) {
    this.#seat = seat;
    this.#node = node;
    this.#readMembers = followMembers(seat.deps.config.chain.committee);
  }

  async start(head: Block, signal: AbortSignal): Promise<void> {
    const { deps, vitals, exchange } = this.#seat;
    const { member } = deps.config;
    const { roster, taker, scorer, problem } = await deps.contexts.at(head, signal);

    // A suspended seat can be given back, or to another key, while the node runs.
    const isSuspended = roster.members[member]?.suspended === true;
    if (problem !== null && !isSuspended) throw new ChainError("WRONG_MEMBER", problem, { member });

    this.#problem = problem;
    this.#nextReadAt = head.timestamp + READ_EVERY_SECONDS;

    // Reads the history, and lets the model prove itself on it, before a round depends on either. A slow pool is read on.
    const snapshot = await taker.take(head, signal);
    await scorer.score(snapshot, roster.markets, roundAt(head.timestamp, roster.roundLength));

    await vitals.readAccounts(roster, signal);
    await exchange.start();
    vitals.read(head);
  }

  onHead(head: Block, signal: AbortSignal): void {
    if (head.timestamp < this.#nextReadAt) return;

    // The other checks tell of an endpoint that fails, and the next block reads again.
    this.#reading ??= this.#readSeat(head, signal)
      .catch(() => undefined)
      .finally(() => {
        this.#reading = null;
      });
  }

  async #readSeat(head: Block, signal: AbortSignal): Promise<void> {
    const { rpc, config, signer, modelHash } = this.#seat.deps;
    const members = await this.#readMembers(pinnedAt({ rpc, contracts: config.chain, signal }, head));

    this.#problem = membershipProblem({ members }, config.member, signer.address, modelHash);
    this.#nextReadAt = head.timestamp + READ_EVERY_SECONDS;
  }

  onRound({ round, outcome = "failed", aggregate }: RoundRecord): void {
    const hasNoScore = aggregate.length > 0 && aggregate.every(({ scoreBps }) => scoreBps === null);
    const isMissed = outcome === "failed" || outcome === "no-quorum" || hasNoScore;

    if (isMissed && outcome !== "dropped") this.#missedRounds.add(round);
    else if (outcome !== "dropped") this.#missedRounds.clear();
    this.#seat.deps.metrics.set("breakwater_rounds_missed", this.#missedRounds.size);
  }

  checks(): readonly HealthCheck[] {
    const { deps, vitals, rounds, ledger, hooks, proposals } = this.#seat;
    const { transport, contexts } = deps;

    return healthChecks({
      ...this.#node.chainHealth,
      connectedPeers: transport.connected().length,
      strangers: transport.strangers?.() ?? [],
      vitals: vitals.state,
      quorum: contexts.current?.roster.quorum ?? 1,
      lastRound: rounds.last,
      membership: this.#problem,
      keeping: ledger.state,
      hooks: hooks?.state ?? null,
      proposals: proposals?.state ?? null,
    });
  }

  status(): object {
    const { config, model, transport, signer, contexts } = this.#seat.deps;
    const connected = new Set(transport.connected());

    return {
      member: config.member,
      model: { id: model.id, sha256: model.sha256 },
      signer: signer.address,
      configDigest: contexts.current?.roster.configDigest ?? null,
      peers: config.transport.peers.map(({ member }) => ({ member, connected: connected.has(member) })),
    };
  }

  describe(): Readonly<Record<string, unknown>> {
    const { config, model, transport } = this.#seat.deps;
    return {
      member: config.member,
      transport: transport.address?.() ?? config.transport.listen,
      model: model.id,
    };
  }

  measure(): void {
    const { metrics, transport, contexts } = this.#seat.deps;
    const strangers = transport.strangers?.() ?? [];
    showChecks(this.#node.checks(), { strangers, lastRound: this.#seat.rounds.last }, metrics);

    const roster = contexts.current?.roster;
    if (roster === undefined) return;
    metrics.set("breakwater_quorum", roster.quorum);
    metrics.set("breakwater_round_length_seconds", Number(roster.roundLength));
  }

  async close(): Promise<void> {
    const { deps, exchange } = this.#seat;
    await Promise.all([
      this.#reading,
      exchange.close(),
      ...deps.contexts.pools.map(async (pool) => pool.close?.()),
    ]);
  }
}
