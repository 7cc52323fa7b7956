import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { claimFolder } from "../../../scripts/fork/folder.ts";

describe("The folder of a run on a fork", () => {
  it("replaces that of an earlier run, but not that of a run under way", () => {
    const parent = mkdtempSync(join(tmpdir(), "breakwater-folder-"));
    const folder = join(parent, "rehearsal");
    mkdirSync(join(folder, "earlier"), { recursive: true });

    claimFolder(folder);
    mkdirSync(join(folder, "present"));

    expect(() => {
      claimFolder(folder);
    }).to.throw("Another run uses");
    expect(readdirSync(folder)).to.deep.equal(["present"]);
    rmSync(parent, { recursive: true });
  });
});
