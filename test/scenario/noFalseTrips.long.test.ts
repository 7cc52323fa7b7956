import { expect } from "chai";
import { RULE_NAMES, RULES, THRESHOLDS } from "../../committee/jobs/tripwires/rules.ts";
import type { Reading } from "../../committee/jobs/tripwires/rules.ts";
import { ASSETS } from "../../scripts/simulation/price-path.ts";
import type { Asset, PricePath } from "../../scripts/simulation/price-path.ts";
import { reconstruct } from "../../scripts/simulation/reconstruct.ts";
import { loadScenario, scenarioNames } from "../../scripts/simulation/scenario.ts";

/** The rules that trip on an asset's scored hours, minute by minute, where the feed follows the market so many minutes late. */
function tripsOf({ usd, from, to }: PricePath, asset: Asset, lateMinutes: number): string[] {
  const priceAt = (minute: number): number => {
    const [before, after] = [Math.floor(minute / 60), Math.ceil(minute / 60)].map(
      (hour) => usd[asset][from + hour] ?? NaN,
    );
    return before! * (after! / before!) ** ((((minute % 60) + 60) % 60) / 60);
  };
  const series: Reading[] = [];
  const tripped = new Set<string>();
  for (let minute = -24 * 60; minute <= (to - from) * 60; minute++) {
    // As a feed does, it reports only a move of 1 % or more.
    const [seen, last = 0] = [priceAt(minute - lateMinutes), series.at(-1)?.price];
    const price = Math.abs(seen / last - 1) < 0.01 ? last : seen;
    series.push({ at: minute * 60, price, others: [{ price: priceAt(minute), depthUsd: 1e7 }] });
    for (const rule of minute < 0 ? [] : RULE_NAMES)
      if (RULES[rule](series, THRESHOLDS) !== null) tripped.add(rule);
  }
  return [...tripped];
}

describe("The embedded scenarios, in which feeds are honest", () => {
  for (const name of scenarioNames()) {
    it(`${name} trips no rule, with every feed three minutes late`, () => {
      const path = reconstruct(loadScenario(name));
      expect(
        ASSETS.flatMap((asset) => tripsOf(path, asset, 3).map((rule) => `${asset} ${rule}`)),
      ).to.deep.equal([]);
    });
  }

  it("Black Thursday does trip a rule where the feed of ether is six hours late", () => {
    expect(tripsOf(reconstruct(loadScenario("black-thursday")), "WETH", 360)).to.include("price-gap");
  });
});
