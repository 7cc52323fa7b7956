import { join, relative } from "node:path";
import ts from "typescript";
import { ROOT } from "./sources.ts";
import type { Write } from "./sources.ts";
import type { ThirdPartyUse } from "./third-party.ts";

/** These give Hardhat's connection its `ethers`, and the contracts' types by name. Inferred types rest on both. */
const AMBIENT = [
  "node_modules/@nomicfoundation/hardhat-ethers/dist/src/index.d.ts",
  "types/ethers-contracts/hardhat.d.ts",
];

const OPTIONS: ts.CompilerOptions = {
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ES2024,
  types: ["node"],
  typeRoots: [join(ROOT, "node_modules/@types")],
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  allowImportingTsExtensions: true,
  declaration: true,
  emitDeclarationOnly: true,
  // That is the job of `npm run check`.
  noCheck: true,
};

/** TypeChain declares a contract's whole code as a type, even of contracts that only the tests deploy. */
const BYTECODE_TYPE = /(?<=static readonly bytecode) = "0x[^"]*"/;

/**
 * Writes the type declarations of these sources and of all that they import, the contracts' types among them. Returns the
 * other projects whose contracts are among these.
 */
export function writeDeclarations(sources: readonly string[], write: Write): readonly ThirdPartyUse[] {
  const uses: ThirdPartyUse[] = [];
  const roots = [...sources, ...AMBIENT].map((file) => join(ROOT, file));
  const { diagnostics } = ts.createProgram(roots, OPTIONS).emit(undefined, (file, text) => {
    write(relative(ROOT, file), text.replace(BYTECODE_TYPE, ": string"));

    const name = /\/types\/ethers-contracts\/(@[^/]+\/[^/]+)\//.exec(file)?.[1];
    if (name !== undefined) uses.push({ name, form: "types of ABIs" });
  });

  const faults = diagnostics.map(
    ({ file, messageText }) =>
      `${file?.fileName ?? ""}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`,
  );
  if (faults.length > 0) throw new Error(`These have no declaration:\n${faults.join("\n")}`);

  return uses;
}
