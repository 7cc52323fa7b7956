import { id } from "ethers";
import { settledBefore } from "../../chain/log-cursor.ts";
import { isRefused } from "../../chain/logs.ts";
import type { Market } from "../../chain/roster.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { openNotes } from "../../pool/store.ts";
import type { NoteStore, Notes } from "../../pool/store.ts";
import { areAlike, narrowed, NOTHING } from "./accepted.ts";
import type { Accepted } from "./accepted.ts";
import { readFreeze, readNamedGaps } from "./lifting.ts";
import {
  addLook,
  addNamed,
  beginFreeze,
  isOwed,
  isOwedToOwnRule,
  judgeEnd,
  needsOrder,
} from "./freeze-note.ts";
import type { End, Note, WatchedAsset } from "./freeze-note.ts";
import type { Frozen, Outcome } from "./freezer.ts";
import { listOrdered, listStanding } from "./ordered.ts";
import type { Undone } from "./undone.ts";
import type { Finding, Watcher } from "./watcher.ts";

/** Whether one of the DAO's own rules is neither calm nor accepted for an asset. */
type HasOwnTrip = (asset: Hex) => Promise<boolean>;

interface AssetLook extends WatchedAsset {
  readonly hasOwnTrip: HasOwnTrip | undefined;
  readonly guardian: Hex;
  readonly head: Block;
  readonly at: PinnedReader;
}

/** A freeze of this age is taken to be final. */
const FINAL_SECONDS = 3_600n;
/** The guardian's orders are searched for this often. */
const SEARCH_SECONDS = 60n;
/** While nothing trips or is frozen, named gaps are read this often, so that the node sees each of them close. */
const NAMED_SECONDS = 600n;

const NO_NOTE: Note = { frozen: null, accepted: NOTHING };

const keyOf = ({ plan }: Watcher, asset: Hex) => id(`${plan.pool} ${asset}`) as Hex;

const ACCEPTED: Outcome = {
  kind: "lifted",
  sentence: "The DAO has accepted this gap. A freeze is ordered only if things get clearly worse.",
};

const LIFTED: Outcome = {
  kind: "lifted",
  sentence: "The DAO has lifted the freeze. It is ordered again for any gap that the DAO has not accepted.",
};

const UNACCEPTED: Outcome = {
  kind: "lifted",
  sentence: "The freeze has ended, but the DAO has not accepted its cause, so the rules act again.",
};

type Reader = Pick<Rpc, "send" | "head" | "block">;

/** Follows each freeze until it is lifted or reorganised away, and remembers which gap the DAO has accepted (W6). */
export class Freezes {
  readonly #notes: Notes<Note>;
  readonly #rpc: Reader;
  /** The keys of the freezes that were undone at the newest look. */
  readonly #undone = new Set<Hex>();
  /** By pool, the time of the block at which its named gaps were last read. */
  readonly #namedAt = new Map<Hex, bigint>();
  /** By pool, the block up to which the guardian's orders are known. */
  readonly #searched = new Map<Hex, Block>();

  constructor(oracle: Hex, rpc: Reader, store: NoteStore) {
    this.#notes = openNotes(store, oracle, "freezes");
    this.#rpc = rpc;
  }

