import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { WrongChain, chainName, chainOf, sentenceOf, switchChain } from "./wallet.ts";
import type { Provider, Sending, Transaction } from "./wallet.ts";
import { readAccount, useWallet } from "./wallets.ts";

/** After so long a wallet's window waits unseen, or a device is not plugged in. */
const SILENT_MS = 8_000;
/** After so long a transaction may be waiting for people, or may have been dropped. */
const SLOW_MS = 60_000;

/** What became of the last click, and what can be done about it. */
interface News {
  readonly text: string;
  readonly onSwitch?: () => void;
}

/** One transaction at a time through the chosen wallet. An action resolves with the sentence that tells of its success. */
export function useSending(chainId: number, then = "Try again.") {
  const { wallet } = useWallet();
  const [news, setNews] = useState<News | null>(null);
  const [isBusy, setBusy] = useState(false);
  /** It outlasts `isBusy`, which ends when a wallet or the chain is slow. */
  const [isPending, setPending] = useState(false);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);

  const attempt = async (provider: Provider, action: (sending: Sending) => Promise<string>) => {
    running.current?.abort();
    const { signal } = (running.current = new AbortController());
    const say = (latest: News, isWaiting = false) => {
      if (signal.aborted) return;
      setNews(latest);
      setBusy(isWaiting);
    };
    setPending(true);
    say({ text: "Confirm in your wallet." }, true);
    let timer = setTimeout(say, SILENT_MS, { text: "Your wallet has not answered. Look for its window." });
    const onSent = () => {
      clearTimeout(timer);
      say({ text: "Sent. Waiting for the chain." }, true);
      timer = setTimeout(say, SLOW_MS, { text: "Not on the chain yet. A Safe waits for its other signers." });
    };
    const change = async () => {
      await switchChain(provider, chainId);

      // Some wallets answer as if they had switched, and stay where they are.
      const own = await chainOf(provider);
      if (own !== chainId)
        throw new WrongChain(
          `Your wallet is still on ${chainName(own)}. Choose ${chainName(chainId)} in the wallet itself.`,
        );

      return `Your wallet is on ${chainName(chainId)}. ${then}`;
    };
    try {
      say({ text: await action({ wallet: provider, chainId, onSent, signal }) });
    } catch (error) {
      const onSwitch = () => void attempt(provider, change);
      say({ text: sentenceOf(error), ...(error instanceof WrongChain ? { onSwitch } : {}) });
    } finally {
      clearTimeout(timer);
      if (!signal.aborted) setPending(false);
      // The action may have connected the wallet.
      readAccount();
    }
  };
  /** Null without a wallet. */
  const start =
    wallet === undefined
      ? null
      : (action: (sending: Sending) => Promise<string>) => void attempt(wallet, action);
  return { news, isBusy, isPending, start };
}

export const Status = ({
  news,
  otherwise = "",
}: {
  readonly news: News | null;
  readonly otherwise?: string;
}) => (
  <p role="status">
    {news?.text ?? otherwise}
    {news?.onSwitch !== undefined && (
      <>
        {" "}
        <button type="button" onClick={news.onSwitch}>
          Switch
        </button>
      </>
    )}
  </p>
);

export function WalletChoice() {
  const { wallets, chosen, choose } = useWallet();
  if (wallets.length < 2) return null;
  return (
    <label>
      With{" "}
      <select
        onChange={(event) => {
          choose(event.currentTarget.value);
        }}
      >
        {wallets.map(({ info: { uuid, name } }) => (
          <option key={uuid} value={uuid} selected={uuid === chosen}>
            {name}
          </option>
        ))}
      </select>
    </label>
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
