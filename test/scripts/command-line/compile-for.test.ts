import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "../../..");

describe("compileFor", () => {
  it("fails in a clone that lacks the compiler's script, instead of running old contracts", () => {
    const clone = mkdtempSync(join(tmpdir(), "breakwater-clone-"));
    for (const path of ["package.json", "committee/lib", "scripts/command-line"]) {
      cpSync(join(ROOT, path), join(clone, path), { recursive: true });
    }

    const program =
      'import("./scripts/command-line/compile-for.ts").then(({ compileFor }) => compileFor("all"))';
    const { status, stderr } = spawnSync(process.execPath, ["-e", program], { cwd: clone, encoding: "utf8" });
    rmSync(clone, { recursive: true });

    expect(status).to.equal(1);
    expect(stderr).to.contain("compile.mjs is missing: restore it from the repository.");
  });
});
