import { sentence as whole } from "../../lib/words.ts";
import { decodeActions, flatten } from "../decode/calls.ts";
import type { DecodedCall } from "../decode/calls.ts";
import { isCarrier } from "../decode/functions.ts";
import { acceptsTrip, callByName } from "../decode/show.ts";
import type { ContractFacts, ProposalSnapshot } from "../snapshot.ts";
import { logRamp, ratio, sum } from "../tally.ts";
import { effectsOf, isRebuild } from "./called.ts";
import type { Effect, EffectKind, Weighed } from "./called.ts";
import { weighExecution } from "./execution.ts";
import { weighGate } from "./gate.ts";
import { markGuarded } from "./guards.ts";
import { weighMoney } from "./money.ts";
import { UNMEASURED } from "./unpriced.ts";
import { countShares, isOwn } from "./purses.ts";
import type { Leaving } from "./money.ts";
import { takeOutMoves } from "./moves.ts";
import { countNft } from "./nfts.ts";
import { isListing, keyOf, withChanges } from "./observed.ts";
import { NOTABLE, PARAMETERS, SERIOUS, SLIGHT } from "./parameters.ts";
import { habitOf } from "./precedent.ts";
import { hasKnownBuilder, listDoubts, rebuiltOf } from "./proof.ts";
import type { Doubt } from "./proof.ts";
import { isSeating } from "./seating.ts";
import { describeEffect, describeLoans } from "./sentences.ts";
import { isUnknown, unreadIn, weighUnknown } from "./unread.ts";
import { weighVotingPower } from "./voting-power.ts";

/** The one account of what a proposal changes. The rules, the card and the details all read it. */
export interface Account {
  readonly calls: readonly DecodedCall[];
  /** The worst first. */
  readonly effects: readonly Weighed[];
  /** What each call says, by its path. */
  readonly byCall: ReadonlyMap<string | undefined, readonly Effect[]>;
  readonly leaving: Leaving | null;
  /** What keeps it from being Low. */
  readonly doubts: readonly Doubt[];
}

const accounts = new WeakMap<ProposalSnapshot, Account>();

/** Null where the calls were not recorded, or are too many to be read. */
export function accountOf(given: ProposalSnapshot): Account | null {
  if (given.actions === null) return null;
  const known = accounts.get(given);
  if (known !== undefined) return known;
  const calls = decodeActions(given.actions, given.functions).map((call) => markNoCode(call, given));
  const counted = effectsOf(calls).map((effect) => countShares(countNft(effect, given), given));
  const { effects: called, snapshot } = takeOutMoves(counted, given);
  const all = withChanges(called, snapshot.simulation).map((one) => markGuarded(one, calls, snapshot));
  const guessed = new Set(all.flatMap(({ guess, call }) => (guess === undefined ? [] : call)));
  const isPayment = ({ money, kind }: Effect) => money !== undefined && kind !== "mint";
  const { entries, leaving } = weighMoney(all.filter(isPayment), snapshot);
  const ofCalls = [
    ...all.filter((effect) => !isPayment(effect)).map((effect) => weigh(effect, all, snapshot)),
    ...entries,
    ...loansIn(snapshot),
    ...flatten(calls).flatMap((call) => unreadIn(call, guessed, snapshot)),
  ].sort((a, b) => b.severity - a.severity || rankOf(a) - rankOf(b));
  // A doubt about the governor concerns every other effect, so it comes first.
  const effects = [
    ...weighExecution(snapshot),
    ...withSecond(ofCalls, [...weighGate(calls, all, snapshot), ...weighVotingPower(all, snapshot)]),
  ];
  const byCall = Map.groupBy(all, ({ call }) => call?.path);
  const account = { calls, effects, leaving, byCall, doubts: listDoubts(calls, all, snapshot) };
  accounts.set(given, account);
  return account;
}

/** What a proposal does comes before what that means for the gate and for later votes. */
const withSecond = (effects: readonly Weighed[], second: readonly Weighed[]): Weighed[] =>
  effects.toSpliced(1, 0, ...second);

/** Ethereum's precompiles have no code, and answer all the same. */
const isPrecompile = (address: string): boolean => /^0x0{37}(00[1-9a-f]|01[01]|100)$/.test(address);

