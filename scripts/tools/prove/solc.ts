import { createRequire } from "node:module";
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ProveError } from "./errors.ts";

export const ROOT = join(import.meta.dirname, "..", "..", "..");

interface Compiler {
  readonly compile: (input: string, callbacks?: { import: (path: string) => object }) => string;
}

export interface SolcError {
  readonly severity: "error" | "warning" | "info";
  readonly formattedMessage: string;
  readonly sourceLocation?: { readonly file: string; readonly start: number; readonly end: number };
}

export interface SolcOutput {
  readonly errors?: readonly SolcError[];
  readonly sources: Readonly<Record<string, { readonly ast: AstNode }>>;
  readonly contracts?: Readonly<Record<string, Readonly<Record<string, object>>>>;
}

/** A node of the compiler's tree: what the tools here read of it. */
export interface AstNode {
  readonly nodeType: string;
  readonly src: string;
  readonly [field: string]: unknown;
}

/** A source by the name that imports use. */
export function readSource(path: string): string | undefined {
  const file = [ROOT, join(ROOT, "node_modules")].map((folder) => join(folder, path)).find(existsSync);
  return file === undefined ? undefined : readFileSync(file, "utf8");
}

/** Compiles these sources with the build's compiler; `read` answers imports. The output tells of errors. */
export function compile(
  sources: Readonly<Record<string, string>>,
  settings: object,
  read: (path: string) => string | undefined = readSource,
): SolcOutput {
  const contents = Object.entries(sources).map(([path, content]) => [path, { content }]);
  const input = {
    language: "Solidity",
    sources: Object.fromEntries(contents) as object,
    settings: { evmVersion: "cancun", ...settings },
  };
  const answer = (path: string): object => {
    const found = read(path);
    return found === undefined ? { error: `There is no file ${path}.` } : { contents: found };
  };
  // Here, since a command's --help needs no package. The first file loads the compiler with its cache.
  const require = createRequire(import.meta.url);
  require("../hardhat/soljson.ts");
  const compiler = require("solc") as Compiler;
  return JSON.parse(compiler.compile(JSON.stringify(input), { import: answer })) as SolcOutput;
}

export const errorsOf = ({ errors }: SolcOutput): readonly SolcError[] =>
  (errors ?? []).filter(({ severity }) => severity === "error");

/** The same output; throws ProveError where it tells of errors. */
export function assertCompiled(output: SolcOutput): SolcOutput {
  const errors = errorsOf(output);
  if (errors.length === 0) return output;
  throw new ProveError(errors.map(({ formattedMessage }) => formattedMessage).join("\n"));
}

/** What `hardhat.config.ts` sets for what a report runs through, and for the rest. */
const SETTINGS = {
  report: { viaIR: true, optimizer: { enabled: true, runs: 20_000 } },
  other: { optimizer: { enabled: true, runs: 200 } },
};

/** Compiles the sources that the pattern names, and what they import, with syntax trees. Throws ProveError. */
export function compileSources(
  pattern: string,
  outputs: readonly string[],
  path: keyof typeof SETTINGS = "other",
  read = readSource,
): SolcOutput {
  const files = globSync(pattern, { cwd: ROOT }).filter((file) => !file.endsWith(".t.sol"));
  const sources = Object.fromEntries(files.sort().map((file) => [file, readSource(file) ?? ""]));
  const outputSelection = { "*": { "*": outputs, "": ["ast"] } };
  return assertCompiled(compile(sources, { ...SETTINGS[path], outputSelection }, read));
}

/** Start and end of a node in its source, counted in UTF-8 bytes as the compiler does. */
export function rangeOf(node: AstNode): readonly [number, number] {
  const [start = 0, length = 0] = node.src.split(":").map(Number);
  return [start, start + length];
}

export function isNode(value: unknown): value is AstNode {
  return typeof value === "object" && value !== null && "nodeType" in value && "src" in value;
}

/** Every node below and including `node`, each with its parents, outermost first. */
export function* walk(
  node: AstNode,
  parents: readonly AstNode[] = [],
): Generator<readonly [AstNode, readonly AstNode[]]> {
  yield [node, parents];
  for (const value of Object.values(node)) {
    for (const child of Array.isArray(value) ? (value as unknown[]) : [value]) {
      if (isNode(child)) yield* walk(child, [...parents, node]);
    }
  }
}
