import { expect } from "chai";
import { suggestBounds } from "../../../committee/jobs/deleverager/terms.ts";
import { NO_SCORES } from "../../../scripts/simulation/market.ts";
import type { Protection, Side } from "../../../scripts/simulation/market.ts";
import { livePaper } from "../../../scripts/simulation/paper-market.ts";
import type { GuardedRound } from "../../../scripts/simulation/paper-market.ts";
import { LOOP_TERMS } from "../../../scripts/simulation/pool.ts";
import { byCollateral } from "../../../scripts/simulation/price-path.ts";
import type { ArrivingBorrower, HourConditions } from "../../../scripts/simulation/stage.ts";
import { aBorrower } from "../../fixtures/lendingStage.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

const anchor = {
  ...byCollateral(() => ({ ltv: 0.8, liquidationThreshold: 0.83, bonus: 1.05 })),
  loop: LOOP_TERMS,
  lendsStables: true,
};
const pricesOf = (WETH: number) => ({ WETH, WBTC: 1, wstETH: 1, LINK: 1, USDC: 1, DAI: 1 });
const EVERYBODY: Protection = { quarters: 4, ranges: { WETH: { calmBps: 20_00, alarmBps: 60_00 } } };

/** 100 WETH at 200 USD, against as much USDC as leaves this health factor: 10,000 at 1.66. */
function aLoan(id: number, health = 1.66): ArrivingBorrower {
  const borrower = aBorrower(id);
  return {
    borrower: { ...borrower, traits: { ...borrower.traits, health } },
    collateralUsd: 20_000,
    comesAt: 0,
    leavesAt: 99,
  };
}

interface Story {
  readonly prices: readonly number[];
  readonly residents?: readonly ArrivingBorrower[];
  /** They come in the first round. */
  readonly arrivals?: readonly ArrivingBorrower[];
  readonly conditions?: Partial<HourConditions>;
  readonly round?: Partial<GuardedRound>;
  readonly protection?: Protection;
}

/** The market after ether has had these prices, in order books without a limit and with free gas unless it says otherwise. */
async function endOf({
  prices,
  residents = [aLoan(0)],
  arrivals = [],
  conditions,
  round,
  protection = EVERYBODY,
}: Story): Promise<Side> {
  const free = {
    step: 1,
    dayReturn: byCollateral(() => 0),
    depthUsd: byCollateral(() => 1e15),
    gasGwei: 0,
    gasUsd: 0,
  };
  const hours = prices.map((price, hour) => ({
    hour,
    arrivals: hour === 0 ? arrivals : [],
    conditions: { ...free, prices: pricesOf(price), ...conditions },
  }));
  const rounds = hours.map(() => ({ terms: anchor, frozen: [], scores: NO_SCORES, ...round }));
  return (await livePaper({ residents, hours }, { anchor, prices: pricesOf(200) }, rounds, protection)).at(
    -1,
  )!;
}

