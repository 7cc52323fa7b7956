import { useRef } from "preact/hooks";
import { useSending } from "../sending.tsx";
import type { Sending, TransactionState } from "../transaction.ts";
import { useWallet } from "../wallets.ts";
import { headOf } from "./transact.ts";
import type { ProtectionView } from "./types.ts";

/** Whose loan the page shows, and what it needs to change the protection. */
export interface Owner {
  readonly owner: string;
  readonly chainId: number;
  /** Of the block at which the loan was read. */
  readonly time: number;
  /** The node has not read the last change yet. */
  readonly isBehind: boolean;
  /** The chain has changed up to this block, which the node may not have read yet. */
  readonly onChanged: (block: number) => void;
}

export type Acting = NonNullable<ReturnType<typeof useOwnerActions>>;

/** Resolves with a sentence where the view itself does not tell of its success. */
type Action = (sending: Sending) => Promise<unknown>;

/** Buttons that only the wallet of the loan's owner gets, and what became of the last click. */
export function useOwnerButton(owner: Owner | null, { closesOnSuccess = false } = {}) {
  const { news, isBusy, isPending, start } = useSending(owner?.chainId ?? 0, "Try again.", closesOnSuccess);
  const { account } = useWallet();

  const isOwner = owner !== null && account?.toLowerCase() === owner.owner;
  const button = (name: string, action: Action, tone = "") =>
    start !== null &&
    isOwner && (
      <button
        type="button"
        class={tone}
        disabled={isBusy || owner.isBehind}
        onClick={() => {
          start((sending) => change(action, sending, owner.onChanged));
        }}
      >
        {name}
      </button>
    );

  return { news, isBusy, isPending, isOwner, button };
}

/** The same for changes of the protection. Null where nothing can be changed. */
export function useOwnerActions(owner: Owner | null, protection: ProtectionView | null) {
  const { news, isBusy, isOwner, button } = useOwnerButton(owner);
  const isStale = useIsStale(
    news?.attempt ?? null,
    isBusy || owner?.isBehind === true ? null : (protection?.sentence ?? null),
  );
  const actions = protection?.actions ?? null;
  if (owner === null || actions === null) return null;

  const place = { ...owner, pool: actions.pool, deleverager: actions.deleverager };

  return { ...actions, place, news: isStale ? null : news, isOwner, button };
}

/**
 * Whether the protection has changed since a click ended, so that the news of that click might contradict it.
 * @param sentence what the view says of the protection; null until the node has read the click's transactions
 */
function useIsStale(news: object | null, sentence: string | null): boolean {
  const noted = useRef({ news, sentence, isStale: false });

  if (noted.current.news !== news) noted.current = { news, sentence, isStale: false };
  noted.current.sentence ??= sentence;
  noted.current.isStale ||= sentence !== null && sentence !== noted.current.sentence;

  return noted.current.isStale;
}

/** Whatever was sent, and however it ended, the page waits for the node to read it. */
async function change(action: Action, sending: Sending, onChanged: Owner["onChanged"]): Promise<string> {
  const states = new Set<TransactionState>();
  const onState: Sending["onState"] = (state, words) => {
    states.add(state);
    sending.onState(state, words);
  };

  try {
    const news = await action({ ...sending, onState });

    return typeof news === "string" ? news : "";
  } finally {
    if (states.has("sent") || states.has("unknown") || states.has("mined"))
      onChanged((await headOf(sending.wallet).catch(() => ({ block: 0 }))).block);
  }
}
