import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { ROOT } from "../../../scripts/tools/pack/sources.ts";

const FILES = {
  "package.json": '{ "name": "sample", "version": "1.0.0", "type": "module" }',
  "hardhat.config.ts": `import { config } from ${JSON.stringify(join(ROOT, "hardhat.config.ts"))};
export default {
  plugins: config.plugins,
  tasks: config.tasks.filter(({ id }) => id[0] === "test"),
  solidity: { compilers: config.solidity.compilers.slice(0, 1) },
};`,
  "test/Sample.t.sol": `pragma solidity 0.8.37;
contract SampleTest {
    function test_Quiet() external {}
    function test_Broken() external pure { revert("a reason in Solidity"); }
}`,
  "test/sample.test.ts": `it("is Quiet", () => {});
it("is left out");
it("is broken", () => { throw Object.assign(new Error("a reason in Mocha"), { actual: 1n }); });`,
  "test/dying.test.ts": 'it("ends its process", () => process.exit(0));',
  "test/only.test.ts": 'it.only("hides the others", () => {});',
  "test/rejecting.test.ts": `it("leaves a rejection", async () => {
  void Promise.reject(new Error("a reason that nobody handles"));
  await new Promise(() => {});
});`,
  "test/unloadable.test.ts": 'throw new Error("a reason at the start");',
};

function runSample(...args: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), "breakwater-summary-"));
  mkdirSync(join(cwd, "test"));
  symlinkSync(join(ROOT, "node_modules"), join(cwd, "node_modules"));
  for (const [file, text] of Object.entries(FILES)) writeFileSync(join(cwd, file), text);

  const env = { PATH: process.env["PATH"], CI: "true", NO_COLOR: "1", BREAKWATER_TEST_SUMMARY: "true" };
  const result = spawnSync(process.execPath, ["node_modules/.bin/hardhat", "test", ...args], {
    cwd,
    env,
    encoding: "utf8",
  });
  rmSync(cwd, { recursive: true });

  return result;
}

describe("The summary of npm test", () => {
  for (const file of ["test/Sample.t.sol", "test/sample.test.ts"])
    it(`fails only where --grep matches no test of ${file}`, () => {
      expect(runSample(file, "--grep", "Quiet").status).to.equal(0);

      const { status, stderr } = runSample(file, "--grep", "Nowhere");
      expect(stderr).to.contain("No test's name matches --grep Nowhere");
      expect(status).to.equal(1);
    });

  it("gives the reason of each failure, only counts the other tests, and fails", () => {
    const { status, stdout, stderr } = runSample(
      ...Object.keys(FILES).filter((file) => file.startsWith("test/")),
    );

    expect(stdout, stderr).to.contain("a reason in Solidity").and.contain("a reason in Mocha");
    expect(stdout)
      .to.match(/rest\W+2\W+6\W+1/)
      .and.not.contain("Quiet");
    expect(stdout).to.contain("1 failed in test/unloadable.test.ts").and.contain("a reason at the start");
    expect(stdout).to.contain("1 failed in test/dying.test.ts").and.contain('"ends its process"');
    expect(stdout).to.contain("a reason that nobody handles").and.contain("1 failed in test/only.test.ts");
    expect(status).to.equal(1);
  });
});

describe("The options of npm test", () => {
  const REFUSALS = {
    "--scope core test/contracts/RiskOracle.submit.test.ts": "Name either --scope or files",
    "--scope rest --coverage": "needs a scope of contracts",
    "--long --scope core --coverage": "only with named files",
    "--resume": "goes on with npm run test:long",
  };

  for (const [line, reason] of Object.entries(REFUSALS)) {
    it(`refuses ${line}`, () => {
      const args = ["scripts/tools/test.ts", ...line.split(" ")];
      const { status, stderr } = spawnSync(process.execPath, args, { cwd: ROOT, encoding: "utf8" });

      expect(stderr).to.contain(reason);
      expect(status).to.equal(2);
    });
  }
});
