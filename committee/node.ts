import { sha256, toUtf8Bytes } from "ethers";
import { ChainError } from "./chain/errors.ts";
import { followHeads } from "./chain/heads.ts";
import { redactConfig } from "./config.ts";
import type { Config } from "./config.ts";
import { assembleProposals } from "./governance/proposal-keeper.ts";
import type { ProposalKeeper } from "./governance/proposal-keeper.ts";
import { healthChecks, showChecks } from "./health.ts";
import { assembleHooks } from "./keeping/hooks/turns.ts";
import type { HookTurns } from "./keeping/hooks/turns.ts";
import { LedgerKeeper } from "./keeping/ledger-keeper.ts";
import { assembleVaults } from "./keeping/vaults/keeper.ts";
import type { VaultKeeper } from "./keeping/vaults/keeper.ts";
import { Vitals } from "./keeping/vitals.ts";
import { messageOf } from "./lib/errors.ts";
import { startStatusServer } from "./lib/http-server.ts";
import type { HealthCheck, StatusServer } from "./lib/http-server.ts";
import type { Block } from "./market/chain-reader.ts";
import { roundAt } from "./market/rounds.ts";
import { assembleNetwork } from "./network/exchange.ts";
import type { Exchange } from "./network/exchange.ts";
import { openPage } from "./page/state.ts";
import { assemble } from "./parts.ts";
import type { NodeDeps, NodeParts } from "./parts.ts";
import { assembleKeeper } from "./protection/assemble.ts";
import type { ProtectionKeeper } from "./protection/keeper.ts";
import { RoundKeeper } from "./round/round-keeper.ts";
import type { RoundRecord } from "./round/round.ts";
import { assembleTripwires } from "./tripwires/keeper.ts";
import type { TripwireKeeper } from "./tripwires/keeper.ts";

/** Starts a node on its parts; rejects with a sentence when it may not run, and closes the parts then. */
export async function startNode(config: Config, parts: NodeParts): Promise<RunningNode> {
  let node: RunningNode;
  try {
    node = new RunningNode(config, parts);
  } catch (error) {
    await Promise.all([parts.model.close(), parts.shadowModel?.close()]);
    parts.store.close();
    throw error;
  }
  try {
    await node.start();
    return node;
  } catch (error) {
    await node.close();
    throw error;
  }
}

const IN_PUBLIC: Readonly<Record<string, { readonly advice: string }>> = {
  signer: { advice: "The remote signer does not sign." },
  deleverager: { advice: "This node's keeper may not repay every loan that is due." },
};

/** A node that runs until it is closed. */
export class RunningNode {
  readonly #deps: NodeDeps;
  readonly #exchange: Exchange;
  readonly #rounds: RoundKeeper;
  readonly #keeper: LedgerKeeper;
  readonly #vitals: Vitals;
  readonly #hooks: HookTurns | null;
  readonly #vaults: VaultKeeper | null;
  readonly #proposals: ProposalKeeper | null;
  readonly #tripwires: TripwireKeeper | null;
  readonly #protection: ProtectionKeeper | null;
  readonly #stop = new AbortController();
  readonly #startedAt: number;
  #server: StatusServer | null = null;
  #page: StatusServer | null = null;
  #following: Promise<void> = Promise.resolve();
  #head: Block | null = null;
  #headAt: number;
  #started = false;
  #missed = 0;
  #closing: Promise<void> | null = null;

