import { CROWDED, describeStake } from "./batch-plan.ts";
import type { Desk } from "./desk.ts";
import { MOST_GAS, writeOrder } from "./executor.ts";
import type { Order, Simulator, Trial } from "./executor.ts";
import type { Failures } from "./failures.ts";
import type { Holdup } from "./holdup.ts";
import type { Survey } from "./survey.ts";
import { CALLDATA_GAS_OF_ORDER, measureTrial } from "./trials.ts";
import type { TriedPlan } from "./trials.ts";

/** An order, and the simulation that it comes from. */
export interface PackedOrder extends TriedPlan {
  readonly order: Order;
}

/** One transaction of the keeper. */
export interface Batch {
  readonly orders: readonly PackedOrder[];
  readonly gasLimit: number;
  /** The price of gas at which the batch would gain nothing. */
  readonly mostWeiPerGas: bigint;
}

export interface PackingRules {
  readonly survey: Survey;
  readonly desk: Desk;
  readonly failures: Failures;
  /** The largest gas limit under the endpoint's cap on fees. */
  readonly mostGas: number;
}

interface SimulatedBatch {
  /** All that it was filled from, with the gas of their trials. */
  readonly plans: readonly TriedPlan[];
  /** With their gas and gain in this simulation. */
  readonly orders: readonly PackedOrder[];
  readonly gasLimit: number;
  /** The limit for which a plan was left out behind the first order. */
  readonly cutBy: Holdup["reason"] | null;
}

const GAS_OF_TRANSACTION = 21_000;
/** What the executor keeps back before each order, and what it spends around the orders. */
const GAS_OF_EXECUTOR = 110_000;
/** An order may cross more ticks in its block than in the simulation. */
const SPARE_SHARE = 0.25;
/** A later order also takes more gas if those before it are skipped, because it is then the first to access the contracts. */
const SPARE_GAS_OF_LATER_ORDER = 450_000;
/** Where storage is refunded at once, an order needs more gas on its way than it has used at its end. */
const SPARE_MULTIPLES = [1, 2.5, 6];
/** A batch that is alone at a limit gives up its spare gas, down to this share. */
const LEAST_SPARE_SHARE = 0.02;

/** How plans are ranked once their batch has not paid. A plan's trial may have borne gas that any first order takes, or not. */
const RATINGS: readonly ((tried: TriedPlan) => number)[] = [
  ({ gainUsd, gasUsd }) => gainUsd - gasUsd,
  ({ gainUsd }) => gainUsd,
];

/**
 * Packs as many plans as the limits allow, in their order, and simulates the very transaction (K1, K11). If its gain does not
 * cover its gas, the plans that gain most come first instead. Null where no such batch pays, or no order is left.
 */
export async function packBatch(
  tried: readonly TriedPlan[],
  rules: PackingRules,
  simulate: Simulator,
): Promise<Batch | null> {
  const inTurn = await packWithoutFailures(tried, rules, simulate);
  if (inTurn.orders.length === 0) return null;

  const batch = keepIfPaying(inTurn, rules.desk) ?? (await packBestFirst(inTurn.plans, rules, simulate));
  if (batch === null) noteUnpaid(inTurn, rules);
  return batch;
}

const keepIfPaying = ({ orders, gasLimit }: SimulatedBatch, desk: Desk): Batch | null =>
  orders.length > 0 && paysForGas(orders, desk)
    ? { orders, gasLimit, mostWeiPerGas: findMostWeiPerGas(orders, desk) }
    : null;

/** The best plan is also tried alone, because the others may lose more than it gains. */
async function packBestFirst(
  plans: readonly TriedPlan[],
  rules: PackingRules,
  simulate: Simulator,
): Promise<Batch | null> {
  const { survey, desk } = rules;

  for (const rate of plans.length > 1 ? RATINGS : []) {
    const ranked = await packWithoutFailures(
      plans.toSorted((a, b) => rate(b) - rate(a)),
      rules,
      simulate,
    );
    const batch = keepIfPaying(ranked, desk);
    if (batch !== null) return batch;
    if (ranked.orders.length < 2) continue;

    for (const { order } of ranked.orders) survey.holdups.set(order.borrower, CROWDED);
    const alone = keepIfPaying(await packWithoutFailures(ranked.orders.slice(0, 1), rules, simulate), desk);
    if (alone !== null) return alone;
  }
  return null;
}

