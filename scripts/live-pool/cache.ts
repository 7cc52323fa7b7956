import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { messageOf } from "../../committee/lib/errors.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { pastBlock } from "../../committee/chain/rounds.ts";
import { settledBefore } from "../../committee/chain/log-cursor.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import type { Store } from "../../committee/store/sqlite.ts";
import type { Chain } from "../command-line/chain.ts";
import { AssessError } from "./errors.ts";

/** What the stored borrowers rest on: the newest block that the reader takes for settled. */
const anchorSchema = z.object({ number: z.int().min(0), hash: z.string() });

type Anchor = z.infer<typeof anchorSchema>;

export interface Cache {
  readonly store: Store;
  /** The block of the last reading; undefined if nothing is stored. */
  readonly upTo: number | undefined;
  /** To be called before anything of this block is stored. */
  readonly anchor: (head: Block) => Promise<void>;
  /** Lets the next run begin anew. */
  readonly drop: () => void;
}

/**
 * The borrowers of a pool that earlier runs have found. They are dropped if the chain no longer has the block that they rest
 * on, as when a local chain was started anew with the same id and addresses.
 * Nothing of the endpoint is stored.
 */
export async function openCache(folder: string, pool: Hex, { chainId, rpc, signal }: Chain): Promise<Cache> {
  // A fork of an earlier block must not cost the later readings their search.
  const usual = join(folder, `${chainId}-${pool}`);
  const { number: head } = await rpc.head(signal);
  const path = (readAnchor(`${usual}.json`)?.number ?? 0) > head ? `${usual}-earlier` : usual;

  const known = readAnchor(`${path}.json`);
  const holds = known !== undefined && (await rpc.block(BigInt(known.number), signal))?.hash === known.hash;
  const anchor = async ({ number }: Block): Promise<void> => {
    const settled = await pastBlock(rpc, settledBefore(number), signal);
    const next: Anchor = { number: Number(settled.number), hash: settled.hash };
    writeFileSync(`${path}.json`, JSON.stringify(next));
  };
  try {
    mkdirSync(folder, { recursive: true });
    if (!holds)
      for (const end of [".json", ".sqlite", ".sqlite-wal"]) rmSync(`${path}${end}`, { force: true });
    return {
      store: openSqliteStore(`${path}.sqlite`),
      upTo: holds ? known.number : undefined,
      anchor,
      drop: () => {
        rmSync(`${path}.json`, { force: true });
      },
    };
  } catch (error) {
    const isTaken = (error as { readonly code?: unknown }).code === "STORE_LOCKED";
    const why = isTaken
      ? "another command is reading this pool"
      : messageOf(error).replace(/[:.]\s[^:]*$|\.$/, "");
    throw new AssessError(
      `The cache in ${folder} cannot be used (${why}): name another folder with --cache.`,
      error,
    );
  }
}

/** Undefined if there is none that can be read. */
function readAnchor(file: string): Anchor | undefined {
  try {
    return anchorSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  } catch {
    return undefined;
  }
}