/** A call to an address without code succeeds and does nothing. Only its ether moves. */
function markNoCode(call: DecodedCall, snapshot: ProposalSnapshot): DecodedCall {
  const { target, path, selector, isRemote, when } = call;
  if (isRemote || when === "perhaps") return call;
  const { hasCode, delegates } = snapshot.contracts[target] ?? {};
  const getsCode = snapshot.simulation?.created?.includes(target);
  if (selector === null || hasCode !== false || delegates || getsCode || isPrecompile(target))
    return { ...call, inner: call.inner.map((one) => markNoCode(one, snapshot)) };
  const but = call.value > 0n ? " but send its value" : "";
  const sentence = `Call ${path} does nothing${but}: there is no contract at ${target} on this chain.`;
  const problems = call.problems.filter(({ code }) => code !== "unknown-function");
  return { ...call, known: null, inner: [], problems: [...problems, { code: "no-code", sentence }] };
}

/** Among equals: loans, power, money, settings, and conditions last. */
const ORDER =
  "loans destroy control code oracle voting mint outflow approval caution setting routine move inflow unread condition".split(
    " ",
  );
const rankOf = (effect: Weighed): number =>
  ORDER.indexOf(isRebuild(effect) && effect.severity === 0 ? "routine" : effect.kind);

function weigh(effect: Effect, all: readonly Effect[], snapshot: ProposalSnapshot): Weighed {
  const sentence = describeEffect(effect, snapshot);
  if (effect.kind === "mint") return { ...effect, sentence, severity: weighMint(effect, all, snapshot) };
  if (trustsUnknownCode(effect, snapshot)) {
    const isPart = snapshot.simulation?.pools?.some(({ parts }) => parts.includes(effect.target));
    const doubt =
      isPart === false && !LISTS_MARKET.test(effect.call?.signature ?? "")
        ? "nothing shows that the pool does not run or read that contract"
        : "nothing shows that the pool already has such code";

    return { ...effect, severity: 1, sentence: `${sentence}: ${doubt}` };
  }

  const danger = dangerOf(effect, snapshot);
  const unmeasured = explainUnmeasured(effect);
  const risk = danger >= NOTABLE ? PARAMETERS[effect.what ?? ""]?.risk : unmeasured;
  const contradiction = effect.simulated === undefined ? 0 : NOTABLE;
  const unknown = effect.guess && effect.call ? weighUnknown(effect.call, snapshot) : 0;
  const severity = Math.max(
    danger,
    weighPower(effect, snapshot),
    contradiction,
    unknown,
    unmeasured ? NOTABLE : 0,
  );
  return {
    ...effect,
    ...(effect.kind === "routine" && unmeasured !== undefined && { kind: "caution" }),
    ...((isSeating(effect) || hidesTerms(effect)) && { isDecisive: true }),
    severity,
    sentence: risk === undefined || contradiction ? sentence : `${sentence}: ${risk}`,
  };
}