  /** Why a trip needs no order; null where it needs one. */
  answerTo(finding: Finding): Outcome | null {
    const { watcher, asset } = finding;
    const note = this.#notes.all.get(keyOf(watcher, asset));
    if (note === undefined || this.#undone.has(keyOf(watcher, asset))) return null;

    return this.findStanding(finding) ?? (needsOrder(note.accepted, finding) ? null : ACCEPTED);
  }

  /** The asset's freeze, if it stands and is not undone. */
  findStanding({ watcher, asset }: WatchedAsset): Outcome | null {
    const { frozen } = this.#notes.all.get(keyOf(watcher, asset)) ?? NO_NOTE;
    if (frozen === null || this.#undone.has(keyOf(watcher, asset))) return null;

    return { kind: "frozen", sentence: `The market is frozen at block ${frozen.block.number}.` };
  }

  /** Whether the DAO has accepted what trips, be the asset frozen or not. */
  isAccepted(finding: Finding): boolean {
    const { accepted } = this.#notes.all.get(keyOf(finding.watcher, finding.asset)) ?? NO_NOTE;

    return !needsOrder(accepted, finding);
  }

  readAccepted({ watcher, asset }: WatchedAsset): Accepted {
    return (this.#notes.all.get(keyOf(watcher, asset)) ?? NO_NOTE).accepted;
  }

  /** The freezes of a pool that were undone at the last `follow`. */
  listUndone(watcher: Watcher, { timestamp }: Block): readonly Undone[] {
    return watcher.survey.assets
      .filter(({ asset }) => this.#undone.has(keyOf(watcher, asset)))
      .map(({ asset, name }) => ({ watcher, asset, name, rule: "undone", at: Number(timestamp) }));
  }

  /**
   * Where freezes share a switch, follows every order to freeze that was mined after the last lifting that this node has seen.
   * After a start it takes only those that are in force, because it may have missed their lifting.
   */
  async findOrdered(
    watcher: Watcher,
    guardian: Hex,
    markets: readonly Market[],
    head: Block,
    at: PinnedReader,
  ): Promise<void> {
    const { plan, survey } = watcher;
    const own = markets.filter(({ target }) => target === plan.pool);
    const last = this.#searched.get(plan.pool);
    const isDue = last === undefined || head.timestamp - last.timestamp >= SEARCH_SECONDS;
    if (survey.isOwnSwitchSet === undefined || own.length === 0 || !isDue) return;

    const findEnd = (asset: Hex): End | undefined => this.#notes.all.get(keyOf(watcher, asset))?.end;
    const search = { guardian, markets: own, head, at, findEnd };
    const found =
      last === undefined ? listStanding(search) : listOrdered(search, settledBefore(last.number), this.#rpc);
    const ordered = await found.catch((error: unknown) => {
      // These logs may be gone for good, so the next look begins as after a start.
      if (isRefused(error)) this.#searched.delete(plan.pool);
      throw error;
    });

    for (const { id: marketId, subject: asset } of ordered)
      if ((await readFreeze({ asset, guardian, marketId }, survey, at)) !== "ended")
        this.begin({ watcher, asset }, { marketId, block: head });

    this.#searched.set(plan.pool, head);
  }

  begin({ watcher, asset }: WatchedAsset, frozen: Frozen): void {
    const note = this.#notes.all.get(keyOf(watcher, asset)) ?? NO_NOTE;
    if (note.frozen !== null) return;

    this.#put(watcher, asset, { ...note, frozen: beginFreeze({ watcher, asset }, frozen, note) });
    this.#undone.delete(keyOf(watcher, asset));
  }

  /**
   * Whether an order would only bring back a freeze that has ended although the DAO has not accepted its cause.
   * @param hasOwnGround Whether one of the DAO's own rules asks for the order.
   */
  isRestoring(watcher: Watcher, asset: Hex, head: Block, hasOwnGround = false): boolean {
    const key = keyOf(watcher, asset);
    const end = this.#notes.all.get(key)?.end;

    return this.#undone.has(key) || isOwed(end, head) || (hasOwnGround && isOwedToOwnRule(end, head));
  }

  /** Sees to the assets of one pool. Resolves with those whose freeze has ended, and how. */
  async follow(
    watcher: Watcher,
    guardian: Hex,
    head: Block,
    at: PinnedReader,
    hasOwnTrip?: HasOwnTrip,
  ): Promise<Map<Hex, Outcome>> {
    await this.#followNamed(watcher, guardian, head, at);

    const ended = new Map<Hex, Outcome>();
    const followOne = async (asset: Hex): Promise<void> => {
      const key = keyOf(watcher, asset);
      const stored = this.#notes.all.get(key);
      if (stored === undefined) return;

      const left = narrowed(
        stored.accepted,
        watcher.seriesOf(asset, "price-gap"),
        watcher.plan.limitsOf(asset),
      );
      const note = areAlike(left, stored.accepted) ? stored : { ...stored, accepted: left };
      if (note !== stored) this.#put(watcher, asset, note);

      const outcome = await this.#followFreeze(note, { watcher, asset, guardian, head, at, hasOwnTrip });
      if (outcome !== null) ended.set(asset, outcome);

      const { frozen, end } = this.#notes.all.get(key) ?? note;
      if (frozen === null) this.#setUndone(key, end?.owed === "always" && isOwed(end, head));
    };

    if (this.#notes.all.size > 0)
      await Promise.all(watcher.survey.assets.map(({ asset }) => followOne(asset)));

    return ended;
  }

  /** The pool cannot be read, so the next look reads its named gaps anew. */
  interrupt(pool: Hex): void {
    this.#namedAt.delete(pool);
  }

  async #followNamed(watcher: Watcher, guardian: Hex, head: Block, at: PinnedReader): Promise<void> {
    const { plan, survey } = watcher;
    const noteOf = (asset: Hex): Note => this.#notes.all.get(keyOf(watcher, asset)) ?? NO_NOTE;
    const isOpen = ({ frozen, end }: Note): boolean => frozen !== null || isOwed(end, head);

    const readAt = this.#namedAt.get(plan.pool);
    const isDue = readAt === undefined || head.timestamp - readAt >= NAMED_SECONDS;
    const isCalm =
      watcher.findings().length === 0 && !survey.assets.some(({ asset }) => isOpen(noteOf(asset)));
    if (isCalm && !isDue) return;

    for (const [asset, named] of await readNamedGaps(guardian, survey, at)) {
      const note = addNamed(noteOf(asset), named, { watcher, asset });
      if (note !== noteOf(asset)) this.#put(watcher, asset, note);
    }

    this.#namedAt.set(plan.pool, head.timestamp);
  }

  async #followFreeze(note: Note, look: AssetLook): Promise<Outcome | null> {
    const { watcher, asset, guardian, head, at } = look;

    // The order may have been confirmed at a newer block than this look's.
    if (note.frozen === null || head.number < note.frozen.block.number) return null;

    const { marketId, block } = note.frozen;
    const [state, isGone] = await Promise.all([
      readFreeze({ asset, guardian, marketId }, watcher.survey, at),
      this.#isReorganised(block, head, at.signal),
    ]);

    // A switch that cannot be read changes nothing.
    if (state === "unknown") return null;
    this.#setUndone(keyOf(watcher, asset), state === "undone");

    const freeze = addLook(note.frozen, look);
    if (state !== "ended") {
      const frozen = isGone ? { ...freeze, block: head } : freeze;
      if (frozen !== note.frozen) this.#put(watcher, asset, { ...note, frozen });
      return null;
    }

    if (!isGone) {
      const hasOwnTrip = (await look.hasOwnTrip?.(asset)) === true || undefined;
      const end = judgeEnd(freeze, note.accepted, look, { ...head, hasOwnTrip });

      this.#put(watcher, asset, { ...note, frozen: null, end });
      return end.owed === undefined && !hasOwnTrip ? LIFTED : UNACCEPTED;
    }

    this.#put(watcher, asset, { ...note, frozen: null });
    return {
      kind: "reorganised",
      sentence: `Block ${block.number}, at which the market was frozen, was reorganised away.`,
    };
  }

  #setUndone(key: Hex, isUndone: boolean): void {
    if (isUndone) this.#undone.add(key);
    else this.#undone.delete(key);
  }

  /** An endpoint that does not know the block may only be behind. */
  async #isReorganised(block: Frozen["block"], head: Block, signal: AbortSignal): Promise<boolean> {
    if (head.timestamp - block.timestamp > FINAL_SECONDS) return false;
    return ((await this.#rpc.block(block.number, signal)) ?? block).hash !== block.hash;
  }

  #put(watcher: Watcher, asset: Hex, note: Note): void {
    this.#notes.put(new Map([[keyOf(watcher, asset), note]]));
  }
}
