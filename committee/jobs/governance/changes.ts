// A few requests that tell a pausing watch whether it has to review the proposals again.
import type { Block } from "../../chain/chain-reader.ts";
import { LogCursor } from "../../chain/log-cursor.ts";
import { readAllLogs } from "../../chain/logs.ts";
import { readOptionalViews } from "../../chain/views.ts";
import { cancellerAbi } from "../../lib/abi.ts";
import { toJson } from "../../lib/json.ts";
import type { Review } from "../../page/review.ts";
import { readRisk } from "../../proposals/chain/canceller.ts";
import type { Dao } from "../../proposals/chain/dao.ts";
import { dialectAbi } from "../../proposals/chain/dialects.ts";
import { askAt } from "../../proposals/chain/governors/table.ts";
import { readEvent } from "../../proposals/chain/governor-events.ts";
import { readStates } from "../../proposals/chain/under-way.ts";
import { hasEnded, isSoonExecutable } from "./news.ts";
import { identify } from "./reviews.ts";

/** A side's count has moved if it has grown by this share of itself and the quorum together. */
const COUNT_STEP = 0.1;
const NEAR_SECONDS = 900;

/** Whether a vote is about to close or a proposal to become executable, or that has just happened. */
export const isNearDeadline = (vote: Review, { timestamp }: Block): boolean =>
  !hasEnded(vote) &&
  [vote.closesAt, vote.executableAt ?? Infinity].some(
    (time) => Math.abs(time - Number(timestamp)) <= NEAR_SECONDS,
  );

/** Resolves with a check of whether a later block has more to say than these reviews. */
export async function createChangeCheck(
  dao: Dao,
  votes: readonly Review[],
): Promise<(block: Block) => Promise<boolean>> {
  const before = await readSummary(dao, votes);

  return async (block) => {
    const later = { ...dao, block, at: { ...dao.at, blockHash: block.hash } };

    return (await hasNewEvents(dao, block)) || (await readSummary(later, votes)) !== before;
  };
}

/** It searches all blocks since the reviews each time, because an endpoint may have left an event out. */
async function hasNewEvents({ config, history, block, at }: Dao, head: Block): Promise<boolean> {
  const from = LogCursor.after(block.number, BigInt(config.fromBlock)).next;
  const logs = await readAllLogs(
    at.reader,
    { address: config.governor, topics: [] },
    from,
    head.number,
    at.signal,
  );
  const known = new Set(history.proposals.map(identify));

  return logs.map(readEvent).some(({ proposal, unknown, isEdit }) => {
    if (proposal !== undefined) return !known.has(identify(proposal));
    return isEdit === true || (unknown !== undefined && !history.unknown.includes(unknown));
  });
}

async function readSummary(dao: Dao, votes: readonly Review[]): Promise<string> {
  const { config, cancellers, at } = dao;
  const gates = cancellers.map(({ address }) => cancellerAbi.at(address).isActive());

  const summary = await Promise.all([
    readOptionalViews([dialectAbi.at(config.governor).proposalCount(), ...gates], at),
    readStates(
      votes.map(({ id }) => BigInt(id)),
      dao,
    ),
    ...votes.filter((vote) => !hasEnded(vote)).map((vote) => summarizeVote(vote, dao)),
  ]);
  return toJson(summary);
}

async function summarizeVote(vote: Review, dao: Dao): Promise<unknown> {
  const { config, cancellers, history, block, at } = dao;
  const { governor } = config;
  const calls = history.proposals.findLast(({ id }) => id === BigInt(vote.id));

  const [{ votes }, risk] = await Promise.all([
    dao.kind.readProgress(governor, BigInt(vote.id), askAt(at)),
    calls && readRisk({ governor, cancellers }, calls, at),
  ]);
  return [
    votes && summarizeCount(votes, vote.tally),
    risk && [risk.class, risk.isFinal, risk.quorumRequired],
    isSoonExecutable(vote, Number(block.timestamp)),
  ];
}

/** Anybody can cast dust in every block, so a small vote shows here only if it decides something. */
export function summarizeCount(
  votes: readonly bigint[],
  tally: Pick<Review["tally"], "needed" | "neededWithoutGate">,
): unknown {
  const [against = 0n, inFavour = 0n, abstain = 0n] = votes;
  const quorum = BigInt(tally.neededWithoutGate ?? 0);
  const raised = BigInt(tally.needed ?? 0);
  const turnouts = [inFavour, inFavour + abstain, inFavour + against, inFavour + abstain + against];

  return {
    steps: votes.map((count) =>
      Math.floor(Math.log1p(Number(count) / Number(quorum || 1n)) / Math.log1p(COUNT_STEP)),
    ),
    quorums: turnouts.map((turnout) => [turnout >= quorum, turnout >= raised]),
    isAhead: inFavour + abstain + against >= quorum && inFavour > against,
  };
}
