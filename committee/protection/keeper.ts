import { ChainError } from "../chain/errors.ts";
import { createGasWallet } from "../chain/gas-wallet.ts";
import { revertIn } from "../chain/oracle.ts";
import { withDeadline } from "../lib/clock.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { Key } from "../lib/keys.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import type { ChainDeps } from "../chain-parts.ts";
import { Job } from "../tripwires/job.ts";
import type { AlertState } from "../tripwires/types.ts";
import { readCost } from "./cost.ts";
import { ProtectionError, amountInWords, createPurseReader, readServed } from "./purse.ts";
import type { Served } from "./purse.ts";
import { LANE, Sender, Waiting } from "./sender.ts";
import { Setbacks } from "./setbacks.ts";
import { problemsOf, shownOf } from "./state.ts";
import type { KeeperState } from "./state.ts";
import { approve, assetsOf, isWorthWithdrawing, readChances, repay, withdraw, worthwhile } from "./trades.ts";
import type { Chance, Desk } from "./trades.ts";
import { Watchlist } from "./watchlist.ts";
import type { NearLoan } from "./watchlist.ts";

export interface KeeperDeps extends Pick<
  ChainDeps,
  "config" | "rpc" | "store" | "clock" | "heads" | "log" | "metrics"
> {
  readonly key: Key;
  /** What this node's tripwires say now. */
  readonly alerts: () => readonly Pick<AlertState, "pool" | "asset" | "isActive">[];
}

/** A look is given up after the first, and turns to no further loan after the second: prices have moved on by then. */
const [LONGEST_MS, ACTING_MS] = [600_000, 120_000];
/** While no loan is near its trigger, the keeper's own tokens are read so often. */
const PURSE_MS = 60_000;
/** A loan is idle if its fee cannot pay for this gas, a quarter of a repayment's: gas may soon be cheaper. */
const IDLE_BELOW_GAS = 150_000n;
/** One look may fail. So many in a row are told. */
const BLIND_AFTER = 3;

/**
 * Repays loans through the deleverager with the tokens of an account of its own.
 *
 * Guarantees
 * - K1 It sends only what it has simulated, and nothing in a dry run. A repayment names the least collateral that covers it,
 *   its gas and the selling cost at the pool's prices. While one of these is unknown, nothing is repaid.
 * - K2 At most one of its transactions waits at a time, across restarts too, and one that waits too long is called off.
 * - K3 It shares no account with reports, orders and hooks, and nothing of the node waits for it.
 * - K4 A loan that cannot be read or repaid holds up no other. Requests grow no faster than the loans.
 * - K5 It repays no loan with an asset on which a tripwire of this node has tripped.
 */
export class ProtectionKeeper {
  readonly #deps: KeeperDeps;
  readonly #settings: NonNullable<ChainDeps["config"]["deleverager"]>;
  readonly #stop = new AbortController();
  readonly #job = new Job(() => this.#look());
  readonly #watchlist = new Watchlist();
  readonly #sender: Sender;
  readonly #readPurse: ReturnType<typeof createPurseReader>;
  readonly #failed: Readonly<Record<"loans" | "assets", Setbacks>>;
  #state: KeeperState;
  #served: Served | null = null;
  #purseAt = -Infinity;
  #failures = 0;

