import { readTextFile } from "../../committee/lib/text-file.ts";
import { printable } from "../command-line/terminal.ts";
import { ReviewError } from "./reviewer.ts";

/** What a line may change, by its words. Shares are in per cent, caps in whole tokens. */
const PARAMETERS = {
  ltv: "ltv",
  "loan-to-value": "ltv",
  "liquidation threshold": "threshold",
  threshold: "threshold",
  "liquidation bonus": "bonus",
  bonus: "bonus",
  "reserve factor": "reserveFactor",
  "supply cap": "supplyCap",
  "borrow cap": "borrowCap",
} as const;

/** One line of the file. */
export interface Wish {
  /** "Line 3 of FILE", for messages. */
  readonly place: string;
  /** A symbol or an address, as it was written. */
  readonly asset: string;
  readonly parameter: (typeof PARAMETERS)[keyof typeof PARAMETERS] | "frozen" | "restored" | "borrowing";
  /** Bps, whole tokens, or 0 and 1. */
  readonly value: bigint;
  readonly condition: { readonly asset: string; readonly belowBps: bigint } | null;
}

export interface Wishes {
  /** The whole file, as the proposal's text. */
  readonly description: string;
  readonly wishes: readonly Wish[];
}

const NAMES = Object.keys(PARAMETERS).join("|");
const ASSET = String.raw`(\S+?)`;
const SETTING = new RegExp(String.raw`^(?:set )?${ASSET}(?:'s)? (${NAMES}) to (.+)$`, "i");
const SWITCH = new RegExp(`^(freeze|unfreeze) ${ASSET}$`, "i");
const RESTORE = new RegExp(`^(restore) ${ASSET}(?:'s)? LTV$`, "i");
const BORROWING = new RegExp(`^switch (on|off) borrowing of ${ASSET}$`, "i");
const CONDITION = new RegExp(String.raw`^(?:its|${ASSET}(?:'s)?) score is below (.+)$`, "i");
const EXAMPLE = `write it like "WETH's LTV to 81 % if its score is below 30 %", or begin it with > to make it text`;
const MOST_BYTES = 2 ** 20;

/** Lines that begin with # or > are text. Throws a sentence with the line. */
export function readWishes(file: string): Wishes {
  const lines = readTextFile(file, MOST_BYTES).split(/\r\n|\r|\n/);
  const wishes = lines.flatMap((line, i) => {
    const plain = line
      .replaceAll(/[‘’]/g, "'")
      .replaceAll(/\s+/g, " ")
      .trim()
      .replace(/^[-*] /, "")
      .replace(/\.$/, "");
    return /^([#>]|$)/.test(plain) ? [] : readLine(plain, `Line ${i + 1} of ${file}`);
  });
  if (wishes.length === 0) throw new ReviewError(`${file} asks for no change: ${EXAMPLE}.`);
  return {
    wishes,
    description: lines
      .map((line) => line.replace(/^\s*> ?/, "").trimEnd())
      .join("\n")
      .trim(),
  };
}

function readLine(line: string, place: string): Wish {
  const [change = "", when, ...more] = line.split(/,? if /i);
  const [, asset, name, amount = ""] = SETTING.exec(change) ?? [];
  const [, verb, switched] = SWITCH.exec(change) ?? RESTORE.exec(change) ?? [];
  const [, position, lent] = BORROWING.exec(change) ?? [];
  const [matched, scored, bound = ""] = CONDITION.exec(when ?? "") ?? [];
  const named = asset ?? switched ?? lent;
  if (named === undefined || more.length > 0 || (when !== undefined && matched === undefined))
    throw new ReviewError(`${place}, "${printable(line.slice(0, 80))}", is not understood: ${EXAMPLE}.`);
  const condition = matched === undefined ? null : { asset: scored ?? named, belowBps: bpsOf(bound, place) };
  const whole = { place, asset: named, condition };
  if (position !== undefined)
    return { ...whole, parameter: "borrowing", value: position.toLowerCase() === "on" ? 1n : 0n };
  if (verb?.toLowerCase() === "restore") return { ...whole, parameter: "restored", value: 1n };
  if (name === undefined)
    return { ...whole, parameter: "frozen", value: verb?.toLowerCase() === "freeze" ? 1n : 0n };
  const parameter = PARAMETERS[name.toLowerCase() as keyof typeof PARAMETERS];
  return {
    ...whole,
    parameter,
    value: parameter.endsWith("Cap") ? capOf(amount, place) : bpsOf(amount, place),
  };
}

function bpsOf(words: string, place: string): bigint {
  const [, whole, part = ""] = /^(\d{1,3})(?:\.(\d{1,2}))? ?%$/.exec(words) ?? [];
  const bps = whole === undefined ? null : BigInt(whole + part.padEnd(2, "0"));
  if (bps !== null && bps <= 100_00n) return bps;
  throw new ReviewError(
    `${place} has "${printable(words)}": write a share from 0 to 100 with its sign, such as 78 % or 82.5 %.`,
  );
}

function capOf(words: string, place: string): bigint {
  if (/^no limit$/i.test(words)) return 0n;
  const tokens = /^(\d{1,3}(,\d{3}){1,3}|\d{1,12})$/.test(words) ? BigInt(words.replaceAll(",", "")) : null;
  if (tokens === 0n)
    throw new ReviewError(
      `${place} has a cap of 0, which Aave takes for no limit: write 1 to stop it, or "no limit".`,
    );
  if (tokens !== null) return tokens;
  throw new ReviewError(
    `${place} has "${printable(words)}": write whole tokens, such as 5,000,000, or "no limit".`,
  );
}
