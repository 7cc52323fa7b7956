import { expect } from "chai";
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
