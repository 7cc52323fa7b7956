// Tells the asset from the name of a file, or from a symbol in it.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { PANEL } from "./panel.ts";

/** Dollars in which a market may be priced; of an asset with several, the first here is read. */
const DOLLARS = ["USDT", "USD", "USDC", "BUSD", "FDUSD", "TUSD"];
/** Other names of an asset: Kraken keeps to XBT. */
const ALIASES: Readonly<Record<string, string>> = { BTC: "XBT" };

const CSV = /\.(csv|csv\.gz|zip)$/i;
/** Files of the data folder's own layout that name a market too. */
const LAYOUT = /^uniswap_/;
/** Minutes, days and the like in a name: `-1m-`, `_d.`, Kraken's `_1440.`. */
const OTHER_STEP =
  /[-_ ](\d+(s|m|min|d|w|mo)|([2-9]|1\d)h|d|day|daily|minute)(?=[-_.])|^[a-z0-9]+_(1|5|15|30|240|720|1440)\./i;

/** With this in its name, another length is that of the whole file: `eth_usd_90d_1h.csv`. */
const HOURLY = /[-_ ](1h|60m|60min|hourly)(?=[-_.])/i;

/** A file that an exchange or a data site gave for one market. */
interface Export {
  readonly path: string;
  readonly asset: string;
}

/**
 * The exports of the wanted assets, or of all, in a folder, by the market in their names: `ETHUSDT-1h-2024-01.zip`. Of an asset's
 * markets those in one dollar are read; notices name the others.
 */
export function findExports(
  folder: string,
  wanted: readonly string[] | undefined,
  notices: string[],
): Export[] {
  const names = readdirSync(folder)
    .filter((name) => CSV.test(name) && !LAYOUT.test(name) && (HOURLY.test(name) || !OTHER_STEP.test(name)))
    .sort();
  const hasFile = (asset: string): boolean => names.some((name) => marketOf(asset).test(name));
  const findStandIn = (coin: string): string | undefined =>
    hasFile(coin) ? undefined : [...STAND_INS].find(([token, its]) => its === coin && hasFile(token))?.[0];

  const own = names.flatMap((name) => assetOfFile(name) ?? []);
  const toServed = (asset: string): string => {
    const coin = STAND_INS.get(asset);
    return coin !== undefined && findStandIn(coin) === asset ? coin : asset;
  };
  const assets = wanted ?? [...new Set(own.map(toServed))];

  return assets.flatMap((asset) => {
    const standIn = findStandIn(asset);
    if (standIn !== undefined) notices.push(`${standIn} in ${folder} is read as ${asset}.`);

    const market = marketOf(standIn ?? asset);
    const dollarOf = (name: string): string | undefined => market.exec(name)?.[2]?.toUpperCase();
    const chosen = DOLLARS.find((dollar) => names.some((name) => dollarOf(name) === dollar)) ?? "";

    return names.flatMap((name) => {
      const path = join(folder, name);
      const dollar = dollarOf(name);
      if (dollar === chosen) return { path, asset };
      if (dollar !== undefined) notices.push(`${path} is left out: ${asset} is read in ${chosen}.`);
      return [];
    });
  });
}

/** Finds an asset and its dollar in a name. */
const marketOf = (asset: string): RegExp =>
  new RegExp(
    `(?:^|[^A-Z0-9])(${asset}|${ALIASES[asset] ?? asset})[-_ ]?(${DOLLARS.join("|")})(?![A-Z0-9])`,
    "i",
  );

/** ETH of `ETHUSDT-1h.csv`. Known assets come first, because ETHBUSD could also be ETHB in USD. */
export const assetOfFile = (name: string): string | undefined =>
  PANEL.find((asset) => marketOf(asset).test(name)) ?? marketOf("[A-Z0-9]+").exec(name)?.[1]?.toUpperCase();

/** Without a separator only some names are pairs, because crvUSD and aUSDT are tokens. */
const PAIR = new RegExp(`^(.+?)[-_/ ]+(?:${DOLLARS.join("|")})$|^(.{2,})USDT$|^(BTC|XBT|ETH)USDC?$`);

/** ETH of `eth`, `ETH / USD` and `ETHUSDT`. */
const assetOfSymbol = (symbol: string): string => symbol.toUpperCase().replace(PAIR, "$1$2$3");

/** The same for `ETH/USDT` and `ETHUSDT`. */
export const dropSpelling = (symbol: string): string => symbol.toUpperCase().replaceAll(/[-_/ ]/g, "");

/** A bare symbol comes before its pairs. */
const rankDollar = (symbol: string): number =>
  DOLLARS.indexOf(dropSpelling(symbol).slice(assetOfSymbol(symbol).length));

/** Prices from a chain have bitcoin and ether only as tokens. */
const STAND_INS = new Map([
  ["WETH", "ETH"],
  ["WBTC", "BTC"],
  ["XBT", "BTC"],
]);

/** The symbol under which a file has each wanted asset, or each of its assets. `tell` hears of stand-ins and of unread pairs. */
export function matchSymbols(
  symbols: readonly string[],
  wanted: readonly string[] | undefined,
  tell: (notice: string) => void,
): Map<string, string> {
  const assets = symbols.map(assetOfSymbol);
  const served = assets.map((asset) => {
    const coin = STAND_INS.get(asset);
    return coin === undefined || assets.includes(coin) ? asset : coin;
  });

  const found = new Map<string, string>();
  for (const asset of wanted ?? new Set(served.filter((one) => one !== ""))) {
    const name = asset.toUpperCase();
    const isOwn = symbols.includes(asset) || assets.includes(name);
    const [symbol, ...others] = symbols
      .filter((one, place) => one === asset || (isOwn ? assets : served)[place] === name)
      .sort((a, b) => Number(b === asset) - Number(a === asset) || rankDollar(a) - rankDollar(b));
    if (symbol === undefined) continue;

    if (!isOwn) tell(`${symbol} is read as ${asset}`);
    for (const other of others) tell(`${other} is left out, because ${asset} is read from ${symbol}`);
    found.set(asset, symbol);
  }

  return found;
}
