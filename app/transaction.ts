// The one way in which the page sends a transaction. Only a wallet's refusal says that nothing was sent. After any other
// answer, or none, the chain decides.
//
//   asked ─┬─ refused
//          ├─ sent ────┬─ mined
//          └─ unknown ─┴─ replaced
import { watchNonce } from "./nonce.ts";
import type { Requester, Spent } from "./nonce.ts";
import { findCode, isRefusal } from "./refusal.ts";

/** A wallet's connection to its chain (EIP-1193). */
export interface Provider extends Requester {
  on?(event: string, listener: () => void): void;
  removeListener?(event: string, listener: () => void): void;
}

export interface Transaction {
  readonly to: string;
  readonly value: string;
  readonly data: string;
}

export type TransactionState = "asked" | "refused" | "sent" | "unknown" | "mined" | "replaced";

export interface Sending {
  readonly chainId: number;
  readonly wallet: Provider;
  /** With `sent` comes the hash, and with `unknown` a sentence on why. */
  readonly onState: (state: TransactionState, words?: string) => void;
  /** Whether the form has left the screen. A transaction that is open is still followed, but no other begins. */
  readonly isClosed?: () => boolean;
  /** Ends the waiting. */
  readonly signal?: AbortSignal;
}

/** What the contract shows of a transaction's purpose. */
export type Progress = "done" | "too late" | "open" | "unread";

type End = "done" | "too late" | "reverted";

/** Why a transaction was not sent or did nothing, in a sentence for its sender. */
export class BallotError extends Error {}

/** Another transaction of the account was mined in its place, and did not do its job. */
export class Replaced extends BallotError {}

const REPLACED = "The transaction was cancelled or replaced in your wallet.";
const PERHAPS_REPLACED =
  "Another transaction of your account was mined, so this one may have been cancelled or replaced.";

const OUT_OF_SIGHT =
  "It cannot see the chain now, because your wallet is on another one or does not answer. Switch it back.";

/** Codes with which a wallet turns a request down before it signs anything. No endpoint has them. */
const TURNED_DOWN: Readonly<Record<number, string>> = {
  4100: "Your wallet does not let this page use the account. Connect it there, then try again.",
  4200: "Your wallet cannot do this.",
  4902: "Your wallet does not know this network. Add it there, then try again.",
};

/** A wallet means that another request is open. But geth means a timeout, after which it may have taken the transaction. */
const BUSY = -32002;

export const RECEIPT_MS = 1_500;
const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

const describeError = (error: unknown): string =>
  findCode(error, [BUSY]) === undefined
    ? `Your wallet says: ${(error as { readonly message?: string } | null)?.message ?? "nothing"}`
    : "Another request may be open in your wallet. Answer it there.";

function explainRefusal(error: unknown): string | undefined {
  if (error instanceof BallotError) return `${error.message} Nothing was sent.`;
  if (isRefusal(error)) return "You cancelled. Nothing was sent.";

  const code = findCode(error, Object.keys(TURNED_DOWN).map(Number));

  return code === undefined ? undefined : `${TURNED_DOWN[code] ?? ""} Nothing was sent.`;
}

/** A failure in a sentence. `send` keeps every error to itself after which something may have been sent. */
export function sentenceOf(error: unknown): string {
  if (error instanceof BallotError) return error.message;

  return explainRefusal(error) ?? `Nothing was sent. ${describeError(error)}`;
}

/** A request to send, and what the wallet has answered so far. */
class WalletRequest {
  state: "asked" | "refused" | "sent" | "unknown" = "asked";
  hash: string | undefined;
  words = "";
  readonly answered: Promise<void>;

  constructor(wallet: Provider, transaction: Transaction) {
    this.answered = Promise.resolve()
      .then(() => wallet.request({ method: "eth_sendTransaction", params: [transaction] }))
      .then(
        (hash) => {
          this.hash = typeof hash === "string" ? hash : undefined;
          this.state = this.hash === undefined ? "unknown" : "sent";
          this.words = this.hash ?? "Your wallet has named no transaction.";
        },
        (error: unknown) => {
          const refusal = explainRefusal(error);
          this.state = refusal === undefined ? "unknown" : "refused";
          this.words = refusal ?? describeError(error);
        },
      );
  }
}

interface Receipt {
  readonly status?: string | null;
  readonly transactionHash?: unknown;
}

