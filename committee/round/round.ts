import { transmit } from "../chain/transmit.ts";
import { stopwatch } from "../lib/clock.ts";
import type { Hex } from "../lib/hex.ts";
import { SignerError } from "../lib/keys.ts";
import { toJson } from "../lib/json.ts";
import type { Block } from "../market/chain-reader.ts";
import type { Roster } from "../market/roster.ts";
import { assertCanonical, findSnapshotBlock, waitForConfirmations } from "../market/rounds.ts";
import type { Snapshot } from "../market/snapshot.ts";
import type { Exchange } from "../network/exchange.ts";
import type { NodeDeps } from "../parts.ts";
import { collect, selectReport } from "../quorum/select.ts";
import type { MarketPreview, QuorumReport } from "../quorum/select.ts";
import { ReportError } from "../report/observation.ts";
import type { Observation, RoundHeader, SignedObservation } from "../report/observation.ts";
import type { ScoredMarket } from "../report/scorer.ts";
import { packScores } from "../report/scores.ts";
import type { RoundContext } from "./context.ts";

/** What is known of one round so far; /status shows the newest. */
export interface RoundRecord {
  round: bigint;
  observedAt?: bigint;
  blockNumber?: bigint;
  blockHash?: Hex;
  outcome?: "accepted" | "no-quorum" | "nothing-due" | "dropped" | "dry-run" | "failed";
  reason?: string;
  observations: number;
  members: readonly number[];
  scores: readonly ScoredMarket[];
  aggregate: readonly MarketPreview[];
  txHash?: Hex;
}

export interface RoundNotes {
  readonly record: RoundRecord;
  /** Milliseconds by step, filled in as the round goes. */
  readonly steps: Partial<Record<Step, number>>;
  /** Set once the snapshot block is known, so that a reorg can be noticed. */
  block: Block | null;
}

export const STEPS = [
  "snapshot",
  "features",
  "inference",
  "calibrate",
  "explain",
  "sign",
  "share",
  "quorum",
  "transmit",
] as const;
type Step = (typeof STEPS)[number];

export interface RoundDeps extends NodeDeps {
  readonly exchange: Exchange;
}

/**
 * One round from its snapshot block to its report on chain. What it learns goes into `notes`, which is complete as far
 * as the round came when it rejects.
 */
export async function runRound(
  notes: RoundNotes,
  head: Block,
  deps: RoundDeps,
  signal: AbortSignal,
): Promise<void> {
  const { record, steps } = notes;
  const lap = stopwatch(deps.clock);
  const { context, snapshot } = await observe(notes, head, deps, signal);
  const { roster, scorer, modelHash, problem } = context;
  const { block, configDigest } = snapshot;
  const header = {
    configDigest,
    round: record.round,
    observedAt: block.timestamp,
    blockNumber: block.number,
    blockHash: block.hash,
  };
  steps.snapshot = lap();

  const { markets, explanationRoot, grounds, ms } = await scorer.score(
    snapshot,
    roster.markets,
    record.round,
  );
  record.scores = markets;
  Object.assign(steps, ms);
  lap();

  const said = { snapshotRoot: snapshot.root, modelHash, explanationRoot, scores: packScores(markets) };
  const own = await sign({ ...header, ...said }, problem, record, deps, signal);
  if (own !== null) {
    deps.store.keepGrounds(record.round, toJson(grounds));
    steps.sign = lap();
  }

  const report = await agree(own, header, roster, notes, deps, signal);
  if (report === null) return;
  lap();

  await assertCanonical(deps.rpc, block, signal);
  await send(report, roster, record, deps, signal);
  steps.transmit = lap();
}

/** How long an endpoint may lag behind another before the round is tried again. */
const MAX_LAG_MS = 5_000;

/** Finds the round's block and takes the snapshot there, under the configuration that is in force at that block. */
async function observe(
  notes: RoundNotes,
  head: Block,
  { contexts, rpc, log, clock, pollMs, config }: RoundDeps,
  signal: AbortSignal,
): Promise<{ readonly context: RoundContext; readonly snapshot: Snapshot }> {
  const { record } = notes;
  const standing = contexts.current ?? (await contexts.at(head, signal));
  const block = await findSnapshotBlock(rpc, head, record.round * standing.roster.roundLength, signal);
  const { number: blockNumber, hash: blockHash, timestamp: observedAt } = block;
  notes.block = block;
  Object.assign(record, { observedAt, blockNumber, blockHash });
  const found = { blockNumber: Number(blockNumber), blockHash, observedAt: Number(observedAt) };
  log.info({ event: "round.started", round: record.round.toString(), ...found }, "Round started.");
  const patience = { confirmations: config.chain.confirmations, pollMs, clock };
  await waitForConfirmations(rpc, block, head, patience, signal);
  await rpc.agree(block, MAX_LAG_MS, signal);
  const snapshot = await standing.taker.take(block, signal);
  if (snapshot.configDigest === standing.roster.configDigest) return { context: standing, snapshot };
  // The committee, its models or the markets changed: everything is read again under the new digest.
  const context = await contexts.at(block, signal);
  return { context, snapshot: await context.taker.take(block, signal) };
}

