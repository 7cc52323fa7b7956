import { id } from "ethers";
import { settledBefore } from "../../chain/log-cursor.ts";
import { isRefused, readAllLogs, topicOf } from "../../chain/logs.ts";
import type { Market } from "../../chain/roster.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { guardianAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, readView } from "../../chain/views.ts";
import { RUNGS } from "../../consensus/orders/order.ts";
import { openNotes } from "../../pool/store.ts";
import type { BorrowerStore, Notes } from "../../pool/store.ts";
import { areAlike, isBeyond, narrowed, NOTHING, standing, stoodSince, updateStood } from "./accepted.ts";
import type { Accepted, Stood } from "./accepted.ts";
import { findDecision } from "./decision.ts";
import type { Frozen, Outcome } from "./freezer.ts";
import type { Undone } from "./undone.ts";
import type { Finding, Watcher } from "./watcher.ts";

/** One asset's last freeze. */
interface Note {
  /** Null once the freeze is over. `standing` and `later` are what has stood during it; 0.5.0 stored no `later`. */
  readonly frozen: (Frozen & { readonly standing: Accepted; readonly later?: readonly Accepted[] }) | null;
  /** By the last lifting. */
  readonly accepted: Accepted;
  /** The block at which this node saw the freeze end. Releases up to 0.7.0 stored none. */
  readonly end?: Pick<Block, "number" | "timestamp">;
}

/** A freeze of this age is taken to be final. */
const FINAL_SECONDS = 3_600n;
/** How long a note of an earlier release says that a trip has had its freeze. */
const ANSWERED_SECONDS = 600;
/** The guardian's orders are searched for this often. */
const SEARCH_SECONDS = 60n;
const FREEZE = RUNGS.indexOf("freeze");

const keyOf = ({ plan }: Watcher, asset: Hex) => id(`${plan.pool} ${asset}`) as Hex;

const LIFTED: Outcome = {
  kind: "lifted",
  sentence:
    "The DAO has lifted the freeze. It is ordered again only if things are clearly worse than when the DAO decided.",
};

const UNDONE: Outcome = {
  kind: "lifted",
  sentence:
    "A call that is older than the freeze has ended it. Nobody has accepted the gap, so the rules act again.",
};

type Reader = Pick<Rpc, "send" | "head" | "block">;

/** Follows each freeze until it is lifted or reorganised away, and remembers what the DAO accepted by lifting it (W6). */
export class Freezes {
  readonly #notes: Notes<Note>;
  /** Earlier releases stored only when a rule last tripped on a market that had been frozen for it. */
  readonly #answered: Notes<number>;
  readonly #rpc: Reader;
  /** The keys of the freezes that were undone at the newest look. */
  readonly #undone = new Set<Hex>();
  /** By pool, the block up to which the guardian's orders are known. */
  readonly #searched = new Map<Hex, Block>();

  constructor(oracle: Hex, rpc: Reader, store: BorrowerStore) {
    this.#notes = openNotes(store, oracle, "freezes");
    this.#answered = openNotes(store, oracle, "answered trips");
    this.#rpc = rpc;
  }

  /** Why a trip needs no order; null where it needs one. */
  answerTo(finding: Finding): Outcome | null {
    const { watcher, asset, rule } = finding;
    const note = this.#notes.all.get(keyOf(watcher, asset)) ?? this.#adopt(finding);
    if (note === undefined || this.#undone.has(keyOf(watcher, asset))) return null;
    if (note.frozen !== null)
      return { kind: "frozen", sentence: `The market is frozen at block ${note.frozen.block.number}.` };
    const isNew = isBeyond(
      note.accepted,
      finding,
      watcher.seriesOf(asset, rule),
      watcher.plan.limitsOf(asset),
    );
    return isNew || note.accepted.at === 0 ? null : LIFTED;
  }

  /** The freezes of a pool that a shared switch had undone at the last `follow`. */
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

    const search =
      last === undefined
        ? this.#listStanding(watcher, guardian, own, head, at)
        : this.#listOrdered(watcher, guardian, own, [settledBefore(last.number), head.number], at);
    const ordered = await search.catch((error: unknown) => {
      // These logs may be gone for good, so the next look begins as after a start.
      if (isRefused(error)) this.#searched.delete(plan.pool);
      throw error;
    });

    for (const { id: marketId, subject: asset } of ordered)
      if ((await survey.isOwnSwitchSet(asset, at)) !== false)
        this.begin({ watcher, asset }, { marketId, block: head });

    this.#searched.set(plan.pool, head);
  }

