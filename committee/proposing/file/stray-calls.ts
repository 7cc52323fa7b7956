import { isDeepStrictEqual } from "node:util";
import { ZeroAddress, ZeroHash } from "ethers";
import { isHex, lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { GOVERNORS } from "../../proposals/chain/governors/table.ts";
import { calldataOf, decodeActions } from "../../proposals/decode/calls.ts";
import { carriedBy } from "../../proposals/decode/carried.ts";
import type { ProposalAction } from "../../proposals/snapshot.ts";
import { isObject } from "./faults.ts";
import type { Path } from "./faults.ts";
import { DATA_KEYS, TARGET_KEYS } from "./keys.ts";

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

const STEPS = ["queue", "execute"] as const;

const wordAt = (calldata: string, place: number): string =>
  `0x${calldata.slice(10 + 64 * place, 74 + 64 * place).padEnd(64, "0")}`;

/** Whether calldata queues or executes exactly these calls, on a governor that has them repeated for it. */
function advancesOnly(calldata: Hex, actions: readonly ProposalAction[]): boolean {
  const proposal = {
    id: 0n,
    targets: actions.map(({ target }) => target),
    values: actions.map(({ value }) => value),
    calldatas: actions.map(calldataOf),
    descriptionHash: wordAt(calldata, 3),
  };

  return GOVERNORS.some(
    (kind) =>
      kind.numbering === undefined &&
      STEPS.some((step) => kind[step](ZeroAddress, proposal).data === calldata),
  );
}

/** `governor.queue` and `governor.execute` of our own calls.json, where they only name a proposal's number. */
function listNumberedSteps(file: unknown): { readonly path: Path; readonly id: bigint }[] {
  const forms = isObject(file) && isObject(file["governor"]) ? file["governor"] : {};

  return STEPS.flatMap((step) => {
    const calldata = forms[step];
    if (!isCalldata(calldata)) return [];

    const id = BigInt(wordAt(calldata, 0));
    const proposal = { id, targets: [], values: [], calldatas: [], descriptionHash: ZeroHash };
    const isNumbered = GOVERNORS.some(
      (kind) => kind.numbering !== undefined && kind[step](ZeroAddress, proposal).data === calldata,
    );
    return isNumbered ? { path: ["governor", step], id } : [];
  });
}

/** A number does not show which calls it stands for. */
export const describeNumberedSteps = (file: unknown): string[] =>
  [...new Set(listNumberedSteps(file).map(({ id }) => id))].map(
    (id) =>
      `The file also queues or executes proposal ${id}, and cannot show that it has these calls: review that proposal by its id.`,
  );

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
  const skipped = [list, ...listNumberedSteps(file).map(({ path }) => path)];

  const search = (json: unknown, path: Path): Path[] => {
    if (skipped.some((one) => isDeepStrictEqual(path, one))) return [];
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
