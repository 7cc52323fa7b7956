import { expect } from "chai";
import { RULE_NAMES, RULES, THRESHOLDS } from "../../../../committee/jobs/tripwires/rules.ts";
import type { Reading, RuleName } from "../../../../committee/jobs/tripwires/rules.ts";

/** Below `gapBps` by a margin, whatever the data has chosen. */
const LIMITS = { ...THRESHOLDS, stuckBps: 5_00 };

type Seen = Omit<Reading, "at">;

const deep = (price: number) => ({ price, depthUsd: 5e6 });
const priced = (price: number, market = price): Seen => ({ price, others: [deep(market)] });
const times = (count: number, seen: Seen): Seen[] => Array.from({ length: count }, () => seen);
const CALM = times(400, { ...priced(1), supply: 1e8 });

/** The first rule that trips on readings so many seconds apart, and at which reading after the calm ones. */
function firstTrip(after: readonly Seen[], before = CALM, seconds = 12): [RuleName, number] | null {
  const series = [...before, ...after].map((seen, i) => ({ ...seen, at: i * seconds }));
  for (let count = 1; count <= after.length; count++) {
    for (const rule of RULE_NAMES) {
      const trip = RULES[rule](series.slice(0, before.length + count), LIMITS);
      if (trip === null) continue;
      expect(RULES[rule](trip.evidence, LIMITS), "the evidence alone").to.deep.equal(trip);
      return [rule, count];
    }
  }
  return null;
}

