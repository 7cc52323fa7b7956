import { expect } from "chai";
import { USUAL_BUDGET } from "../../../scripts/live-pool/options.ts";
import { chooseBudget } from "../../../scripts/live-pool/search.ts";

describe("The budget of a search by assess", () => {
  it("has no end where the whole search can finish", () => {
    expect(chooseBudget(10_000_000, 0, 10_000)).to.equal(Infinity);
    expect(chooseBudget(10_000_000, 0, 10)).to.equal(USUAL_BUDGET);
  });

  it("covers a day on Ethereum since the last run, but not one on Arbitrum", () => {
    expect(chooseBudget(1_007_200, 7_200, 10)).to.be.within(720 + USUAL_BUDGET, 1_200);
    expect(chooseBudget(1_345_600, 345_600, 10)).to.equal(USUAL_BUDGET);
  });
});
