// What keeps an edge of the treasury from moving funds. It does not depend on the score, so it is known before a crash.
// The health check and Markets both ask here.
import type { Answers } from "../../../chain/views.ts";
import { rebalancerAbi } from "../../../lib/abi.ts";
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
const STANDSTILLS: ReadonlyMap<bigint, string> = new Map([
  [REASON.unknown, "the rebalancer does not know this edge, so nothing moves"],
  [REASON.halted, "its moves are halted, and only the DAO can start them again"],
  [REASON.dropped, "one of its vaults is no longer approved, so nothing moves"],
  [REASON.eventChanged, "its market has another event by now, so nothing moves"],
]);

/** Null for a view that is not answered. */
type Read = <Views extends readonly View[] | []>(views: Views) => Promise<Answers<Views>>;

interface Move {
  readonly source: string;
  readonly sink: string;
  readonly holder: string;
  readonly minMove: bigint;
}

/** The rebalancer obeys both vaults' limits, which some vaults always give as 0. */
export async function findVaultLimit(
  { source, sink, holder, minMove }: Move,
  read: Read,
): Promise<string | undefined> {
  const [room, shares, redeemable] = await read([
    tokenVaultAbi.at(sink).maxDeposit(holder),
    tokenVaultAbi.at(source).balanceOf(holder),
    tokenVaultAbi.at(source).maxRedeem(holder),
  ]);

  if (room === null || redeemable === null) return "a vault does not tell its limits, so nothing can move";
  if (room < minMove) return "the receiving vault's maxDeposit leaves no room, so nothing can move";

  return redeemable === 0n && shares !== 0n
    ? "the paying vault's maxRedeem is 0, so nothing can move"
    : undefined;
}

/** As `check` does, this takes an approval for enough if it covers the present shares. */
async function findMissingApproval(
  vault: string,
  holder: string,
  spender: string,
  read: Read,
): Promise<string | undefined> {
  const [allowance, shares] = await read([
    tokenAbi.at(vault).allowance(holder, spender),
    tokenAbi.at(vault).balanceOf(holder),
  ]);
  const isApproved = allowance !== null && shares !== null && allowance > 0n && allowance >= shares;

  return isApproved
    ? undefined
    : "the treasury has not approved its shares of both vaults, so not all can move";
}

export async function findObstacle(address: string, edgeId: string, read: Read): Promise<string | undefined> {
  const rebalancer = rebalancerAbi.at(address);
  const [preview, edge, holder, state, total] = await read([
    rebalancer.preview(edgeId),
    rebalancer.edgeOf(edgeId),
    rebalancer.treasury(),
    rebalancer.stateOf(edgeId),
    rebalancer.totalCap(),
  ]);
  if (preview === null || edge === null || holder === null || state === null || total === null)
    return "it does not answer";

  const { from, refuge, minMove } = edge;
  const standstill = STANDSTILLS.get(preview.reason);
  if (standstill !== undefined) return standstill;
  if (edge.dailyCap < minMove || total.dailyCap < minMove)
    return "a daily cap is below the least move, so nothing moves";

  const [toReturn] = await read([tokenVaultAbi.at(refuge).convertToAssets(state.outstanding)]);
  const mustReturn = toReturn === null || toReturn >= minMove;

  return (
    (await findMissingApproval(from, holder, address, read)) ??
    (await findMissingApproval(refuge, holder, address, read)) ??
    (await findVaultLimit({ source: from, sink: refuge, holder, minMove }, read)) ??
    (mustReturn ? await findVaultLimit({ source: refuge, sink: from, holder, minMove }, read) : undefined)
  );
}
