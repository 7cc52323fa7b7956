import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { expect } from "chai";
import { network } from "hardhat";
import { deploySimpleLender } from "../../docs/example/test/worlds.ts";
import { anEndpoint } from "../scripts/assess/anEndpoint.ts";
import { refusalOf } from "../scripts/assess/assessing.ts";
import { copyRepository } from "../fixtures/aForkedRepository.ts";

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
    const fork = copyRepository("reader");
    try {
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
