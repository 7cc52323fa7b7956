import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import type { Market } from "../../chain/roster.ts";
import type { Channels } from "../../consensus/network/channels.ts";
import type { NodeDeps } from "../../node/parts.ts";
import type { NoteStore } from "../../pool/store.ts";
import type { Alerts, Answered } from "./alerts.ts";
import { Freezer } from "./freezer.ts";
import type { Findings, Outcome } from "./freezer.ts";
import { Freezes } from "./freezes.ts";
import { HoldBook } from "./holds/book.ts";
import { Holder } from "./holds/holder.ts";
import { PriceVerdicts } from "./holds/prices.ts";
import type { Past } from "./holds/prices.ts";
import { isAccepted } from "./own-rules/accepted.ts";
import type { JudgedTrip } from "./own-rules/accepted.ts";
import type { OwnTrip } from "./own-rules/evidence.ts";
import { guardianOf } from "./plans.ts";
import { RULE_NAMES } from "./rules.ts";
import { SignatureBook } from "./signatures.ts";
import { TRIPWIRES_SUBJECT } from "./subject.ts";
import type { Undone } from "./undone.ts";
import { pin } from "./watcher.ts";
import type { Watcher } from "./watcher.ts";

/** What the tripwires share with their actor. */
export interface ActorParts {
  readonly store: NoteStore;
  readonly alerts: Alerts;
  /** The k-th signer of an order waits k of these. */
  readonly turnMs: number;
  readonly signal: AbortSignal;
  /** The trips of the DAO's own rules that act on an asset; null for a rule that may trip, for all that is known. */
  readonly listUncalm: (asset: Hex) => readonly (JudgedTrip | null)[];
  /** Is told what has come of each order, besides `alerts`. */
  readonly onOutcome?: (pool: Hex, asset: Hex, outcome: Outcome) => void;
}

const ACCEPTED: Outcome = { kind: "lifted", sentence: "The DAO has accepted this, so no freeze is ordered." };

/** What is to be frozen in one pool, by asset. */
interface PoolOrders {
  due: ReadonlyMap<Hex, Findings>;
  head: Block;
  readonly freezers: Map<Hex, Freezer>;
}

/** The part of the tripwires that needs a seat: with the other members, it has an asset frozen and held where a rule says `act`. */
export class Actor {
  readonly #deps: NodeDeps;
  readonly #parts: ActorParts;
  readonly #pools = new Map<Hex, PoolOrders>();
  readonly #freezes: Freezes;
  readonly #book: SignatureBook;
  readonly #holdBook: HoldBook;
  readonly #holders = new Map<Hex, Holder>();

  constructor(deps: NodeDeps, channels: Channels, parts: ActorParts) {
    this.#deps = deps;
    this.#parts = parts;
    this.#freezes = new Freezes(deps.config.chain.oracle, deps.rpc, parts.store);

    const isListed = (marketId: Hex): boolean => this.markets.some((market) => market.id === marketId);
    const onRefused = (): void => {
      deps.metrics.count("breakwater_refusals_total", { reason: "tripwire-malformed" });
    };
    this.#book = new SignatureBook({
      member: deps.config.member,
      channel: channels.channel(TRIPWIRES_SUBJECT),
      isListed,
      onHeard: () => {
        for (const orders of this.#pools.values()) this.#order(orders);
      },
      onRefused,
    });
    void this.#book.start();

