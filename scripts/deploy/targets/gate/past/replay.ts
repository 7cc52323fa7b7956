// Scores a past proposal with the nodes' own code, on the state of the round that would have fixed its class.
import type { Block } from "../../../../../committee/chain/chain-reader.ts";
import { findSnapshotBlock, pastBlock } from "../../../../../committee/chain/rounds.ts";
import { readDemands } from "../../../../../committee/proposals/chain/canceller.ts";
import { createTimepoints } from "../../../../../committee/proposals/chain/clock.ts";
import type {
  CreatedProposal,
  GovernorEvent,
} from "../../../../../committee/proposals/chain/governors/events.ts";
import { historyOf } from "../../../../../committee/proposals/chain/governor-log.ts";
import { createSimulator } from "../../../../../committee/proposals/chain/simulate.ts";
import { takeProposalSnapshot } from "../../../../../committee/proposals/chain/snapshot.ts";
import { classOf, scoreProposal } from "../../../../../committee/proposals/score.ts";
import type { CancellerTerms } from "../../../schemas/canceller.ts";
import { SIGNAL, hasCodeAt, readDaoAt } from "../dao/reader.ts";
import type { DaoSource, SearchedPast } from "../dao/reader.ts";
import type { ExistingDao } from "../dao/check-governor.ts";
import { readQuorumBase } from "../../../../../committee/proposals/chain/quorums.ts";
import type { QuorumBase, RiskClass } from "../../../../../committee/proposals/chain/quorums.ts";

export interface ReplayInput {
  readonly chain: DaoSource;
  readonly dao: Pick<ExistingDao, "governor" | "name" | "unit" | "countsAbstentions" | "pools">;
  readonly terms: CancellerTerms;
  readonly roundLength: number;
}

export interface ExecutedProposal extends CreatedProposal {
  readonly executedIn: bigint;
}

export interface FoundEvents extends Omit<SearchedPast, "history"> {
  readonly events: readonly GovernorEvent[];
}

export interface Replay {
  /** Null where the calls could not be simulated, or a node would have fixed no class from what was read. */
  readonly riskClass: RiskClass | null;
  /** As it was at the time. Some governors give today's quorum for past votes too. */
  readonly base: QuorumBase | null;
}

/** The first block of the first round after the vote opened. On a test chain, the score window may close before that. */
async function findScoredBlock(
  { chain: { rpc }, dao, terms, roundLength }: ReplayInput,
  { voteStart, executedIn }: ExecutedProposal,
): Promise<Block> {
  const executed = await pastBlock(rpc, executedIn, SIGNAL);
  const times = createTimepoints(executed, dao.unit === "seconds", { reader: rpc, signal: SIGNAL });

  const snapshotAt = Number(await times.momentOf(voteStart));
  const closesAt = Number(await times.momentOf(voteStart + BigInt(terms.settings.scoreWindow)));
  const roundStart = (Math.floor(snapshotAt / roundLength) + 1) * roundLength;

  return findSnapshotBlock(rpc, executed, BigInt(Math.min(roundStart, closesAt)), SIGNAL);
}

/** Hardhat shows no state in blocks that it mined in bulk. The block of the last vote until then stands in, or of the first. */
async function findReadableBlock(
  input: ReplayInput,
  proposal: ExecutedProposal,
  events: readonly GovernorEvent[],
): Promise<Block | null> {
  const { rpc } = input.chain;
  const scored = await findScoredBlock(input, proposal);
  if (await hasCodeAt(rpc, input.dao.governor, scored)) return scored;

  const votes = events.filter(({ vote }) => vote?.proposalId === proposal.id);
  const nearest = votes.findLast(({ at }) => at.blockNumber <= scored.number) ?? votes[0];
  if (nearest === undefined) return null;

  const block = await pastBlock(rpc, nearest.at.blockNumber, SIGNAL);
  return (await hasCodeAt(rpc, input.dao.governor, block)) ? block : null;
}

/** Where the endpoint lacks the state of that time, it resolves with null or rejects. */
export async function replayProposal(
  input: ReplayInput,
  proposal: ExecutedProposal,
  { events, ...search }: FoundEvents,
): Promise<Replay | null> {
  const block = await findReadableBlock(input, proposal, events);
  if (block === null) return null;

  const history = historyOf(events.filter(({ at }) => at.blockNumber <= block.number));
  const dao = await readDaoAt(input.chain, input.dao, block, { ...search, history });
  const base = await readQuorumBase(dao, proposal.voteStart);

  // Only a DAO that had a gate can have voted on exempt calls, such as that gate's retirement.
  const gated = { governor: dao.config.governor, cancellers: dao.cancellers };
  const [strictest] = await readDemands(gated, proposal, dao.at);
  if (strictest?.isExempt === true) return { riskClass: "Low", base };

  // A simulator keeps the code that it has read, which an earlier block may not have.
  const simulate = createSimulator({ warn: () => undefined });
  const { snapshot, degraded } = await takeProposalSnapshot(proposal, dao, simulate);
  if (degraded || snapshot.simulation === null) return { riskClass: null, base };

  const { elevatedFrom: elevatedFromBps, strictFrom: strictFromBps } = input.terms.settings;
  return { riskClass: classOf(scoreProposal(snapshot).scoreBps, { elevatedFromBps, strictFromBps }), base };
}
