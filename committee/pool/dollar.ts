import type { Priced } from "./reader.ts";

export const usdOf = ({ price }: Priced): number => Number(price) / 1e8;
export const isNear = (asset: Priced, within: number): boolean => Math.abs(usdOf(asset) - 1) <= within;

/** Operators name collaterals, and seldom the dollars that are lent. A dollar that has lost its peg is still no riskier a debt. */
export const looksLikeDollar = (asset: Priced): boolean =>
  asset.symbol === undefined
    ? isNear(asset, 0.03)
    : /USD|DAI|GHO|FRAX/i.test(asset.symbol) && isNear(asset, 0.5);
