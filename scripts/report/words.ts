const SCALES = [
  [1e9, "bn"],
  [1e6, "m"],
] as const;

export const count = (value: number): string => Math.round(value).toLocaleString("en-US");

const threeDigits = (value: number): string => value.toLocaleString("en-US", { maximumSignificantDigits: 3 });

/** `$1.04bn`, `$877m`, `$40,500`: three digits say as much as a forecast knows. */
export function usd(value: number): string {
  const rounded = Number(value.toPrecision(3));
  if (rounded >= 1e15) return `$${rounded.toExponential()}`;
  const [scale, suffix] = SCALES.find(([least]) => rounded >= least) ?? [];
  return scale === undefined ? `$${count(rounded)}` : `$${threeDigits(rounded / scale)}${suffix}`;
}

export const tokens = (value: number): string => (value < 1_000 ? threeDigits(value) : usd(value).slice(1));

/** `81.3 %` of a share from 0 to 1, rounded down: what is not whole never reads as whole. */
export const share = (value: number): string => `${Math.floor(value * 1_000 + 1e-6) / 10} %`;

/** `1 loan`, `1,309 loans`. */
export const several = (number: number, noun: string): string =>
  `${count(number)} ${noun}${number === 1 ? "" : "s"}`;

/** `a, b and c`; a long list ends with how many more there are. */
export function listed(names: readonly string[], most = 12): string {
  const shown = names.length > most ? [...names.slice(0, most), `${count(names.length - most)} more`] : names;
  return new Intl.ListFormat("en-GB").format(shown);
}

/** `2023-06-19 12:00 UTC` of unix seconds. */
export const moment = (seconds: number): string =>
  `${new Date(seconds * 1_000).toISOString().slice(0, 16).replace("T", " ")} UTC`;
