import { id as hashOfText } from "ethers";
import { bravoAbi, readCount } from "../governance/bravo.ts";
import { readTimepoints } from "../governance/dao.ts";
import { calldataOf } from "../governance/proposals/decode/calls.ts";
import { ETHER } from "../governance/proposals/effects/called.ts";
import { accountOf } from "../governance/proposals/effects/list.ts";
import type { ProposalSnapshot } from "../governance/proposals/snapshot.ts";
import { sum } from "../governance/proposals/tally.ts";
import { conditionAbi, governorAbi, oracleAbi, votesAbi } from "../lib/abi.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import { readOptionalViews, view } from "../market/views.ts";
import { toScore } from "./markets.ts";
import { RISK_CLASSES, RISK_REASONS, VOTE_STATES } from "./types.ts";
import type { ConditionState, RiskState, VoteState } from "./types.ts";
import { wordsOf } from "./words.ts";

const TOKEN_DECIMALS = 18;

/** A vote as far as its snapshot tells: one that has not begun, and that nobody has scored. */
export function voteOf(snapshot: ProposalSnapshot, governor: Hex, marketId: Hex): VoteState {
  const { dao, id, title, description, timing, proposer, power, simulation } = snapshot;
  const quorum = power.quorum?.toString() ?? null;
  return {
    id,
    governor,
    marketId,
    dao,
    state: "pending",
    title: title ?? "",
    text: description ?? "",
    proposer: proposer.address,
    token: power.token,
    opensAt: timing.voteStart,
    closesAt: timing.voteEnd,
    tally: {
      for: "0",
      against: "0",
      abstain: "0",
      needed: quorum,
      neededWithoutGate: quorum,
      decimals: TOKEN_DECIMALS,
    },
    risk: null,
    score: null,
    loans: simulation?.loans ?? [],
    ...wordsOf(snapshot),
  };
}

export type Governor = Awaited<ReturnType<typeof readGovernor>>;

/** The same as it stands on the chain; null where the governor does not know it. */
export async function readVote(
  vote: VoteState,
  snapshot: ProposalSnapshot,
  { times, timelock, bands }: Governor,
  at: PinnedReader,
): Promise<VoteState | null> {
  const { id, governor, tally, token } = vote;
  const views = [
    ...["state", "proposalDeadline", "proposalRisk", "proposalEta"].map((name) =>
      view(governorAbi, governor, name, [id]),
    ),
    view(votesAbi, token ?? governor, "decimals"),
  ];
  const [[state, deadline, risk, eta, decimals], { votes, bravoEta }, conditions] = await Promise.all([
    readOptionalViews(views, at),
    readCount(governor, id, at),
    readConditions(snapshot, at),
  ]);
  if (typeof state !== "bigint") return null;
  const [against = 0n, inFavour = 0n, abstain = 0n] = votes ?? [];
  const gate = risk as RiskTuple | null;
  return {
    ...vote,
    conditions,
    state: VOTE_STATES[Number(state)] ?? "canceled",
    closesAt: typeof deadline === "bigint" ? Number(await times.momentOf(deadline)) : vote.closesAt,
    tally: {
      ...tally,
      for: inFavour.toString(),
      against: against.toString(),
      abstain: abstain.toString(),
      // Zero stands for "not known yet".
      needed:
        gate === null ? tally.needed : gate.quorumRequired === 0n ? null : gate.quorumRequired.toString(),
      decimals: typeof decimals === "bigint" ? Number(decimals) : TOKEN_DECIMALS,
    },
    risk: gate && riskOf(gate, bands),
    steps: stepsOf(snapshot, timelock !== null, bravoEta !== null),
    executableAt: Number(eta ?? bravoEta) || null,
  };
}

