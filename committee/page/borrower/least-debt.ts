import type { PinnedRpc } from "../../chain/rpc.ts";
import type { Priced } from "../../pool/reader.ts";
import type { Step } from "./types.ts";

/** What a pool calls the wrapped currency that gas is paid in, by chain. */
const CURRENCIES: readonly (readonly [chainIds: readonly number[], symbols: readonly string[]])[] = [
  [[1, 10, 8_453, 42_161, 11_155_111, 31_337, 1_337], ["WETH"]],
  [[137], ["WPOL", "WMATIC"]],
  [[43_114], ["WAVAX"]],
  [[56], ["WBNB"]],
];

/** A repayment from a flash loan, with the sale of its collateral. */
const REPAYMENT_GAS = 600_000;
/** Exchange fee, slippage and the flash loan's premium, of what is repaid. */
const SELLING_COST = 0.003;

/** What a repayment's gas costs now; null where that is not known. A rollup's fee for posting it is left out. */
export async function readGasUsd(
  priced: readonly Priced[],
  { reader, signal }: PinnedRpc,
): Promise<number | null> {
  const [chainId, weiPerGas] = await Promise.all([
    reader.send("eth_chainId", [], signal),
    reader.send("eth_gasPrice", [], signal),
  ]);
  const [, symbols = []] = CURRENCIES.find(([chainIds]) => chainIds.includes(Number(chainId))) ?? [];
  const price = priced.find(({ symbol = "" }) => symbols.includes(symbol))?.price ?? 0n;

  const gasUsd = ((REPAYMENT_GAS * Number(weiPerGas)) / 1e18) * (Number(price) / 1e8);

  return gasUsd > 0 ? gasUsd : null;
}

/** What a keeper earns from a repayment, before gas. */
export const estimateGainUsd = ({ costUsd, repaidUsd }: Step): number => costUsd - SELLING_COST * repaidUsd;

/**
 * The smallest loan of this make whose largest fee pays for gas and selling; null where the fee does not even pay for selling.
 * @param late the repayment of a loan of `debtUsd` at a health of 1
 */
export function estimateLeastDebtUsd(debtUsd: number, late: Step, gasUsd: number): number | null {
  const gainUsd = estimateGainUsd(late);

  return gainUsd > 0 ? (debtUsd * gasUsd) / gainUsd : null;
}
