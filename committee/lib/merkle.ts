import { ZeroHash } from "ethers";
import { abiEncode, keccakOf } from "./abi-words.ts";
import type { Hex } from "./hex.ts";

/**
 * A leaf as OpenZeppelin's StandardMerkleTree makes it, hashed twice so that no inner node passes for a leaf:
 * `keccak256(keccak256(abi.encode(types, values)))`.
 */
export function merkleLeaf(types: readonly string[], values: readonly unknown[]): Hex {
  return keccakOf(keccakOf(abiEncode(types, values)));
}

function hashPair(a: Hex, b: Hex): Hex {
  const [left, right] = a < b ? [a, b] : [b, a];
  return keccakOf(left + right.slice(2));
}

function levelAbove(level: readonly Hex[]): readonly Hex[] {
  const above: Hex[] = [];
  for (let i = 0; i < level.length; i += 2) {
    const left = level[i] as Hex;
    const right = level[i + 1];
    above.push(right === undefined ? left : hashPair(left, right));
  }
  return above;
}

/** Root over leaves in the given order, pairs sorted before hashing (OpenZeppelin MerkleProof); zero for no leaves. */
export function merkleRoot(leaves: readonly Hex[]): Hex {
  let level = leaves;
  while (level.length > 1) level = levelAbove(level);
  return level[0] ?? (ZeroHash as Hex);
}
