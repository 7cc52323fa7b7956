import { withTimeout } from "../lib/signals.ts";
import type { Dao } from "../proposals/chain/dao.ts";
import type { CreatedProposal } from "../proposals/chain/governors/events.ts";
import type { ProposalJson } from "../proposals/snapshot.ts";
import { readPower } from "../proposals/chain/snapshot.ts";
import { pastOf, proposerOf } from "../proposals/chain/votes.ts";
import { findType } from "../proposals/chain/governors/governor.ts";
import { askAt } from "../proposals/chain/governors/table.ts";

type Place = Pick<CreatedProposal, "id" | "proposer" | "at">;

/** What the nodes will read about a proposal beside its calls, as far as it can be known before it is proposed. */
export interface Foreseen {
  readonly known: Partial<ProposalJson>;
  /** What may still change its class, a sentence each. */
  readonly notKnownYet: readonly string[];
  /** Whether the endpoint has withheld the logs of voting power. */
  readonly lacksLogs?: boolean;
}

interface Circumstances {
  readonly isGovernor: boolean;
  readonly hasProposer: boolean;
  readonly patienceMs?: number | undefined;
}

const NOT_KNOWN = {
  votes:
    "Who votes. The nodes fix the class in their first round after voting opens, and newly acquired votes that are cast by then count.",
  power: "Voting power that changes hands before voting opens. It was judged as it stands now.",
  unreadPower:
    "Whether voting power has changed hands lately: the token does not tell, or the endpoint did not give its logs.",
  timing: "How soon it can take effect: the governor or its timelock does not tell.",
  proposer: "Whether its proposer is new to the DAO: no proposer was named.",
  settings: "The nodes' own settings, such as the contracts that their operators list as verified.",
};

export async function foreseeVote(
  place: Place,
  dao: Dao,
  { isGovernor, hasProposer, patienceMs }: Circumstances,
): Promise<Foreseen> {
  const { config, history, times, at } = dao;
  if (!isGovernor)
    return {
      known: { power: await readPower({ id: place.id, voteStart: times.now }, null, dao) },
      notKnownYet: [],
    };

  const byType = await dao.kind.readTerms(config.governor, askAt(at));
  const terms = byType[Number(findType(dao.timelock, dao.timelocks))];
  const timing = terms === undefined ? null : await foreseeTiming(terms.votingDelay, terms.votingPeriod, dao);
  const { power, lacksLogs } = await foreseePower(place, terms?.votingDelay ?? 0n, dao, patienceMs);

  return {
    lacksLogs,
    known: {
      power,
      history: pastOf(place, history),
      ...(timing && { timing }),
      ...(hasProposer && { proposer: proposerOf(place, history) }),
    },
    notKnownYet: [
      NOT_KNOWN.votes,
      power.holders === null ? NOT_KNOWN.unreadPower : NOT_KNOWN.power,
      ...(timing?.earliestExecution == null ? [NOT_KNOWN.timing] : []),
      ...(hasProposer ? [] : [NOT_KNOWN.proposer]),
      NOT_KNOWN.settings,
    ],
  };
}

/** The times of a proposal that is made now. Delay and period are in the governor's clock. */
async function foreseeTiming(
  delay: bigint,
  period: bigint,
  { block, times, minDelay }: Dao,
): Promise<ProposalJson["timing"]> {
  const createdAt = Number(block.timestamp);
  const voteStart = Math.max(createdAt, Number(await times.momentOf(times.now + delay)));
  const voteEnd = Math.max(voteStart + 1, Number(await times.momentOf(times.now + delay + period)));

  return {
    createdAt,
    voteStart,
    voteEnd,
    earliestExecution: minDelay === null ? null : voteEnd + Number(minDelay),
  };
}

/**
 * Voting power as the nodes will judge it, if none changes hands from now on. Where the governor counts blocks, those of its
 * delay will have aged the power. Where it counts seconds, no block need come meanwhile, as on a local chain.
 */
async function foreseePower(
  { id }: Place,
  delay: bigint,
  dao: Dao,
  patienceMs?: number,
): Promise<{ readonly power: ProposalJson["power"]; readonly lacksLogs: boolean }> {
  const { block, times, freshBlocks } = dao;
  const ageing = times.now === block.number ? delay : 0n;
  const toBlock = block.number;
  const fromBlock = BigInt(Math.max(0, Math.min(Number(toBlock), Number(toBlock + ageing - freshBlocks))));

  // Only a timepoint that has passed can be asked about.
  const settled = times.now - 1n;
  const earlier = await times.timepointOf(fromBlock);
  const before = earlier < settled ? earlier : settled;

  const read = (signal: AbortSignal, readsHolders = true): Promise<ProposalJson["power"]> =>
    readPower(
      { id, voteStart: settled },
      { measured: "now", before, fromBlock, toBlock },
      { ...dao, at: { ...dao.at, signal } },
      readsHolders,
    );

  const { signal } = dao.at;
  try {
    const power = await (patienceMs === undefined ? read(signal) : withTimeout(patienceMs, signal, read));
    return { power, lacksLogs: false };
  } catch {
    return { power: await read(signal, false), lacksLogs: true };
  }
}
