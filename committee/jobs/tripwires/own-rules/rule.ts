// A rule that the DAO writes itself: what it watches, and when it trips.
import { EventFragment, FunctionFragment, MaxUint256 } from "ethers";
import type { ParamType } from "ethers";
import { z } from "zod";
import { address, integer, rpcUrl } from "../../../lib/schema.ts";
import { trueOf } from "../../../lib/words.ts";

const WORD = "must be an address, true, false, or a whole number from 0 up, in quotes if it is large";

const isWord = (value: string | number | boolean): boolean =>
  typeof value === "string"
    ? /^(0x[\da-f]{1,64}|\d{1,78})$/i.test(value) && BigInt(value) <= MaxUint256
    : Number.isSafeInteger(Number(value)) && Number(value) >= 0;

/** 32 bytes at most. It keeps its base, so that alerts show a value as the parameters do. */
const word = z
  .union([z.string(), z.number(), z.boolean()], { error: WORD })
  .refine(isWord, WORD)
  .transform((value) => (typeof value === "string" ? value.toLowerCase() : String(Number(value))));

const chainId = integer(1, Number.MAX_SAFE_INTEGER, "chain ids");

const termsShape = {
  name: z.string().regex(/^[^\p{C}"\\]{1,80}$/u, "must have 1 to 80 characters, and no quotes"),
  chainId: chainId.optional(),
  contract: address,
  view: z.string().max(300).optional(),
  slot: word.optional(),
  event: z.string().max(300).optional(),
  args: z.array(word.nullable()).max(8).optional(),
  word: integer(0, 63, "words").optional(),
  changesFrom: word.optional(),
  above: word.optional(),
  below: word.optional(),
};

/** All that decides whether a rule trips. Members sign for each other only where these are the same. */
export type Terms = z.infer<z.ZodObject<typeof termsShape>>;

const countGiven = (...values: readonly unknown[]): number =>
  values.filter((one) => one !== undefined).length;

/** How many words these arguments take in an event's data; Infinity where their length is not fixed. */
const countWords = (inputs: readonly ParamType[]): number =>
  inputs.reduce((sum, input) => sum + countWordsOf(input), 0);

function countWordsOf(input: ParamType): number {
  if (input.isTuple()) return countWords(input.components);
  if (input.isArray())
    return input.arrayLength < 0 ? Infinity : input.arrayLength * countWordsOf(input.arrayChildren);

  return input.type === "string" || input.type === "bytes" ? Infinity : 1;
}

function findEventFault({ inputs }: EventFragment, terms: Terms): string | false {
  const { args = [], word: place = 0, changesFrom, above, below } = terms;
  const inData = inputs.filter(({ indexed }) => !indexed);
  if (args.length > inputs.length - inData.length)
    return 'has more "args" than its event has indexed arguments';

  return (
    countGiven(changesFrom, above, below) > 0 &&
    place >= countWords(inData) &&
    `compares word ${place} of its event's data, which has no such word: indexed arguments are not in the data, so match those with "args", or leave the condition out`
  );
}

function findSignatureFault(terms: Terms): string | false {
  const { view, event, args = [] } = terms;

  try {
    if (event !== undefined) return findEventFault(EventFragment.from(event), terms);
    if (view === undefined) return false;

    const { inputs } = FunctionFragment.from(view);
    if (inputs.some(({ type }) => !/^(address|bool|uint\d+|bytes32)$/.test(type)))
      return "has a view that takes other arguments than address, bool, uint and bytes32";

    return (
      (inputs.length !== args.length || args.includes(null)) && `needs ${inputs.length} values in "args"`
    );
  } catch {
    return 'needs a signature such as "balanceOf(address)" or "Upgraded(address indexed)"';
  }
}

function checkTerms(terms: Terms, context: z.RefinementCtx): void {
  const { view, slot, event, changesFrom, above, below } = terms;
  const conditions = countGiven(changesFrom, above, below);

  const faults = trueOf([
    countGiven(view, slot, event) !== 1 && 'must have exactly one of "view", "slot" and "event"',
    (conditions > 1 || (conditions === 0 && event === undefined)) &&
      'must have exactly one of "changesFrom", "above" and "below"',
    slot !== undefined &&
      countGiven(terms.args, terms.word) > 0 &&
      'has a slot, which takes no "args" or "word"',
    findSignatureFault(terms),
  ]);
  for (const message of faults) context.addIssue({ code: "custom", message });
}

export const termsSchema = z.strictObject(termsShape).superRefine(checkTerms);

/** The parameters name assets by their symbols, and node.json by their tokens. */
export const listOfRules = <Asset extends string>(asset: z.ZodType<Asset>) =>
  z
    .array(
      z
        .strictObject({
          ...termsShape,
          mode: z.enum(["alert", "act"], { error: "must be alert or act" }),
          assets: z.array(asset),
          confirmations: integer(1, 64, "blocks").optional(),
          everySeconds: integer(1, 3_600, "seconds").optional(),
        })
        .superRefine(checkTerms)
        .refine(({ mode, assets }) => mode === "alert" || assets.length > 0, 'acts, so it needs "assets"'),
    )
    .refine((all) => new Set(all.map(({ name }) => name)).size === all.length, "has two rules of one name");

export const ownRulesSchema = listOfRules(address);

export type OwnRule = z.infer<typeof ownRulesSchema>[number];

export const chainsSchema = z
  .array(z.strictObject({ chainId, rpcUrls: z.array(rpcUrl).min(1, "must name an endpoint") }))
  .refine((all) => new Set(all.map((one) => one.chainId)).size === all.length, "names a chain twice");

/** The keys stand in one order, whatever a file's is. */
export const termsOf = (rule: Terms): Terms =>
  Object.fromEntries(Object.keys(termsShape).map((key) => [key, rule[key as keyof Terms]])) as Terms;

/** A draft has up to three rules on `alert` for each collateral, and each reading is a request. */
export const secondsBetweenReadings = ({ mode, everySeconds }: OwnRule): number =>
  everySeconds ?? (mode === "act" ? 12 : 600);

/** An event without a condition trips whatever it holds. */
export function tripsOn({ changesFrom, above, below }: Terms, value: string): boolean {
  if (changesFrom !== undefined) return BigInt(value) !== BigInt(changesFrom);
  if (above !== undefined) return BigInt(value) > BigInt(above);

  return below === undefined || BigInt(value) < BigInt(below);
}

/** How far a view or a slot lies beyond its limit; null for any other rule. */
export function excessOf({ event, above, below }: Terms, value: string): bigint | null {
  if (event !== undefined) return null;
  if (above !== undefined) return BigInt(value) - BigInt(above);

  return below === undefined ? null : BigInt(below) - BigInt(value);
}

/** A value beyond a limit keeps moving. It is clearly worse once it lies a tenth further beyond. */
export const addTolerance = (excess: bigint): bigint => excess + excess / 10n;
