import { id } from "ethers";
import type { Rpc } from "../../committee/chain/rpc.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { silentLogger } from "../../committee/lib/logger.ts";
import { summarizeLoans } from "../../committee/page/dashboard/loans.ts";
import { listEntries, makeId } from "../../committee/page/timeline/rows.ts";
import type { Row, Tables } from "../../committee/page/timeline/rows.ts";
import { openPoolReading } from "../../committee/pool/pools.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import { aConfig } from "../fixtures/committee/aConfig.ts";
import { POOL, aLendingPool, assetOf } from "./lending-pool.ts";
import { stopwatch } from "./pool.ts";

const LOANS = 20_000;
const MARKETS = 30;
/** Five a day for each market. */
const ACTIONS = 5 * 365 * MARKETS;
const NEVER = new AbortController().signal;

function anAction(block: number): Row {
  const txHash = id(String(block)) as Hex;
  const assets = [{ asset: assetOf(block % MARKETS), name: "TOKEN" }];
  const words = {
    action: "Lowered the loan limit (LTV) of TOKEN from 80.0 % to 79.7 %.",
    reason: "Its fall risk was 9.0 %.",
  };

  return {
    entry: {
      ...words,
      id: makeId(block, 0, txHash),
      time: 576 * block,
      block,
      txHash,
      kind: "ltv",
      by: "steward",
      pool: POOL,
      assets,
    },
    blockHash: txHash,
    values: [],
  };
}

/** What the tab Markets costs a node in CPU time: a minute's update of a large pool's loans, and pages of a year's timeline. */
export async function measureDashboard(): Promise<object> {
  const pool = aLendingPool(LOANS);
  const store = openSqliteStore(":memory:");
  const config = aConfig({ pools: [{ pool: POOL, assets: {} }] });
  const read = openPoolReading(config.pools[0]!, { config, rpc: pool.rpc as Rpc, store, log: silentLogger });

  const tables: Tables = store.openTimeline();
  tables.add(Array.from({ length: ACTIONS }, (_, block) => anAction(block)));
  await read(pool.mine(1, []), NEVER);

  const lap = stopwatch(pool.served);
  const { book, depthsUsd } = await read(pool.mine(0.85, [0, 10, 20]), NEVER);
  const reading = lap();

  const figures = await summarizeLoans(book!, config.pools[0]!, depthsUsd);
  const loans = {
    count: figures.count,
    reading,
    fallsMs: lap().ms,
    answerBytes: JSON.stringify(figures).length,
  };

  listEntries(tables, {}, 20);
  const newestMs = lap().ms;
  listEntries(tables, { asset: assetOf(0) }, 2_000);
  const timeline = { actions: ACTIONS, newestMs, yearOfOneAssetMs: lap().ms };

  store.close();
  return { loans, timeline };
}
