import { Interface } from "ethers";
import { governorAbi } from "../lib/abi.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readOptionalViews, view } from "../market/views.ts";

/** What Governor Bravo, Compound's timelock and their tokens answer in the place of OpenZeppelin's functions. */
export const bravoAbi = new Interface([
  "function comp() view returns (address)",
  "function uni() view returns (address)",
  "function quorumVotes() view returns (uint256)",
  "function proposals(uint256 id) view returns (uint256, address, uint256 eta, uint256, uint256, uint256 forVotes, uint256 againstVotes, uint256 abstainVotes, bool, bool)",
  "function queue(uint256 id)",
  "function execute(uint256 id) payable",
  "function propose(address[] targets, uint256[] values, string[] signatures, bytes[] calldatas, string description) returns (uint256)",
  "function delay() view returns (uint256)",
  "function getPriorVotes(address account, uint256 blockNumber) view returns (uint96)",
  "function totalSupply() view returns (uint256)",
]);

export interface Count {
  /** Against, for and abstaining; null where the governor counts otherwise. */
  readonly votes: readonly bigint[] | null;
  /** Null where the governor is no Bravo. Zero until the proposal is queued. */
  readonly bravoEta: bigint | null;
}

/** The votes that a governor of either kind has counted. */
export async function readCount(governor: Hex, id: bigint | string, at: PinnedReader): Promise<Count> {
  const views = [
    view(governorAbi, governor, "proposalVotes", [id]),
    view(bravoAbi, governor, "proposals", [id]),
  ];
  const [own, bravo] = (await readOptionalViews(views, at)) as [
    Iterable<bigint> | null,
    Record<string, bigint> | null,
  ];
  if (own !== null || bravo === null) return { votes: own && [...own], bravoEta: null };
  const { againstVotes = 0n, forVotes = 0n, abstainVotes = 0n, eta = 0n } = bravo;
  return { votes: [againstVotes, forVotes, abstainVotes], bravoEta: eta };
}
