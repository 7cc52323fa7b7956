import { createGasWallet } from "../chain/gas-wallet.ts";
import type { GasWallet } from "../chain/gas-wallet.ts";
import type { SentStore } from "../chain/nonces.ts";
import type { Rpc } from "../chain/rpc.ts";
import { sleepUnlessAborted, withDeadline } from "../lib/clock.ts";
import type { Clock, Pulse } from "../lib/clock.ts";
import type { Hex } from "../lib/hex.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { Key } from "../lib/keys.ts";
import type { Logger } from "../lib/logger.ts";
import type { Metrics } from "../lib/metrics.ts";
import { trueOf } from "../lib/words.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import { Job } from "../tripwires/job.ts";
import { readService } from "./assess.ts";
import { Backlog } from "./backlog.ts";
import { Bookkeeper } from "./bookkeeper.ts";
import { priceOrder } from "./cost.ts";
import type { CostConfig } from "./cost.ts";
import { DeskReader } from "./desk.ts";
import type { Desk, DeskDeps } from "./desk.ts";
import { Failures } from "./failures.ts";
import type { Holdup } from "./holdup.ts";
import { LiquidationWatch } from "./liquidations.ts";
import { LookRecord } from "./looks.ts";
import { createOutletReader } from "./outlets.ts";
import type { DueLoan, Moment } from "./readings.ts";
import { Sender } from "./sender.ts";
import type { KeeperService, LoanKeeper, Problem, Stoppage } from "./service.ts";
import type { KeeperSettings } from "./settings.ts";
import { listHoldings, listProblems } from "./state.ts";
import type { KeeperState } from "./state.ts";
import { surveyLoans } from "./survey.ts";
import type { Surveyor } from "./survey.ts";
import type { Terms } from "./terms.ts";
import { Turns } from "./turns.ts";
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
const HANGING = 'A look of the keeper has not ended for two minutes: check "chain.rpcUrls".';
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
 * - K6 It keeps collateral only where no route is deep and no thin one sells it, and only of the assets and within the limits
 *   that the operator accepts. What it holds counts at cost, across restarts too. An unknown cost leaves no room.
 * - K7 A loan that stays due, is blocked, cannot be read or was liquidated under terms fails its check. A dust loan does not.
 * - K8 A due loan with n due loans ahead of it is quoted within n / 30 + 1 looks, whatever they promise. One that pays but
 *   finds no room twice gets a reserved place in a batch, the longest waiting first.
 * - K9 It remembers the pools that failed, and never leaves out the deepest route. New liquidity counts as no depth.
 * - K10 It sends no transaction whose failure could take the last hour's failures past `failureGasPerHour`.
 *   A pool that fails a whole batch counts against no loan. Spaced probes try the loans that have used up their share.
 * - K11 It fits each batch to the endpoint's cap on fees, with gas limits from the chain. If no repayment fits, its check says so.
 * - K12 It does not tell the page that it serves a loan that is overdue or blocked, nor any loan while it is stopped or behind.
 */
export class ProtectionKeeper implements LoanKeeper {
  readonly #deps: KeeperDeps;
  readonly #wallet: GasWallet;
  readonly #stop = new AbortController();
  readonly #job = new Job(() => this.#look());
  readonly #watchlist = new Watchlist();
  readonly #surveyor: Surveyor;
  readonly #looks: LookRecord;
  readonly #backlog: Backlog;
  readonly #liquidations: LiquidationWatch;
  readonly #reader: DeskReader;
  readonly #bookkeeper: Bookkeeper;
  readonly #sender: Sender;
  /** The newest that the node has told of; null where the next look has to ask. */
  #head: Block | null = null;
  #desk: Desk | null = null;
  #deskAt = -Infinity;
  #nextLookAt = -Infinity;

