import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { makeRunFolder } from "../../../scripts/local-chain/run-folder.ts";

describe("makeRunFolder", () => {
  it("gives runs that start in the same second a folder each", () => {
    const parent = mkdtempSync(join(tmpdir(), "breakwater-runs-"));
    const root = join(parent, "not", "made", "yet");
    try {
      const folders = [1, 2, 3].map(() => makeRunFolder(root, "20200312T060000"));
      const names = ["20200312T060000", "20200312T060000-2", "20200312T060000-3"];
      expect(folders).to.deep.equal(names.map((name) => join(root, name)));
      expect(readdirSync(root).sort()).to.deep.equal(names);
    } finally {
      rmSync(parent, { recursive: true });
    }
  });
});