describe("A simulated market with a deleverager", () => {
  // At 130 USD the health factor is 1.079: the fee is 1.40 % of the 3,556.1 USD that take it to 1.21.
  const [REPAID, FEE] = [3_556.1, 0.014];

  it("counts a fee as paid, and as the only loss of a borrower whose price stays", async () => {
    const { borrowersPaidUsd, borrowersOwnUsd, deleveragedUsd, usersDeleveraged } = await endOf({
      prices: [130],
    });
    expectNearly(borrowersPaidUsd, REPAID * FEE, 0.01);
    expectNearly(deleveragedUsd, REPAID * (1 + FEE), 0.1);
    expectNearly(borrowersOwnUsd, 3_000 - REPAID * FEE, 0.01);
    expect(usersDeleveraged).to.equal(1);
  });

  it("counts what a borrower misses when the price comes back", async () => {
    const { borrowersOwnUsd } = await endOf({ prices: [130, 200] });
    expectNearly(borrowersOwnUsd, 10_000 + REPAID - (REPAID * (1 + FEE) * 200) / 130, 0.1);
  });

  it("counts a liquidator's bonus as paid, where a loan falls past its trigger in one round", async () => {
    const { borrowersPaidUsd, deleveragedUsd } = await endOf({ prices: [118] });
    expectNearly(borrowersPaidUsd, 5_000 * 0.05, 1e-6);
    expect(deleveragedUsd).to.equal(0);
  });

  it("makes nobody richer or poorer for a loan that was taken, refused or repaid", async () => {
    const story = {
      prices: [200, 170, 180],
      residents: [],
      arrivals: [aLoan(0), { ...aLoan(1), leavesAt: 1 }],
    };
    const taken = await endOf(story);
    const refused = await endOf({ ...story, round: { terms: { ...anchor, lendsStables: false } } });
    expect([taken.newLoansUsd, taken.repaidUsd, refused.newLoansUsd].map(Math.round)).to.deep.equal([
      20_000, 10_000, 0,
    ]);
    for (const { borrowersOwnUsd } of [taken, refused]) expectNearly(borrowersOwnUsd, 0, 1e-6);
  });

  it("has keepers wait until the fee pays for 1.6 times a liquidator's gas", async () => {
    const soldAt = async (gasUsd: number) =>
      (await endOf({ prices: [130], conditions: { gasUsd } })).deleveragedUsd;
    expect(await soldAt((REPAID * FEE) / 1.61)).to.be.above(0);
    expect(await soldAt((REPAID * FEE) / 1.59)).to.equal(0);
  });

  it("has keepers sell into the order book that liquidators have left", async () => {
    const conditions = { depthUsd: byCollateral(() => 6_000) };
    expect((await endOf({ prices: [130], conditions })).deleveragedUsd).to.be.above(3_000);
    const both = await endOf({ prices: [130], conditions, residents: [aLoan(0), aLoan(1, 1.5)] });
    expect([both.usersLiquidated, both.usersDeleveraged]).to.deep.equal([1, 0]);
  });

  it("begins earlier on a high score, and not for those who did not opt in or hold a frozen asset", async () => {
    const high = { scores: { ...NO_SCORES, WETH: 60_00 } };
    const usersAt = async (story: Partial<Story>) =>
      (await endOf({ prices: [150], residents: [0, 1, 2, 3].map((id) => aLoan(id)), ...story }))
        .usersDeleveraged;
    expect(await usersAt({})).to.equal(0);
    expect(await usersAt({ round: high })).to.equal(4);
    expect(await usersAt({ round: high, protection: { ...EVERYBODY, quarters: 1 } })).to.equal(1);
    expect(await usersAt({ round: { ...high, frozen: ["WETH"] } })).to.equal(0);
  });
});

describe("suggestBounds", () => {
  it("scales the terms with the pool's bonus, and lets no score move a loop's", () => {
    const bounds = (bonus: number, followsScore: boolean) =>
      Object.values<number>({ ...suggestBounds({ health: 2, bonus, followsScore })! });
    expect(bounds(1.05, true)).to.deep.equal([115_00, 130_00, 2_50]);
    expect(bounds(1.01, false)).to.deep.equal([103_00, 103_00, 50]);
  });

  it("keeps both triggers below the loan's health, or suggests nothing", () => {
    for (const health of [1.0101, 1.03, 1.1, 1.2, 1.3, 1.4, 50]) {
      const { lowTriggerBps, highTriggerBps } = suggestBounds({ health, bonus: 1.3, followsScore: true })!;
      expect(lowTriggerBps).to.be.within(100_01, highTriggerBps);
      expect(highTriggerBps)
        .to.be.below(health * 100_00)
        .and.at.most(200_00);
    }
    for (const health of [NaN, 0.9, 1, 1.009])
      expect(suggestBounds({ health, bonus: 1.05, followsScore: true })).to.equal(null);
    expect(suggestBounds({ health: 2, bonus: 1, followsScore: true })).to.equal(null);
  });
});
