import { existsSync, mkdirSync, statfsSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { DemoError } from "./errors.ts";

/** What a run writes at most: seven stores, logs, a picture. */
const NEEDED_MB = 200;

/** Makes a new folder for one run; throws DemoError where the disk has no room. */
export function makeRunFolder(root: string, name: string): string {
  makeFolders(root);
  const folder = claimFolder(join(root, name));
  const { bavail, bsize } = statfsSync(folder);
  const freeMb = Math.round((bavail * bsize) / 1e6);
  if (freeMb >= NEEDED_MB) return folder;
  const sentence = `There is too little room for a run under ${root}: ${freeMb} MB are free and ${NEEDED_MB} MB are needed`;
  throw new DemoError("environment", `${sentence}; free some space or give another --out folder.`);
}

/** Two runs may start in the same second: the later one gets a number after the name. */
function claimFolder(name: string): string {
  for (let count = 1; ; count++) {
    const folder = count === 1 ? name : `${name}-${count}`;
    if (makeIfAbsent(folder)) return folder;
  }
}

/** False where the folder exists already. */
function makeIfAbsent(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/** Parents first: Node's own recursive mkdir never returns where a file system refuses with ENOENT, as /proc does. */
function makeFolders(folder: string): void {
  if (existsSync(folder)) return;
  makeFolders(dirname(folder));
  makeIfAbsent(folder);
}

/** Writes a file, and the folders that it lacks. */
export function writeFile(file: string, content: string | Uint8Array, mode = 0o644): void {
  makeFolders(dirname(file));
  writeFileSync(file, content, { mode });
}
