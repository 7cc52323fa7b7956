import { globSync } from "node:fs";
import { basename } from "node:path";
import ts from "typescript";
import { findFiles, read, ROOT, writeTo } from "./sources.ts";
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
  for (const file of findFiles("artifacts/contracts/**/*.sol/*.json")) {
    const { abi } = JSON.parse(read(file)) as { abi: unknown };
    const text = JSON.stringify(abi);
    const name = basename(file, ".json");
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

/** What testing/suite.ts deploys. */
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
