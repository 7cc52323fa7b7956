import { expect } from "chai";
import { gradedBands } from "../../../../scripts/assess/draft/bands.ts";
import type { ScoreHistory } from "../../../../scripts/assess/draft/bands.ts";
import { readParameters } from "../../../../scripts/deploy/parameters.ts";
import { thresholdsOf } from "../../../../research/backtest/anchors.ts";
import { namedCrises } from "../../../../research/backtest/crises.ts";
import { eventsOf, heldOutParameters, ruleScores } from "../../../../research/backtest/replays/rule.ts";
import { REPLAYED } from "../../../../research/backtest/replays/windows.ts";
import { openHistory } from "../../../../scripts/evaluation/forecast/history.ts";
import { readForecasters } from "../../../../scripts/evaluation/forecast/manifest.ts";
import { CRASH, aCrashHistory } from "../../../fixtures/crashHistory.ts";
import { DATA, describeWithData } from "../../../fixtures/withData.ts";

const parameters = await readParameters("demo");

/** Scores up to a highest one, each as often as the others. */
const upTo = (highestBps: number, days = 365): ScoreHistory => ({
  hours: Array.from({ length: highestBps }, (_, scoreBps) => ({ scoreBps, spreadBps: 0 })),
  days,
});

describe("heldOutParameters", () => {
  const short = { all: upTo(40_00), heldOut: upTo(30_00, 179) };
  const scores = { WETH: { all: upTo(40_00), heldOut: upTo(30_00) }, WBTC: short, LINK: short };
  const moved = heldOutParameters(parameters, scores);

  it("sets the bands on the hours outside the windows, and moves the rungs as the stormy hours' score moves", () => {
    expect(moved.steward["WETH"]!.bands).to.deep.equal(
      gradedBands(upTo(30_00), parameters.reserves["WETH"]!),
    );
    const enters = ({ guardian }: typeof parameters): number[] =>
      Object.values(guardian["WETH"]!.rungs).flatMap((rung) => rung?.enterBps ?? []);
    expect(enters(moved)).to.deep.equal(enters(parameters).map((bps) => Math.round(0.75 * bps))).and.not.be
      .empty;
  });

  it("keeps the deployed policies where the history is too short to say", () => {
    expect(moved.steward["WBTC"]).to.deep.equal(parameters.steward["WBTC"]);
    expect(moved.guardian["WBTC"]).to.deep.equal(parameters.guardian["WBTC"]);
  });
});

describe("ruleScores", function () {
  this.timeout(120_000);

  it("leaves a crisis out with its lead-in", async () => {
    const from = CRASH.start + (CRASH.at - 48) * 3_600;
    const deps = { history: aCrashHistory(), models: readForecasters().slice(0, 1) };
    const scoresAt = await ruleScores(deps, [{ from, to: CRASH.start + (CRASH.hours - 100) * 3_600 }]);
    const { all, heldOut } = scoresAt(thresholdsOf(parameters)).WETH;
    expect(all.hours.length).to.be.above(1_000);
    expect(heldOut.hours).to.deep.equal(all.hours.slice(-100));
  });
});

describeWithData("eventsOf", () => {
  it("begins the bands of a deeper fall at lower scores", async function () {
    this.timeout(300_000);
    const [history, models] = [openHistory(DATA, ["BTC", "ETH", "LINK"]), readForecasters()];
    const crises = namedCrises(models.map(({ manifest }) => manifest)).filter(({ name }) =>
      REPLAYED.includes(name),
    );
    const events = await eventsOf({ history, models, parameters }, crises);
    expect(Object.keys(events)).to.deep.equal(["committee", "4 %", "6 %", "8 %"]);
    const enters = Object.values(events).map(({ steward }) => steward["WETH"]!.bands[3]!.enterBps);
    expect(
      enters.every((bps, i) => bps < (enters[i - 1] ?? Infinity)),
      String(enters),
    ).to.equal(true);
  });
});
