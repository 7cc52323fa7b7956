import { AbiCoder, EventFragment, ParamType } from "ethers";
import type { RawLog } from "../../chain/logs.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { EventReader, Fields } from "./governors/events.ts";
import { EDIT_EVENTS } from "./governors/nouns.ts";
import { GOVERNORS } from "./governors/table.ts";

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

interface KnownEvent {
  readonly topic: string;
  readonly types: readonly ParamType[];
  readonly read: EventReader;
}

/** Texts are read as bytes: one that is no UTF-8 must not keep anybody from reading the other proposals. */
const withTextAsBytes = (field: ParamType): ParamType =>
  ParamType.from(field.format("full").replaceAll(/\bstring\b/g, "bytes"), true);

/** The lowest rows come first, so that a variant changes nothing for the kinds that it builds on. */
const FORMS = new Set([...EDIT_EVENTS, ...GOVERNORS.toReversed().flatMap(({ events }) => events)]);

const BY_TOPIC = Map.groupBy(
  [...FORMS].map(([signature, read]): KnownEvent => {
    const { topicHash, inputs } = EventFragment.from(signature);

    return { topic: topicHash, types: inputs.map(withTextAsBytes), read };
  }),
  ({ topic }) => topic,
);

const coder = AbiCoder.defaultAbiCoder();

/** Governors index different numbers of an event's first fields. The count of topics says how many. */
export function readEvent({ topics, data, blockNumber, logIndex }: RawLog): GovernorEvent {
  const [topic = "", ...indexed] = topics.map(lowerHex);
  const at = { blockNumber: BigInt(blockNumber), index: Number(logIndex) };

  for (const { types, read } of BY_TOPIC.get(topic) ?? []) {
    const fields = decode(types, indexed, data);
    if (fields !== null) return { at, ...read(fields, at) };
  }

  const first = indexed[0] ?? data.slice(0, 66);
  return first.length === 66 ? { at, unknown: BigInt(first) } : { at };
}

function decode(declared: readonly ParamType[], indexed: readonly Hex[], data: string): Fields | null {
  const types = [...declared.filter((type) => type.indexed), ...declared.filter((type) => !type.indexed)];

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