/** Null unless the wallet is on the transaction's chain before and after the reading. Its owner can switch at any time. */
async function onChain<Answer>(
  { wallet, chainId }: Pick<Sending, "wallet" | "chainId">,
  read: () => Promise<Answer>,
): Promise<Answer | null> {
  const isThere = async (): Promise<boolean> =>
    Number(await wallet.request({ method: "eth_chainId" }).catch(() => NaN)) === chainId;
  if (!(await isThere())) return null;

  const answer = await read();

  return (await isThere()) ? answer : null;
}

/** For a transaction whose purpose the page no longer knows. Null until its receipt is there. */
export async function readEnd(hash: string, place: Pick<Sending, "wallet" | "chainId">): Promise<End | null> {
  const outcome = await onChain(place, () =>
    readOutcome({ state: "sent", hash }, place.wallet, "no", () => Promise.resolve("unread")),
  );

  return outcome === "done" || outcome === "reverted" ? outcome : null;
}

/** What one look at the chain suggests. A replacement is named by how sure it is. */
async function readOutcome(
  { state, hash }: Pick<WalletRequest, "state" | "hash">,
  wallet: Provider,
  byNonce: Spent,
  look: () => Promise<Progress>,
): Promise<End | Spent> {
  // While the wallet's window is open, only a transaction of the account can have done the job.
  if (state === "asked" && byNonce === "no") return "no";

  const receipt =
    hash === undefined
      ? null
      : await wallet.request({ method: "eth_getTransactionReceipt", params: [hash] }).catch(() => undefined);
  const { status, transactionHash = hash } = (receipt ?? {}) as Receipt;
  const isMined = status != null && Number(status) === 1;
  if (isMined && transactionHash === hash) return "done";

  const progress = await look().catch(() => "unread" as const);
  if (progress === "done") return "done";
  if (status != null && !isMined) return "reverted";
  if (state === "asked") return "no";
  if (progress === "too late") return "too late";
  if (progress === "unread" || receipt === undefined) return "no";

  // Some wallets answer with the receipt of the replacement.
  return isMined ? "surely" : byNonce;
}

/**
 * Sends a transaction and waits for its end. One that is sped up, or sent by a Safe, is mined under another hash than the
 * wallet gave, so the contract is asked too. Rejects with `Replaced` where its nonce is spent and its job is not done.
 */
export async function send(
  transaction: Transaction & { readonly from: string },
  { wallet, chainId, onState, isClosed, signal }: Sending,
  look: () => Promise<Progress>,
): Promise<End> {
  const readSpent = await watchNonce(wallet, transaction.from);
  signal?.throwIfAborted();
  if (isClosed?.() === true) throw new BallotError("The form was closed, so it was not sent.");

  onState("asked");
  const request = new WalletRequest(wallet, transaction);
  let told: TransactionState = "asked";
  let before: End | Spent | null = "no";
  let isDoubted = false;
  let isOutOfSight = false;

  for (;;) {
    await (told === "asked" ? Promise.race([request.answered, pause(RECEIPT_MS)]) : pause(RECEIPT_MS));
    signal?.throwIfAborted();

    const { state, hash, words } = request;
    if (state !== told) onState((told = state), words);
    if (state === "refused") throw new BallotError(words);

    // The nonce comes first: what has spent it shows in the answers that follow.
    const outcome = await onChain({ wallet, chainId }, async () =>
      readOutcome({ state, hash }, wallet, await readSpent(hash), look),
    );
    if (state !== "asked" && (outcome === null) !== isOutOfSight) {
      isOutOfSight = !isOutOfSight;
      isDoubted = false;
      onState(isOutOfSight ? "unknown" : state, isOutOfSight ? OUT_OF_SIGHT : words);
    }

    // All else must be seen twice, since the transaction may have been mined between two questions.
    if (outcome === "done" || outcome === "reverted") {
      onState("mined");
      return outcome;
    }
    if (outcome === "too late" && before === outcome) return outcome;
    if (outcome === "surely" && before === outcome) {
      onState("replaced");
      throw new Replaced(REPLACED);
    }

    // Only proof ends the waiting. A guessed nonce may be that of an earlier transaction in a private mempool.
    if (outcome === "probably" && before === outcome && !isDoubted) {
      isDoubted = true;
      onState("unknown", PERHAPS_REPLACED);
    }
    before = outcome;
  }
}
