import { readFileSync } from "node:fs";
import { expect } from "chai";
import { replay } from "../../scripts/demo/crisis/worth.ts";
import { count } from "../../scripts/demo/screen.ts";
import { readRecordedRun } from "../bench/draws.ts";

describe("The recorded Black Thursday", function () {
  this.timeout(60_000);

  it("is what today's borrowers and keepers do in memory, in both pools, apart from interest", async () => {
    const run = await readRecordedRun();
    const paper = await replay(run, run.seed);
    for (const name of ["guarded", "control"] as const) {
      const [chain, memory] = [run.hours.at(-1)![name], paper[name].at(-1)!];
      // A small difference of large sums, so interest shows more in it.
      expect(memory.badDebtUsd / chain.badDebtUsd, `${name} bad debt`).to.be.within(0.98, 1.02);
      const keys = [
        "liquidatedUsd",
        "newLoansUsd",
        "repaidUsd",
        "borrowersPaidUsd",
        "borrowersOwnUsd",
      ] as const;
      for (const key of keys) expect(memory[key] / chain[key], `${name} ${key}`).to.be.within(0.99, 1.01);
    }
  });

  it("ends with the figures that README gives", async () => {
    const { guarded, control } = (await readRecordedRun()).result;
    const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
    for (const key of ["borrowersPaidUsd", "badDebtUsd"] as const)
      expect(readme).to.include(`| ${count(control[key])} → ${count(guarded[key])} |`);
  });

  it("has steward and guardian act on scores, and the guardian neither freeze nor set an LTV of 0", async () => {
    const { hours, result } = await readRecordedRun();
    expect(new Set(result.actions.map(({ by }) => by))).to.deep.equal(new Set(["steward", "guardian"]));
    expect(
      Math.max(...hours.flatMap(({ markets }) => Object.values(markets).map(({ rung }) => rung))),
    ).to.equal(1);
  });
});
