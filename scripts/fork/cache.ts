// What earlier runs have read of a source chain. It holds nothing of the endpoint's URL.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { messageOf } from "../../committee/lib/errors.ts";
import { DevError } from "../local-chain/errors.ts";

/** An answer as it is kept. */
export type Row = readonly [scope: string, key: string, json: string];

export type Cache = ReturnType<typeof toCache>;

/** Two runs may share the file, and one of them then waits for the other's write. */
const SETUP = `PRAGMA busy_timeout = 10000; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;
  CREATE TABLE IF NOT EXISTS answers (scope TEXT, key TEXT, json TEXT NOT NULL, PRIMARY KEY (scope, key)) WITHOUT ROWID`;

const INSERT = "INSERT OR REPLACE INTO answers VALUES (?, ?, ?)";

function openFile(folder: string, chainId: number): DatabaseSync {
  const file = join(folder, `${chainId}.sqlite`);

  try {
    mkdirSync(folder, { recursive: true });
    const database = new DatabaseSync(file);
    database.exec(SETUP);
    return database;
  } catch (error) {
    throw new DevError(`The cache ${file} cannot be used (${messageOf(error)}): delete it.`, error);
  }
}

export const openCache = (folder: string, chainId: number) => toCache(openFile(folder, chainId));

/** A cache that holds only these answers, and leaves no file. */
export function openSavedCache(rows: readonly Row[]): Cache {
  const database = new DatabaseSync(":memory:");
  database.exec(SETUP);

  const insert = database.prepare(INSERT);
  for (const row of rows) insert.run(...row);

  return toCache(database);
}

function toCache(database: DatabaseSync) {
  const select = database.prepare("SELECT json FROM answers WHERE scope = ? AND key = ?");
  const insert = database.prepare(INSERT);

  return {
    /** Undefined if nothing is stored. */
    get(scope: string, key: string): unknown {
      const row = select.get(scope, key);

      return row === undefined ? undefined : JSON.parse(String(row["json"]));
    },

    put(scope: string, entries: readonly (readonly [key: string, value: unknown])[]): void {
      database.exec("BEGIN IMMEDIATE");
      for (const [key, value] of entries) insert.run(scope, key, JSON.stringify(value));
      database.exec("COMMIT");
    },

    list: (scope: string): Row[] =>
      database
        .prepare("SELECT key, json FROM answers WHERE scope = ?")
        .all(scope)
        .map((row) => [scope, String(row["key"]), String(row["json"])]),

    clear(scope: string): void {
      database.prepare("DELETE FROM answers WHERE scope = ?").run(scope);
    },
  };
}
