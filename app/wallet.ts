import type { Hex } from "../committee/lib/hex.ts";
import { VOTE_STATES } from "../committee/page/types.ts";
import type { VoteState } from "../committee/page/types.ts";
import { HAS_VOTED, VOTES_THEN } from "../committee/proposals/chain/governors/getters.ts";
import { connect } from "./network.ts";
import { BallotError, send, sentenceOf } from "./transaction.ts";
import type { Progress, Provider, Sending, Transaction } from "./transaction.ts";

export const word = (value: string | bigint | number): string => BigInt(value).toString(16).padStart(64, "0");

/** What is asked of a governor and its token. Functions that take words alone need no library for the ABI. */
export const SELECTORS = {
  "castVote(uint256,uint8)": "0x56781388",
  "castVoteWithReason(uint256,uint8,string)": "0x7b3c71d3",
  "proposalSnapshot(uint256)": "0x2d63f693",
  "getVotes(address,uint256)": "0xeb9019d4",
  "state(uint256)": "0x3e4f49e6",
  "proposalEta(uint256)": "0xab58fb8e",
  "delegate(address)": "0x5c19a95c",
  "delegates(address)": "0x587cde1e",
} as const;

type Call = readonly [name: keyof typeof SELECTORS, ...args: readonly (string | bigint | number)[]];

const encode = ([name, ...args]: Call): Hex => `${SELECTORS[name]}${args.map(word).join("")}`;

export type Support = "against" | "for" | "abstain";

type Proposal = Pick<VoteState, "governor" | "id" | "ballots" | "token" | "votesAsOf">;

/** The votes that the governor takes. */
export const listSides = ({ ballots }: Proposal): readonly Support[] =>
  Object.keys(ballots ?? {}) as Support[];

/** Every governor that takes the usual ballot also takes it with a reason. */
export const takesReasons = (proposal: Proposal): boolean =>
  ballotOf(proposal, "for").data.startsWith(SELECTORS["castVote(uint256,uint8)"]);

function addReason(ballot: string, reason: string): string {
  const bytes = Array.from(new TextEncoder().encode(reason), (byte) => byte.toString(16).padStart(2, "0"));
  const padded = bytes.join("").padEnd(64 * Math.ceil(bytes.length / 32), "0");

  return `${SELECTORS["castVoteWithReason(uint256,uint8,string)"]}${ballot.slice(10)}${word(96)}${word(bytes.length)}${padded}`;
}

/** The transaction that casts a vote, whoever sends it. */
export function ballotOf(
  { governor, ballots }: Pick<Proposal, "governor" | "ballots">,
  support: Support,
  reason = "",
): Transaction {
  const data = ballots?.[support];
  if (data === undefined) throw new BallotError("This governor takes no such vote. Nothing was sent.");

  return { to: governor, value: "0x0", data: reason.trim() === "" ? data : addReason(data, reason.trim()) };
}

export const delegationOf = (token: string, delegate: string): Transaction => ({
  to: token,
  value: "0x0",
  data: encode(["delegate(address)", delegate]),
});

/** A question through the wallet's own endpoint; null where it does not answer. */
export async function read(wallet: Provider, call: Pick<Transaction, "to" | "data">): Promise<string | null> {
  const answer = await wallet.request({ method: "eth_call", params: [call, "latest"] }).catch(() => null);
  return typeof answer === "string" ? answer : null;
}

/** The first word of the first answer that a contract gives to these selectors. */
export async function askAny(
  to: string,
  wallet: Provider,
  selectors: readonly Hex[],
  ...args: readonly (string | bigint | number)[]
): Promise<bigint | null> {
  for (const selector of selectors) {
    const answer = await read(wallet, { to, data: `${selector}${args.map(word).join("")}` });
    const [first] = /^0x[0-9a-f]{64}/i.exec(answer ?? "") ?? [];

    if (first !== undefined) return BigInt(first);
  }

  return null;
}

export const ask = (to: string, wallet: Provider, ...[name, ...args]: Call): Promise<bigint | null> =>
  askAny(to, wallet, [SELECTORS[name]], ...args);

/** Votes that an account had when the vote began; null where neither the governor nor its token tells. */
export async function powerOf(
  { governor, id, token, votesAsOf }: Proposal,
  account: string,
  wallet: Provider,
): Promise<bigint | null> {
  const begun = await ask(governor, wallet, "proposalSnapshot(uint256)", id);
  if (begun !== null) return ask(governor, wallet, "getVotes(address,uint256)", account, begun);
  if (!token || votesAsOf === undefined) return null;

  return askAny(token, wallet, VOTES_THEN, account, votesAsOf);
}

