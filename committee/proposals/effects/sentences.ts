import { nameCurrency } from "../../lib/currency.ts";
import type { Hex } from "../../lib/hex.ts";
import { formatKnownShare, usd } from "../../lib/words.ts";
import type { DecodedCall } from "../decode/calls.ts";
import {
  SELECTOR_LENGTH,
  callByName,
  fromTemplate,
  functionOf,
  nameChanged,
  roleOf,
} from "../decode/show.ts";
import type { ProposalSnapshot, Simulation } from "../snapshot.ts";
import { ETHER, isUnfreeze } from "./called.ts";
import type { Effect, Money, Move } from "./called.ts";
import { describeNfts } from "./nfts.ts";
import { toAddress } from "./observed.ts";
import { describeOwn } from "./own-contracts.ts";
import type { OwnVocabulary } from "./own-contracts.ts";
import { PARAMETERS } from "./parameters.ts";
import type { Parameter } from "./parameters.ts";

/** What gives tokens their symbols and decimals, and functions their names. */
export type Vocabulary = Pick<ProposalSnapshot, "treasury" | "assets" | "published" | "chainId" | "models"> &
  OwnVocabulary;

/** "1,250 USDC". Any token can call itself USDC, so one that is not the treasury's stands here by its address. */
export function amountOf(
  { token: named, amount, reward, nft }: Money,
  { treasury, assets, chainId }: Vocabulary,
  isRemote = false,
): string {
  const token = assets[named]?.pays ?? named;
  const holding = isRemote ? undefined : treasury?.find((one) => one.token === token);
  const currency = isRemote ? "of that chain's currency" : nameCurrency(chainId);
  const isBuiltIn = token === ETHER || reward !== undefined;
  const name = holding?.symbol ?? (isBuiltIn ? (reward ?? currency) : token);
  const decimals = holding?.decimals ?? (isBuiltIn ? 18 : (assets[token]?.decimals ?? null));
  if (amount === null) return `${name} without limit`;
  if (nft !== undefined || (!isRemote && assets[token]?.isNft)) return describeNfts(amount, name, nft);
  if (decimals === null) return `${amount.toLocaleString("en-US")} units of ${name}`;
  const tokens = Number(amount) / 10 ** decimals;
  const digits = tokens >= 100 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 4 };
  return `${tokens.toLocaleString("en-US", digits)} ${name}`;
}

const NOT_KNOWN = "an address that is not known";

/** The contract that an effect changes, in words. */
const nameTarget = ({ call, target }: Effect): string =>
  call?.storage === null && target === call.target ? nameChanged(call) : target;

/** What an effect means, in words that begin with a verb: "sends 5 COMP to 0x..". */
export function describeEffect(effect: Effect, words: Vocabulary): string {
  const { isRemote = false, signature = null } = effect.call ?? {};
  const where = isRemote
    ? `, on another chain${signature === null ? "" : ` (${signature.split("(")[0] ?? ""})`}`
    : "";
  const here = withModelNames(describeOwn(effect, words) ?? describeHere(effect, words), words);
  const said = `${here}${where}${effect.call === null ? "" : WHEN[effect.call.when]}`;
  if (effect.isUndone) return `${said}, until a later call sets it again`;
  return effect.simulated === undefined || effect.call === null
    ? said
    : `says that it ${said}, but ${describeReading(effect, words)}`;
}

const withModelNames = (text: string, { models }: Vocabulary): string =>
  models === undefined ? text : text.replaceAll(/0x[0-9a-f]{64}\b/g, (hash) => models[hash] ?? hash);

export const WHEN: Readonly<Record<DecodedCall["when"], string>> = {
  now: "",
  later: ", after a further wait",
  perhaps: ", if an unknown function passes this call on (a guess)",
};

/** What the simulation read in the place of what a call says. */
function describeReading(effect: Effect, words: Vocabulary): string {
  const { after, simulated } = effect;
  if (simulated == null) return "in the simulation that cannot be read afterwards";
  if (after === undefined) return `in the simulation ${toAddress(simulated)} is in that place afterwards`;
  const { name, show } = parameterOf(effect, words);
  return typeof name === "object"
    ? "in the simulation it does not"
    : `in the simulation that is ${show(simulated)} afterwards`;
}

