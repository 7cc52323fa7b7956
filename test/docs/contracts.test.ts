import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect } from "chai";
import { listDeployableSources } from "../../scripts/tools/releases/contracts.ts";

describe("contracts/README.md", () => {
  it("has each deployable contract in one row of its table, and no other", () => {
    const readme = readFileSync(`${import.meta.dirname}/../../contracts/README.md`, "utf8");
    const [table] = /^\| contracts [^]*?\n\n/m.exec(readme)!;
    const firstCells = table.match(/^\| `[^|]+/gm)!.join();
    const listed = [...firstCells.matchAll(/`(\w+)`/g)].map(([, name]) => name);

    expect(listed.sort()).to.deep.equal(
      listDeployableSources()
        .map((file) => basename(file, ".sol"))
        .sort(),
    );
  });
});
