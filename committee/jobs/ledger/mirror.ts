import { encodeSubmit, newestRound, readScores, revertIn } from "../../consensus/oracle.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { sendAndWait } from "../../chain/send.ts";
import { gasLimit } from "../../consensus/transmit.ts";
import type { MirrorConfig } from "../../config.ts";
import { oracleAbi } from "../../lib/abi.ts";
import { sleepUnlessAborted } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { readView } from "../../chain/views.ts";
import type { NodeDeps } from "../../node/parts.ts";
import type { QuorumReport } from "../../consensus/quorum/select.ts";
import { findAccepted, readCalldata } from "../../consensus/accepted.ts";
import { bitsOf } from "./types.ts";

/** What the node shares, with the reader and the wallet of the mirror's own chain. */
export interface Mirror extends NodeDeps {
  /** Calls a relay off. */
  readonly signal: AbortSignal;
  readonly mirror: MirrorConfig;
  readonly home: Rpc;
}

interface RelayInput {
  readonly round: bigint;
  /** The snapshot block: the report is in a later one. */
  readonly blockNumber: bigint;
  readonly marketIds: readonly Hex[];
  /** So many members that carry too go first. */
  readonly rank: number;
}

interface Relayed {
  readonly outcome: "relayed" | "there" | "no-report" | "does-not-follow" | "refused" | "dry-run" | "failed";
  readonly reason?: string;
}

export interface MirrorState extends Relayed {
  readonly chainId: number;
  readonly round: bigint;
}

/**
 * Carries the round's accepted report to a mirror: the bytes that the home took, read back from its chain, since this
 * node may have selected another quorum. Waits its turn, reads the mirror again and sends only what is missing there.
 */
export async function relayReport(input: RelayInput, mirror: Mirror): Promise<MirrorState> {
  const { log, metrics, signal } = mirror;
  const { chainId } = mirror.mirror;
  const { round, marketIds } = input;
  const relayed = await relay(input, mirror).catch((error: unknown): Relayed => {
    signal.throwIfAborted();
    return { outcome: "failed", reason: messageOf(error) };
  });
  const { outcome, reason } = relayed;
  const fields = { event: `mirror.${outcome}`, chainId, round: round.toString(), reason };
  if (outcome === "failed") log.warn(fields, "A mirror could not be reached.");
  if (outcome === "refused") log.warn(fields, "A mirror refuses the report.");
  metrics.count("breakwater_mirror_relays_total", { chain: String(chainId), outcome });
  const newest = await readMirror(marketIds, { ...mirror.mirror, rpc: mirror.rpc }, signal).then(
    ({ stored }) => newestRound(stored),
    () => 0n,
  );
  if (newest > 0n)
    metrics.set("breakwater_mirror_lag_rounds", Number(round - newest), { chain: String(chainId) });
  return { chainId, round, ...relayed };
}

async function relay({ round, blockNumber, marketIds, rank }: RelayInput, deps: Mirror): Promise<Relayed> {
  const { mirror, rpc, wallet, clock, log, signal } = deps;
  const report = await acceptedReport(round, blockNumber, deps);
  if (report === null) return { outcome: "no-report" };
  if (!(await sleepUnlessAborted(clock, rank * mirror.stageMs, signal))) signal.throwIfAborted();
  const { stored, configDigest } = await readMirror(marketIds, { ...mirror, rpc }, signal);
  const mask = report.marketMask & bitsOf([...stored.keys()].filter((i) => (stored[i]?.round ?? 0n) < round));
  if (mask === 0n) return { outcome: "there" };
  if (configDigest !== report.header.configDigest) {
    return { outcome: "does-not-follow", reason: "it has not taken over the home's present configuration" };
  }
  const data = encodeSubmit(report, mask);
  let gas = gasLimit(report.observations.length, marketIds.length);
  try {
    gas = await wallet.simulate(mirror.oracle, data, gas, signal);
  } catch (error) {
    const reason = revertIn(error);
    if (reason === null) throw error;
    return { outcome: "refused", reason };
  }
  if (deps.dryRun) return { outcome: "dry-run" };
  const result = await sendAndWait({ to: mirror.oracle, data, gas, round, priority: "report" }, deps, signal);
  if (result.outcome === "busy") return { outcome: "failed", reason: "the gas account is busy" };

  const { txHash } = result;
  const mined = result.outcome === "pending" ? null : result.outcome === "mined";
  const fields = { event: "mirror.relayed", chainId: mirror.chainId, round: round.toString(), txHash };
  log.info({ ...fields, mined }, "Report relayed.");
  return mined === false
    ? { outcome: "refused", reason: `transaction ${txHash} failed` }
    : { outcome: "relayed" };
}

/** A report names no model: each oracle takes it from its roster. */
const NOT_CARRIED: Hex = "0x";

/** Header, observations and mask of the report that the home took; null when it took none, or none that can be read. */
async function acceptedReport(
  round: bigint,
  from: bigint,
  { home, config, signal }: Mirror,
): Promise<(Pick<QuorumReport, "header" | "observations"> & { readonly marketMask: bigint }) | null> {
  const { oracle } = config.chain;
  const { number: to } = await home.head(signal);
  const [header] = await findAccepted(home, oracle, { from, to, round }, signal);
  const calldata = header && (await readCalldata(home, header, signal));
  if (!calldata) return null;
  const observations = calldata.observations.map(({ member, r, vs, ...said }) => ({
    member,
    r,
    vs,
    observation: { ...header, modelHash: NOT_CARRIED, ...said },
  }));
  return { header, observations, marketMask: calldata.marketMask };
}

/** What a mirror holds of each market, and which configuration it verifies under. */
export async function readMirror(
  marketIds: readonly Hex[],
  { rpc, multicall, oracle }: Pick<MirrorConfig, "multicall" | "oracle"> & { readonly rpc: Rpc },
  signal: AbortSignal,
) {
  const { hash: blockHash } = await rpc.head(signal);
  const at = { reader: rpc, multicall, blockHash, signal };
  const digest = await readView(oracleAbi.at(oracle).configDigest(), at);
  return { stored: await readScores(oracle, marketIds, at), configDigest: lowerHex(digest) };
}
