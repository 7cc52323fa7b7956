/** The symbol of the currency that a chain's transactions send and pay gas in. */
const SYMBOLS: readonly (readonly [symbol: string, chainIds: readonly number[]])[] = [
  ["ETH", [1, 10, 130, 324, 8_453, 42_161, 42_170, 59_144, 534_352, 11_155_111, 31_337, 1_337]],
  ["BNB", [56, 97, 204]],
  ["xDAI", [100]],
  ["POL", [137]],
  ["AVAX", [43_114]],
];

/** Null for a chain that is not known. */
export const currencySymbolOf = (chainId: number | undefined): string | null =>
  SYMBOLS.find(([, chainIds]) => chainIds.includes(chainId ?? NaN))?.[0] ?? null;

/** What follows an amount in a sentence: "ether", "BNB", or "of the chain's currency". */
export function nameCurrency(chainId: number | undefined): string {
  const symbol = currencySymbolOf(chainId);

  return symbol === "ETH" ? "ether" : (symbol ?? "of the chain's currency");
}
