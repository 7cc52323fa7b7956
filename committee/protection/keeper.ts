import { ChainError } from "../chain/errors.ts";
import { createGasWallet } from "../chain/gas-wallet.ts";
import type { SentStore } from "../chain/nonces.ts";
import type { Rpc } from "../chain/rpc.ts";
import { sleepUnlessAborted, withDeadline } from "../lib/clock.ts";
import type { Clock, Pulse } from "../lib/clock.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { Key } from "../lib/keys.ts";
import type { Logger } from "../lib/logger.ts";
import type { Metrics } from "../lib/metrics.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import { Job } from "../tripwires/job.ts";
import { assessLoan } from "./assess.ts";
import { Backlog } from "./backlog.ts";
import { priceOrder } from "./cost.ts";
import type { CostConfig } from "./cost.ts";
import { DeskReader } from "./desk.ts";
import type { Desk, DeskDeps } from "./desk.ts";
import { LiquidationWatch } from "./liquidations.ts";
import type { Holdup } from "./offers.ts";
import type { DueLoan, Moment } from "./readings.ts";
import { Sender } from "./sender.ts";
import type { KeeperService, LoanKeeper } from "./service.ts";
import type { KeeperSettings } from "./settings.ts";
import { findOwnProblems, listHoldings } from "./state.ts";
import type { KeeperState } from "./state.ts";
import { surveyLoans } from "./survey.ts";
import type { Terms } from "./terms.ts";
import { Watchlist } from "./watchlist.ts";

/** What a keeper reads of node.json, with a seat or without. */
export interface KeeperConfig extends CostConfig {
  readonly chain: { readonly chainId: number; readonly multicall: Hex };
  readonly timing: { readonly pollMs: number; readonly stageMs: number };
  readonly dryRun: boolean;
}

export interface KeeperDeps extends Pick<DeskDeps, "alerts"> {
  readonly config: KeeperConfig;
  readonly key: Key;
  readonly rpc: Rpc;
  readonly store: SentStore;
  readonly clock: Clock;
  readonly heads: Pulse<Block>;
  readonly log: Logger;
  readonly metrics: Metrics;
}

/** The keeper's account in the store. */
const LANE = "deleverager";
/** A look is given up after this time. */
const LONGEST_MS = 600_000;
/** While no loan is due, the keeper's own tokens and the price of gas are read this often. */
const DESK_MS = 60_000;
/** While there is nothing to send, looks are so many of `timing.pollMs` apart, however fast blocks come. */
const IDLE_POLLS = 4;
/** A loan is not quoted while its fee cannot pay for this gas, which is less than any repayment takes. */
const LEAST_GAS = 300_000;
/** A loan counts in the check only if its largest fee on all of its debt would pay for this gas. */
const SERIOUS_GAS = 2_000_000;
/** One look may fail. So many in a row are told. */
const BLIND_AFTER = 3;
/** The executor's creation, two approvals and the batch: a look that gets each mined at once sends them all. */
const MOST_PASSES = 4;

/**
 * Repays due loans through the deleverager, many in one transaction, from flash loans that the sale of the collateral pays back.
 *
 * Guarantees
 * - K1 It sends only what it has simulated, and nothing in a dry run. The gain must cover the gas. While
 *   a price or the cost of gas is unknown, nothing is repaid.
 * - K2 At most one of its transactions waits at a time, across restarts too. One that a block leaves out is replaced by a
 *   fresh one at a higher tip, as far as the gain pays for that.
 * - K3 It shares no account with reports, orders and hooks, and nothing of the node waits for it.
 * - K4 A loan that cannot be read or repaid holds up no other. Once the loans are known, a look's requests are bounded.
 * - K5 It repays no loan with more than dust of an asset on which a tripwire of this node has tripped.
 * - K6 It keeps collateral only where no route sells it, and only of the assets and within the limits that the operator accepts.
 * - K7 A loan that stays due, is blocked, cannot be read or was liquidated under terms fails its check. A dust loan does not.
 */
export class ProtectionKeeper implements LoanKeeper {
  readonly #deps: KeeperDeps;
  readonly #account: Hex;
  readonly #stop = new AbortController();
  readonly #job = new Job(() => this.#look());
  readonly #watchlist = new Watchlist();
  readonly #backlog: Backlog;
  readonly #liquidations: LiquidationWatch;
  readonly #reader: DeskReader;
  readonly #sender: Sender;
  /** The newest that the node has told of; null where the next look has to ask. */
  #head: Block | null = null;
  /** The last look's block. */
  #seen: Block | null = null;
  #desk: Desk | null = null;
  #deskAt = -Infinity;
  #nextLookAt = -Infinity;
  #failures = 0;
  #failure: string | null = null;

