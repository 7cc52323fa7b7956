import { formatEther, Transaction } from "ethers";
import { withDeadline } from "../lib/clock.ts";
import type { Clock, Pulse } from "../lib/clock.ts";
import { keccakOf } from "../lib/abi-words.ts";
import type { Hex } from "../lib/hex.ts";
import { addressOfKey, signTransaction } from "../lib/keys.ts";
import type { Key } from "../lib/keys.ts";
import type { Block } from "../market/chain-reader.ts";
import type { SentTransaction, Store } from "../store/sqlite.ts";
import { ChainError } from "./errors.ts";
import { above, higher, outbid, postingGas, readFees, refusalOf } from "./fees.ts";
import type { Fees, Refusal } from "./fees.ts";
import { quantity } from "./rpc.ts";
import type { Rpc } from "./rpc.ts";

/** What was sent and may still be waiting. */
export type SentRecord = SentTransaction;

export type GasWallet = ReturnType<typeof createGasWallet>;

interface Call {
  readonly round: bigint;
  readonly to: Hex;
  readonly data: Hex;
  readonly gas: bigint;
}

/** Pays for reports with a key of its own. `lane` tells its account on its chain from the others in the store. */
export function createGasWallet(
  key: Key,
  chainId: number,
  rpc: Rpc,
  store: Pick<Store, "recordSent" | "lastSent">,
  lane = "home",
) {
  const address = addressOfKey(key);
  let largestGas = 0n;
  /** The newest order, and the markets of those that it waits behind. */
  let orders: { readonly hash: string; readonly markets: readonly Hex[] } | undefined;
  const nextNonce = async (signal: AbortSignal) =>
    Number(await rpc.send("eth_getTransactionCount", [address, "latest"], signal));

  /** The newest of before, if it waits at this nonce: one that was refused or lost sets no price for the next. */
  const waitingAt = async (nonce: number, signal: AbortSignal): Promise<SentRecord | null> => {
    const before = store.lastSent(lane);
    if (before === null || before.nonce < nonce) return null;
    return (await rpc.send("eth_getTransactionByHash", [before.hash], signal)) === null ? null : before;
  };

  /** Signs for one price after another until one is taken; only the first where nothing may be displaced. */
  const submit = async (
    { round, to, data, gas }: Call,
    nonce: number,
    waiting: SentRecord | null,
    mayDisplace: boolean,
    signal: AbortSignal,
  ): Promise<SentRecord> => {
    const gasLimit = gas + (await postingGas(chainId, to, data, rpc, signal));
    if (gasLimit > largestGas) largestGas = gasLimit;
    const market = await readFees(chainId, rpc, signal);
    const first = waiting === null ? market : higher(market, above(waiting));
    let sent: SentRecord = { round, nonce, hash: "0x", ...first };
    let refused: unknown;
    const offer = async (fees: Fees): Promise<Refusal | null> => {
      const transaction = Transaction.from({ type: 2, chainId, nonce, to, data, gasLimit, ...fees });
      transaction.signature = await signTransaction(key, transaction, signal);
      const { serialized } = transaction;
      sent = { round, nonce, hash: keccakOf(serialized), ...fees };
      store.recordSent(sent, lane);
      try {
        await rpc.send("eth_sendRawTransaction", [serialized], signal);
      } catch (error) {
        refused = error;
        const refusal = refusalOf(error);
        if (refusal === null) throw error;
        return refusal === "known" ? null : refusal;
      }
      return null;
    };
    let refusal = await offer(first);
    if (refusal === "too low" && mayDisplace) refusal = await outbid(first, offer);
    if (refusal === null) return sent;
    // It waits still, and the next price follows from it.
    if (waiting !== null) store.recordSent(waiting, lane);
    throw refusal === "no money" ? moneyError(address, gasLimit * sent.maxFeePerGas, refused) : refused;
  };

  /** One at a time: two that read the same nonce would replace each other unawares. */
  let last: Promise<unknown> = Promise.resolve();
  const inTurn = <T>(action: () => Promise<T>): Promise<T> => {
    const turn = last.then(action, action);
    last = turn.catch(() => undefined);
    return turn;
  };

  return {
    address,
    /** The highest gas limit that it has wanted to pay for. */
    largestGas: (): bigint => largestGas,
    /**
     * Simulates on the pending state. Resolves with gas that is enough: `gas`, or more where the chain's rules ask for more.
     * Rejects with CALL_REVERTED.
     */
    async simulate(to: Hex, data: Hex, gas: bigint, signal: AbortSignal): Promise<bigint> {
      const call = { from: address, to, data };
      const limit = gas + (await postingGas(chainId, to, data, rpc, signal));
      try {
        await rpc.callPending({ ...call, gas: quantity(limit) }, signal);
        return gas;
      } catch (error) {
        if (!mayLackGas(error)) throw error;
        return (5n * BigInt((await rpc.send("eth_estimateGas", [call, "pending"], signal)) as string)) / 4n;
      }
    },
    /** Signs, records and sends; one that is still waiting is replaced at a higher fee, never stacked upon. */
    send: (round: bigint, to: Hex, data: Hex, gas: bigint, signal: AbortSignal) =>
      inTurn(async () => {
        const nonce = await nextNonce(signal);
        const waiting = await waitingAt(nonce, signal).catch(() => null);
        return submit({ round, to, data, gas }, nonce, waiting, true, signal);
      }),
    /** The same for an order. It follows waiting orders of other markets; a market's second order replaces the first of them. */
    sendOrder: (marketId: Hex, to: Hex, data: Hex, gas: bigint, signal: AbortSignal) =>
      inTurn(async () => {
        const nonce = await nextNonce(signal);
        const waiting = await waitingAt(nonce, signal).catch(() => null);
        const ahead = waiting !== null && waiting.hash === orders?.hash ? orders.markets : [];
        const follows = waiting !== null && ahead.length > 0 && !ahead.includes(marketId);
        const call = { round: 0n, to, data, gas };
        const sent = await submit(
          call,
          follows ? waiting.nonce + 1 : nonce,
          follows ? null : waiting,
          true,
          signal,
        );
        orders = { hash: sent.hash, markets: [...(follows ? ahead : []), marketId] };
        return sent;
      }),
    /**
     * The same for what may wait: null, and nothing is sent, while a transaction of before does. Whatever this sends, a
     * report replaces.
     */
    sendWhenIdle: (round: bigint, to: Hex, data: Hex, gas: bigint, signal: AbortSignal) =>
      inTurn(async () => {
        const nonce = await nextNonce(signal);
        if ((await waitingAt(nonce, signal)) !== null) return null;
        return submit({ round, to, data, gas }, nonce, null, false, signal);
      }),
  };
}

