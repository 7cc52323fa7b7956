import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

export const ROOT = join(import.meta.dirname, "../../..");

export const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");

/** Throws if nothing matches: after a move, a package would otherwise lack the files without a word. */
export function findFiles(pattern: string): readonly string[] {
  const files = globSync(pattern, { cwd: ROOT });
  if (files.length === 0)
    throw new Error(`No file matches ${pattern}, which a package needs: correct the pattern.`);

  return files;
}

/** Writes one file of a package; its folder is made when absent. */
export type Write = (path: string, content: string | Uint8Array) => void;

/** Empties a package's folder, by its path in the repository. */
export function writeTo(folder: string): Write {
  rmSync(join(ROOT, folder), { recursive: true, force: true });
  return (path, content) => {
    const file = join(ROOT, folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  };
}

/** Packs a folder of the repository and removes it. Returns the path of the tarball, which is in `target`. */
export function makeTarball(folder: string, target: string): string {
  const cwd = join(ROOT, folder);
  const args = ["pack", "--json", "--ignore-scripts", "--pack-destination", target];
  const words = execFileSync("npm", args, { cwd, encoding: "utf8" });
  rmSync(cwd, { recursive: true });

  // A list up to npm 11, an object by the package's name from npm 12 on.
  const [{ filename }] = Object.values(JSON.parse(words) as object) as [{ filename: string }];
  return join(target, filename);
}