/** Null where the governor does not tell. */
export async function hasVoted(
  { governor, id }: Proposal,
  account: string,
  wallet: Provider,
): Promise<boolean | null> {
  const answer = await askAny(governor, wallet, HAS_VOTED, id, account);
  return answer === null ? null : answer === 1n;
}

async function stateOf(
  { governor, id }: Proposal,
  wallet: Provider,
): Promise<VoteState["state"] | undefined> {
  const state = VOTE_STATES[Number((await ask(governor, wallet, "state(uint256)", id)) ?? -1)];

  // Before version 4.5, OpenZeppelin's governor goes on calling a proposal queued that was cancelled in the timelock.
  return state === "queued" && (await ask(governor, wallet, "proposalEta(uint256)", id)) === 0n
    ? "canceled"
    : state;
}

export interface CastInput extends Sending {
  readonly proposal: Proposal;
  readonly support: Support;
  readonly reason?: string;
}

/** From connecting to the count: resolves with the votes that were counted, null where the governor does not tell how many. */
export async function castVote(input: CastInput): Promise<bigint | null> {
  const { proposal, support, reason, wallet } = input;
  const from = await connect(input);
  const power = await powerOf(proposal, from, wallet);
  if (power === 0n) throw new BallotError("This account had no votes when the vote began. Nothing was sent.");
  if ((await hasVoted(proposal, from, wallet)) === true)
    throw new BallotError("This account has voted already. Nothing was sent.");
  const isOver = async () => ((await stateOf(proposal, wallet)) ?? "active") !== "active";
  const end = await send({ from, ...ballotOf(proposal, support, reason) }, input, async () => {
    const isCounted = await hasVoted(proposal, from, wallet);
    if (isCounted === null) return "unread";

    return isCounted ? "done" : (await isOver()) ? "too late" : "open";
  });
  if (end === "done") return power;
  if (end === "too late")
    throw new BallotError("Your vote was not counted: voting ended before it reached the chain.");
  const why = (await isOver()) ? "voting had ended" : "the chain refused it";
  throw new BallotError(`Your vote was not counted: ${why}. The network fee is spent.`);
}

const REFUSED = "The chain refused it. The network fee is spent.";

/** Gives the account's votes to an address, or to the account itself where none is named. Resolves with the delegate. */
export async function delegate(token: string, named: string | null, sending: Sending): Promise<string> {
  const from = await connect(sending);
  const to = named ?? from;
  const look = async (): Promise<Progress> => {
    const present = await ask(token, sending.wallet, "delegates(address)", from);

    return present === null ? "unread" : present === BigInt(to) ? "done" : "open";
  };
  if ((await look()) === "done")
    throw new BallotError("This account's votes are delegated there already. Nothing was sent.");
  const end = await send({ from, ...delegationOf(token, to) }, sending, look);
  if (end !== "done") throw new BallotError(REFUSED);
  return to;
}

/** Queues, executes or cancels a proposal. The transaction is tried first, so that one that must fail costs no fee. */
export async function advance(
  proposal: Proposal,
  goal: "queued" | "executed" | "canceled",
  transaction: Transaction,
  sending: Sending,
): Promise<void> {
  const { wallet } = sending;
  const from = await connect(sending);
  const look = async (): Promise<Progress> => {
    const state = await stateOf(proposal, wallet);
    if (state === undefined) return "unread";
    if (state === goal || (state === "executed" && goal === "queued")) return "done";
    return state === "canceled" || state === "expired" || state === "executed" ? "too late" : "open";
  };
  const done = goal === "canceled" ? "cancelled" : goal;
  const tooLate =
    goal === "canceled" ? "The proposal was executed first." : "The proposal was cancelled, or has expired.";
  if ((await look()) === "done") throw new BallotError(`It is ${done} already. Nothing was sent.`);
  await wallet
    .request({ method: "eth_call", params: [{ from, ...transaction }, "latest"] })
    .catch((error: unknown) => {
      throw new BallotError(`It cannot be ${done} now. ${sentenceOf(error)}`);
    });
  const end = await send({ from, ...transaction }, sending, look);
  if (end !== "done") throw new BallotError(end === "reverted" ? REFUSED : tooLate);
}

/** Shows a canceller the calls of an exempt proposal. The transaction is tried first, as in `advance`. */
export async function recordExemption(transaction: Transaction, sending: Sending): Promise<void> {
  const call = { from: await connect(sending), ...transaction };
  await sending.wallet.request({ method: "eth_call", params: [call, "latest"] }).catch((error: unknown) => {
    throw new BallotError(`It cannot be recorded now. ${sentenceOf(error)}`);
  });

  if ((await send(call, sending, () => Promise.resolve("unread"))) !== "done") throw new BallotError(REFUSED);
}
