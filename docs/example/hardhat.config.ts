import { createRequire } from "node:module";
import toolbox from "@nomicfoundation/hardhat-toolbox-mocha-ethers";
import { defineConfig } from "hardhat/config";

/** The compiler from npm. Without `path`, Hardhat downloads a faster one. */
const path = createRequire(import.meta.url).resolve("solc/soljson.js");

export default defineConfig({
  plugins: [toolbox],
  solidity: { compilers: [{ version: "0.8.37", path }] },
  // BreakwaterSuite loads Breakwater's compiled contracts from there.
  test: {
    solidity: { fsPermissions: { readDirectory: ["node_modules/@breakwater/contracts/testing/artifacts"] } },
  },
});
