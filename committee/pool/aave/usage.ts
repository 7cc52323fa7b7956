import { readView, readViews } from "../../chain/views.ts";
import { tokenAbi } from "../../lib/token.ts";
import { measureCap } from "../usage.ts";
import type { ReadUsage } from "../usage.ts";
import { decodeConfiguration, poolAbi } from "./abi.ts";

export const readAaveUsage: ReadUsage = async (pool, asset, at) => {
  const { configuration, aToken, debtToken } = await readView(poolAbi.at(pool).getReserveData(asset), at);
  const { decimals, ltv, supplyCap, borrowCap } = decodeConfiguration(configuration);

  const totals = await readViews(
    [tokenAbi.at(aToken).totalSupply(), tokenAbi.at(debtToken).totalSupply()],
    at,
  );
  const [supplied = NaN, borrowed = NaN] = totals.map((total) => Number(total) / 10 ** Number(decimals));

  return {
    supplied,
    borrowed,
    ltvBps: Number(ltv),
    // On Aave, 0 stands for no cap.
    caps: [
      ...(supplyCap === 0n ? [] : [measureCap("supply", supplied, Number(supplyCap))]),
      ...(borrowCap === 0n ? [] : [measureCap("borrow", borrowed, Number(borrowCap))]),
    ],
  };
};
