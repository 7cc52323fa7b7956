// A ledger from 0.9.0 on rates each member's one committed forecast. witness.ts serves the earlier ones.
import { ZeroHash, dataSlice } from "ethers";
import { pinnedAt } from "../../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { readAllLogs, readStretches } from "../../chain/logs.ts";
import { findSnapshotBlock } from "../../chain/rounds.ts";
import { readMany, readOptionalView, readView } from "../../chain/views.ts";
import { reportTuple } from "../../consensus/oracle.ts";
import { commitAbi, forecastsAbi, shadowAbi } from "../../lib/abi.ts";
import { lookWithin } from "../../lib/clock.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { KeptRound } from "../../store/sqlite.ts";
import { deliver } from "./deliver.ts";
import { isCountable } from "./ledger.ts";
import type { LedgerState, Look, RoundWindows } from "./ledger.ts";
import type { KeepingCall, KeepingDeps } from "./types.ts";
import { batchOf } from "./witness.ts";
import type { Batch, WitnessResult } from "./witness.ts";

export const COMMIT_GAS = 200_000n;
const GAS_PER_MEMBER = 50_000n;
export const SHADOW_ACCOUNT_GAS = 200_000n;

const NONE = ZeroHash as Hex;

const listMembers = (bitmap: bigint): number[] =>
  Array.from({ length: 32 }, (_, member) => member).filter(
    (member) => ((bitmap >> BigInt(member)) & 1n) === 1n,
  );

/** The last second in which a forecast can be committed outside of the report. */
export const findCommitDeadline = (
  observedAt: bigint,
  { roundLength }: Pick<LedgerState, "roundLength">,
): bigint => observedAt + roundLength / 2n;

export async function readCommitted(kept: KeptRound, ledger: Hex, at: PinnedReader): Promise<number[]> {
  return listMembers(
    await readView(commitAbi.at(ledger).committedMembers(kept.configDigest, kept.observedAt), at),
  );
}

interface CommitInput extends Required<Pick<LedgerState, "quorum" | "roundLength" | "commits">> {
  readonly kept: KeptRound;
  readonly member: number;
  /** How long others are left to go first, where no report commits the forecasts. */
  readonly waitMs: number;
}

/**
 * Commits this member's forecast if the round's report has left it out. With an oracle of 0.8.0 that holds for every member,
 * so the first in turn commits all forecasts that it has.
 */
export async function commitForecasts(input: CommitInput, deps: KeepingDeps): Promise<WitnessResult> {
  const { kept, member, quorum, commits, waitMs } = input;
  const { store, rpc, contracts, signal } = deps;
  const isReported = commits === "by-report";
  const readAt = (block: Block): Promise<number[]> =>
    readCommitted(kept, contracts.ledger, pinnedAt(deps, block));
  const findOwn = async (block: Block) => ((await readAt(block)).includes(member) ? block : null);

  const seen = deps.heads.count();
  if (!isReported && (await findOwn(await rpc.head(signal))) === null)
    await lookWithin(waitMs, deps, findOwn, signal, seen);

  const head = await rpc.head(signal);
  const members = await readAt(head);
  if (members.length >= quorum) store.keepRound({ ...kept, members });

  const held = batchOf(store.observationsOf(kept.round), kept).map(({ signed }) => signed);
  const observations = held.filter(
    (one) => !members.includes(one.member) && (one.member === member || !isReported),
  );
  // A round that was not worth a report is not worth a transaction of every member.
  if ((isReported ? members : held).length < quorum) return "too-few";
  if (observations.length === 0 || members.includes(member)) return "by-other";
  if (head.timestamp > findCommitDeadline(kept.observedAt, input)) return "too-late";

  const report = reportTuple({ header: kept, observations }, 0n);
  const { target, data } = commitAbi
    .at(contracts.ledger)
    .commit(report, kept.committeeDigest, kept.marketsDigest);
  const gas = COMMIT_GAS + GAS_PER_MEMBER * BigInt(observations.length - 1);
  const about = { round: kept.round.toString(), members: observations.map((one) => one.member).join(" ") };
  const { outcome } = await deliver([{ job: "witness", target, data, gas, about }], kept.round, deps);

  return outcome === "mined" || outcome === "pending" ? "by-self" : "not-sent";
}

