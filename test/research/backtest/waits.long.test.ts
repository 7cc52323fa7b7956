import { expect } from "chai";
import { readParameters } from "../../../scripts/deploy/parameters.ts";
import { backtestCrisis } from "../../../research/backtest/backtest.ts";
import { crisesByRule } from "../../../research/backtest/crises.ts";
import { ratioPaths, reversalsOf } from "../../../research/backtest/lending/ratios.ts";
import { judgeWaits, waitsOf, waitsReport } from "../../../research/backtest/waits.ts";
import { readForecasters } from "../../../scripts/evaluation/forecast/manifest.ts";
import { CRASH, aCrashHistory } from "../../fixtures/crashHistory.ts";
import { ANCHORS } from "../../fixtures/lendingStage.ts";

describe("reversalsOf", () => {
  const of = (...ltvBps: number[]): number =>
    reversalsOf(ratioPaths(ANCHORS, (asset) => (asset === "LINK" ? ltvBps : [])));
  const held = (hours: number): number[] => new Array<number>(hours).fill(72);

  it("counts a raise that is cut within a day once, however many steps the cut takes", () => {
    expect(of(80, 75, 70, 72, 67, 62, 64, 60)).to.equal(2);
    expect(of(70, ...held(24), 67)).to.equal(1);
  });

  it("counts no raise that stood for more than a day", () => {
    expect(of(70, ...held(25), 67)).to.equal(0);
  });
});

describe("The study of waits", function () {
  this.timeout(120_000);

  it("withholds more with each longer wait, and says so in a table", async () => {
    const history = aCrashHistory();
    const [models, parameters] = [readForecasters().slice(0, 2), await readParameters("demo")];
    const deps = { history, models, parameters, draws: 1, events: waitsOf(parameters) };
    const study = judgeWaits([await backtestCrisis(crisesByRule(history, CRASH.start)[0]!, deps)]);
    const costs = study.waits.map(({ capacityShare }) => capacityShare);
    expect(costs.every((cost, i) => cost > (costs[i - 1] ?? 0))).to.equal(true);
    expect(waitsReport(study))
      .to.include("| 48 h ")
      .and.not.match(/NaN|undefined/);
  });
});
