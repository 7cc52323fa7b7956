import { expect } from "chai";
import type { Hex } from "../../../committee/lib/hex.ts";
import { Failures, HOUR_MS } from "../../../committee/protection/failures.ts";
import type { Route } from "../../../committee/protection/routes.ts";

const MINUTE = 60_000;
const BAIT: Hex = "0xba";
const DEEP: Hex = "0xde";
const LOAN: Hex = "0x10";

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

  it("K10: keeps the end of the budget for serious loans on the deepest route that have not failed", () => {
    failures.noteLoss(20e6);
    expect(failures.findRoomGas(LOAN, true, true)).to.equal(20e6);
    expect(failures.findRoomGas(LOAN, false, true)).to.equal(10e6);
    expect(failures.findRoomGas(LOAN, true, false)).to.equal(0);

    failures.noteLoan(LOAN, "failed");
    expect(failures.findRoomGas(LOAN, true, true)).to.equal(10e6);

    now += HOUR_MS;
    expect(failures.findRoomGas(LOAN, true, true), "the loan's failure outlasts the hour").to.equal(30e6);

    failures.noteLoan(LOAN, "repaid");
    expect(failures.findRoomGas(LOAN, true, true)).to.equal(40e6);
  });
});
