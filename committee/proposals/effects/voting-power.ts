// Whoever gets a quorum of votes can pass later proposals alone, however small a part of the treasury those tokens are.
import type { Hex } from "../../lib/hex.ts";
import type { ProposalSnapshot } from "../snapshot.ts";
import { larger, measureQuorum, ramp, ratio, sum } from "../tally.ts";
import { ETHER as NOBODY } from "./called.ts";
import type { Effect, Weighed } from "./called.ts";
import { GRAVE } from "./parameters.ts";
import { ALL, countLeaving, isOwn, toVotes } from "./purses.ts";

const VOTING_POWER = "voting power";
/** The effect's subject, if a call delegates some of the votes. */
export const DELEGATED = "delegated votes";

/** Of the quorum: a tenth is an ordinary grant, about half is Elevated, and all of it decides alone. */
const HANDED_OVER = [0.1, 1] as const;

/** Whether the effect is the sum of the votes that a proposal hands over. */
export const isVotingPower = ({ what, call }: Effect): boolean => what === VOTING_POWER && call === null;

/** A market of Compound v2 delegates the tokens that it holds. The call does not say which token that is. */
const MARKET_DELEGATION = "_delegateCompLikeTo(address)";

export function isDelegationOf(token: Hex | null, { call, target, money }: Effect): boolean {
  if (call === null || call.isRemote || money !== undefined) return false;

  return call.signature === MARKET_DELEGATION || (call.signature === "delegate(address)" && target === token);
}

/** The account whose votes a delegation gives away; null for whoever executes the proposal. */
export const findDelegator = ({ call, target }: Effect): Hex | null =>
  call?.signature === MARKET_DELEGATION ? target : (call?.caller ?? null);

/** All votes that are paid, approved, minted or delegated, as one effect. An ordinary grant has none. */
export function weighVotingPower(effects: readonly Effect[], snapshot: ProposalSnapshot): Weighed[] {
  const { token } = snapshot.power;
  const quorum = measureQuorum(snapshot.power);
  const isRecorded = snapshot.actions?.every(({ calldata }) => calldata !== null);
  if (token === null || quorum === null || !isRecorded) return [];

  const here = effects.filter(({ call }) => !call?.isRemote);
  const moves = here.filter(
    ({ money }) => money && (snapshot.assets[money.token]?.pays ?? money.token) === token,
  );
  const minted = here.filter(({ kind, to }) => kind === "mint" && (to === null || !isOwn(to, snapshot)));
  const delegated = listDelegators(effects, snapshot).map((holder) => countHeld(holder, moves, snapshot));

  const said = countLeaving(token, here, snapshot) + countVotes(minted, token, snapshot) + sum(delegated);
  const votes = larger(said, countMoved(token, snapshot) + countPromised(token, here, snapshot));
  const severity = GRAVE * ramp(ratio(votes, quorum), ...HANDED_OVER);
  if (severity === 0 && delegated.length === 0) return [];

  const sentence = describeVotes(votes, quorum, snapshot);
  const subject = delegated.length > 0 ? DELEGATED : null;
  const effect = {
    subject,
    kind: "control",
    what: VOTING_POWER,
    call: null,
    target: token,
    to: null,
  } as const;
  return [{ ...effect, severity, sentence, ...(votes >= quorum && { severity: 1, isDecisive: true }) }];
}

/** The votes in an amount of the voting token, or behind an amount of any other. */
const countIn = (amount: bigint, paid: Hex, token: Hex, snapshot: ProposalSnapshot): bigint =>
  paid === token ? amount : toVotes(amount, paid, snapshot);

function countVotes(effects: readonly Effect[], token: Hex, snapshot: ProposalSnapshot): bigint {
  return sum(
    effects.map((effect) => {
      const { token: named = NOBODY } = effect.money ?? {};
      const paid = snapshot.assets[named]?.pays ?? named;

      return effect.money ? countIn(countTokens([effect], snapshot), paid, token, snapshot) : 0n;
    }),
  );
}

/** What others gain in the simulation, in votes and in shares. It sees only some accounts, so the DAO's own loss is the least. */
function countMoved(token: Hex, snapshot: ProposalSnapshot): bigint {
  const { gainedVotes = 0n, gainedTokens = [], balances = [] } = snapshot.simulation ?? {};
  const gained = gainedTokens.map(({ token: held, amount }) => countIn(amount, held, token, snapshot));
  const lost = [...Map.groupBy(balances, (one) => one.token)].map(([held, own]) =>
    countIn(sum(own.map(({ before, after }) => before - (after ?? 0n))), held, token, snapshot),
  );

  return larger(gainedVotes + sum(gained), sum(lost));
}

