// Forks that copied the protocol reader from the manual of release 0.6.0 import this path.
export * from "../chain/chain-reader.ts";
