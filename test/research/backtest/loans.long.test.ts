import { expect } from "chai";
import { backtestCommand } from "../../../research/backtest/arguments.ts";
import { againstFixed, againstRival, tallyOf, totalsOf } from "../../../research/backtest/loans/lost.ts";
import { loansReport } from "../../../research/backtest/loans/report.ts";
import { studyLoans } from "../../../research/backtest/loans/study.ts";
import type { LoansDeps, LoansStudy } from "../../../research/backtest/loans/study.ts";
import { distinct, readExamples } from "../../../research/bands/examples.ts";
import { RULE_UNTIL } from "../../../research/bands/years.ts";
import { readForecasters } from "../../../scripts/evaluation/forecast/manifest.ts";
import { readArguments } from "../../../committee/lib/command-line/command.ts";
import { CRASH, aCrashHistory } from "../../fixtures/crashHistory.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

const RATIOS = { liquidationThresholdBps: 100_00 };

/** Eight months of four hours, each of which is like the others. */
const MONTHS = { unit: "month", count: 8, of: Uint16Array.from({ length: 32 }, (_, i) => i >> 2) } as const;
const monthly = (...hours: number[]): number[] => Array.from({ length: 32 }, (_, i) => hours[i % 4]!);
const FALLS = monthly(0.01, 0.06, 0.12, 0.3).map((fall) => Math.log1p(-fall));
const tally = (...ltvBps: number[]) => tallyOf(monthly(...ltvBps), FALLS, RATIOS, MONTHS);

describe("New loans against a fixed LTV", () => {
  const [timely, untimely] = [tally(98_00, 92_00, 85_00, 85_00), tally(80_00, 95_00, 95_00, 90_00)];

  it("counts those that a fall takes to the threshold, and those that the mean LTV would lose", () => {
    expect(totalsOf(timely)).to.deep.equal({ loans: 32, meanLtvBps: 90_00, lost: 8, lostAtFixed: 16 });
  });

  it("credits cuts before falls, and charges cuts at other times", () => {
    expect(againstFixed([timely], MONTHS)).to.deep.equal({ mean: -0.5, lo: -0.5, hi: -0.5 });
    expect(againstFixed([untimely], MONTHS).mean).to.equal(0.5);
    expectNearly(againstRival([timely], [untimely], MONTHS).mean, -2 / 3);
  });

  it("gives nothing for lending less", () => {
    expect(againstFixed([tally(75_00, 75_00, 75_00, 75_00)], MONTHS).mean).to.equal(0);
  });

  it("has wide bounds where one month carries the gain", () => {
    const ltvs = monthly(90_00, 90_00, 90_00, 90_00).toSpliced(0, 4, 98_00, 92_00, 85_00, 85_00);
    const { mean, lo, hi } = againstFixed([tallyOf(ltvs, FALLS, RATIOS, MONTHS)], MONTHS);
    expect([mean, hi]).to.deep.equal([-1 / 16, 0]);
    expect(lo).to.be.below(-0.1);
  });

  it("counts no hour whose next day is unknown, and says nothing where no loan is lost", () => {
    const calm = tallyOf(monthly(90_00, NaN, 90_00, 90_00), monthly(0, -1, NaN, 0), RATIOS, MONTHS);
    expect(totalsOf(calm)).to.include({ loans: 16, lost: 0 });
    expect(againstFixed([calm], MONTHS).mean).to.equal(null);
  });
});

describe("studyLoans", function () {
  this.timeout(120_000);
  const history = aCrashHistory();
  const models = readForecasters()
    .filter(({ kind }) => kind === "member")
    .slice(0, 2);
  const deps: LoansDeps = { history, later: history, models, examples: distinct(readExamples()) };
  /** The same prices, a year later. */
  const later = { ...history, firstHour: history.firstHour + 366 * 86_400 };
  let study: LoansStudy;

  before(async () => {
    study = await studyLoans(deps, 0, Infinity);
  });

  it("loses the loans of the day before a crash, and leaves out a market without scores", () => {
    const { markets } = study.earlier!;
    expect(markets.map(({ market }) => market))
      .to.include("demo WETH")
      .and.not.include("demo LINK");
    const { lost, meanLtvBps, anchorBps } = markets[0]!;
    expect(lost).to.be.within(24, 72);
    expect(meanLtvBps).to.be.within(anchorBps - 2_00, anchorBps - 1);
  });

  it("gives up more LTV the longer a loosening waits", () => {
    const { waits } = study.earlier!;
    expect(waits.at(-1)!.givenUpBps).to.be.above(waits[0]!.givenUpBps);
  });

  it("judges later years apart, with the EWMA's bands of the earlier ones", async () => {
    expect(study.later).to.equal(null);
    const both = await studyLoans({ ...deps, later }, RULE_UNTIL, Infinity);
    expect(both.earlier).to.equal(null);
    expect(both.later!.from).to.be.above(later.firstHour);
    expect(both.later!.ewmaDays).to.equal(study.earlier!.ewmaDays).and.be.above(100);
  });

  it("has no EWMA where no earlier year sets its bands", async () => {
    const { later: years } = await studyLoans({ ...deps, history: later, later }, 0, Infinity);
    expect(years!.all).to.include({ ewmaAgainstFixed: null, againstEwma: null });
    expect(loansReport({ earlier: null, later: years })).to.include("Not shown to beat the EWMA: demo WETH");
  });

  it("keeps to the dates", async () => {
    const from = CRASH.start + 2_800 * 3_600;
    const { earlier } = await studyLoans(deps, from, from + 100 * 3_600);
    expect(earlier!.markets[0]).to.include({ loans: 100, lost: 0 });
  });

  it("names the examples that lose more than a fixed LTV, and the years that it cannot judge", () => {
    const earlier = study.earlier!;
    const [first, second] = earlier.markets;
    const markets = [
      { ...first!, lost: 9, lostAtFixed: 8, againstFixed: { mean: 0.125, lo: null, hi: null } },
      { ...second!, lost: 7, lostAtFixed: 8, againstFixed: { mean: -0.125, lo: -0.2, hi: -0.1 } },
    ];
    expect(loansReport({ earlier: { ...earlier, markets }, later: null }))
      .to.include("- More loans lost than at the fixed LTV: demo WETH.\n")
      .and.include("- Not shown to beat the fixed LTV: demo WETH.\n")
      .and.include("Not judged: no hour from 2024-07 on")
      .and.not.match(/NaN|undefined/);
  });
});

describe("npm run backtest", () => {
  it("refuses --loans and --later beside a study that counts no new loans", () => {
    for (const args of [
      ["--loans", "--waits"],
      ["--later", ".", "--pool"],
    ])
      expect(() => readArguments(backtestCommand, ["--data", ".", ...args])).to.throw("about new loans");
  });
});
