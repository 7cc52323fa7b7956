import { expect } from "chai";
import { PriceVerdicts } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import type { Past, Verdict } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import { judgeRawPrice } from "../../../../committee/jobs/tripwires/raw-price.ts";
import { PRICE_RULES, RULES, THRESHOLDS } from "../../../../committee/jobs/tripwires/rules.ts";
import type { Reading } from "../../../../committee/jobs/tripwires/rules.ts";
import type { Finding, Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import { NO_STORE } from "../../../../committee/pool/store.ts";
import { createDice } from "../../../simulator/dice.ts";
import { ASSET, POOL } from "./aScriptedPool.ts";

const STAND_IN = "0x02";
const DEPENDENT = "0x03";
const CONVERTED = "0x04";

/** The pool's price, and the market's where a source works, for ten minutes unless it says otherwise. */
interface Stretch {
  readonly price: number;
  readonly market?: number;
  readonly source?: string;
  /** What further sources say. */
  readonly echoes?: readonly { readonly source: string; readonly price: number }[];
  readonly rawPrice?: number;
  readonly minutes?: number;
}

/** Applies the real rules once a minute, and gives the verdict at the end of each stretch. */
function judge(
  stretches: readonly Stretch[],
  {
    mode = "act",
    isTraced = true,
    ...given
  }: Partial<Past & Pick<Finding, "mode"> & { isTraced: boolean }> = {},
  verdicts = new PriceVerdicts(POOL, NO_STORE),
): Verdict[] {
  const past = { isAccepted: () => false, acceptedRatio: 1, isGapOpen: false, acceptedAt: 0, ...given };
  const series: Reading[] = [];
  const watcher = {
    plan: {
      limitsOf: () => THRESHOLDS,
      modeOf: () => mode,
      sourcesOf: () => ({ feeds: ["0x01", DEPENDENT], exchanges: [CONVERTED] }),
    },
    survey: { assets: [{ asset: ASSET }, { asset: "0x05" }] },
    // The asset that it pays in has the same prices, and so has collapsed too.
    judgementOf: () => ({ paidIn: new Map([[CONVERTED, "0x05"]]) }),
    isTraced: () => isTraced,
    sharesFeed: (_: string, source: string) => source === DEPENDENT,
    seriesOf: () => series,
  } as unknown as Watcher;

  return stretches.map(({ market, source = "0x01", echoes = [], minutes = 10, ...prices }) => {
    let verdict: Verdict = "unknown";

    for (let minute = 0; minute < minutes; minute++) {
      const others = market === undefined ? [] : [{ source, price: market, depthUsd: null }];
      series.push({
        at: 60 * series.length,
        ...prices,
        others: [...others, ...echoes.map((echo) => ({ ...echo, depthUsd: null }))],
      });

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

  it("L6 lets an independent source confirm a collapse, but none that may rest on the feed that has failed", () => {
    const fall = (source: string): Verdict[] =>
      judge([100, 5, 100].map((price) => ({ price, market: price, source })));

    expect(fall("0x01")[1]).to.equal("right");
    for (const source of [STAND_IN, DEPENDENT, CONVERTED])
      expect(fall(source)).to.deep.equal(["right", "too low", "right"]);
  });

  it("L6 holds a collapse for hours, whatever a dependent source says meanwhile", () => {
    for (const source of [STAND_IN, DEPENDENT, CONVERTED]) {
      const said = [5, 4.6, 5, 1, 5, 30, 5, 100, 5].map((market) => ({
        price: 5,
        market,
        source,
        minutes: 20,
      }));

      expect(new Set(judge([{ price: 100, market: 100, source }, ...said]).slice(1))).to.deep.equal(
        new Set(["too low"]),
      );
    }
  });

  it("L6 judges a collapse alike with and without sources that may have failed with it", () => {
    const sources = [STAND_IN, DEPENDENT, CONVERTED];

    for (const market of [undefined, 5, 100]) {
      const fall = (echoes: NonNullable<Stretch["echoes"]>): Verdict | undefined =>
        judge([calm, { price: 5, echoes, minutes: 90, ...(market && { market }) }]).at(-1);
      const expected = market === 5 ? "right" : "too low";

      for (let count = 0; count <= sources.length; count++)
        expect(
          fall(sources.slice(0, count).map((source) => ({ source, price: 5 }))),
          `${count} echoes`,
        ).to.equal(expected);
    }
  });

  it("L6 takes no confirmation from a feed if it is not known what the pool's price rests on", () => {
    expect(judge([calm, { price: 5, market: 5 }], { isTraced: false }).at(-1)).to.equal("too low");
  });

  it("L6 proves nothing by a rule that only alerts", () => {
    expect(judge([calm, { price: 300, market: 100 }], { mode: "alert" }).at(-1)).to.equal("unknown");
  });

  it("L6 forgets a jump once its rule only alerts", () => {
    const verdicts = new PriceVerdicts(POOL, NO_STORE);
    const collapse = [calm, { price: 5 }];

    expect(judge(collapse, {}, verdicts).at(-1)).to.equal("too low");
    expect(judge(collapse, { mode: "alert" }, verdicts).at(-1)).to.equal("unknown");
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

  it("L6 measures an error beyond the gap that the DAO has accepted", () => {
    const accepted = { acceptedRatio: 1.2, isGapOpen: true };
    const within = { price: 100, market: 120 };
    const beyond = { price: 100, market: 170 };

    expect(judge([within], { ...accepted, isAccepted: () => true })).to.deep.equal(["right"]);
    expect(judge([beyond, { ...within, minutes: 1 }, { ...beyond, minutes: 2 }], accepted)).to.deep.equal([
      "too low",
      "unknown",
      "too low",
    ]);
  });

  it("L6 calls an error old after a day, unless it has grown", () => {
    const isOldAfter = (...stretches: Stretch[]): boolean => {
      const verdicts = new PriceVerdicts(POOL, NO_STORE);
      judge([calm, { price: 109, market: 100, minutes: 1_400 }, ...stretches], {}, verdicts);

      return verdicts.isOld(ASSET);
    };
    const later = { price: 109, market: 100, minutes: 100 };

    expect([isOldAfter(), isOldAfter(later), isOldAfter(later, { price: 300, market: 100 })]).to.deep.equal([
      false,
      true,
      false,
    ]);
  });

  it("L6 takes an error that has shrunk and grown again for a new one", () => {
    const verdicts = new PriceVerdicts(POOL, NO_STORE);
    const wide = { price: 250, market: 100 };
    judge(
      [
        { price: 200, market: 200 },
        wide,
        { price: 109, market: 100, minutes: 1_500 },
        { price: 109, market: 40 },
      ],
      {},
      verdicts,
    );

    expect(verdicts.isOld(ASSET)).to.equal(false);
  });

  it("L6 holds a collapse unless a source has confirmed it", () => {
    const judgeCollapse = (...after: Stretch[]) => judge([calm, ...after]).at(-1);

    expect([
      judgeCollapse({ price: 5, market: 4.6 }),
      judgeCollapse({ price: 5, market: 5 }, { price: 5, minutes: 120 }),
      judgeCollapse({ price: 5, market: 100 }),
      judgeCollapse({ price: 5, market: 5 }, { price: 5, minutes: 1_600 }),
      ...[3, 55, 120].map((minutes) => judgeCollapse({ price: 5, minutes })),
    ]).to.deep.equal(["unknown", "unknown", "too low", "unknown", "too low", "too low", "too low"]);
  });

  it("L6 never contradicts a working source, and never calls a price right without one, on any path", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const dice = createDice(seed);
      let market = 100;
      const stretches = Array.from({ length: 12 }, (): Stretch => {
        market *= dice.pick([1, 1, 0.95, 1.05, 0.6, 0.08]);
        const price = market * dice.pick([1, 1, 1, 0.97, 0.85, 0.3, 1.2, 1.6]);

        return {
          price,
          ...(dice.pick([true, true, true, false]) && { market }),
          minutes: dice.pick([1, 2, 7, 20]),
        };
      });

      for (const [place, verdict] of judge([calm, ...stretches])
        .slice(1)
        .entries()) {
        const { price, market: seen } = stretches[place]!;
        const ratio = price / (seen ?? NaN);
        const about = `seed ${seed}, stretch ${place}`;

        if (verdict === "right") expect(ratio, about).to.be.within(0.925, 1.082);
        if (verdict === "too low" && seen !== undefined) expect(ratio, about).to.be.below(0.926);
        if (seen !== undefined && ratio < 0.5 && stretches[place]!.minutes! >= 7)
          expect(verdict, about).to.be.oneOf(["too low", "too high"]);
      }
    }
  });

  it("L6 holds the leap of an asset without sources for longer than its rule trips, and not once it is back", () => {
    const judgeAfter = (stretch: Stretch) =>
      judge([{ price: 100 }, { price: 300, minutes: 120 }, stretch]).at(-1);

    expect([300, 101, 90].map((price) => judgeAfter({ price }))).to.deep.equal([
      "too high",
      "right",
      "unknown",
    ]);
  });
});