    this.#holdBook = new HoldBook(channels, {
      member: deps.config.member,
      isListed,
      onHeard: () => {
        for (const holder of this.#holders.values()) holder.hear();
      },
      onRefused,
    });
  }

  get guardian(): Hex | undefined {
    return guardianOf(this.#deps.config);
  }

  get markets(): readonly Market[] {
    return this.#deps.contexts.current?.roster.markets ?? [];
  }

  /** Follows the pool's freezes. Resolves with what trips, each with the reason why it needs no order, if there is one. */
  async answer(watcher: Watcher, head: Block): Promise<readonly Answered[]> {
    const { config, rpc, log } = this.#deps;
    const { alerts, signal } = this.#parts;
    const guardian = guardianOf(config);
    const at = pin(head, { rpc, multicall: config.chain.multicall, signal });

    if (guardian !== undefined)
      await this.#freezes.findOrdered(watcher, guardian, this.markets, head, at).catch((error: unknown) => {
        const text = `The guardian's orders cannot be read, so the next look tries again: ${messageOf(error)}`;
        log.warn({ event: "tripwire.orders-unread", pool: watcher.plan.pool }, text);
      });

    const ended =
      guardian &&
      (await this.#freezes.follow(watcher, guardian, head, at, (asset) =>
        this.#hasOwnTrip(asset, guardian, at),
      ));
    for (const [asset, outcome] of ended ?? []) alerts.conclude(watcher.plan.pool, asset, outcome);

    return watcher.findings().map((finding) => ({ ...finding, answer: this.#freezes.answerTo(finding) }));
  }

  /** After `answer`, at the same block: why a trip of one of the DAO's own rules needs no order; null where it needs one. */
  async answerOwn(trip: OwnTrip, head: Block): Promise<Outcome | null> {
    const { config, rpc } = this.#deps;
    const { guardian } = this;
    const at = pin(head, { rpc, multicall: config.chain.multicall, signal: this.#parts.signal });

    const isOpen = guardian !== undefined && this.#freezes.findStanding(trip) === null;
    return isOpen && (await isAccepted(trip, guardian, at)) ? ACCEPTED : this.#freezes.findStanding(trip);
  }

  act(watcher: Watcher, findings: readonly Answered[], head: Block, own: readonly OwnTrip[] = []): void {
    const { pool, modeOf } = watcher.plan;
    const ownRules = this.#deps.config.tripwires?.own ?? [];
    const mayAct = ({ asset }: Undone): boolean =>
      RULE_NAMES.some((rule) => modeOf(asset, rule) === "act") ||
      ownRules.some(({ mode, assets }) => mode === "act" && assets.includes(asset));
    const undone = this.#freezes.listUndone(watcher, head);
    this.#parts.alerts.followUndone(pool, undone, head, mayAct);

    const unanswered = findings.filter(({ mode, answer }) => mode === "act" && answer === null);
    const grounds = [...undone.filter(mayAct), ...unanswered, ...own];
    const due = Map.groupBy(grounds, ({ asset }) => asset) as unknown as PoolOrders["due"];
    const orders = { due, head, freezers: this.#pools.get(pool)?.freezers ?? new Map<Hex, Freezer>() };

    this.#pools.set(pool, orders);
    this.#order(orders);
    this.#hold(watcher, findings, head);
  }

  /** The pool cannot be read, so nothing is known to trip. */
  forget(pool: Hex): void {
    this.#freezes.interrupt(pool);
    this.#holders.get(pool)?.forget();

    const orders = this.#pools.get(pool);
    if (orders !== undefined) orders.due = new Map();
  }

  async close(): Promise<void> {
    await this.#book.close();
    await this.#holdBook.close();
    for (const holder of this.#holders.values()) await holder.idle();
    for (const { freezers } of this.#pools.values())
      for (const freezer of freezers.values()) await freezer.idle();
  }

  /** Whether one of the DAO's own rules trips for an asset, or may, without an acceptance. */
  async #hasOwnTrip(asset: Hex, guardian: Hex, at: PinnedReader): Promise<boolean> {
    for (const trip of this.#parts.listUncalm(asset))
      if (trip === null || !(await isAccepted(trip, guardian, at))) return true;

    return false;
  }

  #order({ due, freezers, head }: PoolOrders): void {
    const guardian = guardianOf(this.#deps.config);
    const roster = this.#deps.contexts.current?.roster;
    if (guardian === undefined || roster === undefined) return;

    for (const asset of due.keys())
      if (!freezers.has(asset)) freezers.set(asset, this.#openFreezer(asset, guardian));
    for (const [asset, freezer] of freezers) freezer.see(due.get(asset), head, roster);
  }

  #hold(watcher: Watcher, findings: readonly Answered[], head: Block): void {
    const { config, contexts } = this.#deps;
    const { alerts, turnMs, signal, store } = this.#parts;
    const { pool } = watcher.plan;
    const guardian = guardianOf(config);
    const roster = contexts.current?.roster;
    if (guardian === undefined || roster === undefined) return;

    const own = {
      signal,
      turnMs,
      guardian,
      member: config.member,
      book: this.#holdBook,
      outbox: alerts.outbox,
    };
    const holder =
      this.#holders.get(pool) ?? new Holder({ ...this.#deps, ...own }, new PriceVerdicts(pool, store));
    this.#holders.set(pool, holder);

    const recall = (asset: Hex): Past => ({
      isAccepted: (finding) => this.#freezes.isAccepted(finding),
      acceptedRatio: this.#freezes.readAccepted({ watcher, asset }).ratio,
      acceptedAt: this.#freezes.readAccepted({ watcher, asset }).at,
      isGapOpen: alerts.isGapOpen(pool, asset),
    });
    holder.see({ watcher, findings, head, roster, recall });
  }

  #openFreezer(asset: Hex, guardian: Hex): Freezer {
    const { config } = this.#deps;
    const { alerts, turnMs, signal } = this.#parts;

    return new Freezer({
      ...this.#deps,
      signal,
      turnMs,
      member: config.member,
      book: this.#book,
      contracts: { ...config.chain, guardian },
      isRestoring: (grounds, head) => {
        const [{ watcher }] = grounds;
        const hasOwnGround = grounds.some(({ rule }) => rule === "own");

        return this.#freezes.isRestoring(watcher, asset, head, hasOwnGround);
      },
      onOutcome: (finding, outcome) => {
        if (outcome.frozen !== undefined) this.#freezes.begin(finding, outcome.frozen);
        alerts.conclude(finding.watcher.plan.pool, asset, outcome);
        this.#parts.onOutcome?.(finding.watcher.plan.pool, asset, outcome);
      },
    });
  }
}
