import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readView, readViews, silence } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import { unitOf } from "../gauge.ts";
import { measureCap } from "../usage.ts";
import type { ReadUsage } from "../usage.ts";
import { blueAbi, vaultAbi } from "./abi.ts";
import { capIdOf } from "./caps.ts";
import { readVault } from "./vault.ts";
import type { VaultMarket } from "./vault.ts";

const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);

/** Only the lent asset is supplied to a vault. Collateral lies in Morpho Blue, and the vault caps what it lends against it. */
export const readVaultUsage: ReadUsage = async (address, asset, at) => {
  const vault = vaultAbi.at(address);
  const found = await readVault(address, at);
  if (found === null) throw silence(vault.asset());

  const markets = found.markets.filter(({ collateral }) => asset === found.token || collateral === asset);
  const stakes = await Promise.all(markets.map((market) => readStake(found.morpho, market, at)));

  if (asset === found.token) {
    const [total, unit] = await Promise.all([readView(vault.totalAssets(), at), unitOf(asset, at)]);
    const borrowed = found.unread.length > 0 ? NaN : sum(stakes.map(({ owed }) => owed));

    return { supplied: Number(total) / unit, borrowed: borrowed / unit, ltvBps: null, caps: [] };
  }

  const caps =
    found.version === 2
      ? [await readView(vault.absoluteCap(capIdOf(asset)), at)]
      : await Promise.all(markets.map(async ({ id }) => (await readView(vault.config(id), at)).cap));

  return {
    supplied: 0,
    borrowed: 0,
    ltvBps: markets.length === 0 ? NaN : Math.max(...markets.map(({ lltv }) => Number(lltv / 10n ** 14n))),
    caps: [measureCap("lending", sum(stakes.map(({ lent }) => lent)), sum(caps.map(Number)))],
  };
};

/** The vault's part of what a market has been lent and of what it is owed, in the token's smallest units. */
async function readStake(
  morpho: Hex,
  { id, lenders }: VaultMarket,
  at: PinnedReader,
): Promise<Record<"lent" | "owed", number>> {
  const blue = blueAbi.at(morpho);
  const [market, positions] = await Promise.all([
    readView(blue.market(id), at),
    readViews(
      lenders.map(({ address }) => blue.position(id, address)),
      at,
    ),
  ]);

  const shares = sum(
    lenders.map(({ part, countedShares }, i) => part * Number(countedShares ?? positions[i]?.lentShares)),
  );
  const part = market.lentShares === 0n ? 0 : shares / Number(market.lentShares);

  return { lent: part * Number(market.lentAssets), owed: part * Number(market.owedAssets) };
}
