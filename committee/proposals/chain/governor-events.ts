import { AbiCoder, ParamType, ZeroAddress, id as topicOf, keccak256 } from "ethers";
import type { RawLog } from "../../chain/logs.ts";
import { fromHex, lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";

/** Where an event stands: later ones compare greater. */
export interface Position {
  readonly blockNumber: bigint;
  readonly index: number;
}

export interface CreatedProposal {
  readonly id: bigint;
  readonly proposer: Hex;
  readonly targets: readonly Hex[];
  readonly values: readonly bigint[];
  readonly signatures: readonly string[];
  readonly calldatas: readonly Hex[];
  readonly description: string;
  /** Of the description's bytes, which need not be valid text. */
  readonly descriptionHash: Hex;
  /** In the governor's clock. */
  readonly voteStart: bigint;
  readonly voteEnd: bigint;
  readonly at: Position;
  /** At Venus it chooses the timelock, at Optimism the quorum. */
  readonly type?: bigint;
  /** At Optimism: the contract that decides the calls from the votes. The proposal lists none then. */
  readonly module?: Hex;
}

export interface CastVote {
  readonly proposalId: bigint;
  readonly voter: Hex;
  /** As the counting module has it: 0 against, 1 for, 2 abstain in the usual one. */
  readonly support: number;
  readonly weight: bigint;
  /** Against, for and abstaining, if the vote's parameters have the form of a fractional vote. */
  readonly fractions?: readonly bigint[];
  readonly at: Position;
}

/** One event of a governor. */
export interface GovernorEvent {
  readonly at: Position;
  readonly proposal?: CreatedProposal;
  readonly vote?: CastVote;
  readonly executed?: bigint;
  /** Set on an event that shows the log to reach back to the governor's creation. */
  readonly isFirst?: true;
  /** Set on an event by which a proposer replaces a proposal's calls. */
  readonly isEdit?: true;
  /** The first word of an event that is not understood. It may be a proposal's id. */
  readonly unknown?: bigint;
}

type Fields = Readonly<Record<string, unknown>>;
type Reader = (fields: Fields, at: Position) => Omit<GovernorEvent, "at">;

/** Bytes as text, with a mark for what is no UTF-8. */
const toText = (bytes: string): string => fromHex(bytes).toString("utf8");

const created: Reader = (fields, at) => {
  const read = fields as Partial<CreatedProposal> & Omit<CreatedProposal, "targets" | "values">;
  const { id, voteStart, voteEnd, type, module } = read;
  const lists: Partial<CreatedProposal> = fields;
  const proposal: CreatedProposal = {
    id,
    at,
    voteStart,
    voteEnd,
    proposer: lowerHex(read.proposer),
    targets: [...(lists.targets ?? [])].map(lowerHex),
    values: [...(lists.values ?? [])],
    signatures: [...(lists.signatures ?? [])].map(toText),
    calldatas: [...(lists.calldatas ?? [])].map(lowerHex),
    description: toText(read.description),
    descriptionHash: keccak256(read.description) as Hex,
    ...(type !== undefined && { type }),
    ...(module !== undefined && { module: lowerHex(module) }),
  };
  return { proposal };
};

/** Three packed numbers of 128 bits. */
const FRACTIONS = /^0x(.{32})(.{32})(.{32})$/;

const voted: Reader = (fields, at) => {
  const { voter, support, params = "" } = fields as { voter: string; support: bigint; params?: string };
  const { proposalId, weight } = fields as Pick<CastVote, "proposalId" | "weight">;
  const fractions = FRACTIONS.exec(params)?.slice(1);
  const vote = { at, proposalId, weight, voter: lowerHex(voter), support: Number(support) };
  return { vote: fractions ? { ...vote, fractions: fractions.map((one) => BigInt(`0x${one}`)) } : vote };
};

const WHO = "uint256 id, address proposer";
const CALLS = "address[] targets, uint256[] values, string[] signatures, bytes[] calldatas";
const MODULE = "address module, bytes data";
const WHEN = "uint256 voteStart, uint256 voteEnd, string description";
const VOTE = "address voter, uint256 proposalId, uint8 support, uint256 weight, string reason";

const READERS: readonly (readonly [name: string, fields: string, Reader])[] = [
  ...[CALLS, MODULE].flatMap((what) =>
    ["", ", uint8 type"].map(
      (type) => ["ProposalCreated", `${WHO}, ${what}, ${WHEN}${type}`, created] as const,
    ),
  ),
  ["VoteCast", VOTE, voted],
  ["VoteCastWithParams", `${VOTE}, bytes params`, voted],
  ["ProposalExecuted", "uint256 id", ({ id }) => ({ executed: id as bigint })],
  ["ProposalCanceled", "uint256 id", () => ({})],
  ["VotingPeriodSet", "uint256 old, uint256 now", ({ old }) => (old === 0n ? { isFirst: true } : {})],
  ["TimelockChange", "address old, address now", ({ old }) => (old === ZeroAddress ? { isFirst: true } : {})],
  ["ProposalTransactionsUpdated", `${WHO}, ${CALLS}, string note`, () => ({ isEdit: true })],
  ["ProposalUpdated", `${WHO}, ${CALLS}, string description, string note`, () => ({ isEdit: true })],
];

const BY_TOPIC = new Map(
  READERS.map(([name, fields, read]) => {
    const list = fields.split(", ");
    // Texts are read as bytes: one that is no UTF-8 must not keep anybody from reading the other proposals.
    const types = list.map((field) => ParamType.from(field.replace(/^string/, "bytes")));
    return [topicOf(`${name}(${list.map((field) => field.split(" ")[0]).join()})`), { types, read }];
  }),
);

const coder = AbiCoder.defaultAbiCoder();

/** Governors index different numbers of an event's first fields. The count of topics says how many. */
export function readEvent({ topics, data, blockNumber, logIndex }: RawLog): GovernorEvent {
  const [topic = "", ...indexed] = topics.map(lowerHex);
  const at = { blockNumber: BigInt(blockNumber), index: Number(logIndex) };
  const known = BY_TOPIC.get(topic);
  const fields = known && decode(known.types, indexed, data);
  if (fields) return { at, ...known.read(fields, at) };
  const first = indexed[0] ?? data.slice(0, 66);
  return first.length === 66 ? { at, unknown: BigInt(first) } : { at };
}

function decode(types: readonly ParamType[], indexed: readonly Hex[], data: string): Fields | null {
  try {
    const head = coder.decode(
      types.slice(0, indexed.length),
      `0x${indexed.map((one) => one.slice(2)).join("")}`,
    );
    const values: unknown[] = [...head, ...coder.decode(types.slice(indexed.length), data)];
    return Object.fromEntries(types.map(({ name }, i) => [name, values[i]]));
  } catch {
    // The same name and types with other fields indexed.
    return null;
  }
}
