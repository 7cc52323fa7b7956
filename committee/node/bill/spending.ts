import { findReceipt } from "../../chain/receipts.ts";
import type { Receipt } from "../../chain/receipts.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Clock } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Store } from "../../store/sqlite.ts";

const DAY_MS = 86_400_000;
const WEEK_MS = 7 * DAY_MS;

type Paid = Pick<Receipt, "gasUsed" | "paidWei">;

export interface Cost extends Paid {
  /** Why the newest payments could not be read. The figures are then those of the last good reading. */
  readonly unmeasured?: string;
}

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
  #payments: readonly (Paid & { readonly at: number })[] = [];
  /** The first nonce that is not counted yet; null before the first reading. */
  #nonce: number | null = null;
  #last: Paid = { gasUsed: 0n, paidWei: 0n };

  constructor(deps: SpendingDeps) {
    this.#deps = deps;
    this.#startedAt = deps.clock.now();
  }

  /** The average of the last week, or since the start. Ratings are paid once a day, so a shorter time counts as a day. */
  async readRoundCost(roundLength: bigint, signal: AbortSignal): Promise<Cost> {
    const now = this.#deps.clock.now();
    try {
      await this.#countMined(now, signal);
    } catch (error) {
      return { ...this.#last, unmeasured: messageOf(error) };
    }

    this.#payments = this.#payments.filter(({ at }) => at > now - WEEK_MS);

    const spanMs = BigInt(Math.round(Math.min(WEEK_MS, Math.max(DAY_MS, now - this.#startedAt))));
    const average = (key: keyof Paid): bigint =>
      (this.#payments.reduce((sum, payment) => sum + payment[key], 0n) * roundLength * 1_000n) / spanMs;

    this.#last = { gasUsed: average("gasUsed"), paidWei: average("paidWei") };
    return this.#last;
  }

  async #countMined(at: number, signal: AbortSignal): Promise<void> {
    const { address, lane, rpc, store } = this.#deps;
    if (this.#nonce !== null && (store.lastSent(lane)?.nonce ?? -1) < this.#nonce) return;

    const mined = Number(await rpc.send("eth_getTransactionCount", [address, "latest"], signal));

    for (this.#nonce ??= mined; this.#nonce < mined; this.#nonce++) {
      const hashes = store.sentAt(lane, this.#nonce).map(({ hash }) => hash);
      const receipt = await findReceipt(hashes, rpc, signal);

      if (receipt !== null)
        this.#payments = [...this.#payments, { at, gasUsed: receipt.gasUsed, paidWei: receipt.paidWei }];
    }
  }
}
