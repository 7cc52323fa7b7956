import { expect } from "chai";
import {
  isDraining,
  measureOutflow,
  OUTFLOW_LIMITS,
} from "../../../../../committee/jobs/tripwires/outflow/rule.ts";
import type { Balances } from "../../../../../committee/jobs/tripwires/outflow/rule.ts";

const HOUR = 3_600;
const DAY = 24 * HOUR;
const MILLION = 1e6;

type Reserve = { readonly cash?: number; readonly price?: number };

/** Amounts are in millions. Both reserves cost a dollar unless they say otherwise. */
const at = (seconds: number, first: number | Reserve, second: number | Reserve = 50): Balances => ({
  at: seconds,
  reserves: new Map(
    [first, second].map((one, place) => [
      `reserve ${place}`,
      typeof one === "number" ? { cash: one * MILLION, price: 1 } : one,
    ]),
  ),
});

/** A day in which so many millions come and go in turn each hour, and then half a quiet hour. */
const aDay = (swing: number): Balances[] => [
  ...Array.from({ length: 25 }, (_, hour) => at(hour * HOUR, 50 + swing * (hour % 2))),
  at(DAY + 1_800, 50),
];

function trips(past: readonly Balances[], first: number | Reserve, second: number | Reserve = 50): boolean {
  const outflow = measureOutflow([...past, at(past.at(-1)!.at + 12, first, second)], OUTFLOW_LIMITS);

  return outflow !== null && isDraining(outflow);
}

describe("The rule outflow", () => {
  it("trips on the sum of the reserves, though each alone loses too little", () => {
    expect([trips(aDay(0), 42, 42), trips(aDay(0), 42, 50)]).to.deep.equal([true, false]);
  });

  it("goes by the pool's own flows", () => {
    expect([trips(aDay(1), 30), trips(aDay(5), 30), trips(aDay(5), 15)]).to.deep.equal([true, false, true]);
  });

  it("trips on half of the cash, however large somebody has made the usual flows look", () => {
    expect(trips(aDay(1_000), 0, 49)).to.equal(true);
  });

  it("does not trip where as much comes into another reserve", () => {
    expect(trips(aDay(0), 20, 80)).to.equal(false);
  });

  it("trips where what comes in is worth as much only at a pumped price", () => {
    expect(trips(aDay(0), 20, { cash: 51 * MILLION, price: 30 })).to.equal(true);
  });

  it("trips although a pump has just made the pool's cash look large", () => {
    const pumped = { cash: 50 * MILLION, price: 100 };

    expect(trips([...aDay(0), at(DAY + 1_900, 50, pumped)], 20, pumped)).to.equal(true);
  });

  it("takes no fall of a price for an outflow, and sees an outflow whose price has failed", () => {
    expect(trips(aDay(0), { cash: 50 * MILLION, price: 0.1 })).to.equal(false);
    expect(trips(aDay(0), { cash: 10 * MILLION })).to.equal(true);
  });

  it("adds up small withdrawals within its window, and not over a day", () => {
    const leaking = (seconds: number) => [
      ...aDay(0),
      ...[1, 2, 3].map((i) => at(DAY + 1_800 + i * seconds, 50 - 5 * i)),
    ];

    expect([trips(leaking(300), 30), trips(leaking(4 * HOUR), 30)]).to.deep.equal([true, false]);
  });

  it("is not hidden by a deposit of some minutes before", () => {
    expect(trips([...aDay(0), at(DAY + 2_000, 150)], 50)).to.equal(true);
  });

  it("works from its second reading on, before it knows the usual flows", () => {
    expect(trips([at(0, 50)], 30)).to.equal(true);
  });

  it("gives no verdict where the newest reading shows no cash", () => {
    expect(measureOutflow([...aDay(0), at(DAY + HOUR, { price: 1 }, { price: 1 })], OUTFLOW_LIMITS)).to.equal(
      null,
    );
  });
});
