import { successionsAbi } from "./abi.ts";
import type { Hex } from "./hex.ts";

/** The address of the contract `Successions` on every chain. `deploy` creates it with the first replacement there. */
export const SUCCESSIONS = "0x8841b9653b1f4c7af5C0E4d7FA1db9C3A1EfEA81";

/** The zero address until the contract is replaced, and no answer on a chain on which nothing ever was. */
export const viewSuccessor = (predecessor: Hex, authority = predecessor) =>
  successionsAbi.at(SUCCESSIONS).successorOf(authority, predecessor);
