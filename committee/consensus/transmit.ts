import { keccakOf, encodeWord } from "../lib/abi-words.ts";
import { lookWithin } from "../lib/clock.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { Logger } from "../lib/logger.ts";
import type { Block } from "../chain/chain-reader.ts";
import type { Voters } from "../chain/roster.ts";
import type { MarketPreview, QuorumReport } from "./quorum/select.ts";
import { ChainError } from "../chain/errors.ts";
import { isOverFeeCap } from "../chain/fee-cap.ts";
import { encodeSubmit, isOnlyEarly, readScores, revertIn } from "./oracle.ts";
import type { StoredScore } from "./oracle.ts";
import type { Rpc } from "../chain/rpc.ts";
import { sendAndWait, sendPatiently, UNTIL_CALLED_OFF_MS } from "../chain/send.ts";
import type { Outgoing, SendDeps } from "../chain/send.ts";

/** When a market's score is worth a report: moved by so much, or this old. Two zeros: every round. */
export interface DuePolicy {
  readonly deviationBps: number;
  readonly maxAgeSeconds: number;
}

/**
 * Bit i for every market that the report would move on: newer than what is stored, voted on by a quorum, and due by
 * deviation or by age.
 */
export function dueMask(
  round: bigint,
  observedAt: bigint,
  preview: readonly MarketPreview[],
  stored: readonly StoredScore[],
  policyOf: (marketId: Hex) => DuePolicy,
): bigint {
  let mask = 0n;
  preview.forEach(({ marketId, scoreBps }, index) => {
    const standing = stored[index];
    if (scoreBps === null || standing === undefined || standing.round >= round) return;
    if (standing.round === 0n || isDue(scoreBps, observedAt, standing, policyOf(marketId))) {
      mask |= 1n << BigInt(index);
    }
  });
  return mask;
}

function isDue(
  scoreBps: number,
  observedAt: bigint,
  stored: StoredScore,
  { deviationBps, maxAgeSeconds }: DuePolicy,
): boolean {
  const moved = Math.abs(scoreBps - stored.scoreBps);
  const age = Number(observedAt - stored.observedAt);
  if (deviationBps === 0 && maxAgeSeconds === 0) return true;
  return (deviationBps > 0 && moved >= deviationBps) || (maxAgeSeconds > 0 && age >= maxAgeSeconds);
}

/**
 * Who sends first: members in the order of `keccak256(configDigest, round, member)`, the same for everybody, other in
 * every round, and known only once the configuration is.
 */
export function transmissionOrder(
  configDigest: Hex,
  round: bigint,
  members: readonly number[],
): readonly number[] {
  return members
    .map((member) => ({
      member,
      key: keccakOf(configDigest + encodeWord(round).slice(-16) + encodeWord(member).slice(-2)),
    }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ member }) => member);
}

/**
 * Whose turn a round is: so many members (`rank`) go before this one, out of all that are not suspended (`members`).
 * Whoever is not one of them comes last.
 */
export function turnOf(
  { configDigest, members }: Pick<Voters, "configDigest" | "members">,
  round: bigint,
  member: number,
): { readonly rank: number; readonly members: number } {
  const active = members.filter(({ suspended }) => !suspended).map(({ index }) => index);
  const rank = transmissionOrder(configDigest, round, active).indexOf(member);
  return { rank: rank < 0 ? active.length : rank, members: active.length };
}

interface TransmitDeps extends SendDeps {
  readonly member: number;
  readonly rpc: Rpc;
  readonly oracle: Hex;
  readonly multicall: Hex;
  readonly log: Logger;
  readonly dryRun: boolean;
  readonly policyOf: (marketId: Hex) => DuePolicy;
  /** Calldata for an oracle that takes its reports otherwise than RiskOracle does. */
  readonly encode?: typeof encodeSubmit;
  /** Whether it waits until the account is free, and replaces nothing. */
  readonly isPatient?: boolean;
}

export type TransmitResult =
  | { readonly outcome: "accepted"; readonly by: "self" | "other"; readonly txHash?: Hex }
  | { readonly outcome: "nothing-due" | "dry-run" };

const BY_OTHER: TransmitResult = { outcome: "accepted", by: "other" };

