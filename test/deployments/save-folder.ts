import { mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** Returns what puts the folder's present files back. The folder itself stays, because a command may be running in it. */
export function saveFolder(folder: string): () => void {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).isFile())
    .map((path) => ({ path, bytes: readFileSync(path), mode: statSync(path).mode }));

  return () => {
    for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });

    for (const { path, bytes, mode } of files) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, bytes, { mode });
    }
  };
}
