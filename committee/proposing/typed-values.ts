// Amounts and switches as people type them. What can be read in two ways is questioned.
import { ReviewError } from "../lib/errors.ts";
import { printable } from "../lib/words.ts";

const NUMBER = /^(?:[1-9]\d{0,2}(?:,\d{3}){1,5}|\d{1,18})(?:\.\d{1,36})?$/;
/** Much of the world separates thousands by a point. */
export const isAmbiguous = (words: string): boolean => /^[1-9]\d{0,2}\.\d{3}$/.test(words);

/**
 * The number without separators; null if it is none. A comma separates thousands only, because "1,5" means 1.5 to some and
 * 15 to others.
 */
export function readAmount(words: string, place: string): string | null {
  if (isAmbiguous(words))
    throw new ReviewError(
      `${place} has "${printable(words)}", which can be read in two ways: write ${words.replace(".", ",")} for the larger amount, or ${words}0 for the smaller.`,
    );

  return NUMBER.test(words) ? words.replaceAll(",", "") : null;
}

/** Null for anything else than true and false, also as text. An ABI coder would take "false" for true. */
export const readSwitch = (value: unknown): boolean | null =>
  value === true || value === "true" ? true : value === false || value === "false" ? false : null;
