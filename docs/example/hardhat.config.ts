import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import toolbox from "@nomicfoundation/hardhat-toolbox-mocha-ethers";
import { defineConfig } from "hardhat/config";

const require = createRequire(import.meta.url);

/** The compiler from npm. Without `path`, Hardhat downloads a faster one. */
const path = require.resolve("solc/soljson.js");
const { version } = require("solc/package.json") as { readonly version: string };

/** BreakwaterSuite loads Breakwater's compiled contracts from there. In a workspace, that may lie outside the project. */
const artifacts = join(dirname(require.resolve("@breakwater/contracts/package.json")), "testing/artifacts");
process.env["BREAKWATER_ARTIFACTS"] = artifacts;

export default defineConfig({
  plugins: [toolbox],
  solidity: { compilers: [{ version, path, settings: { optimizer: { enabled: true, runs: 200 } } }] },
  test: { solidity: { fsPermissions: { readDirectory: [artifacts] } } },
});
