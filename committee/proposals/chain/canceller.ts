// Reads the risk gate of a DAO that keeps its own governor: a RiskCanceller in its timelock.
import { ZeroHash, id as hashOfText } from "ethers";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { ChainError } from "../../chain/errors.ts";
import type { RawLog } from "../../chain/logs.ts";
import { quantity } from "../../chain/rpc.ts";
import type { PinnedRpc } from "../../chain/rpc.ts";
import { readOptionalViews, readView, readViews } from "../../chain/views.ts";
import { cancellerAbi, governorAbi, timelockAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { CreatedProposal, GovernorHistory } from "./governor-log.ts";

export const CANCELLER_ROLE = hashOfText("CANCELLER_ROLE") as Hex;

/** A proposal as `RiskCanceller.cancel` takes it. */
export type ProposalCalls = Pick<
  CreatedProposal,
  "id" | "targets" | "values" | "calldatas" | "descriptionHash"
>;

/** A governor, and the canceller that gates it. Without one, the governor is asked for a gate of its own. */
export interface Gated {
  readonly governor: Hex;
  readonly canceller: Hex | null;
}

/** The contracts that a proposal has asked to `activate()`, the newest first. Anybody can put a contract on this list. */
export function listActivated({ proposals }: GovernorHistory): readonly Hex[] {
  const isActivation = (target: Hex, data: Hex | undefined): boolean =>
    data === cancellerAbi.at(target).activate().data;

  return proposals
    .toReversed()
    .flatMap(({ targets, calldatas }) => targets.filter((target, i) => isActivation(target, calldatas[i])));
}

/** Whether the events show that they lack a proposal, which may be the one that activated a canceller. */
export function mayLackProposal({ isWhole, proposals, votes, executed }: GovernorHistory): boolean {
  const known = new Set(proposals.map(({ id }) => id));
  return !isWhole || votes.some(({ proposalId }) => !known.has(proposalId)) || !executed.isSubsetOf(known);
}

/** A timelock grants itself one of these when it is created: the first in version 5, the second in 4.9. */
const ADMIN_ROLES: readonly string[] = [ZeroHash, hashOfText("TIMELOCK_ADMIN_ROLE")];
const ROLE_GRANTED = hashOfText("RoleGranted(bytes32,address,address)");

/**
 * Everybody who was ever granted the role, the newest first. It takes one request.
 * Null where that fails, or does not reach back to the timelock's creation.
 */
export async function listHolders(
  timelock: Hex,
  head: bigint,
  { reader, signal }: PinnedRpc,
): Promise<readonly Hex[] | null> {
  const filter = {
    address: timelock,
    topics: [ROLE_GRANTED],
    fromBlock: "0x0",
    toBlock: quantity(head),
  };

  try {
    const logs = (await reader.send("eth_getLogs", [filter], signal, undefined, true)) as readonly RawLog[];
    const grants = logs.map(({ topics: [, role = "", account = ""] }) => ({
      role,
      account: lowerHex(`0x${account.slice(-40)}`),
    }));
    if (!grants.some(({ role, account }) => account === timelock && ADMIN_ROLES.includes(role))) return null;

    return grants.flatMap(({ role, account }) => (role === CANCELLER_ROLE ? account : [])).toReversed();
  } catch (error) {
    if (error instanceof ChainError) return null;
    throw error;
  }
}

/** The first candidate that gates the governor now. A candidate is believed only if the timelock has given it the role. */
export async function findCanceller(
  governor: Hex,
  timelock: Hex | null,
  candidates: readonly (Hex | undefined)[],
  at: PinnedReader,
): Promise<Hex | null> {
  const named = [...new Set(candidates)].filter((candidate) => candidate !== undefined);
  if (timelock === null || named.length === 0) return null;

  const roles = named.map((candidate) => timelockAbi.at(timelock).hasRole(CANCELLER_ROLE, candidate));
  const holdsRole = await readOptionalViews(roles, at);

  for (const holder of named.filter((_, i) => holdsRole[i] === true)) {
    const views = [cancellerAbi.at(holder).isActive(), cancellerAbi.at(holder).governor()] as const;
    const [isActive, itsGovernor] = await readOptionalViews(views, at);
    if (isActive === true && itsGovernor === governor) return holder;
  }
  return null;
}

/** The canceller tells an exempt call by its selector, or by all 68 bytes of a revocation. So 69 bytes decide. */
const DECIDING_HEX = 2 + 2 * 69;
const CALLS_AT_ONCE = 32;

/** Asks about each distinct call, a few at a time, so that the answer is the contract's for a proposal of any size. */
async function isExempt(
  canceller: Hex,
  { targets, values, calldatas }: ProposalCalls,
  at: PinnedReader,
): Promise<boolean> {
  if (targets.length === 0 || values.some((value) => value !== 0n)) return false;

  const distinct = new Map(
    targets.map((target, i) => {
      const data = (calldatas[i] ?? "0x").slice(0, DECIDING_HEX) as Hex;
      return [`${target}${data}`, { target, data }];
    }),
  );
  const calls = [...distinct.values()];

  for (let start = 0; start < calls.length; start += CALLS_AT_ONCE) {
    const some = calls.slice(start, start + CALLS_AT_ONCE);
    const view = cancellerAbi.at(canceller).isExempt(
      some.map(({ target }) => target),
      some.map(() => 0n),
      some.map(({ data }) => data),
    );
    if (!(await readView(view, at))) return false;
  }
  return true;
}

/** `IGovernorRiskGate.RiskClass.Low` and `RiskReason.Exempt`. */
const EXEMPT = { class: 0n, reason: 0n, isFinal: true, score: 0n, spread: 0n } as const;

export type ProposalRisk = Readonly<
  Record<
    "class" | "reason" | "score" | "spread" | "opensAt" | "closesAt" | "quorumRequired" | "extraDelay",
    bigint
  >
> & { readonly isFinal: boolean };

/** A proposal's class and quorum; null where no gate applies to it. Rejects where a canceller does not answer. */
export async function readRisk(
  { governor, canceller }: Gated,
  calls: ProposalCalls,
  at: PinnedReader,
): Promise<ProposalRisk | null> {
  if (canceller === null) {
    const [own] = await readOptionalViews([governorAbi.at(governor).proposalRisk(calls.id)], at);
    return own ?? null;
  }

  // The canceller has this function of the gated governor too.
  const views = [
    cancellerAbi.at(canceller).isGated(calls.id),
    governorAbi.at(canceller).proposalRisk(calls.id),
  ] as const;
  const [isGated, risk] = await readViews(views, at);
  if (!isGated) return null;
  if (!(await isExempt(canceller, calls, at))) return risk;

  const { opensAt, closesAt, extraDelay } = risk;
  const hasBegun = risk.quorumRequired > 0n;
  const quorumRequired = hasBegun ? await readView(governorAbi.at(governor).quorum(opensAt - 1n), at) : 0n;

  return { ...EXEMPT, opensAt, closesAt, extraDelay, quorumRequired };
}

export function encodeCancel(canceller: Hex, calls: ProposalCalls): Hex {
  const { id, targets, values, calldatas, descriptionHash } = calls;
  return cancellerAbi.at(canceller).cancel(id, targets, values, calldatas, descriptionHash).data;
}

/** By default geth, and most other clients, pass on no larger transaction (`txMaxSize`). The rest is for its envelope. */
const LARGEST_DATA_BYTES = 128 * 1_024 - 512;

export const isTooLargeToCancel = (canceller: Hex, calls: ProposalCalls): boolean =>
  encodeCancel(canceller, calls).length / 2 > LARGEST_DATA_BYTES;

/** Whether a call of the proposal takes the canceller's role away. Bytes behind the arguments change nothing. */
export function revokesCanceller(
  canceller: Hex,
  timelock: Hex,
  { targets, calldatas }: ProposalCalls,
): boolean {
  const { data } = timelockAbi.at(timelock).revokeRole(CANCELLER_ROLE, canceller);
  return targets.some((target, i) => target === timelock && calldatas[i]?.startsWith(data));
}
