import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { begin, dismiss, isOpen, leave, useAttempt } from "./attempt.ts";
import type { Action, Attempt, Origin } from "./attempt.ts";
import { chainName, switchChain } from "./network.ts";
import type { Transaction } from "./transaction.ts";
import { useWallet } from "./wallets.ts";

interface News {
  readonly attempt: Attempt;
  readonly onSwitch: () => void;
}

/** Lets a part of the page send through the chosen wallet. `news` tells what became of its last click. */
export function useSending(chainId: number, then = "Try again.", closesOnSuccess = false) {
  const { wallet } = useWallet();
  const attempt = useAttempt();
  const [origin] = useState<Origin>({ isShown: true, closesOnSuccess });
  useEffect(
    () => () => {
      leave(origin);
    },
    [],
  );

  /** Null without a wallet. */
  const start =
    wallet === undefined ? null : (action: Action) => void begin(origin, { wallet, chainId }, action);
  const onSwitch = (): void => {
    start?.(async (sending) => {
      await switchChain(sending);

      return `Your wallet is on ${chainName(chainId)}. ${then}`;
    });
  };
  const news: News | null = attempt?.origin === origin ? { attempt, onSwitch } : null;

  return { news, isBusy: isOpen(attempt), isPending: news !== null && isOpen(attempt), start };
}

/** What has stalled is told by `AttemptNotice`, which no part of the page can hide. */
export const Status = ({
  news,
  otherwise = "",
}: {
  readonly news: News | null;
  readonly otherwise?: string;
}) => (
  <p role="status">
    {news?.attempt.phase === "stalled" ? "" : (news?.attempt.text ?? otherwise)}
    {news?.attempt.isOnWrongChain === true && (
      <>
        {" "}
        <button type="button" onClick={news.onSwitch}>
          Switch
        </button>
      </>
    )}
  </p>
);

/** Tells of an attempt that has stalled, or whose form is no longer on the screen, on whichever tab is. */
export function AttemptNotice() {
  const attempt = useAttempt();
  const isStalled = attempt?.phase === "stalled";
  if (attempt === null || attempt.text === "" || (attempt.origin?.isShown === true && !isStalled))
    return null;

  return (
    <p class={`attempt ${isStalled ? "trouble" : "panel"}`} role={isStalled ? "alert" : "status"}>
      {attempt.text}{" "}
      {isStalled && "Nothing else is sent until your wallet or the chain shows what became of it. "}
      {attempt.phase !== "running" && (
        <button type="button" onClick={dismiss}>
          {isStalled ? "I have checked my wallet" : "OK"}
        </button>
      )}
    </p>
  );
}

interface CopyProps {
  readonly transaction: Transaction;
  readonly chainId: number;
  readonly id?: string;
  readonly children?: ComponentChildren;
}

/** A transaction for a Safe, or for a wallet on another device. */
export function Copy({ transaction: { to, data, value }, chainId, id, children }: CopyProps) {
  const wei = BigInt(value);
  return (
    <details id={id}>
      <summary>Copy the transaction, for a Safe or another device</summary>
      {children}
      <Field name="To" value={to} />
      <Field name="Data" value={data} />
      <p class="soft">
        Send it on {chainName(chainId)},{" "}
        {wei === 0n ? "without any value" : `with a value of ${String(wei)} wei`}.
      </p>
    </details>
  );
}

/** A page that did not come over HTTPS may not write to the clipboard: there the text is selected. */
export function Field({ name, value }: { readonly name: string; readonly value: string }) {
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    setCopied(false);
  }, [value]);
  return (
    <div class="field">
      <label>
        {name}
        <input
          readOnly
          value={value}
          onFocus={(event) => {
            event.currentTarget.select();
          }}
        />
      </label>
      {isSecureContext && (
        <button
          type="button"
          onClick={() => {
            void navigator.clipboard.writeText(value).then(() => {
              setCopied(true);
            });
          }}
        >
          {isCopied ? "Copied" : `Copy ${name.toLowerCase()}`}
        </button>
      )}
    </div>
  );
}
