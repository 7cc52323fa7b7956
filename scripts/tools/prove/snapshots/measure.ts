import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ProveError } from "../errors.ts";
import { ROOT, compileSources } from "../solc.ts";

interface StorageLayout {
  readonly storage: readonly {
    readonly label: string;
    readonly slot: string;
    readonly offset: number;
    readonly type: string;
  }[];
  readonly types: Readonly<Record<string, { readonly label: string; readonly numberOfBytes: string }>> | null;
}

/** What is deployed: a file at the contracts' root, a facade, an adapter, a vault, a library that is linked. */
const DEPLOYED =
  /^contracts\/(?:successors\/|feeds\/|adapters\/|liquidity\/|governance\/(?!GovernorRisk)|libraries\/steward\/(?=Steward(?:Actions|Setup)\.sol))?([A-Z]\w+)\.sol$/;

/** Storage of each deployed contract, a line a variable: `slot.offset type name`. */
export function layouts(): Readonly<Record<string, readonly string[]>> {
  const { contracts = {} } = compileSources("contracts/**/*.sol", ["storageLayout"]);
  const deployed = Object.entries(contracts).flatMap(([file, own]) => {
    const name = DEPLOYED.exec(file)?.[1] ?? "";
    const contract = own[name] as { readonly storageLayout: StorageLayout } | undefined;
    if (contract === undefined) return [];
    const { storage, types } = contract.storageLayout;
    const lines = storage.map(({ slot, offset, type, label }) => {
      const { label: typeName = type, numberOfBytes = "?" } = types?.[type] ?? {};
      return `${slot}.${offset} ${typeName} (${numberOfBytes} bytes) ${label}`;
    });
    return [[name, lines] as const];
  });
  return Object.fromEntries(deployed);
}

/** Bytes of deployed code of each contract in the layouts, as it is built. */
export function sizes(names: readonly string[]): Readonly<Record<string, number>> {
  const sizeOf = (name: string): number => {
    const [path] = globSync(`artifacts/contracts/**/${name}.sol/${name}.json`, { cwd: ROOT });
    if (path === undefined) throw new ProveError(`${name} is not built: run \`npm run build\` first.`);
    const { deployedBytecode } = JSON.parse(readFileSync(join(ROOT, path), "utf8")) as {
      deployedBytecode: string;
    };
    return (deployedBytecode.length - 2) / 2;
  };
  return Object.fromEntries(names.map((name) => [name, sizeOf(name)]));
}
