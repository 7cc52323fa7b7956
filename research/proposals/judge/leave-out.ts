import { daosOf, monthsOf, calibrationOf, catching, scoreOf } from "./sample.ts";
import type { Case, Sample } from "./sample.ts";

export type Alarms = ReturnType<typeof leaveOneDaoOut>[number];

/**
 * False alarms of each DAO at a threshold and a calibration that come from the others: the threshold is the highest that
 * catches all but `missed` of the mechanics that do not belong to the DAO judged. One result for each number missed.
 */
export function leaveOneDaoOut(sample: Sample, misses: readonly number[]) {
  const judged = daosOf(sample.benign).map((dao) => scoresWithout(sample, dao));
  return misses.map((missed) => {
    const daos = judged.map((scores) => alarmsOf(scores, missed));
    return { ...total(daos), caught: sample.attacks.length - missed, mechanics: sample.attacks.length, daos };
  });
}

/** Scores of one DAO, of its own mechanics and of the others', all with the other DAOs' calibration. */
interface DaoScores {
  readonly dao: string;
  readonly months: number;
  readonly benign: readonly number[];
  readonly own: readonly number[];
  readonly foreign: readonly number[];
}

function scoresWithout(sample: Sample, dao: string): DaoScores {
  const calibration = calibrationOf(sample.benign.filter((proposal) => proposal.dao !== dao));
  const bps = (one: Case): number => scoreOf(one, calibration).scoreBps;
  return {
    dao,
    months: monthsOf(sample.benign, dao),
    benign: sample.benign.filter((proposal) => proposal.dao === dao).map(bps),
    own: sample.attacks.filter(({ mechanic }) => mechanic.dao === dao).map(bps),
    foreign: sample.attacks.filter(({ mechanic }) => mechanic.dao !== dao).map(bps),
  };
}

function alarmsOf({ dao, months, benign, own, foreign }: DaoScores, missed: number) {
  const threshold = catching(foreign, Math.max(1, foreign.length - missed));
  return {
    dao,
    proposals: benign.length,
    months,
    threshold,
    alarms: benign.filter((score) => score >= threshold).length,
    /** Whether the mechanics that belong to this DAO, and had no part in the threshold, are alarms; null where there is none. */
    ownCaught: own.length === 0 ? null : own.every((score) => score >= threshold),
  };
}

function total(daos: readonly ReturnType<typeof alarmsOf>[]) {
  const sum = (of: (dao: (typeof daos)[number]) => number): number =>
    daos.reduce((all, dao) => all + of(dao), 0);
  const [alarms, proposals, months] = [sum((d) => d.alarms), sum((d) => d.proposals), sum((d) => d.months)];
  const { lower, upper } = clopperPearson(alarms, proposals);
  const perMonth = (share: number): number => (share * proposals) / months;
  // Exact, of the share of proposals that raise an alarm, in alarms a DAO and month.
  const bounds = { lower: perMonth(lower), upper: perMonth(upper) };
  return { alarms, proposals, months, perMonth: alarms / months, bounds };
}

/** Mechanics that are no alarm at the threshold which catches all the others: what a new attack must expect. */
export function leaveOneMechanicOut(sample: Sample): string[] {
  const calibration = calibrationOf(sample.benign);
  const scores = sample.attacks.map((attack) => scoreOf(attack, calibration).scoreBps);
  const isMissed = (score: number, i: number): boolean =>
    score < catching(scores.toSpliced(i, 1), scores.length - 1);
  return sample.attacks.flatMap(({ mechanic }, i) => (isMissed(scores[i] ?? 0, i) ? mechanic.id : []));
}

/** A share with its exact bounds. */
export interface Interval {
  readonly lower: number;
  readonly upper: number;
}

/**
 * Clopper-Pearson bounds of a binomial share (Clopper, Pearson 1934): the shares at which `hits` or more, and `hits` or
 * fewer, still have half of 1 - level. Found by bisection on the exact distribution.
 */
export function clopperPearson(hits: number, trials: number, level = 0.95): Interval {
  const tail = (1 - level) / 2;
  const lower = hits === 0 ? 0 : bisect((share) => 1 - atMost(hits - 1, trials, share) < tail);
  const upper = hits === trials ? 1 : bisect((share) => atMost(hits, trials, share) > tail);
  return { lower, upper };
}

/** The share up to which `below` holds. */
function bisect(below: (share: number) => boolean): number {
  let [low, high] = [0, 1];
  for (let i = 0; i < 60; i++) {
    const middle = (low + high) / 2;
    if (below(middle)) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/** Probability of at most `hits` of `trials`, summed in logarithms so that no power underflows. */
function atMost(hits: number, trials: number, share: number): number {
  if (share <= 0) return 1;
  if (share >= 1) return hits >= trials ? 1 : 0;
  let [log, sum] = [trials * Math.log1p(-share), 0];
  for (let k = 0; k <= hits; k++) {
    sum += Math.exp(log);
    log += Math.log((trials - k) / (k + 1)) + Math.log(share) - Math.log1p(-share);
  }
  return Math.min(1, sum);
}
