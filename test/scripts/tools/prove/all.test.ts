import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";

const ALL = join(import.meta.dirname, "../../../../scripts/tools/prove/all.ts");

describe("npm run prove:all", () => {
  const folder = mkdtempSync(join(tmpdir(), "prove-all-"));
  after(() => {
    rmSync(folder, { recursive: true });
  });
  const program = (name: string, script: string): void => {
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`);
    chmodSync(join(folder, name), 0o755);
  };
  /** Runs it where the proofs do as `npm` says; gives the exit code and the proofs that ran. */
  const prove = (npm: string, ...args: readonly string[]) => {
    const calls = join(folder, "calls");
    writeFileSync(calls, "");
    program("npm", `echo $2 >> ${calls}; echo "$2 says so"; ${npm}`);
    const env = { ...process.env, PATH: [folder, process.env["PATH"]].join(delimiter) };
    const { status } = spawnSync(process.execPath, [ALL, "--out", folder, ...args], { env });
    return { status, ran: readFileSync(calls, "utf8").trim().split("\n") };
  };
  const row = (name: string): string | undefined =>
    readFileSync(join(folder, "proofs.md"), "utf8")
      .split("\n")
      .find((line) => line.includes(`prove:${name}`));

  it("goes on after an interruption with what has not passed on this commit", () => {
    program("git", '[ "$1" = status ] || echo 0123456789ab');
    const interrupted = prove("[ $2 != prove:static ] || exit 1; [ $2 != prove:symbolic ] || kill -9 $PPID");
    expect(interrupted.status).to.equal(null);
    expect(interrupted.ran).to.deep.equal([
      "test",
      "test:long",
      "prove:invariants",
      "prove:static",
      "prove:symbolic",
    ]);
    expect(row("invariants")).to.match(/passed .* 0123456789ab .* prove:invariants says so/);
    expect(row("static")).to.include("**failed**");

    const { status, ran } = prove("exit 0", "--minutes", "0");
    expect(status).to.equal(0);
    expect(ran).to.deep.equal(["prove:static", "prove:symbolic", "prove:snapshots", "prove:coverage"]);
    expect(row("static")).to.include("passed");
  });

  it("runs what is named, and keeps what others gave on an earlier commit", () => {
    program("git", '[ "$1" = status ] || echo ba9876543210');
    const { status, ran } = prove("exit 1", "static");
    expect(status).to.equal(1);
    expect(ran).to.deep.equal(["prove:static"]);
    expect(row("static")).to.include("ba9876543210");
    expect(row("invariants")).to.include("0123456789ab");
  });
});
