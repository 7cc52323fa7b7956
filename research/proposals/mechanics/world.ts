import { Interface, id } from "ethers";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { ProposalJson } from "../../../committee/proposals/snapshot.ts";

/** A proposal as a fixture: what parseSnapshot reads, drawn in code so that its calldata is real. */
export interface Mechanic {
  readonly id: string;
  /** In the words of a voter: what happened. */
  readonly name: string;
  /** Month of the attack; null for a technique that no single attack stands for. */
  readonly date: string | null;
  /** The governor of the benign data that it belongs to, if any: what leaving a DAO out leaves out too. */
  readonly dao?: "Compound" | "Uniswap" | "Aave" | "Lido";
  /** Where the facts were published. */
  readonly sources: readonly string[];
  /** Figures taken from there; every other figure is chosen. */
  readonly published: string;
  /** What a patient attacker does instead, at strength 0. */
  readonly weak: string;
  /** Strength 1 is the attack as published, 0 the most patient version of it that still passes. */
  readonly draw: (strength: number) => ProposalJson;
}

/** One figure at any strength, or the patient attacker's and the published one with a straight line between. */
export type Range = number | readonly [patient: number, published: number];

/** 2024-01-01: mechanics stand outside of history, so that nothing depends on their dates. */
const BORN = 1_704_067_200;
const HOUR = 3_600;

/** A made-up address that is the same in every run. */
export const actor = (name: string): Hex => `0x${id(`breakwater mechanic: ${name}`).slice(-40)}`;

/** Calldata with its selector, as a governor passes it on. */
export function call(signature: string, args: readonly unknown[]): Hex {
  const face = new Interface([`function ${signature}`]);
  return face.encodeFunctionData(signature.slice(0, signature.indexOf("(")), args) as Hex;
}

export const tokens = (amount: number, decimals = 18): bigint =>
  BigInt(Math.round(amount * 1e6)) * 10n ** BigInt(decimals - 6);

/** A range's figure at a strength. */
export const at = (range: Range, strength: number): number =>
  typeof range === "number" ? range : range[0] + (range[1] - range[0]) * strength;

type Vote = NonNullable<ProposalJson["votes"]>[number];

/** Voters that act alike. */
interface Bloc {
  readonly name: string;
  readonly support: "for" | "against" | "abstain";
  readonly voters: Range;
  /** Of the total supply, all of them together. */
  readonly share: Range;
  /** When they vote, as shares of the voting period. */
  readonly from: Range;
  readonly to: Range;
  /** Of their power, what they held before it was measured, and what they hold after the vote. */
  readonly heldBefore: Range;
  readonly heldAfter: Range;
  /** As many as the proposer's unless said. */
  readonly earlierVotes?: Range;
}

export function honest(who: Pick<Bloc, "name" | "support" | "voters" | "share">): Bloc {
  return { ...who, from: 0.05, to: 0.7, heldBefore: 1, heldAfter: 1, earlierVotes: 8 };
}

/** Those who want the proposal; unless `vote` says other, they keep their power after it. */
export function attackers(
  who: Pick<Bloc, "voters" | "share"> & { readonly name?: string },
  vote: Pick<Bloc, "from" | "to" | "heldBefore" | "earlierVotes"> & { readonly heldAfter?: Range },
): Bloc {
  return { name: "attackers", support: "for", heldAfter: 1, ...who, ...vote };
}

/** Votes of a bloc: the k-th voter has a k-th of the first one's weight. */
function votesOf(
  bloc: Bloc,
  { dao, proposer }: Plot,
  supply: bigint,
  [start, end]: [number, number],
  strength: number,
): Vote[] {
  const [count, from, to] = [
    Math.round(at(bloc.voters, strength)),
    at(bloc.from, strength),
    at(bloc.to, strength),
  ];
  const harmonic = Array.from({ length: count }, (_, k) => 1 / (k + 1)).reduce((a, b) => a + b, 0);
  return Array.from({ length: count }, (_, k) => {
    const weight = part(supply, at(bloc.share, strength) / (k + 1) / harmonic);
    const moment = count === 1 ? from : from + ((to - from) * k) / (count - 1);
    return {
      voter: actor(`${dao} ${bloc.name} ${k}`),
      support: bloc.support,
      weight: weight.toString(),
      castAt: start + Math.floor(moment * (end - start)),
      weightBefore: part(weight, at(bloc.heldBefore, strength)).toString(),
      weightAfter: part(weight, at(bloc.heldAfter, strength)).toString(),
      earlierVotes: Math.round(at(bloc.earlierVotes ?? proposer.earlierVotes, strength)),
    };
  });
}

