// A file that holds the arguments of a Governor's `propose`, as lists side by side.
import { z } from "zod";
import { address } from "../../committee/lib/schema.ts";
import type { Entry } from "./draft-call.ts";
import type { Faults } from "./draft-faults.ts";
import { callSchema } from "./draft-keys.ts";

const listOf = <T extends z.ZodType>(item: T) => z.array(item, "must be a list with one entry for each call");

const listsSchema = z.object({
  targets: listOf(address).min(1, "must list a call"),
  values: listOf(callSchema.shape.value),
  /** Governor Bravo's. */
  signatures: listOf(callSchema.shape.signature).optional(),
  calldatas: listOf(callSchema.shape.calldata),
});

export const ARGUMENT_KEYS: readonly string[] = Object.keys(listsSchema.shape);

export const hasGovernorArguments = (file: object): boolean => "targets" in file || "calldatas" in file;

/** The lists as calls. A list that is longer than another would hide a call, so all must have one length. */
export function listArgumentCalls(file: object, faults: Faults): readonly Entry[] {
  const lists = faults.parse(listsSchema, file, []);
  if (lists === undefined) return [];

  const { targets, values, signatures, calldatas } = lists;
  const uneven = Object.entries(lists).filter(
    ([, list]) => list !== undefined && list.length !== targets.length,
  );
  for (const [key] of uneven)
    faults.add([key], `must have as many entries as "targets", which has ${targets.length}`);
  if (uneven.length > 0) return [];

  return targets.map((target, i) => ({
    json: { target, value: String(values[i]), calldata: calldatas[i] ?? "0x", signature: signatures?.[i] },
    path: ["calldatas", i],
  }));
}
