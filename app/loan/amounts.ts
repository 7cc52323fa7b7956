import { isAmbiguous, readAmount } from "../../committee/proposing/typed-values.ts";

/** Smallest units of a typed amount; null for anything else. Throws where it can be read in two ways. */
export function parseAmount(typed: string, decimals: number): bigint | null {
  const [whole, fraction = ""] = readAmount(typed.trim(), "The field")?.split(".") ?? [];
  const digits = fraction.replace(/0+$/, "");
  if (whole === undefined || digits.length > decimals) return null;

  return BigInt(whole + digits.padEnd(decimals, "0"));
}

/** With every digit, as `parseAmount` reads it. */
export function formatAmount(units: bigint, decimals: number): string {
  const figure = listDigits(units, decimals);

  return isAmbiguous(figure) ? `${figure}0` : figure;
}

function listDigits(units: bigint, decimals: number): string {
  const unit = 10n ** BigInt(decimals);

  return `${String(units / unit)}.${String(units % unit).padStart(decimals, "0")}`.replace(/\.?0*$/, "");
}

/** To so many significant digits. */
export function roundAmount(units: bigint, digits: number, direction: "down" | "up"): bigint {
  const step = 10n ** BigInt(Math.max(0, String(units).length - digits));

  return ((direction === "up" ? units + step - 1n : units) / step) * step;
}

/** `1,867.5 USDC`, with every digit. */
export function spellAmount(
  units: bigint,
  { name, decimals }: { readonly name: string; readonly decimals: number },
): string {
  const figure = listDigits(units, decimals).replace(/^\d+/, (whole) =>
    BigInt(whole).toLocaleString("en-US"),
  );

  return `${figure}\u00a0${name}`;
}
