import { useEffect, useState } from "preact/hooks";
import type { Offer } from "../committee/page/borrower/types.ts";
import { headOf, protect, revoke } from "./protect.ts";
import type { Place } from "./protect.ts";
import { Status, WalletChoice, useSending } from "./sending.tsx";
import type { Sending } from "./wallet.ts";
import { useWallet } from "./wallets.ts";

/** What a page that has a node behind it needs to change a protection. */
export interface Changing {
  readonly chainId: number;
  /** The chain has changed up to this block, which the node may not have read yet. */
  readonly onChanged: (block: number) => void;
}

interface ButtonsProps extends Place, Changing {
  /** Null where none is made. */
  readonly offer: Offer | null;
  readonly hasTerms: boolean;
  /** The node has not read the last change yet. */
  readonly isBehind: boolean;
}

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

export function ProtectButtons({ offer, hasTerms, isBehind, chainId, onChanged, ...place }: ButtonsProps) {
  const { news, isBusy, start } = useSending(chainId);
  const isOwner = useIsOwner(place.owner);
  if (start === null || !isOwner)
    return offer === null && !hasTerms ? null : (
      <p class="soft">
        Only the loan's owner can change this. Open the page in the browser of its wallet, and choose "Use my
        wallet's address".
      </p>
    );
  const button = (name: string, done: string, action: (sending: Sending) => Promise<void>, tone = "") => {
    const act = async (sending: Sending) => {
      const sent = { any: false };
      const onSent = () => {
        sent.any = true;
        sending.onSent();
      };
      try {
        await action({ ...sending, onSent });
        return done;
      } finally {
        if (sent.any) onChanged((await headOf(sending.wallet).catch(() => ({ block: 0 }))).block);
      }
    };
    return (
      <button
        type="button"
        class={tone}
        disabled={isBusy || isBehind}
        onClick={() => {
          start(act);
        }}
      >
        {name}
      </button>
    );
  };
  return (
    <>
      <WalletChoice />
      <div class="buttons">
        {offer !== null &&
          button(hasTerms ? "Set these new terms" : "Protect this loan", "The terms are set.", (sending) =>
            protect(place, offer, sending),
          )}
        {hasTerms &&
          button(
            "End the protection",
            "The protection has ended.",
            (sending) => revoke(place, sending),
            "quiet",
          )}
      </div>
      <Status news={news} />
    </>
  );
}
