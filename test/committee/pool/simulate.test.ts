import { expect } from "chai";
import { absorbedUsd } from "../../../committee/pool/liquidators.ts";
import { healthOf } from "../../../committee/pool/loan.ts";
import { Simulation } from "../../../committee/scores/pool/simulate.ts";
import { BONUS, DEEP, THRESHOLD, aLoan, fallen, someLoans } from "./aLoan.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

const sum = (values: Float64Array): number => values.reduce((total, value) => total + value, 0);

describe("A simulated pool", () => {
  it("liquidates nobody above a health factor of one, and everybody below", () => {
    const loans = someLoans(500);
    for (const fall of [0, 0.05, 0.2, 0.4]) {
      const day = new Simulation(loans, DEEP).run(fallen(fall));
      const taken = new Set([...day.loans].filter((_, i) => day.takenOf[i]! > 0));
      loans.forEach((loan, i) => {
        expect(taken.has(i), `${loan.borrower} at ${fall}`).to.equal(healthOf(loan) * (1 - fall) < 1);
      });
    }
  });

  it("conserves value: what is lost is the debt less what the collateral pays at the bonus", () => {
    const loans = someLoans(500, 2);
    for (const fall of [0.1, 0.3, 0.6]) {
      const day = new Simulation(loans, DEEP).run(fallen(fall));
      const expected = loans.reduce((lost, loan) => {
        const [worth, owed] = [loan.collateral[0]!.usd * (1 - fall), loan.debt[0]!.usd];
        return lost + (worth * THRESHOLD < owed ? Math.max(0, owed - worth / BONUS) : 0);
      }, 0);
      expectNearly(sum(day.writtenOffUsd), expected, 1e-6 * (1 + expected));
      expect(sum(day.uncoveredUsd)).to.equal(0);
    }
  });

  it("loses no less in a deeper fall, nor in a thinner market", () => {
    const loans = someLoans(500, 3);
    const lostAt = (fall: number, depthUsd: number): number => {
      const day = new Simulation(loans, [{ depthUsd, gasUsd: 20 }, DEEP[1]!]).run(fallen(fall));
      return sum(day.writtenOffUsd) + sum(day.uncoveredUsd);
    };
    const falls = Array.from({ length: 19 }, (_, i) => i * 0.05);
    for (const depthUsd of [1e15, 1e6, 1e4]) {
      const losses = falls.map((fall) => lostAt(fall, depthUsd));
      expect(losses).to.deep.equal(losses.toSorted((a, b) => a - b));
      expect(losses.at(-1)).to.be.greaterThan(0);
    }
  });

  it("sells no more in an hour than pays, and leaves the rest for the next", () => {
    const loans = Array.from({ length: 50 }, (_, i) => aLoan(100_000, 85_000, `borrower ${i}`));
    const hours = (count: number) =>
      new Simulation(loans, [{ depthUsd: 200_000, gasUsd: 0 }, DEEP[1]!]).run(
        fallen(0).subarray(0, 2 * count),
      );
    // Slippage eats the bonus once 2.38 times the depth is sold: (1 - 1 / 1.05) / 0.02.
    for (const count of [1, 3]) {
      const most = absorbedUsd(BONUS, BONUS, 200_000, count);
      expectNearly(most, count * 476_190, count);
      expect(sum(hours(count).liquidatedUsd)).to.be.within(count * 400_000, most);
    }
  });
});
