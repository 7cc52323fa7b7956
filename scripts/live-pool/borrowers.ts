import { NOBODY } from "../../committee/chain/logs.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { readPieces } from "../market-data/file.ts";
import { AssessError } from "./errors.ts";
import { count } from "../report/words.ts";

/** An address as explorers write it, as Postgres does, without a prefix, or padded as in a log's topic. A hash is none. */
const ADDRESS = /(?:0x|\\x|(?<![\da-z]))(?:0{24})?([\da-f]{40})(?![\da-z])/gi;
/** Aave's subgraph names a position by its user, asset and provider in one word. */
const POSITION = /0x([\da-f]{40})(?=0x)/gi;
/** Reading so many takes about 10,000 requests. */
const MOST_ADDRESSES = 1_000_000;

/**
 * Every address in these files, whatever their form: CSV, JSON or a plain list. No column has to be understood, since an
 * address that owes nothing does no harm, and the pool's total debt shows whether one is missing.
 */
export function readBorrowers(files: readonly string[]): Hex[] {
  const all = new Set<Hex>();
  for (const file of files) {
    let isEmpty = true;
    for (const piece of readPieces(file, false)) {
      for (const pattern of [ADDRESS, POSITION])
        for (const [, digits] of piece.matchAll(pattern)) {
          all.add(lowerHex(`0x${digits}`));
          isEmpty = false;
        }
      if (all.size > MOST_ADDRESSES)
        throw new AssessError(
          `${file} brings the list to over ${count(MOST_ADDRESSES)} addresses: export only those who have borrowed from this pool.`,
        );
    }
    if (isEmpty)
      throw new AssessError(
        `${file} holds no address: --borrowers takes CSV, JSON or plain text with whole addresses of 40 hex digits.`,
      );
  }
  all.delete(NOBODY);
  return [...all];
}
