import { AbiCoder, FunctionFragment, Interface, dataLength } from "ethers";
import { isWithinAbiLimits, toSignature } from "../../lib/abi-limits.ts";
import type { Hex } from "../../lib/hex.ts";
import { lowerHex } from "../../lib/hex.ts";
import { fragmentOf } from "../../proposals/decode/calls.ts";
import { refundsOf } from "../../proposals/decode/refund.ts";
import type { ProposalAction } from "../../proposals/snapshot.ts";
import { isObject } from "./faults.ts";
import type { Faults, Path } from "./faults.ts";
import { DATA_KEYS, TARGET_KEYS, callSchema, isKnownKey, isOrdinaryTransaction } from "./keys.ts";
import type { Call } from "./keys.ts";
import { builderValue } from "./safe-values.ts";
import type { Warn } from "./safe-values.ts";

/** One call as the file has it. */
export interface Entry {
  readonly json: unknown;
  readonly path: Path;
}

export interface FileCall {
  readonly action: ProposalAction;
  /** What a Safe pays for the gas of this call, if anything. */
  readonly refunds: readonly ProposalAction[];
  readonly chainId: number | undefined;
  readonly safe: Hex | undefined;
}

export interface Warnings {
  /** Where Safe's Transaction Builder sends something else than the file seems to say. */
  readonly ofBuilder: Warn;
  /** Where Governor Bravo and other senders send different things. */
  readonly ofSignature: Warn;
}

type Refuse = (message: string) => void;
type Payload = Pick<ProposalAction, "signature" | "encoding"> & { readonly calldata: Hex };

/** Reads one call of a proposal file. The result counts only if it added no fault. */
export function readCall({ json, path }: Entry, faults: Faults, warn: Warnings): FileCall | undefined {
  const refuse: Refuse = (message) => {
    faults.add(path, message);
  };

  const call = faults.parse(callSchema, json, path);
  if (!isObject(json)) return undefined;

  for (const key of Object.keys(json).filter((one) => !isKnownKey(one))) faults.addUnknownKey(path, key);
  for (const keys of [TARGET_KEYS, DATA_KEYS]) refuseDisagreement(json, keys, refuse);
  if (!TARGET_KEYS.some((key) => key in json)) refuse('has no "to": add the address that it calls');
  refuseHiddenCall(json, refuse);
  if (call === undefined) return undefined;

  const payload = withSignature(readPayload(call, refuse, warn.ofBuilder), call, refuse, warn.ofSignature);
  const target = call.to ?? call.target;
  if (target === undefined) return undefined;

  const delegatecall = Number(call.operation) === 1;
  if (delegatecall)
    warn.ofBuilder("it sends a plain call, and only other tools send the delegatecall that is reviewed here");

  return {
    action: { target, value: call.value, delegatecall, ...payload },
    refunds: isOrdinaryTransaction(json) ? [] : refundsOf(call),
    chainId: call.chainId ?? undefined,
    safe: call.safe,
  };
}

/** A plain payment must not show a function elsewhere: whoever sends the file may call it. */
function refuseHiddenCall(json: Readonly<Record<string, unknown>>, refuse: Refuse): void {
  const isEmpty = (value: unknown): boolean => value == null || value === "" || value === "0x";
  if (![...DATA_KEYS, "contractMethod", "signature"].every((key) => isEmpty(json[key]))) return;

  const shows = (key: string, value: unknown): boolean =>
    ["dataDecoded", "decodedCalldata", "contractInputsValues"].includes(key)
      ? isObject(value) && Object.keys(value).length > 0
      : /meta/.test(key) && typeof value === "string" && /^0x[0-9a-f]{8}([0-9a-f]{64})*$/i.test(value);

  for (const [key, value] of Object.entries(json))
    if (shows(key, value))
      refuse(`has no calldata, but "${key}" describes a call: add its calldata as "data"`);
}

function refuseDisagreement(
  json: Readonly<Record<string, unknown>>,
  keys: readonly string[],
  refuse: Refuse,
): void {
  const given = keys.filter((key) => typeof json[key] === "string" && json[key] !== "");
  const values = new Set(given.map((key) => (json[key] as string).toLowerCase()));

  if (values.size > 1)
    refuse(`has different values under ${given.map((key) => `"${key}"`).join(" and ")}: keep the right one`);
}