/** Gas that runs out is said in words, or is a revert without a reason. */
export const mayLackGas = (error: unknown): boolean =>
  error instanceof ChainError &&
  (error.code === "CALL_REVERTED"
    ? (error.data["data"] ?? "0x") === "0x"
    : /out of gas|intrinsic gas/i.test(error.message));

/** Whether a transaction succeeded; null while it is not mined, or the endpoint is still indexing. */
export async function readOutcome(
  hash: string,
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
): Promise<boolean | null> {
  const receipt = (await rpc.send("eth_getTransactionReceipt", [hash], signal).catch((error: unknown) => {
    if (error instanceof ChainError && /indexing/i.test(error.message)) return null;
    throw error;
  })) as { readonly status?: string } | null;
  return receipt && receipt.status === "0x1";
}

function moneyError(address: Hex, most: bigint, cause: unknown): ChainError {
  return new ChainError(
    "NO_GAS_MONEY",
    `The gas account ${address} cannot pay for a transaction, which may cost ${formatEther(most)}: send it some of the chain's currency.`,
    { address },
    cause,
  );
}

export interface ReceiptDeps {
  readonly rpc: Pick<Rpc, "send">;
  readonly clock: Clock;
  readonly heads: Pulse<Block>;
  readonly pollMs: number;
  readonly stageMs: number;
}

/** A block comes within some seconds, however short the stages are. */
const LEAST_WAIT_MS = 2_000;

/** Waits one stage for a transaction's receipt: whether it succeeded, or null when it was not mined by then. */
export async function waitForReceipt(
  hash: Hex,
  { rpc, clock, heads, pollMs, stageMs }: ReceiptDeps,
  signal: AbortSignal,
): Promise<boolean | null> {
  const deadline = clock.now() + Math.max(stageMs, LEAST_WAIT_MS);
  do {
    const went = await readOutcome(hash, rpc, signal);
    if (went !== null) return went;
    await withDeadline(clock, pollMs, signal, (until) => heads.next(until));
    signal.throwIfAborted();
  } while (clock.now() < deadline);
  return null;
}
