import { readAllLogs, topicOf } from "../../chain/logs.ts";
import { votesAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Dao } from "./dao.ts";
import { SIDES } from "./dialects.ts";
import type { Counting } from "./dialects.ts";
import type { CastVote, CreatedProposal } from "./governors/events.ts";
import { isBefore } from "./governor-log.ts";
import type { GovernorHistory } from "./governor-log.ts";
import { askAt } from "./governors/table.ts";
import { VAULT_VOTES_CHANGED } from "./governors/venus.ts";
import type { ProposalJson } from "../snapshot.ts";
import { sum } from "../tally.ts";

/** Requests that are under way at once: many more, and endpoints begin to refuse them. */
const CHUNK = 32;

/** Maps with a function that asks an endpoint, some at a time, in order. */
export async function mapInChunks<T, R>(
  items: readonly T[],
  map: (item: T) => Promise<R>,
): Promise<readonly R[]> {
  const mapped: R[] = [];
  for (let from = 0; from < items.length; from += CHUNK)
    mapped.push(...(await Promise.all(items.slice(from, from + CHUNK).map(map))));
  return mapped;
}

/** Proposals that say how many usually vote. */
const LATE_PROPOSALS = 20;

/** The DAO before a proposal: how many proposals it executed, and how many voted on the late ones. Anybody can add others. */
export function pastOf(
  proposal: Pick<CreatedProposal, "at">,
  { proposals, votes, executed }: GovernorHistory,
): NonNullable<ProposalJson["history"]> {
  const voters = Map.groupBy(votes, ({ proposalId }) => proposalId);
  const turnouts = proposals
    .filter((one) => executed.has(one.id) && isBefore(one.at, proposal.at))
    .map((one) => new Set(voters.get(one.id)?.map(({ voter }) => voter)).size)
    .filter((turnout) => turnout > 0);
  return { proposals: turnouts.length, medianVoters: median(turnouts.slice(-LATE_PROPOSALS)) };
}

/** What the proposer did in this DAO before. How old its address is, no plain endpoint says. */
export function proposerOf(
  { proposer, at }: Pick<CreatedProposal, "proposer" | "at">,
  { proposals, votes }: GovernorHistory,
): ProposalJson["proposer"] {
  return {
    address: proposer,
    earlierProposals: proposals.filter((one) => one.proposer === proposer && isBefore(one.at, at)).length,
    earlierVotes: votes.filter((vote) => vote.voter === proposer && isBefore(vote.at, at)).length,
  };
}

function median(values: readonly number[]): number {
  const ascending = values.toSorted((a, b) => a - b);
  const middle = Math.floor(ascending.length / 2);
  const [low, high] = [ascending[middle - 1] ?? 0, ascending[middle] ?? 0];
  return ascending.length % 2 === 0 ? (low + high) / 2 : high;
}

/** When power was measured, and `freshBlocks` before; null while the vote has not begun. */
export interface Measured {
  /** "now" for a new proposal: the newest block counts, although its timepoint has not passed. */
  readonly measured: bigint | "now";
  readonly before: bigint;
  readonly fromBlock: bigint;
  readonly toBlock: bigint;
}

export async function measuredAt(
  { voteStart }: CreatedProposal,
  { times, freshBlocks }: Dao,
): Promise<Measured | null> {
  if (voteStart >= times.now) return null;
  const toBlock = await times.blockAt(voteStart);
  const fromBlock = toBlock > freshBlocks ? toBlock - freshBlocks : 0n;
  return { measured: voteStart, fromBlock, toBlock, before: await times.timepointOf(fromBlock) };
}

/** What an account could vote with at a time; null where that has not passed, or the token does not say. */
export async function readPower(
  holder: Hex,
  timepoint: Measured["measured"] | null,
  { kind, votesAt, at }: Dao,
): Promise<bigint | null> {
  return votesAt === null || timepoint === null
    ? null
    : kind.readVotes(votesAt, holder, timepoint, askAt(at));
}

const POWER_MOVED = [topicOf(votesAbi, "DelegateVotesChanged"), VAULT_VOTES_CHANGED];

/** Holders that a snapshot lists. The fresh power of any others counts only once it votes for the proposal. */
const MOST_HOLDERS = 200;

