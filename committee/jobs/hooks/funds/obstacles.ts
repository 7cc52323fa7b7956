// What keeps an edge of the treasury from moving funds. The health check, Markets and `check` all ask here.
import type { View } from "../../../lib/calls.ts";
import { tokenAbi, tokenVaultAbi } from "../../../lib/token.ts";

/** Of ITreasuryRebalancer.Reason. */
export const REASON = {
  none: 0n,
  unknown: 1n,
  halted: 2n,
  dropped: 3n,
  noScore: 5n,
  oldScore: 6n,
  eventChanged: 7n,
  noReference: 9n,
} as const;

/** The reasons that no score and no waiting will end. */
export const STANDSTILLS: ReadonlyMap<bigint, string> = new Map([
  [REASON.unknown, "the rebalancer does not know this edge, so nothing moves"],
  [REASON.halted, "its moves are halted, and only the DAO can start them again"],
  [REASON.dropped, "one of its vaults is no longer approved, so nothing moves"],
  [REASON.eventChanged, "its market has another event by now, so nothing moves"],
]);

export interface Move {
  readonly source: string;
  readonly sink: string;
  readonly holder: string;
  readonly minMove: bigint;
  /** Without it, the holder's approval is not asked for. */
  readonly rebalancer?: string;
}

/** Null for a view that is not answered. */
type Read = (views: View<bigint>[]) => Promise<readonly (bigint | null)[]>;

/** Why a move could not be made now. The rebalancer obeys both vaults' limits, which some vaults always give as 0. */
export async function findBlockage(move: Move, read: Read): Promise<string | undefined> {
  const { source, sink, holder, minMove, rebalancer } = move;
  const [room, shares, redeemable, allowance] = await read([
    tokenVaultAbi.at(sink).maxDeposit(holder),
    tokenVaultAbi.at(source).balanceOf(holder),
    tokenVaultAbi.at(source).maxRedeem(holder),
    ...(rebalancer === undefined ? [] : [tokenAbi.at(source).allowance(holder, rebalancer)]),
  ]);

  if (room == null || redeemable == null) return "a vault does not tell its limits, so nothing can move";
  if (room < minMove) return "the receiving vault's maxDeposit leaves no room, so nothing can move";
  if (shares === 0n) return undefined;
  if (redeemable === 0n) return "the paying vault's maxRedeem is 0, so nothing can move";

  return allowance === 0n ? "the treasury has not approved its shares, so nothing can move" : undefined;
}
