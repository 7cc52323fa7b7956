import { hash as hashWith } from "node:crypto";
import type { Hex } from "../../committee/lib/hex.ts";
import type { VirtualClock } from "./clock.ts";
import { execute } from "./contracts.ts";
import type { Call, Place, Result } from "./contracts.ts";
import type { Dice } from "./dice.ts";
import { FIRST_CHANGES, GENESIS, setupAfter } from "./state.ts";
import type { Block, Change, FeedFaults, State } from "./state.ts";

export interface Transaction extends Call {
  readonly hash: Hex;
  readonly member: number;
  readonly nonce: number;
  /** Wei for a unit of gas. */
  readonly tip: bigint;
}

/** A transaction that a block took, whether or not it went through. */
export interface Mined extends Call {
  readonly place: Place;
  readonly result: Result;
}

/** The DAO lifts a freeze after so many seconds. */
const FROZEN_SECONDS = 800;

/** A chain that makes a block when it is told to, or soon after a transaction comes. */
export class Chain {
  /** Canonical, by number. */
  readonly blocks: Block[];
  /** Those that were reorganised away too. */
  readonly byHash = new Map<Hex, Block>();
  /** Whether each canonical transaction went through. */
  readonly receipts = new Map<Hex, boolean>();
  readonly onBlock = new Set<(block: Block, mined: readonly Mined[]) => void>();
  /** For how many more blocks the pool's price is only `priced` of the market's. */
  mispricedBlocks = 0;
  priced = 1;
  feedFaults: FeedFaults = {};
  waiting: Transaction[] = [];
  readonly #taken = new Map<Block, readonly Transaction[]>();
  readonly #clock: VirtualClock;
  readonly #dice: Dice;
  #isBlockDue = false;

  constructor(size: number, clock: VirtualClock, dice: Dice) {
    this.#clock = clock;
    this.#dice = dice;
    const ladder = { rung: 0, nonce: 1n, since: 0 };
    const state = {
      setup: setupAfter(size, FIRST_CHANGES),
      scores: {},
      nonces: {},
      ladder,
      priced: 1,
      accepted: 1,
      acceptedAt: 0,
      feedFaults: {},
    };
    this.blocks = [{ number: 0, hash: dice.hex(32), parent: null, time: GENESIS, state }];
    this.byHash.set(this.head.hash, this.head);
  }

  get head(): Block {
    return this.blocks.at(-1)!;
  }

  /** Where the next transaction would run. */
  get pending(): Place {
    const time = Math.max(this.head.time + 1, GENESIS + Math.floor(this.#clock.now() / 1_000));
    return { state: this.head.state, parent: this.head, time };
  }

  nonceOf(member: number): number {
    return this.head.state.nonces[member] ?? 0;
  }

  /** Takes a transaction, or says in geth's words why not. */
  offer(transaction: Transaction): string | null {
    const { member, nonce, hash, tip } = transaction;
    if (nonce < this.nonceOf(member)) return "nonce too low";
    const rival = this.waiting.find((one) => one.member === member && one.nonce === nonce);
    if (rival?.hash === hash) return "already known";
    if (rival !== undefined && 10n * tip < 11n * rival.tip) return "replacement transaction underpriced";
    this.waiting = [...this.waiting.filter((one) => one !== rival), transaction];
    if (this.#isBlockDue) return null;
    this.#isBlockDue = true;
    this.#clock.after(this.#dice.between(200, this.#dice.chance(0.05) ? 9_000 : 1_800), () => {
      this.#isBlockDue = false;
      this.mine();
    });
    return null;
  }

  mine(change?: Change): void {
    const { parent, time } = this.pending;
    let state = this.#opening(time, change);
    const [taken, mined]: [Transaction[], Mined[]] = [[], []];
    for (const one of this.waiting.toSorted((a, b) => a.nonce - b.nonce)) {
      if (one.nonce !== (state.nonces[one.member] ?? 0)) continue;
      const place = { state, parent, time };
      const result = execute(one, place);
      const nonces = { ...state.nonces, [one.member]: one.nonce + 1 };
      state = { ...(typeof result === "string" ? state : result), nonces };
      this.receipts.set(one.hash, typeof result !== "string");
      taken.push(one);
      mined.push({ to: one.to, data: one.data, place, result });
    }
    this.waiting = this.waiting.filter(({ member, nonce }) => nonce >= (state.nonces[member] ?? 0));
    const hash: Hex = `0x${hashWith("sha256", `${parent.hash} ${this.byHash.size} ${time} ${taken.map((one) => one.hash).join()}`)}`;
    const block = { number: parent.number + 1, hash, parent, time, state };
    this.blocks.push(block);
    this.byHash.set(hash, block);
    this.#taken.set(block, taken);
    for (const listener of this.onBlock) listener(block, mined);
  }

  /** Replaces the newest blocks by as many or one more. Their transactions wait again, as in geth, or are lost. */
  reorganise(depth: number, keepsTransactions: boolean): void {
    const removed = this.blocks.splice(Math.max(1, this.blocks.length - depth));
    const orphans = removed.flatMap((block) => this.#taken.get(block) ?? []);
    for (const { hash } of orphans) this.receipts.delete(hash);
    this.waiting = keepsTransactions ? [...orphans, ...this.waiting] : [];
    for (let left = removed.length + this.#dice.between(0, 1); left > 0; left--) this.mine();
  }

  /** What the DAO and the pool's feed do before a block's transactions. */
  #opening(time: number, change: Change | undefined): State {
    const { state } = this.head;
    const { setup, ladder } = state;
    const isLifted = ladder.rung > 0 && time > ladder.since + FROZEN_SECONDS;
    const priced = this.mispricedBlocks-- > 0 ? this.priced : 1;
    return {
      ...state,
      setup: change === undefined ? setup : setupAfter(setup.members.length, [...setup.changes, change]),
      ladder: isLifted ? { ...ladder, rung: 0 } : ladder,
      priced,
      accepted: priced === 1 ? 1 : isLifted ? state.priced : state.accepted,
      acceptedAt: isLifted && priced !== 1 ? this.head.time : state.acceptedAt,
      feedFaults: this.feedFaults,
    };
  }
}
