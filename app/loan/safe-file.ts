// Loaded only when somebody asks for a file, because the checksum needs keccak256.
import { forSafe } from "../../committee/lib/safe-file.ts";
import type { Batch } from "./safe-batch.ts";

export interface Origin {
  readonly owner: string;
  readonly chainId: number;
  /** Unix seconds. */
  readonly time: number;
}

/** A file for Safe's Transaction Builder, which executes all of it in one transaction. */
export function writeSafeFile({ name, steps }: Batch, { owner, chainId, time }: Origin): string {
  const description = steps.map(({ what }) => `${what}.`).join(" ");
  const calls = steps.map(({ transaction }) => transaction);

  return JSON.stringify(
    forSafe(calls, { name, description, safe: owner, chainId, now: time * 1000 }),
    null,
    2,
  );
}
