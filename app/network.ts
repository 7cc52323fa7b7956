// The chain that a wallet is on, and how it gets to the page's.
import { currencySymbolOf } from "../committee/lib/currency.ts";
import { findCode } from "./refusal.ts";
import { BallotError } from "./transaction.ts";
import type { Provider, Sending } from "./transaction.ts";

/** The endpoints are the public ones of each chain's makers. A node's own hold keys, and every wallet knows Ethereum. */
const CHAINS: Readonly<Record<number, { readonly name: string; readonly rpcUrl?: string }>> = {
  1: { name: "Ethereum" },
  10: { name: "Optimism", rpcUrl: "https://mainnet.optimism.io" },
  137: { name: "Polygon", rpcUrl: "https://polygon-rpc.com" },
  8453: { name: "Base", rpcUrl: "https://mainnet.base.org" },
  42161: { name: "Arbitrum", rpcUrl: "https://arb1.arbitrum.io/rpc" },
  43114: { name: "Avalanche", rpcUrl: "https://api.avax.network/ext/bc/C/rpc" },
  11155111: { name: "Sepolia" },
};

/** Of EIP-3326. */
const UNKNOWN_CHAIN = 4902;

export const chainName = (chainId: number): string => CHAINS[chainId]?.name ?? `chain ${chainId}`;

export const chainOf = async (wallet: Provider): Promise<number> =>
  Number(await wallet.request({ method: "eth_chainId" }));

/** The wallet is on another chain, and may be asked to change. */
export class WrongChain extends BallotError {}

const OF_ANY_CHAIN = /^(eth_chainId|eth_accounts|eth_requestAccounts|wallet_)/;

/** Its owner can switch a wallet at any time. This one then refuses, so that nothing is read from or sent to another chain. */
export const bindToChain = (wallet: Provider, chainId: number, signal: AbortSignal): Provider => ({
  async request(call) {
    if (!OF_ANY_CHAIN.test(call.method) && (await chainOf(wallet).catch(() => NaN)) !== chainId)
      throw new WrongChain(`Your wallet is no longer on ${chainName(chainId)}.`);
    if (call.method === "eth_sendTransaction") signal.throwIfAborted();

    return wallet.request(call);
  },
});

export async function connect({ wallet, chainId }: Sending, subject = "vote"): Promise<string> {
  const [account] = (await wallet.request({ method: "eth_requestAccounts" })) as readonly string[];
  if (account === undefined) throw new BallotError("Your wallet shows no account. Unlock it and try again.");

  const own = await chainOf(wallet);
  if (own !== chainId)
    throw new WrongChain(`Your wallet is on ${chainName(own)}, this ${subject} on ${chainName(chainId)}.`);

  return account;
}

/** `breakwater dev` names its chain's endpoint on the page's root element. */
const findRpcUrl = (chainId: number): string | undefined =>
  document.documentElement.dataset["rpcUrl"] ?? CHAINS[chainId]?.rpcUrl;

async function addChain(wallet: Provider, chainId: number): Promise<void> {
  const rpcUrl = findRpcUrl(chainId);
  const symbol = currencySymbolOf(chainId);
  if (rpcUrl === undefined || symbol === null)
    throw new BallotError(
      `Your wallet does not know this network. Add it there with the chain id ${chainId}${symbol === null ? "" : `, the currency ${symbol}`} and an endpoint that you trust.`,
    );

  const chain = {
    chainId: `0x${chainId.toString(16)}`,
    chainName: chainName(chainId),
    rpcUrls: [rpcUrl],
    nativeCurrency: { name: symbol, symbol, decimals: 18 },
  };
  await wallet.request({ method: "wallet_addEthereumChain", params: [chain] });
}

/** A wallet that does not know the chain is offered to add it. */
export async function switchChain({ wallet, chainId }: Sending): Promise<void> {
  const change = (): Promise<unknown> =>
    wallet.request({
      method: "wallet_switchEthereumChain",
      params: [{ chainId: `0x${chainId.toString(16)}` }],
    });

  await change().catch(async (error: unknown) => {
    if (findCode(error, [UNKNOWN_CHAIN]) === undefined) throw error;

    await addChain(wallet, chainId);
    await change();
  });

  // Some wallets answer as if they had switched, and stay where they are.
  const own = await chainOf(wallet);
  if (own !== chainId)
    throw new WrongChain(
      `Your wallet is still on ${chainName(own)}. Choose ${chainName(chainId)} in the wallet itself.`,
    );
}
