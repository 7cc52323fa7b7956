// The folder of one run on a fork. It replaces that of the last run, but never that of a run under way.
import { mkdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { messageOf } from "../../committee/lib/errors.ts";
import { DevError } from "../local-chain/errors.ts";

/** The operating system frees the lock when this process ends, however it ends. */
export function claimFolder(folder: string): void {
  mkdirSync(dirname(folder), { recursive: true });
  const lock = new DatabaseSync(`${folder}.lock`);

  try {
    lock.exec("PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE");
  } catch (error) {
    throw new DevError(
      `Another run uses ${folder}/ (${messageOf(error)}): wait for its end, or run this in another folder.`,
      error,
    );
  }

  process.once("exit", () => {
    lock.close();
  });
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
}
