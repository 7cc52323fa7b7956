import type { LoanAsset, LoanState } from "../../committee/page/borrower/types.ts";
import { messageOf } from "../../committee/lib/errors.ts";
import { healthInWords } from "../format.ts";
import { parseAmount, roundAmount, spellAmount } from "./amounts.ts";
import { computeShortfall, valueSides } from "./shortfall.ts";
import type { Prices } from "./shortfall.ts";
import { isDanger } from "./topics.ts";
import type { Figure, Remedy } from "./types.ts";

/** The loan's two sides in USD, and by how much one smallest unit of the remedy moves its side. NaN where a price is unknown. */
function valueLoan(loan: LoanState, remedy: Remedy, prices: Prices) {
  const { assets, alarm } = loan;
  const reprice = ({ asset, priceUsd }: LoanAsset): number => {
    const doubted = prices === "reference" ? alarm?.assets.find((one) => one.asset === asset) : undefined;
    return doubted === undefined ? 1 : (doubted.referenceUsd ?? NaN) / (priceUsd ?? NaN);
  };

  const held = assets.find(({ asset }) => asset === remedy.asset) as LoanAsset;
  const weight = remedy.kind === "add" ? held.backingUsd / held.collateralUsd : 1;

  return {
    ...valueSides(loan, prices),
    ownDebtUsd: held.debtUsd * reprice(held),
    unitUsd: (weight * remedy.priceUsd * reprice(held)) / 10 ** remedy.decimals,
  };
}

/** The health after a remedy: infinite without a debt, and NaN where it is unknown. */
export function computeHealth(loan: LoanState, remedy: Remedy, units: bigint, prices: Prices): number {
  const { backingUsd, debtUsd, ownDebtUsd, unitUsd } = valueLoan(loan, remedy, prices);
  const movedUsd = Number(units) * unitUsd;

  return remedy.kind === "add"
    ? (backingUsd + movedUsd) / debtUsd
    : backingUsd / (debtUsd - Math.min(movedUsd, ownDebtUsd));
}

/** It may exceed `remedy.most`. */
export const computeAmount = (loan: LoanState, remedy: Remedy, health: number): bigint =>
  computeShortfall(loan, remedy.kind, health, (prices) => valueLoan(loan, remedy, prices).unitUsd);

export interface AmountPreset {
  readonly name: string;
  readonly units: bigint;
}

/** The first is filled in. None exceeds what the wallet holds and the pool takes. */
export function listAmounts(loan: LoanState, remedy: Remedy, targetHealth: number): AmountPreset[] {
  const reachable = [targetHealth, targetHealth + 0.2]
    .map((health) => ({ name: `To ${health.toFixed(2)}`, units: computeAmount(loan, remedy, health) }))
    .filter(({ units }) => units < remedy.most);

  return [
    ...reachable,
    { name: remedy.limit === "debt" ? "All" : "Maximum", units: roundAmount(remedy.most, 6, "down") },
  ];
}

export function describeLimit(remedy: Remedy): string {
  const most = spellAmount(roundAmount(remedy.most, 6, "down"), remedy);

  return {
    balance: `The wallet holds ${most}.`,
    cap: `The supply cap leaves room for ${most}.`,
    debt: `${most} covers this debt with its interest. The pool takes only what is owed.`,
  }[remedy.limit];
}

/** The typed amount in smallest units, or the sentence that refuses it. */
export function checkAmount(typed: string, remedy: Remedy): bigint | string {
  let units: bigint | null;
  try {
    units = parseAmount(typed, remedy.decimals);
  } catch (error) {
    return messageOf(error);
  }

  if (units === null) return `Enter a number such as 1,250.5, with at most ${remedy.decimals} decimals.`;
  if (units === 0n) return "Enter more than 0.";

  return units > remedy.most ? `That is too much. ${describeLimit(remedy)}` : units;
}

const spellHealth = (health: number): string =>
  Number.isNaN(health) ? "unknown" : health === Infinity ? "no debt" : healthInWords(health);

/** The health before and after, and a warning if it stays short of the target. */
export function previewRemedy(
  loan: LoanState,
  remedy: Remedy,
  units: bigint,
  targetHealth: number,
): { readonly figures: readonly Figure[]; readonly warning: string | null } {
  const bases: readonly Prices[] = loan.alarm === undefined ? ["pool"] : ["reference", "pool"];
  const figures = bases.map((prices) => ({
    label: "Health afterwards",
    value: spellHealth(computeHealth(loan, remedy, units, prices)),
    caption: `now ${spellHealth(computeHealth(loan, remedy, 0n, prices))}, at the ${prices === "pool" ? "pool's" : prices} price`,
  }));

  const staysBelow = (health: number): boolean =>
    bases.some((prices) => computeHealth(loan, remedy, units, prices) < health);
  if (staysBelow(1)) return { figures, warning: "This is not enough: the loan could still be liquidated." };
  if (loan.votes.some((effect) => isDanger(effect, loan.health)))
    return {
      figures,
      warning:
        "This preview leaves out the proposal that would let the loan be liquidated, so you may need more.",
    };

  return {
    figures,
    warning: staysBelow(targetHealth)
      ? `This helps, but the health stays below ${targetHealth.toFixed(2)}.`
      : null,
  };
}
