// What makes cryptography cheap enough for many rounds a second. Every signature and hash is a true one, as the replay on
// the real contracts shows.
import {
  computeAddress,
  hexlify,
  id,
  Interface,
  keccak256,
  Signature,
  SigningKey,
  toBeHex,
  TypedDataEncoder,
} from "ethers";
import type { BytesLike, FunctionFragment } from "ethers";
import { useKeccak } from "../../committee/lib/abi-words.ts";
import { keccak, keccakOfHex } from "../../committee/lib/fast-crypto.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { toJson } from "../../committee/lib/json.ts";

const ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;
/** The curve's generator has this x, and an even y. */
const GENERATOR_X = "0x79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

/** Forgets the older half when it is full. */
export class Cache<Value> {
  #newer = new Map<string, Value>();
  #older = new Map<string, Value>();

  of(key: string, make: () => Value): Value {
    const known = this.#newer.get(key);
    if (known !== undefined) return known;
    const value = this.#older.get(key) ?? make();
    if (this.#newer.size >= 2_000) [this.#older, this.#newer] = [this.#newer, new Map<string, Value>()];
    this.#newer.set(key, value);
    return value;
  }
}

const recovered = new Cache<string>();
const keyOfSignature = (digest: BytesLike, { r, s, v }: Signature) =>
  `${typeof digest === "string" ? digest : hexlify(digest)} ${r} ${s} ${v}`;

/** Signs with the nonce 1, which needs no point of the curve and gives the key away. Use it for worthless keys only. */
class WorthlessKey extends SigningKey {
  readonly #publicKey = super.publicKey;
  readonly address = lowerHex(computeAddress(this.#publicKey));

  override get publicKey(): string {
    return this.#publicKey;
  }

  override sign(digest: BytesLike): Signature {
    const s = (BigInt(hexlify(digest)) + BigInt(GENERATOR_X) * BigInt(this.privateKey)) % ORDER;
    const isHigh = 2n * s > ORDER;
    const low = toBeHex(isHigh ? ORDER - s : s, 32);
    const signature = Signature.from({ r: GENERATOR_X, s: low, v: isHigh ? 28 : 27 });
    recovered.of(keyOfSignature(digest, signature), () => this.#publicKey);
    return signature;
  }
}

const keys = new Cache<WorthlessKey>();
const keyOf = (name: string) => keys.of(name, () => new WorthlessKey(id(`breakwater simulated ${name}`)));
export const reportKeyOf = (member: number) => keyOf(`member ${member}`);
export const gasKeyOf = (member: number) => keyOf(`gas ${member}`);

/** Replaces a pure method by one that remembers; its answers must never be changed. Returns how to undo that. */
function remember(
  owner: object,
  name: string,
  cache: Cache<unknown>,
  keyOf: (self: never, ...values: never[]) => string,
) {
  const method = Reflect.get(owner, name) as (...values: never[]) => unknown;
  Reflect.set(owner, name, function (this: never, ...values: never[]) {
    return cache.of(keyOf(this, ...values), () => method.apply(this, values));
  });
  return () => Reflect.set(owner, name, method);
}

const abis = new Map<Interface, number>();

function keyOfCall(abi: Interface, called: string | FunctionFragment, given: unknown): string {
  if (!abis.has(abi)) abis.set(abi, abis.size);
  const name = typeof called === "string" ? called : called.format();
  return `${abis.get(abi)!} ${name} ${typeof given === "string" ? given : toJson(given)}`;
}

/** Meanwhile all nodes of this process share what ethers hashes, recovers, encodes and decodes for one of them. */
export async function withSharedEthers(action: () => Promise<void>): Promise<void> {
  const hashes = new Cache<Hex>();
  keccak256.register(keccak);
  useKeccak((hex) => hashes.of(hex, () => keccakOfHex(hex)));
  const undo = [
    remember(SigningKey, "recoverPublicKey", recovered, (_, digest, signature) =>
      keyOfSignature(digest, signature),
    ),
    remember(Signature, "from", new Cache(), (_, parts: object) => JSON.stringify(parts)),
    remember(SigningKey, "computePublicKey", new Cache(), (_, ...values) => values.join()),
    remember(TypedDataEncoder, "hash", new Cache(), (_, domain, __, value) => toJson([domain, value])),
    remember(Interface.prototype, "encodeFunctionData", new Cache(), keyOfCall),
    remember(Interface.prototype, "decodeFunctionResult", new Cache(), keyOfCall),
  ];
  await action();
  for (const restore of undo) restore();
  keccak256.register(keccak256._);
  useKeccak(keccakOfHex);
}