/** Permit2 keeps its allowances itself, so the token does not show them. */
const PERMIT2_APPROVAL = "approve(address,address,uint160,uint48)";

/** What others can still get after the simulation: by allowances that it has not spent, and by calls that it has not made. */
function countPromised(token: Hex, effects: readonly Effect[], snapshot: ProposalSnapshot): bigint {
  const { changes = [], skipped = [] } = snapshot.simulation ?? {};
  const allowances = changes.map(({ target, what, after }) =>
    what === "allowance" ? countIn(after ?? 0n, target, token, snapshot) : 0n,
  );

  const unseen = effects.filter(({ kind, to, call, money }) => {
    if (call === null || kind === "deposit" || isOwn(to, snapshot)) return false;
    if (call.when !== "now" || skipped.includes(Number.parseInt(call.path))) return true;

    // The simulation reads only the allowances of the DAO's own accounts.
    return (
      kind === "approval" && (call.signature === PERMIT2_APPROVAL || !isOwn(money?.from ?? null, snapshot))
    );
  });

  return sum(allowances) + countVotes(unseen, token, snapshot);
}

/** The accounts that give their votes to somebody outside the DAO. Null is an executor whose address is not known. */
function listDelegators(effects: readonly Effect[], snapshot: ProposalSnapshot): (Hex | null)[] {
  const delegations = effects.filter((effect) => {
    const delegate = effect.call?.args?.[0] as Hex;

    return isDelegationOf(snapshot.power.token, effect) && delegate !== NOBODY && !isOwn(delegate, snapshot);
  });

  return [
    ...new Set(delegations.map((effect) => findDelegator(effect) ?? snapshot.accounts?.executor ?? null)),
  ];
}

/** What an account holds of the voting token after the proposal. A balance that was not read may be any. */
function countHeld(holder: Hex | null, moves: readonly Effect[], snapshot: ProposalSnapshot): bigint {
  const { assets, treasury, accounts, power } = snapshot;
  const isHolder = (account: Hex | null = null): boolean =>
    (account ?? accounts?.executor ?? null) === holder;

  const valued = isOwn(holder, snapshot) ? treasury?.find(({ token }) => token === power.token) : undefined;
  const before = assets[power.token ?? NOBODY]?.balances[holder ?? NOBODY] ?? valued?.balance;
  if (before === undefined) return ALL;

  const received = moves.filter(({ kind, to }) => kind !== "approval" && isHolder(to));
  // These are counted as payments.
  const paid = moves.filter(
    ({ kind, to, money }) => kind === "outflow" && isHolder(money?.from) && !isOwn(to, snapshot),
  );

  return larger(0n, before + countTokens(received, snapshot) - countTokens(paid, snapshot));
}

/** The last argument of an NFT's `mint` may be its number, so only the simulation can show more than one. */
const countTokens = (moves: readonly Effect[], { assets }: ProposalSnapshot): bigint =>
  sum(
    moves.map(({ money }) =>
      money?.amount != null && assets[money.token]?.isNft ? 1n : (money?.amount ?? ALL),
    ),
  );

function describeVotes(votes: bigint, quorum: bigint, { power, assets, treasury }: ProposalSnapshot): string {
  const holding = treasury?.find(({ token }) => token === power.token);
  const decimals = holding?.decimals ?? assets[power.token ?? NOBODY]?.decimals ?? 18;
  const show = (units: bigint): string =>
    (Number(units) / 10 ** decimals).toLocaleString("en-US", { maximumFractionDigits: 2 });

  const measure = `${(power.quorum ?? power.expectedQuorum) ? "the" : "an assumed"} quorum of ${show(quorum)}`;
  if (votes >= ALL / 2n) return `hands over votes without a known limit, which may exceed ${measure}`;

  const count = show(votes);
  const percent = Math.floor(100 * ratio(votes, quorum)).toLocaleString("en-US");
  return `hands over ${count} ${count === "1" ? "vote" : "votes"} in all, which is ${percent} % of ${measure}`;
}
