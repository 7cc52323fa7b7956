// The forked pool and its real loans, as the nodes read them.
import { deploymentSchema } from "../../committee/commands/deployment.ts";
import { readForm } from "../../committee/commands/keys.ts";
import { poolSchema } from "../../committee/config/sections.ts";
import { PROTOCOLS } from "../../committee/pool/protocols.ts";
import type { PoolBook } from "../../committee/pool/reader.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import { findFirstBlock } from "../live-pool/first-block.ts";
import { readListings, requirePool } from "../live-pool/protocol.ts";
import { createTeller } from "../live-pool/search.ts";
import type { Fork } from "./chain.ts";

export type ForkPool = NonNullable<Awaited<ReturnType<typeof openPool>>>;

/** Null if the deployment's record lists no pool, because Breakwater has no reader of it. */
export async function openPool({ reader }: Fork, recordFile: string) {
  const [recorded] = readForm(recordFile, deploymentSchema).pools ?? [];
  if (recorded === undefined) return null;

  const { pool, assets } = poolSchema.parse(recorded);
  const { block, at } = await reader.pin();
  const found = await requirePool(pool, at);
  const firstBlock = Number(await findFirstBlock(found, block, reader));

  const loans = PROTOCOLS[found.protocol].openLoans({
    config: { pool, assets, fromBlock: firstBlock },
    rpc: reader.rpc,
    store: openSqliteStore(":memory:"),
    onProgress: createTeller(),
    search: { listed: [], goesOn: () => true, wayOut: "name an endpoint with all logs in --fork" },
  });

  return {
    entry: { pool, assets },
    found,
    known: await readListings(found, at),
    firstBlock,

    /** At the newest block. Only the first reading searches for borrowers. */
    async readBook(): Promise<PoolBook> {
      const now = await reader.pin();
      return loans.read(now.block, now.at);
    },
  };
}
