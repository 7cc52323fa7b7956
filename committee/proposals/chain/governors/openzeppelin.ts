// OpenZeppelin's Governor from version 4.3 on, also with Optimism's modules. It took many of its functions from Governor Bravo.
import { ZeroAddress } from "ethers";
import { governorAbi } from "../../../lib/abi.ts";
import { Abi } from "../../../lib/calls.ts";
import { bravo, bravoAbi } from "./bravo.ts";
import { CALLS, VOTE, WHEN, WHO, readCreation, readVote } from "./events.ts";
import { answersAny } from "./governor.ts";
import type { GovernorKind } from "./governor.ts";

const PROPOSE =
  "function propose(address[] targets, uint256[] values, bytes[] calldatas, string description) returns (uint256)";

const abi = new Abi([
  PROPOSE,
  "function COUNTING_MODE() view returns (string)",
  "function proposalSnapshot(uint256 id) view returns (uint256)",
]);

const MODULE = "address module, bytes data";

/** Optimism's: a proposal's type sets its quorum and its majority, and a delegate may vote in several parts. */
export const hasModules = (countingMode: string | null): boolean =>
  new URLSearchParams(countingMode ?? "").get("params") === "modules";

export const openzeppelin: GovernorKind = {
  name: "an OpenZeppelin Governor",
  recognise: (governor, ask) => answersAny([abi.at(governor).COUNTING_MODE()], ask),
  events: [
    ...bravo.events,
    [`ProposalCreated(${WHO}, ${CALLS}, ${WHEN}, uint8 type)`, readCreation],
    [`ProposalCreated(${WHO}, ${MODULE}, ${WHEN})`, readCreation],
    [`ProposalCreated(${WHO}, ${MODULE}, ${WHEN}, uint8 type)`, readCreation],
    [`VoteCastWithParams(${VOTE}, bytes params)`, readVote],
    ["VotingPeriodSet(uint256 old, uint256 now)", ({ old }) => (old === 0n ? { isFirst: true } : {})],
    ["TimelockChange(address old, address now)", ({ old }) => (old === ZeroAddress ? { isFirst: true } : {})],
  ],

  readToken: bravo.readToken,
  readVotes: bravo.readVotes,
  readTimelocks: bravo.readTimelocks,
  readDelay: bravo.readDelay,
  readTerms: bravo.readTerms,
  readCountingMode: (governor, ask) => ask(abi.at(governor).COUNTING_MODE()),
  async readQuorum(governor, { id, start }, ask) {
    const its = governorAbi.at(governor);
    const [mode, atStart, ofBravo] = await Promise.all([
      ask(abi.at(governor).COUNTING_MODE()),
      start === null ? null : ask(its.quorum(start)),
      bravo.readQuorum(governor, { id, start }, ask),
    ]);

    const own = start !== null && hasModules(mode) ? await ask(its.quorum(id)) : atStart;
    return own === null || own === 0n ? (ofBravo ?? own) : own;
  },
  readMostCalls: bravo.readMostCalls,
  async readProgress(governor, id, ask) {
    const its = governorAbi.at(governor);
    // `GovernorCompatibilityBravo` tells its votes only in Bravo's record.
    const [votes, end, eta, ofBravo] = await Promise.all([
      ask(its.proposalVotes(id)),
      ask(its.proposalDeadline(id)),
      ask(its.proposalEta(id)),
      bravo.readProgress(governor, id, ask),
    ]);

    return { votes: votes === null ? ofBravo.votes : [...votes], end, eta };
  },
  votingTimes: (governor, id) => ({
    start: abi.at(governor).proposalSnapshot(id),
    end: governorAbi.at(governor).proposalDeadline(id),
  }),

  proposeSignature: PROPOSE,
  propose: (governor, { targets, values, calldatas, description }) =>
    abi.at(governor).propose(targets, values, calldatas, description),
  ballots: bravo.ballots,
  queue: (governor, { targets, values, calldatas, descriptionHash }) =>
    governorAbi.at(governor).queue(targets, values, calldatas, descriptionHash),
  execute: (governor, { targets, values, calldatas, descriptionHash }) =>
    governorAbi.at(governor).execute(targets, values, calldatas, descriptionHash),
  etherFrom: "timelock",

  async listGateViews(governor, past, ask) {
    const its = governorAbi.at(governor);
    // With Bravo's counting the tally is in proposals(), which reverts for an unknown id. Its sibling getActions() does not.
    const countsAsBravo = await answersAny([bravoAbi.at(governor).getActions(0)], ask);

    return [
      ...(countsAsBravo ? [] : [its.proposalVotes(0)]),
      abi.at(governor).proposalSnapshot(0),
      its.proposalDeadline(0),
      its.proposalEta(0),
      its.quorum(past),
      its.token(),
      its.votingDelay(),
      its.votingPeriod(),
    ];
  },
};
