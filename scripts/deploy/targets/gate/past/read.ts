// Reads the proposals that a DAO executed last. Anybody can make a proposal, so no other takes a row or is scored.
import { readStretchesBack } from "../../../../../committee/chain/logs.ts";
import type { Dao } from "../../../../../committee/proposals/chain/dao.ts";
import { readCount } from "../../../../../committee/proposals/chain/dialects.ts";
import { readEvent } from "../../../../../committee/proposals/chain/governor-events.ts";
import type { GovernorEvent } from "../../../../../committee/proposals/chain/governors/events.ts";
import { historyOf } from "../../../../../committee/proposals/chain/governor-log.ts";
import { provePast } from "../../../../../committee/proposals/chain/past.ts";
import { titleOf } from "../../../../../committee/lib/description.ts";
import { startProgress } from "../../../../command-line/terminal.ts";
import { SIGNAL, nullIfUnread, readDaoAt } from "../dao/reader.ts";
import { readQuorumBase, readVoteDecimals } from "../../../../../committee/proposals/chain/quorums.ts";
import type { QuorumBase } from "../../../../../committee/proposals/chain/quorums.ts";
import { replayProposal } from "./replay.ts";
import type { ExecutedProposal, FoundEvents, ReplayInput } from "./replay.ts";
import { REQUEST_LIMITS, limitRequests } from "./request-limit.ts";
import type { LimitedReader, RequestLimits } from "./request-limit.ts";
import { isShortAs } from "./verdict.ts";
import type { PastProposal } from "./verdict.ts";

const MOST_PROPOSALS = 40;

export interface PastInput extends ReplayInput {
  /** No event of the governor is older. */
  readonly fromBlock: number;
}

export interface DaoPast {
  readonly firstBlock: bigint;
  readonly lastBlock: bigint;
  readonly today: QuorumBase;
  readonly decimals: number;
  readonly countsAbstentions: boolean;
  /** The last to be executed comes first. */
  readonly proposals: readonly PastProposal[];
  readonly gap: SearchGap | null;
  /** Why a search that reached its end does not prove the past whole. */
  readonly unproven?: "endpoint" | "fromBlock" | undefined;
}

interface Execution {
  readonly id: bigint;
  /** Undefined if it was made before the events that were read. */
  readonly proposal: ExecutedProposal | undefined;
}

function listExecutions(events: readonly GovernorEvent[]): readonly Execution[] {
  const created = new Map(historyOf(events).proposals.map((proposal) => [proposal.id, proposal]));
  const executions = events.flatMap(({ executed: id, at }) => {
    if (id === undefined) return [];

    const proposal = created.get(id);
    return { id, proposal: proposal && { ...proposal, executedIn: at.blockNumber } };
  });

  return executions.slice(-MOST_PROPOSALS).reverse();
}

/** What today's state tells. The turnout is that of `CancellerRules.quorumVotes`. */
async function readTurnout(
  { id, proposal }: Execution,
  dao: Dao,
  countsAbstentions: boolean,
): Promise<PastProposal> {
  const { votes } = await readCount(dao.config.governor, id, dao.at);
  const [, forVotes = 0n, abstentions = 0n] = votes ?? [];

  return {
    id,
    title: proposal === undefined ? null : titleOf(proposal.description),
    turnout: votes && forVotes + (countsAbstentions ? abstentions : 0n),
    base: proposal === undefined ? null : await readQuorumBase(dao, proposal.voteStart),
    riskClass: null,
  };
}

async function addClass(
  row: PastProposal,
  proposal: ExecutedProposal | undefined,
  input: ReplayInput & { readonly found: FoundEvents },
  mostRequests: number,
): Promise<PastProposal> {
  if (proposal === undefined) return { ...row, unread: "creation" };

  const rpc = limitRequests(input.chain.rpc, mostRequests);
  const chain = { ...input.chain, rpc };
  const replay = await replayProposal({ ...input, chain }, proposal, input.found).catch(nullIfUnread);
  if (rpc.hasRefused()) return { ...row, unread: "limit" };
  if (replay === null) return { ...row, unread: "state" };

  return { ...row, ...replay, unread: replay.riskClass === null ? "simulation" : undefined };
}

