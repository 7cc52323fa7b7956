import type { PinnedReader } from "../chain/chain-reader.ts";
import { Abi } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";
import { NATIVE } from "../lib/token.ts";
import { answerAt } from "./gauge.ts";

const wrappedAbi = new Abi(["function deposit() payable"]);

/** Whether an asset is the chain's own currency or its wrapped token, which takes a deposit, even of none. */
export async function isChainCurrency(asset: Hex, at: PinnedReader): Promise<boolean> {
  const deposit = { ...wrappedAbi.at(asset).deposit(), decode: (answer: unknown) => answer === "0x" };

  return asset === NATIVE || (await answerAt(deposit, at)) === true;
}

/**
 * Finds where a lending pool's assets stand among an exchange pool's coins; -1 for one that it does not trade. The chain's
 * currency and its wrapped token are one coin, so two assets may have the same place.
 *
 * @param currencies the lending pool's assets for which `isChainCurrency` holds
 */
export async function findPlaces(
  coins: readonly (Hex | null)[],
  currencies: readonly Hex[],
  at: PinnedReader,
): Promise<(asset: Hex) => number> {
  // Only a pool with a native market may lack the wrapped token.
  const mayLackIt = currencies.includes(NATIVE);
  const areCurrency = await Promise.all(
    coins.map(
      async (coin) => coin === NATIVE || (coin !== null && mayLackIt && (await isChainCurrency(coin, at))),
    ),
  );

  return (asset) => {
    if (coins.includes(asset)) return coins.indexOf(asset);

    return currencies.includes(asset) ? areCurrency.indexOf(true) : -1;
  };
}
