import { RISK_NAMES, percent as inWords, sentence } from "../committee/lib/words.ts";
import type { MarketState } from "../committee/page/types.ts";

export { usd } from "../committee/lib/words.ts";

/** What a market's score is about. */
export const titleOf = ({ kind, name }: Pick<MarketState, "kind" | "name">): string =>
  `${sentence(RISK_NAMES[kind]).slice(0, -1)} of ${isAddress(name) && kind === "pool" ? "the pool " : ""}${withNames(name, {})}`;

/** For names that may be addresses. What somebody has typed goes through `findAddressFault`. */
export const isAddress = (text: string): boolean => /^0x[0-9a-fA-F]{40}$/.test(text);

/** `31 % chance that the price falls by 3.6 % or more within 1 day`; a pool's chances are small, and told with a decimal. */
export function chanceOf(
  {
    kind,
    event,
    fallBps,
    horizonSeconds,
  }: Pick<MarketState, "kind" | "event" | "fallBps" | "horizonSeconds">,
  scoreBps: number,
): readonly [chance: string, event: string] {
  const within = `within ${span(horizonSeconds)}`;
  // Recordings do not name the event.
  const recorded =
    kind === "pool"
      ? `more than ${inWords(fallBps)} of the loans is lost`
      : `the price falls by ${inWords(fallBps)} or more`;
  return [
    (kind === "price" ? percent : exactly)(scoreBps),
    withNames(`chance that ${event ?? recorded} ${within}`, {}),
  ];
}

/** Whole percents, as headlines have them. */
export const percent = (bps: number): string => `${Math.round(bps / 100)}\u00a0%`;
/** One digit more, for details. */
export const exactly = (bps: number): string => inWords(bps).replace(" ", "\u00a0");

/** A price, with the digits that tell a cheap token's moves. */
export const price = (value: number): string =>
  `USD\u00a0${value.toLocaleString("en-US", value < 1 ? { maximumSignificantDigits: 4 } : { minimumFractionDigits: 2, maximumFractionDigits: 2 })}`;

/** Rounded down: 0.999 is not 1.00. */
export const healthInWords = (health: number): string =>
  health >= 100 ? "above 100" : (Math.floor(health * 100) / 100).toFixed(2);

/** A trigger near 1 needs more digits. */
export const triggerInWords = (bps: number): string =>
  (bps / 1e4).toFixed(bps < 101_00 ? 4 : bps < 110_00 ? 3 : 2);

export const feeInWords = (bps: number): string => `${bps / 100}\u00a0%`;

/** `1 keeper`, `3 keepers`. */
export const count = (amount: number, noun: string): string =>
  `${amount.toLocaleString("en-US")}\u00a0${noun}${amount === 1 ? "" : "s"}`;

const LIST = new Intl.ListFormat("en-GB");

/** `WETH, WBTC and DAI`. */
export const listNames = (names: readonly string[]): string => LIST.format(names);

const COMPACT = new Intl.NumberFormat("en-US", { notation: "compact", maximumSignificantDigits: 3 });

/** `1.4M`, for a chart's axis. */
export const compact = (value: number): string => COMPACT.format(value);

/** `USD 1.4M`, where there is little room. */
export const shortUsd = (value: number | null | undefined): string =>
  value == null ? "unknown" : `USD\u00a0${compact(value)}`;

const PART = {
  day: "numeric",
  month: "short",
  hour: "2-digit",
  minute: "2-digit",
  hourCycle: "h23",
} as const;
const UTC = new Intl.DateTimeFormat("en-GB", { ...PART, timeZone: "UTC" });

/** `9 Mar, 23:30 UTC` of unix seconds. */
export const utc = (seconds: number): string => `${UTC.format(new Date(seconds * 1000))} UTC`;

const WITH_YEAR = new Intl.DateTimeFormat("en-GB", { ...PART, year: "numeric", timeZone: "UTC" });

/** `9 Mar 2020, 23:30 UTC` of unix seconds. */
export const moment = (seconds: number): string => `${WITH_YEAR.format(new Date(seconds * 1000))} UTC`;

const DATE = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeZone: "UTC" });

/** `9 Mar 2020` of unix seconds. */
export const day = (seconds: number): string => DATE.format(seconds * 1000);

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const some = (count: number, unit: string): string =>
  `${count}\u00a0${unit}${count === 1 || unit === "h" ? "" : "s"}`;

/** `1 day 3 h`, `3 h`, `12 minutes` of seconds, rounded down. */
export function span(seconds: number): string {
  const [days, hours, minutes] = [seconds / DAY, (seconds % DAY) / HOUR, (seconds % HOUR) / MINUTE].map(
    Math.floor,
  );
  if (days) return hours ? `${some(days, "day")} ${some(hours, "h")}` : some(days, "day");
  if (hours) return some(hours, "h");
  return minutes ? some(minutes, "minute") : "less than a minute";
}

/** Whole votes of an amount in smallest units: those that are cast are rounded down, those that are needed up. */
export function votes(amount: bigint, decimals: number, rounding: "down" | "up" = "down"): string {
  const one = 10n ** BigInt(decimals);
  return ((amount + (rounding === "up" ? one - 1n : 0n)) / one).toLocaleString("en-US");
}

const HEX = /0x[0-9a-fA-F]{40,64}/g;

/** A sentence with names in the place of addresses; one without a name is cut to what a person can compare. */
export const withNames = (text: string, names: Readonly<Record<string, string>>): string =>
  text
    .replaceAll(HEX, (address) => names[address.toLowerCase()] ?? address)
    .replaceAll(HEX, (address) => `${address.slice(0, 6)}…${address.slice(-4)}`)
    .replaceAll(" %", "\u00a0%");
