import type { Call, View } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";

/** A call that is made before and after a proposal's calls. */
export interface Question extends Call {
  readonly gas?: number;
}

/** Null for a question that reverts or gets no answer. */
export type Ask = (questions: readonly Question[]) => Promise<readonly (Hex | null)[]>;

/** The chain before a proposal's calls, and after them unless one reverts. */
export interface Sides {
  readonly before: Ask;
  readonly after: Ask;
  readonly reverts: object | null;
  /** The DAO's own accounts. The loans that they have before the calls are read too. */
  readonly accounts?: readonly Hex[];
}

/** One parameter in the answer to a question. */
export interface Field {
  readonly target: Hex;
  readonly what: string;
  readonly subject: string | null;
  readonly read: (answer: Hex | null, side?: "before" | "after") => bigint | null;
}

export interface Probe extends Question {
  readonly fields: readonly Field[];
}

/** A lending pool, by the contract that holds its loans, and how its terms are read. */
export interface PoolTerms {
  readonly pool: Hex;
  readonly probes: readonly Probe[];
  /** Its other contracts, whose owners and roles are watched too. */
  readonly parts: readonly Hex[];
  /** Those of its parts that choose where its prices come from. */
  readonly oracles?: readonly Hex[];
  /** Another contract by which users may name the pool. */
  readonly root?: Hex;
  /** What it lends or takes as collateral. */
  readonly tokens?: readonly Hex[];
  /** The contracts that hold its reserves before the calls. */
  readonly markets?: readonly Hex[];
  /** The asset of each market, where the terms are a market's. */
  readonly assetOf?: ReadonlyMap<Hex, Hex>;
  /** Set where a market's cap of 0 stands for no limit. */
  readonly isZeroCapOpen?: boolean;
}

/** A reading before and after a proposal's calls; null where the contract did not answer. */
export interface Reading extends Omit<Field, "read"> {
  readonly before: bigint | null;
  readonly after: bigint | null;
}

/** The pools that some contracts are, or belong to; those of the first contracts first. */
export type FindTerms = (
  contracts: readonly Hex[],
  sides: Sides,
  codeOf: (address: Hex) => Promise<Hex>,
) => Promise<readonly PoolTerms[]>;

/** Pools of each protocol that one proposal's simulation looks at. */
export const MOST_POOLS = 12;

type Figure = bigint | boolean | Hex;

export const probe = <Answer>(
  { decode, ...question }: View<Answer> & Question,
  target: Hex,
  subject: string | null,
  readers: Readonly<Record<string, (answer: Answer) => Figure>>,
): Probe => ({
  ...question,
  fields: Object.entries(readers).map(([what, readerOf]) => ({
    target,
    what,
    subject,
    read: (data) => {
      const answer = decode(data);
      return answer === null ? null : BigInt(readerOf(answer));
    },
  })),
});

/** Whether each of some assets or markets is in the pool, by the answer that lists them. */
export const probeListed = (listing: Question, target: Hex, subjects: readonly Hex[]): Probe => ({
  ...listing,
  fields: subjects.map((subject) => ({
    target,
    what: "listed",
    subject,
    read: (answer) => (answer?.includes(subject.slice(2)) ? 1n : 0n),
  })),
});

/** A change that every proposal seems to make, because nobody can tell what it does to the subject. */
const describeUnread = (target: Hex, what: string, subject: string): Field => ({
  target,
  what,
  subject,
  read: (_, side) => (side === "after" ? 1n : 0n),
});

export const describeUnreadEMode = (target: Hex, id: number | bigint): Field =>
  describeUnread(target, "eModeUnread", `eMode ${id}`);

/** Reads the pools of one protocol. A pool beyond the limit counts as changed, so that decoys hide nothing. */
export async function readPools(
  pools: readonly Hex[],
  read: (pool: Hex) => Promise<PoolTerms | null>,
): Promise<PoolTerms[]> {
  const found = await Promise.all(pools.slice(0, MOST_POOLS).map(read));

  const unread = pools.slice(MOST_POOLS).map((pool): PoolTerms => {
    const fields = [describeUnread(pool, "poolUnread", pool)];

    return { pool, probes: [{ target: pool, data: "0x", fields }], parts: [] };
  });

  return [...found.filter((terms) => terms !== null), ...unread];
}

/** Valuing a loan reads the price of each of its assets. */
export const withGasForLoan = <Asked extends Call>(call: Asked) => ({ ...call, gas: 4_000_000 });

export const itself = (answer: Figure): Figure => answer;

/** A share with 18 decimals, in bps. */
export const inBps = (share: bigint): bigint => share / 10n ** 14n;

/** For a price that passes through several adapters, or a list of 128 assets. */
export const withMuchGas = <Asked extends Call>(call: Asked) => ({ ...call, gas: 1_000_000 });

export async function answersOf<Answer>(
  views: readonly View<Answer>[],
  ask: Ask,
): Promise<(Answer | null)[]> {
  const answers = await ask(views);
  return views.map((view, i) => view.decode(answers[i]));
}

/** Before and after; the second is the first where the calls revert. */
export async function bothAnswersOf<Answer>(
  views: readonly View<Answer>[],
  { before, after, reverts }: Sides,
) {
  const old = await answersOf(views, before);
  return [old, reverts === null ? await answersOf(views, after) : old] as const;
}
