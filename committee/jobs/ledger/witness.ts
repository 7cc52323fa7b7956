import { concat, keccak256 } from "ethers";
import { ledgerAbi } from "../../lib/abi.ts";
import { lookWithin } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import { pinnedAt } from "../../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { readView } from "../../chain/views.ts";
import { decodeMessage } from "../../consensus/network/messages.ts";
import type { RoundHeader, SignedObservation } from "../../consensus/report/observation.ts";
import type { KeptRound, StoredObservation } from "../../store/sqlite.ts";
import { deliver } from "./deliver.ts";
import type { KeepingDeps } from "./types.ts";

/** Observations of one header, one a member, ascending; each with the digest that was signed. */
export type Batch = readonly { readonly signed: SignedObservation; readonly digest: Hex }[];

/** What is kept of a round, of the header given. Whoever signed twice is left out: there is a court for it. */
export function batchOf(
  stored: readonly StoredObservation[],
  header: Pick<RoundHeader, "configDigest" | "observedAt" | "blockHash">,
): Batch {
  return [...Map.groupBy(stored, ({ member }) => member).values()]
    .flatMap((own) => (own.length === 1 ? own : []))
    .flatMap(({ payload, digest }) => {
      const message = decodeMessage(payload);
      return message?.type === "reveal" ? { signed: message.signed, digest } : [];
    })
    .filter(
      ({ signed: { observation } }) =>
        observation.configDigest === header.configDigest &&
        observation.observedAt === header.observedAt &&
        observation.blockHash === header.blockHash,
    )
    .sort((a, b) => a.signed.member - b.signed.member);
}

export const membersOf = (batch: Batch): readonly number[] => batch.map(({ signed }) => signed.member);

/** As `SkillLedger.witness` takes it: keccak256 of the digests, one after the other. */
export const batchHash = (batch: Batch): Hex => keccak256(concat(batch.map(({ digest }) => digest))) as Hex;

/**
 * What another member may have witnessed of the same round: everything, or all but one or two that came late to it. Of
 * at least a quorum, the largest first.
 */
export function likelyBatches(batch: Batch, quorum: number): readonly Batch[] {
  const members = membersOf(batch);
  const one = members.map((member) => [member]);
  const two = members.flatMap((first, index) => members.slice(index + 1).map((second) => [first, second]));
  return [[], ...one, ...two]
    .map((late) => batch.filter(({ signed }) => !late.includes(signed.member)))
    .filter(({ length }) => length >= Math.max(1, quorum));
}

/** Those of a round's batches that somebody has witnessed in time. */
export async function witnessedOf(
  batches: readonly Batch[],
  latest: bigint,
  ledger: Hex,
  at: PinnedReader,
): Promise<readonly Batch[]> {
  const ask = ledgerAbi.at(ledger);
  const times = await Promise.all(batches.map((batch) => readView(ask.witnessedAt(batchHash(batch)), at)));
  return batches.filter((_, index) => {
    const time = times[index] ?? 0n;
    return time !== 0n && time <= latest;
  });
}

export type WitnessResult = "by-self" | "by-other" | "too-few" | "too-late" | "not-sent";

interface WitnessInput {
  readonly kept: KeptRound;
  readonly quorum: number;
  readonly maxAge: bigint;
  /** This node's own index: what a batch leaves out of its own it witnesses by itself. */
  readonly member: number;
  /** How long others are left to go first. */
  readonly waitMs: number;
}

/**
 * How long a member leaves the others to go first: whoever has sent the report goes at once, so that one member pays for
 * both, and the others step in from the first stage on.
 */
export const witnessWaitMs = (rank: number, stageMs: number, hasSentReport: boolean): number =>
  hasSentReport ? 0 : Math.max(rank, 1) * stageMs;

/**
 * For a ledger up to 0.8.0. Has the observations of a round recorded on chain while nobody can know how they turn out: all that are held, those
 * that the report left out too. Reads the chain before its turn and after it, and pays only for what is missing.
 */
export async function witnessRound(
  { kept, quorum, maxAge, member, waitMs }: WitnessInput,
  deps: KeepingDeps,
): Promise<WitnessResult> {
  const { store, rpc, contracts, signal } = deps;
  const latest = kept.observedAt + maxAge;
  const held = () => batchOf(store.observationsOf(kept.round), kept);
  const lookAt = async (head: Block) => {
    const likely = likelyBatches(held(), quorum);
    return (await witnessedOf(likely, latest, contracts.ledger, pinnedAt(deps, head)))[0] ?? null;
  };
  const lookNow = async () => lookAt(await rpc.head(signal));
  if (held().length < quorum) return "too-few";
  const seen = deps.heads.count();
  const standing =
    (await lookNow()) ?? (await lookWithin(waitMs, deps, lookAt, signal, seen)) ?? (await lookNow());
  const head = await rpc.head(signal);
  if (standing === null) {
    if (head.timestamp > latest) return "too-late";
    const batch = held();
    if (!(await send(batch, kept.round, deps))) return "not-sent";
    store.keepRound({ ...kept, members: membersOf(batch) });
    return "by-self";
  }
  store.keepRound({ ...kept, members: membersOf(standing) });
  const own = held().filter(({ signed }) => signed.member === member);
  if (own.length === 0 || membersOf(standing).includes(member)) return "by-other";
  const [alone] = await witnessedOf([own], latest, contracts.ledger, pinnedAt(deps, head));
  if (alone !== undefined) return "by-other";
  return (await send(own, kept.round, deps)) ? "by-self" : "not-sent";
}

const WITNESS_GAS = 60_000n;

async function send(batch: Batch, round: bigint, deps: KeepingDeps): Promise<boolean> {
  const { ledger: target } = deps.contracts;
  const data = ledgerAbi.at(target).witness(batchHash(batch)).data;
  const about = { round: round.toString(), members: membersOf(batch).join(" ") };
  const call = { job: "witness", target, data, gas: WITNESS_GAS, about } as const;
  const { outcome } = await deliver([call], round, deps);
  return outcome === "mined" || outcome === "pending";
}
