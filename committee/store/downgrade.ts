import { statSync } from "node:fs";
import { StoreError, openDatabase, toStoreError } from "./database.ts";

/** Earlier releases refuse a proposal's snapshot that names its rules. They score open proposals anew. */
const TO_0_8 = ["proposal_scores", "proposal_snapshots"]
  .map((table) => `DELETE FROM ${table} WHERE snapshot ->> 'rulesVersion' IS NOT NULL;`)
  .join(" ");

/** What takes today's store back to each release. A new migration adds its reverse to every row. */
const WAYS_BACK = {
  "0.8.0": TO_0_8,
  "0.7.0": TO_0_8,
  "0.6.0": `${TO_0_8} ALTER TABLE sent DROP COLUMN order_call; PRAGMA user_version = 10;`,
};

/** Changes the store in place, so that the release opens it. The record of what was signed stays whole. Throws StoreError. */
export function downgradeStore(file: string, release: keyof typeof WAYS_BACK): void {
  // A new, empty store would let the node sign its rounds again.
  if (!statSync(file, { throwIfNoEntry: false })?.size)
    throw new StoreError(
      "STORE_UNREADABLE",
      `There is no store ${file}: name the file of "store" in node.json.`,
    );

  try {
    const db = openDatabase(file);
    try {
      db.exec(`BEGIN IMMEDIATE; ${WAYS_BACK[release]} COMMIT;`);
    } finally {
      db.close();
    }
  } catch (error) {
    throw toStoreError(file, error);
  }
}
