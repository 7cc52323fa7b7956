// What the page is sending. There is one attempt at a time, on all tabs, and it outlasts the form that began it.
import { useEffect, useState } from "preact/hooks";
import { WrongChain, bindToChain } from "./network.ts";
import { recall, remember } from "./storage.ts";
import { BallotError, RECEIPT_MS, readEnd, sentenceOf } from "./transaction.ts";
import type { Sending, TransactionState } from "./transaction.ts";
import { findWallet, readAccount } from "./wallets.ts";

/** Set while a transaction may still be mined, so that a reload or another window knows of it: its window, its chain's id, and its hash once that is known. */
const STORAGE_KEY = "breakwater.transaction";
const WINDOW_ID = Math.random().toFixed(12);
/** After so long a wallet's window waits unseen, or a device is not plugged in. */
const SILENT_MS = 8_000;
/** After so long a transaction may be waiting for people, or may have been dropped. */
const SLOW_MS = 60_000;

/** Resolves with the sentence that tells of its success. */
export type Action = (sending: Sending) => Promise<string>;

/** The place on the page at which an attempt has begun. */
export interface Origin {
  isShown: boolean;
  readonly closesOnSuccess: boolean;
}

export interface Attempt {
  /** Null for one of another window, or from before a reload. */
  readonly origin: Origin | null;
  readonly text: string;
  /** Nothing else is sent while an attempt is `running` or `stalled`. Only its owner can end a stalled one early. */
  readonly phase: "running" | "stalled" | "over";
  readonly isOnWrongChain?: boolean;
  /** It stays on the page when its form closes. */
  readonly isLasting?: boolean;
}

const FOREIGN: Attempt = {
  origin: null,
  phase: "stalled",
  text: "A transaction was begun before this page was loaded, or in another window. It may still go through.",
};

const MINED =
  "Your last transaction is mined. Look at what it has changed before you send another: an approval alone pays nothing.";
const REVERTED = "The chain has refused your last transaction. The network fee is spent.";

const listeners = new Set<() => void>();
let attempt: Attempt | null = recall(STORAGE_KEY) === null ? null : FOREIGN;
let running: AbortController | null = null;

function publish(next: Attempt | null): void {
  attempt = next && { ...next };
  for (const listener of listeners) listener();
}

const isOpenElsewhere = (): boolean => recall(STORAGE_KEY)?.startsWith(WINDOW_ID) === false;

/** Ends this window's attempt. Another window's stays on record, and is shown. */
function release(): void {
  running = null;
  if (isOpenElsewhere()) publish(FOREIGN);
  else remember(STORAGE_KEY, null);
}

addEventListener("storage", ({ key, newValue }) => {
  if (key === STORAGE_KEY && running === null) publish(newValue === null ? null : FOREIGN);
});

/** Watches the chain for a transaction from before this page was loaded. */
async function resume(): Promise<void> {
  const stored = recall(STORAGE_KEY);
  const [, chainId, hash] = stored?.split(" ") ?? [];
  if (hash === undefined || running !== null) return;

  const wallet = findWallet();
  const end = wallet && (await readEnd(hash, { wallet, chainId: Number(chainId) }));
  if (recall(STORAGE_KEY) !== stored) return;

  if (end == null) setTimeout(() => void resume(), RECEIPT_MS);
  else {
    remember(STORAGE_KEY, null);
    publish({ origin: null, phase: "over", text: end === "done" ? MINED : REVERTED });
  }
}

void resume();

export const isOpen = (one: Attempt | null): boolean => one !== null && one.phase !== "over";

/** Stops following the attempt, on its owner's word. */
export function dismiss(): void {
  if (running === null && isOpen(attempt)) remember(STORAGE_KEY, null);
  publish(null);

  running?.abort();
  release();
}

/** Does nothing while another attempt is open. */
export async function begin(
  origin: Origin,
  place: Pick<Sending, "wallet" | "chainId">,
  action: Action,
): Promise<void> {
  if (isOpen(attempt)) return;

  const { signal } = (running = new AbortController());
  let timer: ReturnType<typeof setTimeout> | undefined;

  const say = (text: string, phase: Attempt["phase"], more: Partial<Attempt> = {}): void => {
    clearTimeout(timer);
    if (!signal.aborted) publish({ origin, text, phase, ...more });
  };
  const wait = (text: string, ms: number, later: string): void => {
    say(text, "running");
    timer = setTimeout(say, ms, later, "stalled");
  };
  const awaitWallet = (): void => {
    wait("Confirm in your wallet.", SILENT_MS, "Your wallet has not answered. Look for its window.");
  };
  const onState = (state: TransactionState, words = ""): void => {
    if (signal.aborted) return;

    // Another window may have begun while this one waited for its wallet.
    if (state === "asked" && isOpenElsewhere()) throw new BallotError(FOREIGN.text);
    if ((state === "asked" || state === "sent") && !isOpenElsewhere())
      remember(STORAGE_KEY, `${WINDOW_ID} ${place.chainId} ${words}`.trim());

    if (state === "asked") awaitWallet();
    if (state === "sent")
      wait(
        "Sent. Waiting for the chain.",
        SLOW_MS,
        "The page has not found it on the chain yet. A Safe waits for its other signers.",
      );
    if (state === "unknown")
      say(`It is not known whether this will go through, and the page keeps watching. ${words}`, "stalled");
  };

  awaitWallet();
  try {
    say(
      await action({
        ...place,
        wallet: bindToChain(place.wallet, place.chainId, signal),
        onState,
        signal,
        isClosed: () => !origin.isShown,
      }),
      "over",
      {
        isLasting: origin.closesOnSuccess,
      },
    );
  } catch (error) {
    say(sentenceOf(error), "over", { isOnWrongChain: error instanceof WrongChain });
  }

  if (!signal.aborted) release();
  // The action may have connected the wallet.
  readAccount();
}

export function useAttempt(): Attempt | null {
  const [shown, setShown] = useState(attempt);

  useEffect(() => {
    const update = (): void => {
      setShown(attempt);
    };

    update();
    listeners.add(update);
    return () => void listeners.delete(update);
  }, []);

  return shown;
}

/** The origin has left the screen. What it has told goes with it, unless that is lasting. */
export function leave(origin: Origin): void {
  origin.isShown = false;
  if (attempt?.origin === origin) publish(isOpen(attempt) || attempt.isLasting === true ? attempt : null);
}
