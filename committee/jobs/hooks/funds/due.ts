// What an incentive gate or an edge of the treasury needs now. A simulation decides, so no call is made in vain.
import { readAllLogs, topicOf } from "../../../chain/logs.ts";
import type { Rpc } from "../../../chain/rpc.ts";
import { toBeHex } from "ethers";
import { gateAbi, gateRoundsAbi, oracleAbi, rebalancerAbi, stakingGateAbi } from "../../../lib/abi.ts";
import type { Call, View } from "../../../lib/calls.ts";
import type { Hex } from "../../../lib/hex.ts";
import { tokenAbi, tokenVaultAbi } from "../../../lib/token.ts";
import { decodeAnswers, readPending, simulate } from "../pending.ts";
import type { PendingDeps } from "../pending.ts";

export interface FundDeps extends PendingDeps {
  readonly rpc: Pick<Rpc, "callPending" | "send" | "head">;
}

export interface Due {
  readonly call?: View;
  /** What the score asks for, and no call can do. */
  readonly problem?: string;
}

/** IIncentiveGate.Word. */
export const WORD = { silence: 0n, breach: 1n, between: 2n, calm: 3n } as const;

/** Of ITreasuryRebalancer.Reason. */
export const REASON = {
  none: 0n,
  unknown: 1n,
  halted: 2n,
  dropped: 3n,
  noScore: 5n,
  oldScore: 6n,
  eventChanged: 7n,
  noReference: 9n,
} as const;

const UNREAD: Due = { problem: "it does not answer" };

export async function findGateDue(address: Hex, deps: FundDeps): Promise<Due> {
  const gate = gateAbi.at(address);
  const views = [
    gate.word(),
    gate.suspended(),
    gate.calmRounds(),
    gate.follow(),
    gate.suspended(),
    gate.calmRounds(),
  ] as const;
  const results = await simulate(views, deps);
  const [word, wasSuspended, before, , isSuspended, after] = decodeAnswers([...views], results);

  if (word === null || before === null || after === null) return UNREAD;
  if (results[3]?.ok !== true)
    return { problem: "it cannot switch its rewards: check that it is their admin" };

  // After a round that nobody counted, the row begins anew, and a row of one then looks unchanged.
  const mayBeginAnew = isSuspended === true && word === WORD.calm && before === 1n && after === 1n;
  const hasCounted = word === WORD.calm && after !== before;
  if (isSuspended !== wasSuspended || hasCounted || (mayBeginAnew && !(await isRoundCounted(address, deps))))
    return { call: gate.follow() };

  return isSuspended ? {} : findReleaseDue(address, deps);
}

async function isRoundCounted(address: Hex, deps: FundDeps): Promise<boolean> {
  const { rpc, signal } = deps;
  const [oracle, marketId] = await readPending(
    [gateAbi.at(address).oracle(), gateAbi.at(address).marketId()],
    deps,
  );
  const [score] =
    oracle && marketId ? await readPending([oracleAbi.at(oracle).score(marketId)], deps) : [null];
  if (score === null) return false;

  const { round, blockNumber } = score[0];
  const query = { address, topics: [topicOf(gateRoundsAbi, "RoundCounted"), toBeHex(round, 32)] };
  return (await readAllLogs(rpc, query, blockNumber, (await rpc.head(signal)).number, signal)).length > 0;
}

/** A staking contract gets its rewards period by period. */
async function findReleaseDue(address: Hex, deps: FundDeps): Promise<Due> {
  const gate = stakingGateAbi.at(address);
  const [distributor, release] = await simulate([gate.distributor(), gate.release()], deps);
  if (distributor?.ok !== true || release === undefined) return {};
  if (release.ok) return { call: gate.release() };

  switch (stakingGateAbi.getError(release.data.slice(0, 10).padEnd(10, "0"))?.name) {
    case "PeriodRunning":
    case "NoEmission":
      return {};
    case "NotEnoughRewards":
      return { problem: "it holds less than the rewards of one period: the DAO must send it more" };
    default:
      return {
        problem:
          "it cannot begin a period: check that it feeds the staking contract, with periods of 7 days at most",
      };
  }
}

const BROKEN = new Map<bigint, string>([
  [REASON.unknown, 'the rebalancer does not know it: deploy it, or correct "hooks.treasury"'],
  [REASON.eventChanged, "its market has another event by now: run deploy again"],
]);

/** A vault may promise more than it can pay out, so smaller parts are tried too. */
const PARTS = [2n, 4n, 8n, 16n];

export async function findEdgeDue(address: Hex, edgeId: Hex, deps: FundDeps): Promise<Due> {
  const rebalancer = rebalancerAbi.at(address);
  // With no shares, this counts the round and moves nothing.
  const count = rebalancer.rebalanceUpTo(edgeId, 0);
  const [preview, edge, holder, before] = await readPending(
    [
      rebalancer.preview(edgeId),
      rebalancer.edgeOf(edgeId),
      rebalancer.treasury(),
      rebalancer.stateOf(edgeId),
    ],
    deps,
  );
  if (preview === null || edge === null || holder === null || before === null) return UNREAD;

  const broken = BROKEN.get(preview.reason);
  if (broken !== undefined) return { problem: broken };

  const [, after] = await readPending([count, rebalancer.stateOf(edgeId)], deps);
  if (after === null) return UNREAD;

  const isLeaving = after.highRow > 0n;
  if (!isLeaving && (after.calmRow === 0n || after.outstanding === 0n)) return {};

  const source = isLeaving ? edge.from : edge.refuge;
  const held = await readHeld(source, holder, isLeaving ? null : after.outstanding, deps);
  if (held !== null && held.assets < edge.minMove) return {};

  // A round that is not counted breaks the row, so it is counted even while the funds cannot move.
  const counting = after.lastRound > before.lastRound ? { call: count } : {};
  if (preview.reason === REASON.noReference || held === null)
    return { ...counting, problem: "a vault does not tell what its shares are worth, so nothing moves" };
  if (preview.reason !== REASON.none) return counting;

  const [total] = await readPending([rebalancer.totalCap()], deps);
  const room = [after.leftToday, total?.leftToday ?? 0n, held.assets].reduce((a, b) => (a < b ? a : b));
  if (room < edge.minMove) return counting;

  const shares = (held.shares * room) / held.assets;
  const moves = [
    rebalancer.rebalance([edgeId]),
    ...PARTS.map((part) => rebalancer.rebalanceUpTo(edgeId, shares / part)),
  ];
  for (const move of moves)
    if (await movesFunds(move, edgeId, before.outstanding, deps)) return { call: move };

  return {
    ...counting,
    problem:
      "the funds cannot move: a vault refuses, the move would lose too much, or the treasury has not approved its shares",
  };
}

async function movesFunds(
  move: Call & View,
  edgeId: Hex,
  outstanding: bigint,
  deps: FundDeps,
): Promise<boolean> {
  const [, after] = await readPending([move, rebalancerAbi.at(move.target).stateOf(edgeId)], deps);

  return after !== null && after.outstanding !== outstanding;
}

/** The treasury's shares of a vault, up to `most`, and their worth. Null where the vault does not say. */
async function readHeld(vault: Hex, holder: Hex, most: bigint | null, deps: FundDeps) {
  const [balance] = await readPending([tokenAbi.at(vault).balanceOf(holder)], deps);
  if (balance === null) return null;

  const shares = most !== null && most < balance ? most : balance;
  const [assets] = await readPending([tokenVaultAbi.at(vault).convertToAssets(shares)], deps);
  return assets === null ? null : { shares, assets };
}
