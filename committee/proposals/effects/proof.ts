// A proposal is Low only if all that it does is proven small. This file lists what is not.
import type { Hex } from "../../lib/hex.ts";
import { NATIVE } from "../../lib/token.ts";
import { flatten } from "../decode/calls.ts";
import type { DecodedCall } from "../decode/calls.ts";
import { COMPOUND_CONFIGURATORS, MULTI_SEND, isCarrier } from "../decode/functions.ts";
import type { Change, ProposalSnapshot, SeenPool, Simulation } from "../snapshot.ts";
import { ETHER, isRebuild } from "./called.ts";
import type { Effect } from "./called.ts";
import { AAVE_WITHDRAWAL } from "./moves.ts";
import { isOfOwnLoan, keyOf } from "./observed.ts";
import { PARAMETERS } from "./parameters.ts";
import { keyOfBuilder } from "./precedent.ts";
import { isOwn } from "./purses.ts";
import { describeEffect } from "./sentences.ts";
import { isSmallStep } from "./steps.ts";

/** Something that could not be proven small. */
export interface Doubt {
  readonly sentence: string;
  /** Set if it was not read, simulated or searched to its end, so that nothing bounds how bad it is. */
  readonly isUnread?: true;
  /** Set if a check that the value is unchanged would end the doubt. */
  readonly isUnguarded?: true;
}

interface Evidence {
  readonly snapshot: ProposalSnapshot;
  readonly simulation: Simulation;
  readonly effects: readonly Effect[];
  readonly watched: readonly SeenPool[];
}

const unread = (sentence: string): Doubt => ({ sentence, isUnread: true });

/** @param effects those of the calls, and those that only the simulation shows */
export function listDoubts(
  calls: readonly DecodedCall[],
  effects: readonly Effect[],
  snapshot: ProposalSnapshot,
): Doubt[] {
  const { simulation, searchedFrom, isPastUnproven } = snapshot;
  const isPastKnown = searchedFrom === undefined && !isPastUnproven;
  const ofSearch = isPastKnown ? [] : [unread("the DAO's past was not searched to its end")];
  if (simulation === null) return [unread("its calls were not simulated"), ...ofSearch];
  if (simulation.reverts !== null)
    return [unread(`call ${simulation.reverts.action} reverts now`), ...ofSearch];

  const watched = simulation.pools?.filter(({ isWatched }) => isWatched) ?? [];
  const evidence = { snapshot, simulation, effects, watched };
  const byCall = Map.groupBy(effects, ({ call }) => call?.path);
  const made = flatten(calls).filter(({ when }) => when !== "perhaps");

  return [
    ...effects
      .filter(({ isUndone }) => isUndone)
      .map(({ call }) => ({ sentence: `a later call overwrites what call ${call?.path ?? ""} sets` })),
    ...made.flatMap((call) => doubtCall(call, byCall.get(call.path) ?? [], evidence)),
    ...(byCall.get(undefined) ?? []).flatMap((effect) => doubtEffect(effect, evidence)),
    ...doubtLoans(simulation),
    ...made.flatMap((call, place) =>
      doubtReceivers(call, made.slice(0, place), made.slice(place + 1), evidence),
    ),
    ...ofSearch,
  ];
}

function doubtCall(call: DecodedCall, own: readonly Effect[], evidence: Evidence): Doubt[] {
  const { path, target, selector, isRemote, when, known } = call;
  const { snapshot, simulation } = evidence;
  if (isRemote) return [unread(`call ${path} runs on another chain`)];
  if (when === "later") return [unread(`call ${path} runs after a further wait`)];
  if (simulation.skipped.includes(Number.parseInt(path))) return [unread(`call ${path} was not simulated`)];

  const isOnlyPayment = own.every(({ money, move, isRevoked }) => money ?? move ?? isRevoked);
  if (
    selector !== null &&
    !isKnownCode(target, evidence) &&
    !(isOnlyPayment && hasNoRights(target, evidence))
  )
    return [describeUnknownCode(path, target)];

  const isVouchedFor = known === null && `${target} ${selector ?? ""}` in snapshot.functions;
  const losesEther = simulation.balances.some(
    ({ token, before, after }) => token === ETHER && (after ?? 0n) < before,
  );
  if (isVouchedFor && losesEther)
    return [{ sentence: `call ${path} may pay ether to a receiver that is not known` }];

  const passesOn = isCarrier(known?.kind) && call.inner.length > 0;
  const isNamed = own.some(({ money }) => money === undefined || call.value === 0n) || own.length > 1;
  const isUnderstood = selector === null || passesOn || (isVouchedFor && own.length === 0) || isNamed;

  return isUnderstood
    ? own.flatMap((effect) => doubtEffect(effect, evidence))
    : [{ sentence: `nothing that call ${path} changes was read` }];
}

