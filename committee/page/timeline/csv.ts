import { setImmediate as nextTurn } from "node:timers/promises";
import { formatRow } from "../../lib/csv.ts";
import type { Cell } from "../../lib/csv.ts";
import { redact } from "../../lib/secrets.ts";
import type { TimelineFilter } from "../../store/timeline.ts";
import { listSingleLosses } from "./loss-entries.ts";
import { listEntries } from "./rows.ts";
import type { Tables } from "./rows.ts";
import type { TimelineEntry } from "./types.ts";

const COLUMNS: Readonly<Record<string, (entry: TimelineEntry) => Cell>> = {
  time: ({ time }) => new Date(time * 1_000).toISOString().replace(".000", ""),
  block: ({ block }) => block,
  kind: ({ kind }) => kind,
  by: ({ by }) => by,
  assets: ({ assets }) => assets.map(({ name }) => name).join(" "),
  action: ({ action }) => action,
  reason: ({ reason }) => reason,
  ltv_from_bps: ({ ltv }) => ltv?.fromBps,
  ltv_to_bps: ({ ltv }) => ltv?.toBps,
  transaction: ({ txHash }) => txHash,
  pool: ({ pool }) => pool,
  asset_addresses: ({ assets }) => assets.map(({ asset }) => asset).join(" "),
};

const ROWS_AT_ONCE = 200;

function formatLine(entry: TimelineEntry): string {
  const cells = Object.values(COLUMNS).map((read) => read(entry));

  return `${formatRow(cells, "all")}\r\n`;
}

/** All downloads share it, so that together they write one part in each turn of the event loop. */
let turn: Promise<void> = Promise.resolve();

export async function* writeCsv(tables: Tables, filter: TimelineFilter): AsyncGenerator<string> {
  // The mark tells Excel that the file is UTF-8.
  yield `\uFEFF${Object.keys(COLUMNS).join()}\r\n`;

  let { before } = filter;
  do {
    turn = turn.then(() => nextTurn());
    await turn;

    const entries = listEntries(tables, { ...filter, before }, ROWS_AT_ONCE, listSingleLosses);
    yield redact(entries.map(formatLine).join(""));
    before = entries[ROWS_AT_ONCE - 1]?.id;
  } while (before !== undefined);
}
