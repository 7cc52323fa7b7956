import { renameSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { migrate } from "../../../committee/store/migrations.ts";

/** Replaces a closed store by one of an older version, with all its rows that fit. `change` then writes to it. */
export function takeBack(file: string, version: number, change?: (db: DatabaseSync) => void): void {
  const db = new DatabaseSync(`${file}.older`);
  const listNames = (sql: string): string[] =>
    db
      .prepare(sql)
      .all()
      .map(({ name }) => String(name));

  migrate(db, 0, version);
  db.prepare("ATTACH ? AS newest").run(file);
  for (const table of listNames("SELECT name FROM main.sqlite_schema WHERE type = 'table'")) {
    const columns = listNames(`SELECT name FROM pragma_table_info('${table}', 'main')`).join();
    // A trigger may have written a row already.
    db.exec(`INSERT OR IGNORE INTO main.${table} SELECT ${columns} FROM newest.${table}`);
  }

  change?.(db);
  db.close();
  renameSync(`${file}.older`, file);
}
