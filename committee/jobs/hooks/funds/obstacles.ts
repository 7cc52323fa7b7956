// What keeps a gate from stopping rewards, or an edge of the treasury from moving funds. It does not depend on the score, so
// it is known before a crash. The health check, `check` and Markets all ask here.
import type { Answers } from "../../../chain/views.ts";
import { distributorAbi } from "../../../proposing/funds.ts";
import { gateAbi, rebalancerAbi } from "../../../lib/abi.ts";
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

const OTHER_EVENT = "its market has another event by now, or is removed, so nothing moves";

/** The reasons that no score and no waiting will end. */
const STANDSTILLS: ReadonlyMap<bigint, string> = new Map([
  [REASON.unknown, "the rebalancer does not know this edge, so nothing moves"],
  [REASON.halted, "its moves are halted, and only the DAO can start them again"],
  [REASON.dropped, "one of its vaults is no longer approved, so nothing moves"],
  [REASON.eventChanged, OTHER_EVENT],
]);

/** Null for a view that is not answered. */
export type Read = <Views extends readonly View[] | []>(views: Views) => Promise<Answers<Views>>;

export const FOREIGN_RATE =
  "another admin has set a rate while the gate was suspended, and the gate cannot stop it: have an admin set that rate to 0, and then make the gate the admin";

/** Only Aave's controller has a rate that another admin can set. */
export async function hasForeignRate(address: string, read: Read): Promise<boolean> {
  const gate = gateAbi.at(address);
  const [isSuspended, manager, asset, reward] = await read([
    gate.suspended(),
    gate.emissionManager(),
    gate.asset(),
    gate.reward(),
  ]);
  if (isSuspended !== true || manager === null || asset === null || reward === null) return false;

  const [controller] = await read([distributorAbi.at(manager).getRewardsController()]);
  const [paid] =
    controller === null ? [null] : await read([distributorAbi.at(controller).getRewardsData(asset, reward)]);
  return paid?.rate !== 0n;
}

/** A million whole shares of a vault with 18 decimals. */
const QUOTED_SHARES = 10n ** 24n;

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
  const [room, shares, redeemable, least, ...rates] = await read([
    receiving.maxDeposit(holder),
    paying.balanceOf(holder),
    paying.maxRedeem(holder),
    paying.convertToShares(minMove),
    paying.convertToAssets(QUOTED_SHARES),
    receiving.convertToAssets(QUOTED_SHARES),
  ]);

  // The rebalancer takes a rate of 0 for none.
  if (room === null || shares === null || redeemable === null || least === null || !rates.every(Boolean))
    return "a vault does not tell its limits, or what its shares are worth";
  if (room < minMove) return "the receiving vault's maxDeposit leaves no room";

  return shares >= least && redeemable < least
    ? "the paying vault's maxRedeem is below the least move"
    : undefined;
}

/** Which shares of the source the holder's approval leaves out: present ones, or those that the sink's funds would buy. */
export async function findUnapproved(
  { source, sink, holder }: Omit<Move, "minMove">,
  spender: string,
  read: Read,
): Promise<"present" | "later" | undefined> {
  const [allowance, shares, others] = await read([
    tokenAbi.at(source).allowance(holder, spender),
    tokenAbi.at(source).balanceOf(holder),
    tokenAbi.at(sink).balanceOf(holder),
  ]);
  const [coming] = await read([tokenVaultAbi.at(sink).convertToAssets(others ?? 0n)]);
  const [more] = await read([tokenVaultAbi.at(source).convertToShares(coming ?? 0n)]);

  if (!allowance || shares === null || allowance < shares) return "present";
  return allowance < shares + (more ?? 0n) ? "later" : undefined;
}

async function describeApproval(
  move: Move,
  vault: string,
  spender: string,
  read: Read,
): Promise<string | false> {
  const unapproved = await findUnapproved(move, spender, read);
  if (unapproved === "later")
    return `the approval of the treasury's shares of ${vault} will not last for a later move`;

  return unapproved === "present" && `the treasury has not approved its shares of ${vault}`;
}

/** Each names the direction that it concerns, because funds may well move in the other. */
export async function listObstacles(address: string, edgeId: string, read: Read): Promise<string[]> {
  const rebalancer = rebalancerAbi.at(address);
  const [preview, edge, holder, state, total, hasEvent] = await read([
    rebalancer.preview(edgeId),
    rebalancer.edgeOf(edgeId),
    rebalancer.treasury(),
    rebalancer.stateOf(edgeId),
    rebalancer.totalCap(),
    rebalancer.hasEvent(edgeId),
  ]);
  if (preview === null || edge === null || holder === null || state === null || total === null)
    return ["it does not answer"];

  const { from, refuge, minMove } = edge;
  // The preview shows a changed event only once the market has a score.
  const standstill = STANDSTILLS.get(preview.reason) ?? (hasEvent === false ? OTHER_EVENT : undefined);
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
    await describeApproval(out, "the normal vault", address, read),
    await describeApproval(back, "the refuge", address, read),
  ]);
}
