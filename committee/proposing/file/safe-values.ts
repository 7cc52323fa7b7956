import type { ParamType } from "ethers";

/**
 * Reads the values in a file of Safe's Transaction Builder as the Builder does (release 1.18, which encodes with
 * web3-eth-abi 1.8). Every function throws where the Builder fails, and then sends the call with no data, and where it sends nonsense.
 */

/** Is told where the Builder sends something else than the text seems to say. */
export type Warn = (surprise: string) => void;

function refuse(why: string): never {
  throw new RangeError(why);
}

/** One argument, ready for the coder of ethers. */
export function builderValue(type: ParamType, given: unknown, warn: Warn): unknown {
  // To the Builder a false, a 0 and a null without quotes are all empty text.
  const value = [undefined, null, false, 0].includes(given as undefined) ? "" : given;
  if (type.type === "bool" && typeof value !== "string") return true;
  if (typeof value !== "string") return refuse("must be text, in quotes");
  let base = type;
  while (base.isArray()) base = base.arrayChildren;
  if (base.isTuple() || (type.isArray() && base.type === "string"))
    return fromJson(type, parseJson(value), warn);
  // Only single values and plain lists are padded.
  return fromText(type, value, !/\[.*\[|\[\d/.test(type.type), warn);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return refuse("must be JSON, with double quotes around addresses, bytes and texts");
  }
}

function fromText(type: ParamType, text: string, pads: boolean, warn: Warn): unknown {
  if (type.isArray()) {
    const child = type.arrayChildren;
    return itemsOf(text).map((item) =>
      fromText(child, child.isArray() ? item : item.replaceAll(/["']/g, ""), pads, warn),
    );
  }
  if (type.type === "bool")
    return /^(true|false|0|1)$/i.test(text.trim())
      ? /^(true|1)$/i.test(text.trim())
      : refuse("must be true or false");
  if (/^u?int/.test(type.type)) return wholeOf(text.replaceAll(/["']/g, "").trim(), warn);
  return pads && type.type.startsWith("bytes") ? padded(text, Number(type.type.slice(5)), warn) : text;
}

/** The items of a list in brackets. The Builder drops all white space, and a comma at the end. */
function itemsOf(text: string): string[] {
  const list = /^\[(.*)\]$/.exec(text.replaceAll(/\s/g, ""))?.[1] ?? refuse("must be a list in brackets");
  const items: string[] = [];
  let [depth, start] = [0, 0];
  for (const { 0: mark, index } of `${list},`.matchAll(/[[\],]/g)) {
    depth += mark === "[" ? 1 : mark === "]" ? -1 : 0;
    if (mark !== "," || depth > 0) continue;
    items.push(list.slice(start, index));
    start = index + 1;
  }
  if (depth !== 0) refuse("has a bracket too many");
  // White space after the last comma is an item, and an empty one.
  return items.at(-1) === "" && !/[,[]\s+\]$/.test(text.trim()) ? items.slice(0, -1) : items;
}

function wholeOf(text: string, warn: Warn): bigint {
  const [, minus, prefix, digits = ""] =
    /^(-?)(0x)?([0-9a-f]*)$/i.exec(text) ?? refuse("must be a whole number");
  if (digits === "" && prefix === undefined) refuse("must be a whole number");
  const isHex = prefix !== undefined || /[a-f]/i.test(digits);
  if (minus && isHex && prefix === undefined) refuse("must be a whole number");
  const size = BigInt(isHex ? `0x0${digits}` : digits);
  if (isHex && prefix === undefined) warn(`it takes ${text} for hexadecimal, and sends ${size}`);
  return minus ? -size : size;
}

/** @param size in bytes; 0 for bytes of any length */
function padded(text: string, size: number, warn: Warn): string {
  if (!text.startsWith("0x")) refuse("must begin with 0x");
  const full = text.padEnd(2 + 2 * size, "0");
  const even = full.length % 2 === 0 ? full : `0x0${full.slice(2)}`;
  if (even !== text)
    warn(`it fills ${text.slice(0, 70)} up with zeros, at its ${even === full ? "end" : "beginning"}`);
  return even;
}

/** A tuple and a list of texts go to the coder as JSON has them. */
function fromJson(type: ParamType, value: unknown, warn: Warn): unknown {
  if (type.isArray() || type.isTuple()) {
    const isNamed = type.isTuple() && typeof value === "object" && value !== null && !Array.isArray(value);
    const items: unknown = isNamed
      ? type.components.map(({ name }) => (value as Record<string, unknown>)[name])
      : value;
    if (!Array.isArray(items) || (type.isTuple() && items.length !== type.components.length))
      return refuse("has too many or too few parts");
    return items.map((item, i) =>
      fromJson((type.isArray() ? type.arrayChildren : type.components[i]) as ParamType, item, warn),
    );
  }
  if (type.type === "bool") {
    if (value && value !== true && value !== 1 && !/^(true|1)$/i.test(typeof value === "string" ? value : ""))
      warn(`it sends ${JSON.stringify(value).slice(0, 40)} inside a tuple as true, because it is in quotes`);
    return Boolean(value);
  }
  if (!/^u?int/.test(type.type))
    return typeof value === "string" && (type.type === "string" || !value.startsWith("0X"))
      ? value
      : refuse("has a part that must be in quotes, with a small x if it is hexadecimal");
  const isExact =
    typeof value === "number"
      ? Math.abs(value) < Number.MAX_SAFE_INTEGER
      : /^-?(\d+|0x[0-9a-fA-F]+)$/.test(typeof value === "string" ? value : "");
  return isExact ? value : refuse("has a part that must be a whole number, in quotes if it is large");
}
