// Liquidations and write-offs, as a pool's events tell them. Each protocol has a losses.ts.
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { Hex } from "../lib/hex.ts";
import type { EventArguments } from "./controls.ts";

export interface LossEvent {
  readonly address: Hex;
  readonly name: string;
  readonly args: EventArguments;
}

/** In whole tokens; NaN where that is unknown. */
export interface Amount {
  readonly asset: Hex;
  readonly tokens: number;
}

export interface Loss {
  /** `unchecked` is an event that is usually harmless, where it cannot be read whether it was a write-off. */
  readonly kind: "liquidation" | "write-off" | "unchecked";
  /** One of those that were given. */
  readonly event: LossEvent;
  /** What was repaid, or written off. */
  readonly debt: Amount;
  /** What the borrower has lost for it. */
  readonly taken: readonly Amount[];
  /** The worth of `taken` in tokens of the debt, where the events say it. */
  readonly takenWorth?: number;
}

/** The block of some events. An endpoint may have forgotten its state, and a reading then rejects. */
export interface EventBlock {
  readonly rpc: Pick<Rpc, "send" | "block">;
  readonly at: PinnedReader;
  readonly read: () => Promise<Block>;
  /** NaN if a reading of this block rejects. Its events are then read again later. */
  readonly orUnknown: (reading: Promise<number>) => Promise<number>;
}

export interface LossReader {
  readonly emitters: readonly Hex[];
  /** @param events All of one block, in their order. Some may be about other pools. */
  readonly read: (events: readonly LossEvent[], block: EventBlock) => Promise<readonly Loss[]>;
}

export interface Losses {
  /** Signatures. Forks index different arguments, so one event may have several. */
  readonly events: readonly string[];
  readonly open: (pool: Hex, at: PinnedReader) => Promise<LossReader>;
}
