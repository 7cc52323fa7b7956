import { FunctionFragment, Interface } from "ethers";
import { z } from "zod";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { readJsonFile } from "../../committee/lib/json-file.ts";
import { address, faultsOf } from "../../committee/lib/schema.ts";
import { ReviewError } from "./reviewer.ts";
import type { Draft } from "./reviewer.ts";

const BYTES = "must be bytes, 0x and an even number of hexadecimal digits";
const bytes = z
  .string(BYTES)
  .regex(/^0x([0-9a-fA-F]{2})*$/, BYTES)
  .transform(lowerHex);
const WHOLE = "must be a whole number, in quotes if it is large";
const whole = z
  .union([z.string().regex(/^(\d{1,78}|0x[0-9a-fA-F]{1,64})$/, WHOLE), z.int().min(0)], WHOLE)
  .transform(BigInt);

const call = z.object({
  to: address,
  value: whole.nullish(),
  data: bytes.nullish(),
  /** Safe's: 1 is a delegatecall. */
  operation: z.literal([0, 1, "0", "1"], "must be 0 or 1").optional(),
  contractMethod: z
    .object({ name: z.string(), inputs: z.array(z.looseObject({ name: z.string(), type: z.string() })) })
    .nullish(),
  contractInputsValues: z.record(z.string(), z.string()).nullish(),
});
const calls = z.array(call, "must be a list of calls").min(1, "must list a call").optional();

/** `calls.json` as `deploy` and `propose` write it, and the file of Safe's Transaction Builder. */
const schema = z.object({
  chainId: whole.optional(),
  executor: address.optional(),
  description: z.string().optional(),
  calls,
  transactions: calls,
  meta: z
    .object({
      name: z.string().nullish(),
      description: z.string().nullish(),
      createdFromSafeAddress: address.or(z.literal("")).nullish(),
    })
    .optional(),
});

export interface DraftFile extends Draft {
  readonly chainId: number | undefined;
  readonly executor: Hex | undefined;
}

/** Throws a sentence that names the place of each fault. */
export function readDraftFile(file: string): DraftFile {
  const source = readJsonFile(file);
  const read = schema.safeParse(Array.isArray(source.json) ? { calls: source.json } : source.json);
  const faults = read.error && faultsOf(read.error.issues, Array.isArray(source.json) ? undefined : source);
  const listed = read.data?.calls ?? read.data?.transactions;
  if (read.data === undefined || listed === undefined)
    throw new ReviewError(
      `${file} is no draft: ${faults?.slice(0, 3).join("; ") ?? 'it has no "calls" and no "transactions"'}.`,
    );
  if (read.data.calls && read.data.transactions)
    throw new ReviewError(`${file} has both "calls" and "transactions": keep one.`);
  const { chainId, executor, description, meta } = read.data;
  return {
    chainId: chainId === undefined ? undefined : Number(chainId),
    executor: executor ?? (meta?.createdFromSafeAddress || undefined),
    // The Builder names every batch, and a name alone says nothing of the calls.
    description: description ?? (meta?.description ? `${meta.name ?? ""}\n${meta.description}` : null),
    actions: listed.map((one, i) => toAction(one, `Call ${i + 1} of ${file}`)),
  };
}

function toAction(given: z.output<typeof call>, place: string): Draft["actions"][number] {
  const { to, value, data, operation, contractMethod: method, contractInputsValues: values } = given;
  const base = {
    target: to,
    value: value ?? 0n,
    encoding: "selector",
    delegatecall: Number(operation) === 1,
  } as const;
  // The Builder sends `data` where it is given, whatever function the file shows beside it.
  const isWritten = data != null && data !== "0x";
  if (method == null || /^(receive|fallback)$/.test(method.name)) {
    if (data === undefined && !value)
      throw new ReviewError(`${place} has no "data" and sends nothing: add its calldata as "data".`);
    return { ...base, signature: null, calldata: data ?? "0x" };
  }
  try {
    const fragment = FunctionFragment.from({ type: "function", stateMutability: "payable", ...method });
    const args = () =>
      fragment.inputs.map(({ name, baseType }, i) => valueOf(values?.[name || String(i)], baseType));
    const calldata = isWritten
      ? data
      : lowerHex(new Interface([fragment]).encodeFunctionData(fragment, args()));
    return { ...base, signature: fragment.format(), calldata };
  } catch (error) {
    throw new ReviewError(
      `${place} has values that do not fit its function: correct "contractInputsValues".`,
      error,
    );
  }
}

/** The Builder writes every value as text, and lists with or without quotes around what is in them. */
function valueOf(text: string | undefined, type: string): unknown {
  if (text === undefined) throw new RangeError("A value is missing.");
  if (type === "array" || type === "tuple")
    return JSON.parse(
      text.replaceAll(/"(?:[^"\\]|\\.)*"|(-?\b(?:0x[0-9a-f]*|\d+)\b)/gi, (all, bare?: string) =>
        bare ? `"${bare}"` : all,
      ),
      (_, value: unknown) => (value === "true" || value === "false" ? value === "true" : value),
    );
  if (type !== "bool") return type === "string" ? text : text.trim();
  if (!/^(true|false|0|1)$/i.test(text.trim())) throw new RangeError("A switch is neither on nor off.");
  return /^(true|1)$/i.test(text.trim());
}