/** Each condition beside the score that it asks for. */
export async function readConditions(
  snapshot: ProposalSnapshot,
  at: PinnedReader,
): Promise<ConditionState[]> {
  const conditions = (accountOf(snapshot)?.effects ?? []).filter(
    ({ kind, call }) => kind === "condition" && !call?.isRemote,
  );
  const read = conditions.map(async ({ target, subject, after, call }) => {
    const marketId = subject as Hex;
    const asked = [
      view(conditionAbi, target, "oracle"),
      view(conditionAbi, target, "requireScoreBelow", call?.args ?? []),
    ];
    const [oracle, passed] = await readOptionalViews(asked, at);
    const [answer] =
      typeof oracle === "string"
        ? await readOptionalViews([view(oracleAbi, lowerHex(oracle), "score", [marketId])], at)
        : [];
    const score = toScore(answer);
    const nowBps = score?.status === "fresh" ? score.scoreBps + score.spreadBps : null;
    return { marketId, belowBps: Number(after), nowBps, holds: nowBps !== null && passed !== null };
  });
  return Promise.all(read);
}

function stepsOf(
  snapshot: ProposalSnapshot,
  hasTimelock: boolean,
  isBravo: boolean,
): NonNullable<VoteState["steps"]> | null {
  const { id, actions, description, accounts, assets } = snapshot;
  if (actions === null || description === null) return null;
  const values = actions.map(({ value }) => value);
  const args = isBravo
    ? [id]
    : [actions.map(({ target }) => target), values, actions.map(calldataOf), hashOfText(description)];
  const encode = (name: string) => (isBravo ? bravoAbi : governorAbi).encodeFunctionData(name, args) as Hex;
  // Bravo passes the calls' ether on from whoever executes. OpenZeppelin's timelock pays what it has.
  const held = isBravo || accounts === null ? 0n : (assets[ETHER]?.balances[accounts.executor] ?? 0n);
  const value = sum(values) > held ? sum(values) - held : 0n;
  return { queue: hasTimelock ? encode("queue") : null, execute: encode("execute"), value: value.toString() };
}

const isOpen = ({ state }: VoteState): boolean => state === "pending" || state === "active";
const concernOf = ({ score, review }: VoteState): number =>
  score === null ? (review?.scoreBps ?? 0) : score.scoreBps + score.spreadBps;

/** Open ones by their end, the riskiest of one end first; then the others, the newest first. */
export function openFirst(a: VoteState, b: VoteState): number {
  if (isOpen(a) !== isOpen(b)) return isOpen(a) ? -1 : 1;
  if (!isOpen(a)) return b.closesAt - a.closesAt;
  return a.closesAt - b.closesAt || concernOf(b) - concernOf(a);
}

interface Bands {
  readonly elevatedFrom: bigint;
  readonly strictFrom: bigint;
}

/** What all of a governor's votes have in common. */
export async function readGovernor(governor: Hex, block: Block, at: PinnedReader) {
  const views = ["riskSettings", "timelock"].map((name) => view(governorAbi, governor, name));
  const [[bands, timelock], times] = await Promise.all([
    readOptionalViews(views, at),
    readTimepoints(governor, block, at),
  ]);
  return {
    times,
    timelock: typeof timelock === "string" ? lowerHex(timelock) : null,
    bands: bands as Bands | null,
  };
}

type RiskTuple = Readonly<
  Record<"class" | "reason" | "score" | "spread" | "quorumRequired" | "extraDelay", bigint>
> & { readonly isFinal: boolean };

/** The gate's view of a proposal. */
function riskOf(gate: RiskTuple, bands: Bands | null): RiskState {
  const reason = RISK_REASONS[Number(gate.reason)] ?? "no-score-in-time";
  return {
    class: RISK_CLASSES[Number(gate.class)] ?? "Strict",
    reason,
    isFinal: gate.isFinal,
    riskBps: reason === "scored" ? Number(gate.score + gate.spread) : null,
    elevatedFromBps: bands && Number(bands.elevatedFrom),
    strictFromBps: bands && Number(bands.strictFrom),
    extraDelaySeconds: Number(gate.extraDelay),
  };
}
