import { useEffect, useState } from "preact/hooks";
import type { Provider } from "./wallet.ts";

interface Announcement {
  readonly info: { readonly uuid: string; readonly name: string };
  readonly provider: Provider;
}

/** One list and one choice for the whole page. */
const announced = new Map<string, Announcement>();
let chosen = "";
const listeners = new Set<() => void>();

function tell(): void {
  for (const listener of listeners) listener();
}

// Each wallet announces itself (EIP-6963), so that several do not fight over `window.ethereum`.
addEventListener("eip6963:announceProvider", (event) => {
  const { detail } = event as CustomEvent<Announcement>;
  announced.set(detail.info.uuid, detail);
  tell();
});
dispatchEvent(new Event("eip6963:requestProvider"));

function choose(uuid: string): void {
  chosen = uuid;
  tell();
}

/** The wallets of this browser. `window.ethereum` is taken only where none announces itself, as in some wallets' own browsers. */
export function useWallet() {
  const [, setTurn] = useState(0);
  useEffect(() => {
    const listener = () => {
      setTurn((turn) => turn + 1);
    };
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }, []);
  const wallets = [...announced.values()];
  const { ethereum } = globalThis as { readonly ethereum?: Provider };
  return { wallets, chosen, choose, wallet: (announced.get(chosen) ?? wallets[0])?.provider ?? ethereum };
}
