import { id } from "ethers";
import type { AlertState, TripwiresState } from "../../jobs/tripwires/types.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Store } from "../../store/sqlite.ts";
import { makeId } from "./rows.ts";
import type { Row, Tables } from "./rows.ts";
import type { NamedAsset } from "./types.ts";

/** An alert follows all events of its block. */
const LAST_PLACE = 999_999;

interface AlertDeps {
  readonly store: Pick<Store, "openTimeline">;
  readonly log: Logger;
}

/** Stores the alerts that are new. It asks no endpoint, and what it cannot write is tried again at the next call. */
export function recordAlerts({ store, log }: AlertDeps, state: TripwiresState | undefined): void {
  const rows = [
    ...(state?.alerts ?? []).map((alert) =>
      toRow(alert, alert.rule, [alert], `Raised an alert about ${alert.name}.`),
    ),
    ...(state?.outflows ?? []).flatMap(({ pool, alert }) =>
      alert === null
        ? []
        : toRow({ ...alert, pool }, "outflow", alert.reserves, "Raised an alert about a large outflow."),
    ),
  ];
  if (rows.length === 0) return;

  try {
    const tables: Tables = store.openTimeline();
    const news = rows.filter(({ entry }) => tables.find(entry.id) === undefined);

    if (news.length > 0)
      tables.transact(() => {
        tables.add(news);
      });
  } catch (error) {
    log.warn({ event: "store.failed", reason: messageOf(error) }, "An alert is not in the timeline yet.");
  }
}

function toRow(
  { pool, block, time, sentence }: Pick<AlertState, "pool" | "block" | "time" | "sentence">,
  rule: string,
  assets: readonly NamedAsset[],
  action: string,
): Row {
  return {
    entry: {
      id: makeId(block, LAST_PLACE, id([pool, rule, assets[0]?.asset].join())),
      time,
      block,
      txHash: null,
      kind: "tripwire",
      by: "tripwire",
      pool,
      assets: assets.map(({ asset, name }) => ({ asset, name })),
      action,
      reason: sentence,
    },
    blockHash: null,
    values: [],
  };
}
