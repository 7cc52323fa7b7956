import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { network } from "hardhat";
import { deploySimpleLender } from "../../docs/example/test/worlds.ts";
import { anEndpoint } from "../scripts/assess/anEndpoint.ts";
import { refusalOf } from "../scripts/assess/assessing.ts";

const ROOT = join(import.meta.dirname, "..", "..");

/** Applies the manual's `diff` block to the table: each added line goes behind the line that stands before it there. */
function withTheRow(table: string): string {
  const manual = readFileSync(join(ROOT, "docs/your-own-market.md"), "utf8");
  const added = [...manual.matchAll(/^ (.+)\n\+(.+)$/gm)];
  expect(added).to.have.length(2);
  return added.reduce(
    (text, [, before = "", line = ""]) => text.replace(before, `${before}\n${line}`),
    table,
  );
}

describe("A fork's own protocol", function () {
  this.timeout(300_000);

  it("is unknown without its folder", async () => {
    const connection = await network.create();
    const { target } = await deploySimpleLender(connection);
    const endpoint = await anEndpoint(connection.provider);
    const refusal = await refusalOf("--rpc", endpoint.url, "--pool", target).finally(endpoint.close);
    expect(refusal).to.include(
      "is no Aave v3 pool, Compound v3 market, Compound v2 pool, Venus pool or Morpho vault",
    );
  });

  it("gets a score, tripwires and assess by one folder and one row, as the manual says", () => {
    const fork = mkdtempSync(join(tmpdir(), "breakwater-fork-"));
    try {
      for (const name of [
        "app",
        "committee",
        "scripts",
        "test",
        "docs",
        "contracts",
        "deployments",
        "types",
        "package.json",
        "hardhat.config.ts",
      ])
        cpSync(join(ROOT, name), join(fork, name), { recursive: true });
      for (const name of ["node_modules", "artifacts", "cache"])
        symlinkSync(join(ROOT, name), join(fork, name));
      cpSync(join(fork, "docs/protocols/simple-lender"), join(fork, "committee/pool/simple-lender"), {
        recursive: true,
      });
      const table = join(fork, "committee/pool/protocols.ts");
      writeFileSync(table, withTheRow(readFileSync(table, "utf8")));
      const args = ["test", "mocha", "--no-compile", "test/integration/inTheFork.ts"];
      const { status, stdout, stderr } = spawnSync(process.execPath, ["node_modules/.bin/hardhat", ...args], {
        cwd: fork,
        encoding: "utf8",
        timeout: 280_000,
      });
      expect(status, stdout + stderr).to.equal(0);
      expect(stdout).to.include("3 passing");
    } finally {
      rmSync(fork, { recursive: true });
    }
  });
});