/** Orders share the cost of the first access to each contract, so a larger batch may pay where this one does not. */
function noteUnpaid({ plans, orders, cutBy }: SimulatedBatch, { survey, desk }: PackingRules): void {
  const hasNoOwnCause = ({ plan }: TriedPlan): boolean =>
    (survey.holdups.get(plan.offer.loan.borrower) ?? CROWDED) === CROWDED;

  const unpaid = [...orders, ...leaveOut(plans, orders)].filter(hasNoOwnCause);
  const reason = cutBy !== null && paysForGas(unpaid, desk) ? cutBy : "TooSmall";
  for (const { plan } of unpaid) survey.holdups.set(plan.offer.loan.borrower, { reason, names: [] });
}

/** Once an order has failed, the others are simulated again, because they may take more gas without it. */
async function packWithoutFailures(
  plans: readonly TriedPlan[],
  rules: PackingRules,
  simulate: Simulator,
): Promise<SimulatedBatch> {
  const { failed, ...batch } = await simulateBatch(plans, rules, simulate);

  return failed.length === 0
    ? { ...batch, plans }
    : packWithoutFailures(leaveOut(plans, failed), rules, simulate);
}

const leaveOut = (plans: readonly TriedPlan[], orders: readonly PackedOrder[]): TriedPlan[] =>
  plans.filter(({ plan }) => orders.every((order) => order.plan !== plan));

/** If an order lacks gas in the simulation, all get more to spare. Why an order has failed goes into the survey. */
async function simulateBatch(
  plans: readonly TriedPlan[],
  rules: PackingRules,
  simulate: Simulator,
  [multiple = 1, ...larger]: readonly number[] = SPARE_MULTIPLES,
): Promise<Omit<SimulatedBatch, "plans"> & { readonly failed: readonly PackedOrder[] }> {
  const { orders, gasLimit, tightBy, cutBy } = fillBatch(plans, multiple, rules);
  const calls = orders.map(({ order }) => order);
  const trials = orders.length === 0 ? [] : await simulate(calls, gasLimit);

  const lacksGas = trials.some(({ outcome }) => outcome === "NoGas" || outcome === "Failed");
  if (lacksGas && tightBy === null && larger.length > 0) {
    const heavier = plans.map((one) => withGasOf(one, orders, trials));
    // An order that was not first in its trial takes more gas when it is, which may be all that was wrong.
    const isFirstNew = orders[0]?.wasFirst === false && trials[0]?.outcome === "Repaid";
    return simulateBatch(heavier, rules, simulate, isFirstNew ? [multiple, ...larger] : larger);
  }

  const repaid: PackedOrder[] = [];
  const failed: PackedOrder[] = [];
  for (const [index, packed] of orders.entries()) {
    const trial = trials[index];
    if (trial?.outcome === "Repaid") {
      repaid.push({ ...packed, ...measureTrial(packed.plan, trial, rules.desk) });
      continue;
    }

    rules.survey.holdups.set(packed.order.borrower, tightBy ?? explainFailure(trial, index));
    failed.push(packed);
  }
  return { orders: repaid, failed, gasLimit, cutBy };
}

/** A later order is skipped where those before it have moved the exchange's price. */
function explainFailure(trial: Trial | undefined, index: number): Holdup {
  if (trial?.outcome === "Skipped" && index > 0) return CROWDED;

  return { reason: "Failed", names: [trial?.outcome === "NoGas" ? "out of gas" : (trial?.error ?? "")] };
}

/** The plan with the gas that its order has taken in a simulation, where that is more. */
function withGasOf(tried: TriedPlan, orders: readonly PackedOrder[], trials: readonly Trial[]): TriedPlan {
  const index = orders.findIndex(({ plan }) => plan === tried.plan);
  const trial = trials[index];
  if (trial?.outcome !== "Repaid") return tried;

  return {
    ...tried,
    gasUsed: Math.max(tried.gasUsed, trial.gasUsed),
    wasFirst: tried.wasFirst || index === 0,
  };
}

/** The transaction's gas limit at which the executor still begins an order, after those before it have used `usedGas`. */
const findGasLimit = (usedGas: number, orderLimit: number): number =>
  Math.ceil(GAS_OF_TRANSACTION + usedGas + CALLDATA_GAS_OF_ORDER + (orderLimit * 64) / 63 + GAS_OF_EXECUTOR);

