import { StatementSync } from "node:sqlite";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import type { Store } from "../../committee/store/sqlite.ts";

const DEATH = "The process has died.";
const SQLITE_FULL = 13;

/** Whether an error is only the end of a process that was killed. */
export const isDeath = (error: unknown): boolean => String(error).includes(DEATH);

/** Runs each write of the store that is being called. */
let around: (<T>(write: () => T) => T) | null = null;

const all = Reflect.get(StatementSync.prototype, "all") as (...values: unknown[]) => unknown;
Object.assign(StatementSync.prototype, {
  all(this: StatementSync, ...values: unknown[]) {
    const run = () => all.apply(this, values);
    return around === null || this.sourceSQL.startsWith("SELECT") ? run() : around(run);
  },
});

/** The real store on a database in memory, which outlives the processes that open it. */
export class Disk {
  /** The process dies after so many more edges of writes: each SQL statement has one before it and one after. */
  edgesLeft = Infinity;
  /** How many writes have been made, also by a process that died right after one. */
  writes = 0;
  isFull = false;
  readonly #store = openSqliteStore(":memory:");

  /** The store as one process has it. Once that has died, nothing is read or written. */
  open(isAlive: () => boolean, die: () => void): Store {
    const edge = () => {
      if (this.edgesLeft-- === 0) die();
      if (!isAlive()) throw new Error(DEATH);
    };
    const watch = <T>(write: () => T): T => {
      edge();
      if (this.isFull) throw Object.assign(new Error("database or disk is full"), { errcode: SQLITE_FULL });
      const result = write();
      this.writes += 1;
      edge();
      return result;
    };
    const methods = Object.entries(this.#store).map(([name, method]) => [
      name,
      (...values: unknown[]): unknown => {
        if (!isAlive()) throw new Error(DEATH);
        around = watch;
        try {
          return Reflect.apply(method, this.#store, values);
        } finally {
          around = null;
        }
      },
    ]);
    return { ...(Object.fromEntries(methods) as Store), close: () => undefined };
  }

  discard(): void {
    this.#store.close();
  }
}
