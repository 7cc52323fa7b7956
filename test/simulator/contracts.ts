// RiskOracle.submit and PauseGuardian.emergencyRaise, rule by rule. replay.ts holds them to the real contracts.
import { guardianAbi, oracleAbi, revertsAbi } from "../../committee/lib/abi.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { orderDigest, RUNGS } from "../../committee/consensus/orders/order.ts";
import type { MemberSignature, Order } from "../../committee/consensus/orders/order.ts";
import { countVotes } from "../../committee/consensus/quorum/aggregate.ts";
import { observationDigest } from "../../committee/consensus/report/observation.ts";
import { unpackScores } from "../../committee/consensus/report/scores.ts";
import { recoverSigner } from "../../committee/consensus/report/verify.ts";
import { Cache } from "./keys.ts";
import { AT, DOMAIN, EMERGENCY_SECONDS, MAX_AGE_SECONDS, MIN_MODELS } from "./state.ts";
import { ORDER_DOMAIN, ROUND_SECONDS, setupAfter, WATCHED } from "./state.ts";
import type { Block, Setup, State } from "./state.ts";

export interface Call {
  readonly to: Hex;
  readonly data: Hex;
}

/** Where a transaction runs: on a state, in a block of this time that follows `parent`. */
export interface Place {
  readonly state: State;
  readonly parent: Block;
  readonly time: number;
}

/** The state after a transaction, or the name of the error with which it reverts. */
export type Result = State | string;

const [SUBMIT, RAISE] = [oracleAbi.selectorOf("submit"), guardianAbi.selectorOf("emergencyRaise")];

export const isTransaction = (data: string): boolean => data.startsWith(SUBMIT) || data.startsWith(RAISE);

export const execute = ({ to, data }: Call, place: Place): Result =>
  to === AT.oracle ? submit(reportIn(data), place) : raise(orderIn(data), place);

/** The error's selector, with zeros for its arguments. */
export function revertData(name: string): Hex {
  let data = "0x";
  revertsAbi.forEachError((error) => {
    if (error.name === name) data = error.selector + "0".repeat(64 * error.inputs.length);
  });
  return data as Hex;
}

/** Calldata by the index of a word. */
function wordsIn(data: Hex) {
  const bytes = (index: number, length = 32): Hex =>
    `0x${data.slice(10 + 64 * index, 10 + 64 * index + 2 * length)}`;
  return {
    bytes,
    number: (index: number) => Number(bytes(index)),
    big: (index: number) => BigInt(bytes(index)),
  };
}

const reports = new Cache<ReturnType<typeof decodeReport>>();
export const reportIn = (data: Hex) => reports.of(data, () => decodeReport(data));

function decodeReport(data: Hex) {
  const { bytes, number, big } = wordsIn(data);
  const observations = Array.from({ length: number(7) }, (_, i) => {
    const at = 8 + number(8 + i) / 32;
    const roots = { snapshotRoot: bytes(at + 1), explanationRoot: bytes(at + 2) };
    const said = { ...roots, scores: bytes(at + 7, number(at + 6)) };
    return { member: number(at), said, r: bytes(at + 4), vs: bytes(at + 5) };
  });
  const header = { round: big(1), observedAt: big(2), blockNumber: big(3), blockHash: bytes(4) };
  return { header, mask: number(5), observations };
}

export function orderIn(data: Hex): { order: Order; signatures: MemberSignature[] } {
  const { bytes, number, big } = wordsIn(data);
  const rungs = { rung: RUNGS[number(1)]!, from: RUNGS[number(2)]! };
  const terms = { nonce: big(3), validUntil: big(4), committeeDigest: bytes(5), reasonHash: bytes(6) };
  const signatures = Array.from({ length: number(8) }, (_, i) => ({
    member: number(9 + 3 * i),
    r: bytes(10 + 3 * i),
    vs: bytes(11 + 3 * i),
  }));
  return { order: { marketId: bytes(0), ...rungs, ...terms }, signatures };
}

