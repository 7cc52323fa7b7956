import { BrowserProvider, Network, getAddress } from "ethers";
import type { JsonRpcError, JsonRpcPayload, SigningKey } from "ethers";
import { isCallsFault, isLimit, rejectionOf } from "../../committee/chain/meaning.ts";
import { openEndpoint } from "../../committee/chain/endpoint.ts";
import { ChainError } from "../../committee/chain/errors.ts";
import { createGasWallet } from "../../committee/chain/gas-wallet.ts";
import type { GasWallet } from "../../committee/chain/gas-wallet.ts";
import { listHashes } from "../../committee/chain/nonces.ts";
import type { SentStore, UsedNonce, WalletCall } from "../../committee/chain/nonces.ts";
import { findReceipt } from "../../committee/chain/receipts.ts";
import type { Receipt } from "../../committee/chain/receipts.ts";
import type { Rpc } from "../../committee/chain/rpc.ts";
import { askChainId, openRpc } from "../../committee/commands/open-rpc.ts";
import { systemClock } from "../../committee/lib/clock.ts";
import type { Clock } from "../../committee/lib/clock.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { RemoteKey, addressOfKey } from "../../committee/lib/keys/keys.ts";
import type { Key } from "../../committee/lib/keys/keys.ts";
import { KeyError, loadSigningKey } from "../../committee/lib/keys/keystore.ts";
import type { EventArchive } from "../events/archive.ts";
import type { SearchBudget } from "../events/budget.ts";
import { DeployError } from "./errors.ts";
import type { Sender } from "./plan.ts";

/** The key that `--key` and `--password-file` name. */
export async function readKey(uri: string, passwordFile: string | undefined): Promise<SigningKey> {
  if (uri.startsWith("keystore://") && passwordFile === undefined) {
    throw new DeployError(
      "--key names a keystore: add --password-file with the file that holds its password.",
    );
  }
  try {
    return await loadSigningKey("key", uri, passwordFile);
  } catch (error) {
    if (!(error instanceof KeyError) || error.code !== "PASSWORD_WRONG") throw error;
    throw new DeployError("The keystore of --key does not open with the password in --password-file.", error);
  }
}

/** A person may have to confirm each transaction there. */
const SIGNER_TIMEOUT_MS = 300_000;

/** Rejects unless the signer at this URL holds the key. */
export async function openRemoteKey(address: string, url: string): Promise<Key> {
  const key = new RemoteKey(lowerHex(address), openEndpoint(url, SIGNER_TIMEOUT_MS, { usesProxy: false }));
  await key.assertHeld();

  return key;
}

export interface DeploymentEvents {
  readonly archive: EventArchive;
  readonly budget: SearchBudget;
}

/** A chain behind an endpoint. */
export interface Chain {
  readonly chainId: number;
  readonly rpc: Rpc;
  /** The same for ethers. */
  readonly provider: BrowserProvider;
  /** Of a command that searches them within a budget. */
  readonly events?: DeploymentEvents | undefined;
}

export const TIMEOUT_MS = 60_000;
const FOREVER = new AbortController().signal;

export async function openChain(url: string, timeoutMs = TIMEOUT_MS): Promise<Chain> {
  const chainId = await askChainId(url, timeoutMs, FOREVER);
  const rpc = openRpc({ chainId, rpcUrls: [url] }, timeoutMs);

  return { chainId, rpc, provider: toProvider(rpc, chainId) };
}

/** ethers takes every failed call for a revert, so an outage would read as a function that a contract lacks. */
class ChainProvider extends BrowserProvider {
  override getRpcError(payload: JsonRpcPayload, answer: JsonRpcError): Error {
    const { data } = answer.error as { readonly data?: unknown };

    return data instanceof ChainError ? data : super.getRpcError(payload, answer);
  }
}

export function toProvider(rpc: Pick<Rpc, "send">, chainId: number): BrowserProvider {
  const request = async ({ method, params }: { method: string; params?: unknown[] | object }) => {
    try {
      return await rpc.send(method, (params ?? []) as unknown[], FOREVER);
    } catch (error) {
      if (!(error instanceof ChainError)) throw error;
      if (!isCallsFault(error)) throw Object.assign(new Error(error.message), { data: error });
      if (error.code !== "CALL_REVERTED") throw error;

      // As ethers knows a revert.
      throw Object.assign(new Error("execution reverted"), { code: 3, data: error.data["data"] ?? "0x" });
    }
  };
  const staticNetwork = Network.from(chainId);
  const provider = new ChainProvider({ request }, staticNetwork, { staticNetwork, cacheTimeout: -1 });
  provider.pollingInterval = 250;
  return provider;
}

/** Most that a transaction may use (EIP-7825). */
const GAS_CAP = 2 ** 24;
/** A transaction that waits longer offers too little. */
const PATIENCE_MS = 90_000;
/** Tenfold, at a third more each time. */
const MOST_RAISES = 8;
/** Half an hour. */
const MOST_WAITS = 20;
const NO_STORE: SentStore = { recordSent: () => undefined, lastSent: () => null };
const POLL_MS = [50, 100, 250, 500, 1_000] as const;

