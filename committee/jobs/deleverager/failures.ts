import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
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

/** Small loans are cheap for a stranger to open, so their failures stop at a smaller share of the budget. The largest first. */
const SHARES_BY_DEBT = [
  { leastUsd: 100_000, share: 1 },
  { leastUsd: 10_000, share: 7 / 8 },
] as const;
const SHARE_OF_SMALL = 3 / 4;
/** Probes are spaced so that they cost this share of the budget in an hour. */
const PROBE_SHARE = 1 / 4;

/** What decides how much of the budget an order may risk. */
export interface Stake {
  readonly borrower: Hex;
  readonly debtUsd: number;
  /** Whether the loan is more than dust, and near its liquidation. */
  readonly isSerious: boolean;
  readonly isDeepest: boolean;
}

/** An order on the deepest route that failed in its block. */
export interface Miss {
  readonly borrower: Hex;
  readonly routes: readonly Route[];
}

/** The pools in which a loan's order failed together with all others. */
interface Outage {
  readonly pools: readonly Hex[];
  readonly at: number;
  /** A sale has gone through one of them since. */
  isOver: boolean;
}

const listPools = (routes: readonly Route[]): Set<Hex> => new Set(routes.flat().map(({ pool }) => pool));

const findLargestShare = ({ debtUsd, isSerious }: Stake): number =>
  SHARES_BY_DEBT.find(({ leastUsd }) => isSerious && debtUsd >= leastUsd)?.share ?? SHARE_OF_SMALL;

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
  /** By the borrower. */
  readonly #outages = new Map<Hex, Outage>();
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

  /** The time since the loan's order last failed on the deepest route; infinite where none has. */
  findRestMs(borrower: Hex): number {
    const outageAt = this.#findOutage(borrower)?.at ?? -Infinity;
    return Math.min(this.#loans.find(borrower).ageMs, this.#clock.now() - outageAt);
  }

  /**
   * The gas that a transaction with this order may put at risk. Other routes than the deepest stop at half of the budget, and so
   * does a loan whose pool is out of order. Each failure of its own halves a loan's part of the other half.
   */
  findRoomGas(stake: Stake): number {
    const { borrower, isSerious, isDeepest } = stake;
    const doubts = this.countOfLoan(borrower) + (isSerious ? 0 : 1);
    const isPromising = isDeepest && this.#findOutage(borrower)?.isOver !== false;

    const extraShare = isPromising ? (findLargestShare(stake) - 1 / 2) / 2 ** doubts : 0;
    return (1 / 2 + extraShare) * this.budgetGas - this.lostGas;
  }

  /** The same for a probe: one order on the deepest route, after a pause that grows with the cost of the last failure. */
  findProbeRoomGas(stake: Stake): number {
    const [last] = this.#losses.toSorted((a, b) => b.at - a.at);
    const dueAt =
      last === undefined ? -Infinity : last.at + (HOUR_MS * last.gas) / (PROBE_SHARE * this.budgetGas);
    if (!stake.isDeepest || this.#clock.now() < dueAt) return this.findRoomGas(stake);

    return findLargestShare(stake) * this.budgetGas - this.lostGas;
  }

  /** Takes the routes of one batch. A pool through which another sale went is not at fault. */
  noteRoutes(failed: readonly Route[], succeeded: readonly Route[]): void {
    const sound = listPools(succeeded);

    for (const outage of this.#outages.values())
      outage.isOver ||= outage.pools.some((pool) => sound.has(pool));
    for (const pool of sound) this.#pools.clear(pool);
    for (const pool of listPools(failed)) {
      if (sound.has(pool)) continue;

      this.#pools.add(pool);
      this.#poolFailedAt = this.#clock.now();
    }
  }

  /**
   * Takes the misses of one batch. Where several orders failed in a pool and none succeeded, the pool is at fault, and so it is
   * for their later probes. A loan is blamed all the same if it fails again after that pool has worked for others.
   */
  noteMisses(misses: readonly Miss[], succeeded: readonly Route[]): void {
    const sound = listPools(succeeded);
    const isShared = (pool: Hex): boolean =>
      misses.filter(({ routes }) => listPools(routes).has(pool)).length > 1;

    for (const known of this.#outages.keys())
      if (this.#findOutage(known) === undefined) this.#outages.delete(known);

    for (const { borrower, routes } of misses) {
      const before = this.#findOutage(borrower);
      const wasOut = (pool: Hex): boolean => before?.isOver === false && before.pools.includes(pool);
      const pools = [...listPools(routes)].filter(
        (pool) => !sound.has(pool) && (isShared(pool) || wasOut(pool)),
      );

      if (pools.length === 0 || before?.isOver === true) this.#loans.add(borrower);
      if (pools.length > 0) this.#outages.set(borrower, { pools, at: this.#clock.now(), isOver: false });
    }
  }

  noteRepaid(borrower: Hex): void {
    this.#loans.clear(borrower);
    this.#outages.delete(borrower);
  }

  noteLoss(gas: number, ageMs = 0): void {
    const now = this.#clock.now();
    this.#losses = [...this.#losses.filter(({ at }) => now - at < HOUR_MS), { gas, at: now - ageMs }];
  }

  #findOutage(borrower: Hex): Outage | undefined {
    const outage = this.#outages.get(borrower);
    return outage !== undefined && this.#clock.now() - outage.at < HOUR_MS ? outage : undefined;
  }
}
