import shipped from "./calibration.json" with { type: "json" };
import type { Rule } from "./rules/rule.ts";
import type { RuleId } from "./rules/rules.ts";
import type { UsualVotes } from "./usual-votes.ts";

/**
 * How often a rule speaks among proposals that were no attacks: the sum of its severities, over those that it judged. A
 * rule that judges a DAO's settings counts each DAO once, with the mean of its proposals.
 */
export interface RuleRate {
  readonly severity: number;
  readonly judged: number;
}

export type RuleRates = Readonly<Record<RuleId, RuleRate>>;

/** What benign proposals say: how often each rule speaks of them, and what their votes look like. */
export interface Calibration {
  readonly rates: RuleRates;
  /** Null: nothing is usual, and the rule that needs it abstains. */
  readonly usual: UsualVotes | null;
}

/**
 * Evidence of one nat of surprise. It sets how fast scores approach 10,000 and no order of two proposals: a rule that
 * speaks once in a hundred proposals scores 6,000 alone.
 */
const NAT = 0.2;

/** Assumed of a rule whose inputs the benign proposals lack: it speaks in one of fifty. Chosen by hand. */
export const ASSUMED_RATE = 0.02;

/** Judged proposals, or DAOs, below which a rate is not measured but assumed. */
const LEAST_JUDGED = { proposal: 30, dao: 3 } as const;

/** The share of benign proposals that a rule speaks of: smoothed by one in two, so that no rule is beyond doubt. */
export function rateOf({ per = "proposal" }: Pick<Rule, "per">, { severity, judged }: RuleRate): number {
  return judged < LEAST_JUDGED[per] ? ASSUMED_RATE : (severity + 1) / (judged + 2);
}

/** Evidence of a rule that says its worst: the surprise, in nats, of its speaking of a benign proposal. Never negative. */
export function weightOf(rule: Pick<Rule, "per" | "isFixed">, rate: RuleRate): number {
  return NAT * Math.max(0, -Math.log(rule.isFixed ? ASSUMED_RATE : rateOf(rule, rate)));
}

/** The rates that come with the release: members of one release score alike. */
export const CALIBRATION: Calibration = shipped;
