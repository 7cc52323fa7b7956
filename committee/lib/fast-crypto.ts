import { getBytes, hexlify, keccak256, Signature, SigningKey } from "ethers";
import type { BytesLike, SignatureLike } from "ethers";
import { createKeccak } from "hash-wasm";
import { recover } from "tiny-secp256k1";

const hasher = await createKeccak(256);

/** keccak256 in WebAssembly. */
export const keccak = (data: Uint8Array): Uint8Array => hasher.init().update(data).digest("binary");

/** As ethers' `SigningKey.recoverPublicKey`, by libsecp256k1 in WebAssembly. Throws for a signature that no key made. */
export function recoverPublicKey(digest: BytesLike, signature: SignatureLike): string {
  const { r, s, yParity } = Signature.from(signature);
  const key = recover(getBytes(digest), getBytes(r + s.slice(2)), yParity);
  if (key === null) throw new RangeError("No key made this signature.");
  return hexlify(key);
}

/** Lets ethers hash and recover signers several times faster, in this whole process. ethers still does the signing. */
export function useFastCrypto(): void {
  keccak256.register(keccak);
  SigningKey.recoverPublicKey = recoverPublicKey;
}
