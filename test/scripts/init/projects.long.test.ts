import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { writeCommands } from "../../../scripts/tools/pack/commands.ts";
import { INSTALL } from "../../../scripts/tools/pack/example.ts";
import { Project } from "../../../scripts/tools/pack/project.ts";
import { makeTarball, ROOT } from "../../../scripts/tools/pack/sources.ts";

const LENDER = "contracts/SimpleLender.sol";

describe("The projects of init, outside the repository", function () {
  this.timeout(1_800_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-init-"));

  function install(name: string): Project {
    const project = new Project(folder, name, {
      "package.json": readFileSync(join(folder, name, "package.json"), "utf8"),
    });
    project.run("Install", "npm", ...INSTALL);

    return project;
  }

  function pinCompiler(project: Project, version: string): void {
    project.write({ [LENDER]: project.read(LENDER).replace("^0.8.20", version) });
    project.run("Install the compiler", "npm", ...INSTALL, `solc@${version}`);
  }

  after(() => {
    rmSync(folder, { recursive: true });
  });

  it("passes under Foundry from a clone, also with a lender that is pinned to Solidity 0.8.20", () => {
    execFileSync(process.execPath, [join(ROOT, "scripts/pack/bin.js"), "init", "forge", "--foundry"], {
      cwd: folder,
    });
    const project = install("forge");
    expect(project.run("Test", "npm", "test")).to.contain("3 tests passed, 0 failed");

    pinCompiler(project, "0.8.20");
    expect(project.run("Test", "npm", "test"))
      .to.contain("Solc 0.8.20")
      .and.contain("3 tests passed, 0 failed");

    project.write({ "foundry.toml": `${project.read("foundry.toml")}evm_version = "shanghai"\n` });
    expect(project.run("Test", "bash", "-c", "! npm test")).to.contain("needs the EVM version Cancun");
  });

  it("passes under Hardhat from the package, also with a lender that is pinned to Solidity 0.8.26", async () => {
    const tools = new Project(folder, "tools", {});
    tools.run(
      "Install",
      "npm",
      ...INSTALL,
      makeTarball(await writeCommands(".breakwater/pack/init"), folder),
    );
    tools.run("Write the project", "breakwater", "init", "../hardhat");

    const project = install("hardhat");
    expect(project.run("Test", "bash", "-c", "npm test 2>&1"))
      .to.contain("27 passing (3 solidity, 24 mocha)")
      .and.not.contain("Contract code size");

    pinCompiler(project, "0.8.26");
    expect(project.run("Test", "npm", "test"))
      .to.contain("solc 0.8.26")
      .and.contain("27 passing");

    project.write({
      "hardhat.config.ts": project.read("hardhat.config.ts").replace("testing/artifacts", "abi"),
    });
    expect(project.run("Test", "bash", "-c", "! hardhat test solidity")).to.contain(
      "let tests read that folder",
    );
  });
});
