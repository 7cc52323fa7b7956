import { isDeepStrictEqual } from "node:util";
import { ZeroAddress } from "ethers";
import { governorAbi } from "../../committee/lib/abi.ts";
import { isHex, lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { calldataOf, decodeActions } from "../../committee/proposals/decode/calls.ts";
import { carriedBy } from "../../committee/proposals/decode/carried.ts";
import type { ProposalAction } from "../../committee/proposals/snapshot.ts";
import { isObject } from "./draft-faults.ts";
import type { Path } from "./draft-faults.ts";
import { DATA_KEYS, TARGET_KEYS } from "./draft-keys.ts";

/** A selector and whole words, which no address, hash or signature is. */
const isCalldata = (json: unknown): json is string =>
  typeof json === "string" && /^0x[0-9a-f]{8,}$/i.test(json) && json.length % 64 === 10;

const isAddress = (json: unknown): boolean => typeof json === "string" && isHex(json.toLowerCase(), 20);
const isPositive = (json: unknown): boolean => Number(json) > 0;

/** Whether a key and its value are a part of a call. */
function isPartOfCall(key: string, value: unknown, isBesideList: boolean): boolean {
  if (key === "targets") return Array.isArray(value) && value.some(isAddress);
  if (TARGET_KEYS.some((one) => one === key)) return isAddress(value);
  if (DATA_KEYS.some((one) => one === key)) return typeof value === "string" && /^0x./.test(value);

  return isBesideList && ["value", "operation", "gasPrice"].includes(key) && isPositive(value);
}

const toSent = (action: ProposalAction) => [
  action.target,
  action.value,
  calldataOf(action),
  action.delegatecall,
];

/** Whether calldata queues or executes exactly these calls on an OpenZeppelin Governor. */
function advancesOnly(calldata: Hex, actions: readonly ProposalAction[]): boolean {
  const governor = governorAbi.at(ZeroAddress);
  // The description's hash is the fourth word.
  const descriptionHash = `0x${calldata.slice(10 + 3 * 64, 10 + 4 * 64).padEnd(64, "0")}`;
  const calls = [
    actions.map(({ target }) => target),
    actions.map(({ value }) => value),
    actions.map(calldataOf),
    descriptionHash,
  ] as const;

  return calldata === governor.queue(...calls).data || calldata === governor.execute(...calls).data;
}

/** Whether calldata carries exactly these calls, as `governor.propose` does in our own calls.json. */
function carriesOnly(calldata: Hex, actions: readonly ProposalAction[]): boolean {
  if (advancesOnly(calldata, actions)) return true;

  const target = ZeroAddress as Hex;
  const [call] = decodeActions([
    { target, calldata, value: 0n, signature: null, encoding: "selector", delegatecall: false },
  ]);
  if (call?.known == null || call.args === null) return false;

  const carried = carriedBy(call.known, call.args, target, false);
  return isDeepStrictEqual(carried?.map(toSent), actions.map(toSent));
}

/**
 * Finds calls that a file holds outside its list of calls. Tools add all kinds of notes there, so the review goes by what a
 * value looks like, and not by a list of keys.
 * @param actions those of the list, or null if it could not be read
 */
export function findStrayCalls(file: unknown, list: Path, actions: readonly ProposalAction[] | null): Path[] {
  const search = (json: unknown, path: Path): Path[] => {
    if (isDeepStrictEqual(path, list)) return [];
    if (isCalldata(json)) return actions === null || carriesOnly(lowerHex(json), actions) ? [] : [path];
    if (Array.isArray(json)) return json.flatMap((item, i) => search(item, [...path, i]));
    if (!isObject(json)) return [];

    const isBesideList = isDeepStrictEqual(path, list.slice(0, -1));
    return Object.entries(json).flatMap(([key, value]) =>
      isPartOfCall(key, value, isBesideList) ? [[...path, key]] : search(value, [...path, key]),
    );
  };

  // The key beside the list is named once, however many calls it holds.
  const found = search(file, []).map((path) => path.slice(0, list.length));
  return [...new Map(found.map((path) => [path.join("."), path])).values()];
}
