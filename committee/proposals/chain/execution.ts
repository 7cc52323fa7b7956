// Whether a governor executes the calls that a proposal lists.
import { NoSimulation } from "../simulation/run.ts";
import { id as hashOfText } from "ethers";
import { NOBODY } from "../../chain/logs.ts";
import { readMany, readOptionalView } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import { rehearse } from "../simulation/governor/rehearse.ts";
import type { ProposalToRehearse, OpenProposal, Rehearsed } from "../simulation/governor/rehearse.ts";
import type { Cast } from "../simulation/governor/stage.ts";
import type { Execution, ProposalAction } from "../snapshot.ts";
import type { Dao } from "./dao.ts";
import { tokenAbi } from "../../lib/token.ts";
import { dialectAbi } from "./dialects.ts";
import type { CreatedProposal } from "./governors/events.ts";
import { findType } from "./governors/governor.ts";
import { compareWithTimelock } from "./queued.ts";
import { STATE, isOver, readStates } from "./under-way.ts";

/** Above every fixed quorum, and within the 96 bits that many governors count votes in. */
const LEAST_WEIGHT = 2n ** 95n;

/** What a token says of itself, whoever holds it. */
const PLAIN_VIEWS: readonly Hex[] = ["decimals()", "name()", "symbol()", "CLOCK_MODE()"].map(
  (signature) => hashOfText(signature).slice(0, 10) as Hex,
);

const toExecution = ({ verdict, contract }: Rehearsed): Execution => ({
  verdict,
  ...(contract && { contract }),
});

/** Null where the rehearsal gets no answer. As after such a simulation, the score then fixes no class. */
export const unlessUnanswered = (rehearsal: Promise<Execution>): Promise<Execution | null> =>
  rehearsal.catch((error: unknown) => {
    if (error instanceof NoSimulation) return null;
    throw error;
  });

/** A proposal that has ended is rehearsed as a new one, whose text must differ. */
export async function readExecution(
  actions: readonly ProposalAction[],
  { id, description, descriptionHash, voteStart, voteEnd, type = 0n }: CreatedProposal,
  dao: Dao,
): Promise<Execution> {
  const [state] = await readStates([id], dao);
  if (isOver(state))
    return toExecution(await follow(actions, { description: `${description}\n`, type }, dao));

  const hasPassed = state === STATE.succeeded || state === STATE.queued;
  const vote = hasPassed ? null : { start: voteStart, end: voteEnd < voteStart ? voteStart : voteEnd };
  const rehearsed = await follow(actions, { id, descriptionHash, vote }, dao);

  return toExecution(
    state === STATE.queued ? await compareWithTimelock(rehearsed, actions, descriptionHash, dao) : rehearsed,
  );
}

/** The same for calls that nobody has proposed yet. */
export const foreseeExecution = (
  actions: readonly ProposalAction[],
  description: string,
  dao: Dao,
): Promise<Execution> =>
  follow(actions, { description: `${description}\n`, type: findType(dao.timelock, dao.timelocks) }, dao).then(
    toExecution,
  );

async function follow(
  actions: readonly ProposalAction[],
  proposal: OpenProposal | ProposalToRehearse,
  { config: { governor }, kind, timelock, votesAt, token, times, at }: Dao,
): Promise<Rehearsed> {
  // Agora's governor names its hooks, so this is known on an endpoint without state overrides too.
  const hooks = await readOptionalView(dialectAbi.at(governor).hooks(), at);
  if (hooks !== null && hooks !== NOBODY) return { verdict: "module", contract: hooks };

  const supply = (token && (await readOptionalView(tokenAbi.at(token).totalSupply(), at))) ?? 0n;
  const weight = supply < LEAST_WEIGHT ? LEAST_WEIGHT : supply;
  const targets = [...new Set(actions.map(({ target }) => target))];
  const tokenViews = votesAt === null ? [] : await readTokenViews(votesAt, at);

  return rehearse(
    actions,
    proposal,
    { governor, kind, timelock, votes: votesAt, tokenViews, targets, clock: times.now, weight },
    at,
  );
}

async function readTokenViews(target: Hex, at: Dao["at"]): Promise<Cast["tokenViews"]> {
  const answers = await readMany(
    PLAIN_VIEWS.map((data) => ({ target, data })),
    at,
  );

  return PLAIN_VIEWS.map((selector, i) => ({ selector, answer: answers[i] ?? "0x" }));
}
