import type { Clock } from "../lib/clock.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { ChainError } from "./errors.ts";
import { formatGwei } from "./fee-cap.ts";
import type { UsedNonce } from "./nonces.ts";

/** These do not pass by themselves. Any other failure is told only if the next attempt fails too. */
const LASTING: ReadonlySet<ChainError["code"]> = new Set(["OVER_FEE_CAP", "TIP_LIMIT", "NO_GAS_MONEY"]);
/** A transaction that has waited so long is stuck: five of Ethereum's blocks. */
const STUCK_MS = 60_000;
/** A failure that is not repeated is told for so long, because another node may have made the transaction needless. */
const TOLD_MS = 300_000;

interface Trouble {
  readonly sentence: string;
  readonly since: number;
  readonly at: number;
  readonly isSure: boolean;
  /** Of a transaction that waits. */
  readonly nonce?: number;
}

/** What keeps a node's transactions out of blocks, by account and contract. It is the check `sending`. */
export class SendingHealth {
  readonly #clock: Pick<Clock, "now">;
  readonly #troubles = new Map<string, Trouble>();

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  noteRefused(account: Hex, to: Hex | null, error: unknown): void {
    const now = this.#clock.now();
    const isLasting = error instanceof ChainError && LASTING.has(error.code);
    const sentence = isLasting
      ? messageOf(error)
      : `A transaction of ${account} could not be sent: ${messageOf(error)}`;

    const isSure = isLasting || this.#find(account, to) !== undefined;
    this.#troubles.set(toKey(account, to), { sentence, since: now, at: now, isSure });
  }

  noteWaiting(account: Hex, to: Hex | null, { nonce, newest }: UsedNonce): void {
    const now = this.#clock.now();
    const before = this.#find(account, to);
    const since = before?.nonce === nonce ? before.since : now;

    const tip = formatGwei(newest.sent.maxPriorityFeePerGas);
    const ceiling = formatGwei(newest.sent.maxFeePerGas);
    const sentence = `An endpoint took a transaction of ${account}, but no block has, at a tip of ${tip} and a price ceiling of ${ceiling}. If the base fee is below that ceiling, check that the endpoint passes transactions on, or send through another.`;
    this.#troubles.set(toKey(account, to), {
      sentence,
      since,
      at: now,
      isSure: now - since >= STUCK_MS,
      nonce,
    });
  }

  /** A sender has had to leave what waits as it is, so the trouble of each nonce that still waits goes on. */
  noteUnchanged(account: Hex, isWaiting: (nonce: number) => boolean): void {
    const now = this.#clock.now();

    for (const [key, trouble] of this.#troubles) {
      if (!key.startsWith(account) || trouble.nonce === undefined) continue;

      if (this.#isRecent(trouble) && isWaiting(trouble.nonce))
        this.#troubles.set(key, { ...trouble, at: now, isSure: now - trouble.since >= STUCK_MS });
    }
  }

  noteMined(account: Hex, to: Hex | null): void {
    this.#troubles.delete(toKey(account, to));
    for (const [key, { nonce }] of this.#troubles)
      if (nonce !== undefined && key.startsWith(account)) this.#troubles.delete(key);
  }

  /** The causes, each once; false where there is none. */
  describe(): string | false {
    const told = [...this.#troubles.values()].filter((trouble) => trouble.isSure && this.#isRecent(trouble));
    return [...new Set(told.map(({ sentence }) => sentence))].join(" ") || false;
  }

  #find(account: Hex, to: Hex | null): Trouble | undefined {
    const trouble = this.#troubles.get(toKey(account, to));
    return trouble !== undefined && this.#isRecent(trouble) ? trouble : undefined;
  }

  #isRecent({ at }: Trouble): boolean {
    return this.#clock.now() - at < TOLD_MS;
  }
}

const toKey = (account: Hex, to: Hex | null): string => `${account} ${to ?? ""}`;
