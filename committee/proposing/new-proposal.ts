// Calls that nobody has proposed yet: whether they do what their text asks for, and the transaction that proposes them.
import { ReviewError } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { Expectation } from "../pool/changes.ts";
import type { Dao } from "../proposals/chain/dao.ts";
import { askAt, recogniseGovernor } from "../proposals/chain/governors/table.ts";
import { listObstacles } from "../proposals/chain/obstacles.ts";
import { readAround } from "../proposals/chain/simulate.ts";
import { calldataOf } from "../proposals/decode/calls.ts";
import { PARAMETERS } from "../proposals/effects/parameters.ts";
import type { ProposalAction } from "../proposals/snapshot.ts";

export interface NewProposal {
  /** Null where the file has no text. */
  readonly description: string | null;
  readonly actions: readonly ProposalAction[];
  /** The chain that the file is for, if it says. */
  readonly chainId?: number | undefined;
  /** Who makes the calls, if the file says. */
  readonly executor?: Hex | undefined;
  /** Where the tool that sends the file sends something else than the file seems to say. */
  readonly warnings?: readonly string[];
}

export interface Transaction {
  readonly to: Hex;
  readonly data: Hex;
}

export const listCalls = ({ actions }: NewProposal): (Transaction & { readonly value: string })[] =>
  actions.map((action) => ({ to: action.target, data: calldataOf(action), value: String(action.value) }));

/** The call that proposes it to the governor. */
export async function encodeProposal(
  newProposal: NewProposal,
  { config: { governor }, at }: Dao,
): Promise<Transaction> {
  const kind = await recogniseGovernor(governor, askAt(at));
  if (kind === null)
    throw new ReviewError(
      `Breakwater does not know how ${governor} takes a proposal: check that it is a governor.`,
    );

  const obstacles = await listObstacles(newProposal.actions, governor, askAt(at));
  if (obstacles.length > 0)
    throw new ReviewError(`${obstacles.join(" ")} Split the proposal. Nothing was written or sent.`);

  const calls = listCalls(newProposal);
  const { data } = kind.propose(governor, {
    targets: calls.map(({ to }) => to),
    values: calls.map(({ value }) => BigInt(value)),
    calldatas: calls.map((call) => call.data),
    description: newProposal.description ?? "",
    type: 0n,
  });
  return { to: governor, data };
}

/**
 * Runs the calls, and throws a sentence unless the pool is then what the file asks for.
 * @param mayBeUnchecked whether to go on where the endpoint cannot simulate
 */
export async function assertOutcome(
  expected: readonly Expectation[],
  { actions }: NewProposal,
  { config: { governor }, timelock, at }: Dao,
  mayBeUnchecked: boolean,
): Promise<void> {
  if (expected.length === 0) return;

  const questions = expected.flatMap((one) => one.questions);
  const answers = (await readAround({ actions, governor, timelock }, questions, at))?.map(
    ({ after }) => after,
  );
  if (answers === undefined && mayBeUnchecked) return;
  if (answers === undefined)
    throw new ReviewError(
      "The endpoint cannot simulate the calls, so nothing was written or sent: name one that takes state overrides and requests of this size, or add --accept Elevated to go on unchecked.",
    );
  for (const { place, what, value, questions: own, read } of expected) {
    const found = read(answers.splice(0, own.length));
    if (found === value) continue;
    const { name = what, show = String } = PARAMETERS[what] ?? {};
    const outcome =
      typeof name === "string" && found !== null
        ? `${name} is ${show(found)} afterwards, not ${show(value)}`
        : "the pool does not show the change afterwards";
    throw new ReviewError(
      `${place} does not come true: in the simulation ${outcome}. Check that the pool is the right one. Nothing was written or sent.`,
    );
  }
}