/** All committed forecasts of a round, from their events, or none if one is missing. `account` needs no signatures. */
export async function readCommittedBatch(kept: KeptRound, { deps, head, at }: Look): Promise<Batch> {
  const { oracle, ledger } = deps.contracts;
  const members = await readCommitted(kept, ledger, at);
  const topics = commitAbi.encodeFilterTopics("ForecastsCommitted", [kept.round]);
  const query = { address: [oracle, ledger], topics };
  const [reported = 0n] = (await readOptionalView(forecastsAbi.at(oracle).forecastsOf(kept.round), at)) ?? [];
  const found = new Map<number, Hex>();
  let awaitsReport = reported !== 0n;

  for await (const { logs } of readStretches(deps.rpc, query, kept.blockNumber, head.number, deps.signal)) {
    for (const log of logs) {
      const event = commitAbi
        .decodeEventLog("ForecastsCommitted", log.data, log.topics)
        .toObject() as Committed;
      if (event.configDigest !== kept.configDigest || event.observedAt !== kept.observedAt) continue;

      // The ledger takes no forecast of a member after the report has one, so the later event is the one that counts.
      const own = listMembers(event.members);
      const size = (event.scores.length - 2) / 2 / own.length;
      for (const [i, member] of own.entries())
        found.set(member, dataSlice(event.scores, i * size, (i + 1) * size) as Hex);

      awaitsReport &&= lowerHex((log as { address?: string }).address ?? "") !== oracle;
    }

    if (!awaitsReport && members.every((member) => found.has(member))) break;
  }

  const batch = members.flatMap((member) => {
    const scores = found.get(member);
    if (scores === undefined) return [];

    const observation = { ...kept, snapshotRoot: NONE, modelHash: NONE, explanationRoot: NONE, scores };
    return { signed: { member, observation, r: NONE, vs: NONE }, digest: NONE };
  });
  return batch.length === members.length ? batch : [];
}

interface Committed {
  readonly configDigest: Hex;
  readonly observedAt: bigint;
  readonly members: bigint;
  readonly scores: Hex;
}

type ShadowObservation = Parameters<ReturnType<typeof shadowAbi.at>["account"]>[0];

/** Counts every member's forecasts of models in shadow, so that none can leave out its bad ones. */
export async function planShadowCalls({ kept, windows }: RoundWindows, look: Look): Promise<KeepingCall[]> {
  const { deps, state, head, at } = look;
  const { shadow } = deps.contracts;
  const counted = windows.filter((window) => window.counted !== 0 && isCountable(window, look));
  if (shadow === undefined || counted.length === 0) return [];

  const newest = await readOptionalView(shadowAbi.at(shadow).newestRound(), at);
  if (newest === null || newest < kept.round) return [];

  const deadline = findCommitDeadline(kept.observedAt, state);
  const last =
    deadline < head.timestamp ? await findSnapshotBlock(deps.rpc, head, deadline + 1n, deps.signal) : head;
  const query = { address: shadow, topics: shadowAbi.encodeFilterTopics("ShadowCommitted", [kept.round]) };
  const logs = await readAllLogs(deps.rpc, query, kept.blockNumber, last.number, deps.signal);

  const calls = logs.flatMap((log) => {
    const event = shadowAbi.decodeEventLog("ShadowCommitted", log.data, log.topics);
    const [, observation, r, vs] = event as unknown as [bigint, ShadowObservation, Hex, Hex];

    return counted.map(({ index }): KeepingCall => ({
      job: "shadow",
      target: shadow,
      data: shadowAbi.at(shadow).account(observation, index, r, vs).data,
      gas: SHADOW_ACCOUNT_GAS,
      about: { round: kept.round.toString(), index },
    }));
  });

  // What the ledger refuses is an abstention, was counted already, or is of a model that has left the shadow.
  const answers = await readMany(calls, at);
  return calls.filter((_, i) => answers[i] !== null);
}
