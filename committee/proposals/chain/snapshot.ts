import { id as hashOfText } from "ethers";
import { votesAbi } from "../../lib/abi.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { View } from "../../lib/calls.ts";
import { titleOf } from "../../lib/description.ts";
import { merkleLeaf } from "../../lib/merkle.ts";
import { readOptionalView } from "../../chain/views.ts";
import { GovernanceError, daoFor } from "./dao.ts";
import type { Dao } from "./dao.ts";
import { isBeyondSearch } from "./governor-log.ts";
import type { CreatedProposal } from "./governors/events.ts";
import { askAt } from "./governors/table.ts";
import { readExecution, unlessUnanswered } from "./execution.ts";
import { provePast } from "./past.ts";
import { actionsOf, readPayload } from "./payload.ts";
import type { PayloadJson, Tools } from "./payload.ts";
import { RULES_VERSION } from "../rules-hash.ts";
import { parseSnapshot } from "../snapshot.ts";
import type { ProposalJson } from "../snapshot.ts";
import type { Simulator } from "./simulate.ts";
import { measuredAt, pastOf, proposerOf, readMovedPower, readVotes } from "./votes.ts";
import type { Measured } from "./votes.ts";

/**
 * Everything about a proposal that a plain JSON-RPC endpoint tells, at one block: two members with the same configuration
 * get the same text. What it does not tell is null, and the rules that need it abstain.
 */
export async function takeProposalSnapshot(
  proposal: CreatedProposal,
  whole: Dao,
  simulate: Simulator,
  tools: Omit<Tools, "simulate"> = {},
) {
  const dao = await daoFor(proposal, whole);
  const [facts, calls] = await Promise.all([
    readFacts(proposal, dao),
    readCalls(proposal, dao, { ...tools, simulate }),
  ]);

  return sealSnapshot(facts, calls);
}

/** One half of a snapshot, and whether something in it could not be read. */
interface Half<Json> {
  readonly json: Json;
  readonly degraded: boolean;
}

export type Facts = Half<Omit<ProposalJson, "actions">>;
export type CallFacts = Half<PayloadJson & Pick<ProposalJson, "description" | "execution" | "unreadable">>;
export type TakenSnapshot = ReturnType<typeof sealSnapshot>;

/** The vote and the DAO around a proposal. Nothing of its calls is looked at. */
export async function readFacts(proposal: CreatedProposal, dao: Dao): Promise<Facts> {
  const { config, history } = dao;
  const measured = await measuredAt(proposal, dao);
  const hasVoters = !isBeyondSearch(proposal, history);
  const [past, timing, power, votes] = await Promise.all([
    provePast(dao),
    readTiming(proposal, dao),
    readPower(proposal, measured, dao, hasVoters),
    hasVoters ? readVotes(proposal, measured, dao) : null,
  ]);
  await assertTally(proposal, votes, dao);

  const json = {
    dao: config.name,
    id: proposal.id.toString(),
    rulesVersion: RULES_VERSION,
    chainId: dao.chainId,
    ...past.json,
    observedAt: Number(dao.block.timestamp),
    title: titleOf(proposal.description),
    ...(proposal.module && { module: proposal.module }),
    timing,
    power,
    votes,
    treasury: dao.treasury && [...dao.treasury],
    proposer: proposerOf(proposal, history),
    history: pastOf(proposal, history),
  };
  const lacksPower = power.totalSupply === null || (measured !== null && power.holders === null);

  return { json, degraded: votes === null || lacksPower || past.mayBePruned };
}

/** Decodes and simulates what the proposer has written. Of the DAO's history it needs only the executed proposals. */
export async function readCalls(proposal: CreatedProposal, dao: Dao, tools: Tools): Promise<CallFacts> {
  const actions = actionsOf(proposal);
  const payload = await readPayload(actions, proposal, dao, tools);

  const hasFailed = tools.simulate.hasFailed({ governor: dao.config.governor, proposalId: proposal.id });
  // A failed simulation has already cost the endpoint enough, and makes the score fix no class.
  const execution =
    actions === null || hasFailed ? null : await unlessUnanswered(readExecution(actions, proposal, dao));
  const lacksOverrides = execution?.verdict === "untried" && payload.simulation === null;
  const isTooLarge = actions === null && proposal.module === undefined;

  return {
    json: {
      description: proposal.description,
      ...payload,
      ...(execution && { execution }),
      ...(isTooLarge && { unreadable: "size" as const }),
    },
    degraded: execution === null || lacksOverrides,
  };
}

