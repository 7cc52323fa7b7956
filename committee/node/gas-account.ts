import { formatEther } from "ethers";
import { DEFAULT_FEE_CAP } from "../chain/fee-cap.ts";
import { readFees } from "../chain/fees.ts";
import type { Rpc } from "../chain/rpc.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { Metrics } from "../lib/metrics.ts";
import type { Cost } from "./bill/spending.ts";

/** An account that pays for the node's transactions. */
export type GasAccount = { readonly address: Hex; readonly chainId: number } & (
  { readonly balance: string; readonly roundsLeft: number } | { readonly unread: string }
);

export interface Payer {
  readonly address: Hex;
  readonly chainId: number;
  readonly rpc: Pick<Rpc, "send">;
  /** A transaction is refused unless the account could pay for its whole gas limit. */
  readonly largestGas: bigint;
  /** What it has really paid for a round lately. */
  readonly readRoundCost?: (signal: AbortSignal) => Promise<Cost>;
}

/** Gas of a round's report and of its record on the ledger, as `npm run bench -- report` and `-- ledger` measure them. */
export const gasOfRound = (quorum: number, markets: number): bigint =>
  BigInt(96_500 + 9_000 * quorum + 9_800 * markets);

/** Reads how many rounds an account pays for, and shows that in the metrics. A round costs `roundGas`, or more if it really has. */
export async function readGasAccount(
  { address, chainId, rpc, largestGas, readRoundCost }: Payer,
  roundGas: bigint,
  metrics: Metrics,
  signal: AbortSignal,
): Promise<GasAccount> {
  const labels = { account: address, chain: String(chainId) };
  try {
    const [answer, fees, spent] = await Promise.all([
      rpc.send("eth_getBalance", [address, "latest"], signal),
      readFees(chainId, rpc, signal),
      readRoundCost?.(signal),
    ]);
    const wei = BigInt(answer as string);
    // The offer has room for twice the base fee, which is not paid.
    const price = (fees.maxFeePerGas + fees.maxPriorityFeePerGas) / 2n || 1n;
    // A transaction is fitted to the client's cap, so it needs no more than that however dear gas is.
    const largestWei = largestGas * fees.maxFeePerGas;
    const free = wei - (largestWei < DEFAULT_FEE_CAP ? largestWei : DEFAULT_FEE_CAP);
    const costs = [price * roundGas, price * (spent?.gasUsed ?? 0n), spent?.paidWei ?? 0n];
    const roundWei = costs.reduce((most, cost) => (cost > most ? cost : most), 1n);
    const roundsLeft = Math.max(0, Number(free / roundWei));
    const balance = formatEther(wei);

    metrics.set("breakwater_gas_balance", Number(balance), labels);
    metrics.set("breakwater_gas_rounds_left", roundsLeft, labels);
    return { address, chainId, balance, roundsLeft };
  } catch (error) {
    signal.throwIfAborted();
    metrics.clear("breakwater_gas_balance", labels);
    metrics.clear("breakwater_gas_rounds_left", labels);
    return { address, chainId, unread: messageOf(error) };
  }
}
