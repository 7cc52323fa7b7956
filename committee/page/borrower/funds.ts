import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readViews } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { decodeConfiguration, poolAbi } from "../../pool/aave/abi.ts";
import type { Funds } from "./types.ts";

/** The treasury's share of the interest counts towards the supply cap before it is minted. */
const reserveAbi = new Abi([
  "function getReserveData(address asset) view returns (uint256 configuration, uint128, uint128, uint128, uint128, uint128, uint40, uint16, address aToken, address, address debtToken, address, uint128 accruedToTreasury)",
]);

const RAY = 10n ** 27n;
/** One part in so many of a supply cap is left for the interest that accrues until a deposit is mined. */
const CAP_MARGIN = 10_000n;

/** What a borrower has of an asset, and how much of it an Aave pool would take. Rejects where that cannot be read. */
export async function readFunds(pool: Hex, user: Hex, asset: Hex, at: PinnedReader): Promise<Funds> {
  const token = tokenAbi.at(asset);
  const [{ configuration, aToken, debtToken, accruedToTreasury }, index, balance, allowance] =
    await readViews(
      [
        reserveAbi.at(pool).getReserveData(asset),
        poolAbi.at(pool).getReserveNormalizedIncome(asset),
        token.balanceOf(user),
        token.allowance(user, pool),
      ],
      at,
    );
  const [supplied, owed] = await readViews(
    [tokenAbi.at(aToken).totalSupply(), tokenAbi.at(debtToken).balanceOf(user)],
    at,
  );

  const { decimals, supplyCap } = decodeConfiguration(configuration);
  const cap = supplyCap * 10n ** decimals;
  const room = cap - cap / CAP_MARGIN - supplied - (accruedToTreasury * index) / RAY;

  return {
    asset,
    aToken,
    debtToken,
    decimals: Number(decimals),
    balance: String(balance),
    allowance: String(allowance),
    owed: String(owed),
    supplyRoom: cap === 0n ? null : String(room > 0n ? room : 0n),
  };
}
