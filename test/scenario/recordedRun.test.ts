import { readFileSync } from "node:fs";
import { expect } from "chai";
import { replay } from "../../scripts/demo/crisis/worth.ts";
import { count } from "../../scripts/demo/screen.ts";
import { readRecordedRun } from "../bench/draws.ts";

describe("The recorded Black Thursday", function () {
  this.timeout(60_000);

  it("has an unguarded pool that fares as today's borrowers do in memory, apart from interest", async () => {
    const run = await readRecordedRun();
    const chain = run.hours.at(-1)!.control;
    const memory = (await replay(run, run.seed)).control.at(-1)!;

    // A small difference of large sums, so interest shows more in it.
    expect(memory.badDebtUsd / chain.badDebtUsd, "bad debt").to.be.within(0.98, 1.02);
    for (const key of [
      "liquidatedUsd",
      "newLoansUsd",
      "repaidUsd",
      "borrowersPaidUsd",
      "borrowersOwnUsd",
    ] as const)
      expect(memory[key] / chain[key], key).to.be.within(0.99, 1.01);
  });

  it("has the figures of today's modelled keepers, which lie within a tenth of the shipped keeper's", async () => {
    const run = await readRecordedRun();
    const { guarded: chain, worth } = run.result;
    const memory = (await replay(run, run.seed)).guarded.at(-1)!;

    for (const key of ["badDebtUsd", "borrowersPaidUsd", "borrowersOwnUsd"] as const) {
      expect(Math.round(memory[key]), key).to.equal(worth.modelled.guarded[key]);
      expect(memory[key] / chain[key], key).to.be.within(0.9, 1.1);
    }
  });

  it("ends with the figures that README gives", async () => {
    const { guarded, control } = (await readRecordedRun()).result;
    const sides = [control, guarded];
    const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
    for (const key of ["borrowersPaidUsd", "badDebtUsd"] as const)
      expect(readme).to.include(`| ${sides.map((side) => count(side[key])).join(" | ")} |`);
  });

  it("has steward and guardian act on scores, and the guardian neither freeze nor set an LTV of 0", async () => {
    const { hours, result } = await readRecordedRun();
    expect(new Set(result.actions.map(({ by }) => by))).to.deep.equal(new Set(["steward", "guardian"]));
    expect(
      Math.max(...hours.flatMap(({ markets }) => Object.values(markets).map(({ rung }) => rung))),
    ).to.equal(1);
  });
});
