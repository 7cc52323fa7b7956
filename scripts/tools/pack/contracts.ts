import { globSync } from "node:fs";
import { createRequire } from "node:module";
import { basename } from "node:path";
import type { CompilerOutput, CompilerOutputContract } from "hardhat/types/solidity";
import ts from "typescript";
import { findFiles, makeTarball, read, ROOT, writeTo } from "./sources.ts";
import type { Write } from "./sources.ts";
import { readLicences } from "./third-party.ts";

interface Deployment {
  readonly chainId: number;
  readonly contracts: Readonly<Record<string, { readonly address: string }>>;
}

/** Node runs no TypeScript below node_modules. */
const TO_JAVASCRIPT: ts.TranspileOptions = {
  compilerOptions: {
    module: ts.ModuleKind.ESNext,
    target: ts.ScriptTarget.ES2022,
    rewriteRelativeImportExtensions: true,
    verbatimModuleSyntax: true,
  },
};

/** Writes the package `@breakwater/contracts`: the folder contracts/ with ABIs and addresses. Returns where it is. */
export function writeContracts(folder = ".breakwater/pack/contracts"): string {
  const write = writeTo(folder);
  for (const file of findFiles("contracts/**/*.{sol,js,d.ts,toml}")) {
    write(file.slice("contracts/".length), read(file));
  }
  // The repository's own manifest leads imports of testing/ to the sources.
  const manifest = { ...(JSON.parse(read("contracts/package.json")) as object), exports: undefined };
  write("package.json", `${JSON.stringify(manifest, null, 2)}\n`);
  writeTesting(write);
  for (const file of findFiles("docs/example/{*.*,contracts/*,test/*}"))
    write(file.slice("docs/".length), read(file));
  for (const [name, { abi }] of compileAbis()) {
    const text = JSON.stringify(abi);
    write(`abi/${name}.json`, `${text}\n`);
    write(`abi/${name}.js`, `export const abi = ${text};\n`);
    // Literal types: viem and abitype read a contract's functions out of them.
    write(`abi/${name}.d.ts`, `export declare const abi: ${text.replaceAll("[", "readonly [")};\n`);
  }
  write("addresses.json", `${JSON.stringify(addresses(), null, 2)}\n`);
  write("README.md", read("scripts/tools/pack/contracts.md"));
  write("LICENSE", read("LICENSE"));
  // The bytecode in testing/artifacts/ contains OpenZeppelin's code.
  for (const [file, text] of readLicences("@openzeppelin/contracts"))
    write(`testing/artifacts/OpenZeppelin-${file}`, text);
  return folder;
}

interface Solc {
  compile(input: string, callbacks: { readonly import: (path: string) => { contents: string } }): string;
}

/** By name. Without their code, all contracts compile in seconds. */
function compileAbis(): readonly (readonly [string, CompilerOutputContract])[] {
  const files = findFiles("contracts/**/*.sol");
  const input = {
    language: "Solidity",
    sources: Object.fromEntries(files.map((file) => [file, { content: read(file) }])),
    settings: { evmVersion: "cancun", outputSelection: { "*": { "*": ["abi"] } } },
  };

  const solc = createRequire(import.meta.url)("solc") as Solc;
  const text = solc.compile(JSON.stringify(input), {
    import: (path) => ({ contents: read(`node_modules/${path}`) }),
  });
  const { contracts, errors } = JSON.parse(text) as CompilerOutput;

  const error = errors?.find(({ severity }) => severity === "error");
  if (error !== undefined) throw new Error(error.formattedMessage);

  return files.flatMap((file) => Object.entries(contracts?.[file] ?? {}));
}

/** What testing/suite.ts and testing/BreakwaterSuite.sol deploy. */
const SUITE = [
  "ModelRegistry",
  "Committee",
  "RiskOracle",
  "CollateralSteward",
  "StewardActions",
  "StewardSetup",
  "PauseGuardian",
];
const TYPES = /"\.\.\/\.\.\/types\/ethers-contracts\/(.*)\.ts"/g;

/** The kit for tests as JavaScript, with the contracts that it deploys and their types. */
function writeTesting(write: Write): void {
  const typed = new Set(["common"]);
  for (const file of findFiles("contracts/testing/*.ts")) {
    const path = file.slice("contracts/".length, -".ts".length);
    for (const [, name = ""] of read(file).matchAll(TYPES)) typed.add(name);
    const source = read(file).replaceAll(TYPES, '"./types/$1.js"');
    write(`${path}.js`, ts.transpileModule(source, TO_JAVASCRIPT).outputText);
    write(`${path}.d.ts`, ts.transpileDeclaration(source, TO_JAVASCRIPT).outputText);
  }
  for (const name of typed) write(`testing/types/${name}.d.ts`, read(`types/ethers-contracts/${name}.ts`));
  for (const file of findFiles(`artifacts/contracts/**/{${SUITE.join(",")}}.json`))
    write(`testing/artifacts/${basename(file)}`, read(file));
}

/** By chain, then by contract: of every deployment that the repository holds, but those on local chains. */
function addresses(): Readonly<Record<string, Readonly<Record<string, string>>>> {
  const deployments = globSync("deployments/*/deployment.json", { cwd: ROOT })
    .map((file) => JSON.parse(read(file)) as Deployment)
    .filter(({ chainId }) => chainId !== 31337);
  return Object.fromEntries(
    deployments.map(({ chainId, contracts }) => [
      chainId,
      Object.fromEntries(Object.entries(contracts).map(([name, { address }]) => [name, address])),
    ]),
  );
}

// `init` runs this in a clone, and names the folder for the tarball. The build takes the contracts that this file has in
// quotes. One must lie outside contracts/, or TypeChain would drop that folder from its paths: "TimelockController".
if (import.meta.main) {
  const { buildFor } = await import("../hardhat/build.ts");
  if (!(await buildFor("scripts/tools/pack/contracts.ts"))) process.exit(1);

  makeTarball(writeContracts(`.breakwater/pack/contracts-${process.pid}`), process.argv[2] ?? ROOT);
}
