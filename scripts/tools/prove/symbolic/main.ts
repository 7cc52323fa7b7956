import { spawnSync } from "node:child_process";
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { ProveError } from "../errors.ts";
import { code, table, writeReport } from "../../../report/markdown.ts";
import { pythonTool } from "../python.ts";
import type { SolcOutput } from "../solc.ts";
import { ROOT, compileSources, readSource } from "../solc.ts";
import type { SymbolicOptions } from "../symbolic.ts";

const FOLDER = join(ROOT, ".breakwater", "prove", "symbolic");
const PORTFOLIO = join(import.meta.dirname, "portfolio.py");

/** What halmos writes, in the pinned version: the proofs by their contract. */
type Results = Readonly<Record<string, readonly Proof[]>>;

interface Proof {
  readonly name: string;
  readonly exitcode: number;
  readonly num_bounded_loops: number;
}

const PROOFS = { "test/symbolic/*.sol": "other", "test/symbolic/report/*.sol": "report" } as const;
const OUTPUTS = [
  "abi",
  "metadata",
  "storageLayout",
  "evm.bytecode",
  "evm.deployedBytecode",
  "evm.methodIdentifiers",
];

const TO_UINT =
  /(?<=function toUint\(bool b\)[^{]*\{)\s*assembly \("memory-safe"\) \{\s*u := iszero\(iszero\(b\)\)\s*\}/;

/**
 * OpenZeppelin's `min`, `max` and `ceilDiv` multiply by a condition, and no solver ends on that product. With a branch in the one
 * function that turns a condition into 0 or 1, they are the same functions, and each path has a constant factor.
 */
function withBranches(path: string): string | undefined {
  const source = readSource(path);
  if (source === undefined || !path.endsWith("/utils/math/SafeCast.sol")) return source;
  if (!TO_UINT.test(source))
    throw new ProveError(`${path} has changed: adapt TO_UINT in ${import.meta.filename}.`);
  return source.replace(TO_UINT, "if (b) u = 1;");
}

/** Lays the proofs' build out as halmos expects it of forge: out/File.sol/Name.json, each with its syntax tree. */
function build(): void {
  rmSync(FOLDER, { recursive: true, force: true });
  for (const [pattern, path] of Object.entries(PROOFS)) {
    if (globSync(pattern, { cwd: ROOT }).length > 0)
      layOut(compileSources(pattern, OUTPUTS, path, withBranches));
  }
}

function layOut(output: SolcOutput): void {
  for (const [file, contracts] of Object.entries(output.contracts ?? {})) {
    const folder = join(FOLDER, "out", basename(file));
    mkdirSync(folder, { recursive: true });
    for (const [name, contract] of Object.entries(contracts)) {
      const { evm, metadata, ...rest } = contract as {
        readonly metadata: string;
        readonly evm: Record<string, { readonly object: string }>;
      };
      const prefixed = (part: string): object => ({ ...evm[part], object: `0x${evm[part]?.object ?? ""}` });
      const artifact = {
        ...rest,
        metadata: JSON.parse(metadata) as unknown,
        bytecode: prefixed("bytecode"),
        deployedBytecode: prefixed("deployedBytecode"),
        methodIdentifiers: evm["methodIdentifiers"],
        ast: output.sources[file]?.ast,
      };
      writeFileSync(join(folder, `${name}.json`), JSON.stringify(artifact));
    }
  }
}

/** halmos calls forge to build; what it finds is built already. */
function standInForForge(): string {
  const bin = join(FOLDER, "bin");
  mkdirSync(bin, { recursive: true });
  writeFileSync(join(bin, "forge"), "#!/bin/sh\nexit 0\n", { mode: 0o755 });
  return bin;
}

/** For each solver, halmos's own too. A property whose solvers run out of it stays open. */
const SOLVER_MB = "2048";

function prove(names: string): Results {
  const halmos = pythonTool("halmos");
  build();
  const json = join(FOLDER, "result.json");
  // Any panic fails a proof, in the contracts or in what the proof computes itself.
  const limits = ["--loop", "40", "--solver-timeout-assertion", "0", "--panic-error-codes", "*"];
  const solver = [
    "--solver-command",
    `${pythonTool("python3")} ${PORTFOLIO} ${SOLVER_MB}`,
    "--solver-max-memory",
    SOLVER_MB,
  ];
  const args = ["--root", FOLDER, "--json-output", json, "--function", names, ...solver, ...limits];
  const { status } = spawnSync(halmos, args, {
    stdio: "inherit",
    env: { ...process.env, PATH: `${standInForForge()}:${process.env["PATH"] ?? ""}` },
  });
  if (!existsSync(json)) throw new ProveError(`halmos ended with ${String(status)} and said nothing.`);
  return (JSON.parse(readFileSync(json, "utf8")) as { readonly test_results: Results }).test_results;
}

/** halmos ends a property with 1 where it has values that break it. */
function outcome({ exitcode, num_bounded_loops }: Proof): "proven" | "refuted" | "open" {
  if (exitcode === 0 && num_bounded_loops === 0) return "proven";
  return exitcode === 1 ? "refuted" : "open";
}

const nameOf = (signature: string): string => signature.split("(")[0] ?? signature;

/** Every property, with those of the same contracts that were not run. */
function render(results: Results): string {
  const rows = Object.entries(results).flatMap(([path, proofs]) => {
    const contract = path.split(":").at(-1) ?? path;
    const outcomes = new Map(proofs.map((proof) => [nameOf(proof.name), outcome(proof)]));
    const [file = ""] = globSync(join(FOLDER, "out", "*", `${contract}.json`));
    const { methodIdentifiers } = JSON.parse(readFileSync(file, "utf8")) as { methodIdentifiers: object };
    return Object.keys(methodIdentifiers)
      .map(nameOf)
      .filter((property) => /^(check|nightly|refuted)_/.test(property))
      .sort()
      .map((property) => [code(contract), code(property), outcomes.get(property) ?? "not run"]);
  });
  return table(["proofs", "property, for all values", "outcome"], rows);
}

export function main({ only, nightly, write }: SymbolicOptions): void {
  const results = prove(only ?? (nightly ? "(check|nightly|refuted)_" : "(check|refuted)_"));
  if (write) writeReport("symbolic.md", `# Symbolic proofs\n\n${render(results)}\n`);
  const proofs = Object.values(results).flat();
  if (proofs.length === 0) throw new ProveError("halmos found no proof.");
  const wrong = proofs.filter(
    (proof) => outcome(proof) !== (proof.name.startsWith("refuted_") ? "refuted" : "proven"),
  );
  if (wrong.length > 0) {
    throw new ProveError(
      `Not as they should be: ${wrong.map((proof) => `${proof.name}: ${outcome(proof)}`).join(", ")}.`,
    );
  }
  process.stdout.write(`${proofs.length} properties as they should be.\n`);
}
