import { sentence as whole } from "../../../lib/words.ts";
import { decodeActions, flatten } from "../decode/calls.ts";
import type { DecodedCall, Problem } from "../decode/calls.ts";
import type { ContractFacts, ProposalSnapshot } from "../snapshot.ts";
import { logRamp, ratio, sum } from "../tally.ts";
import { effectsOf } from "./called.ts";
import type { Effect, EffectKind, Weighed } from "./called.ts";
import { isOwn, weighMoney } from "./money.ts";
import type { Leaving } from "./money.ts";
import { keyOf, withChanges } from "./observed.ts";
import { NOTABLE, PARAMETERS, SERIOUS } from "./parameters.ts";
import { habitOf, repeatOf, usesOf } from "./precedent.ts";
import { callByName, describeEffect, describeLoans } from "./sentences.ts";

/** The one account of what a proposal changes. The rules, the card and the details all read it. */
export interface Account {
  readonly calls: readonly DecodedCall[];
  /** The worst first. */
  readonly effects: readonly Weighed[];
  readonly leaving: Leaving | null;
}

const accounts = new WeakMap<ProposalSnapshot, Account>();

/** Null where the calls were not recorded, or are too many to be read. */
export function accountOf(snapshot: ProposalSnapshot): Account | null {
  if (snapshot.actions === null) return null;
  const known = accounts.get(snapshot);
  if (known !== undefined) return known;
  const calls = decodeActions(snapshot.actions, snapshot.functions);
  const all = withChanges(effectsOf(calls), snapshot.simulation?.changes ?? []);
  const isPayment = ({ money, kind }: Effect) => money !== undefined && kind !== "mint";
  const { entries, leaving } = weighMoney(all.filter(isPayment), snapshot);
  const effects = [
    ...all.filter((effect) => !isPayment(effect)).map((effect) => weigh(effect, all, snapshot)),
    ...entries,
    ...loansIn(snapshot),
    ...flatten(calls).flatMap((call) => unreadIn(call, all, snapshot)),
  ].sort((a, b) => b.severity - a.severity || rankOf(a) - rankOf(b));
  const account = { calls, effects, leaving };
  accounts.set(snapshot, account);
  return account;
}

/** Among equals: loans, power, money, settings, and conditions last. */
const ORDER =
  "loans destroy control code oracle voting mint outflow approval caution setting routine inflow unread condition".split(
    " ",
  );
const rankOf = ({ kind }: Effect): number => ORDER.indexOf(kind);

function weigh(effect: Effect, all: readonly Effect[], snapshot: ProposalSnapshot): Weighed {
  const sentence = describeEffect(effect, snapshot);
  if (effect.kind === "mint") return { ...effect, sentence, severity: weighMint(effect, all, snapshot) };
  const danger = dangerOf(effect, snapshot);
  const risk = danger >= NOTABLE ? PARAMETERS[effect.what ?? ""]?.risk : undefined;
  const severity = Math.max(danger, weighPower(effect, snapshot));
  return { ...effect, severity, sentence: risk === undefined ? sentence : `${sentence}: ${risk}` };
}

/** An earlier proposal's value may be outdated: it can make a change look worse, never better. */
function dangerOf(effect: Effect, { precedent }: ProposalSnapshot): number {
  const { what = "", before, after, kind } = effect;
  const danger = PARAMETERS[what]?.danger;
  if (kind === "caution") return NOTABLE;
  if (danger === undefined || after === undefined || before === after) return 0;
  if (before !== undefined) return danger(Number(before), Number(after));
  const earlier = precedent?.settings[keyOf(effect)];
  return Math.max(
    danger(null, Number(after)),
    earlier === undefined ? 0 : danger(Number(earlier), Number(after)),
  );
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
const SLIGHT = 0.15;

/** The right to pause, or one that only a function's name suggests. */
const LESSER = 0.6;
const isLesser = ({ call }: Effect): boolean =>
  call !== null && (call.known === null || /PauseGuardian|EmergencyAdmin/.test(call.signature ?? ""));

/**
 * New code and new prices are never slight, however often the DAO takes them: an attacker's upgrade is the same call as an
 * honest one. Only code that the DAO has taken before, or that operators vouch for, is.
 */
function weighPower(effect: Effect, snapshot: ProposalSnapshot): number {
  const { kind, to, target, call } = effect;
  const base = POWER[kind] ?? 0;
  if (base === 0) return 0;
  const isHere = call?.isRemote !== true;
  const facts = isHere ? snapshot.contracts[to ?? target] : undefined;
  const earlier = (key: string | null): number => snapshot.precedent?.calls[key ?? ""] ?? 0;
  if (kind === "control" && isHere && to !== null && isOwn(to, snapshot)) return SLIGHT;
  if (facts && (isYoung(facts) || facts.verified === false || facts.hasCode === false)) return 1;
  if (kind === "voting" || kind === "destroy") return base;
  if (kind === "control")
    return to !== null && facts?.established ? SERIOUS : isLesser(effect) ? LESSER : base;
  if (to !== null && facts?.established && facts.verified) return SLIGHT;
  return earlier(repeatOf(effect)) > 0 ? SLIGHT : earlier(habitOf(effect)) >= HABIT ? NOTABLE : base;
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
      sentence: describeLoans(loans),
    }));

