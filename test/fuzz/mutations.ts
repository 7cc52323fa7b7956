import { inspect } from "node:util";
import { encodeWord } from "../../committee/lib/abi-words.ts";
import { createDice } from "../simulator/dice.ts";
import type { Dice } from "../simulator/dice.ts";

/** `FUZZ_CASES` tries more, or fewer. */
const CASES = Number(process.env["FUZZ_CASES"] ?? 200);

/** Runs a check on many inputs, each from a seed of its own. A failure names the seed and the input. */
export async function fuzz<Input>(
  make: (dice: Dice) => Input,
  check: (input: Input) => unknown,
): Promise<void> {
  for (let seed = 1; seed <= CASES; seed++) {
    const input = make(createDice(seed));
    try {
      await check(input);
    } catch (cause) {
      throw new Error(
        `Seed ${seed}: ${String(cause)}\n${inspect(input, { depth: 5, maxStringLength: 600 })}`,
        { cause },
      );
    }
  }
}

const ODD_WORDS = [0n, 1n, 31n, 32n, 64n, 2n ** 31n, 2n ** 53n, 2n ** 64n, 2n ** 255n, 2n ** 256n - 1n].map(
  encodeWord,
);

const ODD_VALUES: readonly unknown[] = [
  null,
  true,
  -1,
  0.5,
  31,
  1e308,
  "",
  "0x",
  "0x0",
  "0xzz",
  "-1",
  "18446744073709551616",
  `0x${"f".repeat(64)}`,
  `0x${"0".repeat(64)}`,
  "\u0000\ud800",
  [],
  [[]],
  {},
  JSON.parse('{"__proto__":{"length":1},"toString":0,"valueOf":0}'),
];

/** Bytes in hexadecimal, cut, lengthened, or with other words at the places where ABI words stand after `skip` bytes. */
export function mutateBytes(dice: Dice, hex: string, skip = 0): `0x${string}` {
  let digits = hex.slice(2);
  for (let left = dice.between(1, 3); left > 0; left--) {
    const [byte, word] = [
      2 * dice.between(0, digits.length / 2),
      2 * skip + 64 * dice.between(0, digits.length / 64),
    ];
    digits = dice.pick([
      digits.slice(0, byte),
      digits + dice.hex(dice.between(1, 40)).slice(2),
      digits.slice(0, byte) + dice.hex(1).slice(2) + digits.slice(byte + 2),
      digits.slice(0, word) + dice.pick(ODD_WORDS) + digits.slice(word + 64),
      digits.slice(0, word) + encodeWord(32 * dice.between(0, 40)) + digits.slice(word + 64),
    ]);
  }
  return `0x${digits}`;
}

/** A value of JSON in which one part, at any depth, is missing, odd or changed. */
export function mutateValue(dice: Dice, value: unknown): unknown {
  if (typeof value === "string" && /^0x([0-9a-f]{2})+$/.test(value) && dice.chance(0.5))
    return mutateBytes(dice, value);
  const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
  if (entries.length === 0 || dice.chance(0.1)) return dice.pick(ODD_VALUES);
  const chosen = dice.pick(entries);
  const changed = entries.flatMap(([key, item]): [string, unknown][] => {
    if (key !== chosen[0]) return [[key, item]];
    return dice.chance(0.1) ? [] : [[key, mutateValue(dice, item)]];
  });
  return Array.isArray(value) ? changed.map(([, item]) => item) : Object.fromEntries(changed);
}

/** A text of JSON with a changed value, or one that is no JSON any more. */
export function mutateJson(dice: Dice, text: string): string {
  if (dice.chance(0.8)) return JSON.stringify(mutateValue(dice, JSON.parse(text)));
  const at = dice.between(0, text.length);
  return (
    text.slice(0, at) +
    dice.pick(["", '"', "\\", "[".repeat(5_000), "\u0000"]) +
    dice.pick(["", text.slice(at)])
  );
}