/**
 * An account that pays as the chain asks. What waits for too long is sent again for more, with the same nonce; so is what an
 * interrupted run left waiting.
 */
export function createSender(
  key: Key,
  { chainId, rpc }: Pick<Chain, "chainId" | "rpc">,
  explain: (data: string) => string,
  clock: Clock = systemClock,
  onMined: (receipt: Receipt) => void = () => undefined,
): Sender {
  const address = getAddress(addressOfKey(key));
  const ask = (method: string, params: readonly unknown[]) => rpc.send(method, params, FOREVER);

  const estimate = async (title: string, call: object): Promise<number> => {
    try {
      const gas = Number(await ask("eth_estimateGas", [{ from: address, ...call }]));
      const { gasLimit } = (await ask("eth_getBlockByNumber", ["latest", false])) as { gasLimit: string };
      // A chain that estimates more than the cap takes more: Amsterdam pays for new state above it.
      const most = gas > GAS_CAP ? Number(gasLimit) : Math.min(GAS_CAP, Number(gasLimit));
      if (gas <= most) return Math.min(most, Math.ceil(1.25 * gas));
      throw new DeployError(
        `"${title}" needs ${gas} gas, and a block of this chain holds ${Number(gasLimit)}.`,
      );
    } catch (error) {
      if (error instanceof ChainError && isLimit(error, "gas")) {
        throw new DeployError(
          `"${title}" needs more gas than ${address} can pay for, or than this chain allows: ${error.message}. ` +
            "On geth --dev use the options in deployments/README.md.",
          error,
        );
      }
      if (!(error instanceof ChainError) || error.code !== "CALL_REVERTED") throw error;
      const { data, reason } = error.data as { readonly data?: string; readonly reason?: string };
      const why = data === undefined || data === "0x" ? (reason ?? "no reason given") : explain(data);
      throw new DeployError(`"${title}" would fail: ${why}.`, error);
    }
  };

  /** Null where no version of the transaction is mined in time. */
  const waitForReceipt = async (used: UsedNonce, wallet: GasWallet): Promise<Receipt | null> => {
    for (let waits = 0; waits < MOST_WAITS; waits++) {
      const end = clock.now() + PATIENCE_MS;
      for (let tries = 0; clock.now() < end; tries++) {
        const receipt = await findReceipt(listHashes(used), rpc, FOREVER);
        if (receipt !== null) return receipt;
        await clock.sleep(POLL_MS[tries] ?? 1_000, FOREVER);
      }

      if (waits < MOST_RAISES) await wallet.push(used, FOREVER);
    }
    return null;
  };

  const nextNonce = async (): Promise<number> =>
    Number(await ask("eth_getTransactionCount", [address, "latest"]));

  /** An endpoint behind a load balancer may have the receipt, and still answer from the block before. */
  const catchUp = async (nonce: number): Promise<void> => {
    const end = clock.now() + PATIENCE_MS;
    for (let tries = 0; (await nextNonce()) <= nonce && clock.now() < end; tries++)
      await clock.sleep(POLL_MS[tries] ?? 1_000, FOREVER);
  };

  /** geth takes one transaction at a time from an account with a delegation (EIP-7702), and its pool lags behind its blocks. */
  const submit = async (title: string, call: WalletCall) => {
    const end = clock.now() + PATIENCE_MS;

    while (clock.now() < end) {
      const wallet = createGasWallet(key, chainId, rpc, NO_STORE);
      try {
        return { wallet, sent: await wallet.submit(call, undefined, FOREVER) };
      } catch (error) {
        if (!(error instanceof ChainError)) throw error;
        if (error.code === "NO_GAS_MONEY")
          throw new DeployError(`${address} cannot pay for "${title}": send it currency.`, error);
        if (rejectionOf(error) !== "one at a time") throw error;
      }

      await clock.sleep(1_000, FOREVER);
    }

    throw new DeployError(
      `"${title}" was refused, because ${address} has a delegation (EIP-7702) and another transaction waiting: run this again once that is mined, or use another key.`,
    );
  };
  return {
    address,
    send: async ({ title, to, data }) => {
      const call: WalletCall = {
        round: 0n,
        to: to as WalletCall["to"],
        data: data as WalletCall["data"],
        gas: BigInt(await estimate(title, { to, data })),
        hasPostingGas: true,
        priority: "replace",
      };

      const { wallet, sent } = await submit(title, call);
      const used = sent && wallet.find(sent.nonce);
      const receipt = used && (await waitForReceipt(used, wallet));

      if (!used || !receipt)
        throw new DeployError(`"${title}" is not mined: look at ${address}, then run this again.`);
      if (receipt.outcome === "reverted") throw new DeployError(`"${title}" failed in ${receipt.txHash}.`);
      onMined(receipt);
      await catchUp(used.nonce);
    },
  };
}
