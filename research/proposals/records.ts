import type { Hex } from "../../committee/lib/hex.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { GOVERNORS } from "./daos.ts";
import type { GovernorFacts } from "./daos.ts";
import { needFile } from "../../scripts/market-data/file.ts";
import { readRows } from "../../scripts/market-data/table.ts";
import type { Row } from "../../scripts/market-data/table.ts";

const PROPOSALS = "governance_proposals.csv.gz";
const PROPOSAL_COLUMNS =
  "dao proposal_id created_ts proposer title start_block end_block signatures outcome".split(" ");
const VOTES = "governance_votes.csv.gz";
const VOTE_COLUMNS = ["dao", "proposal_id", "ts", "voter", "support", "votes"];

export interface VoteRecord {
  readonly voter: Hex;
  readonly support: "for" | "against" | "abstain";
  /** Tokens in units of 1e-6: as exact as the data. */
  readonly weight: bigint;
  readonly castAt: number;
}

/** A proposal and its votes as the data hold them. */
export interface ProposalRecord {
  readonly governor: string;
  readonly facts: GovernorFacts;
  readonly id: string;
  readonly createdAt: number;
  readonly proposer: Hex;
  readonly title: string;
  readonly startBlock: number | null;
  readonly endBlock: number | null;
  /** Null where the data have none; a list that was cut short has fewer than there were actions. */
  readonly signatures: readonly string[] | null;
  readonly outcome: string;
  /** In the order in which they were cast. */
  readonly votes: readonly VoteRecord[];
}

/** Smallest units of a token here: the data are rounded to eight digits. */
export const toUnits = (tokens: number): bigint => BigInt(Math.round(tokens * 1e6));

/** Reads every proposal of a data folder with its votes, in the order of their creation. */
export function readRecords(folder: string): ProposalRecord[] {
  const proposals = readRows(needFile(folder, PROPOSALS), PROPOSAL_COLUMNS, ["dao", "proposal_id"]);
  const keyOf = (row: Row): string => `${row.cell("dao")}/${row.cell("proposal_id")}`;
  // A vote may be cast anew: every row counts.
  const votes = readRows(needFile(folder, VOTES), VOTE_COLUMNS, []).map(
    (row) => [keyOf(row), voteOf(row)] as const,
  );
  const votesOn = Map.groupBy(votes, ([key]) => key);
  return proposals
    .map((row) =>
      proposalOf(
        row,
        (votesOn.get(keyOf(row)) ?? []).map(([, vote]) => vote),
      ),
    )
    .sort((a, b) => a.createdAt - b.createdAt || (a.id < b.id ? -1 : 1));
}

function voteOf(row: Row): VoteRecord {
  const support = ({ "1": "for", "0": "against", "2": "abstain" } as const)[row.cell("support")];
  if (support === undefined)
    throw row.fault(`"${row.cell("support")}" in column "support" is none of 0, 1, 2`);
  const votes = row.number("votes");
  if (votes === undefined) throw row.fault(`column "votes" is empty; complete the row or delete it`);
  return { voter: address(row, "voter"), support, weight: toUnits(votes), castAt: row.moment() };
}

function proposalOf(row: Row, votes: VoteRecord[]): ProposalRecord {
  const governor = row.cell("dao");
  const facts = GOVERNORS[governor];
  if (facts === undefined) throw row.fault(`"${governor}" in column "dao" is no governor that is known here`);
  return {
    governor,
    facts,
    id: row.cell("proposal_id"),
    createdAt: row.moment("created_ts"),
    proposer: address(row, "proposer"),
    title: row.cell("title"),
    startBlock: row.number("start_block") ?? null,
    endBlock: row.number("end_block") ?? null,
    signatures: signaturesOf(row.cell("signatures")),
    outcome: row.cell("outcome"),
    votes: votes.sort((a, b) => a.castAt - b.castAt),
  };
}

/** A list as Python prints one, `['a(uint256)', '']`; a last entry that is cut off is left out. */
function signaturesOf(cell: string): string[] | null {
  return cell === "" ? null : [...cell.matchAll(/'([^']*)'/g)].map((match) => match[1] ?? "");
}

function address(row: Row, column: string): Hex {
  const text = row.cell(column);
  if (/^0x[0-9a-fA-F]{40}$/.test(text)) return lowerHex(text);
  throw row.fault(`"${text}" in column "${column}" is no address`);
}
