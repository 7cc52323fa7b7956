import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { inRoot } from "./common.mjs";

/** Files below the folder by their paths in the repository, so that a copied or renamed checkout has the same hash. */
export function listFilesBelow(folder, ending) {
  return readdirSync(inRoot(folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory())
      return [".venv", "node_modules"].includes(entry.name) ? [] : listFilesBelow(path, ending);

    return entry.name.endsWith(ending) ? [path] : [];
  });
}

export function hashFiles(files) {
  const hash = createHash("sha256");
  for (const file of files.toSorted()) hash.update(`${file}\0`).update(readFileSync(inRoot(file)));

  return hash.digest("hex");
}
