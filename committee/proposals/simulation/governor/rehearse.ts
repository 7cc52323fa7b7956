// Finds out whether a governor executes the calls that a proposal lists, by letting it queue and execute them.
import { ZeroHash, id as hashOfText, solidityPackedKeccak256 } from "ethers";
import { governorAbi } from "../../../lib/abi.ts";
import type { Hex } from "../../../lib/hex.ts";
import { calldataOf } from "../../decode/calls.ts";
import { NoSimulation, decodeWord } from "../run.ts";
import type { SimulatingReader } from "../run.ts";
import type { Execution, ProposalAction } from "../../snapshot.ts";
import { Stage } from "./stage.ts";
import type { Cast, Played, Step } from "./stage.ts";

/** A proposal that the governor has, and that has not ended. Its times are in the governor's clock. */
export interface OpenProposal {
  readonly id: bigint;
  readonly descriptionHash: Hex;
  /** Null once the vote is over. */
  readonly vote: { readonly start: bigint; readonly end: bigint } | null;
}

/** A proposal that the rehearsal has to make first. */
export interface ProposalToRehearse {
  readonly description: string;
  readonly type: bigint;
}

/** A verdict, and what a queued proposal must have in the real timelock for it to hold. */
export interface Rehearsed extends Execution {
  readonly awaited?: readonly Hex[];
  /** Set if the governor reverted, and had neither ordered anything nor turned to a module. */
  readonly isRefused?: true;
}

const UNTRIED: Execution = { verdict: "untried" };
const UNFOLLOWED: Execution = { verdict: "unfollowed" };

const atOnce = ({ data }: { readonly data: Hex }): Step => ({ wait: 0n, data });

export const listCalls = (actions: readonly ProposalAction[]) =>
  [actions.map(({ target }) => target), actions.map(({ value }) => value), actions.map(calldataOf)] as const;

/** Rejects where the endpoint fails, or gives this request no answer, so that no verdict depends on that. */
export async function rehearse(
  actions: readonly ProposalAction[],
  proposal: OpenProposal | ProposalToRehearse,
  cast: Cast,
  at: SimulatingReader,
): Promise<Rehearsed> {
  const stage = new Stage(cast, at);

  try {
    return "id" in proposal
      ? await rehearseOpen(actions, proposal, cast, stage)
      : await rehearseNew(actions, proposal, cast, stage);
  } catch (error) {
    if (error instanceof NoSimulation && error.code === "REFUSED") return UNTRIED;
    // A proposer can make a proposal too large for the rehearsal.
    if (error instanceof NoSimulation && error.code === "FAILED") return UNFOLLOWED;
    throw error;
  }
}

/** The last step executes. */
async function rehearseOpen(
  actions: readonly ProposalAction[],
  proposal: OpenProposal,
  cast: Cast,
  stage: Stage,
  earlier: readonly Step[] = [],
): Promise<Rehearsed> {
  const { id, descriptionHash } = proposal;
  const { governor, kind } = cast;
  const [targets, values, calldatas] = listCalls(actions);
  const submitted = { id, targets, values, calldatas, descriptionHash };
  const execution = [kind.queue(governor, submitted), kind.execute(governor, submitted)].map(atOnce);

  const voting = await listVotingSteps(proposal, cast, stage, earlier);
  return judge(await stage.play([...earlier, ...voting, ...execution]), actions, cast);
}

/** They wait no longer than the vote lasts, because some governors let a passed proposal expire. */
async function listVotingSteps(
  { id, vote }: OpenProposal,
  cast: Cast,
  stage: Stage,
  earlier: readonly Step[],
): Promise<Step[]> {
  if (vote === null) return [];

  const { governor, kind, clock } = cast;
  const untilOpen = measureWait(clock, vote.start);
  const castVote = { wait: untilOpen, data: kind.ballots(governor, id).for.data };

  // The deciding vote itself can move the deadline.
  const { end } = (await readVotingTimes([...earlier, castVote], id, cast, stage)) ?? vote;
  return [
    castVote,
    { wait: measureWait(clock + untilOpen, end), data: governorAbi.at(governor).state(id).data },
  ];
}

/** How long it takes until a timepoint is past. */
const measureWait = (now: bigint, timepoint: bigint): bigint => (timepoint < now ? 0n : timepoint + 1n - now);

async function rehearseNew(
  actions: readonly ProposalAction[],
  { description, type }: ProposalToRehearse,
  cast: Cast,
  stage: Stage,
): Promise<Execution> {
  const { governor, kind } = cast;
  const [targets, values, calldatas] = listCalls(actions);
  const propose = atOnce(kind.propose(governor, { targets, values, calldatas, description, type }));

  const proposed = await stage.play([propose]);
  if (proposed === null || proposed.outsider !== null) return judge(proposed, actions, cast);

  const id = decodeWord(proposed.answers[0]);
  // Some governors take proposals only from listed accounts.
  if (id === null) return UNTRIED;

  const vote = await readVotingTimes([propose], id, cast, stage);
  if (vote === null) return UNFOLLOWED;

  const descriptionHash = hashOfText(description) as Hex;
  return rehearseOpen(actions, { id, descriptionHash, vote }, cast, stage, [propose]);
}

async function readVotingTimes(
  earlier: readonly Step[],
  id: bigint,
  { governor, kind }: Cast,
  stage: Stage,
): Promise<OpenProposal["vote"]> {
  const views = kind.votingTimes(governor, id);
  const played = await stage.play([...earlier, atOnce(views.start), atOnce(views.end)]);

  const start = views.start.decode(played?.answers.at(-2));
  const end = views.end.decode(played?.answers.at(-1));
  return start === null || end === null || end < start ? null : { start, end };
}

function judge(played: Played | null, actions: readonly ProposalAction[], cast: Cast): Rehearsed {
  if (played === null) return UNFOLLOWED;
  if (played.outsider !== null) return { verdict: "module", contract: played.outsider };

  // A governor without a timelock makes the calls to itself for real, so nobody records them.
  const listed = hashCalls(
    actions.filter(({ target }) => cast.timelock !== null || target !== cast.governor),
  );
  const hasExecuted = played.answers.at(-1) != null;

  if (played.queued !== ZeroHash && played.queued !== listed) return { verdict: "other" };
  if (hasExecuted)
    return played.executed === listed ? { verdict: "listed", awaited: played.awaited } : { verdict: "other" };
  if (played.queued === ZeroHash) return { ...UNFOLLOWED, isRefused: true };

  // Compound's timelock takes each call alone, so its governor could still leave one out, or change their order.
  return played.isOneBatch ? { verdict: "queued" } : UNFOLLOWED;
}

const hashCalls = (actions: readonly ProposalAction[]): string =>
  actions.reduce(
    (chain, action) =>
      solidityPackedKeccak256(
        ["bytes32", "address", "uint256", "bytes"],
        [chain, action.target, action.value, calldataOf(action)],
      ),
    ZeroHash,
  );