  /**
   * The markets that are frozen now, and have spent an order to freeze within their budget's period. That order is known to be
   * newer than a lifting only if the lifting is older than the period. This needs no old logs, which endpoints may refuse.
   */
  async #listStanding(
    watcher: Watcher,
    guardian: Hex,
    markets: readonly Market[],
    head: Block,
    at: PinnedReader,
  ) {
    const its = guardianAbi.at(guardian);
    const found = markets.map(async (market) => {
      const [[rung], { emergency, budgetPeriod }, ofFreeze, { raisesLeft }] = await Promise.all([
        readView(its.preview(market.id), at),
        readView(its.policyOf(market.id), at),
        readOptionalView(its.ordersLeft(market.id, FREEZE), at),
        readView(its.emergencyStateOf(market.id), at),
      ]);

      // A guardian of 0.3.0 has one budget for all rungs.
      const left = ofFreeze ?? raisesLeft;
      const { end } = this.#notes.all.get(keyOf(watcher, market.subject)) ?? {};
      const isNew = end === undefined || head.timestamp - end.timestamp > budgetPeriod;
      return Number(rung) >= FREEZE && left !== emergency.budget && isNew ? [market] : [];
    });

    return (await Promise.all(found)).flat();
  }

  /** The markets that an order has frozen in these blocks, after their last lifting. */
  async #listOrdered(
    watcher: Watcher,
    guardian: Hex,
    markets: readonly Market[],
    [from, to]: readonly [bigint, bigint],
    { signal }: PinnedReader,
  ): Promise<readonly Market[]> {
    const query = { address: guardian, topics: [topicOf(guardianAbi, "EmergencyRaised")] };
    const logs = await readAllLogs(this.#rpc, query, from > 0n ? from : 0n, to, signal);
    const freezes = logs.filter((log) => Number(guardianAbi.parseLog(log)?.args["to"]) >= FREEZE);

    return markets.filter(({ id: marketId, subject }) => {
      const liftedIn = this.#notes.all.get(keyOf(watcher, subject))?.end?.number ?? -1n;
      return freezes.some(
        ({ topics, blockNumber }) => topics[1] === marketId && BigInt(blockNumber) > liftedIn,
      );
    });
  }

  begin(
    { watcher, asset }: Pick<Finding, "watcher" | "asset">,
    { marketId, block: { number, hash, timestamp } }: Frozen,
  ): void {
    const { frozen = null, accepted = NOTHING } = this.#notes.all.get(keyOf(watcher, asset)) ?? {};
    if (frozen !== null) return;
    const now = standingIn(watcher, asset, accepted);
    this.#put(watcher, asset, {
      frozen: { marketId, block: { number, hash, timestamp }, standing: now },
      accepted,
    });
  }

  /** Sees to the assets of one pool. Resolves with those whose freeze has ended, and how. */
  async follow(watcher: Watcher, guardian: Hex, head: Block, at: PinnedReader): Promise<Map<Hex, Outcome>> {
    const ended = new Map<Hex, Outcome>();
    const followOne = async (asset: Hex) => {
      const note = this.#notes.all.get(keyOf(watcher, asset));
      if (note === undefined) return;
      const { frozen, accepted } = note;
      if (frozen === null) {
        const left = narrowed(accepted, watcher.seriesOf(asset, "price-gap"), watcher.plan.limitsOf(asset));
        if (!areAlike(left, accepted)) this.#put(watcher, asset, { ...note, accepted: left });
        return;
      }
      // The order was confirmed at a newer block than this look's.
      if (head.number < frozen.block.number) return;
      const [[rung], isGone] = await Promise.all([
        readView(guardianAbi.at(guardian).preview(frozen.marketId), at),
        this.#isReorganised(frozen.block, head, at.signal),
      ]);
      const stood: Stood = [frozen.standing, ...(frozen.later ?? [])];
      const isStanding = Number(rung) >= FREEZE;
      const isSwitchSet = !isStanding && (await watcher.survey.isOwnSwitchSet?.(asset, at));

      // Only the asset's own switch shows a decision about it, so the note stays until that opens.
      if (isSwitchSet === true) {
        this.#undone.add(keyOf(watcher, asset));
        return;
      }

      // A switch that cannot be read changes nothing.
      if (isSwitchSet === null) return;
      this.#undone.delete(keyOf(watcher, asset));

      if (isStanding) {
        const now = updateStood(stood, watcher.seriesOf(asset, "price-gap"), watcher.plan.limitsOf(asset));
        const [first, ...later] = now;
        const block = isGone
          ? { number: head.number, hash: head.hash, timestamp: head.timestamp }
          : frozen.block;
        if (isGone || differ(now, stood))
          this.#put(watcher, asset, { frozen: { ...frozen, block, standing: first, later }, accepted });
        return;
      }

      const lifting = { asset, guardian, frozen: frozen.block, head };
      const decidedAt = isGone ? null : await findDecision(lifting, watcher.survey, this.#rpc, at);
      this.#put(watcher, asset, {
        frozen: null,
        accepted: decidedAt === null ? accepted : stoodSince(stood, decidedAt),
        ...(!isGone && { end: { number: head.number, timestamp: head.timestamp } }),
      });

      const sentence = `Block ${frozen.block.number}, at which the market was frozen, was reorganised away.`;
      ended.set(asset, isGone ? { kind: "reorganised", sentence } : decidedAt === null ? UNDONE : LIFTED);
    };
    if (this.#notes.all.size > 0)
      await Promise.all(watcher.survey.assets.map(({ asset }) => followOne(asset)));
    return ended;
  }

  /** An endpoint that does not know the block may only be behind. */
  async #isReorganised(block: Frozen["block"], head: Block, signal: AbortSignal): Promise<boolean> {
    if (head.timestamp - block.timestamp > FINAL_SECONDS) return false;
    return ((await this.#rpc.block(block.number, signal)) ?? block).hash !== block.hash;
  }

  #adopt({ watcher, asset, rule, trip }: Finding): Note | undefined {
    const last = this.#answered.all.get(id(`${watcher.plan.pool} ${asset} ${rule}`) as Hex) ?? -Infinity;
    if ((trip.evidence.at(-1)?.at ?? 0) - last > ANSWERED_SECONDS) return undefined;
    const note = { frozen: null, accepted: standingIn(watcher, asset, NOTHING) };
    this.#put(watcher, asset, note);
    return note;
  }

  #put(watcher: Watcher, asset: Hex, note: Note): void {
    this.#notes.put(new Map([[keyOf(watcher, asset), note]]));
  }
}

const standingIn = (watcher: Watcher, asset: Hex, before: Accepted): Accepted =>
  standing(watcher.seriesOf(asset, "price-gap"), before, watcher.plan.limitsOf(asset));

const differ = (a: Stood, b: Stood): boolean =>
  a.length !== b.length || a.some((entry, place) => !areAlike(entry, b[place] as Accepted));
