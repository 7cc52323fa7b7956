import { isHex } from "../hex.ts";
import type { Hex } from "../hex.ts";

/** A kind of value that options take. */
export interface ValueKind<Value> {
  /** Stands for the value in the help. */
  readonly name: string;
  /** Completes "must be". */
  readonly expected: string;
  /** Whether no message may repeat what was typed. */
  readonly isSecret?: true;
  /** Undefined where the words are no such value. */
  readonly parse: (words: string) => Value | undefined;
}

/** Words as they are typed, where they match the pattern. */
export const text = (name: string, expected: string, pattern = /^/): ValueKind<string> => ({
  name,
  expected,
  parse: (words) => (pattern.test(words) ? words : undefined),
});

export const FOLDER = text("FOLDER", "a folder");
export const FILE = text("FILE", "a file");

/** Where people reach the web app. Alerts add a page's path to it, and put it into the markup of chats. */
export const APP_URL_PATTERN = /^https?:\/\/[^\s?#<>|@]{1,200}$/;

const hex = (name: string, what: string, bytes: number): ValueKind<Hex> => ({
  name,
  expected: `${what}, 0x and ${2 * bytes} hexadecimal digits`,
  parse: (words) => (isHex(words, bytes) ? words : undefined),
});

export const MARKET = hex("ID", "a market's id", 32);
export const ADDRESS = hex("ADDRESS", "an address", 20);

/** Unix seconds of a day in UTC. */
export const DAY: ValueKind<number> = {
  name: "DAY",
  expected: "a day in UTC such as 2023-07-01",
  parse: (words) => (/^\d{4}-\d{2}-\d{2}$/.test(words) ? secondsOf(words, "T00:00:00Z") : undefined),
};

/** Unix seconds of a full hour in UTC. */
export const HOUR: ValueKind<number> = {
  name: "HOUR",
  expected: "an hour in UTC such as 2022-06-12T20",
  parse: (words) => (/^\d{4}-\d{2}-\d{2}T\d{2}$/.test(words) ? secondsOf(words, ":00:00Z") : undefined),
};

/** Unix seconds of a day or an hour in UTC. */
export const MOMENT: ValueKind<number> = {
  name: "DAY",
  expected: "a day or an hour in UTC such as 2023-07-01 or 2023-07-01T12",
  parse: (words) => DAY.parse(words) ?? HOUR.parse(words),
};

/** Date.parse rolls 2023-02-30 over; the round trip refuses it. */
function secondsOf(words: string, rest: string): number | undefined {
  const ms = Date.parse(`${words}${rest}`);
  return Number.isNaN(ms) || !new Date(ms).toISOString().startsWith(words) ? undefined : ms / 1000;
}

export function whole(min: number, max: number): ValueKind<number> {
  const limits = max === Infinity ? `from ${min}` : `from ${min} to ${max}`;
  return {
    name: "N",
    expected: `a whole number ${limits}`,
    parse: (words) => {
      const value = /^\d+$/.test(words) ? Number(words) : NaN;
      return value >= min && value <= max ? value : undefined;
    },
  };
}

export function oneOf<const Name extends string>(name: string, names: readonly Name[]): ValueKind<Name> {
  return {
    name,
    expected: `one of ${names.join(", ")}`,
    parse: (words) => names.find((one) => one === words),
  };
}

/** Names with commas between them. */
export function namesOf<const Name extends string>(names: readonly Name[]): ValueKind<readonly Name[]> {
  return {
    name: "NAME,NAME",
    expected: `names out of ${names.join(", ")}`,
    parse: (words) => {
      const wanted = words.split(",").map((word) => names.find((one) => one === word.trim()));
      return wanted.every((name) => name !== undefined) ? wanted : undefined;
    },
  };
}
