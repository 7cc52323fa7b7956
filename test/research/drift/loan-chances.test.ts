import { expect } from "chai";
import { describeLoanChances, tallyChances } from "../../../research/drift/loan-chances.ts";

describe("tallyChances", () => {
  it("sets each range of chances against its falls, and counts their weeks", () => {
    const ranges = tallyChances([
      { time: 0, chance: 0.1, fell: true },
      { time: 3_600, chance: 0.7, fell: true },
      { time: 0, chance: 0.005, fell: false },
    ]);

    expect(describeLoanChances(ranges).split("\n")).to.deep.equal([
      "0.1 to 1 %: 1 forecasts, mean 0.50 %, fell 0.00 % (0 in 0 weeks), 0.0 times as often",
      "10 to 100 %: 2 forecasts, mean 40.00 %, fell 100.00 % (2 in 1 weeks), 2.5 times as often",
    ]);
  });
});
