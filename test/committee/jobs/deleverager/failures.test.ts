import { expect } from "chai";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { Failures, HOUR_MS } from "../../../../committee/jobs/deleverager/failures.ts";
import type { Route } from "../../../../committee/jobs/deleverager/routes.ts";

const MINUTE = 60_000;
const BAIT: Hex = "0xba";
const DEEP: Hex = "0xde";
const LOAN: Hex = "0x10";
const OTHER: Hex = "0x11";
const STAKE = { borrower: LOAN, debtUsd: 100_000, isSerious: true, isDeepest: true };

const aRoute = (...pools: Hex[]): Route =>
  pools.map((pool) => ({ pool, sold: "0x01", bought: "0x02", fee: 500, holdsUsd: 1e6 }));

describe("A keeper's record of failures", () => {
  let now: number;
  let failures: Failures;
  beforeEach(() => {
    now = 0;
    failures = new Failures(40e6, { now: () => now });
  });

  it("K9: avoids a pool for longer after each failure, and forgets it an hour after the last", () => {
    const avoidedMinutes = [1, 2, 3, 4].map(() => {
      const start = now;
      failures.noteRoutes([aRoute(BAIT), aRoute(BAIT)], []);
      while (failures.isAvoided(BAIT)) now += MINUTE;
      return (now - start) / MINUTE;
    });
    expect(avoidedMinutes).to.deep.equal([1, 4, 16, 16]);
    expect(failures.countOfPool(BAIT)).to.equal(4);

    now += HOUR_MS;
    expect([failures.countOfPool(BAIT), failures.isWary]).to.deep.equal([0, false]);
  });

  it("K9: does not blame a pool through which another sale of the batch went", () => {
    failures.noteRoutes([aRoute(BAIT, DEEP)], [aRoute(DEEP)]);

    expect([failures.isAvoided(BAIT), failures.isAvoided(DEEP)]).to.deep.equal([true, false]);
  });

  const miss = (...borrowers: Hex[]): void => {
    const misses = borrowers.map((borrower) => ({ borrower, routes: [aRoute(DEEP)] }));
    failures.noteMisses(misses, []);
  };

  it("K10: keeps the end of the budget for large loans on the deepest route that have not failed", () => {
    failures.noteLoss(20e6);
    const stakes = [{}, { debtUsd: 10_000 }, { debtUsd: 9_999 }, { isSerious: false }, { isDeepest: false }];
    expect(stakes.map((stake) => failures.findRoomGas({ ...STAKE, ...stake }))).to.deep.equal([
      20e6, 15e6, 10e6, 5e6, 0,
    ]);

    miss(LOAN);
    expect(failures.findRoomGas(STAKE)).to.equal(10e6);

    now += HOUR_MS;
    expect(failures.findRoomGas(STAKE), "the loan's failure outlasts the hour").to.equal(30e6);

    failures.noteRepaid(LOAN);
    expect(failures.findRoomGas(STAKE)).to.equal(40e6);
  });

  it("K10: blames no loan for a pool that failed them all, until it fails again after the pool has worked", () => {
    miss(LOAN, OTHER);
    miss(LOAN);
    expect([failures.countOfLoan(LOAN), failures.findRoomGas(STAKE)]).to.deep.equal([0, 20e6]);

    failures.noteRoutes([], [aRoute(DEEP)]);
    expect(failures.findRoomGas(STAKE)).to.equal(40e6);

    miss(LOAN, OTHER);
    expect(failures.countOfLoan(LOAN)).to.equal(1);
  });

  it("K10: blames the loans that failed in a pool through which another sale went", () => {
    const misses = [LOAN, OTHER].map((borrower) => ({ borrower, routes: [aRoute(DEEP)] }));

    failures.noteMisses(misses, [aRoute(DEEP)]);

    expect([failures.countOfLoan(LOAN), failures.countOfLoan(OTHER)]).to.deep.equal([1, 1]);
  });

  it("K10: allows a probe on the deepest route after a pause that the last failure's cost sets", () => {
    miss(LOAN, OTHER);
    failures.noteLoss(19.5e6, MINUTE);
    failures.noteLoss(0.5e6);

    now += 3 * MINUTE - 1;
    expect(failures.findProbeRoomGas(STAKE)).to.equal(0);

    now += 1;
    expect(failures.findProbeRoomGas(STAKE)).to.equal(20e6);
    expect(failures.findProbeRoomGas({ ...STAKE, isDeepest: false })).to.equal(0);
  });
});
