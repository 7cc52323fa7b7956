import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { INSTALL, installExample } from "../../../scripts/pack/example.ts";
import { main as pack } from "../../../scripts/pack/main.ts";
import type { Project } from "../../../scripts/pack/project.ts";

const STRICT = ["--strict", "--noEmit", "--skipLibCheck", "--module", "nodenext", "--target", "es2022"];

describe("The example of docs/your-own-market.md, outside the repository and on the packed package", function () {
  this.timeout(1_800_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-example-"));
  const tarball = (pattern: string): string => join(folder, globSync(pattern, { cwd: folder })[0]!);
  let project: Project;
  before(async () => {
    await pack({ out: folder });
    const tools = ["typescript@6.0.3", "@types/node@24.19.2"];
    project = installExample(folder, "example", tarball("breakwater-contracts-*.tgz"), ...tools);
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  it("passes under Hardhat", () => {
    expect(project.run("Test", "hardhat", "test")).to.contain("25 passing (2 solidity, 23 mocha)");
  });

  it("has types that refuse a wrong name", () => {
    const wrong = project
      .read("test/scores.test.ts")
      .replace("await steward.tighten(", "// @ts-expect-error\nawait steward.tightn(");
    project.write({ "wrong.ts": wrong });
    const files = [
      "hardhat.config.ts",
      "types/ethers-contracts/hardhat.d.ts",
      "test/scores.test.ts",
      "test/properties.test.ts",
      "wrong.ts",
    ];
    const options = [...STRICT, "--allowImportingTsExtensions", "--types", "node,mocha"];
    expect(project.run("Check types", "tsc", ...options, ...files)).to.equal("");
  });

  it("passes under forge", () => {
    expect(project.run("Test", "forge", "test", "--use", "./solc.cjs")).to.contain(
      "2 tests passed, 0 failed",
    );
  });

  it("deploys with timelock and bonds through the package breakwater, which finds the project's own adapter", () => {
    project.run("Install breakwater", "npm", ...INSTALL, tarball("breakwater-[0-9]*.tgz"));

    expect(project.run("Deploy", "hardhat", "run", "deploy.js")).to.match(/RiskOracle: 0x\w{40}/);
  });

  it("fails with an adapter that obeys anybody", () => {
    const adapter = "contracts/SimpleLenderAdapter.sol";
    project.write({ [adapter]: project.read(adapter).replace("msg.sender != steward", "false") });
    expect(project.run("Test", "bash", "-c", "hardhat test mocha; echo exit $?"))
      .to.contain("1) reverts with OnlySteward for anyone else")
      .and.contain("exit 1");
  });
});
