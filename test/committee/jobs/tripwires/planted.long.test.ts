import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { RELEASED_FAULTS } from "./planted.ts";

describe("The properties of the tripwires find the fault that", () => {
  for (const name of Object.keys(RELEASED_FAULTS)) {
    it(name, () => {
      const args = [join(import.meta.dirname, "planted.ts"), name];
      const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
      expect(stdout, stderr).to.match(/^Seed \d+: AssertionError/);
    });
  }
});
