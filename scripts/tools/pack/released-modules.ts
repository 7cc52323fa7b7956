// What programs could import from the package `breakwater` up to release 0.6.0, which had no list of public modules.
// After you move a file that released-modules.tsv names, enter its new place there: the packer then forwards the old path.
import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { read, ROOT } from "./sources.ts";
import type { Write } from "./sources.ts";

const TABLE = "scripts/tools/pack/released-modules.tsv";

export interface ReleasedModule {
  /** In the package. */
  readonly path: string;
  /** The files of the repository that hold its exports today. */
  readonly sources: readonly string[];
  readonly hasMoved: boolean;
  /** The values that it exported. */
  readonly names: readonly string[];
}

const splitWords = (cell: string): readonly string[] => (cell === "" ? [] : cell.split(" "));

/** Throws if a source is missing, because the package would then lack a released path. */
export function readReleasedModules(table = read(TABLE)): readonly ReleasedModule[] {
  const [, ...rows] = table.trimEnd().split("\n");

  return rows.map((row) => {
    const [path = "", moved = "", names = ""] = row.split("\t");
    const hasMoved = moved !== "";
    const sources = hasMoved ? splitWords(moved) : [path.replace(/\.js$/, ".ts")];

    const missing = sources.find((source) => !existsSync(join(ROOT, source)));
    if (missing !== undefined) {
      throw new Error(
        `The released module ${path} needs ${missing}, which is gone: name its new place in ${TABLE}.`,
      );
    }

    return { path, sources, hasMoved, names: splitWords(names) };
  });
}

/** Writes a file at the old path of each module that has moved, with its type declarations. */
export function writeForwarders(modules: readonly ReleasedModule[], write: Write): void {
  for (const { path, sources } of modules.filter(({ hasMoved }) => hasMoved)) {
    if (path.endsWith(".json")) {
      write(path, read(sources[0] ?? path));
      continue;
    }

    const targets = sources.map((source) =>
      posix.relative(posix.dirname(path), source).replace(/\.ts$/, ".js"),
    );
    const lines = targets.map(
      (target) => `export * from "${target.startsWith(".") ? "" : "./"}${target}";\n`,
    );

    write(path, lines.join(""));
    write(path.replace(/\.js$/, ".d.ts"), lines.join(""));
  }
}
