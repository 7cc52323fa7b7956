import type { Clock } from "../lib/clock.ts";
import type { Hex } from "../lib/hex.ts";
import type { Route } from "./routes.ts";

export const HOUR_MS = 3_600_000;
/** Where `deleverager.failureGasPerHour` is not set. */
export const USUAL_BUDGET_GAS = 40_000_000;
/** A pool is avoided for so long after its first failure, its second, and each later one. */
const AVOIDED_MS = [60_000, 240_000, 960_000];
/** For so long after any pool has failed, the deepest route is preferred to a better price. */
const WARY_MS = 600_000;

/** A loan's failures count for longer than the budget's hour, so a stranger needs new loans to spend the next one. */
const LOAN_KEPT_MS = 24 * HOUR_MS;

/** Counts the failures of each address, and forgets them some time after the last. */
class FailureCounts {
  readonly #clock: Pick<Clock, "now">;
  readonly #keptMs: number;
  readonly #counts = new Map<Hex, { readonly count: number; readonly at: number }>();

  constructor(keptMs: number, clock: Pick<Clock, "now">) {
    this.#keptMs = keptMs;
    this.#clock = clock;
  }

  find(address: Hex): { readonly count: number; readonly ageMs: number } {
    const { count = 0, at = -Infinity } = this.#counts.get(address) ?? {};
    const ageMs = this.#clock.now() - at;
    return { count: ageMs < this.#keptMs ? count : 0, ageMs };
  }

  add(address: Hex): void {
    for (const known of this.#counts.keys()) if (this.find(known).count === 0) this.clear(known);
    this.#counts.set(address, { count: this.find(address).count + 1, at: this.#clock.now() });
  }

  clear(address: Hex): void {
    this.#counts.delete(address);
  }
}

/** What has failed lately: which pools, which loans, and at what cost in gas (K9, K10). */
export class Failures {
  /** The gas that failures may cost in an hour. */
  readonly budgetGas: number;
  readonly #clock: Pick<Clock, "now">;
  readonly #pools: FailureCounts;
  readonly #loans: FailureCounts;
  #poolFailedAt = -Infinity;
  #losses: { readonly gas: number; readonly at: number }[] = [];

  constructor(budgetGas: number | undefined, clock: Pick<Clock, "now">) {
    this.budgetGas = budgetGas ?? USUAL_BUDGET_GAS;
    this.#clock = clock;
    this.#pools = new FailureCounts(HOUR_MS, clock);
    this.#loans = new FailureCounts(LOAN_KEPT_MS, clock);
  }

  get isWary(): boolean {
    return this.#clock.now() - this.#poolFailedAt < WARY_MS || this.lostGas > this.budgetGas / 4;
  }

  get lostGas(): number {
    const now = this.#clock.now();
    return this.#losses.reduce((sum, { gas, at }) => sum + (now - at < HOUR_MS ? gas : 0), 0);
  }

  countOfPool(pool: Hex): number {
    return this.#pools.find(pool).count;
  }

  /** The time since the pool's last failure; infinite where it has none on record. */
  findQuietMs(pool: Hex): number {
    const { count, ageMs } = this.#pools.find(pool);
    return count === 0 ? Infinity : ageMs;
  }

  /** How often the loan's order has failed on the deepest route. Its owner may be the cause. */
  countOfLoan(borrower: Hex): number {
    return this.#loans.find(borrower).count;
  }

  isAvoided(pool: Hex): boolean {
    const { count, ageMs } = this.#pools.find(pool);
    return ageMs < (AVOIDED_MS[Math.min(count, AVOIDED_MS.length) - 1] ?? 0);
  }

  /**
   * The gas that a transaction with this order may put at risk. Other routes than the deepest stop at half of the budget, and
   * each failure of a loan halves its part of the other half. So the end of the budget is kept for loans that have not failed.
   * @param isSerious whether the loan is large and near its liquidation; any other is cheap for a stranger to open
   */
  findRoomGas(borrower: Hex, isSerious: boolean, isDeepest: boolean): number {
    const doubts = this.countOfLoan(borrower) + (isSerious ? 0 : 1);
    const share = isDeepest ? (1 + 2 ** -doubts) / 2 : 1 / 2;
    return share * this.budgetGas - this.lostGas;
  }

  /** Takes the routes of one batch. A pool through which another sale went is not at fault. */
  noteRoutes(failed: readonly Route[], succeeded: readonly Route[]): void {
    const listPools = (routes: readonly Route[]) => new Set(routes.flat().map(({ pool }) => pool));
    const sound = listPools(succeeded);

    for (const pool of sound) this.#pools.clear(pool);
    for (const pool of listPools(failed)) {
      if (sound.has(pool)) continue;

      this.#pools.add(pool);
      this.#poolFailedAt = this.#clock.now();
    }
  }

  noteLoan(borrower: Hex, outcome: "failed" | "repaid"): void {
    if (outcome === "failed") this.#loans.add(borrower);
    else this.#loans.clear(borrower);
  }

  noteLoss(gas: number, ageMs = 0): void {
    const now = this.#clock.now();
    this.#losses = [...this.#losses.filter(({ at }) => now - at < HOUR_MS), { gas, at: now - ageMs }];
  }
}
