import { createRequire } from "node:module";
import toolbox from "@nomicfoundation/hardhat-toolbox-mocha-ethers";
import { defineConfig } from "hardhat/config";

const require = createRequire(import.meta.url);

/** The compiler from npm. Without `path`, Hardhat downloads a faster one. */
const path = require.resolve("solc/soljson.js");
const { version } = require("solc/package.json") as { readonly version: string };

export default defineConfig({
  plugins: [toolbox],
  solidity: { compilers: [{ version, path, settings: { optimizer: { enabled: true, runs: 200 } } }] },
  // BreakwaterSuite loads Breakwater's compiled contracts from there.
  test: {
    solidity: { fsPermissions: { readDirectory: ["node_modules/@breakwater/contracts/testing/artifacts"] } },
  },
});
