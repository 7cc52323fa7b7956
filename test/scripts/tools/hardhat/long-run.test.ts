import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { appendResult, beginRun } from "../../../../scripts/tools/hardhat/long-run.ts";

describe("A run of the long tests", () => {
  const FILES = ["quick", "slow", "failed", "interrupted"];
  let folder = "";
  let path = "";

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-journal-"));
    path = join(folder, "journal.jsonl");

    appendResult({ file: "quick", passed: 1, failed: 0, skipped: 0, seconds: 1 }, path);
    appendResult({ file: "slow", passed: 1, failed: 0, skipped: 0, seconds: 90 }, path);
    appendResult({ file: "failed", passed: 3, failed: 1, skipped: 0, seconds: 5 }, path);
    appendFileSync(path, '{"file":"interrupted","pas');
  });

  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("goes on with what has failed or not ended, also after a second interruption", () => {
    expect(beginRun(FILES, true, path)).to.deep.equal(["interrupted", "failed"]);

    appendResult({ file: "failed", passed: 4, failed: 0, skipped: 0, seconds: 5 }, path);
    expect(beginRun(FILES, true, path)).to.deep.equal(["interrupted"]);
  });

  it("counts no pass on other sources, and loses none to a run of other files", () => {
    expect(beginRun(FILES, true, join(folder, "other.jsonl"))).to.deep.equal([
      "interrupted",
      "slow",
      "failed",
      "quick",
    ]);

    beginRun(["quick"], false, path);
    expect(beginRun(FILES, true, path)).to.have.members(["interrupted", "failed", "quick"]);
  });

  it("begins anew with the slowest files, and forgets what had passed", () => {
    expect(beginRun(FILES, false, path)).to.deep.equal(["interrupted", "slow", "failed", "quick"]);
    expect(beginRun(FILES, true, path)).to.have.members(FILES);
  });
});