  constructor(deps: KeeperDeps, settings: KeeperSettings) {
    const { config, rpc, store, clock, key } = deps;
    const wallet = createGasWallet(key, config.chain.chainId, rpc, store, LANE);
    const failures = new Failures(settings.failureGasPerHour, clock);
    const account = wallet.address;
    const readOutlets = createOutletReader({ ...deps, failures, account });
    const bookkeeper = new Bookkeeper({ ...deps, failures });

    this.#deps = deps;
    this.#wallet = wallet;
    this.#surveyor = { account, failures, readOutlets, turns: new Turns() };
    this.#bookkeeper = bookkeeper;
    this.#looks = new LookRecord(deps);
    this.#backlog = new Backlog(clock);
    this.#liquidations = new LiquidationWatch(deps);
    this.#reader = new DeskReader({ ...deps, settings, account });
    this.#sender = new Sender({
      ...deps,
      ...config.timing,
      dryRun: config.dryRun,
      wallet,
      failures,
      bookkeeper,
    });
  }

  get state(): KeeperState {
    const { seen, failure, isHanging } = this.#looks;
    const problems = [
      ...trueOf([isHanging && HANGING]),
      ...this.#listProblems(this.#desk).map(({ sentence }) => sentence),
      ...this.#backlog.describe(),
      ...this.#liquidations.describe(),
    ];

    return {
      account: this.#wallet.address,
      executor: this.#sender.executor,
      block: seen && Number(seen.number),
      borrowers: this.#watchlist.count,
      ...this.#backlog.tally,
      liquidated: this.#liquidations.count,
      ...this.#bookkeeper.takings,
      failureGas: Math.round(this.#surveyor.failures.lostGas),
      holds: listHoldings(this.#desk?.stocks ?? []),
      problems: this.#deps.config.dryRun ? [] : problems,
      failure: failure?.sentence ?? null,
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

  readService(borrower: Hex, terms: Omit<Terms, "expiry">, at: PinnedReader): Promise<KeeperService> {
    return readService(borrower, terms, at, {
      ...this.#surveyor,
      rpc: this.#deps.rpc,
      looks: this.#looks,
      backlog: this.#backlog,
      reader: this.#reader,
      executor: this.#sender.executor,
      findStoppage: (desk) => this.#findStoppage(desk),
    });
  }

  #findStoppage(desk: Desk): Stoppage | undefined {
    if (this.#deps.config.dryRun) return "DryRun";
    return this.#listProblems(desk)[0]?.stoppage ?? (this.#sender.waits.isStuck ? "Unmined" : undefined);
  }

  #listProblems(desk: Desk | null): Problem[] {
    if (desk === null) return [];

    const limits = { mostGas: this.#wallet.findMostGas(desk.cost.fees), failures: this.#surveyor.failures };
    return listProblems(this.#wallet.address, this.#sender.executor, desk, limits);
  }

  async #look(): Promise<void> {
    const { clock, config, log, metrics } = this.#deps;
    const pauseMs = this.#nextLookAt - clock.now();
    if (pauseMs > 0 && !(await sleepUnlessAborted(clock, pauseMs, this.#stop.signal))) return;
    this.#nextLookAt = clock.now() + IDLE_POLLS * config.timing.pollMs;

    this.#looks.noteStart();
    try {
      await withDeadline(clock, LONGEST_MS, this.#stop.signal, async (signal) => {
        for (let pass = 0; pass < MOST_PASSES; pass++) if (!(await this.#seeTo(signal))) return;
      });
      this.#looks.noteSuccess();

      const look = { block: Number(this.#looks.seen?.number), behind: this.#watchlist.behind };
      log.debug(
        { event: "deleverager.looked", ...look, overCap: this.#backlog.overCap },
        "A look has ended.",
      );
    } catch (error) {
      if (this.#stop.signal.aborted) return;
      this.#looks.noteFailure(error);
    }

    if (this.#looks.seen === null) return;
    const { due, ...troubled } = this.#backlog.tally;
    metrics.set("breakwater_deleverager_due", due);
    for (const [state, count] of Object.entries(troubled))
      metrics.set("breakwater_deleverager_loans", count, { state });
  }

  /** One pass at the newest block. Resolves with whether a transaction was mined meanwhile, so that another pass can go on. */
  async #seeTo(signal: AbortSignal): Promise<boolean> {
    const { config, rpc, clock } = this.#deps;
    await this.#sender.settle(signal);
    const hasMined = this.#takeMined();
    const told = hasMined ? null : this.#head;
    const head =
      told !== null && told.number >= (this.#looks.seen?.number ?? 0n) ? told : await rpc.head(signal);
    const at = { reader: rpc, multicall: config.chain.multicall, blockHash: head.hash, signal };

    this.#noteLeap(head);
    const moment = await this.#reader.readMoment(Number(head.timestamp), at);
    await this.#sender.search(moment, head);
    await this.#bookkeeper.judgeMisses(at);
    await this.#liquidations.search(head.number, moment, this.#watchlist);
    await this.#watchlist.refresh(moment);
    this.#liquidations.noteDebts(this.#watchlist);
    this.#backlog.noteUnreadable(this.#watchlist.unreadable);

    const due = this.#watchlist.estimateDue(moment).filter(({ health }) => health >= 1);
    this.#surveyor.turns.advance(due);
    const judged = new Map<Hex, Holdup | null>();
    try {
      const isStale = hasMined || clock.now() - this.#deskAt >= DESK_MS;
      if (isStale || this.#findWorthQuoting(due).length > 0 || this.#needsExecutor())
        return await this.#work(due, await this.#readDesk(moment), head, judged);

      this.#sender.giveUp();
      return false;
    } finally {
      for (const { borrower, feeUsd } of due)
        if (feeUsd < this.#watchlist.leastFeeUsd) judged.set(borrower, { reason: "TooSmall", names: [] });
      this.#backlog.update(due, judged);
      this.#reader.lacksRoute = this.#backlog.lacksRoute;
      for (const borrower of this.#bookkeeper.peekRepaid()) this.#backlog.remove(borrower);
      this.#looks.seen = head;
    }
  }

  /** Where the chain's time leaps, as in a replay, the price of gas and the holdups are old whatever the clock says. */
  #noteLeap({ timestamp }: Block): void {
    const { seen } = this.#looks;
    if (seen === null || 1_000 * Number(timestamp - seen.timestamp) < DESK_MS) return;

    this.#deskAt = -Infinity;
    this.#backlog.endRests();
  }

  /** Whether a transaction of the keeper was mined since the last pass, which a head that was told before does not have. */
  #takeMined(): boolean {
    const mined = this.#bookkeeper.takeMined();
    if (mined === null) return false;

    for (const borrower of mined.repaid) this.#backlog.remove(borrower);
    for (const borrower of [...mined.repaid, ...mined.missed]) {
      this.#watchlist.forget(borrower);
      this.#surveyor.turns.end(borrower);
    }
    return true;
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

  /**
   * It is created as soon as there is a loan to look after, not in the middle of a crash. Only an attempt tells whether the
   * endpoint's cap on fees has been raised.
   */
  #needsExecutor(): boolean {
    if (this.#sender.executor !== null || !this.#watchlist.hasLoans || this.#deps.config.dryRun) return false;
    return this.#listProblems(this.#desk).every(({ stoppage }) => stoppage === "FeeCap");
  }

  /** @param judged gets each loan that was quoted, with its holdup if it has one */
  async #work(
    due: readonly DueLoan[],
    desk: Desk,
    head: Block,
    judged: Map<Hex, Holdup | null>,
  ): Promise<boolean> {
    if (this.#needsExecutor()) {
      for (const { borrower } of due) judged.set(borrower, { reason: "NoExecutor", names: [] });
      return this.#sender.createExecutor(desk);
    }

    const survey = await surveyLoans(
      this.#findWorthQuoting(due),
      { ...this.#surveyor, block: head.number },
      desk,
    );
    try {
      const progress = await this.#sender.repay(survey, desk);
      if (progress === "batch") this.#nextLookAt = -Infinity;
      if (progress === "again") this.#head = null;
      return progress === "again";
    } finally {
      this.#surveyor.turns.note(survey.quoted, survey);
      for (const { borrower } of survey.quoted) judged.set(borrower, survey.holdups.get(borrower) ?? null);
    }
  }
}
