import { useEffect, useState } from "preact/hooks";
import { recall, remember } from "./storage.ts";
import { sentenceOf } from "./transaction.ts";
import type { Provider } from "./transaction.ts";

const STORAGE_KEY = "breakwater.wallet";

interface Announcement {
  readonly info: { readonly rdns?: string; readonly name: string };
  readonly provider: Provider;
}

/** One list and one choice for the whole page. */
const announced = new Map<string, Announcement>();
let chosen = recall(STORAGE_KEY) ?? "";
const listeners = new Set<() => void>();
/** What the chosen wallet shows without being asked; null until its owner has connected it. */
let account: string | null = null;
/** Why the wallet has not connected when it was last asked to. */
let refusal: string | null = null;
let followed: Provider | undefined;

/** `window.ethereum` is taken only where no wallet announces itself, as in some wallets' own browsers. */
export function findWallet(): Provider | undefined {
  const [first] = announced.values();
  const { ethereum } = globalThis as { readonly ethereum?: Provider };

  return (announced.get(chosen) ?? first)?.provider ?? ethereum;
}

function tell(): void {
  for (const listener of listeners) listener();
}

async function askForAccount(method: string): Promise<void> {
  const wallet = findWallet();
  const accounts = await wallet?.request({ method }).catch((error: unknown) => {
    if (method === "eth_requestAccounts") refusal = sentenceOf(error).replace(/ ?Nothing was sent\. ?/, "");
    return [];
  });
  if (wallet !== findWallet()) return;

  account = (accounts as readonly string[] | undefined)?.[0] ?? null;
  tell();
}

/** Opens the wallet's window. */
export function connectWallet(): Promise<void> {
  refusal = null;

  return askForAccount("eth_requestAccounts");
}

export function readAccount(): void {
  void askForAccount("eth_accounts");
}

/** Follows the account of the wallet that is chosen now. */
function followWallet(): void {
  const wallet = findWallet();

  if (wallet !== followed) {
    followed?.removeListener?.("accountsChanged", readAccount);
    wallet?.on?.("accountsChanged", readAccount);
    followed = wallet;
    account = null;
    refusal = null;
    readAccount();
  }
  tell();
}

// Each wallet announces itself (EIP-6963), so that several do not fight over `window.ethereum`.
addEventListener("eip6963:announceProvider", (event) => {
  const { detail } = event as CustomEvent<Announcement>;
  // Its uuid changes with every visit.
  announced.set(`${detail.info.rdns ?? ""} ${detail.info.name}`, detail);
  followWallet();
});
dispatchEvent(new Event("eip6963:requestProvider"));
followWallet();

function choose(key: string): void {
  chosen = key;
  remember(STORAGE_KEY, key);
  followWallet();
}

/** The wallets of this browser, the chosen one, and its account. */
export function useWallet() {
  const [, setTurn] = useState(0);
  useEffect(() => {
    const listener = () => {
      setTurn((turn) => turn + 1);
    };
    listeners.add(listener);
    // The account may have come between the first rendering and now.
    listener();
    return () => void listeners.delete(listener);
  }, []);
  const wallets = [...announced].map(([key, { info }]) => [key, info.name] as const);

  return {
    wallets,
    chosen,
    choose,
    wallet: findWallet(),
    account,
    refusal: account === null ? refusal : null,
  };
}