  constructor(deps: KeeperDeps, settings: NonNullable<ChainDeps["config"]["deleverager"]>) {
    const { config, rpc, store, clock, key } = deps;
    const { chainId } = config.chain;
    const wallet = createGasWallet(key, chainId, rpc, store, LANE);
    const setbacks = () => new Setbacks(clock, config.timing.stageMs);
    this.#deps = deps;
    this.#settings = settings;
    this.#sender = new Sender({ ...deps, ...config.timing, chainId, wallet });
    this.#readPurse = createPurseReader(wallet.address);
    this.#failed = { loans: setbacks(), assets: setbacks() };
    this.#state = {
      account: wallet.address,
      block: null,
      borrowers: 0,
      due: 0,
      holds: [],
      problems: [],
      failure: null,
    };
  }

  get state(): KeeperState {
    return this.#state;
  }

  get check(): HealthCheck {
    const { problems, failure } = this.#state;
    const advice = [...(failure === null ? [] : [failure]), ...problems].join(" ");
    return { name: "deleverager", ok: advice === "", ...(advice !== "" && { advice }) };
  }

  /** Resolves when no look is under way. */
  get idle(): Promise<void> {
    return this.#job.done;
  }

  /** There is a new block. Returns at once. */
  onHead(_head?: Block): void {
    if (!this.#stop.signal.aborted) this.#job.ask();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#job.done;
  }

  async #look(): Promise<void> {
    const { clock, log, metrics } = this.#deps;
    try {
      await withDeadline(clock, LONGEST_MS, this.#stop.signal, (signal) => this.#seeTo(signal));
      [this.#failures, this.#state] = [0, { ...this.#state, failure: null }];
    } catch (error) {
      if (this.#stop.signal.aborted || error instanceof Waiting) return;
      metrics.count("breakwater_deleverager_total", { outcome: "look-failed" });
      const isPassing = error instanceof ChainError && error.code !== "NO_GAS_MONEY";
      if (++this.#failures < BLIND_AFTER && isPassing) return;
      const reason = messageOf(error);
      if (this.#state.failure === null)
        log.warn({ event: "deleverager.failed", reason }, "The keeper cannot work.");
      this.#state = { ...this.#state, failure: reason };
    }
  }

  async #seeTo(signal: AbortSignal): Promise<void> {
    const { config, rpc, clock, metrics } = this.#deps;
    if (!config.dryRun) await this.#sender.clear(signal);
    // Only now: the block has to hold the keeper's own last transaction.
    const head = await rpc.head(signal);
    const at = this.#pin(head, signal);
    this.#served ??= await readServed(this.#settings.address, at);
    const near = await this.#watchlist.readNear(this.#served, Number(head.timestamp), at);
    this.#failed.loans.keep(near.map(({ borrower }) => borrower));
    if (near.length > 0 || this.#state.due > 0 || clock.now() - this.#purseAt >= PURSE_MS)
      await this.#work(near, head, at);
    this.#state = { ...this.#state, block: Number(head.number), borrowers: this.#watchlist.count };
    metrics.set("breakwater_deleverager_due", this.#state.due);
  }

  async #work(near: readonly NearLoan[], head: Block, at: PinnedReader): Promise<void> {
    const { clock, config, rpc } = this.#deps;
    this.#purseAt = -Infinity;
    let desk = await this.#openDesk(head, at);
    this.#watchlist.leastFee = desk.costOf(IDLE_BELOW_GAS, 0);
    const chances = await readChances(near, desk);
    const paying = worthwhile(chances, desk);
    const funded = paying.filter(({ debt }) => debt.balance > 0n);
    const [until, done] = [clock.now() + ACTING_MS, new Set<NearLoan>()];
    for (const loan of new Set(funded.map((chance) => chance.loan))) {
      if (clock.now() > until || this.#failed.loans.isResting(loan.borrower) || this.#isDoubted(loan, desk))
        continue;
      if (await this.#attempt("loans", loan.borrower, () => this.#repay(loan, at.signal))) done.add(loan);
    }
    if (done.size > 0) desk = await this.#openNewest(at.signal);
    if (await this.#withdrawAll(desk)) desk = await this.#openNewest(at.signal);
    const { account } = this.#state;
    const gasMoney = BigInt((await rpc.send("eth_getBalance", [account, "latest"], at.signal)) as string);
    const left = chances.filter(({ loan }) => !done.has(loan));
    const problems = config.dryRun
      ? []
      : problemsOf({ account, gasMoney, desk, left, paying, failed: this.#failed });
    this.#state = { ...this.#state, ...shownOf(desk, left), problems };
    this.#purseAt = clock.now();
  }

  /** Whether something was done. A failure that concerns one loan or asset is noted, and the look goes on. */
  async #attempt(kind: "loans" | "assets", key: Hex, action: () => Promise<boolean>): Promise<boolean> {
    const { log, metrics } = this.#deps;
    try {
      const isDone = await action();
      this.#failed[kind].forget(key);
      return isDone;
    } catch (error) {
      const isRefusal = error instanceof ChainError && ["CALL_REVERTED", "RPC_REFUSED"].includes(error.code);
      if (!isRefusal && !(error instanceof ProtectionError && error.code === "NOT_REPAID")) throw error;
      const reason = revertIn(error) ?? messageOf(error);
      this.#failed[kind].note(key, reason);
      metrics.count("breakwater_deleverager_total", { outcome: "refused" });
      log.warn({ event: "deleverager.refused", about: key, reason }, "A call of the keeper was refused.");
      return false;
    }
  }

  /** Decides at the newest block: the repayment before it has changed what the keeper has. */
  async #repay(loan: NearLoan, signal: AbortSignal, mayApprove = true): Promise<boolean> {
    const { config, log, metrics } = this.#deps;
    const desk = await this.#openNewest(signal);
    const chance = worthwhile(await readChances([loan], desk), desk).find(({ debt }) => debt.balance > 0n);
    if (chance === undefined || this.#isDoubted(loan, desk)) return false;
    if (config.dryRun) {
      log.info({ event: "deleverager.skipped", ...fieldsOf(chance) }, "A dry run: the loan is not repaid.");
      return false;
    }
    if (mayApprove && (await approve(chance, desk, this.#sender))) return this.#repay(loan, signal, false);
    const txHash = await repay(chance, desk, this.#sender);
    if (txHash === null) return false;
    metrics.count("breakwater_deleverager_total", { outcome: "repaid" });
    log.info({ event: "deleverager.repaid", ...fieldsOf(chance), txHash }, "A part of a loan is repaid.");
    return true;
  }

  async #withdrawAll(desk: Desk): Promise<boolean> {
    const { config, log } = this.#deps;
    let isAnyDone = false;
    for (const stock of config.dryRun ? [] : desk.stocks) {
      if (!isWorthWithdrawing(stock, desk) || this.#failed.assets.isResting(stock.asset)) continue;
      await this.#attempt("assets", stock.asset, async () => {
        const txHash = await withdraw(stock, this.#state.account, desk, this.#sender);
        const fields = {
          event: "deleverager.withdrawn",
          amount: amountInWords(stock.supplied, stock),
          txHash,
        };
        log.info(fields, "The keeper has taken its collateral out of the pool.");
        return (isAnyDone = true);
      });
    }
    return isAnyDone;
  }

  #isDoubted(loan: NearLoan, { pool, stocks }: Desk): boolean {
    const tripped = this.#deps.alerts().filter((alert) => alert.isActive && alert.pool === pool);
    return assetsOf(loan, stocks).some(({ asset }) => tripped.some((alert) => alert.asset === asset));
  }

  #pin({ hash: blockHash }: Block, signal: AbortSignal): PinnedReader {
    return { reader: this.#deps.rpc, multicall: this.#deps.config.chain.multicall, blockHash, signal };
  }

  async #openNewest(signal: AbortSignal): Promise<Desk> {
    const head = await this.#deps.rpc.head(signal);
    return this.#openDesk(head, this.#pin(head, signal));
  }

  async #openDesk({ timestamp }: Block, at: PinnedReader): Promise<Desk> {
    const served = this.#served as Served;
    const [stocks, costOf] = await Promise.all([
      this.#readPurse(served, at),
      readCost(this.#deps, Number(timestamp), at),
    ]);
    return { ...served, at, stocks, costOf, sellingCostBps: this.#settings.sellingCostBps };
  }
}

const fieldsOf = ({ loan, repaid, debt, taken, collateral }: Chance) => ({
  borrower: loan.borrower,
  repaid: amountInWords(repaid, debt),
  taken: amountInWords(taken, collateral),
});
