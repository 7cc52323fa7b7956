import type { PinnedReader } from "../../chain/chain-reader.ts";
import type { Hex } from "../../lib/hex.ts";
import { answerAt, numberOf } from "../gauge.ts";
import type { WriteOff } from "../protocol.ts";
import { toWriteOffs } from "../write-offs.ts";
import { poolAbi, priceOracleAbi } from "./abi.ts";

/** The reserves' deficits. A pool before v3.3 has no such function, and leaves bad debt in its loan. */
export async function readDeficits(
  pool: Hex,
  oracle: Hex,
  reserves: readonly Hex[],
  at: PinnedReader,
): Promise<WriteOff[]> {
  const deficits = await Promise.all(
    reserves.map((one) => answerAt(poolAbi.at(pool).getReserveDeficit(one), at)),
  );
  if (deficits.every((deficit) => deficit === null)) return [];

  const writeOffs = reserves.map(async (asset, place) => {
    const amount = numberOf(deficits[place]);
    if (amount === 0) return [];

    const price = numberOf(await answerAt(priceOracleAbi.at(oracle).getAssetPrice(asset), at)) / 1e8;
    return toWriteOffs({ market: pool, asset, amount, price }, at);
  });
  return (await Promise.all(writeOffs)).flat();
}
