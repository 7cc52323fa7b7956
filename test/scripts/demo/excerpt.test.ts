import { expect } from "chai";
import { choosePlot } from "../../../scripts/demo/crisis.ts";
import { formatHour } from "../../../scripts/market-data/hours.ts";

describe("npm start -- --quick", () => {
  const choice = { scenario: "black-thursday", data: undefined };

  it("takes the 16 hours around the steepest fall of the same prices, and says so", () => {
    const { path, head } = choosePlot({ ...choice, quick: true });

    expect([path.from, path.to].map((index) => formatHour(path.hours[index]!))).to.deep.equal([
      "2020-03-12T03",
      "2020-03-12T18",
    ]);
    expect(path.usd).to.deep.equal(choosePlot(choice).path.usd);
    expect([head.title, path.notes[0]].join()).to.match(/an excerpt.*This is an excerpt/);
  });
});
