import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { writeContracts } from "../../../../scripts/tools/pack/contracts.ts";
import { INSTALL } from "../../../../scripts/tools/pack/example.ts";
import { Project } from "../../../../scripts/tools/pack/project.ts";
import { ROOT, read } from "../../../../scripts/tools/pack/sources.ts";

const DEPENDENCIES = {
  "@nomiclabs/hardhat-ethers": "2.2.3",
  "@openzeppelin/contracts": "4.9.6",
  chai: "4.5.0",
  ethers: "5.8.0",
  hardhat: "2.26.2",
  solc: "0.8.19",
};

/** The compiler comes from npm, so that the test downloads nothing else. */
const CONFIG = `require("@nomiclabs/hardhat-ethers");
require("hardhat/config").subtask("compile:solidity:solc:get-build", async () => ({
  compilerPath: require.resolve("solc/soljson.js"),
  isSolcJs: true,
  version: "0.8.19",
  longVersion: "0.8.19",
}));
module.exports = { solidity: "0.8.19" };
`;

const TEST = `const { expect } = require("chai");
const { ethers } = require("hardhat");

it("follows the score", async () => {
  const oracle = await ethers.deployContract("MockRiskOracle");
  const market = await oracle.callStatic.list(oracle.address, oracle.address);
  await oracle.list(oracle.address, oracle.address);
  const reader = await ethers.deployContract("BorrowLimit", [oracle.address, market]);

  await oracle["setScore(bytes32,uint16)"](market, 1000);
  expect(ethers.utils.formatEther(await reader.limit())).to.equal("1000000.0");
  await oracle["setScore(bytes32,uint16)"](market, 5000);
  expect(ethers.utils.formatEther(await reader.limit())).to.equal("100000.0");

  const { readScore } = await import("@breakwater/contracts");
  expect((await readScore(ethers.provider, oracle.address, market)).scoreBps).to.equal(5000);
});
`;

describe("A project on Hardhat 2, ethers 5 and Solidity 0.8.19", function () {
  this.timeout(1_800_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-hardhat2-"));
  let project: Project;

  before(() => {
    const packed = join(ROOT, writeContracts(".breakwater/pack/for-hardhat2"));
    // The interface of the swap hook needs Uniswap's package.
    const exclude = ["**/IScoreFeeHook.sol"];
    const files = [
      ...globSync("interfaces/**/*.sol", { cwd: packed, exclude }),
      "testing/MockRiskOracle.sol",
    ];
    const imports = files.map((file, index) => `import "@breakwater/contracts/${file}" as File${index};`);
    project = new Project(folder, "own", {
      "package.json": JSON.stringify({ name: "own", devDependencies: DEPENDENCIES }),
      "hardhat.config.js": CONFIG,
      "contracts/BorrowLimit.sol": read("docs/example/contracts/BorrowLimit.sol").replace(
        /pragma .*/,
        "pragma solidity 0.8.19;",
      ),
      "contracts/Imports.sol": [
        "// SPDX-License-Identifier: MIT",
        "pragma solidity 0.8.19;",
        ...imports,
      ].join("\n"),
      "test/limit.js": TEST,
    });

    const tarball = project.run("Pack", "npm", "pack", packed, "--loglevel=error").trim();
    rmSync(packed, { recursive: true });
    project.run("Install", "npm", ...INSTALL, `./${tarball}`);
  });

  after(() => {
    rmSync(folder, { recursive: true });
  });

  it("compiles the interfaces and the mock, which serves a test", () => {
    expect(project.run("Test", "hardhat", "test")).to.contain("1 passing");
  });

  it("is told what the kit for tests needs", () => {
    const program =
      'import("@breakwater/contracts/testing/suite.js").catch(({ message }) => console.log(message))';

    expect(project.run("Import", "node", "--eval", program)).to.contain(
      "needs Hardhat 3 and ethers 6, and this project has Hardhat 2.26.2 and ethers 5.8.0",
    );
  });
});
