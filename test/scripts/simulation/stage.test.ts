import { expect } from "chai";
import { readParameters } from "../../../scripts/deploy/parameters.ts";
import { isLoop } from "../../../scripts/simulation/borrowers.ts";
import type { Side } from "../../../scripts/simulation/market.ts";
import { livePaper, openingOf } from "../../../scripts/simulation/paper-market.ts";
import { reconstruct } from "../../../scripts/simulation/reconstruct.ts";
import { loadScenario } from "../../../scripts/simulation/scenario.ts";
import { createStage, quantile } from "../../../scripts/simulation/stage.ts";

const scenario = loadScenario("black-thursday");
const { economy, seed } = scenario;
const path = reconstruct(scenario);
const DAYS = 6;
const rounds = Array.from({ length: DAYS * 6 + 1 }, (_, round) => path.from + 4 * round);

/** The market without Breakwater in its first round, and on the eve of the crash. */
async function sixDays(own: number, turnoverPerDay = economy.book.turnoverPerDay) {
  const stage = createStage({ ...economy, book: { ...economy.book, turnoverPerDay } }, own, path, rounds);
  const sides = await livePaper(stage, openingOf(await readParameters("demo"), path));
  return { first: sides[0]!, eve: sides.at(-1)! };
}

const debtOf = ({ stableDebtUsd, loopDebtUsd }: Side): number => stableDebtUsd + loopDebtUsd;
const meanOf = (values: readonly number[]): number => values.reduce((sum, one) => sum + one) / values.length;
const SEEDS = Array.from({ length: 12 }, (_, i) => i);

describe("the demo's borrowers", function () {
  this.timeout(60_000);

  it("change their debt in the six days before the crash as real ones did: by -5 to +11 %", async () => {
    const { first, eve } = await sixDays(seed);
    expect(eve.stableDebtUsd / first.stableDebtUsd - 1).to.be.within(-0.05, 0.11);
  });

  for (const turnover of [0.025, 0.3]) {
    it(`repay and borrow about ${turnover * 100} % a day at that turnover, and the market does not grow`, async () => {
      const draws = await Promise.all(SEEDS.map((one) => sixDays(one, turnover)));
      const perDay = (key: "repaidUsd" | "newLoansUsd"): number =>
        meanOf(draws.map(({ first, eve }) => eve[key] / debtOf(first) / DAYS));
      expect(perDay("repaidUsd") / turnover).to.be.within(0.7, 1.4);
      expect(perDay("newLoansUsd") / turnover).to.be.within(0.7, 1.4);
      const growth = meanOf(draws.map(({ first, eve }) => eve.stableDebtUsd / first.stableDebtUsd - 1));
      expect(growth).to.be.within(-0.12, 0.12);
    });
  }

  it("owe about half of their debt in ether, against staked ether", async () => {
    const { first } = await sixDays(seed);
    expect(first.loopDebtUsd / debtOf(first)).to.be.within(0.45, 0.6);
  });

  it("bring two different collaterals to two in five of the other loans", () => {
    const borrowers = createStage(economy, seed, path).residents.map(({ borrower }) => borrower);
    const several = borrowers.filter(({ second }) => second !== undefined);
    expect(several.length / economy.book.borrowers).to.be.within(0.3, 0.5);
    expect(several.filter((one) => isLoop(one) || one.second?.asset === one.collateral)).to.deep.equal([]);
  });

  it("are the same people however often there is a round", () => {
    const idsOf = (some?: readonly number[]): number[] =>
      createStage(economy, seed, path, some)
        .hours.filter(({ hour }) => hour <= DAYS * 24)
        .flatMap(({ arrivals }) => arrivals.map(({ borrower }) => borrower.id));
    expect(idsOf(rounds)).to.have.members(idsOf()).and.to.have.length.above(10);
  });
});

describe("quantile", () => {
  const table = [
    [0, 1],
    [0.5, 2],
    [1, 4],
  ] as const;

  it("draws straight lines between its rows", () => {
    expect(quantile(table, 0.25)).to.equal(1.5);
    expect(quantile(table, 0.75)).to.equal(3);
  });

  it("holds at both ends", () => {
    expect([quantile(table, 0), quantile(table, 1)]).to.deep.equal([1, 4]);
  });
});