const describeUnknownCode = (path: string, address: Hex): Doubt => ({
  sentence: `call ${path} runs the code of ${address}, which is no watched pool and no known token`,
});

/** Unknown code gains nothing by being called, unless it has rights. Roles are read, but a pool has other rights too. */
const hasNoRights = (address: Hex, { simulation, watched }: Evidence): boolean =>
  watched.length === 0 && !simulation.roleHolders?.includes(address);

/** Treasuries name ether in either way. */
const NAMES_OF_ETHER: readonly string[] = [ETHER, NATIVE];

/** Whoever gets ether or an NFT is called, whichever contract pays. */
function listReceivers(call: DecodedCall, { effects }: Evidence): Hex[] {
  if (call.selector === null) return [call.target];

  const isUnwrapped = call.signature === "withdrawTo(address,uint256)";
  return effects.flatMap(({ kind, call: maker, to, money }) => {
    const isCalled = isUnwrapped || money?.nft !== undefined || NAMES_OF_ETHER.includes(money?.token ?? "");
    return maker === call && kind === "outflow" && isCalled && to !== call.target ? (to ?? []) : [];
  });
}

/** A receiver must not be able to act with rights, nor on a state that lasts only from one call to the next. */
function doubtReceivers(
  call: DecodedCall,
  earlier: readonly DecodedCall[],
  later: readonly DecodedCall[],
  evidence: Evidence,
): Doubt[] {
  const { snapshot, simulation, effects } = evidence;
  const hasSetter = (calls: readonly DecodedCall[]): boolean =>
    effects.some((one) => one.kind === "setting" && calls.includes(one.call as DecodedCall));

  return listReceivers(call, evidence).flatMap((receiver) => {
    const { hasCode, delegates = false, isSafe = false } = snapshot.contracts[receiver] ?? {};
    const isKnown = isKnownCode(receiver, evidence);
    if (!isKnown && simulation.roleHolders?.includes(receiver))
      return { sentence: `call ${call.path} pays ${receiver}, which holds a role` };

    const isPlain = isSafe || (hasCode === false && !delegates);
    if (!isKnown && !isPlain && !hasNoRights(receiver, evidence))
      return describeUnknownCode(call.path, receiver);

    return hasSetter(earlier) && hasSetter(later)
      ? { sentence: `call ${call.path} lets its receiver act while only some terms are set` }
      : [];
  });
}

/** No use by the DAO makes code known, and no name of a function does. */
function isKnownCode(address: Hex, evidence: Evidence): boolean {
  const { snapshot, effects, watched } = evidence;
  const { contracts, assets, treasury, power, breakwater } = snapshot;
  const rebuilds = effects.filter((effect) => isProvenRebuild(effect, evidence));

  return (
    watched.some(({ parts, tokens }) => parts.includes(address) || tokens.includes(address)) ||
    rebuilds.some(({ call, to }) => call?.target === address || to === address) ||
    [power.token, ...(treasury ?? []).map(({ token }) => token), ...MULTI_SEND].includes(address) ||
    isOwn(address, snapshot) ||
    assets[address]?.isOwnVault === true ||
    breakwater?.[address] !== undefined ||
    contracts[address]?.isInert === true ||
    contracts[address]?.verified === true
  );
}

/** Whether a rebuild's configurator is Compound's, one that operators vouch for, or the one that built the running code. */
export const hasKnownBuilder = (effect: Effect, { precedent, contracts }: ProposalSnapshot): boolean =>
  effect.to !== null &&
  (COMPOUND_CONFIGURATORS.has(effect.to) ||
    contracts[effect.to]?.verified === true ||
    precedent?.settings[keyOfBuilder(effect)] === BigInt(effect.to));

/** What the simulation saw of a rebuild. */
export const rebuiltOf = (effect: Effect, { simulation }: ProposalSnapshot) =>
  isRebuild(effect) && !effect.call?.isRemote
    ? simulation?.rebuilt?.find(({ target }) => target === effect.target)
    : undefined;

function isProvenRebuild(effect: Effect, { snapshot, watched }: Evidence): boolean {
  const { isSameCode, isByAdmin } = rebuiltOf(effect, snapshot) ?? {};
  const isWatched = watched.some(({ pool }) => pool === effect.target);

  return isWatched && isSameCode === true && isByAdmin === true && hasKnownBuilder(effect, snapshot);
}

