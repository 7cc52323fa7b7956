// What `deploy` and `check` read of a pool of Compound v2.
import { getAddress, ZeroAddress } from "ethers";
import type { z } from "zod";
import { Abi } from "../../../committee/lib/calls.ts";
import { NATIVE as LOWER_CASE_NATIVE, tokenAbi } from "../../../committee/lib/token.ts";
import { addressFrom, answerOf, named } from "../../planning/listings.ts";
import type { Reviewed } from "../../planning/listings.ts";
import { ParametersError } from "../../planning/parameters.ts";
import type { Plan } from "../../planning/plan.ts";
import type { compoundV2Schema } from "./schema.ts";

export const COMPTROLLER = new Abi([
  "function _setBorrowCapGuardian(address newBorrowCapGuardian)",
  "function _setBorrowPaused(address market, bool state)",
  "function _setMarketBorrowCaps(address[] markets, uint256[] caps)",
  "function _setMarketSupplyCaps(address[] markets, uint256[] caps)",
  "function _setMintPaused(address market, bool state)",
  "function _setPauseGuardian(address newPauseGuardian)",
  "function _setSeizePaused(bool state)",
  "function _setSupplyCapGuardian(address newSupplyCapGuardian)",
  "function _setTransferPaused(bool state)",
  "function admin() view returns (address)",
  "function borrowCapGuardian() view returns (address)",
  "function borrowCaps(address market) view returns (uint256)",
  "function borrowGuardianPaused(address market) view returns (bool)",
  "function getAllMarkets() view returns (address[])",
  "function isDeprecated(address market) view returns (bool)",
  // The first word of a longer answer.
  "function markets(address market) view returns (bool)",
  "function mintAllowed(address market, address minter, uint256 amount) returns (uint256)",
  "function mintGuardianPaused(address market) view returns (bool)",
  "function oracle() view returns (address)",
  "function owner() view returns (address)",
  "function pauseGuardian() view returns (address)",
  "function seizeGuardianPaused() view returns (bool)",
  "function supplyCapGuardian() view returns (address)",
  "function supplyCaps(address market) view returns (uint256)",
  "function transferGuardianPaused() view returns (bool)",
]);

export const MARKET = new Abi([
  "function getCash() view returns (uint256)",
  "function reserveFactorMantissa() view returns (uint256)",
  "function totalBorrows() view returns (uint256)",
  "function totalReserves() view returns (uint256)",
  "function totalSupply() view returns (uint256)",
  "function underlying() view returns (address)",
]);

/** The chain's own currency, with its checksum, as the parameters have addresses. */
export const NATIVE = getAddress(LOWER_CASE_NATIVE);

export type CompoundV2Addresses = Readonly<z.infer<typeof compoundV2Schema>>;

export interface ListedMarket {
  readonly address: string;
  /** Its token or `NATIVE`; null where the market does not tell. */
  readonly asset: string | null;
}

export type Comptroller = Awaited<ReturnType<typeof openComptroller>>;
export type Pool = Comptroller & { readonly reviewed: Reviewed };

export const openPool = async (
  reader: Plan,
  addresses: CompoundV2Addresses,
  reviewed: Reviewed,
  section?: string,
): Promise<Pool> => ({ ...(await openComptroller(reader, addresses, section)), reviewed });

/** The comptroller, its admin and the markets that it lists now. */
export async function openComptroller(reader: Plan, addresses: CompoundV2Addresses, section = "compoundV2") {
  const key = `${section}.comptroller`;
  const comptroller = named(reader, addresses.comptroller, COMPTROLLER, key, "comptroller of Compound v2");
  const calls = COMPTROLLER.at(addresses.comptroller);

  const all = await comptroller.ask(calls.getAllMarkets());
  const found = await Promise.all(
    all.map(async (market): Promise<readonly ListedMarket[]> => {
      if (!(await comptroller.ask(calls.markets(market)))) return [];
      return [{ address: getAddress(market), asset: await readAsset(reader, market) }];
    }),
  );
  const owner = section === "venus" ? await addressFrom(reader, calls.owner()) : null;
  const admin = owner ?? (await comptroller.askAddress(calls.admin()));

  return { reader, section, addresses, comptroller, calls, admin, markets: found.flat() };
}

/** As the adapters decide it. */
async function readAsset(reader: Plan, market: string): Promise<string | null> {
  const token = await answerOf(reader, MARKET.at(market).underlying());
  if (token !== null && token !== ZeroAddress) return getAddress(token);

  const cash = await answerOf(reader, MARKET.at(market).getCash());
  return cash === (await reader.provider.getBalance(market)) ? NATIVE : null;
}

/** The markets of a reserve's token. Refuses a reserve that has none. */
export function listMarketsOf({ reviewed, markets }: Pool, symbol: string): readonly [string, ...string[]] {
  const own = markets.filter(({ asset }) => asset === reviewed.tokens[symbol]);
  const [first, ...others] = own.map((market) => market.address);
  if (first !== undefined) return [first, ...others];

  throw new ParametersError(
    `This pool lists no market of ${symbol}: set reserves.${symbol}.token to the market's underlying token ` +
      `(${NATIVE} for the chain's own currency), or remove its policies.`,
  );
}

/** The one market whose caps trail for a reserve. */
export function chooseCappedMarket(pool: Pool, symbol: string): string {
  const own = listMarketsOf(pool, symbol);
  const chosen = pool.addresses.markets?.[symbol] ?? (own.length === 1 ? own[0] : undefined);
  if (chosen !== undefined && own.includes(chosen)) return chosen;

  throw new ParametersError(
    `${pool.section}.markets.${symbol} must name the market of ${symbol} whose caps trail: name ${own.join(" or ")}.`,
  );
}

/** Such as "cDAI (0x…)". */
export async function describeListedMarket(reader: Plan, market: string): Promise<string> {
  const symbol = await answerOf(reader, tokenAbi.at(market).symbol());

  return symbol === null ? market : `${symbol} (${market})`;
}
