/** What a protocol lets one liquidation call take. */
export interface CallRules {
  /** The share of an account's debt that may be repaid at once while its health factor is above `wholeBelowHealth`. */
  readonly closeFactor: number;
  readonly wholeBelowHealth: number;
  /** Where debt or collateral is less, all may be taken. */
  readonly wholeBelowUsd: number;
  /** A call that takes a part must leave so much of debt and collateral. */
  readonly leastLeftUsd: number;
}

/** Aave v3.6; it refuses to leave less than 1,000 USD, and interest needs some room. */
export const AAVE_CALLS: CallRules = {
  closeFactor: 0.5,
  wholeBelowHealth: 0.95,
  wholeBelowUsd: 2_000,
  leastLeftUsd: 1_050,
};
/** For protocols that let a liquidator take any part of a loan. */
export const FREE_CALLS: CallRules = {
  closeFactor: 1,
  wholeBelowHealth: 1,
  wholeBelowUsd: 0,
  leastLeftUsd: 0,
};

/** Slippage at which depth is stated. */
export const DEPTH_SLIPPAGE = 0.02;

/** What liquidators pay besides the debt. */
export interface Selling {
  /** USD of the collateral that can be sold within an hour at two per cent of slippage. */
  readonly depthUsd: number;
  readonly gasUsd: number;
}

/**
 * Most of a collateral that one liquidation call may take, USD.
 * @param bonus 1.05 gives five per cent more collateral than debt
 * @param totalDebtUsd of the whole account; `debtUsd` is the debt that is repaid
 */
export function seizableUsd(
  collateralUsd: number,
  debtUsd: number,
  totalDebtUsd: number,
  health: number,
  bonus: number,
  { closeFactor, wholeBelowHealth, wholeBelowUsd } = AAVE_CALLS,
): number {
  const whole = health <= wholeBelowHealth || Math.min(debtUsd, collateralUsd) < wholeBelowUsd;
  const repaid = whole ? debtUsd : Math.min(debtUsd, closeFactor * totalDebtUsd);
  return Math.min(repaid * bonus, collateralUsd);
}

/**
 * What of that is taken while the hour's order book has `soldUsd` in it already: the whole call where the book bears it, a
 * part where enough stays behind, nothing where it would not pay. Each sale slips further down the book.
 * @param gain what the liquidator receives for a dollar of debt; the bonus less the pool's fee
 */
export function takenUsd(
  collateralUsd: number,
  debtUsd: number,
  seizeUsd: number,
  bonus: number,
  gain: number,
  soldUsd: number,
  { depthUsd, gasUsd }: Selling,
  { leastLeftUsd } = AAVE_CALLS,
): number {
  const roomUsd = capacityUsd(gain, depthUsd) - soldUsd;
  const taken = Math.min(seizeUsd, (roomUsd * bonus) / gain);
  if (taken <= 0) return 0;
  const leavesDust = Math.min(collateralUsd - taken, debtUsd - taken / bonus) < leastLeftUsd;
  if (taken < seizeUsd && leavesDust) return 0;
  const receivedUsd = (taken / bonus) * gain;
  const slippage = (DEPTH_SLIPPAGE * (soldUsd + receivedUsd / 2)) / depthUsd;
  return receivedUsd * (1 - slippage) - taken / bonus - gasUsd > 0 ? taken : 0;
}

/**
 * USD of a collateral that liquidators can take within some hours until no more would pay, if each hour brings a new order
 * book of this depth. What a pool holds beyond it is not liquidated in time.
 */
export const absorbedUsd = (bonus: number, gain: number, depthUsd: number, hours: number): number =>
  (hours * capacityUsd(gain, depthUsd) * bonus) / gain;

/** What an hour's order book holds when slippage has eaten the liquidator's gain. */
const capacityUsd = (gain: number, depthUsd: number): number => ((1 - 1 / gain) / DEPTH_SLIPPAGE) * depthUsd;

/** What it holds when no further call, however large, pays for its gas. */
export const fullUsd = (gain: number, { depthUsd, gasUsd }: Selling): number =>
  capacityUsd(gain, depthUsd) - Math.sqrt((2 * gasUsd * depthUsd) / DEPTH_SLIPPAGE);

/** How many calls that each take so much pay for their gas one after the other, the first of which is known to pay. */
export function callsThatPay(
  takenUsd: number,
  bonus: number,
  gain: number,
  soldUsd: number,
  { depthUsd, gasUsd }: Selling,
): number {
  const receivedUsd = (takenUsd / bonus) * gain;
  const mostSlippage = 1 - (takenUsd / bonus + gasUsd) / receivedUsd;
  return Math.max(1, Math.floor(((mostSlippage / DEPTH_SLIPPAGE) * depthUsd - soldUsd) / receivedUsd + 0.5));
}
