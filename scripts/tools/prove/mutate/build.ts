import type { Artifact } from "hardhat/types/artifacts";
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { ProveError } from "../errors.ts";
import { assertCompiled, compile, compileSources, errorsOf, readSource, ROOT } from "../solc.ts";
import type { SolcError } from "../solc.ts";
import { merge } from "./merge.ts";
import { digestOf, fixedConstants, mutantsOf, toBytes } from "./mutants.ts";
import type { Mutant } from "./mutants.ts";

export const FOLDER = join(ROOT, ".breakwater", "prove", "mutate");

/** What Hardhat puts before the names of the project's own sources. */
export const OURS = "project/";

/** Sources with all their mutants, by the names that Hardhat's build has. */
type Sources = ReadonlyMap<string, string>;

const sourceIn = (sources: Sources) => (name: string) =>
  sources.get(name) ?? readSource(name.replace(OURS, ""));

/** The mutants that do not compile: those in what the error points at; else it stands in the change of the one before. */
export function blamed(
  { sourceLocation: at, formattedMessage }: SolcError,
  sources: Sources,
): readonly string[] {
  const bytes = toBytes(sources.get(at?.file ?? "") ?? "");
  const idsIn = (text: string): readonly string[] =>
    text.match(/(?<=(?:isMutant\(|== )0x)[\da-f]{12}\b/g) ?? [];
  // Where no overload of a function takes the arguments, the error points at its name alone.
  const isOfArguments = formattedMessage.includes("argument-dependent lookup");
  const within = idsIn(bytes.slice(at?.start, isOfArguments ? bytes.indexOf(";", at?.end) : at?.end));
  const ids = within.length > 0 ? within : idsIn(bytes.slice(0, at?.start)).slice(-1);
  if (ids.length === 0) throw new ProveError(`The mutants cannot be merged: ${formattedMessage}`);
  return ids;
}

/** The sources that hold these mutants. */
export const sourcesWith = (mutants: readonly Mutant[]): Sources =>
  new Map(
    [...Map.groupBy(mutants, ({ file }) => file)].map(([file, own]) => [
      `${OURS}${file}`,
      merge(
        readSource(file) ?? "",
        own.toSorted((a, b) => a.edit.start - b.edit.start || a.edit.end - b.edit.end),
      ),
    ]),
  );

/** The mutants of all contracts that compile. */
export function mergeAll(): readonly Mutant[] {
  const trees = Object.entries(compileSources("contracts/**/*.sol", []).sources).sort();
  const fixed = fixedConstants(trees.map(([, { ast }]) => ast));
  let mutants = trees
    .filter(([file]) => file.startsWith("contracts/"))
    .flatMap(([file, { ast }]) => mutantsOf(file, readSource(file) ?? "", ast, fixed));
  for (;;) {
    const sources = sourcesWith(mutants);
    const settings = { outputSelection: { "*": { "*": ["abi"] } } };
    const errors = errorsOf(compile(Object.fromEntries(sources), settings, sourceIn(sources)));
    if (errors.length === 0) return mutants;
    const wrong = new Set(errors.flatMap((error) => blamed(error, sources)));
    mutants = mutants.filter(({ id }) => !wrong.has(id));
  }
}

/** The quickest that the compiler offers: what a mutant does is the same. Some contracts need the IR for their stack. */
const QUICK = { optimizer: { enabled: false } };
const THROUGH_IR = {
  viaIR: true,
  optimizer: {
    enabled: true,
    runs: 1,
    details: {
      cse: false,
      constantOptimizer: false,
      deduplicate: false,
      yul: true,
      yulDetails: { stackAllocation: true, optimizerSteps: ":" },
    },
  },
};
const OUTPUTS = [
  "abi",
  ...["bytecode", "deployedBytecode"].flatMap((code) => [`evm.${code}.object`, `evm.${code}.linkReferences`]),
];

const IMPORT = /^import\s[^"]*"([^"]+)"/gm;

/** A source and all that it imports. */
function withImports(name: string, sources: Sources): Readonly<Record<string, string>> {
  const found = new Map<string, string>();
  const visit = (one: string): void => {
    if (found.has(one)) return;
    const text = sourceIn(sources)(one) ?? "";
    found.set(one, text);
    for (const [, path = ""] of text.matchAll(IMPORT))
      visit(path.startsWith(".") ? posix.join(posix.dirname(one), path) : path);
  };
  visit(name);
  return Object.fromEntries(found);
}

const builtPath = (file: string): string => join(FOLDER, "build", `${file}.json`);

/** A contract as it is compiled, in the compiler's words. */
export interface Compiled {
  readonly abi: readonly unknown[];
  readonly evm: Readonly<Record<"bytecode" | "deployedBytecode", Code>>;
}

interface Code {
  readonly object: string;
  readonly linkReferences: Artifact["linkReferences"];
}

export interface Built {
  /** Of all that went into it: what did not change is not compiled again. */
  readonly digest: string;
  readonly contracts: Readonly<Record<string, Compiled>>;
}

/** A source's contracts with all mutants; undefined where none is in them. */
export const builtOf = (file: string): Built | undefined =>
  existsSync(builtPath(file)) ? (JSON.parse(readFileSync(builtPath(file), "utf8")) as Built) : undefined;

/** Compiles sources with their mutants. */
export class Builder {
  readonly #sources: Sources;
  readonly #say: (sentence: string) => void;

  constructor(sources: Sources, say: (sentence: string) => void) {
    this.#sources = sources;
    this.#say = say;
  }

  /** Compiles what Mocha's tests deploy, and gives the digest of it all. Solidity's tests are compiled when one is needed. */
  buildAll(): string {
    const files = globSync("{contracts,test/mocks}/**/*.sol", { cwd: ROOT }).sort();
    return digestOf(...files.map((file) => this.build(file)));
  }

  imports(file: string, source: string): boolean {
    return `${OURS}${source}` in withImports(`${OURS}${file}`, this.#sources);
  }

  /** Gives the digest of what went into the file; "" where it has no code of its own, or no mutant is in that. */
  build(file: string): string {
    const own = withImports(`${OURS}${file}`, this.#sources);
    const text = own[`${OURS}${file}`] ?? "";
    const hasCode =
      /^contract /m.test(text) || (/^library /m.test(text) && /\b(?:public|external)\b/.test(text));
    const path = builtPath(file);
    if (!hasCode || !Object.keys(own).some((name) => this.#sources.has(name))) {
      rmSync(path, { force: true });
      return "";
    }
    const digest = digestOf(JSON.stringify(own));
    if (builtOf(file)?.digest === digest) return digest;
    this.#say(`Compiling ${file} with its mutants.`);
    const outputSelection = { [`${OURS}${file}`]: { "*": OUTPUTS } };
    const compileWith = (settings: object) =>
      compile(own, { ...settings, metadata: { appendCBOR: false }, outputSelection });
    let output = compileWith(QUICK);
    if (errorsOf(output).some(({ formattedMessage }) => formattedMessage.includes("too deep")))
      output = compileWith(THROUGH_IR);
    const contracts = assertCompiled(output).contracts?.[`${OURS}${file}`];
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, JSON.stringify({ digest, contracts }));
    return digest;
  }
}
