import { expect } from "chai";
import { outcomesOf } from "../../../committee/page/outcomes.ts";
import type { Past } from "../../../committee/page/outcomes.ts";

const HOUR = 3_600;

/** Two-hour forecasts of a fall of 10 %. */
const past = (scoresBps: Past["scoresBps"], pricesUsd: Past["pricesUsd"]): Past => ({
  fallBps: 1_000,
  horizonSeconds: 2 * HOUR,
  times: pricesUsd.map((_, i) => i * HOUR),
  scoresBps,
  pricesUsd,
});

describe("outcomesOf", () => {
  it("counts the forecasts of each tenth, and those that the fall came after", () => {
    const prices = [100, 95, 90, 90, 90, 90];
    const { bins, days } = outcomesOf([
      past([1_900, 1_000, 10_000, 9_999, null, null], prices),
      past([1_500, null, null, null, null, null], prices.with(2, 90.1)),
    ]);
    expect(bins).to.deep.equal([
      { fromBps: 1_000, toBps: 2_000, forecasts: 3, fell: 1, meanBps: 1_467 },
      { fromBps: 9_000, toBps: 10_000, forecasts: 2, fell: 0, meanBps: 10_000 },
    ]);
    expect(days).to.equal(1);
  });

  it("compares the committee and each member with the base rate of the forecasts that it made", () => {
    const saidAt = (time: number) => [
      { member: 0, scoreBps: time === 0 ? 10_000 : 0 },
      { member: 1, scoreBps: time === 0 ? null : 5_000 },
    ];
    const { skill, members } = outcomesOf([
      { ...past([5_000, 5_000, null, null], [100, 90, 90, 90]), saidAt },
    ]);
    expect(skill).to.deep.equal({
      forecasts: 2,
      brierLoss: 0.25,
      meanBps: 5_000,
      baseRateBps: 5_000,
      baseLoss: 0.25,
    });
    expect(members).to.deep.equal([
      { member: 0, forecasts: 2, brierLoss: 0, meanBps: 5_000, baseRateBps: 5_000, baseLoss: 0.25 },
      { member: 1, forecasts: 1, brierLoss: 0.25, meanBps: 5_000, baseRateBps: 0, baseLoss: 0 },
    ]);
  });

  it("gives no credit for knowing that a stablecoin is stable", () => {
    const volatile = past([6_000, 6_000, null, null], [100, 90, 90, 90]);
    const stable = past([0, 0, null, null], [1, 1, 1, 1]);

    const { skill } = outcomesOf([volatile, stable]);

    expect(skill?.baseLoss).to.equal(0.125);
    expect(skill?.brierLoss).to.be.above(0.125);
  });

  it("traces forecasts and falls over time, in periods that grow with the span and have gaps", () => {
    expect(outcomesOf([past([3_000, null, 500], [100, 90, 90, 90, 90])]).course).to.deep.equal({
      periodSeconds: HOUR,
      periods: [
        { time: 0, forecasts: 1, fell: 1, meanBps: 3_000 },
        { time: 2 * HOUR, forecasts: 1, fell: 0, meanBps: 500 },
      ],
    });

    const month = Array.from({ length: 720 }, () => 100);
    expect(outcomesOf([past(month, month)]).course!.periods).to.have.length(30);
  });

  it("leaves out forecasts that are not over, and those with a price missing", () => {
    expect(outcomesOf([past([null, 500, 500], [100, 50, 50])]).bins).to.deep.equal([]);
    expect(outcomesOf([past([500, null, null], [100, null, 50])]).bins).to.deep.equal([]);
    expect(outcomesOf([past([500, null, null], [null, 50, 50])]).bins).to.deep.equal([]);
  });
});
