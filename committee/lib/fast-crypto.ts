import { getBytes, hexlify, keccak256, Signature, SigningKey } from "ethers";
import type { BytesLike, SignatureLike } from "ethers";
import { createKeccak } from "hash-wasm";
import { recover } from "tiny-secp256k1";
import { useKeccak } from "./abi-words.ts";
import { fromHex } from "./hex.ts";
import type { Hex } from "./hex.ts";

const hasher = await createKeccak(256);

/** keccak256 in WebAssembly. */
export const keccak = (data: Uint8Array): Uint8Array => hasher.init().update(data).digest("binary");

export const keccakOfHex = (hex: string): Hex => `0x${hasher.init().update(fromHex(hex)).digest("hex")}`;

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
  useKeccak(keccakOfHex);
  SigningKey.recoverPublicKey = recoverPublicKey;
}
