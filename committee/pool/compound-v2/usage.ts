import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readViews, silence } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import { answerAt } from "../gauge.ts";
import { measureCap } from "../usage.ts";
import type { CapUse, ReadUsage, Usage } from "../usage.ts";
import { WAD, comptrollerAbi, marketAbi } from "./abi.ts";
import { readComptroller, unitOf } from "./markets.ts";
import type { Market } from "./markets.ts";

/** Several markets may lend one asset. Their amounts add up, and the LTV and the caps are those of the largest. */
export const readCompoundV2Usage: ReadUsage = async (pool, asset, at) => {
  const comptroller = await readComptroller(pool, at);
  const markets = comptroller?.markets.filter((market) => market.asset === asset) ?? [];
  const usages = await Promise.all(
    markets.map((market) => readMarket(pool, market, comptroller?.venus != null, at)),
  );

  const [largest] = usages.toSorted((a, b) => b.supplied - a.supplied);
  if (largest === undefined) throw silence(comptrollerAbi.at(pool).getAllMarkets());

  return {
    ...largest,
    supplied: usages.reduce((sum, { supplied }) => sum + supplied, 0),
    borrowed: usages.reduce((sum, { borrowed }) => sum + borrowed, 0),
  };
};

async function readMarket(pool: Hex, market: Market, isVenus: boolean, at: PinnedReader): Promise<Usage> {
  const token = marketAbi.at(market.address);
  const [[shares, rate, borrowed], supplyCap, borrowCap] = await Promise.all([
    readViews([token.totalSupply(), token.exchangeRateStored(), token.totalBorrows()], at),
    answerAt(comptrollerAbi.at(pool).supplyCaps(market.address), at),
    answerAt(comptrollerAbi.at(pool).borrowCaps(market.address), at),
  ]);
  const supplied = (shares * rate) / WAD;

  // A cap of 0 closes a market of Venus, and stands for no cap on Compound.
  const measure = (kind: CapUse["kind"], used: bigint, cap: bigint | null): CapUse[] =>
    cap === null || (cap === 0n && !isVenus) ? [] : [measureCap(kind, Number(used), Number(cap))];

  return {
    supplied: Number(supplied) / unitOf(market),
    borrowed: Number(borrowed) / unitOf(market),
    ltvBps: Number((market.collateralFactor * 100_00n) / WAD),
    caps: [...measure("supply", supplied, supplyCap), ...measure("borrow", borrowed, borrowCap)],
  };
}
