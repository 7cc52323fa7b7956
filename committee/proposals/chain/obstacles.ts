// Why a governor cannot take or queue a list of calls, however the vote goes.
import type { Hex } from "../../lib/hex.ts";
import { decodeActions, flatten } from "../decode/calls.ts";
import { carriedBy } from "../decode/carried.ts";
import { isPropose } from "../decode/functions.ts";
import type { ProposalAction } from "../snapshot.ts";
import type { Ask } from "./governors/governor.ts";
import { readKind } from "./governors/table.ts";
import { isCompoundTimelock } from "./queued.ts";

/** Names the first two calls to which Compound's timelock gives one id. It hashes a signature apart from its arguments. */
function nameEqualCalls(actions: readonly ProposalAction[], prefix: string): string | null {
  const numbers = new Map<string, number>();

  for (const [i, { target, value, signature, calldata, encoding }] of actions.entries()) {
    const key = [target, value, calldata, encoding === "arguments" ? signature : ""].join();
    const first = numbers.get(key);
    if (first !== undefined) return `Calls ${prefix}${first} and ${prefix}${i + 1}`;

    numbers.set(key, i + 1);
  }
  return null;
}

/**
 * A sentence, or none. The chain is asked only if two calls are equal.
 * @param prefix what stands before the calls' numbers
 */
export async function warnOfEqualCalls(
  actions: readonly ProposalAction[],
  timelock: Hex | null,
  ask: Ask,
  prefix = "",
): Promise<readonly string[]> {
  const equal = nameEqualCalls(actions, prefix);
  if (equal === null || timelock === null || !(await isCompoundTimelock(timelock, ask))) return [];

  return [
    `${equal} are equal, and the timelock cannot queue two equal calls, so the proposal cannot be executed.`,
  ];
}

/** A sentence for each obstacle to calls that nobody has proposed yet. */
export async function listObstacles(
  actions: readonly ProposalAction[],
  governor: Hex,
  ask: Ask,
  prefix = "",
): Promise<readonly string[]> {
  const kind = await readKind(governor, ask);
  const [most, [timelock = null]] = await Promise.all([
    kind.readMostCalls(governor, ask),
    kind.readTimelocks(governor, ask),
  ]);

  const ofEqual = await warnOfEqualCalls(actions, timelock, ask, prefix);
  if (most === null || actions.length <= most) return ofEqual;

  return [`The proposal has ${actions.length} calls, and the governor takes at most ${most}.`, ...ofEqual];
}

interface CarriedProposal {
  readonly governor: Hex;
  readonly calls: readonly ProposalAction[];
  readonly prefix: string;
}

const listCarriedProposals = (actions: readonly ProposalAction[]): CarriedProposal[] =>
  flatten(decodeActions(actions)).flatMap(({ known, args, target, path, isRemote }) =>
    known === null || args === null || isRemote || !isPropose(known)
      ? []
      : { governor: target, calls: carriedBy(known, args, target, false) ?? [], prefix: `${path}.` },
  );

/** The obstacles to the proposals that these calls make, as a Safe's call of `propose` does. */
export async function listCarriedObstacles(
  actions: readonly ProposalAction[],
  ask: Ask,
): Promise<readonly string[]> {
  const obstacles = listCarriedProposals(actions).map(({ governor, calls, prefix }) =>
    listObstacles(calls, governor, ask, prefix),
  );

  return (await Promise.all(obstacles)).flat();
}

/** The same without a chain, where the timelock is not known. */
export const guessCarriedObstacles = (actions: readonly ProposalAction[]): readonly string[] =>
  listCarriedProposals(actions)
    .flatMap(({ calls, prefix }) => nameEqualCalls(calls, prefix) ?? [])
    .map(
      (equal) => `${equal} are equal. If the governor has Compound's kind of timelock, it cannot queue them.`,
    );
