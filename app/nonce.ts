/** The part of a wallet's connection (EIP-1193) that answers requests. */
export interface Requester {
  request(call: { readonly method: string; readonly params?: readonly unknown[] }): Promise<unknown>;
}

/** A transaction's place among those of its sender. */
interface Slot {
  readonly from: string;
  readonly nonce: number;
}

/** `surely` where the wallet has told the transaction's nonce, `probably` where it is the one that was next. */
export type Spent = "surely" | "probably" | "no";

/** NaN where the wallet does not answer, so that no comparison holds. */
async function countTransactions(
  wallet: Requester,
  from: string,
  tag: "latest" | "pending",
): Promise<number> {
  const count = await wallet
    .request({ method: "eth_getTransactionCount", params: [from, tag] })
    .catch(() => null);

  return Number(count ?? NaN);
}

async function readSlot(wallet: Requester, hash: unknown): Promise<Slot | null> {
  const sent = await wallet.request({ method: "eth_getTransactionByHash", params: [hash] }).catch(() => null);
  const { from, nonce } = (sent ?? {}) as { readonly from?: string; readonly nonce?: string | null };

  return from === undefined || nonce == null ? null : { from, nonce: Number(nonce) };
}

/**
 * Call it before a transaction is sent. What it gives tells whether the chain has used that transaction's nonce, as it has
 * after a cancellation or a replacement. A private mempool shows no waiting transaction, so there the nonce is a guess.
 */
export async function watchNonce(
  wallet: Requester,
  from: string,
): Promise<(hash: unknown) => Promise<Spent>> {
  const guess: Slot = { from, nonce: await countTransactions(wallet, from, "pending") };
  let told: Slot | null = null;

  return async (hash) => {
    told ??= hash === undefined ? null : await readSlot(wallet, hash);

    const slot = told ?? guess;
    const isSpent = (await countTransactions(wallet, slot.from, "latest")) > slot.nonce;
    if (!isSpent) return "no";

    return told === null ? "probably" : "surely";
  };
}
