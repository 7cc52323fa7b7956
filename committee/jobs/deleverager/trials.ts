import type { Hex } from "../../lib/hex.ts";
import { CROWDED, planBatch } from "./batch-plan.ts";
import type { BatchRules } from "./batch-plan.ts";
import { priceOrder } from "./cost.ts";
import type { Desk } from "./desk.ts";
import { MOST_GAS, writeOrder } from "./executor.ts";
import type { Simulator, Trial } from "./executor.ts";
import { isOnDeepest, isPurchase, listPlannedRoutes } from "./planner.ts";
import type { Plan } from "./planner.ts";
import { valueInUsd } from "./reserves.ts";
import type { Survey } from "./survey.ts";

/** Simulations of one look. After one in which a plan failed, its loan's other assets and routes are tried. */
const MOST_SIMULATIONS = 4;
/** What each step may use at first. A loan whose feed burns all gas takes no more from the others. */
const TRIAL_GAS_OF_STEP = 1_500_000;
/** An order that may have lacked gas is tried again with this multiple, and so many are after each simulation. */
const MORE_GAS = 4;
const MOST_REPEATS = 2;
export const CALLDATA_GAS_OF_ORDER = 8_000;

/** A plan that has succeeded in a simulation, and pays for the gas that it took there. */
export interface TriedPlan {
  readonly plan: Plan;
  readonly gasUsed: number;
  /** It came first, so it has paid for the first access to every contract. */
  readonly wasFirst: boolean;
  readonly gainUsd: number;
  readonly gasUsd: number;
}

interface Attempt {
  readonly plan: Plan;
  readonly trial: Trial;
}

const borrowerOf = ({ plan }: Pick<Attempt, "plan">): Hex => plan.offer.loan.borrower;

/** What a plan has gained and cost in a simulation. */
export function measureTrial(plan: Plan, { gasUsed, gain }: Trial, { cost }: Desk) {
  return {
    gasUsed,
    gainUsd: isPurchase(plan) ? plan.gainUsd : valueInUsd(gain, plan.offer.debt),
    gasUsd: priceOrder(gasUsed + CALLDATA_GAS_OF_ORDER, cost),
  };
}

/** Plans a batch and simulates it, again without what failed (K1). It puts what it finds into the survey. */
export class Trials {
  readonly #survey: Survey;
  readonly #desk: Desk;
  readonly #rules: BatchRules;
  readonly #rejected = new Set<string>();
  readonly #withMoreGas = new Set<string>();
  readonly #failed: Attempt[] = [];

  constructor(survey: Survey, desk: Desk, rules: BatchRules) {
    this.#survey = survey;
    this.#desk = desk;
    this.#rules = rules;
  }