export function sealSnapshot(facts: Facts, calls: CallFacts) {
  const json: ProposalJson = { ...facts.json, ...calls.json };
  const text = JSON.stringify(json);

  return {
    snapshot: parseSnapshot(json),
    /** As it is kept, and the root that a member signs. */
    json: text,
    root: merkleLeaf(["bytes32"], [hashOfText(text)]),
    /** Whether what a proposal does, or who stands behind it, could not be read: such a score fixes no class. */
    degraded: facts.degraded || calls.degraded,
  };
}

async function readTiming(
  { id, voteStart, voteEnd, at: { blockNumber } }: CreatedProposal,
  { config: { governor }, kind, times, minDelay, at }: Dao,
): Promise<ProposalJson["timing"]> {
  // A late quorum moves the end that the event named.
  const { end: deadline } = await kind.readProgress(governor, id, askAt(at));
  const createdAt = Number(await times.timeOf(blockNumber));
  // The times of a parent chain's blocks are estimates, and may be a little early.
  const start = Math.max(createdAt, Number(await times.momentOf(voteStart)));
  const end = Math.max(start + 1, Number(await times.momentOf(deadline ?? voteEnd)));
  return {
    createdAt,
    voteStart: start,
    voteEnd: end,
    earliestExecution: minDelay === null ? null : end + Number(minDelay),
  };
}

export async function readPower(
  { id, voteStart }: Pick<CreatedProposal, "id" | "voteStart">,
  measured: Measured | null,
  dao: Dao,
  readsHolders = true,
): Promise<ProposalJson["power"]> {
  const { config, times, token, votesAt, kind, freshBlocks, at } = dao;
  const ask = async (view: View<bigint>) => (await readOptionalView(view, at))?.toString() ?? null;
  const settled = voteStart < times.now ? voteStart : times.now - 1n;
  const isMeasured = votesAt !== null && measured !== null;
  const readQuorum = (start: bigint | null) => kind.readQuorum(config.governor, { id, start }, askAt(at));
  const quorum = await readQuorum(isMeasured ? voteStart : null);
  const expected = quorum === null && !isMeasured ? await readQuorum(settled) : null;
  return {
    token,
    totalSupply:
      token &&
      ((await ask(votesAbi.at(token).getPastTotalSupply(settled))) ??
        (await ask(tokenAbi.at(token).totalSupply()))),
    // A governor whose `quorum` takes something else than a time answers 0.
    quorum: quorum === null || quorum === 0n ? null : quorum.toString(),
    ...(expected ? { expectedQuorum: expected.toString() } : {}),
    freshBlocks: Number(freshBlocks),
    holders: isMeasured && readsHolders ? await readMovedPower(votesAt, measured, dao) : null,
  };
}

/** Refuses votes that do not add up to what the governor counted at the block: the endpoint kept some to itself. */
async function assertTally(
  { id }: CreatedProposal,
  votes: ProposalJson["votes"],
  { config: { governor }, kind, at }: Dao,
): Promise<void> {
  const { votes: tally } = await kind.readProgress(governor, id, askAt(at));
  if (votes === null || tally === null) return;
  const sum = (support: string) =>
    votes.reduce((total, vote) => (vote.support === support ? total + BigInt(vote.weight) : total), 0n);
  const read = ["against", "for", "abstain"].map(sum);
  if (tally.every((weight, i) => weight === read[i])) return;
  throw new GovernanceError(
    "LOGS_INCOMPLETE",
    `The votes that were read on proposal ${id} are not those that the governor counted: the endpoint's logs lag or lack old blocks, or the governor counts in a way that Breakwater does not know.`,
    { id, read, tally },
  );
}
