import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { readJsonFile } from "../../lib/json-file.ts";
import type { JsonFile } from "../../lib/json-file.ts";
import { address } from "../../lib/schema.ts";
import { readCall } from "./call.ts";
import type { FileCall, Entry } from "./call.ts";
import { Faults, isObject } from "./faults.ts";
import type { Path } from "./faults.ts";
import { TARGET_KEYS, chainId } from "./keys.ts";
import { ARGUMENT_KEYS, hasGovernorArguments, listArgumentCalls } from "./governor-arguments.ts";
import type { NewProposal } from "../new-proposal.ts";
import { chooseTransactions } from "./safe-page.ts";
import { describeNumberedSteps, findStrayCalls } from "./stray-calls.ts";

export interface ProposalFile extends NewProposal {
  readonly chainId: number | undefined;
  /** The type of proposal, where the file names one. */
  readonly type?: bigint;
  /** Set where some of `actions` are a Safe's refunds of gas, which the file does not list as calls. */
  readonly hasRefunds?: true;
}

/** The list of calls in our calls.json, in a file of Safe's Transaction Builder, in Tally's export, and on a page of Safe's service. */
const LIST_KEYS = ["calls", "transactions", "executableCalls", "results"];

/** What a file says beside its list of calls. */
const headerSchema = z.object({
  chainId,
  executor: address.optional(),
  description: z.string().nullish(),
  meta: z
    .object({
      name: z.string().nullish(),
      /** Venus's. */
      title: z.string().nullish().catch(null),
      description: z.string().nullish(),
      createdFromSafeAddress: address.nullish().catch(null),
    })
    .optional(),
  /** Tally's. */
  metadata: z.object({ description: z.string().nullish() }).nullish().catch(null),
});

type Header = z.output<typeof headerSchema>;

/** Where a file keeps its calls. */
interface Layout extends Pick<ProposalFile, "type"> {
  readonly entries: readonly Entry[];
  /** Absent where the file is nothing but one call or a list of calls. */
  readonly list?: Path;
  /** Where there are several lists: all that the file holds beside them. */
  readonly rest?: object;
  readonly header?: Header | undefined;
  readonly warnings?: readonly string[];
}

/** Reads every call of a file, or throws one sentence that names the place of each fault. */
export const readProposalFile = (file: string): ProposalFile => parseProposalFile(readJsonFile(file));

export function parseProposalFile(source: JsonFile): ProposalFile {
  const faults = new Faults();
  const { entries, list, rest, header, type, warnings: ofLayout = [] } = findCalls(source.json, [], faults);

  const warnings = new Set(ofLayout);
  const calls = entries.flatMap((entry, i) => {
    const ofBuilder = (surprise: string): void => {
      if (list?.at(-1) === "transactions")
        warnings.add(`Safe's Transaction Builder may surprise at call ${i + 1}: ${surprise}.`);
    };
    const ofSignature = (doubt: string): void => {
      warnings.add(`Check the calldata of call ${i + 1}: ${doubt}.`);
    };

    return readCall(entry, faults, { ofBuilder, ofSignature }) ?? [];
  });

  const actions = calls.map(({ action }) => action);
  const isComplete = actions.length === entries.length;
  const strays =
    list === undefined ? [] : findStrayCalls(rest ?? source.json, list, isComplete ? actions : null);
  for (const path of strays)
    faults.add(path, "holds calls that are not in the file's list: move them there, or delete the key");

  const chain = findOnly([header?.chainId, ...calls.map((call) => call.chainId)], "chains", faults);
  const safe = findOnly(
    calls.map((call) => call.safe),
    "Safes",
    faults,
  );
  faults.assertNone(source);

  return {
    actions: [...actions, ...calls.flatMap(({ refunds }) => refunds)],
    warnings: [...warnings, ...describeRefunds(calls), ...describeNumberedSteps(source.json)],
    ...(type !== undefined && { type }),
    ...(calls.some(({ refunds }) => refunds.length > 0) && { hasRefunds: true }),
    chainId: chain,
    executor: safe ?? header?.executor ?? header?.meta?.createdFromSafeAddress ?? undefined,
    description: header === undefined ? null : descriptionOf(header),
  };
}

function findCalls(json: unknown, path: Path, faults: Faults): Layout {
  if (Array.isArray(json)) return { entries: listEntries(json, path, faults) };

  const file = isObject(json) ? json : {};
  const key = LIST_KEYS.find((one) => one in file);
  if (key !== undefined) return readList(file, key, path, faults);
  if (hasGovernorArguments(file) && path.length === 0) return readArguments(file, faults);
  if (TARGET_KEYS.some((one) => one in file) && path.length === 0) return { entries: [{ json, path }] };

  // Tally's API wraps its answer.
  const proposal = isObject(file["data"]) ? file["data"]["proposal"] : undefined;
  if (isObject(proposal)) return findCalls(proposal, [...path, "data", "proposal"], faults);

  faults.add(
    path,
    `has no "to", and no list of calls under ${LIST_KEYS.map((one) => `"${one}"`).join(" or ")}`,
  );
  return { entries: [] };
}

function readList(file: Readonly<Record<string, unknown>>, key: string, path: Path, faults: Faults): Layout {
  const list = [...path, key];
  const header = faults.parse(headerSchema, file, path);
  const entries = listEntries(file[key], list, faults);
  if (key !== "results" || entries.length === 0) return { entries, list, header };

  const chosen = chooseTransactions(file, entries);
  if (chosen.entries.length === 0)
    faults.add(list, "lists only what others sent to the Safe: save the page of its multisig-transactions");

  return { ...chosen, list, header };
}

function readArguments(file: Readonly<Record<string, unknown>>, faults: Faults): Layout {
  const { description, type } = file;
  // Venus's tooling writes an empty object in the place of the text.
  const header = isDeepStrictEqual(description, {}) ? { ...file, description: null } : file;

  return {
    ...(Number.isSafeInteger(type) && { type: BigInt(type as number) }),
    entries: listArgumentCalls(file, faults),
    list: ["targets"],
    rest: Object.fromEntries(Object.entries(file).filter(([key]) => !ARGUMENT_KEYS.includes(key))),
    header: faults.parse(headerSchema, header, []),
  };
}

const listSchema = z.array(z.unknown(), "must be a list of calls").min(1, "must list a call");

const listEntries = (list: unknown, path: Path, faults: Faults): Entry[] =>
  (faults.parse(listSchema, list, path) ?? []).map((json, i) => ({ json, path: [...path, i] }));

/** The one value that the calls agree on, if they name any. */
function findOnly<T extends number | string>(
  values: readonly (T | null | undefined)[],
  what: string,
  faults: Faults,
): T | undefined {
  const named = [...new Set(values.filter((value) => value != null))];
  if (named.length > 1)
    faults.add([], `has calls for the ${what} ${named.join(" and ")}: make a file for each`);

  return named[0];
}

/** The Builder names every batch, and a name alone says nothing of the calls. */
const descriptionOf = ({ description, metadata, meta }: Header): string | null =>
  description ??
  metadata?.description ??
  (meta?.description ? `${meta.name ?? meta.title ?? ""}\n${meta.description}` : null);

/** The refunds follow the file's own calls, so that those keep their numbers. */
function describeRefunds(calls: readonly FileCall[]): string[] {
  const refunded = calls.flatMap(({ refunds }, i) => refunds.map(() => i + 1));

  return refunded.map(
    (number, i) =>
      `Call ${number} has a "gasPrice", so the Safe also pays a refund of gas. The review adds the largest possible refund as call ${calls.length + i + 1}. A refund to the zero address goes to whoever executes the transaction.`,
  );
}