/** The name of an effect's parameter, and how its values are shown: in whole tokens where their decimals are known. */
function parameterOf(
  { what = "", subject, target, call, before }: Effect,
  words: Vocabulary,
): Pick<Parameter, "name" | "show"> {
  const { name = what, show = String, isOfAsset, unconfirmedZero } = PARAMETERS[what] ?? {};
  if (unconfirmedZero !== undefined && call !== null && before === undefined)
    return { name, show: (value) => (value === 0n ? unconfirmedZero : show(value)) };

  const named = (subject ?? target) as Hex;
  const { underlying: token = named } = words.assets[named] ?? {};
  const isKnown = isOfAsset && !call?.isRemote && words.assets[token]?.decimals != null;
  // A market's shares have other decimals than its asset.
  if (!isKnown || (what !== "supplyLimit" && token === named)) return { name, show };

  const inTokens = (amount: bigint): string => amountOf({ token, from: null, amount }, words);
  return { name, show: (value) => (value === 0n ? show(value) : inTokens(value)) };
}

const GUESSED = {
  control: "who has power there",
  code: "which code runs there",
  oracle: "where its prices come from",
};

function describeHere(effect: Effect, words: Vocabulary): string {
  const { kind, call, guess, subject, after } = effect;
  if (guess !== undefined && call !== null)
    return `${callByName(call, {})}; by its name alone, that may change ${GUESSED[guess]} (a guess)`;
  if (kind === "condition")
    return `takes effect only while the risk score of ${subject ?? ""} is below ${PARAMETERS["ltv"]?.show(after ?? 0n) ?? ""}`;
  if (effect.move !== undefined) return describeMove(effect.move, words);
  if (after !== undefined) return describeRate(effect, after, words) ?? describeSetting(effect, after, words);
  if (kind === "routine" && effect.what !== undefined)
    return `leaves the LTV of ${subject ?? ""} at 0 %, so it still backs no new loans${effect.what === "parkedLtv" ? ": its old LTV stays parked" : " there"}`;
  if (effect.isDelegation && call !== null)
    return `runs the code of ${call.target} with the rights and the storage of ${nameChanged(call)}`;
  if (effect.approved !== undefined && call !== null)
    return `deposits the approved ${amountOf(effect.approved, words, call.isRemote)} in ${effect.target} for ${typeof call.args?.[1] === "string" ? call.args[1] : NOT_KNOWN}`;
  // A payment of ether that comes with a call is not what the call's function does.
  const own =
    call && (call.value === 0n || effect.money?.token !== ETHER)
      ? withTokens(fromTemplate(call), effect, words)
      : null;
  if (own !== null && !own.startsWith(",")) return own;
  return `${describeByKind(effect, words, own === null)}${own ?? ""}`;
}

/** A call to a market or a vault counts units of what that holds. Only `redeem` counts its shares. */
function withTokens(sentence: string | null, { call, target }: Effect, words: Vocabulary): string | null {
  const { underlying } = words.assets[target] ?? {};
  const token = call?.signature?.startsWith("redeem(") ? target : underlying;
  if (sentence === null || underlying === undefined || token === undefined || call?.isRemote) return sentence;

  return sentence.replace(/\b\d[\d,]* units\b/, (units) =>
    amountOf({ token, from: null, amount: BigInt(units.replaceAll(/\D/g, "")) }, words),
  );
}

function describeMove({ token, amount, from, to }: Move, words: Vocabulary): string {
  const moved = amountOf({ token, from: null, amount }, words);

  return `moves ${moved} from ${from ?? "the treasury's balance"} to ${to ?? "the treasury's balance"}`;
}

const DAY_S = 86_400n;

/** Null unless the effect is the rate of an incentive gate whose token is known. */
function describeRate(
  { what, target, before, simulated }: Effect,
  after: bigint,
  words: Vocabulary,
): string | null {
  const { pays: token, earner } = words.assets[target] ?? {};
  if (what !== "emission" || token == null || before === undefined || simulated !== undefined) return null;

  const show = (rate: bigint): string =>
    rate === 0n ? "nothing" : `${amountOf({ token, from: null, amount: rate * DAY_S }, words)} a day`;
  const whose = earner === undefined ? `of ${target}` : `for ${earner}`;

  if (before === after) return `keeps the rewards ${whose} at ${show(after)}`;
  return after === 0n
    ? `stops ${show(before)} ${whose}`
    : `changes the rewards ${whose} from ${show(before)} to ${show(after)}`;
}

