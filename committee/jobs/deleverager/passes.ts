import type { GasWallet } from "../../chain/gas-wallet.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block } from "../../chain/chain-reader.ts";
import type { Backlog } from "./backlog.ts";
import type { Bookkeeper } from "./bookkeeper.ts";
import type { ChangeWatch } from "./changes.ts";
import { priceOrder } from "./cost.ts";
import type { Desk, DeskReader } from "./desk.ts";
import type { Holdup } from "./holdup.ts";
import type { LiquidationWatch } from "./liquidations.ts";
import type { LookRecord } from "./looks.ts";
import type { DueLoan, Moment } from "./readings.ts";
import type { Progress, Sender } from "./sender.ts";
import type { Problem } from "./service.ts";
import { listProblems } from "./state.ts";
import { surveyLoans } from "./survey.ts";
import type { Surveyor } from "./survey.ts";
import type { Watchlist } from "./watchlist.ts";

/** The passes change these, and the keeper reports from them. */
export interface KeeperParts {
  readonly wallet: GasWallet;
  readonly watchlist: Watchlist;
  readonly changes: ChangeWatch;
  readonly surveyor: Surveyor;
  readonly looks: LookRecord;
  readonly backlog: Backlog;
  readonly liquidations: LiquidationWatch;
  readonly reader: DeskReader;
  readonly bookkeeper: Bookkeeper;
  readonly sender: Sender;
}

interface PassDeps {
  readonly config: { readonly chain: { readonly multicall: Hex }; readonly dryRun: boolean };
  readonly rpc: Rpc;
  readonly clock: Clock;
}

/** While no loan is due, the keeper's own tokens and the price of gas are read this often. */
const DESK_MS = 60_000;
/** A loan is not quoted while its fee cannot pay for this gas, which is less than any repayment takes. */
const LEAST_GAS = 300_000;
/** A loan counts in the check only if its largest fee on all of its debt would pay for this gas. */
const SERIOUS_GAS = 2_000_000;

/** Runs the passes of the keeper's looks. A pass works at one block, and sends at most one transaction. */
export class PassRunner {
  /** The newest block that the node has told of; null where the next pass has to ask. */
  head: Block | null = null;
  readonly #deps: PassDeps;
  readonly #parts: KeeperParts;
  #desk: Desk | null = null;
  #deskAt = -Infinity;

  constructor(deps: PassDeps, parts: KeeperParts) {
    this.#deps = deps;
    this.#parts = parts;
  }

  /** As it was read last. */
  get desk(): Desk | null {
    return this.#desk;
  }

  /** What stops the keeper from repaying any loan. */
  listProblems(desk: Desk | null = this.#desk): Problem[] {
    if (desk === null) return [];

    const { sender, surveyor, wallet } = this.#parts;
    const limits = { mostGas: wallet.findMostGas(desk.cost.fees), failures: surveyor.failures };
    return listProblems(wallet.address, sender.executor, desk, limits);
  }

