// Money that goes from one of the DAO's holdings to another is no payment.
import type { Hex } from "../../lib/hex.ts";
import type { ProposalSnapshot } from "../snapshot.ts";
import { sum } from "../tally.ts";
import type { Effect, Move } from "./called.ts";
import { QUOTED_ASSETS, isOwn } from "./purses.ts";

export const WITHDRAWAL = /^(withdraw|redeem)\(uint256,address,address\)$/;
export const AAVE_WITHDRAWAL = "withdraw(address,uint256,address)";
export const DEPOSIT = "deposit(uint256,address)";

/** Aave burns one aToken for each token that it pays. */
function findPoolMove({ call, target, to, money }: Effect, snapshot: ProposalSnapshot): Move | undefined {
  const isWatched = snapshot.simulation?.pools?.some((one) => one.isWatched && one.pool === target);
  const isMade = call?.when === "now" && !call.isRemote && isOwn(call.caller, snapshot);
  if (!isWatched || !isMade || call.signature !== AAVE_WITHDRAWAL || !money?.amount || !isOwn(to, snapshot))
    return undefined;

  const [from] =
    Object.entries(snapshot.assets).find(
      ([, { underlying, quotedShares }]) => underlying === money.token && quotedShares === QUOTED_ASSETS,
    ) ?? [];
  return from === undefined
    ? undefined
    : { token: money.token, amount: money.amount, from: from as Hex, to: null };
}

/** The DAO may take its money out of any vault, but only its own vaults keep it in the treasury. */
function findMove({ call, target, to, money }: Effect, snapshot: ProposalSnapshot): Move | undefined {
  const { underlying: token, quotedShares, isOwnVault } = snapshot.assets[target] ?? {};
  const isMade = call?.when === "now" && !call.isRemote && isOwn(call.caller, snapshot);
  if (!isMade || token === undefined || !quotedShares) return undefined;

  const [first, receiver] = call.args ?? [];
  if (call.signature === DEPOSIT && isOwnVault && isOwn(receiver as Hex, snapshot))
    return { token, amount: first as bigint, from: null, to: target };

  const isWithdrawal = WITHDRAWAL.test(call.signature ?? "") && money?.token === target;
  if (!isWithdrawal || money.amount === null || !isOwn(money.from, snapshot) || !isOwn(to, snapshot))
    return undefined;

  const amount = money.assets ?? (money.amount * QUOTED_ASSETS) / quotedShares;
  return { token, amount, from: target, to: null };
}

/**
 * The effects with moves in the place of their calls, and the snapshot without what those moves explain of the simulated
 * balances. Whatever a vault pays less than it should therefore still counts as leaving.
 */
export function takeOutMoves(
  effects: readonly Effect[],
  snapshot: ProposalSnapshot,
): { readonly effects: readonly Effect[]; readonly snapshot: ProposalSnapshot } {
  const found = effects.map((effect) => findMove(effect, snapshot) ?? findPoolMove(effect, snapshot));
  const moves = found.filter((move) => move !== undefined);
  const { simulation, assets, accounts } = snapshot;

  const join = (move: Move): Move => {
    const [out, into] = [
      moves.filter(({ to }) => to === null),
      moves.filter(({ from }) => from === null),
    ].map((side) => side.filter(({ token, amount }) => token === move.token && amount === move.amount));
    return out?.length === 1 && into?.length === 1
      ? { ...move, from: out[0]?.from ?? null, to: into[0]?.to ?? null }
      : move;
  };

  // An allowance that a deposit uses up belongs to that move.
  const findSpending = ({ kind, to, money }: Effect): Move | undefined =>
    moves.find(
      (move) =>
        kind === "approval" && move.to === to && move.token === money?.token && move.amount === money.amount,
    );

  const told = effects.map((effect, place): Effect => {
    const move = found[place] ?? findSpending(effect);
    if (move === undefined) return effect;

    const own = { kind: "move", call: effect.call, target: effect.target, to: null, move } as const;
    return { ...own, move: join(move), byItself: found[place] ? own : effect };
  });
  if (moves.length === 0 || simulation?.reverts !== null || accounts === null)
    return { effects: told, snapshot };

  const explained = moves.flatMap(({ token, amount, from }) => {
    if (from === null) return { token, amount };

    // A vault rounds its shares up.
    const shares = (amount * (assets[from]?.quotedShares ?? 0n)) / QUOTED_ASSETS + 1n;
    return [
      { token, amount: -amount },
      { token: from, amount: shares },
    ];
  });
  const balances = [...Map.groupBy(explained, ({ token }) => token)].map(([token, own]) => ({
    token,
    holder: accounts.executor,
    before: 0n,
    after: sum(own.map(({ amount }) => amount)),
  }));

  return {
    effects: told,
    snapshot: { ...snapshot, simulation: { ...simulation, balances: [...simulation.balances, ...balances] } },
  };
}
