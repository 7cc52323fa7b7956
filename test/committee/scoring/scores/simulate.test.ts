import { expect } from "chai";
import { absorbedUsd } from "../../../../committee/pool/liquidators.ts";
import { healthOf } from "../../../../committee/pool/loan.ts";
import { Simulation } from "../../../../committee/scoring/scores/pool/simulate.ts";
import { BONUS, DEEP, THRESHOLD, aLoan, fallen, someLoans } from "./aLoan.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";

const sum = (values: Float64Array): number => values.reduce((total, value) => total + value, 0);

describe("A simulated pool", () => {
  it("liquidates nobody above a health factor of one, and everybody below", () => {
    const loans = someLoans(500);
    for (const fall of [0, 0.05, 0.2, 0.4]) {
      const day = new Simulation(loans, DEEP).run(fallen(fall));
      loans.forEach((loan, i) => {
        expect(day.takenOf[i]! > 0, `${loan.borrower} at ${fall}`).to.equal(healthOf(loan) * (1 - fall) < 1);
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
      expectNearly(day.newBadDebtUsd, expected, 1e-6 * (1 + expected));
    }
  });

  it("loses no less in a deeper fall, nor in a thinner market", () => {
    const loans = someLoans(500, 3);
    const lostAt = (fall: number, depthUsd: number): number => {
      const day = new Simulation(loans, [{ depthUsd, gasUsd: 20 }, DEEP[1]!]).run(fallen(fall));
      return day.newBadDebtUsd;
    };
    const falls = Array.from({ length: 19 }, (_, i) => i * 0.05);
    for (const depthUsd of [1e15, 1e6, 1e4]) {
      const losses = falls.map((fall) => lostAt(fall, depthUsd));
      expect(losses).to.deep.equal(losses.toSorted((a, b) => a - b));
      expect(losses.at(-1)).to.be.greaterThan(0);
    }
    for (const fall of falls) expect(lostAt(fall, 0)).to.be.at.least(lostAt(fall, 1e15) - 1e-6);
  });

  it("counts a loss at its worst hour, though the price comes back and nobody liquidates", () => {
    const path = fallen(0);
    path[2 * 5] = 0.6;
    const nobody = [0, 1].map(() => ({ depthUsd: 0, gasUsd: 10 }));
    const plain = aLoan(100e6, 80e6);
    const mixed = { ...plain, debt: [40e6, 40e6].map((usd) => ({ asset: 1, usd })) };
    for (const loan of [plain, mixed]) {
      const day = new Simulation([loan], nobody).run(path);
      expectNearly(day.newBadDebtUsd, 80e6 - 60e6 / BONUS, 1e-3);
      expect([...day.writtenOffUsd]).to.deep.equal([0, 0]);
    }
  });

  it("lays a loss at the collateral that fell, and hardly at the one beside it", () => {
    const held = [0, 2].map((asset) => ({ ...aLoan(50e6, 0).collateral[0]!, asset }));
    const loan = { ...aLoan(0, 80e6), collateral: held };
    const nobody = [0, 1, 2].map(() => ({ depthUsd: 0, gasUsd: 10 }));
    const { causedUsd, newBadDebtUsd } = new Simulation([loan], nobody).run(Float64Array.of(0.2, 1, 1));
    expectNearly(sum(causedUsd), newBadDebtUsd, 1e-3);
    expect(causedUsd[0]).to.be.above(0.9 * newBadDebtUsd);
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
