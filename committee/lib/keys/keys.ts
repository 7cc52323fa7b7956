import { computeAddress, recoverAddress, Signature, toQuantity, Transaction, TypedDataEncoder } from "ethers";
import type { SigningKey, TypedDataDomain, TypedDataField } from "ethers";
import { BreakwaterError, messageOf } from "../errors.ts";
import type { Failure } from "../../chain/meaning.ts";
import { lowerHex } from "../hex.ts";
import type { Hex } from "../hex.ts";
import { hostOf } from "../secrets.ts";

/** A remote signer gave no signature, or a wrong one. */
export class SignerError extends BreakwaterError<"SIGNER_FAILED"> {}

/** A key in this process, or one that a remote signer holds. */
export type Key = SigningKey | RemoteKey;

/** What a key in this process gives at once, a remote one gives later. */
export type Answer<K extends Key, T> = K extends RemoteKey ? Promise<T> : T;

/** A message of EIP-712 with its digest. */
export interface TypedData {
  readonly domain: TypedDataDomain;
  readonly types: Record<string, TypedDataField[]>;
  readonly value: object;
  readonly digest: Hex;
}

export const addressOfKey = (key: Key): Hex =>
  key instanceof RemoteKey ? key.address : lowerHex(computeAddress(key));

/** Signs a message, and makes the result of its signature in the short form of EIP-2098. */
export function signTyped<K extends Key, T>(
  key: K,
  data: TypedData,
  resultOf: (signature: { readonly r: Hex; readonly vs: Hex }) => T,
  signal?: AbortSignal,
): Answer<K, T> {
  const finish = ({ r, yParityAndS }: Signature): T => resultOf({ r: r as Hex, vs: yParityAndS as Hex });
  const result =
    key instanceof RemoteKey ? key.signTyped(data, signal).then(finish) : finish(key.sign(data.digest));
  return result as Answer<K, T>;
}

export const signTransaction = async (
  key: Key,
  transaction: Transaction,
  signal: AbortSignal,
): Promise<Signature> =>
  key instanceof RemoteKey ? key.signTransaction(transaction, signal) : key.sign(transaction.unsignedHash);

/** Where JSON-RPC is answered. */
interface Signer {
  readonly url: string;
  send(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown>;
}

const NEVER = new AbortController().signal;

/** A key behind Web3Signer's JSON-RPC. No signature is used before it has been checked against what was asked. */
export class RemoteKey {
  readonly address: Hex;
  readonly #signer: Signer;
  readonly #failures = new Map<"listing" | "signing", string>();

  constructor(address: Hex, signer: Signer) {
    this.address = address;
    this.#signer = signer;
  }

  /** Why the signer failed when it was last asked for its accounts, or for a signature; null if it did not. */
  get failure(): string | null {
    return this.#failures.get("listing") ?? this.#failures.get("signing") ?? null;
  }

  assertHeld(signal = NEVER): Promise<void> {
    return this.#attempt("listing", signal, async () => {
      const accounts = await this.#signer.send("eth_accounts", [], signal);
      if (Array.isArray(accounts) && accounts.some((one) => String(one).toLowerCase() === this.address))
        return;
      throw new Error("It does not list this account.");
    });
  }

  signTyped({ domain, types, value, digest }: TypedData, signal = NEVER): Promise<Signature> {
    // Web3Signer takes the message as a text, and reads the chain's id as a decimal number.
    const payload = TypedDataEncoder.getPayload(domain, types, value) as object;
    const params = [
      this.address,
      JSON.stringify({ ...payload, domain: { ...domain, chainId: Number(domain.chainId) } }),
    ];
    return this.#attempt("signing", signal, async () => {
      const answer = await this.#signer.send("eth_signTypedData", params, signal).catch((error: unknown) => {
        if (!lacksMethod(error)) throw error;
        return this.#signer.send("eth_signTypedData_v4", params, signal);
      });
      return this.#checked(digest, () => Signature.from(answer as string));
    });
  }

  signTransaction(transaction: Transaction, signal: AbortSignal): Promise<Signature> {
    const {
      to,
      data,
      nonce,
      chainId,
      gasLimit: gas,
      value,
      maxFeePerGas,
      maxPriorityFeePerGas,
    } = transaction;
    const numbers = Object.entries({ nonce, chainId, gas, value, maxFeePerGas, maxPriorityFeePerGas });
    const quantities = Object.fromEntries(numbers.map(([name, number]) => [name, toQuantity(number ?? 0)]));
    return this.#attempt("signing", signal, async () => {
      const asked = { from: this.address, to, data, ...quantities };
      const answer = await this.#signer.send("eth_signTransaction", [asked], signal);
      // geth wraps the signed transaction.
      const rawOf = () => (typeof answer === "string" ? answer : (answer as { readonly raw: string }).raw);
      return this.#checked(transaction.unsignedHash, () => Transaction.from(rawOf()).signature);
    });
  }

  #checked(digest: string, read: () => Signature | null): Signature {
    try {
      const signature = read();
      if (signature?.isValid() && lowerHex(recoverAddress(digest, signature)) === this.address)
        return signature;
    } catch {
      // What cannot be read is as wrong as a signature of something else.
    }
    throw new Error("Its answer is not this account's signature of what was asked, on this chain.");
  }

  async #attempt<T>(kind: "listing" | "signing", signal: AbortSignal, request: () => Promise<T>): Promise<T> {
    try {
      const result = await request();
      this.#failures.delete("listing");
      this.#failures.delete(kind);
      return result;
    } catch (error) {
      signal.throwIfAborted();
      const why = messageOf(error).replace(/\.?$/, ".");
      const failure = `The remote signer ${hostOf(this.#signer.url)} does not sign for ${this.address}: ${why} Check the signer, and its URL in "keys.signer" or --signer.`;
      // A signer that was only out of reach is well again as soon as it answers.
      const isAway = error instanceof BreakwaterError && error.code !== "RPC_REFUSED";
      this.#failures.set(isAway ? "listing" : kind, failure);
      throw new SignerError("SIGNER_FAILED", failure, {}, error);
    }
  }
}

const lacksMethod = (error: unknown): boolean =>
  error instanceof BreakwaterError && (error.data["meaning"] as Failure | undefined)?.is === "unsupported";
