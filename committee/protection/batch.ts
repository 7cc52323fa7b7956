import type { Rpc } from "../chain/rpc.ts";
import type { Hex } from "../lib/hex.ts";
import { priceOrder } from "./cost.ts";
import type { Desk } from "./desk.ts";
import { MOST_GAS, simulate, writeOrder } from "./executor.ts";
import type { Order, Trial } from "./executor.ts";
import { Planner } from "./planner.ts";
import type { Plan } from "./planner.ts";
import { valueInUsd } from "./reserves.ts";
import type { Survey } from "./survey.ts";

/** About as many as one transaction's gas allows. */
const MOST_ORDERS = 32;
/** Simulations of one look. After one in which a plan failed, its loan's other assets and routes are tried. */
const MOST_SIMULATIONS = 3;
/** What each step may use in a simulation. A loan whose feed burns all gas takes no more from the others. */
const TRIAL_GAS_OF_STEP = 1_500_000;
/** An order takes more gas than in the simulation if those before it are skipped, or it crosses more ticks. */
const SPARE_GAS_OF_ORDER = 450_000;
/** The transaction's own 21,000, the executor's reserve, and each order's calldata. */
const GAS_OF_BATCH = 150_000;
const CALLDATA_GAS_OF_ORDER = 8_000;

/** The plans that pay for their gas. Why the other loans have none is added to the survey's holdups. */
export function planBatch(survey: Survey, desk: Desk, rejected: ReadonlySet<string> = new Set()): Plan[] {
  const planner = new Planner(desk, survey.curves, rejected);
  const plans: Plan[] = [];

  for (const offers of survey.offers) {
    const borrower = offers[0]?.loan.borrower;
    if (borrower === undefined || plans.length === MOST_ORDERS) break;

    const plan = planner.choose(offers);
    if ("key" in plan && plan.gainUsd > plan.gasUsd) {
      planner.commit(plan);
      plans.push(plan);
    } else if (survey.holdups.get(borrower)?.reason !== "Failed") {
      survey.holdups.set(borrower, "key" in plan ? { reason: "TooSmall", names: [] } : plan);
    }
  }
  return plans;
}

/** One transaction of the keeper. */
export interface Batch {
  readonly orders: readonly Order[];
  readonly gasLimit: bigint;
  /** The price of gas at which the batch would gain nothing. */
  readonly mostWeiPerGas: bigint;
}

interface TriedPlan {
  readonly plan: Plan;
  readonly trial: Trial;
}

type Sender = Readonly<Record<"account" | "executor", Hex>>;

/** Simulates the plans, and keeps those that succeed and pay for the gas that they took (K1). Null where none does. */
export async function buildBatch(
  survey: Survey,
  desk: Desk,
  sender: Sender,
  rpc: Rpc,
): Promise<Batch | null> {
  const rejected = new Set<string>();
  let tried: TriedPlan[] = [];

  for (let round = 0; round < MOST_SIMULATIONS; round++) {
    const plans = planBatch(survey, desk, rejected);
    if (
      plans.every(({ key }) =>
        tried.some(({ plan, trial }) => plan.key === key && trial.outcome === "Repaid"),
      )
    )
      break;

    const orders = plans.map((plan) =>
      writeOrder(plan, 0, TRIAL_GAS_OF_STEP * Math.min(plan.trades.length, 4)),
    );
    const trials = await simulate(orders, sender, rpc, desk.at);
    tried = plans.map((plan, index) => ({ plan, trial: trials[index] as Trial }));

    const failed = tried.filter(({ trial }) => trial.outcome === "Failed" || trial.outcome === "Skipped");
    if (failed.length === 0) break;
    for (const { plan, trial } of failed) {
      rejected.add(plan.key);
      survey.holdups.set(plan.offer.loan.borrower, { reason: "Failed", names: [trial.error] });
    }
  }

  const repaid = tried.filter(({ trial }) => trial.outcome === "Repaid");
  return packBatch(repaid, survey, desk);
}

function packBatch(
  repaid: readonly TriedPlan[],
  { holdups }: Survey,
  { cost, gasMoney }: Desk,
): Batch | null {
  // An endpoint takes a transaction only if the account could pay all its gas at its highest price.
  const affordableGas = Math.min(MOST_GAS, Number(gasMoney) / (1.25 * Number(cost.fees.maxFeePerGas + 1n)));
  const orders: Order[] = [];
  let gas = GAS_OF_BATCH;
  let gainUsd = 0;

  for (const { plan, trial } of repaid) {
    const { loan, debt } = plan.offer;
    const orderGas = trial.gasUsed + CALLDATA_GAS_OF_ORDER;
    const gasUsd = priceOrder(orderGas, cost);
    const keepsCollateral = plan.trades.some(({ disposal }) => disposal === "Withdraw");
    const orderGainUsd = keepsCollateral ? plan.gainUsd : valueInUsd(trial.gain, debt);

    holdups.delete(loan.borrower);
    if (orderGainUsd <= gasUsd) holdups.set(loan.borrower, { reason: "TooSmall", names: [] });
    // The first order goes out whatever the account holds, so that the endpoint's refusal says what is missing.
    const fits = orders.length === 0 || gas + orderGas + SPARE_GAS_OF_ORDER <= affordableGas;
    if (orderGainUsd <= gasUsd || !fits) continue;

    orders.push(writeOrder(plan, gasUsd, trial.gasUsed + SPARE_GAS_OF_ORDER));
    gas += orderGas;
    gainUsd += orderGainUsd - cost.postingUsd;
  }
  if (orders.length === 0) return null;

  const gasLimit = BigInt(Math.ceil(1.05 * gas + SPARE_GAS_OF_ORDER));
  const usedGas = gas - GAS_OF_BATCH + 21_000;
  return { orders, gasLimit, mostWeiPerGas: BigInt(Math.floor(gainUsd / cost.usdPerWei / usedGas)) };
}
