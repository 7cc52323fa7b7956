import { useEffect, useState } from "preact/hooks";
import { headOf } from "./protect.ts";
import { useSending } from "./sending.tsx";
import type { Sending } from "./wallet.ts";
import { useWallet } from "./wallets.ts";

/** What a page that has a node behind it needs to change a protection. */
export interface Changing {
  readonly chainId: number;
  /** The chain has changed up to this block, which the node may not have read yet. */
  readonly onChanged: (block: number) => void;
}

export interface OwnerProps extends Changing {
  readonly owner: string;
  /** The node has not read the last change yet. */
  readonly isBehind: boolean;
}

type Action = (sending: Sending) => Promise<void>;

/** Whether the wallet shows this account without being asked. */
function useIsOwner(owner: string): boolean {
  const { wallet } = useWallet();
  const [isOwner, setOwner] = useState(false);
  useEffect(() => {
    const look = () =>
      void wallet?.request({ method: "eth_accounts" }).then(
        (accounts) => {
          setOwner((accounts as readonly string[])[0]?.toLowerCase() === owner);
        },
        () => undefined,
      );
    look();
    wallet?.on?.("accountsChanged", look);
    return () => wallet?.removeListener?.("accountsChanged", look);
  }, [wallet, owner]);
  return isOwner;
}

/** Buttons that only the wallet of the loan's owner gets, and what became of the last click. */
export function useOwnerActions({ owner, chainId, isBehind, onChanged }: OwnerProps) {
  const { news, isBusy, start } = useSending(chainId);
  const isOwner = useIsOwner(owner);

  const button = (name: string, done: string, action: Action, tone = "") =>
    start !== null &&
    isOwner && (
      <button
        type="button"
        class={tone}
        disabled={isBusy || isBehind}
        onClick={() => {
          start((sending) => change(action, sending, onChanged).then(() => done));
        }}
      >
        {name}
      </button>
    );

  return { news, isOwner, button };
}

/** Whatever was sent, and however it ended, the loan is read again. */
async function change(action: Action, sending: Sending, onChanged: Changing["onChanged"]): Promise<void> {
  const sent = { any: false };
  const onSent = () => {
    sent.any = true;
    sending.onSent();
  };

  try {
    await action({ ...sending, onSent });
  } finally {
    if (sent.any) onChanged((await headOf(sending.wallet).catch(() => ({ block: 0 }))).block);
  }
}
