import { readViews } from "../../chain/views.ts";
import { measureCap } from "../usage.ts";
import type { ReadUsage } from "../usage.ts";
import { cometAbi } from "./abi.ts";

export const readCometUsage: ReadUsage = async (pool, asset, at) => {
  const market = cometAbi.at(pool);
  const [lent, unit] = await readViews([market.baseToken(), market.baseScale()], at);

  if (asset === lent) {
    const totals = await readViews([market.totalSupply(), market.totalBorrow()], at);
    const [supplied = NaN, borrowed = NaN] = totals.map((total) => Number(total) / Number(unit));

    return { supplied, borrowed, ltvBps: null, caps: [] };
  }

  const [{ scale, borrowFactor, supplyCap }, total] = await readViews(
    [market.getAssetInfoByAddress(asset), market.totalsCollateral(asset)],
    at,
  );

  return {
    supplied: Number(total) / Number(scale),
    borrowed: 0,
    ltvBps: Number(borrowFactor / 10n ** 14n),
    caps: [measureCap("supply", Number(total), Number(supplyCap))],
  };
};