const toPayload = (calldata: Hex, signature: string | null = null): Payload => ({
  calldata,
  signature,
  encoding: "selector",
});

/** The calldata under any of its keys, or what the Builder encodes from a function and its values. */
function readPayload(call: Call, refuse: Refuse, warn: Warn): Payload {
  const { contractMethod: method } = call;
  const data = DATA_KEYS.map((key) => call[key]).find(Boolean) ?? null;
  if (data !== null && !call.data)
    warn('it reads calldata only under "data", and the review read another key');

  if (method == null || /^(receive|fallback|)$/.test(method.name)) {
    if (DATA_KEYS.every((key) => call[key] === undefined) && call.value === 0n && !call.signature)
      refuse('has no "data" and sends nothing: add its calldata as "data"');
    return toPayload(data ?? "0x");
  }

  if (!call.data) {
    const encoded = encode(call, refuse, warn);
    if (data !== null && encoded !== undefined && encoded.calldata !== data)
      refuse('has calldata that differs from its "contractMethod": keep the right one');
    return encoded ?? toPayload("0x");
  }

  // The Builder sends any `data` that is not empty text, whatever function the file shows beside it.
  if (call.data === "0x") {
    warn(`it sends the empty "data", and does not call the function beside it`);
    return toPayload(call.data);
  }

  // Values that cannot be encoded claim nothing.
  const ignore = (): void => undefined;
  const shown = encode(call, ignore, ignore);
  if (shown !== undefined && shown.calldata !== call.data)
    warn(`it sends "data", which differs from the values beside it`);
  return toPayload(call.data, toFragment(method)?.format() ?? null);
}

/** An owner's signature, as it is sent to Safe's transaction service under the same key. */
const SIGNED = /^0x[0-9a-f]{130,}$/i;

/** Governor Bravo puts the selector of `signature` in front of the calldata. Other senders ignore the signature. */
function withSignature(payload: Payload, { signature }: Call, refuse: Refuse, warn: Warn): Payload {
  if (!signature || SIGNED.test(signature)) return payload;

  const { calldata } = payload;
  const fragment = fragmentOf(signature);

  if (fragment !== null && calldata.startsWith(fragment.selector)) {
    warn(`it begins with the selector of its "signature", which a Governor Bravo would add a second time`);
    return toPayload(calldata, fragment.format());
  }

  if (fragment === null)
    refuse('has a "signature" that names no function: write it like "pause()", or delete it');
  else if (dataLength(calldata) % 32 !== 0)
    refuse('has a "signature" that does not fit its calldata: keep the right one');
  else if (!/^0x(0{8}|$)/.test(calldata))
    warn(`it was read as the arguments of its "signature", but only a Governor Bravo sends it that way`);

  return { calldata, signature, encoding: "arguments" };
}

/** Null if the Builder would hash another signature than Solidity does, or none. */
function toFragment(method: Call["contractMethod"]): FunctionFragment | null {
  if (!isWithinAbiLimits(toSignature(method))) return null;

  try {
    const fragment = FunctionFragment.from({ ...method, type: "function", stateMutability: "payable" });
    return /"type":"u?int["[]/.test(JSON.stringify(method)) ? null : fragment;
  } catch {
    return null;
  }
}

/** Returns undefined if the values do not fit the function. */
function encode(
  { contractMethod, contractInputsValues }: Call,
  refuse: Refuse,
  warn: Warn,
): Payload | undefined {
  const refuseValues = (what: string): void => {
    refuse(`has values that the Transaction Builder would not send as they are written: ${what}`);
  };

  const fragment = toFragment(contractMethod);
  if (fragment === null) {
    refuseValues(
      '"contractMethod" has a type that the ABI does not have, or one that is too large to be read',
    );
    return undefined;
  }

  const args = fragment.inputs.flatMap((input, i) => {
    const name = input.name || String(i);
    try {
      const value = builderValue(input, contractInputsValues?.[name], warn);
      AbiCoder.defaultAbiCoder().encode([input], [value]);
      return [value];
    } catch (error) {
      const why = error instanceof RangeError && !("code" in error) ? error.message : `is no ${input.type}`;
      refuseValues(`"${name}" in "contractInputsValues" ${why}`);
      return [];
    }
  });
  if (args.length < fragment.inputs.length) return undefined;

  return toPayload(lowerHex(new Interface([fragment]).encodeFunctionData(fragment, args)), fragment.format());
}