function faultOfSigners(signatures: readonly MemberSignature[], { members }: Setup): string | null {
  if (signatures.some(({ member }, i) => member <= (signatures[i - 1]?.member ?? -1)))
    return "MembersNotAscending";
  if (signatures.some(({ member }) => member >= members.length)) return "UnknownMember";
  return signatures.some(({ member }) => members[member]!.suspended) ? "MembersSuspended" : null;
}

function faultOfHeader({ header }: ReturnType<typeof reportIn>, { parent, time }: Place): string | null {
  if (header.round !== header.observedAt / BigInt(ROUND_SECONDS)) return "WrongRound";
  if (header.observedAt < time - MAX_AGE_SECONDS) return "ReportTooOld";
  if (header.blockNumber > parent.number) return "BlockNotPast";
  let block = parent;
  while (block.number > header.blockNumber) block = block.parent!;
  return block.hash === header.blockHash ? null : "WrongBlockHash";
}

function submit(report: ReturnType<typeof reportIn>, place: Place): Result {
  const { header, mask, observations } = report;
  const { setup, scores } = place.state;
  const { markets, members, quorum, configDigest } = setup;
  const chosen = markets.filter((_, index) => (mask >> index) & 1);
  const fault =
    faultOfHeader(report, place) ??
    (mask >> markets.length === 0 ? null : "MarketMaskOutOfRange") ??
    (chosen.some(({ id }) => (scores[id]?.round ?? 0n) >= header.round) ? "StaleReport" : null) ??
    faultOfSigners(observations, setup);
  if (fault !== null) return fault;
  if (observations.length < quorum) return "TooFewObservations";
  for (const { member, said, ...signature } of observations) {
    const { modelHash, signer } = members[member]!;
    if (said.scores.length !== 2 + 4 * markets.length) return "WrongScoresLength";
    const digest = observationDigest(DOMAIN, { ...header, ...said, configDigest, modelHash });
    if (recoverSigner(digest, signature) !== signer) return "InvalidSignature";
  }
  if (new Set(observations.map(({ member }) => members[member]!.modelHash)).size < MIN_MODELS)
    return "TooFewModels";
  const stored = chosen.flatMap((market) => {
    const ballots = observations.map(({ member, said }) => ({
      ...members[member]!,
      ...unpackScores(said.scores, markets.length)![markets.indexOf(market)]!,
    }));
    const { scoreBps } = countVotes(ballots, { quorum, minModels: MIN_MODELS, minOperators: 1 });
    return scoreBps === null ? [] : [[market.id, { ...header, scoreBps }] as const];
  });
  if (stored.length === 0) return "NothingToStore";
  return { ...place.state, scores: { ...scores, ...Object.fromEntries(stored) } };
}

/** An order stays valid while only weights move, so each digest since the last suspension or return counts. */
function listDigestsForOrders({ changes, members }: Setup): readonly Hex[] {
  const first = Math.max(
    0,
    changes.findLastIndex((change) => "member" in change),
  );

  return changes
    .slice(first)
    .map((_, later) => setupAfter(members.length, changes.slice(0, first + later + 1)).committeeDigest);
}

/** The policy's ceiling is the highest rung, and its budget is never spent. */
function raise({ order, signatures }: ReturnType<typeof orderIn>, { state, time }: Place): Result {
  const { ladder, setup } = state;
  const rung = RUNGS.indexOf(order.rung);
  if (order.marketId !== WATCHED) return "MarketUnknown";
  if (ladder.rung >= rung) return state;
  if (RUNGS.indexOf(order.from) !== ladder.rung) return "LadderMoved";
  if (order.nonce !== ladder.nonce) return "WrongNonce";
  if (order.validUntil < time) return "OrderExpired";
  if (order.validUntil > time + EMERGENCY_SECONDS) return "OrderValidTooLong";
  const fault = faultOfSigners(signatures, setup);
  if (fault !== null) return fault;
  if (!listDigestsForOrders(setup).includes(order.committeeDigest)) return "WrongCommittee";
  if (signatures.length < setup.quorum) return "TooFewSigners";
  const digest = orderDigest(ORDER_DOMAIN, order);
  if (signatures.some((one) => recoverSigner(digest, one) !== setup.members[one.member]!.signer))
    return "InvalidSignature";
  return { ...state, ladder: { rung, nonce: ladder.nonce + 1n, since: time } };
}
