import { expect } from "chai";
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const HOOKS = pathToFileURL(
  join(import.meta.dirname, "../../../../scripts/tools/hardhat/mocha-hooks.ts"),
).href;

describe("A process that runs tests", () => {
  it("reports a failure that holds integers", async () => {
    const folder = mkdtempSync(join(tmpdir(), "mocha-hooks-"));
    try {
      const file = join(folder, "worker.mjs");
      writeFileSync(file, `await import("${HOOKS}"); process.send({ actual: [1n], expected: [2n] });`);
      const [message] = (await once(fork(file), "message")) as [unknown];
      expect(message).to.deep.equal({ actual: ["1"], expected: ["2"] });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
