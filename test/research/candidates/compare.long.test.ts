import { expect } from "chai";
import { compareCandidates } from "../../../research/candidates/compare.ts";
import type { Forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import { CANDIDATES_FOLDER, readForecasters } from "../../../scripts/evaluation/forecast/manifest.ts";
import type { Forecaster } from "../../../scripts/evaluation/forecast/manifest.ts";
import { anOutcomeHistory, breathing, sampleOfAll } from "../evaluate/aSample.ts";

const HOURS = 6_000;

describe("The table of the candidates", () => {
  const { min24, risk } = breathing(HOURS, 5);
  const sample = sampleOfAll(anOutcomeHistory([min24]));
  const shipped = readForecasters();
  const candidates = readForecasters(CANDIDATES_FOLDER, null);

  const chance = risk.map((p) => Math.max(p, 0.001));

  /** The model forecasts the true chance times a factor, for every fall. */
  function aForecast({ id, manifest }: Forecaster, factor: (hour: number) => number): Forecast {
    const rows = Array.from(chance, (p, hour) => manifest.gridBps.map(() => p * factor(hour)));
    return { id, manifest, probability: Float32Array.from(rows.flat()), probability72: null, logvol: null };
  }

  /** Three of the seven LSTMs are right, among them the two that the candidates replace. */
  const RIGHT = ["attention-24h-10", "conv-lstm-6h-40", "har-lstm-12h-20"];

  function readTable(candidateFactor: number): ReadonlyMap<string, readonly string[]> {
    const others = shipped.map((model, index) => {
      if (model.kind === "baseline") return aForecast(model, () => (model.id === "har-fhs" ? 2 : 3));

      const wobble = (hour: number): number => 0.05 * Math.sin(hour + index);
      const level = RIGHT.includes(model.id) ? 1 : model.id === "attention-6h-40" ? 0.8 : 3;
      return aForecast(model, (hour) => level + wobble(hour));
    });
    const own = candidates.map((model) =>
      aForecast(model, (hour) => candidateFactor + 0.05 * Math.cos(7 * hour)),
    );

    const lines = compareCandidates(sample, others, own).split("\n");
    const rows = lines.map((line) => line.split("|").slice(1, -1));
    return new Map(rows.map(([name = "", ...cells]) => [name.trim(), cells.map((cell) => cell.trim())]));
  }

  const BETTER = /^\+\d+\.\d % \[\+/;
  const WORSE = /^-\d+\.\d % \[-.*, -/;

  it("says that good candidates beat the best baseline", () => {
    const rows = readTable(1);

    expect(rows.get("best baseline")![0]).to.equal("`har-fhs`");
    expect(rows.get("`gramian-cnn`")![0]).to.match(BETTER);
    expect(rows.get("mixed committee")![0]).to.match(BETTER);
  });

  it("says that bad candidates do not, and that they harm the committee", () => {
    const rows = readTable(3);

    expect(rows.get("`cross-asset-transformer`")![0]).to.match(WORSE);
    expect(rows.get("`attention-24h-10`")![0]).to.match(BETTER);
    expect(rows.get("LSTM committee")![0]).to.match(BETTER);
    expect(rows.get("mixed over LSTM committee")![0]).to.match(WORSE);
  });

  it("correlates a model with the other LSTMs, and not with itself", () => {
    const rows = readTable(1);

    expect(rows.get("`conv-lstm-6h-40`")![3]).to.match(/^-?0\.\d\d to 0\.\d\d$/);
    expect(rows.get("`gramian-cnn`")![3]).to.match(/^-?0\.\d\d to 0\.\d\d$/);
  });

  it("refuses a candidate that has the dates of no member", () => {
    const others = shipped.filter(({ id }) => id !== "conv-lstm-6h-40");
    const forecastAll = (models: readonly Forecaster[]): Forecast[] =>
      models.map((model) => aForecast(model, () => 1));

    expect(() => compareCandidates(sample, forecastAll(others), forecastAll(candidates))).to.throw(
      "No member was trained on the dates of gramian-cnn",
    );
  });
});
