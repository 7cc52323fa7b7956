import { z } from "zod";
import { BreakwaterError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { JsonFile } from "../lib/json-file.ts";
import { FIRST_SECOND, address, faultsOf, moment } from "../lib/schema.ts";

/** A proposal that cannot be scored; the message names the field and the remedy. */
export class ProposalError extends BreakwaterError<"PROPOSAL_INVALID"> {}

const text = (what: string) => z.string({ error: `must be ${what}` });
const matching = (pattern: RegExp, what: string) => text(what).regex(pattern, `must be ${what}`);
const bytes = matching(
  /^0x([0-9a-fA-F]{2})*$/,
  "bytes, 0x and an even number of hexadecimal digits",
).transform(lowerHex);
const amount = matching(/^\d{1,78}$/, "a whole amount in decimal digits, as a string").transform(BigInt);
const COUNT = "must be a whole number from 0";
const count = z.int(COUNT).min(0, COUNT);
const days = z.number({ error: "must be a number of days" }).min(0, "must be a number of days");
const flag = z.boolean({ error: "must be true or false" });

/** A field that may be absent: null then, and no rule takes it for a zero. */
const known = <T extends z.ZodType>(schema: T) => schema.nullable().default(null);

const action = z.strictObject({
  target: address,
  value: amount.default(0n),
  /** The function as the proposal names it; null where it names none. */
  signature: known(text("a signature such as transfer(address,uint256)")),
  /** Null where nobody recorded it: only the signature is judged then. */
  calldata: bytes.nullable(),
  /** Whether calldata begins with a selector (OpenZeppelin) or with the signature's arguments (Governor Bravo, Aave v2). */
  encoding: z
    .enum(["selector", "arguments"], { error: 'must be "selector" or "arguments"' })
    .default("selector"),
  delegatecall: flag.default(false),
});

/** What is known of an address that the actions name. */
const contract = z.strictObject({
  /** Null where it was not looked up. */
  hasCode: known(flag),
  /** Set on an account without code of its own that runs a contract's (EIP-7702). */
  delegates: flag.optional(),
  verified: known(flag),
  ageDays: known(days),
  /** Whether its code can be another one at execution: deployed by CREATE2 or by a contract that was, and able to selfdestruct. */
  replaceable: known(flag),
  /** Whether the DAO used it before this proposal. No rule reads it. */
  established: known(flag),
  /** Set if its code has no instruction that could change another contract. */
  isInert: flag.optional(),
  /** Set if it has the code of a Safe. */
  isSafe: flag.optional(),
});

const vote = z.strictObject({
  voter: address,
  support: z.enum(["for", "against", "abstain"], { error: 'must be "for", "against" or "abstain"' }),
  weight: amount,
  castAt: moment,
  /** Power of the voter `freshBlocks` before the power is measured. */
  weightBefore: known(amount),
  /** Power of the voter `freshBlocks` after it voted. */
  weightAfter: known(amount),
  /** Votes that the address cast in this DAO before the proposal. */
  earlierVotes: known(count),
});

/** Voting power at the moment when it is measured, whoever votes with it later. */
const holder = z.strictObject({
  holder: address,
  weight: amount,
  /** Its power `freshBlocks` before. */
  weightBefore: amount,
});

const holding = z.strictObject({
  /** The zero address is ether. */
  token: address,
  symbol: text("the token's symbol"),
  decimals: count.max(77, "must be at most 77"),
  balance: amount,
  valueUsd: z.number({ error: "must be a value in USD" }).min(0, "must be a value in USD"),
  /** Of one whole token. Without it, the price follows from the value and the balance. */
  priceUsd: z.number({ error: "must be a price in USD" }).positive("must be a price in USD").optional(),
});

/** One reading of a contract that differs afterwards, or that a call sets. Addresses and switches are numbers here. */
const change = z.strictObject({
  target: address,
  /** A name of effects/parameters.ts or effects/observed.ts. */
  what: text("the name of a parameter"),
  /** The asset, the eMode, the spender or the role that it is of. */
  subject: known(text("what the parameter is of")),
  /** Null where the contract did not answer. */
  before: known(amount),
  after: known(amount),
});

const usd = z.number({ error: "must be a value in USD" });

/** What becomes of a pool's loans. */
const loans = z.strictObject({
  pool: address,
  loans: count,
  debtUsd: usd,
  /** Loans that can be liquidated afterwards, and could not before. */
  dueLoans: count,
  dueUsd: usd,
  borrowableUsd: usd.optional(),
  /** Where only some loans are known: their share of the pool's debt. */
  knownBps: count.optional(),
});

const rebuilt = z.strictObject({
  target: address,
  /** Whether the new implementation is the old one's code with other constants. */
  isSameCode: flag,
  /** Whether every configurator that builds it names the DAO's executor as its governor. */
  isGoverned: flag,
  /** Whether every rebuild is a call to the proxy's own admin. */
  isByAdmin: flag.optional(),
});

const addresses = z.array(address, { error: "must be a list of addresses" });

/** A lending pool, with those of its contracts and tokens that the proposal concerns. */
const pool = z.strictObject({
  pool: address,
  /** False if only the calls or the DAO's past led to it: any contract can answer as a pool does. */
  isWatched: flag,
  parts: addresses,
  tokens: addresses,
  /** Those of its tokens that stand for a deposit or a debt. */
  markets: addresses.optional(),
  /** Those of its parts that choose where its prices come from. */
  oracles: addresses.optional(),
  /** Set where a market's cap of 0 stands for no limit. */
  isZeroCapOpen: flag.optional(),
});

/** What its calls did when they were made at the block, from the timelock's address, and thrown away. */
const simulation = z.strictObject({
  /** The call that reverts now, 1 for the first, and the beginning of its revert data. None of them takes effect then. */
  reverts: z
    .strictObject({ action: count.min(1, "must be a call's number from 1"), reason: bytes })
    .nullable(),
  /** Numbers of calls that were left out: the governor takes them only while it executes. */
  skipped: z.array(count.min(1, "must be a call's number from 1")).default([]),
  /** Balances of the treasury that changed. */
  balances: z.array(
    z.strictObject({
      token: address,
      holder: address,
      before: amount,
      /** Null where the token no longer tells. */
      after: amount.nullable(),
    }),
    { error: "must be a list of balances" },
  ),
  /** Numbers of score conditions that fail now. The other calls were made without them. */
  unmet: z.array(count.min(1, "must be a call's number from 1")).optional(),
  changes: z.array(change, { error: "must be a list of changes" }).optional(),
  /** What the calls' events tell. Not every endpoint gives them, so no rule reads them. */
  events: z.array(change, { error: "must be a list of changes" }).optional(),
  loans: z.array(loans, { error: "must be a list of pools" }).optional(),
  /** Targets of calls that have no code now, and have it afterwards. */
  created: z.array(address, { error: "must be a list of addresses" }).optional(),
  /** Markets of Compound v3 that the calls rebuild. */
  rebuilt: z.array(rebuilt, { error: "must be a list of markets" }).optional(),
  /** Voting power that accounts outside the DAO have gained. */
  gainedVotes: amount.optional(),
  /** What those accounts have gained of other tokens, which may stand for votes. */
  gainedTokens: z
    .array(z.strictObject({ token: address, amount }), { error: "must be a list of tokens" })
    .optional(),
  /** Lending markets whose terms change and whose loans were not read. */
  unreadLoans: addresses.optional(),
  pools: z.array(pool, { error: "must be a list of pools" }).optional(),
  /** What a pool newly lists, runs or reads prices from, and is like something that it already has in that role. */
  twins: z
    .array(z.strictObject({ pool: address, role: z.enum(["listing", "code", "oracle"]), address }), {
      error: "must be a list of contracts with their pools and roles",
    })
    .optional(),
  /** Targets and receivers that hold a known role in a contract that was read. */
  roleHolders: addresses.optional(),
});

const VERDICTS = ["listed", "queued", "other", "module", "unfollowed", "untried"] as const;

/** What the governor did when it was made to queue and execute the proposal, in a simulation. */
const execution = z.strictObject({
  /**
   * It ordered the `listed` calls, or `other` ones. It turned to a `module`. It did not get to the execution (`unfollowed`).
   * It `queued` the listed calls as one batch, and refused to execute them. Or the simulation could not begin (`untried`).
   */
  verdict: z.enum(VERDICTS, { error: `must be one of ${VERDICTS.join(", ")}` }),
  /** The hook or module. With `other`, the timelock that lacks the calls of a queued proposal. */
  contract: address.optional(),
});

const hash = matching(/^0x[0-9a-fA-F]{64}$/, "a hash of 32 bytes").transform(lowerHex);

/** The contracts on which a live risk gate rests. */
const gate = z.strictObject({
  /** The governor, its timelocks, and the canceller with the contract in which it holds its role. */
  parts: addresses,
  /** The oracle of the scores, and its committee. */
  scorers: addresses,
  /** Where past votes and quorums come from, and the proxy admins and beacons that can replace code of the gate. */
  sources: addresses.optional(),
  /** The governor's present settings. */
  quorumNumerator: known(amount),
  quorum: known(amount),
});

/** A committee as it stands. A member's `weightBps` is what it has earned from its `baseWeightBps`. */
const seating = z.strictObject({
  members: z.array(
    z.strictObject({
      signer: address,
      operator: address,
      modelHash: hash,
      weightBps: count,
      baseWeightBps: count,
    }),
    { error: "must be a list of members" },
  ),
  faults: count,
  minModels: count,
  minOperators: count,
});

/** A contract that has the code of one of Breakwater's. What it does not have is null. */
const ownContract = z.strictObject({
  name: text("the contract's name"),
  /** The release that has this code; unset for today's. */
  release: text("a version").optional(),
  governor: known(address),
  timelock: known(address),
  /** Of a canceller: the role that it cancels with, and the contract that grants it. */
  role: known(hash),
  roleSource: known(address),
  /** A canceller's oracle, an oracle's committee, or a committee's registry. */
  source: known(address),
  /** Whether the DAO's executor holds its admin role. */
  isDaoAdmin: known(flag),
  seating: known(seating),
});

/** A token that the calls move or name. */
const asset = z.strictObject({
  symbol: known(text("the token's symbol")),
  decimals: known(count.max(77, "must be at most 77")),
  /** Set on a collection of NFTs (ERC-721). Its balances count NFTs. */
  isNft: flag.optional(),
  /** Of a vault or a market: the token that it holds. */
  underlying: address.optional(),
  /** Set on a vault that belongs to the DAO's treasury. What the DAO has in it stands among its token's `balances`. */
  isOwnVault: flag.optional(),
  /** Of an incentive gate: the token whose holders earn what it `pays`. */
  earner: address.optional(),
  /** Of a token that a gate pays. */
  supply: amount.optional(),
  /** Of a vault that a call withdraws from: the shares that 10^30 units of its asset are worth. */
  quotedShares: amount.optional(),
  /** Of a token whose contract holds voting tokens, such as a vault's shares: so many votes stand behind so many units. */
  backing: z.strictObject({ votes: amount, supply: amount }).optional(),
  /** Of the DAO's accounts and of whoever else pays. */
  balances: z.record(address, amount).default({}),
  /** The token that this contract pays out, where it is none itself. */
  pays: known(address),
});

const byKey = <T extends z.ZodType>(value: T) => z.record(z.string(), value).default({});

/** What the DAO's executed proposals say of the calls of this one; precedent.ts has the keys. */
const precedent = z.strictObject({ calls: byKey(count), paid: byKey(amount), settings: byKey(amount) });

const fieldsSchema = z.strictObject({
  dao: text("the DAO's name"),
  id: text("the proposal's id"),
  /** The version of the rules with which a node scored it. Version 1 is not named. */
  rulesVersion: count.optional(),
  /** It names the chain's currency. No rule reads it. */
  chainId: count.optional(),
  /** Set if the governor's events were known only from this block on. */
  searchedFrom: count.optional(),
  /** Set if the search has ended, and nothing shows that it has found the governor's first proposal. */
  isPastUnproven: z.literal(true).optional(),
  /** Until when votes were read; what comes after is not in the snapshot. */
  observedAt: moment,
  title: known(text("the title")),
  /** Null where it was not recorded; "" where the proposer wrote nothing. */
  description: known(text("the description")),
  proposer: z.strictObject({
    address,
    earlierProposals: known(count),
    earlierVotes: known(count),
    ageDays: known(days),
  }),
  /** Null where they were not recorded. */
  actions: z.array(action, { error: "must be a list of actions" }).nullable(),
  /** Why a node has not read them: they exceed its limits on their `size`, or on the `work` that they make. */
  unreadable: z.enum(["size", "work"], { error: 'must be "size" or "work"' }).optional(),
  /** The contract that decides the calls from the votes, where the proposal lists none. */
  module: address.optional(),
  contracts: z.record(address, contract).default({}),
  timing: z.strictObject({
    createdAt: moment,
    voteStart: moment,
    voteEnd: moment,
    /** The first moment at which a passing vote can take effect, an emergency path included. */
    earliestExecution: known(moment),
  }),
  power: z.strictObject({
    token: known(address),
    totalSupply: known(amount),
    quorum: known(amount),
    /** Today's quorum, while the proposal's own is not known yet. */
    expectedQuorum: amount.optional(),
    freshBlocks: known(count),
    /** The largest holders; null where they were not looked up, or votes count at the balance of their own moment. */
    holders: known(z.array(holder, { error: "must be a list of holders" })),
  }),
  votes: z.array(vote, { error: "must be a list of votes" }).nullable(),
  treasury: known(z.array(holding, { error: "must be a list of holdings" })),
  /** The DAO's own addresses. */
  accounts: known(
    z.strictObject({
      governor: address,
      /** Who makes the calls: the timelock, or the governor where there is none. */
      executor: address,
      treasury: z.array(address, { error: "must be a list of addresses" }),
    }),
  ),
  assets: z.record(address, asset).default({}),
  /** Set if the calls move more tokens than a node reads, or one that uses up the gas of the reading. */
  areAssetsCutShort: flag.optional(),
  /** Signatures by `target selector` that the operator lists for verified contracts. */
  functions: byKey(text("a signature")),
  /** The same from a service outside. They give words, and no rule reads them. */
  published: byKey(text("a signature")),
  precedent: known(precedent),
  /** Null where the calls were not simulated. */
  simulation: known(simulation),
  /** Absent where no governor makes the calls. */
  execution: execution.optional(),
  /** Absent where the DAO has no risk gate. */
  gate: gate.optional(),
  /** Breakwater's own contracts, and its shipped models by their hashes. The first are known code. */
  breakwater: z.record(address, ownContract).optional(),
  models: z.record(z.string(), text("a model's name")).optional(),
  /** The DAO before this proposal. */
  history: known(
    z.strictObject({
      proposals: count,
      medianVoters: z.number({ error: "must be a number of voters" }).min(0),
    }),
  ),
});

/** One proposal and its vote as read at one moment. Absent fields are null: no rule takes one for a zero. */
export type ProposalSnapshot = z.output<typeof fieldsSchema>;
/** The same as JSON holds it. */
export type ProposalJson = z.input<typeof fieldsSchema>;
export type ProposalAction = z.output<typeof action>;
export type ProposalVote = z.output<typeof vote>;
export type ContractFacts = z.output<typeof contract>;
export type SeenPool = z.output<typeof pool>;
export type Holding = z.output<typeof holding>;
export type Change = z.output<typeof change>;
export type Precedent = z.output<typeof precedent>;
export type Execution = z.output<typeof execution>;
export type Gate = z.output<typeof gate>;
export type Seating = z.output<typeof seating>;
export type OwnContract = z.output<typeof ownContract>;
export type Simulation = z.output<typeof simulation>;

/** Earlier proposals of a DAO below which nobody can be a stranger to it. */
export const LEAST_HISTORY = 10;

const snapshotSchema = fieldsSchema.superRefine(checkProposal);

/** Reads a snapshot from JSON. Throws ProposalError with its faults, each with its field, and its line in `source`. */
export function parseSnapshot(json: unknown, source?: JsonFile): ProposalSnapshot {
  const read = snapshotSchema.safeParse(json);
  if (read.success) return read.data;
  const faults = faultsOf(read.error.issues, source);
  const what = source === undefined ? "The proposal" : `The proposal in ${source.file}`;
  throw new ProposalError("PROPOSAL_INVALID", `${what} cannot be read: ${faults.join("; ")}.`, { faults });
}

/** Calls that nobody has proposed yet. The rules about proposer, time and votes abstain. */
export function snapshotNewProposal(
  known: Pick<ProposalJson, "dao" | "actions"> & Partial<ProposalJson>,
): ProposalSnapshot {
  const { observedAt = FIRST_SECOND } = known;
  const timing = { createdAt: observedAt, voteStart: observedAt, voteEnd: observedAt + 1 };
  const proposer = { address: `0x${"00".repeat(20)}` };
  return parseSnapshot({ id: "draft", observedAt, proposer, timing, power: {}, votes: null, ...known });
}

/** What no field of a proposal can say alone. */
function checkProposal(
  { actions, simulation, timing, observedAt, votes }: ProposalSnapshot,
  context: z.core.$RefinementCtx<ProposalSnapshot>,
): void {
  // A time in milliseconds lies after all others: one fault is enough.
  if (context.issues.length > 0) return;
  const refuse = (isWrong: boolean, path: PropertyKey[], message: string) => {
    if (isWrong) context.addIssue({ code: "custom", path, message });
  };
  const { reverts = null, skipped = [], balances = [] } = simulation ?? {};
  const isUnknown = [...skipped, reverts?.action ?? 0].some((number) => number > (actions?.length ?? 0));
  refuse(isUnknown, ["simulation"], "names a call that actions does not have");
  const hasMoved = reverts !== null && balances.length > 0;
  refuse(hasMoved, ["simulation", "balances"], "changed although a call reverts, which undoes all of them");
  const { createdAt, voteStart, voteEnd, earliestExecution } = timing;
  const early = "lies before timing.createdAt";
  refuse(voteStart < createdAt, ["timing", "voteStart"], early);
  refuse(voteEnd <= voteStart, ["timing", "voteEnd"], "must lie after timing.voteStart");
  refuse((earliestExecution ?? createdAt) < createdAt, ["timing", "earliestExecution"], early);
  refuse(observedAt < createdAt, ["observedAt"], early);
  const voters = new Set<string>();
  for (const [index, { voter, support, castAt }] of votes?.entries() ?? []) {
    refuse(castAt > observedAt, ["votes", index, "castAt"], "lies after observedAt");
    refuse(voters.has(`${voter} ${support}`), ["votes", index, "voter"], `${voter} has voted already`);
    voters.add(`${voter} ${support}`);
  }
}
