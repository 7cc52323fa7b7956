import { AbiCoder, FunctionFragment, Interface } from "ethers";
import { z } from "zod";
import { lowerHex } from "../../committee/lib/hex.ts";
import { readJsonFile } from "../../committee/lib/json-file.ts";
import type { JsonFile } from "../../committee/lib/json-file.ts";
import { address, faultsOf } from "../../committee/lib/schema.ts";
import { printable } from "../command-line/terminal.ts";
import { ReviewError } from "./reviewer.ts";
import type { Draft } from "./reviewer.ts";
import { builderValue } from "./safe-values.ts";
import type { Warn } from "./safe-values.ts";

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
  data: bytes.or(z.literal("")).nullish(),
  /** Safe's: 1 is a delegatecall. */
  operation: z.literal([0, 1, "0", "1"], "must be 0 or 1").optional(),
  contractMethod: z
    .object({ name: z.string(), inputs: z.array(z.looseObject({ name: z.string(), type: z.string() })) })
    .nullish(),
  contractInputsValues: z.record(z.string(), z.unknown()).nullish(),
});
const calls = z.array(call, "must be a list of calls").min(1, "must list a call").optional();

/** `calls.json` as `deploy` and `propose` write it, and the file of Safe's Transaction Builder. */
const schema = z.object({
  chainId: whole.nullish(),
  executor: address.optional(),
  description: z.string().optional(),
  calls,
  transactions: calls,
  meta: z
    .object({
      name: z.string().nullish(),
      description: z.string().nullish(),
      createdFromSafeAddress: address.nullish().catch(null),
    })
    .optional(),
});

export interface DraftFile extends Draft {
  readonly chainId: number | undefined;
}

/** One transaction of a Safe, as its service and its tools write it. */
const singleSchema = call.extend({
  chainId: whole.nullish(),
  safe: address.optional(),
  gasPrice: whole.nullish(),
});

const REFUND =
  'The transaction has a "gasPrice", so the Safe also pays a refund of gas to whoever is named for it. That payment was not reviewed.';

const isSingle = (json: unknown): boolean =>
  typeof json === "object" && json !== null && "to" in json && !("calls" in json || "transactions" in json);

function readSingle(source: JsonFile): DraftFile {
  const read = singleSchema.safeParse(source.json);
  if (!read.success)
    throw new ReviewError(
      `${source.file} is no draft: ${faultsOf(read.error.issues, source).slice(0, 3).join("; ")}.`,
    );

  const { chainId, safe, gasPrice } = read.data;

  return {
    actions: [toAction(read.data, `The transaction in ${source.file}`, () => undefined)],
    warnings: gasPrice ? [REFUND] : [],
    chainId: chainId == null ? undefined : Number(chainId),
    executor: safe,
    description: null,
  };
}

/** Throws a sentence that names the place of each fault. */
export function readDraftFile(file: string): DraftFile {
  const source = readJsonFile(file);
  if (isSingle(source.json)) return readSingle(source);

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
  const warnings = new Set<string>();
  const actions = listed.map((one, i) =>
    toAction(one, `Call ${i + 1} of ${file}`, (surprise) => {
      if (read.data.transactions)
        warnings.add(`Safe's Transaction Builder may surprise at call ${i + 1}: ${surprise}.`);
    }),
  );
  return {
    actions,
    warnings: [...warnings],
    chainId: chainId == null ? undefined : Number(chainId),
    executor: executor ?? meta?.createdFromSafeAddress ?? undefined,
    // The Builder names every batch, and a name alone says nothing of the calls.
    description: description ?? (meta?.description ? `${meta.name ?? ""}\n${meta.description}` : null),
  };
}

type Call = z.output<typeof call>;

function toAction(given: Call, place: string, warn: Warn): Draft["actions"][number] {
  const { to, value, data, operation, contractMethod: method } = given;
  const delegatecall = Number(operation) === 1;
  if (delegatecall)
    warn("it sends a plain call, and only other tools send the delegatecall that is reviewed here");
  const base = { target: to, value: value ?? 0n, encoding: "selector", delegatecall } as const;
  if (method == null || /^(receive|fallback|)$/.test(method.name)) {
    if (data === undefined && !value)
      throw new ReviewError(`${place} has no "data" and sends nothing: add its calldata as "data".`);
    return { ...base, signature: null, calldata: data || "0x" };
  }
  // The Builder sends any `data` that is not empty text, whatever function the file shows beside it.
  if (data === "0x") {
    warn(`it sends the empty "data", and does not call the function beside it`);
    return { ...base, signature: null, calldata: data };
  }
  if (!data) return { ...base, ...encode(given, place, warn) };
  try {
    const shown = encode(given, place, () => undefined);
    if (shown.calldata !== data) warn(`it sends "data", which differs from the values beside it`);
  } catch {
    // Values that cannot be encoded claim nothing.
  }
  return { ...base, signature: fragmentOf(method)?.format() ?? null, calldata: data };
}

/** Null if the Builder would hash another signature than Solidity does, or none. */
function fragmentOf(method: Call["contractMethod"]): FunctionFragment | null {
  try {
    const fragment = FunctionFragment.from({ ...method, type: "function", stateMutability: "payable" });
    return /"type":"u?int["[]/.test(JSON.stringify(method)) ? null : fragment;
  } catch {
    return null;
  }
}

function encode({ contractMethod, contractInputsValues }: Call, place: string, warn: Warn) {
  const refuse = (what: string, cause?: unknown): never => {
    throw new ReviewError(
      `${place} has values that do not fit its function: ${what}. Correct the file: the Transaction Builder would not send what it says.`,
      cause,
    );
  };
  const fragment =
    fragmentOf(contractMethod) ?? refuse('"contractMethod" has a type that the ABI does not have');
  const args = fragment.inputs.map((input, i) => {
    const name = input.name || String(i);
    try {
      const value = builderValue(input, contractInputsValues?.[name], warn);
      AbiCoder.defaultAbiCoder().encode([input], [value]);
      return value;
    } catch (error) {
      const why = error instanceof RangeError && !("code" in error) ? error.message : `is no ${input.type}`;
      return refuse(`"${printable(name)}" in "contractInputsValues" ${why}`, error);
    }
  });
  return {
    signature: fragment.format(),
    calldata: lowerHex(new Interface([fragment]).encodeFunctionData(fragment, args)),
  };
}
