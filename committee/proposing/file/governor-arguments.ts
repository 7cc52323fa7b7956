// A file that holds the arguments of a Governor's `propose`, as lists side by side.
import { AbiCoder } from "ethers";
import { z } from "zod";
import { address } from "../../lib/schema.ts";
import { fragmentOf } from "../../proposals/decode/calls.ts";
import { readSwitch } from "../typed-values.ts";
import type { Entry } from "./call.ts";
import type { Faults } from "./faults.ts";
import { callSchema } from "./keys.ts";

const listOf = <T extends z.ZodType>(item: T) => z.array(item, "must be a list with one entry for each call");

const listsSchema = z.object({
  targets: listOf(address).min(1, "must list a call"),
  values: listOf(callSchema.shape.value),
  /** Governor Bravo's. */
  signatures: listOf(callSchema.shape.signature).optional(),
  calldatas: listOf(callSchema.shape.calldata).optional(),
  /** Venus's tooling writes one of these two in the place of `calldatas`. */
  calldata: listOf(callSchema.shape.calldata).optional(),
  params: listOf(z.array(z.unknown(), "must be a list of arguments")).optional(),
});

const DATA_LISTS = ["calldatas", "calldata", "params"] as const;

export const ARGUMENT_KEYS: readonly string[] = Object.keys(listsSchema.shape);

export const hasGovernorArguments = (file: object): boolean => "targets" in file || "calldatas" in file;

/** The lists as calls. A list that is longer than another would hide a call, so all must have one length. */
export function listArgumentCalls(file: object, faults: Faults): readonly Entry[] {
  const lists = faults.parse(listsSchema, file, []);
  if (lists === undefined) return [];

  const [dataKey, ...further] = DATA_LISTS.filter((key) => lists[key] !== undefined);
  if (dataKey === undefined) faults.add(["calldatas"], "must be a list with one entry for each call");
  for (const key of further) faults.add([key], `stands beside "${dataKey}": keep the right one`);
  if (dataKey === undefined || further.length > 0) return [];

  const { targets, values, signatures, params } = lists;
  const uneven = Object.entries(lists).filter(
    ([, list]) => list !== undefined && list.length !== targets.length,
  );
  for (const [key] of uneven)
    faults.add([key], `must have as many entries as "targets", which has ${targets.length}`);
  if (uneven.length > 0) return [];

  return targets.flatMap((target, i) => {
    const path = [dataKey, i];
    const signature = signatures?.[i];
    const calldata =
      dataKey === "params" ? encodeParams(signature ?? "", params?.[i] ?? []) : (lists[dataKey]?.[i] ?? "0x");
    if (calldata !== null) return { json: { target, value: String(values[i]), calldata, signature }, path };

    faults.add(path, 'does not fit its entry in "signatures": correct one of the two');
    return [];
  });
}

function readValue(type: string, value: unknown): unknown {
  if (type === "bool" && readSwitch(value) === null) throw new TypeError("A switch is true or false.");

  return type === "bool" ? readSwitch(value) : value;
}

/** The arguments without a selector; null where they are not those of the function. */
function encodeParams(signature: string, params: readonly unknown[]): string | null {
  try {
    const types = fragmentOf(signature)?.inputs ?? [];
    const values = params.map((value, place): unknown => types[place]?.walk(value, readValue));

    return AbiCoder.defaultAbiCoder().encode(types, values);
  } catch {
    return null;
  }
}