  /** @param first what `planBatch` gives before any simulation */
  async run(first: readonly Plan[], simulate: Simulator): Promise<TriedPlan[]> {
    let tried: TriedPlan[] = [];
    let plans = first;

    for (let round = 1; plans.length > 0; round++) {
      const trials = await simulate(plans.map((plan) => writeOrder(plan, 0, this.#findGasLimit(plan))));
      const attempts = plans.map((plan, index) => ({ plan, trial: trials[index] as Trial }));
      tried = attempts.flatMap((attempt, index) => this.#judge(attempt, index === 0));
      if (!this.#learn(attempts, tried) || round === MOST_SIMULATIONS) break;

      plans = planBatch(this.#survey, this.#desk, this.#rejected, this.#rules);
      if (plans.every(({ key }) => tried.some(({ plan }) => plan.key === key))) break;
    }

    this.#settleHoldups(tried);
    this.#blameRoutes(tried);
    return tried;
  }

  #findGasLimit({ key, trades }: Plan): number {
    const gas = TRIAL_GAS_OF_STEP * Math.min(trades.length, 4);
    return this.#withMoreGas.has(key) ? Math.min(MORE_GAS * gas, 0.9 * MOST_GAS) : gas;
  }

  #judge({ plan, trial }: Attempt, wasFirst: boolean): TriedPlan[] {
    const { holdups, trials } = this.#survey;
    const borrower = borrowerOf({ plan });
    if (trial.outcome === "NoGas") {
      if (trials.get(borrower) !== false) holdups.set(borrower, CROWDED);
      return [];
    }

    // On another route the pool may be at fault, so the loan is judged on the deepest.
    if (trial.outcome !== "Repaid" && !isOnDeepest(plan)) return [];

    const measured = measureTrial(plan, trial, this.#desk);
    const isGood = trial.outcome === "Repaid" && measured.gainUsd > measured.gasUsd;

    trials.set(borrower, isGood);
    if (isGood) return [{ plan, wasFirst, ...measured }];

    const isUnpaid = trial.outcome === "Repaid";
    holdups.set(
      borrower,
      isUnpaid ? { reason: "TooSmall", names: [] } : { reason: "Failed", names: [trial.error] },
    );
    return [];
  }

  /** Rejects what failed, or gives it more gas. Returns whether another simulation could come out differently. */
  #learn(attempts: readonly Attempt[], tried: readonly TriedPlan[]): boolean {
    const failed = attempts.filter(({ trial }) => trial.outcome === "Failed" || trial.outcome === "Skipped");
    const repeated = failed
      .filter((attempt) => this.#mayLackGas(attempt))
      .sort((a, b) => b.plan.offer.loan.debtUsd - a.plan.offer.loan.debtUsd)
      .slice(0, MOST_REPEATS);

    // Where more gas has helped, the first order has written what was new to the executor, and the others may do without.
    const hasGasHelped = tried.some(({ plan }) => this.#withMoreGas.has(plan.key));
    for (const { plan } of repeated) this.#withMoreGas.add(plan.key);
    for (const attempt of failed) if (!repeated.includes(attempt)) this.#rejected.add(attempt.plan.key);
    if (hasGasHelped) this.#forgiveLackOfGas();
    this.#failed.push(...failed);

    // An order that does not pay for its gas makes room only where another loan wants its place.
    const isCrowded = [...this.#survey.holdups.values()].some(({ reason }) => reason === "Crowded");
    const unpaid = attempts.filter(({ trial }) => trial.outcome === "Repaid" && isCrowded);
    const wasteful = unpaid.filter((attempt) => tried.every(({ plan }) => plan !== attempt.plan));
    for (const { plan } of wasteful) this.#rejected.add(plan.key);

    return failed.length + wasteful.length > 0 || hasGasHelped;
  }

  #forgiveLackOfGas(): void {
    for (const attempt of this.#failed) {
      if (!this.#mayLackGas(attempt) || !this.#rejected.delete(attempt.plan.key)) continue;

      this.#survey.trials.delete(borrowerOf(attempt));
      this.#survey.holdups.set(borrowerOf(attempt), CROWDED);
    }
  }

  /** A stranger's pool can burn any amount, so an order on another route falls back to the deepest instead. */
  #mayLackGas({ plan, trial }: Attempt): boolean {
    const isUnexplained = trial.outcome === "Failed" && !trial.isExplained;
    return isUnexplained && isOnDeepest(plan) && !this.#withMoreGas.has(plan.key);
  }

  #settleHoldups(tried: readonly TriedPlan[]): void {
    const { holdups, ranked } = this.#survey;
    const served = new Set(tried.map(borrowerOf));
    for (const borrower of ranked) {
      if (served.has(borrower)) holdups.delete(borrower);
      else if (!holdups.has(borrower)) holdups.set(borrower, CROWDED);
    }
  }

  /** A route that failed is at fault, unless the loan has failed on the deepest route and succeeded on no other (K9). */
  #blameRoutes(tried: readonly TriedPlan[]): void {
    const isAtFault = ({ plan }: Attempt): boolean =>
      isOnDeepest(plan)
        ? tried.some((one) => one.plan.offer === plan.offer)
        : this.#survey.trials.get(borrowerOf({ plan })) !== false;

    const working = new Set(tried.flatMap(({ plan }) => listPlannedRoutes(plan).flat()));
    const hops = this.#failed.filter(isAtFault).flatMap(({ plan }) => listPlannedRoutes(plan).flat());
    this.#rules.failures.noteRoutes([hops.filter((hop) => !working.has(hop))], []);
  }
}
