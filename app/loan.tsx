import { useEffect, useState } from "preact/hooks";
import type { BorrowerState } from "../committee/page/borrower/types.ts";
import { Borrower } from "./borrower.tsx";
import { ask, wordsOf } from "./feeds.ts";
import type { Shown } from "./feeds.ts";
import { isAddress } from "./format.ts";
import { useAnnouncedBlock } from "./new-block.ts";
import { useWallet } from "./wallets.ts";

const LONGEST_MS = 60_000;
const AGAIN_MS = 2_000;

const readLoans = (address: string, signal: AbortSignal): Promise<BorrowerState> =>
  ask(`/api/loan?address=${address}`, AbortSignal.any([signal, AbortSignal.timeout(LONGEST_MS)]));

/** After a transaction, asks again until the node has read its block: a node keeps an answer for some seconds. */
function useCatchingUp(address: string, onRead: (answer: BorrowerState) => void) {
  const [awaited, setAwaited] = useState<{ readonly address: string; readonly block: number } | null>(null);
  const isBehind = awaited?.address === address;
  useEffect(() => {
    if (!isBehind) return undefined;
    const stop = new AbortController();
    const readOn = async () => {
      const answer = await readLoans(address, stop.signal).catch(() => null);
      if (stop.signal.aborted) return;
      if (answer === null || (answer.block ?? Infinity) < awaited.block)
        timer = setTimeout(() => void readOn(), AGAIN_MS);
      else {
        onRead(answer);
        setAwaited(null);
      }
    };
    let timer = setTimeout(() => void readOn());
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [address, awaited]);
  const onChanged = (block: number) => {
    setAwaited({ address, block });
  };
  return { isBehind, onChanged };
}

/** "Is my loan safe?" The address stands in the link. */
export function Loans({ address, state }: Shown & { readonly address: string }) {
  const [answer, setAnswer] = useState<BorrowerState | string | null>(null);
  const [turn, setTurn] = useState(0);
  useEffect(() => {
    const stop = new AbortController();
    setAnswer(
      address === ""
        ? null
        : isAddress(address)
          ? "Reading..."
          : "That is no address. An address is 0x and 40 hexadecimal digits.",
    );
    if (isAddress(address)) {
      readLoans(address, stop.signal).then(setAnswer, (error: unknown) => {
        if (!stop.signal.aborted) setAnswer(wordsOf(error));
      });
    }
    return () => {
      stop.abort();
    };
  }, [address, turn]);
  const { isBehind, onChanged } = useCatchingUp(address, setAnswer);
  useAnnouncedBlock((block) => {
    if (isAddress(address)) onChanged(block);
  });
  const look = (at: string) => {
    if (at === address) setTurn(turn + 1);
    else location.hash = `#/loan/${encodeURIComponent(at)}`;
  };
  return (
    <>
      <section class="narrow">
        <h1>Is my loan safe?</h1>
        <AddressForm key={address} address={address} look={look} />
        <p role="status">{typeof answer === "string" && answer}</p>
      </section>
      {answer !== null && typeof answer !== "string" && (
        <Borrower
          {...answer}
          state={state}
          isBehind={isBehind}
          changing={{ chainId: state.chainId, onChanged }}
        />
      )}
    </>
  );
}

function AddressForm({ address, look }: { readonly address: string; readonly look: (at: string) => void }) {
  const { wallet } = useWallet();
  const [typed, setTyped] = useState(address);
  const lookAtOwn = async () => {
    const accounts = await wallet?.request({ method: "eth_requestAccounts" }).catch(() => []);
    const [own] = accounts as readonly string[];
    if (own !== undefined) look(own);
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        look(typed.trim());
      }}
    >
      <div class="field">
        <label>
          Borrower's address
          <input
            value={typed}
            placeholder="0x…"
            spellcheck={false}
            onInput={(event) => {
              setTyped(event.currentTarget.value);
            }}
          />
        </label>
        <button type="submit">Look</button>
      </div>
      {wallet !== undefined && (
        <button type="button" class="quiet" onClick={() => void lookAtOwn()}>
          Use my wallet's address
        </button>
      )}
    </form>
  );
}
