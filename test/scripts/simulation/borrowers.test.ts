import { expect } from "chai";
import { expectNearly } from "../../fixtures/nearly.ts";
import { decide, healthOf, sizeLoan } from "../../../scripts/simulation/borrowers.ts";
import type { Borrower, BorrowerType, LoanView } from "../../../scripts/simulation/borrowers.ts";

const aBorrower = (type: BorrowerType, repays = false): Borrower => ({
  id: 1,
  type,
  collateral: "WETH",
  debt: "USDC",
  traits: { alarmHealth: 1.2, reactionHours: 3, walletShare: 0.2, repays, health: 0.83 / 0.72 },
});

const aView = (overrides: Partial<LoanView>): LoanView => ({
  borrower: aBorrower("attentive"),
  collateralUsd: 10_000,
  debtUsd: 7_500,
  walletUsd: 5_000,
  hoursBelowAlarm: 3,
  ltv: 0.8,
  liquidationThreshold: 0.83,
  dayReturn: 0,
  ...overrides,
});

describe("decide", () => {
  it("never moves a holder", () => {
    expect(decide(aView({ borrower: aBorrower("holder") }))).to.equal(undefined);
  });

  it("waits out the borrower's reaction time", () => {
    expect(decide(aView({ hoursBelowAlarm: 2 }))).to.equal(undefined);
  });

  it("leaves a healthy loan alone", () => {
    expect(decide(aView({ debtUsd: 4_000 }))).to.equal(undefined);
  });

  it("tops up to a quarter above the alarm", () => {
    const decision = decide(aView({}))!;
    const after = healthOf(10_000 + decision.supplyUsd, 7_500, 0.83);
    expectNearly(after, 1.45, 1e-9);
    expect(decision.repayUsd).to.equal(0);
  });

  it("repays to the same health where that is the habit", () => {
    const decision = decide(aView({ borrower: aBorrower("attentive", true) }))!;
    expectNearly(healthOf(10_000, 7_500 - decision.repayUsd, 0.83), 1.45, 1e-9);
    expect(decision.supplyUsd).to.equal(0);
  });

  it("spends no more than the wallet holds", () => {
    expect(decide(aView({ walletUsd: 300 }))).to.deep.equal({
      supplyUsd: 300,
      repayUsd: 0,
      borrowUsd: 0,
      walletUsd: 300,
    });
  });

  it("lets the leveraged borrow up to the wanted health factor after a good day, and not under a lower LTV", () => {
    const view = aView({ borrower: aBorrower("leveraged"), debtUsd: 5_000, dayReturn: 0.05 });
    const { borrowUsd, supplyUsd } = decide(view)!;
    expect(supplyUsd).to.equal(borrowUsd);
    expectNearly((5_000 + borrowUsd) / (10_000 + supplyUsd), 0.72, 1e-9);
    expect(decide({ ...view, ltv: 0.53 })).to.equal(undefined);
    expect(decide({ ...view, dayReturn: 0 })).to.equal(undefined);
  });
});

describe("sizeLoan", () => {
  const arrival = { borrower: aBorrower("holder"), collateralUsd: 1_000 };
  const debtAt = (ltv: number) => sizeLoan(arrival, { ltv, liquidationThreshold: 0.83 })?.debtUsd;

  it("borrows to the wanted health factor, whatever LTV above it is allowed", () => {
    expectNearly(debtAt(0.8), 720, 1e-9);
    expectNearly(debtAt(0.75), 720, 1e-9);
  });

  it("borrows just under an LTV that allows less", () => {
    expectNearly(debtAt(0.6), 597, 1e-9);
  });

  it("lends nothing at LTV 0", () => {
    expect(debtAt(0)).to.equal(undefined);
  });
});
