import type { Calibration } from "../../committee/proposals/calibration.ts";
import { RULES } from "../../committee/proposals/rules/rules.ts";
import { rateOf } from "../../committee/proposals/calibration.ts";
import type { BenignProposal } from "./benign.ts";
import {
  catchAllThreshold,
  rankAttacks,
  recallByStrength,
  loudest,
  thresholdTable,
  thresholdWithin,
} from "./judge/attacks.ts";
import { AIM, compareBaselines } from "./judge/baselines.ts";
import { leaveOneDaoOut, leaveOneMechanicOut } from "./judge/leave-out.ts";
import { calibrationOf, sampleOf, scoreOf } from "./judge/sample.ts";
import type { Sample } from "./judge/sample.ts";
import { stressOf } from "./judge/stress.ts";
import { VIEWS } from "./judge/views.ts";

export type ProposalsResult = ReturnType<typeof evaluateProposals>;
export type ViewResult = ReturnType<typeof viewResult>;

/** Fewest mechanics that must be caught: what is asked of the scores. */
const LEAST_CAUGHT = 8;

/** Everything that is measured, from the benign proposals alone: the attacks are drawn. */
export function evaluateProposals(benign: readonly BenignProposal[]) {
  const samples = VIEWS.map((view) => sampleOf(benign, view));
  const views = samples.map(viewResult);
  const [all, recorded, half] = samples as [Sample, Sample, Sample, Sample];
  return {
    proposals: benign.length,
    daos: (views[0]?.alarms[0]?.daos ?? []).map(({ dao, proposals, months }) => ({ dao, proposals, months })),
    views,
    rules: ruleResults(all),
    /** Where all is read and every mechanic is caught; half-way, where all but one are. */
    stress: [stressOf(all), stressOf(half, 1)] as const,
    baselines: compareBaselines(recorded),
    loudest: loudest(all, 10),
  };
}

function viewResult(sample: Sample) {
  const misses = Array.from({ length: sample.attacks.length - LEAST_CAUGHT + 1 }, (_, missed) => missed);
  return {
    id: sample.view.id,
    name: sample.view.name,
    /** False alarms by how many mechanics may be missed: none first. */
    alarms: leaveOneDaoOut(sample, misses),
    ranks: rankAttacks(sample),
    /** Recall at the threshold that catches every mechanic as published, and at the one that the aim allows. */
    catchAll: recallByStrength(sample, catchAllThreshold(sample)),
    atAim: recallByStrength(sample, thresholdWithin(sample, AIM)),
    thresholds: thresholdTable(sample),
    missedWhenNew: leaveOneMechanicOut(sample),
  };
}

function ruleResults(sample: Sample) {
  const calibration = calibrationOf(sample.benign);
  const scores = sample.attacks.map((attack) => scoreOf(attack, calibration));
  return RULES.map((rule) => ({
    name: rule.name,
    per: rule.per ?? "proposal",
    judged: calibration.rates[rule.id].judged,
    rate: rateOf(rule, calibration.rates[rule.id]),
    /** Attacks as published in which it speaks. */
    attacks: scores.filter(({ contributions }) =>
      contributions.some(({ rule: id, bps }) => id === rule.id && bps > 0),
    ).length,
  }));
}

/** The rates that nodes are given: from every benign proposal. */
export function shippedCalibration(benign: readonly BenignProposal[]): Calibration {
  const everything = VIEWS[0];
  if (everything === undefined) throw new RangeError("There is no view to calibrate in.");
  return calibrationOf(sampleOf(benign, everything).benign);
}