  /** Reads the loans at the newest block, and sends what is due. */
  async run(signal: AbortSignal): Promise<Progress> {
    const { backlog, bookkeeper, changes, liquidations, looks, reader, sender, surveyor, watchlist } =
      this.#parts;
    const { config, rpc, clock } = this.#deps;

    await sender.settle(signal);
    const hasMined = this.#takeMined();
    const told = hasMined ? null : this.head;
    const head = told !== null && told.number >= (looks.seen?.number ?? 0n) ? told : await rpc.head(signal);
    const at = { reader: rpc, multicall: config.chain.multicall, blockHash: head.hash, signal };

    this.#noteLeap(head);
    const moment = await reader.readMoment(Number(head.timestamp), at);
    await sender.search(moment, head);
    await bookkeeper.judgeMisses(at);
    await liquidations.search(head.number, moment, watchlist);
    watchlist.noteChanges(await changes.search(head, moment), head);
    await watchlist.refresh(moment);
    liquidations.noteDebts(watchlist);
    backlog.noteUnreadable(watchlist.unreadable);

    const due = watchlist.estimateDue(moment).filter(({ health }) => health >= 1);
    surveyor.turns.advance(due);
    const judged = new Map<Hex, Holdup | null>();
    try {
      const isStale = hasMined || clock.now() - this.#deskAt >= DESK_MS;
      if (isStale || this.#findWorthQuoting(due).length > 0 || this.#needsExecutor())
        return await this.#work(due, await this.#readDesk(moment), head, judged);

      sender.giveUp();
      return null;
    } finally {
      for (const { borrower, feeUsd } of due)
        if (feeUsd < watchlist.leastFeeUsd) judged.set(borrower, { reason: "TooSmall", names: [] });
      backlog.update(due, judged);
      reader.lacksRoute = backlog.lacksRoute;
      for (const borrower of bookkeeper.peekRepaid()) backlog.remove(borrower);
      looks.seen = head;
    }
  }

  /** Where the chain's time leaps, as in a replay, the price of gas and the holdups are old whatever the clock says. */
  #noteLeap({ timestamp }: Block): void {
    const { backlog, looks } = this.#parts;
    const { seen } = looks;
    if (seen === null || 1_000 * Number(timestamp - seen.timestamp) < DESK_MS) return;

    this.#deskAt = -Infinity;
    backlog.endRests();
  }

  /** Whether a transaction of the keeper was mined since the last pass, which a head that was told before does not have. */
  #takeMined(): boolean {
    const { backlog, bookkeeper, surveyor, watchlist } = this.#parts;
    const mined = bookkeeper.takeMined();
    if (mined === null) return false;

    for (const borrower of mined.repaid) backlog.remove(borrower);
    for (const borrower of [...mined.repaid, ...mined.missed]) {
      watchlist.forget(borrower);
      surveyor.turns.end(borrower);
    }
    return true;
  }

  async #readDesk(moment: Moment): Promise<Desk> {
    const { backlog, reader, sender, watchlist } = this.#parts;
    this.#deskAt = -Infinity;
    const desk = await reader.readDesk(moment, sender.executor);
    this.#desk = desk;
    this.#deskAt = this.#deps.clock.now();
    watchlist.leastFeeUsd = priceOrder(LEAST_GAS, desk.cost);
    backlog.leastFeeUsd = priceOrder(SERIOUS_GAS, desk.cost);
    return desk;
  }

  #findWorthQuoting(due: readonly DueLoan[]): DueLoan[] {
    const { backlog, watchlist } = this.#parts;
    const { leastFeeUsd } = watchlist;
    return due.filter(({ borrower, feeUsd }) => feeUsd >= leastFeeUsd && !backlog.isResting(borrower));
  }

  /**
   * It is created as soon as there is a loan to look after, not in the middle of a crash. Only an attempt tells whether the
   * endpoint's cap on fees has been raised.
   */
  #needsExecutor(): boolean {
    const { sender, watchlist } = this.#parts;
    if (sender.executor !== null || !watchlist.hasLoans || this.#deps.config.dryRun) return false;
    return this.listProblems().every(({ stoppage }) => stoppage === "FeeCap");
  }

  /** @param judged gets each loan that was quoted, with its holdup if it has one */
  async #work(
    due: readonly DueLoan[],
    desk: Desk,
    head: Block,
    judged: Map<Hex, Holdup | null>,
  ): Promise<Progress> {
    const { sender, surveyor } = this.#parts;
    if (this.#needsExecutor()) {
      for (const { borrower } of due) judged.set(borrower, { reason: "NoExecutor", names: [] });
      return (await sender.createExecutor(desk)) ? "again" : null;
    }

    const survey = await surveyLoans(this.#findWorthQuoting(due), { ...surveyor, block: head.number }, desk);
    try {
      const progress = await sender.repay(survey, desk);
      if (progress === "again") this.head = null;
      return progress;
    } finally {
      surveyor.turns.note(survey.quoted, survey);
      for (const { borrower } of survey.quoted) judged.set(borrower, survey.holdups.get(borrower) ?? null);
    }
  }
}
