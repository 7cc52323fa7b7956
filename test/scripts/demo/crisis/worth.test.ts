import { expect } from "chai";
import { roundsOf } from "../../../../scripts/demo/crisis.ts";
import { replay, worthOf } from "../../../../scripts/demo/crisis/worth.ts";
import type { Played } from "../../../../scripts/demo/crisis/worth.ts";
import type { MarketHour } from "../../../../scripts/demo/recording.ts";
import { readParameters } from "../../../../scripts/deploy/parameters.ts";
import type { Side } from "../../../../scripts/simulation/market.ts";
import { openingOf } from "../../../../scripts/simulation/paper-market.ts";
import { byCollateral } from "../../../../scripts/simulation/price-path.ts";
import { partOf } from "../../../fixtures/runScenario.ts";

/** A part of a scenario in which every collateral stands on one rung all the time. */
async function aRun(name: string, from: string, rung: number): Promise<Played> {
  const plot = partOf(name, from, 20);
  const opening = openingOf(await readParameters("demo"), plot.path);
  const markets = byCollateral((asset) => {
    const ltvBps = rung === 0 ? Math.round(opening.anchor[asset].ltv * 10_000) : 0;
    return { ltvBps, rung } as MarketHour;
  });
  const rounds = roundsOf(plot).map((index) => {
    return { hour: plot.path.hours[index]!, markets, guarded: {} as Side, control: {} as Side };
  });
  const { guarded, control } = await replay({ ...plot, opening, hours: rounds }, plot.seed);
  const hours = rounds.map((round, i) => ({ ...round, guarded: guarded[i]!, control: control[i]! }));
  return { ...plot, opening, hours };
}

describe("worthOf", function () {
  this.timeout(60_000);

  it("finds no saving and no cost where nothing was done", async () => {
    const { ranges, summary, byTurnover } = await worthOf(await aRun("black-thursday", "2020-03-12T08", 0));
    for (const range of ranges)
      expect(range).to.deep.include({ keptShare: 1, keptShares: [1, 1], withheldShare: 0 });
    expect(summary).to.include("No borrowing was withheld");
    expect(byTurnover).to.have.length(4);
  });

  it("counts all new loans as the cost of a frozen pool, loops too, and saves more the faster loans turn over", async () => {
    const { ranges, summary } = await worthOf(await aRun("black-thursday", "2020-03-12T08", 3));
    expect(ranges.map(({ withheldShare }) => withheldShare)).to.deep.equal([1, 1, 1, 1]);
    expect(ranges.at(-1)!.keptShare! < ranges[0]!.keptShare!).to.equal(true);
    expect(summary).to.include("100 % of the twin's new loans");
  });

  it("says when guarding does harm: a frozen pool takes no rescue in", async () => {
    const { ranges } = await worthOf(await aRun("black-thursday", "2020-03-12T08", 3));
    expect(ranges[0]!.keptShare! > 1).to.equal(true);
  });

  it("takes no share of a twin without bad debt", async () => {
    const { ranges, summary, byTurnover } = await worthOf(await aRun("calm", "2023-09-18T00", 2));
    expect(ranges.map(({ keptShare }) => keptShare)).to.deep.equal([null, null, null, null]);
    expect(byTurnover).to.deep.equal([]);
    expect(summary).to.include("its twin with USD 0. The cost is").and.not.include("other sets");
  });
});
