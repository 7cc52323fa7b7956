import { decodeExcess, isTripKey } from "../../lib/accepted-trips.ts";
import type { Hex } from "../../lib/hex.ts";
import { decodeArguments, fieldsOf, listOf } from "./arguments.ts";
import type { AbiValue } from "./arguments.ts";
import { fragmentOf } from "./calls.ts";
import type { DecodedCall, Signatures } from "./calls.ts";
import { ROLES, knownFunctions } from "./functions.ts";
import { LAYER_ZERO_SHOWN } from "./layer-zero.ts";

export const SELECTOR_LENGTH = 10;
export const functionOf = (selector: string): string =>
  knownFunctions().get(selector)?.fragment.name ?? selector;

/** A known role with what it lets its holder do. */
export function roleOf(role: string): string {
  const known = ROLES.get(role);
  return known === undefined ? role : `${known.name} (it may ${known.right})`;
}

/** The contract that a call changes, in words. */
export const nameChanged = ({ storage }: DecodedCall): string =>
  storage ?? "the account that executes the proposal";

/** Whether a call accepts a trip of one of the DAO's own rules, and no gap. */
export const acceptsTrip = ({ known, args }: DecodedCall): boolean =>
  known?.fragment.name === "acceptGap" && isTripKey(args?.[1]);

function describeAcceptedTrip([, , asset = "", digits, place]: readonly AbiValue[]): string {
  const excess = decodeExcess([digits as bigint, place as bigint]);
  const what =
    excess === null
      ? "it accepts a changed value, or events, that the rule has found"
      : `it accepts a value of up to ${show(excess)} units beyond the rule's limit`;

  return `keeps one of the DAO's own rules from freezing ${show(asset)} although that rule trips: ${what}, and the call does not show which rule or what is at stake`;
}

/** The sentence that the table of functions has for a call; null if it has none, or the arguments are unread. */
export function fromTemplate(call: DecodedCall): string | null {
  const { known, args } = call;
  if (known?.sentence == null || args === null) return null;
  if (acceptsTrip(call)) return describeAcceptedTrip(args);

  const target = nameChanged(call);
  const fields = { target, ...fieldsOf(known.fragment.inputs, args) } as Record<string, AbiValue>;
  return known.sentence.replaceAll(
    /\{(\w+)(?:\?([^:]*):([^}]*))?\}/g,
    (_, name: string, yes?: string, no?: string) => {
      const value = fields[name] ?? "";
      if (yes !== undefined) return value === true ? yes : (no ?? "");
      return SHOWN[name]?.(value) ?? show(value);
    },
  );
}

/** How arguments of some names are shown. */
const SHOWN: Readonly<Record<string, (value: AbiValue) => string>> = {
  ...LAYER_ZERO_SHOWN,
  target: (name) => name as string,
  role: (role) => roleOf(role as string),
  roles: (roles) =>
    listOf(roles)
      .map((role) => roleOf(role as string))
      .join(", "),
  call: (selector) => functionOf(selector as string),
  shareWad: (share) => `${Number((share as bigint) / 10n ** 14n) / 100} %`,
  waiting: (data) => describeWaiting(data as Hex),
  // Venus's access manager takes the zero address for all contracts.
  where: (contract) => (BigInt(contract as string) === 0n ? "every contract" : show(contract)),
  capId: (id) => describeCap(id as Hex),
};

function describeWaiting(data: Hex): string {
  const fragment = knownFunctions().get(data.slice(0, SELECTOR_LENGTH))?.fragment;
  const args = fragment && decodeArguments(fragment.inputs, `0x${data.slice(SELECTOR_LENGTH)}`);
  return fragment && args ? `${fragment.name}(${args.map(showArgument).join(", ")})` : show(data);
}

/** The market that a Vault V2's cap is for; null for its other kinds of cap. */
export function readCappedMarket(id: Hex): Readonly<Record<"collateral" | "oracle", Hex>> | null {
  const [name, , market] =
    decodeArguments(["string", "address", "(address,address,address,address,uint256)"], id) ?? [];
  const [, collateral, oracle] = listOf(market) as Hex[];

  return name === "this/marketParams" && collateral && oracle ? { collateral, oracle } : null;
}

/** The three kinds of cap that Morpho's adapters give a Vault V2. */
function describeCap(id: Hex): string {
  const [kind, address] = decodeArguments(["string", "address"], id) ?? [];
  if (kind === "this") return `the adapter ${show(address ?? "")}`;
  if (kind === "collateralToken") return `loans against ${show(address ?? "")}`;

  const market = readCappedMarket(id);
  return market ? `a market against ${market.collateral}, priced by ${market.oracle}` : `the cap ${show(id)}`;
}

/** A call whose meaning is not known, by the best name that there is for it. */
export function callByName(call: DecodedCall, published: Signatures): string {
  const { signature, selector, target, body } = call;
  const outside = signature === null ? fragmentOf(published[`${target} ${selector ?? ""}`] ?? "") : null;
  const args = outside === null ? call.args : decodeArguments(outside.inputs, body ?? "0x");
  if (outside?.selector === selector && args !== null) {
    const named = args.map((arg, i) =>
      [outside.inputs[i]?.name, showArgument(arg)].filter(Boolean).join(": "),
    );
    return `calls ${outside.name}(${named.join(", ")}) on ${nameChanged(call)}, by its published name`;
  }
  const values =
    signature === null || call.args === null ? "" : `(${call.args.map(showArgument).join(", ")})`;
  return `calls ${signature?.split("(")[0] ?? selector ?? "no function"}${values} on ${nameChanged(call)}`;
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
  return /^0x[0-9a-f]*$/.test(value) ? text : JSON.stringify(text);
}
