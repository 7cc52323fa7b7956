import { createGasWallet } from "../../chain/gas-wallet.ts";
import type { SentStore } from "../../chain/nonces.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { sleepUnlessAborted, withDeadline } from "../../lib/clock.ts";
import type { Clock, Pulse } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import type { HealthCheck } from "../../lib/http-server.ts";
import type { Key } from "../../lib/keys/keys.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Metrics } from "../../lib/metrics.ts";
import { trueOf } from "../../lib/words.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { Job } from "../../lib/job.ts";
import { readService } from "./assess.ts";
import { Backlog } from "./backlog.ts";
import { Bookkeeper } from "./bookkeeper.ts";
import { ChangeWatch } from "./changes.ts";
import type { CostConfig } from "./cost.ts";
import { DeskReader } from "./desk.ts";
import type { Desk, DeskDeps } from "./desk.ts";
import { Failures } from "./failures.ts";
import { LiquidationWatch } from "./liquidations.ts";
import { LookRecord } from "./looks.ts";
import { createOutletReader } from "./outlets.ts";
import { PassRunner } from "./passes.ts";
import type { KeeperParts } from "./passes.ts";
import { Sender } from "./sender.ts";
import type { KeeperService, LoanKeeper, Stoppage } from "./service.ts";
import type { KeeperSettings } from "./settings.ts";
import { listHoldings } from "./state.ts";
import type { KeeperState } from "./state.ts";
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
/** While there is nothing to send, looks are so many of `timing.pollMs` apart, however fast blocks come. */
const IDLE_POLLS = 4;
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
 *   finds no room twice gets a reserved place in a batch, the longest waiting first, unless that batch would not pay.
 * - K9 It remembers the pools that failed, and never leaves out the deepest route. New liquidity counts as no depth.
 * - K10 It sends no transaction whose failure could take the last hour's failures past `failureGasPerHour`.
 *   A pool that fails a whole batch counts against no loan. Spaced probes try the loans that have used up their share.
 * - K11 It fits each batch to the endpoint's cap on fees, with gas limits from the chain. If no repayment fits, its check says so.
 * - K12 It does not tell the page that it serves a loan that is overdue or blocked, nor any loan while it is stopped or behind.
 * - K13 It reads a loan again once an event names it, prices or interest may have made it due, the pool's ratios change or
 *   the chain reorganises. Without logs, and for a day after one was missing, it reads all loans in turn. It finds the first
 *   loan whose event an endpoint hides within an hour, among up to 18,000.
 */
export class ProtectionKeeper implements LoanKeeper {
  readonly #deps: KeeperDeps;
  readonly #stop = new AbortController();
  readonly #job = new Job(() => this.#look());
  readonly #parts: KeeperParts;
  readonly #passes: PassRunner;
  #nextLookAt = -Infinity;

  constructor(deps: KeeperDeps, settings: KeeperSettings) {
    const { config, rpc, store, clock, key } = deps;
    const wallet = createGasWallet(key, config.chain.chainId, rpc, store, LANE);
    const failures = new Failures(settings.failureGasPerHour, clock);
    const account = wallet.address;
    const readOutlets = createOutletReader({ ...deps, failures, account });
    const bookkeeper = new Bookkeeper({ ...deps, failures });

    this.#deps = deps;
    this.#parts = {
      wallet,
      bookkeeper,
      watchlist: new Watchlist(deps.log),
      changes: new ChangeWatch(deps),
      surveyor: { account, failures, readOutlets, turns: new Turns() },
      looks: new LookRecord(deps),
      backlog: new Backlog(clock),
      liquidations: new LiquidationWatch(deps),
      reader: new DeskReader({ ...deps, settings, account }),
      sender: new Sender({ ...deps, ...config.timing, dryRun: config.dryRun, wallet, failures, bookkeeper }),
    };
    this.#passes = new PassRunner(deps, this.#parts);
  }

  get state(): KeeperState {
    const { backlog, bookkeeper, liquidations, looks, sender, surveyor, wallet, watchlist } = this.#parts;
    const { seen, failure, isHanging } = looks;
    const problems = [
      ...trueOf([isHanging && HANGING]),
      ...this.#passes.listProblems().map(({ sentence }) => sentence),
      ...backlog.describe(),
      ...liquidations.describe(),
    ];

    return {
      account: wallet.address,
      executor: sender.executor,
      block: seen && Number(seen.number),
      borrowers: watchlist.count,
      ...backlog.tally,
      liquidated: liquidations.count,
      ...bookkeeper.takings,
      failureGas: Math.round(surveyor.failures.lostGas),
      holds: listHoldings(this.#passes.desk?.stocks ?? []),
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
    this.#passes.head = head ?? null;
    if (!this.#stop.signal.aborted) this.#job.ask();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#job.done;
  }

  readService(borrower: Hex, terms: Omit<Terms, "expiry">, at: PinnedReader): Promise<KeeperService> {
    const { backlog, looks, reader, sender, surveyor, wallet, watchlist } = this.#parts;
    watchlist.check(borrower);

    return readService(borrower, terms, at, {
      ...surveyor,
      // What a visitor asks for counts against the visitors' share of the requests.
      rpc: "send" in at.reader ? (at.reader as Rpc) : this.#deps.rpc,
      looks,
      backlog,
      reader,
      executor: sender.executor,
      findMostGas: wallet.findMostGas,
      findStoppage: (desk) => this.#findStoppage(desk),
    });
  }

  #findStoppage(desk: Desk): Stoppage | undefined {
    const { sender } = this.#parts;
    if (this.#deps.config.dryRun) return "DryRun";
    return this.#passes.listProblems(desk)[0]?.stoppage ?? (sender.isStuck ? "Unmined" : undefined);
  }

  async #look(): Promise<void> {
    const { backlog, looks, watchlist } = this.#parts;
    const { clock, config, log, metrics } = this.#deps;
    const pauseMs = this.#nextLookAt - clock.now();
    if (pauseMs > 0 && !(await sleepUnlessAborted(clock, pauseMs, this.#stop.signal))) return;
    this.#nextLookAt = clock.now() + IDLE_POLLS * config.timing.pollMs;

    looks.noteStart();
    try {
      await withDeadline(clock, LONGEST_MS, this.#stop.signal, async (signal) => {
        for (let pass = 0; pass < MOST_PASSES; pass++) {
          const progress = await this.#passes.run(signal);
          if (progress === "batch") this.#nextLookAt = -Infinity;
          if (progress !== "again") return;
        }
      });
      looks.noteSuccess();

      const look = { block: Number(looks.seen?.number), behind: watchlist.behind };
      log.debug({ event: "deleverager.looked", ...look, overCap: backlog.overCap }, "A look has ended.");
    } catch (error) {
      if (this.#stop.signal.aborted) return;
      looks.noteFailure(error);
    }

    if (looks.seen === null) return;
    const { due, ...troubled } = backlog.tally;
    metrics.set("breakwater_deleverager_due", due);
    for (const [state, count] of Object.entries(troubled))
      metrics.set("breakwater_deleverager_loans", count, { state });
  }
}
