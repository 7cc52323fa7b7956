import { expect } from "chai";
import { listOutcomes, weighEvidence } from "../../../committee/page/trial-evidence.ts";
import type { JudgedForecast } from "../../../committee/page/trial-evidence.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

const HOUR = 3_600;

const aForecast = (more: Partial<JudgedForecast> = {}): JudgedForecast => ({
  modelHash: "0xa1",
  signer: "0x01",
  marketId: "0xe7",
  time: 0,
  scoreBps: 50_00,
  medianBps: 10_00,
  fell: false,
  ...more,
});

describe("The evidence on a model on trial", () => {
  it("counts an outcome once, however many nodes signed its forecast", () => {
    const fall = aForecast({ marketId: "0xb7", scoreBps: 20_00, fell: true });
    const evidence = weighEvidence([aForecast(), fall, { ...fall, signer: "0x02" }]);

    expect(evidence).to.include({ outcomes: 2, falls: 1, unconfirmed: 1, disputed: 0, meanBps: 35_00 });
    expectNearly(evidence.brierLoss, (0.25 + 0.64) / 2);
    expectNearly(evidence.committeeLoss, (0.01 + 0.81) / 2);
  });

  it("does not let one forecast of a second node vouch for a hundred", () => {
    const alone = Array.from({ length: 100 }, (_, hour) => aForecast({ time: hour * HOUR }));
    const again = alone.map((forecast) => ({ ...forecast, signer: "0x02" as const }));

    expect(weighEvidence([...alone, again[0]!]).unconfirmed).to.equal(99);
    expect(weighEvidence([...alone, ...again]).unconfirmed).to.equal(0);
  });

  it("tells nodes that disagree from nodes that round differently", () => {
    const weighWith = (scoreBps: number) =>
      weighEvidence([aForecast(), aForecast({ signer: "0x02", scoreBps })]);

    expect(weighWith(50_01).disputed).to.equal(0);
    expect(weighWith(0).disputed).to.equal(1);
    expectNearly(weighWith(0).brierLoss, 0.25 / 2);
  });

  it("does not take the hours around midnight for two days", () => {
    const weighHours = (...hours: number[]) =>
      weighEvidence(hours.map((hour) => aForecast({ time: hour * HOUR, fell: hour < 30 })));

    expect(weighHours(25, 23)).to.include({ days: 1, fallDays: 1 });
    expect(weighHours(23, 25, 47, 500)).to.include({ days: 3, fallDays: 1 });
    expect(weighHours(47)).to.include({ days: 1, fallDays: 0 });
  });

  it("lists an old fall behind the six newest calm hours, with each model that was judged on it", () => {
    const calm = Array.from({ length: 20 }, (_, hour) => aForecast({ time: (hour + 1) * HOUR }));
    const fall = aForecast({ fell: true });
    const listed = listOutcomes([fall, { ...fall, modelHash: "0xa2", scoreBps: 7_00 }, ...calm]);

    expect(listed.map(({ time }) => time / HOUR)).to.deep.equal([20, 19, 18, 17, 16, 15, 0]);
    expect(listed[0]!.forecastsBps).to.deep.equal({ "0xa1": 50_00 });
    expect(listed[6]).to.deep.include({ fell: true, forecastsBps: { "0xa1": 50_00, "0xa2": 7_00 } });
  });
});
