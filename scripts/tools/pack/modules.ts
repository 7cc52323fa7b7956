// What programs may import from the package `breakwater`.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { read, ROOT } from "./sources.ts";
import type { Write } from "./sources.ts";

/** deployments/README.md describes these. A module that is added here is promised to users from the next release on. */
export const PUBLIC_MODULES = [
  "scripts/deploy/aave-market.ts",
  "scripts/deploy/bounds.ts",
  "scripts/deploy/breakwater.ts",
  "scripts/deploy/demo-assets.ts",
  "scripts/deploy/governance.ts",
  "scripts/deploy/mirror.ts",
  "scripts/deploy/network-parameters.ts",
  "scripts/deploy/parameters.ts",
  "scripts/deploy/score-fee-hook.ts",
];

/**
 * The released modules and data files; up to release 0.6.0, programs could import all of them. `npm run generate` writes
 * the table, but keeps its second column: after you move a source, enter its new place there, and the packer forwards the old path.
 */
export const TABLE = "scripts/tools/pack/released-modules.tsv";

export interface ReleasedModule {
  /** In the package. */
  readonly path: string;
  /** The files of the repository that hold its exports today. */
  readonly sources: readonly string[];
  readonly hasMoved: boolean;
  /** The values that it exported. */
  readonly names: readonly string[];
  readonly typeNames: readonly string[];
}

const splitWords = (cell: string): readonly string[] => (cell === "" ? [] : cell.split(" "));

/** Throws if a source is missing, because the package would then lack a released path. */
export function readReleasedModules(table = read(TABLE)): readonly ReleasedModule[] {
  const [, ...rows] = table.trimEnd().split("\n");

  return rows.map((row) => {
    const [path = "", moved = "", names = "", typeNames = ""] = row.split("\t");
    const hasMoved = moved !== "";
    const sources = hasMoved ? splitWords(moved) : [path.replace(/\.js$/, ".ts")];

    const missing = sources.find((source) => !existsSync(join(ROOT, source)));
    if (missing !== undefined) {
      throw new Error(
        `The released module ${path} needs ${missing}, which is gone: name its new place in ${TABLE}.`,
      );
    }

    return { path, sources, hasMoved, names: splitWords(names), typeNames: splitWords(typeNames) };
  });
}

const toJavaScript = (source: string): string => source.replace(/\.ts$/, ".js");

/** Whether a module is still at its path, although some of its exports have moved. */
const isSplit = ({ path, sources, hasMoved }: ReleasedModule): boolean =>
  hasMoved && path.endsWith(".js") && sources.map(toJavaScript).includes(path);

function forwardExports({ path, sources }: ReleasedModule): string {
  return sources
    .map(toJavaScript)
    .filter((target) => target !== path)
    .map((target) => posix.relative(posix.dirname(path), target))
    .map((target) => `export * from "${target.startsWith(".") ? "" : "./"}${target}";\n`)
    .join("");
}

/** Writes a file at the old path of each module that has moved, with its type declarations. Data files are copied. */
export function writeForwarders(modules: readonly ReleasedModule[], write: Write): void {
  for (const moved of modules.filter((one) => one.hasMoved && !isSplit(one))) {
    const { path, sources } = moved;
    if (!path.endsWith(".js")) {
      write(path, readFileSync(join(ROOT, sources[0] ?? path)));
      continue;
    }

    write(path, forwardExports(moved));
    write(path.replace(/\.js$/, ".d.ts"), forwardExports(moved));
  }
}

/** Adds the exports that have moved to each split module. Its code and its declarations must be in the folder already. */
export function extendSplitModules(modules: readonly ReleasedModule[], folder: string): void {
  for (const split of modules.filter(isSplit)) {
    for (const file of [split.path, split.path.replace(/\.js$/, ".d.ts")])
      appendFileSync(join(ROOT, folder, file), forwardExports(split));
  }
}

/** What programs may import from the folders of modules, without being named one by one. */
const DATA_ENDINGS = ["csv", "d.ts", "json", "onnx", "yml"];

/** The field `exports` of the package. Data files are open to all, and of the modules only the public and the released ones. */
export function listExports(released: readonly ReleasedModule[]): object {
  const releasedPaths = released.map(({ path }) => path);
  const paths = [
    ...releasedPaths.filter((path) => path.endsWith(".json")),
    ...releasedPaths.filter((path) => path.endsWith(".js")),
    ...PUBLIC_MODULES.map((source) => source.replace(/\.ts$/, ".js")),
  ];

  // While the package had no `exports`, bundlers, tsx and `require` found a file without its ending, and a folder's index.
  // They preferred a module to a JSON file of the same name, so the modules come last, and take that name.
  const entries = paths.flatMap((path) =>
    [path, path.replace(/\.\w+$/, "")].map((key) => [`./${key}`, `./${path}`] as const),
  );
  // The type checker also found a module's declarations under the name of its source.
  const sources = paths
    .filter((path) => path.endsWith(".js"))
    .map((path) => `./${path.slice(0, -".js".length)}`)
    .map((name) => [`${name}.ts`, { types: `${name}.d.ts` }] as const);
  const data = DATA_ENDINGS.flatMap((ending) => [`./committee/*.${ending}`, `./scripts/*.${ending}`]);
  const types = { types: ["./types/*.d.ts", "./types/*/index.d.ts"], default: "./types/*" };

  return {
    "./*": "./*",
    "./package": "./package.json",
    "./hardhat.config": "./hardhat.config.js",
    "./artifacts/*": "./artifacts/*.json",
    "./artifacts/*.json": "./artifacts/*.json",
    "./types/*": types,
    "./types/*.ts": { types: "./types/*.d.ts" },
    "./types/*.d.ts": "./types/*.d.ts",
    "./committee/*": null,
    "./scripts/*": null,
    ...Object.fromEntries(data.map((pattern) => [pattern, pattern])),
    ...Object.fromEntries(entries),
    ...Object.fromEntries(sources),
  };
}
