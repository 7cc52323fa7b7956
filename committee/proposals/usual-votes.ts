import { LEAST_HISTORY } from "./snapshot.ts";
import type { ProposalSnapshot } from "./snapshot.ts";
import { forShare, lastTurn, ratio, tally, topShare } from "./tally.ts";

/**
 * What votes usually look like, fitted to benign proposals: centres, scales and inverse correlation of the features. Plain
 * numbers, so that a file can hold them.
 */
export interface UsualVotes {
  readonly centres: readonly number[];
  readonly scales: readonly number[];
  readonly inverse: readonly (readonly number[])[];
  /** Distances beyond which a tenth and a hundredth of the benign votes lie. */
  readonly tenth: number;
  readonly hundredth: number;
}

/** What a vote looks like, free of the DAO's size; null where nobody voted, or the DAO is too young to have a usual. */
export function voteFeatures(snapshot: ProposalSnapshot): number[] | null {
  const { votes, history, power, timing } = snapshot;
  if (votes === null || history === null || history.proposals < LEAST_HISTORY || power.quorum === null)
    return null;
  const { forVotes, againstVotes } = tally(votes);
  if (forVotes === 0n || history.medianVoters === 0) return null;
  const late = timing.voteEnd - (timing.voteEnd - timing.voteStart) / 4;
  return [
    topShare(votes, 1),
    topShare(votes, 5),
    forShare(votes, ({ earlierVotes, weight }) => (earlierVotes === 0 ? weight : 0n)),
    Math.log(votes.length / history.medianVoters),
    ratio(againstVotes, forVotes + againstVotes),
    Math.log(Math.max(1e-6, ratio(forVotes, power.quorum))),
    lastTurn(snapshot)?.at ?? 1,
    forShare(votes, ({ castAt, weight }) => (castAt >= late ? weight : 0n)),
  ];
}

/** Deviations beyond this many robust ones count no further, so that outliers do not make themselves usual. */
const MOST = 6;

/** A row of features in robust deviations from the centres. */
export function scaled(
  row: readonly number[],
  { centres, scales }: Pick<UsualVotes, "centres" | "scales">,
): number[] {
  return row.map((value, c) =>
    Math.max(-MOST, Math.min(MOST, (value - (centres[c] ?? 0)) / (scales[c] ?? 1))),
  );
}

/** Mahalanobis distance of a row from the usual votes; larger means more unusual. */
export function distanceTo(
  usual: Pick<UsualVotes, "centres" | "scales" | "inverse">,
  row: readonly number[],
): number {
  const z = scaled(row, usual);
  const squared = z.reduce(
    (sum, a, i) => sum + a * z.reduce((all, b, j) => all + b * (usual.inverse[i]?.[j] ?? 0), 0),
    0,
  );
  return Math.sqrt(Math.max(0, squared));
}