describe("the tripwires' rules", () => {
  describe("price-gap", () => {
    it("trips on the second reading of a wide gap, in both directions", () => {
      expect(firstTrip(times(5, priced(1, 0.3)))).to.deep.equal(["price-gap", 2]);
      expect(firstTrip(times(5, priced(0.3, 1)))).to.deep.equal(["price-gap", 2]);
    });

    it("trips on a narrower gap once no lag explains it", () => {
      expect(firstTrip(times(40, priced(1, 0.85)))).to.deep.equal(["price-gap", 26]);
    });

    it("does not trip on one reading, however often that recurs", () => {
      expect(firstTrip(times(50, {}).flatMap(() => [priced(1, 0.01), priced(1)]))).to.equal(null);
    });

    it("does not trip on a thin pool, or on one of two deep pools", () => {
      expect(firstTrip(times(99, { price: 1, others: [{ price: 0.1, depthUsd: 9e4 }] }))).to.equal(null);
      expect(firstTrip(times(99, { price: 1, others: [deep(0.1), deep(1)] }))).to.equal(null);
    });

    it("trips on a second feed, and although a thin pool or one pool of three agrees with the feed", () => {
      const [feed, thin] = [
        { price: 0.3, depthUsd: null },
        { price: 1, depthUsd: 10 },
      ];
      expect(firstTrip(times(2, { price: 1, others: [feed, thin] }))).to.deep.equal(["price-gap", 2]);
      expect(firstTrip(times(2, { price: 1, others: [feed, deep(0.3), deep(1)] }))?.[0]).to.equal(
        "price-gap",
      );
    });

    it("does not trip while either price follows a fall of 60 % in 20 minutes four minutes late", () => {
      const at = (i: number) => 0.4 ** Math.min(1, Math.max(0, i / 100));
      expect(firstTrip(times(200, {}).map((_, i) => priced(at(i - 20), at(i))))).to.equal(null);
      expect(firstTrip(times(200, {}).map((_, i) => priced(at(i), at(i - 20))))).to.equal(null);
    });

    it("takes no unknown price for a sign", () => {
      expect(firstTrip([priced(1, 0.3), {}, priced(1, 0.3), { price: 1 }])).to.equal(null);
    });
  });

  describe("stuck-price", () => {
    it("trips when the price has stood for a quarter of an hour with the market 7 % away", () => {
      expect(firstTrip(times(99, priced(1, 0.93)))).to.deep.equal(["stuck-price", 76]);
    });

    it("does not trip while the price moves", () => {
      expect(firstTrip(times(200, {}).map((_, i) => priced(1 - i / 1e6, 0.93)))).to.equal(null);
    });

    it("trips at once under a floor, and not above it", () => {
      expect(firstTrip(times(5, { ...priced(1, 0.93), floor: 0.95 }))).to.deep.equal(["stuck-price", 2]);
      expect(firstTrip(times(5, { ...priced(1, 0.93), floor: 0.9 }))).to.equal(null);
    });
  });

  describe("price-jump, where collateral is held as shares", () => {
    const shares = (rate: number, supplied = 1e6, price = 1): Seen => ({
      ...priced(price),
      markets: [{ market: "cToken", price, rate, supplied }],
    });
    const calm = times(400, shares(0.02));

    it("trips on a tripled exchange rate, and on a price and a rate that leap only together", () => {
      expect(firstTrip(times(5, shares(0.06)), calm)).to.deep.equal(["price-jump", 2]);
      expect(firstTrip(times(5, shares(0.028, 1e6, 1.4)), calm)).to.deep.equal(["price-jump", 2]);
      expect(firstTrip(times(5, shares(0.028)), calm)).to.equal(null);
    });

    it("does not trip on a gift to a market that stays too small to matter", () => {
      expect(firstTrip(times(5, shares(20, 9_000)), times(400, shares(0.02, 9)))).to.equal(null);
    });

    it("does not trip on the rebound of a price, although interest has raised the rate", () => {
      const crashed = [...calm, ...times(20, shares(0.02, 1e6, 0.5))];

      expect(firstTrip(times(5, shares(0.02001)), crashed)).to.equal(null);
    });
  });

  describe("price-jump", () => {
    it("trips when feed and exchange triple together, on blocks and on hours", () => {
      expect(firstTrip(times(5, priced(3)))).to.deep.equal(["price-jump", 2]);
      expect(firstTrip(times(5, priced(3)), CALM, 3_600)).to.deep.equal(["price-jump", 2]);
    });

    it("does not trip on a fall, a rebound, one high reading or one low reading", () => {
      expect(firstTrip([...times(100, priced(0.4)), ...times(100, priced(0.9))])).to.equal(null);
      expect(firstTrip([priced(3), priced(1), priced(1)])).to.equal(null);
      expect(firstTrip([priced(0.1), ...times(5, priced(1.01))])).to.equal(null);
    });

    it("trips on a collapse, with or without a reference price", () => {
      expect(firstTrip(times(3, { price: 0.0005 }))).to.deep.equal(["price-jump", 2]);
      expect(firstTrip(times(3, priced(0.05)))).to.deep.equal(["price-jump", 2]);
    });

    it("takes one odd reading for no price to return to", () => {
      for (const odd of [priced(0.05), priced(3)])
        expect(firstTrip(times(3, odd), [...CALM, odd, ...times(10, priced(1))])).to.deep.equal([
          "price-jump",
          2,
        ]);
    });

    it("takes neither the end of a pump nor a slow fall for a collapse", () => {
      expect(firstTrip(times(3, priced(1)), [...CALM, ...times(400, priced(20))])).to.equal(null);
      expect(firstTrip([0.5, 0.25, 0.12, 0.06].flatMap((price) => times(400, priced(price))))).to.equal(null);
    });

    it("does not trip on a rise that takes days, or across a hole in the series", () => {
      const rising = times(72, {}).map((_, i) => priced(1.02 ** i));
      expect(firstTrip(rising, CALM, 3_600)).to.equal(null);
      expect(firstTrip(times(5, priced(3)), CALM, 86_400)).to.equal(null);
    });
  });

  describe("supply-jump", () => {
    it("trips on a large mint", () => {
      expect(firstTrip(times(5, { price: 1, supply: 1e9 }))).to.deep.equal(["supply-jump", 2]);
    });

    it("does not trip when what was just redeemed is minted again", () => {
      const supplied = (supply: number) => times(3, { price: 1, supply });
      expect(firstTrip([...supplied(5.7e7), ...supplied(1e8)])).to.equal(null);
      expect(firstTrip([...supplied(5.7e7), ...supplied(2e8)])).to.deep.equal(["supply-jump", 5]);
    });

    it("does not trip on a mint that is backed, or worth little", () => {
      expect(firstTrip(times(5, { price: 1, supply: 1e9, backing: 1e9 }))).to.equal(null);
      expect(firstTrip(times(5, { price: 1, supply: 9e5 }), times(9, { price: 1, supply: 1e3 }))).to.equal(
        null,
      );
    });
  });

  describe("backing-short", () => {
    it("trips when the backing does not cover the supply", () => {
      expect(firstTrip(times(5, { supply: 1e8, backing: 9e7 }))).to.deep.equal(["backing-short", 2]);
      expect(firstTrip(times(5, { supply: 1e8, backing: 9.9e7 }))).to.equal(null);
    });

    it("does not trip when what has just crossed a bridge comes back", () => {
      const holding = (escrow: number): Seen => ({ price: 1, supply: 1e8, escrow });

      expect(
        firstTrip([...times(3, holding(9e6)), ...times(3, holding(3e5))], times(400, holding(3e5))),
      ).to.equal(null);
    });

    it("trips when a bridge's escrow drains while the supply stays", () => {
      const holding = (escrow: number) => times(5, { price: 2_500, supply: 6e5, escrow });
      expect(firstTrip(holding(223), holding(116_723))).to.deep.equal(["backing-short", 2]);
      expect(firstTrip(holding(0), holding(116_723))).to.deep.equal(["backing-short", 2]);
      expect(firstTrip(holding(80_000), holding(116_723))).to.equal(null);
    });
  });
});
