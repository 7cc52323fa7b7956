// What `npm run test:long` remembers, so that it can go on after an interruption and begin with its slowest files.
import { execFileSync } from "node:child_process";
import { appendFileSync, existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createHash } from "node:crypto";
import { dirname, join } from "node:path";
import type { FileResult } from "./mocha-pool.ts";

const ROOT = join(import.meta.dirname, "../../..");

/** Each state of the repository has a journal of its own, and so has each folder of data: a pass counts only for those. */
export function findJournal(data: string | undefined): string {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const files = execFileSync("git", args, { cwd: ROOT, encoding: "utf8" }).split("\0").slice(0, -1);

  const hash = createHash("sha256").update(data ?? "");
  for (const file of files.sort())
    if (existsSync(join(ROOT, file))) hash.update(`\0${file}\0`).update(readFileSync(join(ROOT, file)));

  return join(ROOT, ".breakwater/long-tests", `${hash.digest("hex").slice(0, 16)}.jsonl`);
}

export function readJournal(path: string): readonly FileResult[] {
  // An interruption can cut the last line short.
  const lines = existsSync(path) ? readFileSync(path, "utf8").split("\n").slice(0, -1) : [];

  return lines.map((line) => JSON.parse(line) as FileResult);
}

const toLine = (result: FileResult): string => `${JSON.stringify(result)}\n`;

export function appendResult(result: FileResult, path: string): void {
  appendFileSync(path, toLine(result));
}

/** Returns the files that are to be run, the slowest first so that no core is left alone with one at the end. */
export function beginRun(files: readonly string[], resumes: boolean, path: string): readonly string[] {
  mkdirSync(dirname(path), { recursive: true });
  const everKnown = globSync(join(dirname(path), "*.jsonl")).flatMap(readJournal);
  const seconds = new Map(everKnown.map((result) => [result.file, result.seconds]));

  const kept = readJournal(path).filter(
    ({ file, failed }) => !files.includes(file) || (resumes && failed === 0),
  );
  writeFileSync(path, kept.map(toLine).join(""));

  const readSeconds = (file: string): number => seconds.get(file) ?? Number.MAX_SAFE_INTEGER;
  return files
    .filter((file) => !kept.some((result) => result.file === file))
    .sort((a, b) => readSeconds(b) - readSeconds(a));
}
