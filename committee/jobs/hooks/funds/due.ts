// What an incentive gate or an edge of the treasury needs now. A simulation decides, so no call is made in vain.
import { keccak256, toBeHex } from "ethers";
import { readAllLogs, topicOf } from "../../../chain/logs.ts";
import type { Rpc } from "../../../chain/rpc.ts";
import { distributorAbi } from "../../../proposing/funds.ts";
import { gateAbi, gateRoundsAbi, oracleAbi, rebalancerAbi, stakingGateAbi } from "../../../lib/abi.ts";
import type { Call, View } from "../../../lib/calls.ts";
import type { Hex } from "../../../lib/hex.ts";
import { tokenAbi, tokenVaultAbi } from "../../../lib/token.ts";
import { decodeAnswers, readPending, simulate } from "../pending.ts";
import type { PendingDeps } from "../pending.ts";
import { FOREIGN_RATE, REASON, hasForeignRate, listObstacles } from "./obstacles.ts";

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

const UNREAD: Due = { problem: "it does not answer" };

/** Who has the say over a gate's rewards, and whether its market still has the event that the gate was made for. */
async function readStanding(address: Hex, deps: FundDeps) {
  const gate = gateAbi.at(address);
  const [manager, reward, distributor, oracle, marketId, eventHash] = await readPending(
    [
      gate.emissionManager(),
      gate.reward(),
      stakingGateAbi.at(address).distributor(),
      gate.oracle(),
      gate.marketId(),
      gate.eventHash(),
    ],
    deps,
  );
  const adminView =
    distributor === null
      ? manager && reward && distributorAbi.at(manager).getEmissionAdmin(reward)
      : distributorAbi.at(distributor).rewardsDistribution();
  if (adminView === null || oracle === null || marketId === null) return null;

  const results = await simulate([adminView, oracleAbi.at(oracle).marketOf(marketId)], deps);
  const [admin] = decodeAnswers([adminView], results.slice(0, 1));
  const market = results[1];

  return admin && { admin, hasEvent: market?.ok === true && keccak256(market.data) === eventHash };
}

/** @param listed all gates that the node calls, of which one may take another's place */
export async function findGateDue(address: Hex, listed: readonly Hex[], deps: FundDeps): Promise<Due> {
  const standing = await readStanding(address, deps);
  if (standing === null) return UNREAD;
  if (standing.admin !== address) {
    if (listed.includes(standing.admin)) return {};

    const isPaid = await hasForeignRate(address, (views) => readPending(views, deps));
    const first = isPaid ? "have their admin set their rate to 0 and " : "";

    return {
      problem: `it is not the admin of its rewards: ${first}make it that, or run config for the gate that is`,
    };
  }

  // A gate that no longer follows a score still pays its staking contract.
  const due = await findGateCall(address, deps);
  const problem = "its market has another event by now: run deploy for a new gate, and then config";
  return standing.hasEvent ? due : { ...due, problem };
}

async function findGateCall(address: Hex, deps: FundDeps): Promise<Due> {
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
  if (results[3]?.ok !== true) return { problem: "it cannot switch its rewards" };

  // After a round that nobody counted, the row begins anew, and a row of one then looks unchanged.
  const mayBeginAnew = isSuspended === true && word === WORD.calm && before === 1n && after === 1n;
  const hasCounted = word === WORD.calm && after !== before;
  if (isSuspended !== wasSuspended || hasCounted || (mayBeginAnew && !(await isRoundCounted(address, deps))))
    return { call: gate.follow() };

  if (!isSuspended) return findReleaseDue(address, deps);

  return (await hasForeignRate(address, (some) => readPending(some, deps))) ? { problem: FOREIGN_RATE } : {};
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

/** A vault may promise more than it can pay out, so smaller parts are tried too. */
const PARTS = [2n, 4n, 8n, 16n];

/** @param listed all edges of this rebalancer */
export async function findEdgeDue(
  address: Hex,
  edgeId: Hex,
  listed: readonly Hex[],
  deps: FundDeps,
): Promise<Due> {
  const obstacles = await listObstacles(address, edgeId, (views) => readPending(views, deps));
  const others = listed.filter((id) => id !== edgeId);
  const due = await findEdgeCall(address, edgeId, others, deps);

  const problem = [...obstacles, ...(due.problem === undefined ? [] : [due.problem])].join("; ");
  return obstacles.length === 0
    ? due
    : { ...due, problem: `${problem}. Run check, and after any deploy run config` };
}

async function findEdgeCall(address: Hex, edgeId: Hex, others: readonly Hex[], deps: FundDeps): Promise<Due> {
  const rebalancer = rebalancerAbi.at(address);
  // With no shares, this counts the round and moves nothing.
  const count = rebalancer.rebalanceUpTo(edgeId, 0);
  const [preview, edge, holder, total, before, , after] = await readPending(
    [
      rebalancer.preview(edgeId),
      rebalancer.edgeOf(edgeId),
      rebalancer.treasury(),
      rebalancer.totalCap(),
      rebalancer.stateOf(edgeId),
      count,
      rebalancer.stateOf(edgeId),
    ],
    deps,
  );
  if (!preview || !edge || !holder || !total || !before || !after) return UNREAD;

  const isLeaving = after.highRow > 0n;
  const isCapped = edge.dailyCap < edge.minMove || total.dailyCap < edge.minMove;
  // High rounds are counted under any cap, so that the funds leave as soon as it is raised.
  const isReturning = after.calmRow > 0n && after.outstanding > 0n && !isCapped;
  if (!after.enabled || !(isLeaving || isReturning)) return {};

  const source = isLeaving ? edge.from : edge.refuge;
  const held = await readHeld(source, holder, isLeaving ? null : after.outstanding, deps);

  // A round that is not counted breaks the row, so it is counted even while the funds cannot move.
  const counting = after.lastRound > before.lastRound ? { call: count } : {};
  if (held !== null && held.assets < edge.minMove) {
    // Another edge may bring funds into the vault that this score condemns. A return can wait.
    const siblings = isLeaving ? await listWorking(address, others, deps) : [];

    return siblings.some(({ from, refuge }) => [from, refuge].includes(source)) ? counting : {};
  }
  if (preview.reason === REASON.noReference || held === null)
    return { ...counting, problem: "a vault does not tell what its shares are worth, so nothing moves" };
  if (preview.reason !== REASON.none) return counting;

  const room = [after.leftToday, total.leftToday, held.assets].reduce((a, b) => (a < b ? a : b));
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
    problem: "the funds cannot move: a vault refuses, or the move would lose too much",
  };
}

async function listWorking(address: Hex, ids: readonly Hex[], deps: FundDeps) {
  const rebalancer = rebalancerAbi.at(address);
  const read = await Promise.all(
    ids.map((id) => readPending([rebalancer.edgeOf(id), rebalancer.stateOf(id)], deps)),
  );

  return read.flatMap(([edge, state]) => (edge !== null && state?.enabled === true ? [edge] : []));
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
