import type { ProposalSnapshot, ProposalVote } from "./snapshot.ts";

const SCALE = 1_000_000_000_000n;

/** part / whole as a number, rounded down to twelve digits: the one way from chain quantities to features. 0 for no whole. */
export function ratio(part: bigint, whole: bigint): number {
  return whole === 0n ? 0 : Number((part * SCALE) / whole) / Number(SCALE);
}

/** Where a value stands between `from` (0) and `to` (1), cut off at both; `to` may be the smaller. */
export function ramp(value: number, from: number, to: number): number {
  return Math.min(1, Math.max(0, (value - from) / (to - from)));
}

/** A ramp over orders of magnitude. */
export function logRamp(value: number, from: number, to: number): number {
  return value <= 0 ? (from > to ? 1 : 0) : ramp(Math.log(value), Math.log(from), Math.log(to));
}

export const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((total, one) => total + one, 0n);

export const larger = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/** What voting power is measured against. For a governor that names no quorum, that is a low one: 1 % of the supply. */
export function measureQuorum({
  quorum,
  expectedQuorum,
  totalSupply,
}: ProposalSnapshot["power"]): bigint | null {
  if (quorum) return quorum;
  if (expectedQuorum) return expectedQuorum;

  return totalSupply ? larger(1n, totalSupply / 100n) : null;
}

interface Tally {
  readonly forVotes: bigint;
  readonly againstVotes: bigint;
}

export function tally(votes: readonly ProposalVote[]): Tally {
  const weightOf = (side: ProposalVote["support"]) =>
    sum(votes.filter(({ support }) => support === side).map(({ weight }) => weight));
  return { forVotes: weightOf("for"), againstVotes: weightOf("against") };
}

/** More for than against, and a quorum of votes for it where one is known. */
export function passes({ forVotes, againstVotes }: Tally, quorum: bigint | null): boolean {
  return forVotes > againstVotes && (quorum === null || forVotes >= quorum);
}

/** Votes for the proposal that count. */
export const castFor = (votes: readonly ProposalVote[]): readonly ProposalVote[] =>
  votes.filter(({ support, weight }) => support === "for" && weight > 0n);

/** Share of the votes for it that its `count` largest voters cast; 0 without votes. */
export function topShare(votes: readonly ProposalVote[], count: number): number {
  const weights = castFor(votes).map(({ weight }) => weight);
  const largest = weights.toSorted((a, b) => (b > a ? 1 : b < a ? -1 : 0)).slice(0, count);
  return ratio(sum(largest), sum(weights));
}

/** Share of the votes for it that `of` counts, vote by vote. */
export function forShare(votes: readonly ProposalVote[], of: (vote: ProposalVote) => bigint): number {
  const cast = castFor(votes);
  return ratio(sum(cast.map(of)), sum(cast.map(({ weight }) => weight)));
}

/** When the result turned for good, as a share of the voting period, and what it was before. */
interface Turn {
  readonly at: number;
  /** Whether more had voted against it than for it, and not the quorum alone was missing. */
  readonly wasAgainst: boolean;
}

/** The last moment at which a proposal that passes now did not; null while it does not pass, or nobody voted. */
export function lastTurn({ votes, power, timing }: ProposalSnapshot): Turn | null {
  // Votes of one moment are taken in the order of their voters, so that any order is the same.
  const inOrder = (votes ?? []).toSorted((a, b) => a.castAt - b.castAt || (a.voter < b.voter ? -1 : 1));
  const length = timing.voteEnd - timing.voteStart;
  let [now, turn]: [Tally, Turn | null] = [tally([]), null];
  for (const vote of inOrder) {
    const before = now;
    const cast = tally([vote]);
    now = {
      forVotes: before.forVotes + cast.forVotes,
      againstVotes: before.againstVotes + cast.againstVotes,
    };
    if (!passes(now, power.quorum) || passes(before, power.quorum)) continue;
    const wasAgainst = before.againstVotes > 0n && before.againstVotes >= before.forVotes;
    turn = { at: ramp(vote.castAt - timing.voteStart, 0, length), wasAgainst };
  }
  return passes(now, power.quorum) ? turn : null;
}
