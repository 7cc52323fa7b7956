// Reads the text of a proposal, in which each line is one change.
import { ReviewError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import { readTextFile } from "../lib/text-file.ts";
import { printable } from "../lib/words.ts";
import type { Wish } from "../pool/changes.ts";
import { BLANK, LIFTINGS, TERM_NAMES, TREASURY, WHOLE_POOL, isCap } from "./lines.ts";
import { readAmount } from "./typed-values.ts";

export type { Wish };

/** A line about the DAO's own money. An amount is in whole tokens, with a decimal point if need be. */
export type FundWish = { readonly place: string; readonly amount: string } & (
  | { readonly kind: "rewards"; readonly gate: string }
  | { readonly kind: "payment"; readonly token: string; readonly to: string }
  /** Null stands for the treasury's own balance. */
  | { readonly kind: "move"; readonly from: string | null; readonly to: string | null }
);

/** A gap that the nodes are to bear. */
export interface GapWish {
  readonly place: string;
  readonly asset: string;
  /** The market's price as a share of the pool's. */
  readonly priceBps: bigint;
  /** The share of the supply that has a backing. */
  readonly backingBps: bigint;
}

export type Condition = NonNullable<Wish["condition"]> & { readonly place: string };

export interface Wishes {
  /** The whole file, as the proposal's text. */
  readonly description: string;
  readonly wishes: readonly Wish[];
  readonly funds: readonly FundWish[];
  readonly gaps: readonly GapWish[];
  /** Those that stand alone, or behind a line about funds. */
  readonly conditions: readonly Condition[];
}

/** What a line may change, by its words in lower case. */
const TERMS = new Map([
  ...Object.entries(TERM_NAMES).map(([term, name]) => [name.toLowerCase(), term] as const),
  ["loan-to-value", "ltv"],
  ["threshold", "threshold"],
  ["bonus", "bonus"],
]) as ReadonlyMap<string, Wish["parameter"]>;

/** What stands before the asset, and what that sets. */
const SWITCHES = new Map<string, Pick<Wish, "parameter" | "value">>([
  ...Object.entries(LIFTINGS).map(
    ([parameter, words]) => [words, { parameter: parameter as Wish["parameter"], value: 0n }] as const,
  ),
  ["freeze", { parameter: "frozen", value: 1n }],
  ["switch on borrowing of", { parameter: "borrowing", value: 1n }],
  ["switch off borrowing of", { parameter: "borrowing", value: 0n }],
]);

const ASSET = String.raw`(${WHOLE_POOL}|\S+?)`;
const VAULT = String.raw`(${TREASURY}|\S+)`;
const toPattern = (pattern: string): RegExp => new RegExp(`^${pattern}$`, "i");

const SETTING = toPattern(
  String.raw`(?:set )?${ASSET}(?:'s)? (${[...TERMS.keys()].join("|")})(?: in e-?mode (\d{1,5})| in market (0x[\da-f]{64}))? to (.+)`,
);
const SWITCH = toPattern(`(${[...SWITCHES.keys()].join("|")}) ${ASSET}`);
const RESTORE = toPattern(`restore ${ASSET}(?:'s)? LTV`);
const REWARDS = toPattern(
  String.raw`(?:suspend the rewards of (\S+)|resume the rewards of (\S+) at (.+) a day)`,
);
const PAYMENT = toPattern(String.raw`pay (.+) (\S+) to (\S+)`);
const MOVE = toPattern(String.raw`move (.+) from ${VAULT} to ${VAULT}`);
const GAP = toPattern(
  String.raw`accept (\S+?)(?:'s)? market price at (.+?) of the pool's(?:,? with a backing of (.+))?`,
);
const CONDITION = toPattern(`(?:its|${ASSET}(?:'s)?) score is below (.+)`);

const EXAMPLE = `write it like "WETH's LTV to 81 % if its score is below 30 %", or begin it with > to make it text`;
const MOST_BYTES = 2 ** 20;
const LONGEST_LINE = 400;
/** A pool's price can also be far too low. */
const MOST_PRICE_PERCENT = 1_000_000n;

/** Lines that begin with # or > are text. Throws a sentence with the line. */
export const readWishes = (file: string, mayBeEmpty = false): Wishes =>
  parseWishes(
    readTextFile(file, MOST_BYTES),
    (number) => `Line ${number} of ${file}`,
    mayBeEmpty ? null : file,
  );

/** @param subject what to call the text if it asks for no change; null if it may */
export function parseWishes(
  text: string,
  nameLine: (number: number) => string,
  subject: string | null,
): Wishes {
  const lines = text.split(/\r\n|\r|\n/);
  const read = lines.flatMap((line, i) => {
    const plain = line
      .replaceAll(/[‘’]/g, "'")
      .replaceAll(/\s+/g, " ")
      .trim()
      .replace(/^[-*] /, "")
      .replace(/\.$/, "");
    return /^([#>]|$)/.test(plain) ? [] : readLine(plain, nameLine(i + 1));
  });

  const wishes = read.flatMap(({ wish }) => wish ?? []);
  const funds = read.flatMap(({ fund }) => fund ?? []);
  const gaps = read.flatMap(({ gap }) => gap ?? []);
  if (subject !== null && wishes.length + funds.length + gaps.length === 0)
    throw new ReviewError(`${subject} asks for no change: ${EXAMPLE}.`);

  return {
    wishes,
    funds,
    gaps,
    conditions: read.flatMap(({ condition }) => condition ?? []),
    description: lines
      .map((line) => line.replace(/^\s*> ?/, "").trimEnd())
      .join("\n")
      .trim(),
  };
}

interface Line {
  readonly wish?: Wish;
  readonly fund?: FundWish | undefined;
  readonly gap?: GapWish;
  readonly condition?: Condition;
}

function readLine(line: string, place: string): Line {
  const refuse = (): never => {
    throw new ReviewError(`${place}, "${printable(line.slice(0, 80))}", is not understood: ${EXAMPLE}.`);
  };
  if (line.length > LONGEST_LINE) refuse();
  if (line.includes(BLANK))
    throw new ReviewError(`${place} lacks a value: write it in the place of "${BLANK}".`);

  const gap = readGap(line, place);
  if (gap !== null) return { gap };

  const [change = "", when, ...more] = line.split(/,? if /i);
  const [matched, scored, bound = ""] = CONDITION.exec(when ?? "") ?? [];
  if (more.length > 0 || (when !== undefined && matched === undefined)) refuse();

  const wish = readPoolChange(change, place);
  if (wish !== null) {
    const condition =
      matched === undefined ? null : { asset: scored ?? wish.asset, belowBps: bpsOf(bound, place) };
    return { wish: { ...wish, place, condition } };
  }

  const fund =
    change.toLowerCase() === "only" && matched !== undefined
      ? undefined
      : (readFundChange(change, place) ?? refuse());
  if (matched === undefined) return { fund };
  if (scored === undefined)
    throw new ReviewError(
      `${place} does not say whose score it means: write it like "if WETH's score is below 30 %".`,
    );

  return { fund, condition: { place, asset: scored, belowBps: bpsOf(bound, place) } };
}

function readPoolChange(change: string, place: string): Omit<Wish, "place" | "condition"> | null {
  const [, restored] = RESTORE.exec(change) ?? [];
  if (restored !== undefined) return { asset: restored, parameter: "restored", value: 1n };

  const [, words = "", switched] = SWITCH.exec(change) ?? [];
  const position = SWITCHES.get(words.toLowerCase());
  if (switched !== undefined && position !== undefined) return { asset: switched, ...position };

  const [, asset, name = "", eMode, market, amount = ""] = SETTING.exec(change) ?? [];
  const parameter = TERMS.get(name.toLowerCase());
  if (asset === undefined || parameter === undefined) return null;

  const value = isCap(parameter) ? capOf(amount, place) : bpsOf(amount, place);
  return {
    asset,
    parameter,
    value,
    ...(Number(eMode) > 0 && { eMode: Number(eMode) }),
    ...(market && { market: lowerHex(market) }),
  };
}

function readGap(line: string, place: string): GapWish | null {
  const [, asset, price = "", backing = "100 %"] = GAP.exec(line) ?? [];
  if (asset === undefined) return null;

  const priceBps = bpsOf(price, place, MOST_PRICE_PERCENT);
  const backingBps = bpsOf(backing, place);
  if (priceBps === 0n || backingBps === 0n)
    throw new ReviewError(`${place} accepts a share of 0: write at least 0.01 %.`);

  return { place, asset, priceBps, backingBps };
}

function readFundChange(change: string, place: string): FundWish | null {
  const [, suspended, resumed, rate = ""] = REWARDS.exec(change) ?? [];
  if (suspended !== undefined) return { kind: "rewards", place, gate: suspended, amount: "0" };
  if (resumed !== undefined) return { kind: "rewards", place, gate: resumed, amount: amountOf(rate, place) };

  const [, paid, token = "", payee = ""] = PAYMENT.exec(change) ?? [];
  if (paid !== undefined) return { kind: "payment", place, token, to: payee, amount: amountOf(paid, place) };

  const [, moved, from = "", to = ""] = MOVE.exec(change) ?? [];
  const toVault = (words: string): string | null => (words.toLowerCase() === TREASURY ? null : words);
  return moved === undefined
    ? null
    : { kind: "move", place, from: toVault(from), to: toVault(to), amount: amountOf(moved, place) };
}

function amountOf(words: string, place: string): string {
  const amount = readAmount(words, place);
  if (amount !== null && /[1-9]/.test(amount)) return amount;

  throw new ReviewError(
    `${place} has "${printable(words)}": write a number of tokens above 0, such as 1,500 or 0.25.`,
  );
}

function bpsOf(words: string, place: string, mostPercent = 100n): bigint {
  const [, whole, part = ""] = /^(\d{1,7})(?:\.(\d{1,2}))? ?%$/.exec(words) ?? [];
  const bps = whole === undefined ? null : BigInt(whole + part.padEnd(2, "0"));
  if (bps !== null && bps <= 100n * mostPercent) return bps;
  throw new ReviewError(
    `${place} has "${printable(words)}": write a share from 0 to ${mostPercent} with its sign, such as 78 % or 82.5 %.`,
  );
}

function capOf(words: string, place: string): bigint {
  if (/^no limit$/i.test(words)) return 0n;
  const amount = readAmount(words, place) ?? "";
  const tokens = /^\d{1,12}$/.test(amount) ? BigInt(amount) : null;
  if (tokens === 0n)
    throw new ReviewError(
      `${place} has a cap of 0, which Aave takes for no limit: write 1 to stop it, or "no limit".`,
    );
  if (tokens !== null) return tokens;
  throw new ReviewError(
    `${place} has "${printable(words)}": write whole tokens, such as 5,000,000, or "no limit".`,
  );
}