/** By the members' own rule. */
async function explainUnproven(
  dao: Dao,
  { events, fromBlock, isCutShort }: FoundEvents,
): Promise<DaoPast["unproven"]> {
  if (isCutShort) return undefined;

  const config = { ...dao.config, fromBlock };
  const { json, mayBePruned } = await provePast({ ...dao, config, history: historyOf(events) });
  if (json.isPastUnproven !== true) return undefined;

  return mayBePruned ? "endpoint" : "fromBlock";
}

async function readWithin(input: PastInput, limits: RequestLimits): Promise<DaoPast | null> {
  const { governor, countsAbstentions } = input.dao;
  const rpc = limitRequests(input.chain.rpc, limits.total);
  const chain = { chainId: input.chain.chainId, rpc };

  const firstBlock = BigInt(input.fromBlock);
  const { number: lastBlock } = await rpc.head(SIGNAL);
  const { events, gap } = await searchEvents(
    limitRequests(rpc, limits.search),
    governor,
    firstBlock,
    lastBlock,
  );

  // After the search, during which an endpoint may forget the state of a block.
  const dao = await readDaoAt(chain, input.dao);
  const today = await readQuorumBase(dao);
  const decimals = await readVoteDecimals(dao);
  if (today === null) return null;

  const found = { events, fromBlock: input.fromBlock, isCutShort: gap !== null };
  const unproven = await explainUnproven(dao, found);
  const executions = listExecutions(events);
  const proposals = await Promise.all(executions.map((one) => readTurnout(one, dao, countsAbstentions)));

  // The requests go first to the proposals whose class decides.
  const rank = (row: PastProposal): number => Number(isShortAs("Strict", row, input.terms) === false);
  const queue = [...proposals.entries()].sort(([, a], [, b]) => rank(a) - rank(b));
  const tell = startProgress(queue.length);

  for (const [done, [index, row]] of queue.entries()) {
    tell(queue.length - done, `Scored ${done} of ${queue.length} past proposals`);

    const most = Math.min(limits.proposal, limits.total - rpc.countSent());
    proposals[index] =
      unproven === "endpoint"
        ? { ...row, unread: "past" }
        : await addClass(row, executions[index]?.proposal, { ...input, chain, found }, most);
  }

  return { firstBlock, lastBlock, today, decimals, countsAbstentions, proposals, gap, unproven };
}

/** Null if not even today's state could be read. */
export const readPast = (input: PastInput, limits = REQUEST_LIMITS): Promise<DaoPast | null> =>
  readWithin(input, limits).catch(nullIfUnread);

// Reads a governor's events from the newest block backwards, so that a search that is cut short has the recent ones.

export interface SearchGap {
  /** No event before this block was read. */
  readonly before: bigint;
  readonly cause: "limit" | "endpoint";
}

export interface Search {
  /** In the order of the chain. */
  readonly events: readonly GovernorEvent[];
  readonly gap: SearchGap | null;
}

/** It does not stop at the proposals that are shown, because the scoring rules compare those with all earlier ones. */
export async function searchEvents(
  rpc: LimitedReader,
  governor: string,
  first: bigint,
  last: bigint,
): Promise<Search> {
  const stretches: (readonly GovernorEvent[])[] = [];
  let before = last + 1n;

  async function walk(): Promise<void> {
    for await (const { logs, from } of readStretchesBack(
      rpc,
      { address: governor, topics: [] },
      first,
      last,
      SIGNAL,
    )) {
      const events = logs.map(readEvent);
      stretches.unshift(events);
      before = from;

      if (events.some(({ isFirst }) => isFirst)) return;
    }
  }

  const isCutShort = (await walk().catch(nullIfUnread)) === null;
  const cause = rpc.hasRefused() ? "limit" : "endpoint";

  return { events: stretches.flat(), gap: isCutShort ? { before, cause } : null };
}
