import { expect } from "chai";
import { countFalls } from "../../../scripts/judge/measure.ts";
import { rateGain } from "../../../scripts/judge/verdict.ts";

describe("The verdict on a model's gain", () => {
  const cases = [
    ["a clear loss", -0.05, -0.08, -0.02, -0.06, "worse"],
    ["a clear gain", 0.05, 0.02, 0.08, -0.06, "better"],
    ["a sure but tiny loss", -0.005, -0.008, -0.002, -0.06, "level"],
    ["no difference within wide bounds", 0, -0.09, 0.09, -0.06, "none"],
    ["a large gain that may be luck", 0.03, -0.01, 0.039, -0.06, "none"],
    ["a small loss that a constant would have too", -0.015, -0.03, 0.01, -0.015, "none"],
    ["a result without bounds", 0, null, null, -0.06, "none"],
  ] as const;

  for (const [what, mean, lo, hi, constantGain, verdict] of cases) {
    it(`is "${verdict}" for ${what}`, () => {
      expect(rateGain({ mean, lo, hi }, constantGain)).to.equal(verdict);
    });
  }
});

describe("The count of separate falls", () => {
  it("grows neither with assets that fall together, nor shrinks with steady ones", () => {
    const falling = [-0.1, -0.1, 0, 0, -0.1];
    const count = (...assets: readonly number[][]): number => {
      const asset = Uint16Array.from(assets.flatMap((days, number) => days.map(() => number)));
      const hour = Int32Array.from(assets.flatMap((days) => days.map((_, day) => 24 * day)));
      const moments = Float64Array.from(hour, (one) => 3_600 * one);

      return countFalls(
        { rows: { length: hour.length, asset, hour }, moments, min24: Float64Array.from(assets.flat()) },
        5_00,
      );
    };
    const steady = Array<number[]>(9).fill([0, 0, 0, 0, 0]);

    expect([
      count(falling),
      count(falling, falling),
      count(falling, ...steady),
      count(...steady),
    ]).to.deep.equal([2, 2, 2, 0]);
  });
});