  constructor(config: Config, parts: NodeParts) {
    const deps = assemble(config, parts);
    const { channels, exchange } = assembleNetwork(config, parts);
    this.#deps = deps;
    this.#exchange = exchange;
    this.#keeper = new LedgerKeeper(deps);
    this.#vitals = new Vitals(deps);
    this.#hooks = assembleHooks(deps);
    this.#vaults = assembleVaults(deps);
    this.#proposals = assembleProposals(deps, channels);
    this.#tripwires = assembleTripwires(deps, channels);
    this.#protection = assembleKeeper(deps, () => this.#tripwires?.state.alerts ?? []);
    this.#rounds = new RoundKeeper({ ...deps, exchange }, (record) => {
      this.#keeper.onRound(record);
      this.#hooks?.onRound(record);
      this.#noteRound(record);
    });
    this.#startedAt = parts.clock.now();
    this.#headAt = this.#startedAt;
  }

  get httpAddress(): string {
    return this.#server?.address ?? this.#deps.config.http.listen;
  }

  /** Of the public page; null where there is none. */
  get pageAddress(): string | null {
    return this.#page?.address ?? null;
  }

  async start(): Promise<void> {
    const { signal } = this.#stop;
    const { config, rpc, contexts, log, model, transport } = this.#deps;
    const { member } = config;
    const checks = () => this.checks();
    this.#server = await startStatusServer(config.http.listen, {
      checks,
      status: () => this.status(),
      metrics: () => this.#metrics(),
    });
    this.#page = await openPage({
      ...this.#deps,
      // The page is public, and where the signer stands or what the keeper holds is not.
      checks: () => checks().map((one) => (one.ok ? one : { ...one, ...IN_PUBLIC[one.name] })),
      lastRound: () => this.#rounds.last,
      tripwires: () => this.#tripwires?.state,
    });
    await rpc.assertChain(signal);
    const head = await rpc.head(signal);
    const { roster, taker, scorer, problem } = await contexts.at(head, signal);
    // A suspended seat can be given back, or to another key, while the node runs.
    const isSuspended = roster.members[member]?.suspended === true;
    if (problem !== null && !isSuspended) throw new ChainError("WRONG_MEMBER", problem, { member });
    // Reads the history, and lets the model prove itself on it, before a round depends on either. A slow pool is read on.
    const snapshot = await taker.take(head, signal);
    await scorer.score(snapshot, roster.markets, roundAt(head.timestamp, roster.roundLength));
    await this.#vitals.readAccounts(roster, signal);
    await this.#exchange.start();
    this.#noteHead(head);
    this.#vitals.read(head);
    this.#started = true;
    this.#following = this.#follow();
    const addresses = {
      http: this.httpAddress,
      page: this.pageAddress ?? undefined,
      transport: transport.address?.() ?? config.transport.listen,
    };
    log.info({ event: "node.ready", member, ...addresses, model: model.id }, "Node ready.");
  }

  checks(): readonly HealthCheck[] {
    const { rpc, contexts, endpoints, transport, clock, config } = this.#deps;
    const { pollMs, rpcTimeoutMs } = config.timing;
    const checks = healthChecks({
      started: this.#started,
      healthyEndpoints: rpc.healthy,
      endpoints: endpoints.length,
      connectedPeers: transport.connected().length,
      strangers: transport.strangers?.() ?? [],
      vitals: this.#vitals.state,
      quorum: contexts.current?.roster.quorum ?? 1,
      lastRound: this.#rounds.last,
      headAgeMs: clock.now() - this.#headAt,
      headMaxAgeMs: 3 * (rpcTimeoutMs + pollMs * 20),
      membership: contexts.current?.problem ?? null,
      keeping: this.#keeper.state,
      hooks: this.#hooks?.state ?? null,
      proposals: this.#proposals?.state ?? null,
    });
    return [
      ...checks,
      ...[this.#tripwires, this.#protection, this.#vaults].flatMap((part) => part?.check ?? []),
    ];
  }

  status(): object {
    const { config, model, transport, clock, signer, contexts } = this.#deps;
    const { number, timestamp } = this.#head ?? {};
    const connected = new Set(transport.connected());
    const shown = redactConfig(config);
    return {
      name: config.name,
      member: config.member,
      uptimeMs: Math.round(clock.now() - this.#startedAt),
      rssBytes: process.memoryUsage.rss(),
      model: { id: model.id, sha256: model.sha256 },
      signer: signer.address,
      configHash: sha256(toUtf8Bytes(JSON.stringify(shown))),
      config: shown,
      configDigest: contexts.current?.roster.configDigest ?? null,
      peers: config.transport.peers.map(({ member }) => ({ member, connected: connected.has(member) })),
      head: number === undefined ? null : { number: Number(number), timestamp: Number(timestamp) },
      lastRound: this.#rounds.last,
      keeping: this.#keeper.state,
      gasAccounts: this.#vitals.state.accounts,
      hooks: this.#hooks?.state,
      proposals: this.#proposals?.state.proposals,
      tripwires: this.#tripwires?.state,
      deleverager: this.#protection?.state,
      timings: this.#rounds.timings,
    };
  }

  /** Ends every wait, closes what is open; resolves when nothing of the node is left. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    const { rpc, store, model, log, mirrors, contexts } = this.#deps;
    this.#stop.abort();
    await Promise.all([
      this.#rounds.close(),
      this.#keeper.close(),
      this.#vitals.close(),
      this.#hooks?.close(),
      this.#vaults?.close(),
      this.#proposals?.close(),
      this.#tripwires?.close(),
      this.#protection?.close(),
      this.#following,
      this.#exchange.close(),
      this.#server?.close(),
      this.#page?.close(),
      ...contexts.pools.map(async (pool) => pool.close?.()),
    ]);
    for (const chain of [{ rpc }, ...mirrors]) chain.rpc.close();
    await Promise.all([model.close(), this.#deps.shadowModel?.close()]);
    store.close();
    if (this.#started) log.info({ event: "node.stopped" }, "Node stopped.");
  }

  #metrics(): Promise<string> {
    const { metrics, transport, contexts } = this.#deps;
    showChecks(
      this.checks(),
      { strangers: transport.strangers?.() ?? [], lastRound: this.#rounds.last },
      metrics,
    );
    metrics.set("breakwater_resident_bytes", process.memoryUsage.rss());
    const roster = contexts.current?.roster;
    if (roster !== undefined) {
      metrics.set("breakwater_quorum", roster.quorum);
      metrics.set("breakwater_round_length_seconds", Number(roster.roundLength));
    }
    return metrics.text();
  }

  #noteRound({ outcome = "failed", aggregate }: RoundRecord): void {
    const hasNoScore = aggregate.length > 0 && aggregate.every(({ scoreBps }) => scoreBps === null);
    if (outcome !== "dropped")
      this.#missed = outcome === "failed" || outcome === "no-quorum" || hasNoScore ? this.#missed + 1 : 0;
    this.#deps.metrics.set("breakwater_rounds_missed", this.#missed);
    if (this.#head !== null) this.#vitals.read(this.#head, true);
  }

  #noteHead(head: Block): void {
    this.#head = head;
    this.#headAt = this.#deps.clock.now();
  }

  async #follow(): Promise<void> {
    const { signal } = this.#stop;
    const { clock, log } = this.#deps;
    const onPoll = () => {
      this.#headAt = clock.now();
    };
    for await (const head of followHeads({ ...this.#deps, onPoll }, signal)) {
      this.#noteHead(head);
      this.#tripwires?.onHead(head);
      this.#protection?.onHead();
      this.#vaults?.onHead(head);
      try {
        await this.#rounds.onHead(head, signal);
        this.#keeper.onHead(head);
        this.#vitals.read(head);
        this.#proposals?.onHead(head);
      } catch (error) {
        if (!signal.aborted)
          log.error({ event: "head.failed", reason: messageOf(error) }, "A head was lost.");
      }
    }
  }
}
