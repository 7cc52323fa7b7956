import { expect } from "chai";
import { PriceVerdicts } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import type { Past, Verdict } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import { judgeRawPrice } from "../../../../committee/jobs/tripwires/raw-price.ts";
import { PRICE_RULES, RULES, THRESHOLDS } from "../../../../committee/jobs/tripwires/rules.ts";
import type { Reading } from "../../../../committee/jobs/tripwires/rules.ts";
import type { Finding, Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import { ASSET } from "./aScriptedPool.ts";

/** The pool's price, and the market's where a source works, for ten minutes unless it says otherwise. */
interface Stretch {
  readonly price: number;
  readonly market?: number;
  readonly rawPrice?: number;
  readonly minutes?: number;
}

/** Applies the real rules once a minute, and gives the verdict at the end of each stretch. */
function judge(
  stretches: readonly Stretch[],
  { mode = "act", ...given }: Partial<Past & Pick<Finding, "mode">> = {},
): Verdict[] {
  const past = { isAccepted: () => false, isGapOpen: false, jump: undefined, ...given };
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

        return trip === null ? [] : ({ asset: ASSET, rule, mode, trip } as Finding);
      });
      verdict = verdicts.judge(watcher, ASSET, findings, past);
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

  it("L6 takes two readings of a corrected price, but five minutes of a market that comes to a wrong one", () => {
    const wrong = { price: 65, market: 100 };
    const pushed = { price: 65, market: 65 };
    const judgeAfter = (stretch: Stretch) => judge([calm, wrong, stretch]).at(-1);

    expect([1, 2].map((minutes) => judgeAfter({ ...calm, minutes }))).to.deep.equal(["unknown", "right"]);
    expect([5, 6].map((minutes) => judgeAfter({ ...pushed, minutes }))).to.deep.equal(["unknown", "right"]);
  });

  it("L6 needs no new trip for an error that comes back within an hour", () => {
    const wrong = { price: 65, market: 100 };
    const judgeAfter = (minutes: number) =>
      judge([calm, wrong, { ...calm, minutes }, { ...wrong, minutes: 2 }]).at(-1);

    expect([judgeAfter(10), judgeAfter(90)]).to.deep.equal(["too low", "unknown"]);
  });

  it("L6 holds no gap that the DAO has accepted, and none for more than a day", () => {
    const wrong = { price: 65, market: 100 };

    expect(judge([calm, wrong], { isAccepted: () => true }).at(-1)).to.equal("right");
    expect(judge([calm, { ...wrong, minutes: 1_400 }, { ...wrong, minutes: 200 }])).to.deep.equal([
      "right",
      "too low",
      "unknown",
    ]);
  });

  it("L6 holds the leap of an asset without sources for longer than its rule trips, and only in its direction", () => {
    const jump = { at: 660, fromPrice: 100 };
    const judgeAfter = (stretch: Stretch) =>
      judge([{ price: 100 }, { price: 300, minutes: 120 }, stretch], { jump }).at(-1);

    expect([300, 101, 90].map((price) => judgeAfter({ price }))).to.deep.equal([
      "too high",
      "right",
      "unknown",
    ]);
    expect(judgeAfter({ price: 300, minutes: 1_400 })).to.equal("unknown");
  });
});