/**
 * Sees a report onto the chain. The member of rank k waits k stages, reads the oracle again and sends only what is
 * still missing; when all ranks went by and it still is, everybody's turn comes again. Rejects when the signal fires.
 */
export async function transmit(
  report: QuorumReport,
  { configDigest, members, markets }: Voters,
  deps: TransmitDeps,
  signal: AbortSignal,
): Promise<TransmitResult> {
  const { oracle, wallet, log } = deps;
  const { round, observedAt } = report.header;
  const marketIds = markets.map(({ id }) => id);
  const readStored = async (known?: Block) => {
    const { hash: blockHash } = known ?? (await deps.rpc.head(signal));
    return readScores(oracle, marketIds, { reader: deps.rpc, multicall: deps.multicall, blockHash, signal });
  };
  const maskOf = (stored: readonly StoredScore[]) =>
    dueMask(round, observedAt, report.preview, stored, deps.policyOf);
  const isDone = async (head?: Block) => maskOf(await readStored(head)) === 0n || null;
  /** One turn: simulate, send, wait for the receipt. Null when the turn brought nothing and others should go on. */
  const attempt = async (mostMarkets = Infinity): Promise<TransmitResult | null> => {
    const due = maskOf(await readStored());
    if (due === 0n) return BY_OTHER;

    const bits = listBits(due).slice(0, mostMarkets);
    const mask = bits.reduce((all, bit) => all | bit, 0n);
    const data = (deps.encode ?? encodeSubmit)(report, mask);
    const usual = gasLimit(report.observations.length, markets.length);
    try {
      const gas = (await wallet.simulate(oracle, data, usual, signal).catch(throwUnlessEarly)) ?? usual;
      const onSent: Outgoing["onSent"] = ({ hash, nonce }) => {
        log.info({ event: "report.sent", round: round.toString(), txHash: hash, nonce }, "Report sent.");
      };

      const call = { to: oracle, data, gas, round, onSent };
      const result = deps.isPatient
        ? await sendPatiently({ ...call, priority: "idle" }, UNTIL_CALLED_OFF_MS, deps, signal)
        : await sendAndWait({ ...call, priority: "report" }, deps, signal);
      if (result.outcome === "mined" && mask !== due) return await attempt(mostMarkets);
      if (result.outcome === "mined") return { outcome: "accepted", by: "self", txHash: result.txHash };
    } catch (error) {
      signal.throwIfAborted();
      // The oracle takes the markets of a round in several reports too.
      if (isOverFeeCap(error) && bits.length > 1) return attempt(Math.ceil(bits.length / 2));

      const revert = revertIn(error);
      const fields = { event: "report.refused", round: round.toString(), reason: revert ?? messageOf(error) };
      log.warn(fields, "The report was not taken.");
      if (revert !== null && (await isDone())) return BY_OTHER;
    }
    return null;
  };

  const seen = deps.heads.count();
  const stored = await readStored();
  if (maskOf(stored) === 0n)
    return stored.some((record) => record.round >= round) ? BY_OTHER : { outcome: "nothing-due" };
  if (deps.dryRun) return { outcome: "dry-run" };
  const turn = turnOf({ configDigest, members }, round, deps.member);
  for (let stages = turn.rank; ; stages = turn.members) {
    if (stages > 0 && (await lookWithin(stages * deps.stageMs, deps, isDone, signal, seen))) return BY_OTHER;
    const sent = await attempt();
    if (sent !== null) return sent;
  }
}

/** The bits of a mask, the lowest first. */
const listBits = (mask: bigint): bigint[] =>
  Array.from(mask.toString(2), (_, place) => mask & (1n << BigInt(place))).filter((bit) => bit !== 0n);

/** What the oracle refuses only because the snapshot's block is not past yet, it takes in the next block. */
function throwUnlessEarly(error: unknown): null {
  if (error instanceof ChainError && isOnlyEarly(error.data["data"])) return null;
  throw error;
}

/** Enough under Osaka's rules, of which only what is used is paid: base, one signature each, one slot and event per market. */
export function gasLimit(observations: number, markets: number): bigint {
  const perObservation = 15_000 + 1_500 * markets;
  return BigInt(150_000 + observations * perObservation + markets * 60_000);
}
