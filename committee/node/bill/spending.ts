import { isRefused } from "../../chain/logs.ts";
import { findReceipt } from "../../chain/receipts.ts";
import type { Receipt } from "../../chain/receipts.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Store } from "../../store/sqlite.ts";

const DAY_MS = 86_400_000;
const WEEK_MS = 7 * DAY_MS;

export type Cost = Pick<Receipt, "gasUsed" | "paidWei">;

interface SpendingDeps {
  readonly address: Hex;
  /** Tells the account's transactions from the others in the store. */
  readonly lane: string;
  readonly rpc: Pick<Rpc, "send">;
  readonly store: Pick<Store, "lastSent" | "sentAt">;
  readonly clock: Clock;
}

/** What the node's own transactions have cost an account, by their receipts. A withdrawal by its operator is no cost. */
export class Spending {
  readonly #deps: SpendingDeps;
  readonly #startedAt: number;
  #payments: readonly (Cost & { readonly at: number })[] = [];
  /** The first nonce that is not counted yet; null before the first reading. */
  #nonce: number | null = null;

  constructor(deps: SpendingDeps) {
    this.#deps = deps;
    this.#startedAt = deps.clock.now();
  }

  /** The average of the last week, or since the start. Ratings are paid once a day, so a shorter time counts as a day. */
  async readRoundCost(roundLength: bigint, signal: AbortSignal): Promise<Cost> {
    const now = this.#deps.clock.now();
    await this.#countMined(now, signal);
    this.#payments = this.#payments.filter(({ at }) => at > now - WEEK_MS);

    const spanMs = BigInt(Math.round(Math.min(WEEK_MS, Math.max(DAY_MS, now - this.#startedAt))));
    const average = (key: keyof Cost): bigint =>
      (this.#payments.reduce((sum, payment) => sum + payment[key], 0n) * roundLength * 1_000n) / spanMs;

    return { gasUsed: average("gasUsed"), paidWei: average("paidWei") };
  }

  async #countMined(at: number, signal: AbortSignal): Promise<void> {
    const { address, lane, rpc, store } = this.#deps;
    if (this.#nonce !== null && (store.lastSent(lane)?.nonce ?? -1) < this.#nonce) return;

    const mined = Number(await rpc.send("eth_getTransactionCount", [address, "latest"], signal));

    for (this.#nonce ??= mined; this.#nonce < mined; this.#nonce++) {
      const hashes = store.sentAt(lane, this.#nonce).map(({ hash }) => hash);
      // An endpoint that refuses one receipt must not hold up all later ones.
      const receipt = await findReceipt(hashes, rpc, signal).catch((error: unknown) => {
        if (isRefused(error)) return null;
        throw error;
      });

      if (receipt !== null)
        this.#payments = [...this.#payments, { at, gasUsed: receipt.gasUsed, paidWei: receipt.paidWei }];
    }
  }
}