  constructor(deps: KeeperDeps, settings: KeeperSettings) {
    const { config, rpc, store, clock, key } = deps;
    const wallet = createGasWallet(key, config.chain.chainId, rpc, store, LANE);
    this.#deps = deps;
    this.#account = wallet.address;
    this.#backlog = new Backlog(clock);
    this.#liquidations = new LiquidationWatch(deps);
    this.#reader = new DeskReader({ ...deps, settings, account: wallet.address });
    this.#sender = new Sender({ ...deps, ...config.timing, dryRun: config.dryRun, wallet });
  }

  get state(): KeeperState {
    return {
      account: this.#account,
      executor: this.#sender.executor,
      block: this.#seen && Number(this.#seen.number),
      borrowers: this.#watchlist.count,
      ...this.#backlog.tally,
      liquidated: this.#liquidations.count,
      ...this.#sender.takings,
      holds: listHoldings(this.#desk?.stocks ?? []),
      problems: this.#deps.config.dryRun
        ? []
        : [...this.#findOwnProblems(), ...this.#backlog.describe(), ...this.#liquidations.describe()],
      failure: this.#failure,
    };
  }

  get check(): HealthCheck {
    const { problems, failure, block } = this.state;
    const unread = block === null ? "The keeper has not read the loans yet: wait." : null;
    const advice = [failure ?? unread ?? [], problems].flat().join(" ");
    return { name: "deleverager", ok: advice === "", ...(advice !== "" && { advice }) };
  }

  /** Resolves when no look is under way. */
  get idle(): Promise<void> {
    return this.#job.done;
  }

  /** There is a new block. Returns at once. */
  onHead(head?: Block): void {
    this.#head = head ?? null;
    if (!this.#stop.signal.aborted) this.#job.ask();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#job.done;
  }

  async readService(borrower: Hex, terms: Omit<Terms, "expiry">, at: PinnedReader): Promise<KeeperService> {
    if (this.#seen === null || this.#failure !== null)
      return { isWorking: false, leastDebtUsd: null, gaps: [] };

    const { executor } = this.#sender;
    const moment = await this.#reader.readMoment(Number(this.#seen.timestamp), at);
    const desk = await this.#reader.readDesk(moment, executor);
    const isWorking =
      !this.#deps.config.dryRun && findOwnProblems(this.#account, executor, desk).length === 0;
    return { isWorking, ...(await assessLoan(borrower, terms, desk)) };
  }

  #findOwnProblems(): string[] {
    return this.#desk === null ? [] : findOwnProblems(this.#account, this.#sender.executor, this.#desk);
  }

  async #look(): Promise<void> {
    const { clock, config, log, metrics } = this.#deps;
    const pauseMs = this.#nextLookAt - clock.now();
    if (pauseMs > 0 && !(await sleepUnlessAborted(clock, pauseMs, this.#stop.signal))) return;
    this.#nextLookAt = clock.now() + IDLE_POLLS * config.timing.pollMs;

    try {
      await withDeadline(clock, LONGEST_MS, this.#stop.signal, async (signal) => {
        for (let pass = 0; pass < MOST_PASSES; pass++) if (!(await this.#seeTo(signal))) return;
      });
      this.#failures = 0;
      this.#failure = null;

      const look = { block: Number(this.#seen?.number), behind: this.#watchlist.behind };
      log.debug({ event: "deleverager.looked", ...look }, "A look has ended.");
    } catch (error) {
      if (this.#stop.signal.aborted) return;
      this.#noteFailure(error);
    }

    if (this.#seen === null) return;
    const { due, ...troubled } = this.#backlog.tally;
    metrics.set("breakwater_deleverager_due", due);
    for (const [state, count] of Object.entries(troubled))
      metrics.set("breakwater_deleverager_loans", count, { state });
  }

  #noteFailure(error: unknown): void {
    const { log, metrics } = this.#deps;
    metrics.count("breakwater_deleverager_total", { outcome: "look-failed" });
    const reason = messageOf(error);
    log.debug({ event: "deleverager.missed", reason }, "A look has failed.");
    const isPassing = error instanceof ChainError && error.code !== "NO_GAS_MONEY";
    if (++this.#failures < BLIND_AFTER && isPassing) return;

    if (this.#failure === null) log.warn({ event: "deleverager.failed", reason }, "The keeper cannot work.");
    this.#failure = reason;
  }

  /** One pass at the newest block. Resolves with whether a preparing transaction was mined, so that another pass can go on. */
  async #seeTo(signal: AbortSignal): Promise<boolean> {
    const { config, rpc, clock } = this.#deps;
    await this.#sender.settle(signal);
    const hasMined = this.#takeMined();
    const told = hasMined ? null : this.#head;
    const head = told !== null && told.number >= (this.#seen?.number ?? 0n) ? told : await rpc.head(signal);
    const at = { reader: rpc, multicall: config.chain.multicall, blockHash: head.hash, signal };

    this.#noteLeap(head);
    const moment = await this.#reader.readMoment(Number(head.timestamp), at);
    await this.#sender.search(moment);
    await this.#liquidations.search(head.number, moment, this.#watchlist);
    await this.#watchlist.refresh(moment);
    this.#liquidations.noteDebts(this.#watchlist);
    this.#backlog.noteUnreadable(this.#watchlist.unreadable);

    const due = this.#watchlist.estimateDue(moment).filter(({ health }) => health >= 1);
    const judged = new Map<Hex, Holdup | null>();
    try {
      const isStale = hasMined || clock.now() - this.#deskAt >= DESK_MS;
      if (isStale || this.#findWorthQuoting(due).length > 0 || this.#needsExecutor())
        return await this.#work(due, await this.#readDesk(moment), judged);

      this.#sender.giveUp();
      return false;
    } finally {
      for (const { borrower, feeUsd } of due)
        if (feeUsd < this.#watchlist.leastFeeUsd) judged.set(borrower, { reason: "TooSmall", names: [] });
      this.#backlog.update(due, judged);
      this.#reader.lacksRoute = this.#backlog.lacksRoute;
      for (const borrower of this.#sender.peekMined()) this.#backlog.remove(borrower);
      this.#seen = head;
    }
  }

  /** Where the chain's time leaps, as in a replay, the price of gas and the holdups are old whatever the clock says. */
  #noteLeap({ timestamp }: Block): void {
    if (this.#seen === null || 1_000 * Number(timestamp - this.#seen.timestamp) < DESK_MS) return;

    this.#deskAt = -Infinity;
    this.#backlog.endRests();
  }

  /** Whether a transaction of the keeper was mined since the last pass, which a head that was told before does not have. */
  #takeMined(): boolean {
    const repaid = this.#sender.takeMined();
    for (const borrower of repaid ?? []) {
      this.#watchlist.forget(borrower);
      this.#backlog.remove(borrower);
    }
    return repaid !== null;
  }

  async #readDesk(moment: Moment): Promise<Desk> {
    this.#deskAt = -Infinity;
    const desk = await this.#reader.readDesk(moment, this.#sender.executor);
    this.#desk = desk;
    this.#deskAt = this.#deps.clock.now();
    this.#watchlist.leastFeeUsd = priceOrder(LEAST_GAS, desk.cost);
    this.#backlog.leastFeeUsd = priceOrder(SERIOUS_GAS, desk.cost);
    return desk;
  }

  #findWorthQuoting(due: readonly DueLoan[]): DueLoan[] {
    const { leastFeeUsd } = this.#watchlist;
    return due.filter(({ borrower, feeUsd }) => feeUsd >= leastFeeUsd && !this.#backlog.isResting(borrower));
  }

  /** It is created as soon as there is a loan to look after, not in the middle of a crash. */
  #needsExecutor(): boolean {
    const canCreate = !this.#deps.config.dryRun && this.#findOwnProblems().length === 0;
    return this.#sender.executor === null && this.#watchlist.hasLoans && canCreate;
  }

  /** @param judged gets each loan that was quoted, with its holdup if it has one */
  async #work(due: readonly DueLoan[], desk: Desk, judged: Map<Hex, Holdup | null>): Promise<boolean> {
    if (this.#needsExecutor()) return this.#sender.createExecutor(desk);

    const findHoldup = (borrower: Hex) => this.#backlog.findHoldup(borrower);
    const survey = await surveyLoans(
      this.#findWorthQuoting(due),
      { account: this.#account, findHoldup },
      desk,
    );
    try {
      const sent = await this.#sender.repay(survey, desk);
      if (sent === "batch") this.#nextLookAt = -Infinity;
      return sent === "approval";
    } finally {
      for (const [first] of survey.offers) if (first !== undefined) judged.set(first.loan.borrower, null);
      for (const [borrower, holdup] of survey.holdups) judged.set(borrower, holdup);
    }
  }
}
