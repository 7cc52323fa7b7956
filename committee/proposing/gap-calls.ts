// The calls for the lines with which the DAO accepts a gap (W6).
import type { PinnedRpc } from "../chain/rpc.ts";
import { acceptedGapsAbi } from "../lib/abi.ts";
import { ACCEPTED_GAPS } from "../lib/accepted-gaps.ts";
import type { Call } from "../lib/calls.ts";
import { ReviewError } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { readCodeAt } from "../proposals/chain/code.ts";
import { findAsset } from "./pool-calls.ts";
import type { OpenPool } from "./pool-calls.ts";
import type { GapWish } from "./wishes.ts";

export interface GapContext {
  readonly pool: OpenPool | undefined;
  /** The one whose orders the nodes sign. */
  readonly guardian: Hex | undefined;
  /** When the proposal is written, in unix seconds. */
  readonly now: bigint | undefined;
}

export const hasAcceptedGaps = async (at: PinnedRpc): Promise<boolean> =>
  (await readCodeAt(ACCEPTED_GAPS, at)) !== "0x";

export async function planGaps(
  gaps: readonly GapWish[],
  { pool, guardian, now }: GapContext,
  at: PinnedRpc,
): Promise<Call[]> {
  const [first] = gaps;
  if (first === undefined) return [];

  if (pool === undefined || guardian === undefined || now === undefined)
    throw new ReviewError(
      `${first.place} accepts a gap, which needs the pool and its PauseGuardian: use the command propose with --pool and --guardian.`,
    );

  // A call to an address without code would succeed, and accept nothing.
  if (!(await hasAcceptedGaps(at)))
    throw new ReviewError(
      `${first.place} accepts a gap, and this chain has no AcceptedGaps yet. The command propose creates it with --send, or writes that transaction with --out.`,
    );

  return gaps.map(({ place, asset, priceBps, backingBps }) =>
    acceptedGapsAbi
      .at(ACCEPTED_GAPS)
      .acceptGap(guardian, pool.address, findAsset(asset, place, pool.assets), priceBps, backingBps, now),
  );
}
