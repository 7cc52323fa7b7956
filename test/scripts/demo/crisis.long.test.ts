import { expect } from "chai";
import { FileError } from "../../../committee/lib/text-file.ts";
import { DemoError, EXIT } from "../../../scripts/local-chain/errors.ts";
import { reconstruct } from "../../../scripts/simulation/reconstruct.ts";
import { choosePlot, roundsOf } from "../../../scripts/demo/crisis.ts";
import { readModels, trainingNote } from "../../../scripts/local-chain/members.ts";
import { checkScenario, loadScenario, scenarioNames } from "../../../scripts/simulation/scenario.ts";

describe("embedded scenarios", () => {
  it("are the six that the README names", () => {
    expect(scenarioNames()).to.deep.equal([
      "august-2024",
      "black-thursday",
      "calm",
      "false-alarm",
      "may-2021",
      "ust-steth-2022",
    ]);
  });

  for (const name of scenarioNames()) {
    it(`${name} says that it is reconstructed and has every hour of every asset`, () => {
      const scenario = loadScenario(name);
      expect(scenario.source).to.equal("reconstructed");
      expect(scenario.story).to.include("Reconstructed");
      const path = reconstruct(scenario);
      expect(path.from).to.be.at.least(1_100);
      for (const prices of Object.values(path.usd)) {
        expect(prices).to.have.length(path.hours.length);
        expect(prices.every((price) => price !== null && price > 0 && Number.isFinite(price))).to.equal(true);
      }
    });

    it(`${name} reconstructs the same prices every time`, () => {
      expect(reconstruct(loadScenario(name)).usd).to.deep.equal(reconstruct(loadScenario(name)).usd);
    });
  }

  it("score one hour in four, and in a crash every hour, its first included", () => {
    const plot = choosePlot({ scenario: "black-thursday", data: undefined });
    const hours = roundsOf(plot).map((index) => (plot.path.hours[index] ?? 0) / 3_600);
    const at = (hour: string): number => hours.indexOf(Date.parse(`${hour}:00Z`) / 3_600_000);
    expect(hours.slice(0, 3).map((hour) => hour - (hours[0] ?? 0))).to.deep.equal([0, 4, 8]);
    const crash = at("2020-03-12T11:00");
    expect(crash).to.be.greaterThan(0);
    expect(at("2020-03-13T02:00") - crash).to.equal(15);
    const short = choosePlot({ scenario: "black-thursday", data: undefined, hours: crash + 1 });
    expect(roundsOf(short)).to.deep.equal(roundsOf(plot).slice(0, crash + 1));
  });

  it("august-2024 is new to every model", () => {
    const { from, to } = loadScenario("august-2024");
    expect(trainingNote(readModels(), from, to)).to.equal(
      "No model of this committee was trained on these dates.",
    );
  });

  it("an unknown name is answered with the names there are", () => {
    expect(() => choosePlot({ scenario: "tulips", data: undefined }))
      .to.throw(
        DemoError,
        'There is no scenario named "tulips"; choose one of: august-2024, black-thursday, calm',
      )
      .with.property("exitCode", EXIT.badInput);
  });

  it("a wrong file is answered with the place of the mistake", () => {
    expect(() => checkScenario({ name: "x" }, "x.json")).to.throw(FileError, /^x\.json is wrong: "title"/);
  });
});
