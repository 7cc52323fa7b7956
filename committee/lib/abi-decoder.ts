import type { FunctionFragment, Interface, ParamType } from "ethers";

const WORD = 64;
const WORD_BYTES = 32;
const MOST_READS_A_WORD = 16;

/**
 * Reads a function's results, by place and by name, and throws for an answer that does not fit. Most types are decoded by
 * hand, because ethers hashes every address for its checksum, and a pool has thousands.
 */
export function resultDecoderOf(
  abi: Interface,
  fragment: FunctionFragment,
): (answer: string) => readonly unknown[] {
  const { outputs } = fragment;
  const decoder = structDecoderOf(outputs);
  if (decoder !== undefined) return (answer) => decoder.read(new Words(answer), 0) as readonly unknown[];

  return (answer) => {
    const result: readonly unknown[] = abi.decodeFunctionResult(fragment, answer);
    return named(
      outputs.map((output, place) => plainOf(output, result[place])),
      outputs,
    );
  };
}

/** Reads one value that begins at a place, counted in words. */
interface Decoder {
  /** The words that it takes in a struct or a list; null where only its offset stands there. */
  readonly size: number | null;
  readonly read: (words: Words, place: number) => unknown;
}

/** The words of an answer. A word can be read only so often, because offsets could point to one list again and again. */
class Words {
  readonly #answer: string;
  #readsLeft: number;

  constructor(answer: string) {
    this.#answer = answer;
    this.#readsLeft = (MOST_READS_A_WORD * answer.length) / WORD;
  }

  at(place: number): string {
    if ((this.#answer.length - 2) % WORD !== 0) throw new RangeError("The answer is not made of words.");

    const start = 2 + place * WORD;
    if (!Number.isInteger(place) || start + WORD > this.#answer.length || --this.#readsLeft < 0)
      throw new RangeError("The answer is too short.");

    return this.#answer.slice(start, start + WORD);
  }

  numberAt(place: number): number {
    return Number.parseInt(this.at(place), 16);
  }

  /** The next item of a struct or a list that begins at `start`. */
  readItem({ size, read }: Decoder, start: number, place: number): unknown {
    return read(this, size === null ? start + this.numberAt(place) / WORD_BYTES : place);
  }
}

/** Words, and structs and lists of them. Undefined if the type holds a text, bytes or a list of fixed length. */
function decoderOf(type: ParamType): Decoder | undefined {
  if (type.isTuple()) return structDecoderOf(type.components);

  if (type.isArray()) {
    const item = type.arrayLength === -1 ? decoderOf(type.arrayChildren) : undefined;
    return item && { size: null, read: (words, place) => readList(item, words, place) };
  }

  const decodeWord = wordDecoderOf(type);
  return decodeWord && { size: 1, read: (words, place) => decodeWord(words.at(place)) };
}

function structDecoderOf(types: readonly ParamType[]): Decoder | undefined {
  const parts = types.map(decoderOf);
  if (!parts.every((part) => part !== undefined)) return undefined;

  const read: Decoder["read"] = (words, start) => {
    let place = start;
    const values = parts.map((part) => {
      const value = words.readItem(part, start, place);
      place += part.size ?? 1;
      return value;
    });
    return named(values, types);
  };

  const isFixed = parts.every(({ size }) => size !== null);
  return { size: isFixed ? parts.reduce((sum, { size }) => sum + (size ?? 0), 0) : null, read };
}

function readList(item: Decoder, words: Words, place: number): unknown[] {
  const length = words.numberAt(place);
  const start = place + 1;

  const items: unknown[] = [];
  while (items.length < length)
    items.push(words.readItem(item, start, start + items.length * (item.size ?? 1)));
  return items;
}

/** Undefined for a type that takes more than a word. */
function wordDecoderOf({ type }: ParamType): ((word: string) => unknown) | undefined {
  const [, kind, size] = /^(u?int|bytes(?=\d)|address|bool)(\d*)$/.exec(type) ?? [];
  if (kind === "uint") return (word) => BigInt.asUintN(Number(size), BigInt(`0x${word}`));
  if (kind === "int") return (word) => BigInt.asIntN(Number(size), BigInt(`0x${word}`));
  if (kind === "bytes") return (word) => `0x${word.slice(0, 2 * Number(size)).toLowerCase()}`;
  if (kind === "bool") return (word) => BigInt(`0x${word}`) !== 0n;
  if (kind !== "address") return undefined;
  return (word) => {
    if (!word.startsWith("0".repeat(24))) throw new RangeError("The word is no address.");
    return `0x${word.slice(24).toLowerCase()}`;
  };
}

/** What ethers has decoded, as plain lists. */
function plainOf(type: ParamType, value: unknown): unknown {
  const items = value as readonly unknown[];
  if (type.isArray()) return Array.from(items, (item) => plainOf(type.arrayChildren, item));
  if (type.isTuple())
    return named(
      type.components.map((part, place) => plainOf(part, items[place])),
      type.components,
    );
  return type.type === "address" ? (value as string).toLowerCase() : value;
}

function named(values: readonly unknown[], types: readonly ParamType[]): readonly unknown[] {
  for (const [place, { name }] of types.entries())
    if (name !== "" && name !== "length") Object.defineProperty(values, name, { value: values[place] });
  return values;
}