const LISTS_MARKET = /^(_?supportMarket|initReserves)\(/;

/**
 * A pool's markets, implementations, rate models, price sources and adapters can each take or freeze what its lenders own. No list
 * has all that a pool runs or reads, such as beacons and its feeds' proxies. So beside a watched pool, no contract's new code or
 * source is harmless unless the pool has it already.
 */
function trustsUnknownCode(effect: Effect, snapshot: ProposalSnapshot): boolean {
  const { kind, call, target, to, subject } = effect;
  const { pools = [], twins = [], changes = [] } = snapshot.simulation ?? {};

  // Any contract can answer as a pool does, so each pool that has the target must know the code by itself.
  const holders = pools.filter(({ parts }) => parts.includes(target));
  const isKnown = (role: string, address: unknown): boolean =>
    holders.length > 0 &&
    holders.every(({ pool }) =>
      twins.some((twin) => twin.pool === pool && twin.role === role && twin.address === address),
    );

  if (isListing(effect)) return !isKnown("listing", subject);
  // Where the simulation shows what is listed, that reading is judged.
  if (LISTS_MARKET.test(call?.signature ?? ""))
    return (
      call?.when !== "now" || call.isRemote || !changes.some((one) => isListing(one) && one.target === target)
    );

  const isAdapter = call?.signature === "addAdapter(address)";
  const isCode = kind === "oracle" || isAdapter || (kind === "code" && !isOwnRebuild(effect, snapshot));
  const mayReachPool = holders.length > 0 || (!isAdapter && pools.some(({ isWatched }) => isWatched));
  return isCode && !call?.isRemote && mayReachPool && !isKnown(kind, to ?? target);
}

/** Terms that were not read may hide any change, so they must not score below the worst one. */
const hidesTerms = ({ what }: Effect): boolean => what === "poolUnread" || what === "eModeUnread";

/** Why the size of an amount cannot be judged; undefined where it can, or there is none. */
function explainUnmeasured({ kind, call, what = "", before, after, approved }: Effect): string | undefined {
  if (approved !== undefined) return "nothing says whether that vault pays them back";
  if (PARAMETERS[what]?.isAmount && before === undefined && (after ?? 0n) > 1n)
    return "its present value was not read, so the size of the change is not known";

  const movesUnits = kind === "routine" && call?.known?.fragment.inputs.some(({ name }) => name === "units");
  return movesUnits ? UNMEASURED : undefined;
}

/** An LTV and the parked one are compared with the higher of the two: parking and restoring it add no danger. */
function baselineOf(effect: Effect, before: bigint, { simulation }: ProposalSnapshot): bigint {
  const other = { ltv: "parkedLtv", parkedLtv: "ltv" }[effect.what ?? ""];
  const key = other && keyOf({ ...effect, what: other });
  const twin = key ? simulation?.changes?.find((change) => keyOf(change) === key)?.before : null;
  return twin && twin > before ? twin : before;
}

function dangerOf(effect: Effect, snapshot: ProposalSnapshot): number {
  const { what = "", before, after, kind } = effect;
  const danger = PARAMETERS[what]?.danger;
  if (kind === "caution") return Math.max(NOTABLE, weighAcceptance(effect));
  if (danger === undefined || after === undefined || before === after) return 0;

  const old = before === undefined ? null : Number(baselineOf(effect, before, snapshot));
  return Math.max(danger(old, Number(after)), what === "emission" ? weighRate(effect, snapshot) : 0);
}

/** The pool goes on lending at a price that is wrong by this gap. A quarter is more than any loan's margin. */
function weighAcceptance({ call }: Effect): number {
  if (call?.known?.fragment.name !== "acceptGap") return 0;
  // The rule may watch anything, so its trip must not score below the worst gap.
  if (acceptsTrip(call)) return 1;

  const [price = 1, backing = 1] = [call.args?.[3], call.args?.[4]].map((bps) => Number(bps) / 100_00);

  return Math.min(1, 4 * (1 - Math.min(price, 1 / price, backing)));
}

const MONTH_S = 30n * 86_400n;

/** What a higher rate adds in a month, from a thousandth of its token's supply to all of it. */
function weighRate({ target, before = 0n, after = 0n }: Effect, { assets }: ProposalSnapshot): number {
  const { supply } = assets[assets[target]?.pays ?? target] ?? {};

  return supply ? logRamp(ratio((after - before) * MONTH_S, supply), 0.001, 1) : 0;
}

/** How much of a DAO an effect hands over, when nothing is known of who gains. */
export const POWER: Readonly<Partial<Record<EffectKind, number>>> = {
  control: 0.7,
  code: 0.6,
  oracle: 0.5,
  voting: 0.4,
  destroy: 0.8,
};

/** Days below which an address counts as made for the proposal. */
export const YOUNG_DAYS = 14;
export const isYoung = ({ ageDays }: ContractFacts): boolean => ageDays !== null && ageDays < YOUNG_DAYS;

/** Executed proposals that make a habit. */
const HABIT = 2;

/** The right to pause, or one that only a function's name suggests. */
const LESSER = 0.6;
const isLesser = ({ call }: Effect): boolean =>
  call !== null && (call.known === null || /PauseGuardian|EmergencyAdmin/.test(call.signature ?? ""));

/** New code and new prices are never slight, however often the DAO takes them: an attacker's upgrade is the same call. */
function weighPower(effect: Effect, snapshot: ProposalSnapshot): number {
  const { to, target, call } = effect;
  const kind = effect.guess ?? effect.kind;
  const base = POWER[kind] ?? 0;
  if (base === 0 || isOwnRebuild(effect, snapshot)) return 0;
  // Whoever chooses a committee's members chooses every score, and with it every class.
  if (isSeating(effect)) return 1;

  const isHere = call?.isRemote !== true;
  const facts = isHere ? snapshot.contracts[to ?? target] : undefined;
  if (kind === "control" && isHere && to !== null && isOwn(to, snapshot)) return SLIGHT;
  if (facts && (isYoung(facts) || facts.verified === false || facts.hasCode === false)) return 1;
  if (kind === "voting" || kind === "destroy") return base;
  if (kind === "control") return isLesser(effect) ? LESSER : base;
  return (snapshot.precedent?.calls[habitOf(effect)] ?? 0) >= HABIT ? NOTABLE : base;
}

/**
 * Whether the DAO's own unchanged factory builds the new code, so that only its settings count. A call that replaces the
 * factory is an effect of its own. A configurator's own word on who governs it counts only where no executed upgrade shows more.
 */
export function isOwnRebuild(effect: Effect, snapshot: ProposalSnapshot): boolean {
  const seen = rebuiltOf(effect, snapshot);
  if (!isRebuild(effect) || seen?.isSameCode === false) return false;
  return (
    hasKnownBuilder(effect, snapshot) ||
    (seen?.isGoverned === true && !snapshot.precedent?.calls[habitOf(effect)])
  );
}

/** Of the voting token: from half a hundredth of its supply to a fifth. Any other token's supply is not known. */
function weighMint({ target }: Effect, all: readonly Effect[], snapshot: ProposalSnapshot): number {
  const share = target === snapshot.power.token ? mintedShare(all, snapshot) : null;
  return share === null ? SERIOUS : logRamp(share, 0.005, 0.2);
}

/** New voting tokens, as a share of those that there are; null where that is not known. */
export function mintedShare(effects: readonly Effect[], { power }: ProposalSnapshot): number | null {
  const { token, totalSupply } = power;
  if (token === null || totalSupply === null) return null;
  const minted = effects.filter(({ kind, target }) => kind === "mint" && target === token);
  return ratio(sum(minted.map(({ money }) => money?.amount ?? totalSupply)), totalSupply);
}

/** From a ten-thousandth of a pool's debt, which a few careless loans make up, to a twentieth. */
const loansIn = ({ simulation }: ProposalSnapshot): Weighed[] =>
  (simulation?.loans ?? [])
    .filter(({ dueLoans }) => dueLoans > 0)
    .map((loans) => ({
      kind: "loans",
      call: null,
      target: loans.pool,
      to: null,
      severity: logRamp(loans.dueUsd / Math.max(1, loans.debtUsd), 0.0001, 0.05),
      sentence: describeLoans(loans, simulation?.unreadLoans?.includes(loans.pool)),
    }));

/** Every call of a proposal in a sentence, carried ones below the call that carries them, problems below both. */
export const describeCalls = (snapshot: ProposalSnapshot): string[] =>
  flatten(accountOf(snapshot)?.calls ?? []).flatMap((call) => {
    const indent = "  ".repeat(call.path.split(".").length - 1);
    const problems = call.problems.map(({ sentence }) => `${indent}  ! ${sentence}`);
    return [`${indent}${call.path}. ${describeCall(call, snapshot)}`, ...problems];
  });

const CARRIES = { carrier: "", scheduler: ", to be made after a further wait", bridge: " to another chain" };

/** One call of a snapshot's account in a sentence, without what it carries. */
export function describeCall(call: DecodedCall, snapshot: ProposalSnapshot): string {
  const own = accountOf(snapshot)?.byCall.get(call.path) ?? [];
  const said = [...new Set(own.map((effect) => describeEffect(effect.byItself ?? effect, snapshot)))];
  const { inner, known, target } = call;
  if (inner.length > 0 && isCarrier(known?.kind))
    said.push(
      `carries ${inner.length} ${inner.length === 1 ? "call" : "calls"} through ${target}${CARRIES[known.kind]}`,
    );
  else if (said.length === 0 || (isUnknown(call) && own.every(({ guess }) => guess === undefined)))
    said.push(callByName(call, snapshot.published));
  return said.map(whole).join(" ");
}
