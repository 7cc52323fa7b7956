import { expect } from "chai";
import { commonModeBps } from "../../../../research/monitors/features/peg.ts";
import type { PegEngine } from "../../../../research/monitors/features/peg.ts";
import { PEG_FEATURES } from "../../../../research/monitors/features/schemas.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";
import { fall, PEG_ASSETS, pegEngineAfter, pegPath, rowOf } from "./peg-synthetic.ts";
import { FIRST_HOUR } from "../../../committee/scoring/features/synthetic.ts";

/** After so many hours a row is the same whenever the engine was started: a week of runs and what is bridged. */
const WARM_UP_HOURS = 176;

function newest(engine: PegEngine, asset: string): Record<string, number> {
  const row = rowOf(engine, asset);
  return Object.fromEntries(PEG_FEATURES.map(({ name }, i) => [name, row[i] ?? NaN]));
}

describe("PegEngine", () => {
  it("has no row before a week is known, nor for an hour without a price", () => {
    const path = pegPath({ seed: 2, hours: 200 });
    expect(newest(pegEngineAfter(path.slice(0, 100)), "AAA")["missing"]).to.equal(1);
    expect(newest(pegEngineAfter(path), "AAA")["missing"]).to.equal(0);
    const gap = { hour: FIRST_HOUR + 200 * 3600, closes: { BBB: 1, CCC: 1, DDD: 1, EEE: 1 } };
    const after = pegEngineAfter([...path, gap]);
    expect(newest(after, "AAA")["missing"]).to.equal(1);
    expect(newest(after, "BBB")["missing"]).to.equal(0);
  });

  it("gives the depth, the change and the run of a depeg as they are", () => {
    const down = fall(300, 30, 150);
    const path = pegPath({ seed: 3, hours: 311, shift: (asset, i) => (asset === "AAA" ? down(i) : 0) });
    const row = newest(pegEngineAfter(path), "AAA");
    const bps = (hour: number): number => ((path[hour]!.closes["AAA"] ?? NaN) - 1) * 10_000;
    expectNearly(row["deviation"], bps(310) / 100, 1e-3);
    expectNearly(row["depth"], Math.log1p(-bps(310) / 10), 1e-3);
    expectNearly(row["change6"], (bps(310) - bps(304)) / 100, 1e-3);
    // Beyond 100 bps from the fourth hour of the fall to the tenth: seven hours.
    expectNearly(row["run100"], Math.log1p(7) / Math.log1p(168), 1e-6);
    expect(row["commonMode"]).to.satisfy((value: number) => value > -0.05 && value <= 0);
    expect(row["premium"]).to.equal(0);
  });

  it("takes out what all assets of the feed share: a vendor's artefact is no depeg", () => {
    const down = fall(300, 400, 400);
    const path = pegPath({ seed: 4, hours: 306, shift: (_, i) => down(i) });
    const row = newest(pegEngineAfter(path), "AAA");
    expect(row["commonMode"]).to.satisfy((value: number) => value < -3.9);
    expect(row["depth"]).to.satisfy((value: number) => value < Math.log1p(1));
    expect(row["run20"]).to.equal(0);
  });

  it("does not let two pegs that break together hide each other", () => {
    const down = fall(300, 100, 500);
    const broken = new Set(["AAA", "BBB"]);
    const path = pegPath({ seed: 5, hours: 306, shift: (asset, i) => (broken.has(asset) ? down(i) : 0) });
    const engine = pegEngineAfter(path);
    for (const asset of broken)
      expect(newest(engine, asset)["deviation"]).to.satisfy((percent: number) => percent < -4.9);
  });

  it("gives the same bits whenever it was started", () => {
    const path = pegPath({ seed: 6, hours: 900, missing: 0.05, shift: (_, i) => 40 * Math.sin(i / 90) });
    const whole = pegEngineAfter(path);
    const late = pegEngineAfter(path.slice(900 - WARM_UP_HOURS - 1));
    for (const asset of PEG_ASSETS) {
      expect([...rowOf(late, asset)]).to.deep.equal([...rowOf(whole, asset)]);
    }
  });
});

describe("commonModeBps", () => {
  it("is the highest of few others, the upper quarter of many, and never above zero", () => {
    expect(commonModeBps([-400, -390, -410], 0)).to.equal(-390);
    expect(commonModeBps([-400, 5, -410], 0)).to.equal(0);
    expect(commonModeBps([-400, NaN, NaN], 0)).to.equal(0);
    expect(commonModeBps([0, -100, -300, -200, -50, NaN], 0)).to.equal(-100);
  });
});
