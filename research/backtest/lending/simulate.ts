import { decide, healthOf, looksAfterLoan, sizeLoan } from "../../../scripts/simulation/borrowers.ts";
import type { CollateralTerms } from "../../../scripts/simulation/borrowers.ts";
import type { HourConditions, Stage } from "../../../scripts/simulation/stage.ts";
import { byCollateral, COLLATERALS } from "../../../scripts/simulation/price-path.ts";
import type { Collateral } from "../../../scripts/simulation/price-path.ts";
import { planLiquidations } from "../../../scripts/simulation/liquidation-plan.ts";
import { LendingMarket } from "./market.ts";
import type { Position } from "./market.ts";
import type { Anchors, RatioPaths } from "./ratios.ts";

export type SimulationResult = ReturnType<typeof simulate>;

/** Sees the market at the end of an hour. */
export type Watcher = (market: LendingMarket, hour: number, conditions: HourConditions) => void;

const ONE_BPS = 10_000;

/**
 * Lives a window through, hour by hour, in the order of the demo: terms, borrowers, arrivals, liquidators, count. Arrays
 * have one entry an hour, and their sums run from the window's start. It is made for months of hours and thousands of
 * policies, so it knows only loans of dollars against one collateral; scripts/simulation/market.ts knows the others too.
 */
export function simulate(stage: Stage, anchors: Anchors, paths: RatioPaths, watch?: Watcher) {
  const market = new LendingMarket();
  const hourly = () => new Float64Array(stage.hours.length);
  const [badDebtUsd, liquidatedUsd] = [hourly(), hourly()];
  /** Share of the borrow capacity at the anchors that the hour's LTVs withhold, by value held. */
  const capacityLost = hourly();
  /** Collateral that was held at the hour's start. */
  const heldUsd = byCollateral(hourly);
  /** Of whom, when. */
  const liquidations: { readonly hour: number; readonly id: number }[] = [];
  /** Liquidations of loans that the anchors, with the same balances in the same hour, would not have let be liquidated. */
  let causedByTerms = 0;

  stage.hours.forEach(({ conditions, arrivals: later }, hour) => {
    const arrivals = hour === 0 ? [...stage.residents, ...later] : later;
    const { prices, depthUsd, gasUsd } = conditions;
    const terms = byCollateral((asset) => ({
      ltv: ratioAt(paths[asset].ltvBps, hour) / ONE_BPS,
      liquidationThreshold: ratioAt(paths[asset].liquidationThresholdBps, hour) / ONE_BPS,
    }));
    let [full, lost] = [0, 0];
    for (const asset of COLLATERALS) {
      const isFrozen = paths[asset].frozen?.[hour] === 1;
      const held = borrowersAct(market, asset, conditions, terms, hour, isFrozen);
      const anchor = anchors[asset].ltvBps / ONE_BPS;
      heldUsd[asset][hour] = held;
      full += anchor * held;
      lost += Math.max(0, anchor - terms[asset].ltv) * held;
    }
    capacityLost[hour] = full === 0 ? 0 : lost / full;

    for (const arrival of arrivals) {
      const asset = arrival.borrower.collateral;
      const wanted = sizeLoan(arrival, terms[asset]);
      if (wanted !== undefined) market.open(wanted, arrival.leavesAt, prices[asset], terms[asset].ltv);
    }

    let shortfall = 0;
    for (const asset of COLLATERALS) {
      const bonus = anchors[asset].bonusBps / ONE_BPS;
      const due = dueOf(market.loans[asset], prices[asset], terms[asset], bonus);
      const selling = { depthUsd: depthUsd[asset], gasUsd };
      const anchor = anchors[asset].liquidationThresholdBps / ONE_BPS;
      for (const seizure of planLiquidations(due, selling)) {
        const { id, position, collateralUsd, debtUsd, seizeUsd } = seizure;
        if (healthOf(collateralUsd, debtUsd, anchor) >= 1) causedByTerms += 1;
        market.liquidate(position, seizure);
        liquidations.push({ hour, id });
        liquidatedUsd[hour] = (liquidatedUsd[hour] ?? 0) + seizeUsd;
      }
      // Whoever owes more than the collateral is worth was due.
      for (const { position } of due)
        shortfall += Math.max(0, position.debtUsd - position.tokens * prices[asset]);
    }
    liquidatedUsd[hour] = (liquidatedUsd[hour] ?? 0) + (liquidatedUsd[hour - 1] ?? 0);
    const writtenOff = COLLATERALS.reduce((sum, asset) => sum + market.accounts[asset].deficit, 0);
    badDebtUsd[hour] = writtenOff + shortfall;
    watch?.(market, hour, conditions);
  });
  return { badDebtUsd, liquidatedUsd, capacityLost, heldUsd, liquidations, causedByTerms, market };
}

/**
 * Who has stayed long enough goes, the others do as the demo's rules say. Nobody repays a debt that is worth more than the
 * collateral behind it, and a frozen collateral takes no rescue in. Returns the collateral that was held before, in USD.
 */
function borrowersAct(
  market: LendingMarket,
  asset: Collateral,
  { prices, dayReturn, step }: HourConditions,
  terms: Readonly<Record<Collateral, CollateralTerms>>,
  hour: number,
  isFrozen: boolean,
): number {
  const { ltv, liquidationThreshold } = terms[asset];
  let heldUsd = 0;
  for (const position of market.loans[asset]) {
    const { borrower, debtUsd } = position;
    const collateralUsd = position.tokens * prices[asset];
    heldUsd += collateralUsd;
    if (position.leavesAt <= hour && collateralUsd > debtUsd) {
      market.leave(position);
      continue;
    }
    if (!looksAfterLoan(borrower.type)) continue;
    const below = collateralUsd * liquidationThreshold < borrower.traits.alarmHealth * debtUsd;
    position.hoursBelowAlarm = below ? position.hoursBelowAlarm + step : 0;
    // Only a loan below its alarm is rescued and only the leveraged borrow again: nobody else has anything to decide.
    if (!below && borrower.type !== "leveraged") continue;
    const { walletUsd, hoursBelowAlarm } = position;
    const decision = decide({
      borrower,
      collateralUsd,
      debtUsd,
      walletUsd,
      hoursBelowAlarm,
      ltv,
      liquidationThreshold,
      dayReturn: dayReturn[asset],
    });
    if (decision === undefined || (isFrozen && decision.supplyUsd > 0)) continue;
    market.change(position, decision, prices[asset], ltv);
  }
  return heldUsd;
}

/** Most loans are not due in most hours, and nothing is allocated for them. */
function dueOf(loans: Iterable<Position>, priceUsd: number, terms: CollateralTerms, bonus: number) {
  const due = [];
  for (const position of loans) {
    const collateralUsd = position.tokens * priceUsd;
    const { debtUsd } = position;
    const health = healthOf(collateralUsd, debtUsd, terms.liquidationThreshold);
    if (health < 1) due.push({ id: position.borrower.id, position, collateralUsd, debtUsd, health, bonus });
  }
  return due;
}

function ratioAt(values: ArrayLike<number>, hour: number): number {
  const value = values[hour];
  if (value === undefined) throw new RangeError(`A side has no ratio for hour ${hour} of its window.`);
  return value;
}
