// What keeps an edge of the treasury from moving funds. It does not depend on the score, so it is known before a crash.
// The health check and Markets both ask here.
import type { Answers } from "../../../chain/views.ts";
import { rebalancerAbi } from "../../../lib/abi.ts";
import type { View } from "../../../lib/calls.ts";
import { tokenAbi, tokenVaultAbi } from "../../../lib/token.ts";
import { trueOf } from "../../../lib/words.ts";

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

/** Why a move in one direction could not be made. The rebalancer obeys the vaults' limits, which some always give as 0. */
export async function findVaultLimit(
  { source, sink, holder, minMove }: Move,
  read: Read,
): Promise<string | undefined> {
  const [paying, receiving] = [tokenVaultAbi.at(source), tokenVaultAbi.at(sink)];
  const [room, shares, redeemable, least, sinkRate] = await read([
    receiving.maxDeposit(holder),
    paying.balanceOf(holder),
    paying.maxRedeem(holder),
    paying.convertToShares(minMove),
    receiving.convertToAssets(1n),
  ]);
  const [worth] = await read([paying.convertToAssets(shares ?? 0n)]);

  if (
    room === null ||
    shares === null ||
    redeemable === null ||
    least === null ||
    sinkRate === null ||
    worth === null
  )
    return "a vault does not tell its limits, or what its shares are worth";
  if (room < minMove) return "the receiving vault's maxDeposit leaves no room";

  return shares >= least && redeemable < least
    ? "the paying vault's maxRedeem is below the least move"
    : undefined;
}

/** The approval must cover the present shares, and those that the other vault's funds would buy. */
async function isApproved({ source, sink, holder }: Move, spender: string, read: Read): Promise<boolean> {
  const [allowance, shares, others] = await read([
    tokenAbi.at(source).allowance(holder, spender),
    tokenAbi.at(source).balanceOf(holder),
    tokenAbi.at(sink).balanceOf(holder),
  ]);
  const [coming] = await read([tokenVaultAbi.at(sink).convertToAssets(others ?? 0n)]);
  const [more] = await read([tokenVaultAbi.at(source).convertToShares(coming ?? 0n)]);

  return allowance !== null && allowance > 0n && allowance >= (shares ?? 0n) + (more ?? 0n);
}

/** Each names the direction that it concerns, because funds may well move in the other. */
export async function listObstacles(address: string, edgeId: string, read: Read): Promise<string[]> {
  const rebalancer = rebalancerAbi.at(address);
  const [preview, edge, holder, state, total] = await read([
    rebalancer.preview(edgeId),
    rebalancer.edgeOf(edgeId),
    rebalancer.treasury(),
    rebalancer.stateOf(edgeId),
    rebalancer.totalCap(),
  ]);
  if (preview === null || edge === null || holder === null || state === null || total === null)
    return ["it does not answer"];

  const { from, refuge, minMove } = edge;
  const standstill = STANDSTILLS.get(preview.reason);
  if (standstill !== undefined) return [standstill];
  if (edge.dailyCap < minMove || total.dailyCap < minMove)
    return ["a daily cap is below the least move, so nothing moves"];

  const out = { source: from, sink: refuge, holder, minMove };
  const back = { ...out, source: refuge, sink: from };
  const [toReturn] = await read([tokenVaultAbi.at(refuge).convertToAssets(state.outstanding)]);
  const ofOut = await findVaultLimit(out, read);
  const ofBack = (toReturn ?? 0n) >= minMove ? await findVaultLimit(back, read) : undefined;

  return trueOf([
    ofOut !== undefined && `no funds can move to the refuge, because ${ofOut}`,
    ofBack !== undefined && `no funds can return from the refuge, because ${ofBack}`,
    !(await isApproved(out, address, read)) &&
      "the treasury has not approved all of its shares of the normal vault",
    !(await isApproved(back, address, read)) &&
      "the treasury has not approved all of its shares of the refuge",
  ]);
}