/** The own observation; null when this node may not or cannot sign, or signed this round otherwise before: it only listens then. */
async function sign(
  observation: Observation,
  problem: string | null,
  record: RoundRecord,
  { config, signer, log }: RoundDeps,
  signal: AbortSignal,
): Promise<SignedObservation | null> {
  const round = record.round.toString();
  const leave = (reason: string): null => {
    record.reason = reason;
    log.warn({ event: "round.unsigned", round, reason }, "Not signed.");
    return null;
  };
  if (problem !== null) return leave(problem);
  try {
    const signed = await signer.sign(config.member, observation, signal);
    const scores = record.scores.map(({ scoreBps }) => scoreBps);
    log.info({ event: "round.signed", round, scores }, "Observation signed.");
    return signed;
  } catch (error) {
    if (!(error instanceof ReportError || error instanceof SignerError)) throw error;
    return leave(error.message);
  }
}

/** Shares and collects until a quorum stands; null when what stands may not be reported. */
async function agree(
  own: SignedObservation | null,
  header: RoundHeader,
  roster: Roster,
  { record, steps }: RoundNotes,
  { config, domain, exchange, clock, log }: RoundDeps,
  signal: AbortSignal,
): Promise<QuorumReport | null> {
  const { quorum, members, markets } = roster;
  const { round } = header;
  const started = clock.now();
  const verify = { domain, header, members, markets: markets.length };
  const shared = exchange.share({ round, quorum, verify, own }, signal);
  const noteShort = (lack: string): void => {
    record.outcome = "no-quorum";
    record.observations = shared.accepted.size;
    record.reason = `No quorum: ${lack}`;
    const fields = { event: "round.no-quorum", round: round.toString(), quorum };
    log.warn({ ...fields, observations: record.observations }, `${record.reason}.`);
  };
  const { revealDelayMs, graceMs } = config.timing;
  const onShort = (observations: number) => {
    noteShort(`${observations} of ${quorum}`);
  };
  const patience = { quorum, graceMs, patienceMs: revealDelayMs + graceMs, clock, onShort };
  await collect(shared, patience, signal);
  const revealedAt = shared.revealedAt() ?? started;
  steps.share = revealedAt - started;
  record.observations = shared.accepted.size;
  record.members = [...shared.accepted.keys()].sort((a, b) => a - b);
  const selection = selectReport(header, shared.accepted.values(), roster);
  steps.quorum = clock.now() - revealedAt;
  signal.throwIfAborted();
  if (!selection.ok) {
    noteShort(`${selection.found} of ${selection.needed} ${selection.reason}`);
    return null;
  }
  delete record.outcome;
  delete record.reason;
  record.aggregate = selection.report.preview;
  log.info({ event: "round.quorum", round: round.toString(), members: record.members }, "Quorum.");
  return selection.report;
}

/** Sees the report onto the chain, whoever sends it. */
async function send(
  report: QuorumReport,
  roster: Roster,
  record: RoundRecord,
  deps: RoundDeps,
  signal: AbortSignal,
): Promise<void> {
  const { config, wallet, metrics, log } = deps;
  const { chain, due, member } = config;
  const counting: typeof wallet = {
    ...wallet,
    send: (...call) => {
      metrics.count("breakwater_reports_sent_total");
      return wallet.send(...call);
    },
  };
  const policyOf = (marketId: Hex) => due.markets[marketId] ?? due;
  const { oracle, multicall } = chain;
  const result = await transmit(
    report,
    roster,
    { ...deps, member, oracle, multicall, policyOf, wallet: counting },
    signal,
  );
  record.outcome = result.outcome;
  if (result.outcome !== "accepted") return;
  const { by, txHash } = result;
  if (txHash !== undefined) record.txHash = txHash;
  log.info({ event: "report.accepted", round: record.round.toString(), by, txHash }, "Report accepted.");
}
