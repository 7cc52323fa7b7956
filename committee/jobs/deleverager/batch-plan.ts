import type { Hex } from "../../lib/hex.ts";
import { isSerious } from "./backlog.ts";
import type { Desk } from "./desk.ts";
import type { Failures, Stake } from "./failures.ts";
import type { Holdup } from "./holdup.ts";
import type { Offer } from "./offers.ts";
import { Planner, isOnDeepest, isPurchase, pays } from "./planner.ts";
import type { Plan, PlanningRules } from "./planner.ts";
import { amountInWords, unitsForUsd, valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";
import type { Survey } from "./survey.ts";

/** About as many as one transaction's gas allows. */
const MOST_ORDERS = 32;
/** Every fourth place of a batch goes to a loan that was passed over before (K8). */
const RESERVED_EVERY = 4;

export const CROWDED: Holdup = { reason: "Crowded", names: [] };

/** What a batch is planned by, besides the chain. */
export interface BatchRules extends Pick<PlanningRules, "sellers"> {
  readonly failures: Failures;
  /** Whether the very first place is a reserved one. That changes from batch to batch, because only one order may fit. */
  readonly isFirstReserved: boolean;
}

/** What decides the gas that a transaction with this plan may put at risk (K10). */
export function describeStake(plan: Plan): Stake {
  const { loan } = plan.offer;
  const { borrower, debtUsd } = loan;
  return { borrower, debtUsd, isSerious: isSerious(loan), isDeepest: isOnDeepest(plan) };
}

/**
 * The plans that pay for their gas, in the order of their places. Why the other loans have none is put into the survey's
 * holdups.
 * @param rejected keys of plans that have failed in a simulation of this look
 */
export function planBatch(
  survey: Survey,
  desk: Desk,
  rejected: ReadonlySet<string>,
  { failures, sellers, isFirstReserved }: BatchRules,
): Plan[] {
  const rules = { rejected, sellers, isWary: failures.isWary || rejected.size > 0 };
  const planner = new Planner(desk, survey.outlets, rules);
  const emptyBatch = new Planner(desk, survey.outlets, rules);
  const plans: Plan[] = [];

  const judge = (plan: Plan | Holdup): Plan | Holdup => {
    if ("reason" in plan) return plan;
    if (!pays(plan)) return { reason: "TooSmall", names: [] };

    const roomGas = failures.findRoomGas(describeStake(plan));
    return roomGas < desk.gas.repayment ? { reason: "FailureBudget", names: [] } : plan;
  };

  // A pool that the loans before it have used up is no reason to buy (K6).
  const chooseNext = (offers: readonly Offer[]): Plan | Holdup => {
    const plan = plans.length < MOST_ORDERS ? planner.choose(offers) : CROWDED;
    if ("reason" in plan || !isPurchase(plan)) return plan;

    const alone = emptyBatch.choose(offers);
    return "key" in alone && isPurchase(alone) ? plan : CROWDED;
  };

  // A loan is blamed only for what would hold it up if it were alone.
  const place = (borrower: Hex): Plan | Holdup => {
    const offers = survey.offers.get(borrower) ?? [];
    const alone = judge(emptyBatch.choose(offers));
    if ("reason" in alone || plans.length === 0) return alone;

    const plan = judge(chooseNext(offers));
    return "reason" in plan ? CROWDED : plan;
  };

  const waiting = new Set(survey.ranked);
  for (let [next] = waiting; next !== undefined; [next] = waiting) {
    const isReserved = plans.length % RESERVED_EVERY === (isFirstReserved ? 0 : 1);
    const borrower = (isReserved ? survey.passedOver.find((one) => waiting.has(one)) : next) ?? next;
    waiting.delete(borrower);

    const plan = place(borrower);
    if ("key" in plan) {
      planner.commit(plan);
      plans.push(plan);
    } else if (survey.trials.get(borrower) !== false) {
      survey.holdups.set(borrower, plan);
    }
  }

  const probe = planProbe(survey, desk, chooseNext, failures);
  return probe === undefined ? plans : [...plans, probe];
}

/** Of the loans that have used up their share of the budget, the one whose last failure is the oldest (K10). */
function planProbe(
  survey: Survey,
  desk: Desk,
  choose: Planner["choose"],
  failures: Failures,
): Plan | undefined {
  const findRestMs = ({ offer }: Plan): number =>
    Math.min(failures.findRestMs(offer.loan.borrower), Number.MAX_VALUE);

  const [probe] = survey.ranked
    .filter((borrower) => survey.holdups.get(borrower)?.reason === "FailureBudget")
    .map((borrower) => choose(survey.offers.get(borrower) ?? []))
    .filter((plan) => "key" in plan)
    .filter((plan) => pays(plan) && failures.findProbeRoomGas(describeStake(plan)) >= desk.gas.repayment)
    .sort((a, b) => findRestMs(b) - findRestMs(a));
  return probe;
}

/** Whether a plan would advance more of the keeper's tokens than the executor may take, with room to spare. */
export function lacksApproval({ usesCapital, offer, trades }: Plan): boolean {
  const advanceUsd = trades.reduce((sum, { repaidUsd }) => sum + repaidUsd, 0);
  return usesCapital && valueInUsd(offer.debt.allowance, offer.debt) < 2 * advanceUsd;
}

/** What a plan would repay and take. */
export function describePlan({ offer, trades }: Plan) {
  const describe = (usd: number, stock: Stock): string =>
    amountInWords(BigInt(Math.round(unitsForUsd(usd, stock))), stock);

  return {
    borrower: offer.loan.borrower,
    repaid: trades.map(({ repaidUsd }) => describe(repaidUsd, offer.debt)).join(", "),
    taken: trades.map(({ repaidUsd, leg }) => describe(repaidUsd * (1 + leg.fee), leg.collateral)).join(", "),
  };
}
