import type { Clock } from "../lib/clock.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { ChainError } from "./errors.ts";
import { formatGwei } from "./fee-cap.ts";
import type { UsedNonce } from "./nonces.ts";

/** These do not pass by themselves. Any other failure is told only if the next attempt fails too. */
const LASTING: ReadonlySet<ChainError["code"]> = new Set(["OVER_FEE_CAP", "TIP_LIMIT", "NO_GAS_MONEY"]);
/** A sender can tell by itself whether these still hold. */
const FORESEEABLE: ReadonlySet<unknown> = new Set(["OVER_FEE_CAP", "NO_GAS_MONEY"]);
/** A transaction that has waited so long is stuck: five of Ethereum's blocks. */
const STUCK_MS = 60_000;
/** A failure that is not repeated is told for so long, because another node may have made the transaction needless. */
const TOLD_MS = 300_000;

interface Trouble {
  readonly sentence: string;
  readonly at: number;
  readonly isSure: boolean;
  /** Of a refusal. */
  readonly code?: ChainError["code"] | undefined;
}

interface Wait extends Trouble {
  readonly since: number;
  /** Null where no endpoint has taken the transaction. */
  readonly nonce: number | null;
}

/** What keeps a node's transactions out of blocks, by account and contract. It is the check `sending`. */
export class SendingHealth {
  readonly #clock: Pick<Clock, "now">;
  readonly #refusals = new Map<string, Trouble>();
  readonly #waits = new Map<string, Wait>();

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  noteRefused(account: Hex, to: Hex | null, error: unknown): void {
    const key = toKey(account, to);
    const code = error instanceof ChainError ? error.code : undefined;
    const isLasting = code !== undefined && LASTING.has(code);
    const sentence = isLasting
      ? messageOf(error)
      : `A transaction of ${account} could not be sent: ${messageOf(error)}`;

    const isSure = isLasting || this.#list(key).length > 0;
    this.#refusals.set(key, { sentence, at: this.#clock.now(), isSure, code });
  }

  noteWaiting(account: Hex, to: Hex | null, { nonce, newest }: UsedNonce): void {
    const tip = formatGwei(newest.sent.maxPriorityFeePerGas);
    const ceiling = formatGwei(newest.sent.maxFeePerGas);
    const sentence = `An endpoint took a transaction of ${account}, but no block has, at a tip of ${tip} and a price ceiling of ${ceiling}. If the base fee is below that ceiling, check that the endpoint passes transactions on, or send through another.`;

    this.#refusals.delete(toKey(account, to));
    this.#noteWait(toKey(account, to), { nonce, sentence });
  }

  /** A transaction is due, and no price that its sender may offer wins its nonce. */
  noteOutbid(account: Hex, to: Hex | null): void {
    const key = toKey(account, to);
    const sentence = `The account ${account} cannot offer enough to send its next transaction. Check whether an earlier one still waits.`;

    this.#noteWait(key, this.#waits.get(key) ?? { nonce: null, sentence });
  }

  /** A sender has had to leave what waits as it is, so the trouble of each nonce that still waits goes on. */
  noteUnchanged(account: Hex, isWaiting: (nonce: number) => boolean): void {
    for (const [key, wait] of this.#waits) {
      if (!key.startsWith(account) || wait.nonce === null) continue;

      if (this.#isRecent(wait) && isWaiting(wait.nonce)) this.#noteWait(key, wait);
    }
  }

  noteMined(account: Hex, to: Hex | null): void {
    this.#refusals.delete(toKey(account, to));
    for (const key of this.#waits.keys()) if (key.startsWith(account)) this.#waits.delete(key);
  }

  /** A trouble that was not sure yet does not count against the account's next transaction. */
  noteNothingToSend(account: Hex): void {
    for (const troubles of [this.#refusals, this.#waits])
      for (const [key, { isSure }] of troubles) if (key.startsWith(account) && !isSure) troubles.delete(key);
  }

  /** Whether the account gets nothing into a block, for another reason than the cap on fees or its gas money. */
  isStuck(account: Hex): boolean {
    return this.#list(account).some(({ isSure, code }) => isSure && !FORESEEABLE.has(code));
  }

  /** The causes, each once; false where there is none. */
  describe(): string | false {
    const told = this.#list().filter(({ isSure }) => isSure);
    return [...new Set(told.map(({ sentence }) => sentence))].join(" ") || false;
  }

  #noteWait(key: string, { nonce, sentence }: Pick<Wait, "nonce" | "sentence">): void {
    const at = this.#clock.now();
    const before = this.#waits.get(key);
    const goesOn = before !== undefined && this.#isRecent(before) && (before.nonce ?? nonce) === nonce;
    const since = goesOn ? before.since : at;

    this.#waits.set(key, { sentence, nonce, since, at, isSure: at - since >= STUCK_MS });
  }

  /** The recent troubles whose keys begin so. */
  #list(prefix = ""): Trouble[] {
    return [...this.#refusals, ...this.#waits]
      .filter(([key, trouble]) => key.startsWith(prefix) && this.#isRecent(trouble))
      .map(([, trouble]) => trouble);
  }

  #isRecent({ at }: Trouble): boolean {
    return this.#clock.now() - at < TOLD_MS;
  }
}

const toKey = (account: Hex, to: Hex | null): string => `${account} ${to ?? "creation"}`;
