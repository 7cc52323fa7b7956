import { withDeadline } from "../../lib/clock.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Voters } from "../../chain/roster.ts";
import type { SharedRound } from "../network/exchange.ts";
import type { AcceptedObservation } from "../network/round-book.ts";
import type { RoundHeader, SignedObservation } from "../report/observation.ts";
import { unpackScores } from "../report/scores.ts";
import { countVotes, lackOf } from "./aggregate.ts";
import type { Lack, Tally } from "./aggregate.ts";

interface CollectDeps {
  readonly quorum: number;
  /** How long connected stragglers are waited for once a quorum stands. */
  readonly graceMs: number;
  /** After how long without a quorum `onShort` is told; the waiting goes on. */
  readonly patienceMs: number;
  readonly clock: Clock;
  readonly onShort: (observations: number) => void;
}

/**
 * Waits for a quorum until the signal fires, and then for those that may still answer, at most the grace. What came is in
 * the shared round; whether it is enough is for the selection to say. Resolves with the copies that the selection may
 * use: none unless the patience ran out.
 */
export async function collect(
  shared: SharedRound,
  { clock, quorum, graceMs, patienceMs, onShort }: CollectDeps,
  signal: AbortSignal,
): Promise<readonly AcceptedObservation[]> {
  const until = async (isOver: () => boolean, over: AbortSignal) => {
    while (!isOver() && !over.aborted) await shared.changed(over);
  };
  const hasQuorum = () => shared.accepted.size >= quorum;
  const hasQuorumWithCopies = () => shared.accepted.size + shared.copies().length >= quorum;
  await withDeadline(clock, patienceMs, signal, (over) => until(hasQuorum, over));
  if (!hasQuorumWithCopies() && !signal.aborted) onShort(shared.accepted.size);
  await until(hasQuorumWithCopies, signal);
  const isEverybody = () => shared.expected().length === 0;
  if (!isEverybody()) await withDeadline(clock, graceMs, signal, (over) => until(isEverybody, over));
  return hasQuorum() ? [] : shared.copies();
}

/** What the contract will make of one market. */
export interface MarketPreview extends Pick<Tally, "contributors" | "scoreBps" | "spreadBps"> {
  readonly marketId: Hex;
}

/** A quorum of observations, ready to be sent. */
export interface QuorumReport {
  readonly header: RoundHeader;
  /** Ascending by member. */
  readonly observations: readonly SignedObservation[];
  readonly preview: readonly MarketPreview[];
}

export type Selection =
  { readonly ok: true; readonly report: QuorumReport } | ({ readonly ok: false } & Lack);

/**
 * Chooses what goes into the report: everybody who committed in time. Those who came late, and after them the copies, only
 * fill a quorum that the report or one of its markets lacks, the lowest indices first.
 */
export function selectReport(
  header: RoundHeader,
  accepted: Iterable<AcceptedObservation>,
  roster: Voters,
  copies: readonly AcceptedObservation[] = [],
): Selection {
  const all = [...[...accepted].sort(byMember), ...copies.toSorted(byMember)].map((one) =>
    speakerOf(one, roster),
  );
  const lack = lackOf(all, roster);
  if (lack !== null) return { ok: false, ...lack };
  const votersOf = (speakers: readonly Speaker[], market: number) =>
    speakers.filter(({ scores }) => (scores[market]?.scoreBps ?? null) !== null);
  const quorums = [all, ...roster.markets.map((_, market) => votersOf(all, market))];
  const chosen = new Set(all.filter(({ late }) => !late));
  for (const voters of quorums.filter((some) => lackOf(some, roster) === null)) {
    const isShort = () =>
      lackOf(
        voters.filter((one) => chosen.has(one)),
        roster,
      ) !== null;
    for (const voter of voters) if (!chosen.has(voter) && isShort()) chosen.add(voter);
  }
  const speakers = [...chosen].sort(byMember);
  const preview = roster.markets.map(({ id: marketId }, index): MarketPreview => {
    const ballots = speakers.flatMap(({ scores, modelHash, operator, weightBps }) => {
      const score = scores[index];
      return score === undefined ? [] : { modelHash, operator, weightBps, ...score };
    });
    return { marketId, ...countVotes(ballots, roster) };
  });
  return { ok: true, report: { header, observations: speakers.map(({ signed }) => signed), preview } };
}

const byMember = (a: Pick<AcceptedObservation, "signed">, b: typeof a): number =>
  a.signed.member - b.signed.member;

type Speaker = ReturnType<typeof speakerOf>;

function speakerOf({ signed, late }: AcceptedObservation, { members, markets }: Voters) {
  const { modelHash, scores } = signed.observation;
  const { operator = "0x", weightBps = 0 } = members[signed.member] ?? {};
  return { signed, late, modelHash, operator, weightBps, scores: unpackScores(scores, markets.length) ?? [] };
}