/** `tightBy` is the limit for which the only order has given up spare gas. */
function fillBatch(tried: readonly TriedPlan[], multiple: number, rules: PackingRules) {
  const { survey, desk, failures } = rules;
  // An endpoint takes a transaction only if the account could pay all its gas at its highest price.
  const affordableGas = Number(desk.gasMoney) / (1.25 * Number(desk.cost.fees.maxFeePerGas + 1n));
  // A batch risks half of what is left at most, so the loans that it leaves out get their turn before the budget is gone.
  const sharedGas = Math.min(affordableGas, (failures.budgetGas - failures.lostGas) / 2);
  const sharedLimit = sharedGas === affordableGas ? "BatchOverBalance" : "BatchOverBudget";
  const orders: PackedOrder[] = [];
  let tightBy: Holdup | null = null;
  let cutBy: Holdup["reason"] | null = null;
  let hasProbe = false;
  let usedGas = 0;
  let gasLimit = 0;

  for (const one of tried) {
    const { borrower } = one.plan.offer.loan;
    const { roomGas, holdup } = findRoom(one, !hasProbe, rules);
    const spareGas = Math.max(SPARE_SHARE * one.gasUsed, one.wasFirst ? 0 : SPARE_GAS_OF_LATER_ORDER);
    const wantedGas = one.gasUsed + multiple * spareGas;
    const fittingGas = ((roomGas - findGasLimit(usedGas, 0) - 1) * 63) / 64;

    // The first order goes out whatever the account holds, so that the endpoint's refusal says what is missing.
    const fits =
      orders.length === 0
        ? fittingGas >= (1 + LEAST_SPARE_SHARE) * one.gasUsed
        : fittingGas >= wantedGas && tightBy === null && findGasLimit(usedGas, wantedGas) <= sharedGas;
    if (!fits) {
      survey.holdups.set(borrower, orders.length === 0 ? holdup : CROWDED);
      const isOwnLimit = tightBy !== null || fittingGas < wantedGas;
      if (orders.length > 0) cutBy ??= isOwnLimit ? nameBatchLimit(tightBy ?? holdup, roomGas) : sharedLimit;
      continue;
    }

    const orderLimit = Math.floor(Math.min(wantedGas, fittingGas));
    if (fittingGas < wantedGas) tightBy = holdup;
    survey.holdups.delete(borrower);
    orders.push({ ...one, order: writeOrder(one.plan, one.gasUsd, orderLimit) });

    gasLimit = Math.max(gasLimit, findGasLimit(usedGas, orderLimit));
    usedGas += 1.03 * one.gasUsed + CALLDATA_GAS_OF_ORDER;
    hasProbe ||= gasLimit > failures.findRoomGas(describeStake(one.plan));
  }
  return { orders, gasLimit, tightBy, cutBy };
}

/** The largest gas limit of a transaction with this plan, and what sets it. */
function findRoom({ plan }: TriedPlan, mayProbe: boolean, { failures, mostGas }: PackingRules) {
  const stake = describeStake(plan);
  const riskGas = mayProbe ? failures.findProbeRoomGas(stake) : failures.findRoomGas(stake);
  const holdup: Holdup = { reason: riskGas < mostGas ? "FailureBudget" : "FeeCap", names: [] };

  return { roomGas: Math.min(MOST_GAS, mostGas, riskGas), holdup };
}

/** No setting lets a transaction take more than `MOST_GAS`. */
function nameBatchLimit({ reason }: Holdup, roomGas: number): Holdup["reason"] {
  if (roomGas === MOST_GAS) return "TooSmall";

  return reason === "FeeCap" ? "BatchOverFeeCap" : "BatchOverBudget";
}

function findMostWeiPerGas(orders: readonly TriedPlan[], { cost }: Desk): bigint {
  const gainUsd = orders.reduce((sum, order) => sum + order.gainUsd - cost.postingUsd, 0);
  const gas = orders.reduce((sum, { gasUsed }) => sum + gasUsed + CALLDATA_GAS_OF_ORDER, GAS_OF_TRANSACTION);
  return BigInt(Math.floor(gainUsd / cost.usdPerWei / gas));
}

const paysForGas = (orders: readonly TriedPlan[], desk: Desk): boolean =>
  Number(findMostWeiPerGas(orders, desk)) * desk.cost.usdPerWei >= desk.cost.usdPerGas;
