// Compound's former Governor Bravo, which Uniswap and many others run. A variant spreads `bravo`, and replaces what differs.
import { governorAbi, timelockAbi, votesAbi } from "../../../lib/abi.ts";
import { Abi, mapView } from "../../../lib/calls.ts";
import type { View } from "../../../lib/calls.ts";
import { CALLS, VOTE, WHEN, WHO, readCreation, readVote } from "./events.ts";
import { answersAny, findAddress, findToken } from "./governor.ts";
import type { GovernorKind } from "./governor.ts";

const PROPOSE =
  "function propose(address[] targets, uint256[] values, string[] signatures, bytes[] calldatas, string description) returns (uint256)";

/** Of the governor, its timelock and its token. */
export const bravoAbi = new Abi([
  PROPOSE,
  "function comp() view returns (address)",
  "function uni() view returns (address)",
  "function quorumVotes() view returns (uint256)",
  "function proposalCount() view returns (uint256)",
  "function proposalThreshold() view returns (uint256)",
  "function proposalMaxOperations() view returns (uint256)",
  "function proposals(uint256 id) view returns (uint256, address, uint256 eta, uint256 start, uint256 end, uint256 forVotes, uint256 againstVotes, uint256 abstainVotes, bool, bool)",
  "function getActions(uint256 id) view returns (address[] targets, uint256[] values, string[] signatures, bytes[] calldatas)",
  "function castVote(uint256 id, uint8 support)",
  "function queue(uint256 id)",
  "function execute(uint256 id) payable",
  "function delay() view returns (uint256)",
  "function getCurrentVotes(address account) view returns (uint96)",
  "function getPriorVotes(address account, uint256 blockNumber) view returns (uint96)",
  "function totalSupply() view returns (uint256)",
]);

/** The words with which the shorter record of Governor Alpha begins too. */
const recordHeadAbi = new Abi([
  "function proposals(uint256 id) view returns (uint256, address, uint256, uint256 start, uint256 end)",
]);

export interface ProposalRecord {
  readonly eta: bigint;
  readonly start: bigint;
  readonly end: bigint;
  readonly forVotes: bigint;
  readonly againstVotes: bigint;
  readonly abstainVotes?: bigint;
}

const toVotingTimes = (
  record: View<Pick<ProposalRecord, "start" | "end">>,
): ReturnType<GovernorKind["votingTimes"]> => ({
  start: mapView(record, ({ start }) => start),
  end: mapView(record, ({ end }) => end),
});

/**
 * All that is read from a governor's record of a proposal.
 *
 * @example
 * const variant = { ...bravo, ...fromRecord((governor, id) => variantAbi.at(governor).proposals(id)) };
 */
export function fromRecord(
  recordOf: (governor: string, id: bigint) => View<ProposalRecord>,
): Pick<GovernorKind, "readProgress" | "votingTimes"> {
  return {
    async readProgress(governor, id, ask) {
      const record = await ask(recordOf(governor, id));
      if (record === null) return { votes: null, end: null, eta: null };

      const { againstVotes, forVotes, abstainVotes = 0n, end, eta } = record;
      return { votes: [againstVotes, forVotes, abstainVotes], end, eta };
    },
    votingTimes: (governor, id) => toVotingTimes(recordOf(governor, id)),
  };
}

export const bravo: GovernorKind = {
  name: "a Governor Bravo",
  recognise: (governor, ask) =>
    answersAny([bravoAbi.at(governor).quorumVotes(), bravoAbi.at(governor).proposalMaxOperations()], ask),
  events: [
    [`ProposalCreated(${WHO}, ${CALLS}, ${WHEN})`, readCreation],
    [`VoteCast(${VOTE})`, readVote],
    ["ProposalExecuted(uint256 id)", ({ id }) => ({ executed: id as bigint })],
    ["ProposalCanceled(uint256 id)", () => ({})],
  ],

  readToken: (governor, ask) =>
    findToken(
      [governorAbi.at(governor).token(), bravoAbi.at(governor).comp(), bravoAbi.at(governor).uni()],
      ask,
    ),
  async readVotes(votesAt, account, timepoint, ask) {
    const [standard, ofCompound] = [votesAbi.at(votesAt), bravoAbi.at(votesAt)];
    if (timepoint === "now")
      return (await ask(standard.getVotes(account))) ?? ask(ofCompound.getCurrentVotes(account));

    return (
      (await ask(standard.getPastVotes(account, timepoint))) ??
      ask(ofCompound.getPriorVotes(account, timepoint))
    );
  },
  readDelay: async (timelock, ask) =>
    (await ask(timelockAbi.at(timelock).getMinDelay())) ?? ask(bravoAbi.at(timelock).delay()),
  readTimelocks: async (governor, ask) => [await findAddress([governorAbi.at(governor).timelock()], ask)],
  async readTerms(governor, ask) {
    const [votingDelay, votingPeriod, threshold] = await Promise.all([
      ask(governorAbi.at(governor).votingDelay()),
      ask(governorAbi.at(governor).votingPeriod()),
      ask(bravoAbi.at(governor).proposalThreshold()),
    ]);

    return votingDelay === null || votingPeriod === null ? [] : [{ votingDelay, votingPeriod, threshold }];
  },
  readCountingMode: () => Promise.resolve("support=bravo&quorum=bravo"),
  readQuorum: (governor, _, ask) => ask(bravoAbi.at(governor).quorumVotes()),
  readMostCalls: (governor, ask) => ask(bravoAbi.at(governor).proposalMaxOperations()),
  readProgress: fromRecord((governor, id) => bravoAbi.at(governor).proposals(id)).readProgress,
  votingTimes: (governor, id) => toVotingTimes(recordHeadAbi.at(governor).proposals(id)),

  proposeSignature: PROPOSE,
  propose(governor, { targets, values, calldatas, description }) {
    const signatures = targets.map(() => "");

    return bravoAbi.at(governor).propose(targets, values, signatures, calldatas, description);
  },
  ballots: (governor, id) => ({
    against: bravoAbi.at(governor).castVote(id, 0),
    for: bravoAbi.at(governor).castVote(id, 1),
    abstain: bravoAbi.at(governor).castVote(id, 2),
  }),
  queue: (governor, { id }) => bravoAbi.at(governor).queue(id),
  execute: (governor, { id }) => bravoAbi.at(governor).execute(id),
  etherFrom: "sender",
  numbering: {
    count: (governor) => bravoAbi.at(governor).proposalCount(),
    calls: (governor, id) => bravoAbi.at(governor).getActions(id),
  },
};
