import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { describePlan, drawPlan } from "./plan.ts";

/** These four seeds mix most kinds of fault. */
const FIRST = 100;
const SEEDS = 4;

describe("The simulation of a crash", function () {
  this.timeout(1_200_000);

  it("finds every action of the nodes in time or explained", () => {
    const args = [join(import.meta.dirname, "main.ts"), "--seed", String(FIRST), "--seeds", String(SEEDS)];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });

    expect(status, stdout + stderr).to.equal(0);
    for (let seed = FIRST; seed < FIRST + SEEDS; seed++)
      expect(stdout).to.include(`ok    seed ${seed}: ${describePlan(drawPlan(seed))}`);
    for (const action of ["report", "hook", "freeze", "repayment", "alert"])
      expect(stdout).to.match(new RegExp(`^${action}: [1-9]\\d* were due`, "m"));
  });
});
