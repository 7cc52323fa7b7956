import { dollars } from "../../../lib/words.ts";
import { decodeArguments, fieldsOf } from "../decode/arguments.ts";
import type { AbiValue } from "../decode/arguments.ts";
import { fragmentOf } from "../decode/calls.ts";
import type { DecodedCall } from "../decode/calls.ts";
import { ROLES } from "../decode/functions.ts";
import type { ProposalSnapshot, Simulation } from "../snapshot.ts";
import { ETHER } from "./called.ts";
import type { Effect, Money } from "./called.ts";
import { toAddress } from "./observed.ts";
import { PARAMETERS } from "./parameters.ts";

/** What gives tokens their symbols and decimals, and functions their names. */
export type Vocabulary = Pick<ProposalSnapshot, "treasury" | "assets" | "published">;

/** "1,250 USDC". Any token can call itself USDC, so one that is not the treasury's stands here by its address. */
export function amountOf({ token: named, amount, isComp }: Money, { treasury, assets }: Vocabulary): string {
  const token = assets[named]?.pays ?? named;
  const holding = treasury?.find((one) => one.token === token);
  const isBuiltIn = token === ETHER || isComp === true;
  const name = holding?.symbol ?? (isBuiltIn ? (isComp ? "COMP" : "ether") : token);
  const decimals = holding?.decimals ?? (isBuiltIn ? 18 : (assets[token]?.decimals ?? null));
  if (amount === null) return `${name} without limit`;
  if (decimals === null) return `${amount.toLocaleString("en-US")} units of ${name}`;
  const tokens = Number(amount) / 10 ** decimals;
  const digits = tokens >= 100 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 4 };
  return `${tokens.toLocaleString("en-US", digits)} ${name}`;
}

const NOT_KNOWN = "an address that is not known";

/** What an effect means, in words that begin with a verb: "sends 5 COMP to 0x..". */
export function describeEffect(effect: Effect, words: Vocabulary): string {
  const { isRemote = false, signature = null } = effect.call ?? {};
  const where = isRemote
    ? `, on another chain${signature === null ? "" : ` (${signature.split("(")[0] ?? ""})`}`
    : "";
  return `${describeHere(effect, words)}${where}`;
}

function describeHere(effect: Effect, words: Vocabulary): string {
  const { kind, call, money, target, subject, after } = effect;
  const to = effect.to ?? NOT_KNOWN;
  if (money !== undefined) {
    const amount = amountOf(money, words);
    const span = call?.signature?.startsWith("_setContributor") ? " a year" : "";
    if (kind === "mint") return `creates ${amount} for ${to}`;
    if (kind === "approval") return `lets ${to} take ${amount}`;
    if (kind === "deposit") return `pays ${amount} into ${target}${effect.to === null ? "" : `, for ${to}`}`;
    return `sends ${amount}${span} to ${effect.to ?? (call?.args ? "the caller" : to)}`;
  }
  if (kind === "condition")
    return `takes effect only while the risk score of ${subject ?? ""} is below ${PARAMETERS["ltv"]?.show(after ?? 0n) ?? ""}`;
  if (after !== undefined) return describeSetting(effect, after);
  if (kind === "code" && call?.delegatecall) return `runs the code of ${to} with the caller's own rights`;
  return (call && fromTemplate(call)) ?? describePower(effect, to);
}

function describeSetting({ what = "", subject, target, before }: Effect, after: bigint): string {
  const { name = what, show = String } = PARAMETERS[what] ?? {};
  const of = subject ?? target;
  if (typeof name !== "string") return name[after === 0n ? 1 : 0].replace("{}", of);
  if (before === undefined) return `sets ${name} of ${of} to ${show(after)}`;
  if (before === after) return `keeps ${name} of ${of} at ${show(after)}`;
  return `changes ${name} of ${of} from ${show(before)} to ${show(after)}`;
}

function describePower({ kind, call, target, subject, what, before }: Effect, to: string): string {
  const by = call === null ? "" : ` by ${call.signature ?? ""}`;
  const old = what !== "role" && before ? `, in place of ${toAddress(before)}` : "";
  const role = subject == null ? null : (ROLES.get(subject) ?? subject);
  switch (kind) {
    case "control": {
      const isRole = role !== null && subject?.length === 66;
      const how = isRole ? ` with the role ${role}` : call === null ? ` as its ${what ?? ""}` : by;
      return `gives ${to} power over ${target}${how}${isRole ? "" : old}`;
    }
    case "code":
      if (to === NOT_KNOWN) return `has ${target} run code that the call does not name${by}`;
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

/** The sentence that the table of functions has for a call; null if it has none, or the arguments are unread. */
function fromTemplate({ known, args, target }: DecodedCall): string | null {
  if (known?.sentence == null || args === null) return null;
  const fields = { target, ...fieldsOf(known.fragment.inputs, args) } as Record<string, AbiValue>;
  return known.sentence.replaceAll(/\{(\w+)\}/g, (_, name: string) => show(fields[name] ?? ""));
}

/** A call whose meaning is not known, by the best name that there is for it. */
export function callByName(call: DecodedCall, published: Vocabulary["published"]): string {
  const { signature, selector, target, body } = call;
  const outside = signature === null ? fragmentOf(published[`${target} ${selector ?? ""}`] ?? "") : null;
  const args = outside === null ? call.args : decodeArguments(outside.inputs, body ?? "0x");
  if (outside?.selector === selector && args !== null) {
    const named = args.map((arg, i) =>
      [outside.inputs[i]?.name, showArgument(arg)].filter(Boolean).join(": "),
    );
    return `calls ${outside.name}(${named.join(", ")}) on ${target}, by its published name`;
  }
  const values =
    signature === null || call.args === null ? "" : `(${call.args.map(showArgument).join(", ")})`;
  return `calls ${signature?.split("(")[0] ?? selector ?? "no function"}${values} on ${target}`;
}

/** Commas between thousands would look like commas between arguments. */
const showArgument = (value: AbiValue): string => (typeof value === "bigint" ? String(value) : show(value));

const MOST_SHOWN = 8;

function show(value: AbiValue): string {
  if (typeof value === "object") {
    const more = value.length > MOST_SHOWN ? [`${value.length - MOST_SHOWN} more`] : [];
    return `[${[...value.slice(0, MOST_SHOWN).map(showArgument), ...more].join(", ")}]`;
  }
  if (typeof value !== "string") return value.toLocaleString("en-US");
  const text = value.length <= 80 ? value : `${value.slice(0, 40)}... (${value.length} characters)`;
  // A proposer's text stands in quotes, so that it cannot pass for ours.
  return /^0x[0-9a-f]*$/.test(value) ? (ROLES.get(value) ?? text) : JSON.stringify(text);
}

export function describeLoans(loans: NonNullable<Simulation["loans"]>[number]): string {
  const { pool, dueLoans, dueUsd } = loans;
  return `lets ${dueLoans} of the ${loans.loans} loans of ${pool} (${dollars(dueUsd)}) be liquidated at once`;
}
