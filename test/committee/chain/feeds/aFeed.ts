import type { FeedRound, ReadRounds } from "../../../../committee/chain/feeds/feed.ts";

/** A proxy's feed in memory: phases of rounds. A round without a time is missing, one without a price is there. */
export type Phases = readonly (readonly Omit<FeedRound, "id">[])[];

const idOf = (phase: number, round: number) => (BigInt(phase + 1) << 64n) | BigInt(round + 1);

export function newestRound(phases: Phases): FeedRound {
  const round = phases.at(-1)!.length - 1;
  return { id: idOf(phases.length - 1, round), ...phases.at(-1)![round]! };
}

/** What a reading comes to on this feed, and how many rounds it asked for. */
export async function readFrom<T>(
  phases: Phases,
  reading: (read: ReadRounds) => Promise<T>,
): Promise<{ readonly result: T; readonly asked: number }> {
  let asked = 0;
  const result = await reading((ids) => {
    asked += ids.length;
    const rounds = ids.map((id) => {
      const round = phases[Number(id >> 64n) - 1]?.[Number(BigInt.asUintN(64, id)) - 1];
      return round === undefined || round.updatedAt === 0n ? null : { id, ...round };
    });
    return Promise.resolve(rounds);
  });
  return { result, asked };
}

/** Every usable round, each phase from its first round on and until the next one's: what a search must find. */
export function everyRound(phases: Phases): readonly FeedRound[] {
  let rounds: readonly FeedRound[] = [];
  for (const [phase, written] of phases.entries()) {
    const its = written
      .map((round, index) => ({ id: idOf(phase, index), ...round }))
      .filter(({ answer, updatedAt }) => answer > 0n && updatedAt > 0n);
    const turn = its[0]?.updatedAt;
    rounds = [...rounds.filter(({ updatedAt }) => turn === undefined || updatedAt < turn), ...its];
  }
  return rounds;
}
