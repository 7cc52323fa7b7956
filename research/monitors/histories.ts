import { PRICE_FILE } from "../../scripts/market-data/closes.ts";
import { checkFolder } from "../../scripts/market-data/file.ts";
import { ResearchError } from "../errors.ts";
import { readMarket } from "./history.ts";
import { pegHistory } from "./peg-history.ts";
import { poolHistory } from "./pool-history.ts";
import { reserveHistory } from "./reserve-history.ts";
import { chainlinkSource, readExchangePegs, pegsSource, stethSource } from "./sources/pegs.ts";
import { poolsSource, reservesSource } from "./sources/reserves.ts";

const PEG_SOURCES = [pegsSource, chainlinkSource, stethSource];

/**
 * Every history that a folder's repaired series give, and in words what it lacks: a folder without a file has no history of
 * that kind. Throws ResearchError for a folder without a peg, MarketDataError
 * for a folder or a file that cannot be read.
 */
export function readHistories(folder: string) {
  checkFolder(folder, pegsSource.file);
  const pegs = [...PEG_SOURCES.flatMap((source) => [...source.load(folder)]), ...readExchangePegs(folder)];
  if (pegs.length === 0) {
    const files = [...PEG_SOURCES.map(({ file }) => file), PRICE_FILE].join(", ");
    const message = `The data folder ${folder} has a peg in none of ${files}: add one.`;
    throw new ResearchError("MONITOR_FILE_MISSING", message);
  }
  const found = [pegHistory(new Map(pegs))];
  const [reserves, pools] = [reservesSource.load(folder), poolsSource.load(folder)];
  if (reserves.size > 0 || pools.size > 0) {
    const market = readMarket(folder);
    if (reserves.size > 0) found.push(reserveHistory(reserves, market));
    if (pools.size > 0) found.push(poolHistory(pools, market));
  }
  const absent = [
    ...(reserves.size === 0 ? [`no ${reservesSource.file}: no lending monitor`] : []),
    ...(pools.size === 0 ? [`no ${poolsSource.file}: no liquidity monitor`] : []),
  ];
  return { found, absent };
}
