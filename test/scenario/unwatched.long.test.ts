import { expect } from "chai";
import { deployMarkets, openLoans, peopleOf } from "../../scripts/demo/crisis.ts";
import type { CrisisPlot } from "../../scripts/demo/crisis.ts";
import { deployAssets } from "../../scripts/demo/stage/assets.ts";
import { startChain } from "../../scripts/demo/stage/chain.ts";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import type { Side } from "../../scripts/simulation/market.ts";
import { livePaper, openingOf } from "../../scripts/simulation/paper-market.ts";
import { gapsBetween } from "../fixtures/lendingStage.ts";
import { partOf } from "../fixtures/runScenario.ts";

const HOURS = 20;

/** Loans come and go fast, so that a day sees many do so. */
function busy(plot: CrisisPlot): CrisisPlot {
  return { ...plot, economy: { ...plot.economy, book: { ...plot.economy.book, turnoverPerDay: 0.5 } } };
}

/** The market in memory knows no interest, which can move a liquidation by an hour. */
async function withoutInterest() {
  const parameters = await readParameters("demo");
  const reserves = Object.entries(parameters.reserves).map(
    ([symbol, reserve]) =>
      [symbol, { ...reserve, rates: { ...reserve.rates, slope1Bps: 0, slope2Bps: 0 } }] as const,
  );
  return { ...parameters, reserves: Object.fromEntries(reserves) };
}

/** Both markets after each round on a chain, and the same market in memory. */
async function liveThrough(plot: CrisisPlot) {
  const { path } = plot;
  const [people, parameters] = [peopleOf(plot), await withoutInterest()];
  const chain = await startChain(path.hours[path.from]! - 4 * HOUR_S, 0);
  try {
    const site = await deployAssets({ chain, parameters, seats: [], say: () => undefined }, path);
    const markets = await deployMarkets(site, plot);
    await openLoans(site, markets, people);
    const [one, other]: [Side[], Side[]] = [[], []];
    for (const now of people.hours) {
      await chain.setNextTime(path.hours[path.from + now.hour]!);
      await site.pushPrices(path.from + now.hour);
      await chain.startPhase();
      for (const market of markets) await market.live(now);
      one.push(markets[0].side);
      other.push(markets[1].side);
    }
    return { one, other, paper: await livePaper(people, openingOf(parameters, path)) };
  } finally {
    await chain.close();
  }
}

for (const [name, from] of [
  ["black-thursday", "2020-03-12T09"],
  ["ust-steth-2022", "2022-06-13T00"],
] as const) {
  describe(`Two markets that nobody watches, in ${name}`, function () {
    this.timeout(300_000);
    let lived: Awaited<ReturnType<typeof liveThrough>>;

    before(async () => {
      lived = await liveThrough(busy(partOf(name, from, HOURS)));
    });

    it("live through the same crash to the last dollar", () => {
      expect(lived.one).to.deep.equal(lived.other);
      expect(lived.one.at(-1)!.liquidatedUsd).to.be.above(0);
      expect(lived.one.at(-1)!.repaidUsd).to.be.above(0);
    });

    it("fare in every round as the market in memory does, to the dollar", () => {
      expect(gapsBetween(lived.one, lived.paper)).to.deep.equal([]);
    });
  });
}
