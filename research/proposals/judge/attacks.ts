import { speakingIn } from "../../../committee/proposals/score.ts";
import { clopperPearson } from "./leave-out.ts";
import { calibrationOf, catching, scoreOf, allMonths } from "./sample.ts";
import type { Sample, Case } from "./sample.ts";
import { STRENGTHS } from "../mechanics/mechanics.ts";

/** Where each attack stands among the benign proposals, all of them calibrated upon. */
export function rankAttacks(sample: Sample) {
  const calibration = calibrationOf(sample.benign);
  const benign = sample.benign.map((proposal) => scoreOf(proposal, calibration).scoreBps);
  return sample.attacks.map((attack) => {
    const score = scoreOf(attack, calibration);
    const { scoreBps } = score;
    const { id, name, date } = attack.mechanic;
    const top = speakingIn(score).slice(0, 3);
    return { id, name, date, scoreBps, percentile: percentileOf(scoreBps, benign), top };
  });
}

/** Share of the others that score lower; those that score the same count half. */
export function percentileOf(score: number, others: readonly number[]): number {
  const below = others.filter((other) => other < score).length;
  const same = others.filter((other) => other === score).length;
  return (below + same / 2) / others.length;
}

/** The highest threshold at which every mechanic as published is an alarm. */
export function catchAllThreshold(sample: Sample): number {
  const calibration = calibrationOf(sample.benign);
  const scores = sample.attacks.map((attack) => scoreOf(attack, calibration).scoreBps);
  return catching(scores, scores.length);
}

/** Mechanics that are alarms at a threshold, by their strength. */
export function recallByStrength(sample: Sample, threshold: number) {
  const calibration = calibrationOf(sample.benign);
  const recalls = STRENGTHS.map((strength) => {
    const drawn = sample.drawn.filter((attack) => attack.strength === strength);
    const missed = drawn.filter((attack) => scoreOf(attack, calibration).scoreBps < threshold);
    const caught = drawn.length - missed.length;
    return {
      strength,
      caught,
      mechanics: drawn.length,
      bounds: clopperPearson(caught, drawn.length),
      missed: missed.map(({ mechanic }) => mechanic.id),
    };
  });
  return { threshold, recalls };
}

/** Thresholds that a DAO may consider for a class, in bps. */
export const THRESHOLDS = [2_000, 2_500, 3_000, 4_000, 5_000, 6_000, 7_000, 8_000] as const;

/** What each threshold costs and catches with the calibration upon all benign proposals: in sample, for orientation. */
export function thresholdTable(sample: Sample) {
  const calibration = calibrationOf(sample.benign);
  const months = allMonths(sample.benign);
  const scores = (cases: readonly Case[]): number[] => cases.map((one) => scoreOf(one, calibration).scoreBps);
  const [benign, attacks] = [scores(sample.benign), scores(sample.attacks)];
  return THRESHOLDS.map((threshold) => {
    const alarms = benign.filter((score) => score >= threshold).length;
    const caught = attacks.filter((score) => score >= threshold).length;
    return { threshold, alarms, perMonth: alarms / months, caught };
  });
}

/** The lowest threshold, in whole hundreds of bps, whose false alarms a DAO and month stay within a budget; in sample. */
export function thresholdWithin(sample: Sample, perMonth: number): number {
  const calibration = calibrationOf(sample.benign);
  const scores = sample.benign.map((one) => scoreOf(one, calibration).scoreBps).sort((a, b) => b - a);
  const allowed = Math.floor(perMonth * allMonths(sample.benign));
  return (Math.floor((scores[allowed] ?? 0) / 100) + 1) * 100;
}

/** The benign proposals that score highest, and by which rules. */
export function loudest(sample: Sample, count: number) {
  const calibration = calibrationOf(sample.benign);
  return sample.benign
    .map((proposal) => {
      const score = scoreOf(proposal, calibration);
      const rules = speakingIn(score).map(({ name }) => name);
      return { dao: proposal.dao, id: proposal.snapshot.id, scoreBps: score.scoreBps, rules };
    })
    .sort((a, b) => b.scoreBps - a.scoreBps)
    .slice(0, count);
}
