import { Transaction, VoidSigner, getAddress } from "ethers";
import type { Provider, TransactionLike, TransactionRequest } from "ethers";
import { addressOfKey, signTransaction } from "../../committee/lib/keys/keys.ts";
import type { Key } from "../../committee/lib/keys/keys.ts";

/** A key of this process or of a remote signer, as ethers takes it. */
export class KeySigner extends VoidSigner {
  readonly #key: Key;

  constructor(key: Key, provider: Provider) {
    super(getAddress(addressOfKey(key)), provider);
    this.#key = key;
  }

  /** `sendTransaction` has filled in every field. */
  override async signTransaction(request: TransactionRequest): Promise<string> {
    const transaction = Transaction.from(request as TransactionLike);
    transaction.signature = await signTransaction(this.#key, transaction, new AbortController().signal);

    return transaction.serialized;
  }
}
