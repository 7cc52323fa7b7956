import { formatEther, id as hashText } from "ethers";
import { VOTE_STATES } from "../../committee/page/types.ts";
import type { VoteState } from "../../committee/page/types.ts";
import type { RiskGatedGovernor } from "../../types/ethers-contracts/index.ts";

// What the panel knows of the votes. It asks the governor, since a node lists a proposal only once it has scored it.

export interface Vote {
  readonly id: bigint;
  readonly marketId: string;
  readonly title: string;
  readonly state: VoteState["state"];
  /** The last second before the vote, and its last second. */
  readonly snapshotAt: number;
  readonly closesAt: number;
  /** 0 until it is queued. */
  readonly executableAt: number;
  /** Whether its score window is open or still to come, and no score has fixed its class. */
  readonly awaitsScore: boolean;
  readonly execution: readonly [targets: string[], values: bigint[], calldatas: string[], textHash: string];
}

const isUnderWay = ({ state }: Vote): boolean => state === "pending" || state === "active";

export async function readVotes(governor: RiskGatedGovernor): Promise<readonly Vote[]> {
  const events = await governor.queryFilter(governor.filters.ProposalCreated());

  return Promise.all(
    events.map(async ({ args }): Promise<Vote> => {
      const [id, , targets, values, , calldatas, snapshotAt, , text] = args;

      return {
        id,
        marketId: await governor.proposalMarketId(id),
        title: (text.split("\n")[0] ?? "").replace(/^#+\s*/, ""),
        state: VOTE_STATES[Number(await governor.state(id))] ?? "unknown",
        snapshotAt: Number(snapshotAt),
        closesAt: Number(await governor.proposalDeadline(id)),
        executableAt: Number(await governor.proposalEta(id)),
        awaitsScore: !(await governor.proposalRisk(id)).isFinal,
        execution: [[...targets], [...values], [...calldatas], hashText(text)],
      };
    }),
  );
}

/** The earliest time from which a vote needs a round, lest it miss its score window. Infinity if none does. */
export function findNextScoring(votes: readonly Vote[]): number {
  const unscored = votes.filter((vote) => isUnderWay(vote) && vote.awaitsScore);

  return Math.min(...unscored.map(({ snapshotAt }) => snapshotAt + 1));
}

const formatVotes = (votes: bigint): string => Math.floor(Number(formatEther(votes))).toLocaleString("en");

/** A sentence if a vote is defeated although it had a majority and the governor's normal quorum; otherwise null. */
async function explainDefeatByGate(governor: RiskGatedGovernor, vote: Vote): Promise<string | null> {
  if (vote.state !== "defeated") return null;

  const { againstVotes, forVotes, abstainVotes } = await governor.proposalVotes(vote.id);
  const counted = forVotes + abstainVotes;
  const normal = await governor.quorum(vote.snapshotAt);
  if (forVotes <= againstVotes || counted < normal) return null;

  const needed = await governor.quorumRequired(vote.id);
  return `“${vote.title}” failed only because of the gate: it had ${formatVotes(counted)} votes, and needed ${formatVotes(needed)} instead of ${formatVotes(normal)}.`;
}

/** A sentence for each vote that was under way `before`, and that the gate has defeated since. */
export async function explainDefeatsByGate(
  governor: RiskGatedGovernor,
  before: readonly Vote[],
): Promise<readonly string[]> {
  const open = new Set(before.filter(isUnderWay).map(({ id }) => id));
  const votes = (await readVotes(governor)).filter(({ id }) => open.has(id));

  const sentences = await Promise.all(votes.map((vote) => explainDefeatByGate(governor, vote)));
  return sentences.filter((sentence) => sentence !== null);
}
