import type { Hex } from "../../lib/hex.ts";
import type { Roster } from "../../chain/roster.ts";
import type { MarketScore } from "../report/scores.ts";

/** One contributor's value and its share of the vote. */
export interface Vote {
  readonly value: number;
  readonly weight: number;
}

/**
 * The smallest value whose cumulative weight exceeds half of all weight: at an exact tie the upper of the two, so that
 * doubt falls on the safe side. The same rule as the RiskOracle's.
 */
export function weightedMedian(votes: readonly Vote[]): number {
  const ascending = votes.toSorted((a, b) => a.value - b.value);
  const total = ascending.reduce((sum, { weight }) => sum + weight, 0);
  let cumulative = 0;
  for (const { value, weight } of ascending) {
    cumulative += weight;
    if (2 * cumulative > total) return value;
  }
  throw new RangeError("A weighted median needs at least one vote with weight.");
}

/** One market as the contract computes it: the weighted median, and the weighted median absolute deviation around it. */
export function aggregate(votes: readonly Vote[]) {
  const scoreBps = weightedMedian(votes);
  const deviations = votes.map(({ value, weight }) => ({ value: Math.abs(value - scoreBps), weight }));
  return { scoreBps, spreadBps: weightedMedian(deviations) };
}

/** What one member says of one market, and who says it. */
export interface Ballot extends MarketScore {
  readonly weightBps: number;
  readonly modelHash: Hex;
  readonly operator: Hex;
}

/** What the contract makes of one market's ballots. */
export interface Tally {
  readonly contributors: number;
  /** Distinct ones among the contributors. */
  readonly models: number;
  /** Null when fewer than a quorum voted, or of too few models or operators: the contract stores nothing then. */
  readonly scoreBps: number | null;
  readonly spreadBps: number | null;
  readonly outOfDistribution: boolean;
  readonly degraded: boolean;
}

/** What a committee asks of those who speak. */
export type Needs = Pick<Roster, "quorum" | "minModels" | "minOperators">;

/** Counts one market as contracts/libraries/oracle/Ballot.sol does. */
export function countVotes(ballots: readonly Ballot[], needs: Needs): Tally {
  const votes = ballots.flatMap(({ scoreBps: value, weightBps: weight }) =>
    value === null ? [] : [{ value, weight }],
  );
  const voters = ballots.filter(({ scoreBps }) => scoreBps !== null);
  const counts = lackOf(voters, needs) === null;
  // Whichever observations a sender leaves out, a flag stays that f + 1 of 3f + 1 members have set.
  const tolerated = Math.min(voters.length - needs.quorum, Math.floor(needs.quorum / 2));
  const isSet = (flag: "outOfDistribution" | "degraded"): boolean =>
    counts && voters.filter((voter) => voter[flag]).length > tolerated;
  return {
    contributors: voters.length,
    models: new Set(voters.map(({ modelHash }) => modelHash)).size,
    ...(counts ? aggregate(votes) : { scoreBps: null, spreadBps: null }),
    outOfDistribution: isSet("outOfDistribution"),
    degraded: isSet("degraded"),
  };
}

export interface Lack {
  readonly reason: "observations" | "models" | "operators";
  readonly found: number;
  readonly needed: number;
}

/** Whether so many members, models and operators speak as the committee asks for; the contract asks it for each market too. */
export function lackOf(
  speakers: readonly Pick<Ballot, "modelHash" | "operator">[],
  { quorum, minModels, minOperators }: Needs,
): Lack | null {
  const models = new Set(speakers.map(({ modelHash }) => modelHash));
  const operators = new Set(speakers.map(({ operator }) => operator));
  const lacks: readonly Lack[] = [
    { reason: "observations", found: speakers.length, needed: quorum },
    { reason: "models", found: models.size, needed: minModels },
    { reason: "operators", found: operators.size, needed: minOperators },
  ];
  return lacks.find(({ found, needed }) => found < needed) ?? null;
}
