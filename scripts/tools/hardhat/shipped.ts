import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { CompilerOutput } from "hardhat/types/solidity";

const SAFE = "@safe-global/safe-smart-account/build/artifacts/contracts";

/** Contracts of tests whose packages have their makers' own build. The compiler only checks them and writes their ABI. */
const SHIPPED: Readonly<Record<string, string>> = {
  PoolManager: "@uniswap/v4-core/out/PoolManager.sol/PoolManager.json",
  Safe: `${SAFE}/Safe.sol/Safe.json`,
  SafeProxyFactory: `${SAFE}/proxies/SafeProxyFactory.sol/SafeProxyFactory.json`,
};

/** Hardhat writes code as a string, Foundry as an object. */
type Build = Readonly<Record<"bytecode" | "deployedBytecode", string | { readonly object: string }>>;

export const NO_CODE = {
  object: "",
  opcodes: "",
  sourceMap: "",
  linkReferences: {},
  immutableReferences: {},
};

/** Puts the shipped code into a job's output. */
export function withShippedCode(output: CompilerOutput): CompilerOutput {
  for (const [source, contracts] of Object.entries(output.contracts ?? {})) {
    for (const [name, { evm }] of Object.entries(contracts)) {
      const file = SHIPPED[name];
      if (file === undefined || evm === undefined || !/^npm\/@(?:uniswap|safe-global)\//.test(source))
        continue;
      const build = JSON.parse(
        readFileSync(join(import.meta.dirname, "../../../node_modules", file), "utf8"),
      ) as Build;
      for (const key of ["bytecode", "deployedBytecode"] as const) {
        const code = build[key];
        evm[key] = { ...NO_CODE, object: (typeof code === "string" ? code : code.object).slice("0x".length) };
      }
    }
  }
  return output;
}
