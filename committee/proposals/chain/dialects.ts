import { governorAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readMany, readOptionalViews, wordsOf } from "../../chain/views.ts";
import type { GovernorHistory } from "./governor-log.ts";

/** What Governor Bravo, Compound's timelock and their tokens answer in the place of OpenZeppelin's functions. */
export const bravoAbi = new Abi([
  "function comp() view returns (address)",
  "function uni() view returns (address)",
  "function quorumVotes() view returns (uint256)",
  "function proposals(uint256 id) view returns (uint256, address, uint256 eta, uint256, uint256, uint256 forVotes, uint256 againstVotes, uint256 abstainVotes, bool, bool)",
  "function queue(uint256 id)",
  "function execute(uint256 id) payable",
  "function propose(address[] targets, uint256[] values, string[] signatures, bytes[] calldatas, string description) returns (uint256)",
  "function delay() view returns (uint256)",
  "function getCurrentVotes(address account) view returns (uint96)",
  "function getPriorVotes(address account, uint256 blockNumber) view returns (uint96)",
  "function totalSupply() view returns (uint256)",
]);

/** What only some governors have: OpenZeppelin's extensions, Venus's vault and timelocks, Nouns' period of edits, Agora's hooks. */
export const dialectAbi = new Abi([
  "function COUNTING_MODE() view returns (string)",
  "function clock() view returns (uint48)",
  "function proposalCount() view returns (uint256)",
  "function proposalDetailsAt(uint256 index) view returns (uint256 id)",
  "function xvsVault() view returns (address)",
  "function xvsAddress() view returns (address)",
  "function proposalTimelocks(uint256 proposalType) view returns (address)",
  "function proposalUpdatablePeriodInBlocks() view returns (uint256)",
  "function hooks() view returns (address)",
]);

export interface Count {
  /** Against, for and abstaining; null where the governor does not say. */
  readonly votes: readonly bigint[] | null;
  /** Null where the governor is no Bravo. Zero until the proposal is queued. */
  readonly bravoEta: bigint | null;
}

/** The votes that a governor of either kind has counted. */
export async function readCount(governor: Hex, proposal: bigint | string, at: PinnedReader): Promise<Count> {
  const id = BigInt(proposal);
  const views = [governorAbi.at(governor).proposalVotes(id), bravoAbi.at(governor).proposals(id)] as const;
  const [own, bravo] = await readOptionalViews(views, at);
  if (own !== null || bravo === null) return { votes: own && [...own], bravoEta: null };
  return { votes: [bravo.againstVotes, bravo.forVotes, bravo.abstainVotes], bravoEta: bravo.eta };
}

export const SIDES = ["against", "for", "abstain"] as const;

/** How a governor counts. */
export interface Counting {
  /** The votes that count towards the quorum; null where the governor does not say. */
  readonly quorumOf: readonly (typeof SIDES)[number][] | null;
  /** Whether a voter may split the votes. */
  readonly isFractional: boolean;
  /** Optimism's: a proposal's type sets its quorum and its majority, and a delegate may vote in several parts. */
  readonly hasModules: boolean;
}

export async function readCounting(governor: Hex, at: PinnedReader): Promise<Counting> {
  const views = [dialectAbi.at(governor).COUNTING_MODE(), bravoAbi.at(governor).quorumVotes()] as const;
  const [mode, bravoQuorum] = await readOptionalViews(views, at);
  const keys = new URLSearchParams(mode ?? (bravoQuorum === null ? "" : "quorum=bravo"));
  const named = keys.get("quorum")?.replace("bravo", "for").split(",") ?? [];
  const quorumOf = SIDES.filter((side) => named.includes(side));
  return {
    quorumOf: quorumOf.length > 0 ? quorumOf : null,
    isFractional: mode?.includes("fractional") === true,
    hasModules: keys.get("params") === "modules",
  };
}

/** Bravo's record of a proposal has ten words, and the start of the vote is the fourth. Nouns' has more, in another order. */
const isOfNouns = (record: readonly bigint[], voteStart: bigint | undefined): boolean =>
  record.length > 10 && voteStart !== undefined && record[3] !== voteStart;

/** Why a governor's proposals cannot be read; null if nothing speaks against it. */
export async function whyUnreadable(
  governor: Hex,
  { hasEdits, proposals }: GovernorHistory,
  at: PinnedReader,
): Promise<string | null> {
  const newest = proposals.at(-1);
  const record = bravoAbi.at(governor).proposals(newest?.id ?? 0);
  const [[editPeriod], [answer]] = await Promise.all([
    readOptionalViews([dialectAbi.at(governor).proposalUpdatablePeriodInBlocks()], at),
    readMany([record], at),
  ]);
  if (hasEdits || editPeriod !== null)
    return "it lets a proposer replace the calls of a proposal, as Nouns' governor does, so the calls that were announced may not be those that run";
  return answer != null && isOfNouns(wordsOf(answer), newest?.voteStart)
    ? "it keeps its proposals in another form than Governor Bravo, as Nouns' governor does, so its votes cannot be read"
    : null;
}
