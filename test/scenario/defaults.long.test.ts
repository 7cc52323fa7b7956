import { expect } from "chai";
import { expectNearly } from "../fixtures/nearly.ts";
import { listLossFiles } from "../../scripts/demo/incident/loss-file.ts";
import { replayFile } from "../bench/incidents/measure.ts";
import { drawTable } from "../bench/incidents/table.ts";

const replay = (name: string) => replayFile(listLossFiles().find((file) => file.endsWith(`${name}.json`))!);

describe("The files that the draft, deploy and config write for a public chain", function () {
  this.timeout(900_000);

  it("limit Qubit's unbacked loans by caps, and then freeze the pool", async () => {
    const row = await replay("qubit");

    expectNearly(row.unprotectedUsd, row.reportedUsd, 0.01 * row.reportedUsd);
    expectNearly(row.earlierUsd, row.unprotectedUsd, 0.01 * row.reportedUsd);
    expect(row.withoutNodesUsd).to.be.below(row.unprotectedUsd / 4);
    expect(row.nowUsd).to.be.within(1e6, row.withoutNodesUsd / 2);
    expect(drawTable([row])).to.match(/caps \d+\.\d, supply-jump after \d+ s[^]*at least half in 1 of 1/);
  });

  it("save nothing of a liquidation at a price that is 2.85 % too low, and the table says so", async () => {
    const row = await replay("aave-wsteth");

    expectNearly(row.nowUsd, row.reportedUsd, 0.02 * row.reportedUsd);
    expect(drawTable([row])).to.match(/ 0 % +\| nothing[^]*at least half in 0 of 1/);
  });
});
