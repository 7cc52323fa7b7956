import { expect } from "chai";
import type { Answered } from "../../../../committee/jobs/tripwires/alerts.ts";
import { PriceVerdicts } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import type { Verdict } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import { judgeRawPrice } from "../../../../committee/jobs/tripwires/raw-price.ts";
import { PRICE_RULES, RULES, THRESHOLDS } from "../../../../committee/jobs/tripwires/rules.ts";
import type { Reading } from "../../../../committee/jobs/tripwires/rules.ts";
import type { Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import { ASSET } from "./aScriptedPool.ts";

/** The pool's price, and the market's where a source works, for ten minutes unless it says otherwise. */
interface Stretch {
  readonly price: number;
  readonly market?: number;
  readonly rawPrice?: number;
  readonly minutes?: number;
}

/** Applies the real rules once a minute, and gives the verdict at the end of each stretch. */
function judge(stretches: readonly Stretch[], finding: Partial<Answered> = {}): Verdict[] {
  const verdicts = new PriceVerdicts();
  const series: Reading[] = [];
  const watcher = {
    plan: { limitsOf: () => THRESHOLDS },
    seriesOf: () => series,
    isBlind: () => series.at(-1)?.others?.length === 0,
  } as unknown as Watcher;

  return stretches.map(({ market, minutes = 10, ...prices }) => {
    let verdict: Verdict = "unknown";

    for (let minute = 0; minute < minutes; minute++) {
      const others = market === undefined ? [] : [{ price: market, depthUsd: null }];
      series.push({ at: 60 * series.length, ...prices, others });

      const findings = PRICE_RULES.flatMap((rule) => {
        const trip = RULES[rule](series, THRESHOLDS) ?? judgeRawPrice(rule, series, THRESHOLDS);

        return trip === null ? [] : ({ asset: ASSET, rule, mode: "act", trip, ...finding } as Answered);
      });
      verdict = verdicts.judge(watcher, ASSET, findings, false);
    }

    return verdict;
  });
}

describe("The verdict on a price, by which members sign holds", () => {
  const calm = { price: 100, market: 100 };

  it("L6 names the side of a gap, and calls the price right once it has closed", () => {
    expect(judge([calm, { price: 65, market: 100 }, calm, { price: 130, market: 100 }, calm])).to.deep.equal([
      "right",
      "too low",
      "right",
      "too high",
      "right",
    ]);
  });

  it("L6 proves nothing once the sources have failed", () => {
    expect(judge([calm, { price: 65, market: 100 }, { price: 65 }, { price: 100 }]).slice(1)).to.deep.equal([
      "too low",
      "unknown",
      "unknown",
    ]);
  });

  it("L6 proves nothing by a rule that only alerts", () => {
    expect(judge([calm, { price: 300, market: 100 }], { mode: "alert" }).at(-1)).to.equal("unknown");
  });

  it("L6 holds no collapse that the market confirms, and no price that a bound keeps right", () => {
    expect(judge([calm, { price: 5, market: 5 }]).at(-1)).to.equal("right");
    expect(judge([calm, { ...calm, rawPrice: 300 }]).at(-1)).to.equal("right");
  });

  it("L6 holds the leap of an asset without sources for longer than the rule trips, until it is back", () => {
    expect(
      judge([{ price: 100 }, { price: 300, minutes: 120 }, { price: 101 }, { price: 120 }]),
    ).to.deep.equal(["unknown", "too high", "right", "unknown"]);
  });
});
