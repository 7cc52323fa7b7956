// What `npm run test:long` remembers, so that it can go on after an interruption and begin with its slowest files.
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { FileResult } from "./mocha-pool.ts";

const JOURNAL = join(import.meta.dirname, "../../../.breakwater/long-tests.jsonl");

/** The newest result of each file. */
export function readJournal(path: string): ReadonlyMap<string, FileResult> {
  // An interruption can cut the last line short.
  const lines = existsSync(path) ? readFileSync(path, "utf8").split("\n").slice(0, -1) : [];

  return new Map(lines.map((line) => JSON.parse(line) as FileResult).map((one) => [one.file, one]));
}

const toLine = (result: FileResult): string => `${JSON.stringify(result)}\n`;

export function appendResult(result: FileResult, path: string): void {
  appendFileSync(path, toLine(result));
}

/** Returns the files that are to be run, the slowest first so that no core is left alone with one at the end. */
export function beginRun(files: readonly string[], resumes: boolean, path = JOURNAL) {
  const journal = readJournal(path);
  const passed = resumes ? [...journal.values()].filter(({ failed }) => failed === 0) : [];

  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, passed.map(toLine).join(""));

  const readSeconds = (file: string): number => journal.get(file)?.seconds ?? Number.MAX_SAFE_INTEGER;
  const left = files
    .filter((file) => !passed.some((result) => result.file === file))
    .sort((a, b) => readSeconds(b) - readSeconds(a));

  return { left, path };
}
