import { encodeWord } from "../../committee/lib/abi-words.ts";
import type { Hex } from "../../committee/lib/hex.ts";

export type Word = bigint | number | boolean | string;

export const word = (value: Word): string =>
  typeof value === "string"
    ? value.slice(2).padStart(64, "0")
    : encodeWord(typeof value === "boolean" ? Number(value) : value);

/** What Multicall3 answers. Data and answers are without 0x; null is a revert. */
export function aggregate3(data: string, answerOf: (target: Hex, data: string) => string | null): string {
  const number = (at: number) => Number.parseInt(data.slice(at, at + 64), 16);
  const results = Array.from({ length: number(72) }, (_, index) => {
    const call = 136 + 2 * number(136 + 64 * index);
    const target: Hex = `0x${data.slice(call + 24, call + 64)}`;
    const answer = answerOf(target, data.slice(call + 256, call + 256 + 2 * number(call + 192)));
    return [answer !== null, 64, (answer ?? "").length / 2].map(word).join("") + (answer ?? "");
  });
  let end = 32 * results.length;
  const offsets = results.map(({ length }) => (end += length / 2) - length / 2);
  return [32, results.length, ...offsets].map(word).join("") + results.join("");
}
