// What a round encodes and hashes hundreds of times. The coder of ethers takes twenty times as long; a test holds these to it.
import { AbiCoder, keccak256 } from "ethers";
import { isHex } from "./hex.ts";
import type { Hex } from "./hex.ts";

/** A number from 0 as the 64 digits of a word. */
export const encodeWord = (value: bigint | number): string => value.toString(16).padStart(64, "0");

function integerWord(type: string, value: unknown): string | null {
  if (typeof value !== "bigint" && !Number.isSafeInteger(value)) return null;
  const [whole, isSigned] = [BigInt(value as bigint | number), type.startsWith("int")];
  const bits = Number(type.slice(isSigned ? 3 : 4));
  const isInRange =
    bits > 0 && (isSigned ? BigInt.asIntN(bits, whole) : BigInt.asUintN(bits, whole)) === whole;
  return isInRange ? encodeWord(BigInt.asUintN(256, whole)) : null;
}

/** Null for every type or value that is not of the plainest kind. */
function plainWord(type: string, value: unknown): string | null {
  if (type === "bytes32") return isHex(value, 32) ? value.slice(2).toLowerCase() : null;
  if (type !== "address") return /^u?int/.test(type) ? integerWord(type, value) : null;
  return isHex(value, 20) && value === value.toLowerCase() ? value.slice(2).padStart(64, "0") : null;
}

/** Solidity's `abi.encode`. What is no plain word, or a list of them at the end, is left to ethers, errors too. */
export function abiEncode(types: readonly string[], values: readonly unknown[]): Hex {
  const words = types.flatMap((type, index) => {
    const value = values[index];
    if (!type.endsWith("[]") || index < types.length - 1 || !Array.isArray(value))
      return plainWord(type, value);
    return [
      encodeWord(32 * types.length),
      encodeWord(value.length),
      ...value.map((one) => plainWord(type.slice(0, -2), one)),
    ];
  });
  if (types.length === values.length && !words.includes(null)) return `0x${words.join("")}`;
  return AbiCoder.defaultAbiCoder().encode(types, values) as Hex;
}

let hashDigits = (hex: string): Hex => keccak256(hex) as Hex;

/** Has `keccakOf` use another implementation. It is given well-formed hexadecimal only. */
export function useKeccak(hash: (hex: string) => Hex): void {
  hashDigits = hash;
}

/** keccak256 of bytes in hexadecimal. */
export const keccakOf = (hex: string): Hex =>
  hex.length % 2 === 0 && /^0x[0-9a-fA-F]*$/.test(hex) ? hashDigits(hex) : (keccak256(hex) as Hex);
