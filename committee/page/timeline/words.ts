import type { Switch } from "../../pool/controls.ts";

/** `#` stands for the asset's name. */
const SWITCH_WORDS: Readonly<Record<Switch, Readonly<Record<"set" | "lifted" | "title", string>>>> = {
  paused: { set: "paused #", lifted: "unpaused #", title: "# is paused" },
  frozen: { set: "froze #", lifted: "unfroze #", title: "# is frozen" },
  "repay-off": describeStop("Repayments for #"),
  "withdraw-off": describeStop("Withdrawals for #"),
  "liquidation-off": describeStop("Liquidations for #"),
  "seize-off": describeStop("Liquidations against #"),
  "ltv-zero": describeStop("New loans against #"),
  "borrowing-off": describeStop("New loans of #"),
  "supply-off": describeStop("New deposits of #"),
  "transfer-off": describeStop("Transfers of deposits in #"),
  "emode-off": describeStop("Loans with higher limits (eMode) against #"),
};

function describeStop(what: string): Record<"set" | "lifted" | "title", string> {
  const object = what.charAt(0).toLowerCase() + what.slice(1);

  return { set: `stopped ${object}`, lifted: `allowed ${object}`, title: `${what} are stopped` };
}

export const WHOLE_POOL = "the pool";

export function describeSwitch(setting: Switch, form: "set" | "lifted" | "title", name: string): string {
  const words = SWITCH_WORDS[setting][form];

  return words.replace("#", () => (name === WHOLE_POOL && words.startsWith("#") ? "The pool" : name));
}

const WHOLE = new Intl.NumberFormat("en-US", { maximumFractionDigits: 0 });
const FOUR_DIGITS = new Intl.NumberFormat("en-US", { maximumSignificantDigits: 4 });

export const formatAmount = (amount: number): string =>
  Number.isNaN(amount) ? "an unknown amount of" : (amount >= 1_000 ? WHOLE : FOUR_DIGITS).format(amount);

/** The contracts' Parameter and Rung, each in its order. */
export const PARAMETERS = ["ltv", "liquidation threshold", "supply cap", "borrow cap"] as const;
export const RUNG_SWITCHES = [undefined, "borrowing-off", "ltv-zero", "frozen", "paused"] as const;

/** By their roles among the timeline's sources. */
export const CONTRACT_NAMES: Readonly<Record<string, string>> = {
  steward: "the steward",
  guardian: "the guardian",
  caps: "the trailing caps",
  deleverager: "the deleverager",
};