/** These can only revert. */
const CONDITIONS = /^require(ScoreBelow|Unchanged)\(/;
/** A Morpho vault's own code refuses these unless they tighten. */
const VAULT_TIGHTENINGS = /^(decrease(Absolute|Relative)Cap|revoke|revokePending\w+)\(/;

function doubtEffect(effect: Effect, evidence: Evidence): Doubt[] {
  const { kind, call, target, to, what, after, money } = effect;
  const { snapshot, watched } = evidence;
  const signature = call?.signature ?? "";
  const pool = watched.find(({ parts }) => parts.includes(target));
  const doubt = (why: string): Doubt[] => [{ sentence: `it ${describeEffect(effect, snapshot)}, ${why}` }];

  // The rule about outflows measures how large a payment is.
  if (money !== undefined) {
    // A pool's rewards and reserves are the DAO's, and so is what the DAO has deposited.
    const isOfPool = watched.some(({ parts }) => parts.includes(money.from as Hex));
    const isOfDao = money.reward ?? money.isUnnamed ?? signature === AAVE_WITHDRAWAL;
    if (isOfPool && !isOfDao) return doubt("which may be the depositors' money, or a loan");
    if (kind === "approval" && backsOwnLoan(money.token, evidence))
      return doubt("which may back a loan of the DAO");

    const isLost =
      to !== null && kind === "outflow" && call?.selector !== null && isPoolOrToken(to, evidence);
    return isLost ? doubt("where it may be lost") : [];
  }
  if (kind === "move" || (kind === "routine" && effect.isRevoked) || CONDITIONS.test(signature)) return [];
  if (isProvenRebuild(effect, evidence) || (pool !== undefined && VAULT_TIGHTENINGS.test(signature)))
    return [];
  // What an unfreeze leaves at 0 is told, and is no change.
  if (kind === "routine" && what !== undefined) return [];

  const isOwnRate = what === "emission" && snapshot.breakwater?.[target] !== undefined;
  if (kind !== "setting" || after === undefined || (pool === undefined && !isOwnRate))
    return doubt("which is no measured payment and no term of a watched pool");
  if (what === "ltvZero" && after === 1n) return [];

  const before = findOldValue(effect, evidence);
  if (before === undefined || effect.simulated !== undefined) return doubt("which no reading confirms");

  // A switch is judged by its direction, whatever it reads today.
  if (before === after && typeof PARAMETERS[what ?? ""]?.name === "string")
    return mayRepeat(effect, evidence)
      ? []
      : doubt("and would undo a change before its execution").map((one) => ({ ...one, isUnguarded: true }));

  const step = { what: what ?? "", subject: effect.subject ?? null, before, after };
  return isSmallStep(step, pool?.isZeroCapOpen) ? [] : doubt("which is no tightening and no small step");
}

/** A setter takes some numbers only together with one that changes. That excuses no LTV, which a steward may cut at any time. */
function mayRepeat({ call, what, subject, isGuarded }: Effect, evidence: Evidence): boolean {
  if (isGuarded || call === null) return true;
  if (what === "ltv" || what === "parkedLtv") return false;

  return evidence.effects.some(
    (one) => one.call === call && one.subject === subject && one.after !== findOldValue(one, evidence),
  );
}

/** An allowance lowers a loan's health only when it is used, which no simulation shows. */
const backsOwnLoan = (token: Hex, { simulation: { changes = [], pools = [] } }: Evidence): boolean =>
  pools.some(
    ({ pool, markets }) =>
      markets?.includes(token) && changes.some((one) => one.target === pool && isOfOwnLoan(one)),
  );

const isPoolOrToken = (address: Hex, { snapshot: { treasury, power }, watched }: Evidence): boolean =>
  [
    power.token,
    ...(treasury ?? []).map(({ token }) => token),
    ...watched.flatMap(({ parts, tokens }) => [...parts, ...tokens]),
  ].includes(address);

/** A freeze parks the LTV that was in force. */
function findOldValue(effect: Effect, { simulation }: Evidence): bigint | undefined {
  if (effect.what !== "parkedLtv" || effect.before !== 0n) return effect.before;

  const key = keyOf({ ...effect, what: "ltv" });
  return simulation.changes?.find((change) => keyOf(change) === key)?.before ?? 0n;
}

/** An LTV bounds only new loans. An asset that joins an e-mode gets the mode's threshold, which may be lower. */
export function mayEndangerLoans({ what, subject, before, after }: Change): boolean {
  const isOfHealth = /^(threshold|collateralFactor|price|price source|price oracle|eModeCollateral)$/.test(
    what,
  );
  if (!isOfHealth || before === after) return false;
  if (before === null || after === null) return true;
  if (what === "threshold" || what === "collateralFactor") return after < before;

  // No loan rests on an asset that had no price.
  return before !== 0n || subject?.includes("eMode") === true;
}

function doubtLoans({ changes = [], loans = [], unreadLoans = [] }: Simulation): Doubt[] {
  const uncounted = changes.some(mayEndangerLoans) ? unreadLoans : [];
  const harmed = loans.filter(({ dueLoans }) => dueLoans > 0);

  return [
    ...uncounted.map((pool) =>
      unread(`it may lower the health of loans in ${pool}, which were not all counted`),
    ),
    ...harmed.map(({ pool }) => ({ sentence: `loans of ${pool} become liquidatable` })),
  ];
}