/** How sure a problem is to be deliberate. */
const HIDING: Readonly<Record<Problem["code"], number>> = {
  mismatch: 1,
  collision: 1,
  malformed: 0.8,
  "too-deep": 0.8,
  "unknown-function": 0.5,
};

/** What is wrong with a call, or that nothing but its name or its selector is known. */
function unreadIn(call: DecodedCall, all: readonly Effect[], snapshot: ProposalSnapshot): Weighed[] {
  const base = { kind: "unread", call, target: call.target, to: null } as const;
  const faults = call.problems
    .filter(({ code }) => code !== "unknown-function")
    .map(({ code, sentence }) => ({
      ...base,
      severity: HIDING[code],
      sentence: `c${sentence.slice(1, -1)}`,
    }));
  const isUnknown = call.known === null && call.selector !== null && !call.delegatecall;
  // A name that lets one fear a handover has been weighed as one.
  if (!isUnknown || all.some((effect) => effect.call === call && effect.money === undefined)) return faults;
  const sentence = `${callByName(call, snapshot.published)}${call.isRemote ? ", on another chain" : ""}`;
  return [...faults, { ...base, sentence, severity: weighUnknown(call, snapshot) }];
}

/** A function that the DAO has called before, with no new address, is slight. So is one whose name the proposal gives. */
function weighUnknown(call: DecodedCall, { precedent, contracts }: ProposalSnapshot): number {
  const [use, ...withAddresses] = usesOf(call);
  const isUsual = (key: string): boolean => (precedent?.calls[key] ?? 0) > 0;
  const isNamed = call.signature !== null;
  if (isNamed && (call.body === null || (!call.isRemote && contracts[call.target]?.verified))) return 0;
  if (!isNamed && !isUsual(use)) return HIDING["unknown-function"];
  return withAddresses.every(isUsual) ? SLIGHT : SERIOUS;
}

/** Every call of a proposal in a sentence, carried ones below the call that carries them, problems below both. */
export const describeCalls = (snapshot: ProposalSnapshot): string[] =>
  flatten(accountOf(snapshot)?.calls ?? []).flatMap((call) => {
    const indent = "  ".repeat(call.path.split(".").length - 1);
    const problems = call.problems.map(({ sentence }) => `${indent}  ! ${sentence}`);
    return [`${indent}${call.path}. ${describeCall(call, snapshot)}`, ...problems];
  });

/** One call in a sentence, without what it carries. */
export function describeCall(call: DecodedCall, snapshot: ProposalSnapshot): string {
  const own = withChanges(effectsOf([{ ...call, inner: [] }]), snapshot.simulation?.changes ?? []);
  const said = own.filter((effect) => effect.call !== null).map((effect) => describeEffect(effect, snapshot));
  const { inner, known, target, selector, delegatecall } = call;
  if (inner.length > 0 && (known?.kind === "carrier" || known?.kind === "bridge")) {
    const where = known.kind === "bridge" ? " to another chain" : "";
    said.push(`carries ${inner.length} ${inner.length === 1 ? "call" : "calls"} through ${target}${where}`);
  } else if (said.length === 0 || (known === null && selector !== null && !delegatecall && call.value > 0n))
    said.push(callByName(call, snapshot.published));
  return said.map(whole).join(" ");
}