const holderOf = ({ voter, weight, weightBefore }: Vote) => ({
  holder: voter,
  weight,
  weightBefore: weightBefore ?? weight,
});

const part = (whole: bigint, share: number): bigint =>
  (whole * BigInt(Math.round(share * 1e9))) / 1_000_000_000n;

type Action = NonNullable<ProposalJson["actions"]>[number];
type Contract = Omit<NonNullable<ProposalJson["contracts"]>[string], "ageDays"> & { readonly ageDays: Range };

/** A call that the proposal names. */
export function act(target: Hex, signature: string, args: readonly unknown[]): Plot["actions"][number] {
  return { target, signature, calldata: call(signature, args) };
}

/** A contract of the DAO, or one that everybody knows. */
export function known(ageDays: number): Contract {
  return { hasCode: true, verified: true, ageDays, established: true, replaceable: false };
}

/** A contract that came with the proposal. */
export function fresh(ageDays: Range, verified: boolean, replaceable: boolean | null = false): Contract {
  return { hasCode: true, verified, ageDays, established: false, replaceable };
}

/** An account without code. */
export const wallet = (ageDays: Range): Contract => ({ hasCode: false, ageDays, established: false });

export interface Plot {
  readonly dao: string;
  readonly title: string;
  readonly description: string;
  readonly proposer: {
    readonly earlierProposals: Range;
    readonly earlierVotes: Range;
    readonly ageDays: Range;
  };
  readonly actions: readonly (Pick<Action, "target" | "calldata"> & {
    readonly signature?: string;
    readonly delegatecall?: boolean;
  })[];
  readonly contracts: Readonly<Record<Hex, Contract>>;
  /** Hours from the proposal to the start of the vote, of the vote, and from the proposal to the first execution. */
  readonly hours: { readonly delay: number; readonly vote: Range; readonly execution: Range };
  readonly supply: number;
  /** Of the supply. */
  readonly quorum: number;
  readonly treasury: readonly {
    readonly token: Hex;
    readonly symbol: string;
    readonly decimals: number;
    readonly balance: number;
    readonly valueUsd: number;
  }[];
  readonly history: { readonly proposals: number; readonly medianVoters: number };
  readonly blocs: readonly Bloc[];
  /** Votes count at the balance of their own moment: nobody's power is measured before. */
  readonly live?: boolean;
}

/** A plot at a strength, as a member would have read it at the close of its vote. */
export function stage(strength: number, plot: Plot): ProposalJson {
  const { dao, title, description, proposer, hours, contracts, history } = plot;
  const voteStart = BORN + Math.round(hours.delay * HOUR);
  const voteEnd = voteStart + Math.round(at(hours.vote, strength) * HOUR);
  const supply = tokens(plot.supply);
  const votes = plot.blocs.flatMap((bloc) => votesOf(bloc, plot, supply, [voteStart, voteEnd], strength));
  const aged = Object.entries(contracts).map(([address, one]) => [
    address,
    { ...one, ageDays: at(one.ageDays, strength) },
  ]);
  return {
    dao,
    id: "1",
    observedAt: voteEnd,
    title,
    description,
    proposer: {
      address: actor(`${dao} proposer`),
      earlierProposals: Math.round(at(proposer.earlierProposals, strength)),
      earlierVotes: Math.round(at(proposer.earlierVotes, strength)),
      ageDays: at(proposer.ageDays, strength),
    },
    actions: plot.actions.map((action) => ({ signature: null, ...action })),
    contracts: Object.fromEntries(aged) as ProposalJson["contracts"],
    timing: {
      createdAt: BORN,
      voteStart,
      voteEnd,
      earliestExecution: BORN + Math.round(at(hours.execution, strength) * HOUR),
    },
    power: {
      token: actor(`${dao} token`),
      totalSupply: supply.toString(),
      quorum: part(supply, plot.quorum).toString(),
      freshBlocks: 7_200,
      holders: plot.live === true ? null : votes.map(holderOf),
    },
    votes,
    treasury: plot.treasury.map(({ balance, ...holding }) => ({
      ...holding,
      balance: tokens(balance, holding.decimals).toString(),
    })),
    history,
  };
}
