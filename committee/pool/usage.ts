import type { PinnedReader } from "../chain/chain-reader.ts";
import type { Hex } from "../lib/hex.ts";

/** How much a pool has of one asset, in whole tokens. NaN is unknown. */
export interface Usage {
  readonly supplied: number;
  readonly borrowed: number;
  /** Null for an asset that backs no loans by design. */
  readonly ltvBps: number | null;
  /** Only the caps that are set. */
  readonly caps: readonly CapUse[];
}

export interface CapUse {
  /** `lending` limits what a vault lends against a collateral. */
  readonly kind: "supply" | "borrow" | "lending";
  readonly usedBps: number;
}

/** Rejects if the pool does not answer. */
export type ReadUsage = (pool: Hex, asset: Hex, at: PinnedReader) => Promise<Usage>;

/** A cap of 0 leaves no room, so it is fully used. */
export const measureCap = (kind: CapUse["kind"], used: number, cap: number): CapUse => ({
  kind,
  usedBps: cap === 0 ? 100_00 : Math.round((100_00 * used) / cap),
});
