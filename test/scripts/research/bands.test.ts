import { expect } from "chai";
import { gradedPolicy } from "../../../scripts/assess/draft/bands.ts";
import { stewardBounds } from "../../../scripts/deploy/bounds.ts";
import { committeeScores } from "../../../scripts/research/backtest/forecasters/models.ts";
import { distinct, readExamples } from "../../../scripts/research/bands/examples.ts";
import { RULE_FROM, RULE_UNTIL, scoredHours, spanOf } from "../../../scripts/research/bands/years.ts";
import { openHistory } from "../../../scripts/research/forecast/history.ts";
import { readForecasters } from "../../../scripts/research/forecast/manifest.ts";
import { DATA, describeWithData } from "../../fixtures/withData.ts";

const examples = readExamples();

describe("The examples' stewards", () => {
  it("have eight bands within the contract's bounds", () => {
    for (const { name, policy, ratios } of examples) {
      expect(policy.bands, name).to.have.length(8);
      expect([...stewardBounds(policy, { ...ratios, decimals: 18 })], name).to.deep.equal([]);
    }
  });

  it("have the same bands where price and ratios are the same, so that one is judged for all", () => {
    const steered = ({ asset, ratios, policy: { ltv, bands } }: (typeof examples)[number]): string =>
      JSON.stringify([
        asset,
        ratios,
        ltv,
        bands.map(({ enterBps, exitBps, ltvBps }) => [enterBps, exitBps, ltvBps]),
      ]);
    expect(distinct(examples).map(steered)).to.deep.equal([...new Set(examples.map(steered))]);
  });
});

describeWithData("npm run bands", () => {
  it("would write the bands that the examples have", async function () {
    this.timeout(300_000);
    const history = openHistory(DATA, ["ETH", "BTC", "LINK"]);
    const scoresOf = await committeeScores(
      history,
      spanOf(history, RULE_FROM, RULE_UNTIL),
      readForecasters(),
    );
    for (const { name, asset, fallBps, policy, ratios } of examples)
      expect(gradedPolicy(policy, scoredHours(scoresOf(asset, fallBps)), ratios), name).to.deep.equal(policy);
  });
});