function describeByKind(effect: Effect, words: Vocabulary, namesFunction: boolean): string {
  const { kind, call, money, subject } = effect;
  const target = nameTarget(effect);
  const to = effect.to ?? NOT_KNOWN;
  const by = call === null || !namesFunction ? "" : ` by ${call.signature ?? ""}`;
  if (effect.isRevoked) {
    if (kind === "routine")
      return `ends the right of ${to} to take the caller's tokens${call?.args?.length === 2 ? ` at ${target}` : ""}${by}`;
    return `takes from ${to} ${subject == null ? "its power over" : `the role ${roleOf(subject)} in`} ${target}${by}`;
  }
  if (money !== undefined) {
    const amount = amountOf(money, words, call?.isRemote);
    const span = call?.signature?.startsWith("_setContributor") ? " a year" : "";
    if (kind === "mint" && words.assets[money.token]?.isNft)
      return `creates NFTs of ${money.token} for ${to}: ${money.amount ?? "its last argument"} is their count, or the number of one`;
    if (kind === "mint") return `creates ${amount} for ${to}`;
    if (kind === "approval") return `lets ${to} take ${amount}`;
    if (kind === "deposit") return `pays ${amount} into ${target}${effect.to === null ? "" : `, for ${to}`}`;
    if (
      money.token !== ETHER &&
      /^(?:withdraw|redeem)\(uint256,address,address\)$/.test(call?.signature ?? "")
    )
      return `redeems ${amount}, and sends what they are worth to ${to}`;
    return `sends ${amount}${span} to ${effect.to ?? (call?.args ? "the caller" : to)}`;
  }
  return describePower(effect, to, by);
}

function describeSetting(effect: Effect, after: bigint, words: Vocabulary): string {
  const { subject, before, call, simulated } = effect;
  const target = nameTarget(effect);
  const { name, show } = parameterOf(effect, words);
  const of =
    subject?.length === SELECTOR_LENGTH && subject.startsWith("0x")
      ? `${functionOf(subject)} in ${target}`
      : (subject ?? target);
  if (call === null && simulated === null)
    return `leaves ${typeof name === "string" ? name : "a switch"} of ${of} unreadable`;
  const isKept = before === after && simulated === undefined;
  if (isUnfreeze(effect) && !isKept) return describeUnfreeze(effect, of);
  if (typeof name !== "string")
    return `${name[after === 0n ? 1 : 0].replace("{}", of).replace(isKept ? / again$/ : /$/, "")}${isKept ? ", which is so already" : ""}`;
  if (before === undefined || simulated !== undefined) return `sets ${name} of ${of} to ${show(after)}`;
  if (before === after) return `sets ${name} of ${of} to ${show(after)}, which is so already`;
  return `changes ${name} of ${of} from ${show(before)} to ${show(after)}`;
}

function describeUnfreeze({ isBorrowingOn }: Effect, asset: string): string {
  if (isBorrowingOn === undefined)
    return `allows deposits of ${asset} again, and loans if its borrowing is switched on`;

  return isBorrowingOn
    ? `allows deposits and loans of ${asset} again`
    : `allows deposits of ${asset} again, but no loans: its borrowing stays switched off`;
}

function describePower(effect: Effect, to: string, by: string): string {
  const { kind, call, subject, what, before } = effect;
  const target = nameTarget(effect);
  const old = what !== "role" && before ? `, in place of ${toAddress(before)}` : "";
  const role = subject == null ? null : roleOf(subject);
  switch (kind) {
    case "control": {
      const isRole = role !== null && subject?.length === 66;
      const how = isRole ? ` with the role ${role}` : call === null ? ` as its ${what ?? ""}` : by;
      // A timelock takes a role of the zero address for everybody's.
      if (to === ETHER && !isRole) return `leaves nobody with a power over ${target}${how}${old}`;
      const isOfAll = target === ETHER && call?.signature?.startsWith("giveCallPermission(") === true;
      const over = isOfAll ? `every contract that ${nameChanged(call)} guards` : target;
      return `gives ${to} power over ${over}${how}${isRole ? "" : old}`;
    }
    case "code":
      if (to === NOT_KNOWN) return `has ${target} run code that the call does not name${by}`;
      if (call?.signature?.startsWith("deployUpgrade"))
        return `rebuilds ${target} with the settings that ${to} holds, and calls the new code`;
      return `makes ${target} run the code of ${to}${role === null ? "" : ` for ${role}`}${by}${old}`;
    case "oracle":
      return `makes ${target} take ${role === null ? "its prices" : `the price of ${role}`} from ${to}${old}`;
    case "voting":
      return `changes how ${target} votes or waits${by}`;
    case "destroy":
      return `can put an end to ${target}, or to the DAO's power over it,${by}`;
    default:
      return call === null ? `takes the role ${role ?? ""} in ${target} from ${to}` : callByName(call, {});
  }
}

export function describeLoans(loans: NonNullable<Simulation["loans"]>[number], isPartial = false): string {
  const { pool, dueLoans, dueUsd, knownBps } = loans;
  const share = knownBps === undefined ? "" : `, among those found, which hold ${formatKnownShare(knownBps)}`;
  if (isPartial)
    return `lets at least ${dueLoans} of the loans of ${pool} (${usd(dueUsd)}) be liquidated at once${share}`;

  return `lets ${dueLoans} of the ${loans.loans} loans of ${pool} (${usd(dueUsd)}) be liquidated at once`;
}
