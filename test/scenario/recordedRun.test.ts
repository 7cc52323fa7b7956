import { readFileSync } from "node:fs";
import { expect } from "chai";
import { replay } from "../../scripts/demo/crisis/worth.ts";
import type { Side } from "../../scripts/simulation/market.ts";
import { readRecordedRun } from "../bench/draws.ts";

describe("The recorded Black Thursday", function () {
  this.timeout(60_000);

  it("is what today's borrowers do in memory, in both pools, to a hundredth", async () => {
    const run = await readRecordedRun();
    const paper = await replay(run, run.seed);
    for (const name of ["guarded", "control"] as const) {
      const [chain, memory] = [run.hours.at(-1)![name], paper[name].at(-1)!];
      const keys: readonly (keyof Side)[] = ["badDebtUsd", "liquidatedUsd", "newLoansUsd", "repaidUsd"];
      for (const key of keys) expect(memory[key] / chain[key], `${name} ${key}`).to.be.within(0.99, 1.01);
    }
  });

  it("says at its end what README says", async () => {
    const { summary, byTurnover } = (await readRecordedRun()).result.worth;
    const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
    for (const text of [summary, ...byTurnover]) expect(readme).to.include(text);
  });
});