/**
 * Whoever had power when it was measured and not the same some blocks before, the largest gain first: who did not gain is
 * of no concern to the rule that asks. Null where the token does not answer for one of them.
 */
export async function readMovedPower(
  token: Hex,
  { fromBlock, toBlock, before, measured }: Measured,
  dao: Dao,
): Promise<NonNullable<ProposalJson["power"]["holders"]> | null> {
  const { reader, signal } = dao.at;
  const query = { address: token, topics: [POWER_MOVED] };
  const logs = await readAllLogs(reader, query, fromBlock + 1n, toBlock, signal);
  const holders = new Set(logs.map(({ topics }) => lowerHex(`0x${(topics[1] ?? "").slice(-40)}`)));
  const powers = await Promise.all(
    [...holders].sort().map(async (holder) => {
      const read = [readPower(holder, measured, dao), readPower(holder, before, dao)] as const;
      const [weight, weightBefore] = await Promise.all(read);
      if (weight === null || weightBefore === null) return null;
      return { holder, weight, weightBefore, gain: weight - weightBefore };
    }),
  );
  if (!powers.every((power) => power !== null)) return null;
  return powers
    .filter(({ weight }) => weight > 0n)
    .sort((a, b) => (b.gain > a.gain ? 1 : b.gain < a.gain ? -1 : 0))
    .slice(0, MOST_HOLDERS)
    .map(({ holder, weight, weightBefore }) => ({
      holder,
      weight: weight.toString(),
      weightBefore: weightBefore.toString(),
    }));
}

type VoteJson = NonNullable<ProposalJson["votes"]>[number];

/** The support that stands for a vote in three parts. */
const FRACTIONAL = 255;

/**
 * The votes by voter and side, each at its last moment. Null where a vote has a side that is not known, or a voter votes twice
 * at a governor that is not known to add the votes up.
 */
function bySide(cast: readonly CastVote[], { isFractional, hasModules }: Counting): CastVote[] | null {
  const isSplit = ({ support, fractions }: CastVote) => fractions && (isFractional || support === FRACTIONAL);
  const addsUp = isFractional || hasModules || cast.some(isSplit);
  if (!addsUp && new Set(cast.map(({ voter }) => voter)).size < cast.length) return null;
  const parts = cast.flatMap((vote) =>
    isSplit(vote)
      ? (vote.fractions ?? []).flatMap((weight, support) =>
          weight === 0n ? [] : { ...vote, weight, support },
        )
      : vote,
  );
  if (parts.some(({ support }) => support >= SIDES.length)) return null;
  return [...Map.groupBy(parts, ({ voter, support }) => `${voter} ${support}`).values()].map((own) => ({
    ...(own.at(-1) as CastVote),
    weight: sum(own.map(({ weight }) => weight)),
  }));
}

/** The votes on a proposal with what their voters held before and after; null where their meaning is not known. */
export async function readVotes(
  proposal: CreatedProposal,
  measured: Measured | null,
  dao: Dao,
): Promise<VoteJson[] | null> {
  const { history, times, block, freshBlocks, counting } = dao;
  const cast = bySide(
    history.votes.filter(({ proposalId }) => proposalId === proposal.id),
    counting,
  );
  if (cast === null) return null;
  const past = history.votes.filter((vote) => isBefore(vote.at, proposal.at));
  const earlier = Map.groupBy(past, ({ voter }) => voter);
  const moments = await mapInChunks(cast, async ({ at: { blockNumber } }) => {
    const later = blockNumber + freshBlocks;
    return {
      castAt: Number(await times.timeOf(blockNumber)),
      after: later < block.number ? await times.timepointOf(later) : null,
    };
  });
  const powerOf = async (voter: Hex, timepoint: bigint | null = null) =>
    measured === null ? null : ((await readPower(voter, timepoint, dao))?.toString() ?? null);
  return Promise.all(
    cast.map(async ({ voter, support, weight }, i) => ({
      voter,
      support: SIDES[support] ?? "abstain",
      weight: weight.toString(),
      castAt: moments[i]?.castAt ?? 0,
      weightBefore: await powerOf(voter, measured?.before),
      weightAfter: await powerOf(voter, moments[i]?.after),
      earlierVotes: earlier.get(voter)?.length ?? 0,
    })),
  );
}
