import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { FORGE, INSTALL } from "../../../../scripts/tools/pack/example.ts";
import { Project } from "../../../../scripts/tools/pack/project.ts";
import { read, ROOT } from "../../../../scripts/tools/pack/sources.ts";

describe("A Foundry project with this repository in lib/", () => {
  it("compiles every contract within the size limit, and tests its own against the mock", function () {
    this.timeout(1_800_000);
    const folder = mkdtempSync(join(tmpdir(), "breakwater-foundry-"));
    const manual = /## With Foundry\n[\s\S]*?npm install (.*)[\s\S]*?```toml\n([\s\S]*?)```/.exec(
      read("docs/your-own-market.md"),
    );
    const [, packages = "", settings = ""] = manual ?? [];
    const installed = globSync(["foundry.toml", "contracts/**/*.{sol,toml}"], { cwd: ROOT });
    const imports = globSync("contracts/**/*.sol", { cwd: ROOT }).map(
      (file, i) => `import "@breakwater/${file}" as File${i};\n`,
    );
    try {
      const project = new Project(folder, "project", {
        ...Object.fromEntries(installed.map((file) => [`lib/breakwater/${file}`, read(file)])),
        "foundry.toml": settings,
        "forge.cjs": read("docs/example/forge.cjs"),
        "solc.cjs": read("docs/example/solc.cjs"),
        "src/All.sol": `pragma solidity 0.8.37;\n${imports.join("")}`,
        "src/BorrowLimit.sol": read("docs/example/contracts/BorrowLimit.sol"),
        "test/BorrowLimit.t.sol": read("docs/example/test/BorrowLimit.t.sol").replace(
          "../contracts/",
          "../src/",
        ),
      });
      project.run("Install", "npm", ...INSTALL, ...packages.split(" "), FORGE, "solc@0.8.37");
      // With --sizes forge fails for a contract above the limit.
      expect(project.run("Build", "./forge.cjs", "build", "--sizes")).to.match(/\| RiskOracle +\|/);
      expect(project.run("Test", "./forge.cjs", "test")).to.contain("2 tests passed, 0 failed");
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
