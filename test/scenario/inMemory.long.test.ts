import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { deployMarkets, openLoans, peopleOf } from "../../scripts/demo/crisis.ts";
import type { CrisisPlot } from "../../scripts/demo/crisis.ts";
import type { AavePool } from "../../scripts/demo/crisis/aave-pool.ts";
import { deployAssets } from "../../scripts/demo/stage/assets.ts";
import type { AssetSite } from "../../scripts/demo/stage/assets.ts";
import { startChain } from "../../scripts/demo/stage/chain.ts";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { NO_SCORES } from "../../scripts/simulation/market.ts";
import type { Market, Side } from "../../scripts/simulation/market.ts";
import { livePaper, openingOf } from "../../scripts/simulation/paper-market.ts";
import { STATUS, aScore } from "../fixtures/aScore.ts";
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

const WETH_RANGE = { calmBps: 20_00, alarmBps: 60_00 };
const PROTECTION = { quarters: 3, ranges: { WETH: WETH_RANGE } } as const;
/** It rises through its range, and is stale in every fifth round. */
const scoreIn = (round: number): number | null => (round % 5 === 4 ? null : round * 4_00);

/** A deleverager on the first market, and what sets the score that it follows. */
async function protect({ chain, assets }: AssetSite, { pool }: Market<AavePool>) {
  const { ethers } = chain.connection;
  const oracle = await ethers.deployContract("ScriptedOracle");
  const dao = await ethers.provider.getSigner(0);
  const deleverager = await ethers.deployContract("Deleverager", [
    pool.aave.provider,
    oracle,
    dao,
    ZeroAddress,
  ]);
  const market = { kind: 0, target: dao, subject: ZeroHash, threshold: 1, horizon: 1, referenceFeed: dao };
  const marketId = await oracle.list.staticCall(market);
  await oracle.list(market);
  await deleverager.setPolicy(assets.WETH.token, {
    marketId,
    calm: WETH_RANGE.calmBps,
    alarm: WETH_RANGE.alarmBps,
  });
  await pool.attach(deleverager);
  return (score: number | null) =>
    oracle.set(marketId, aScore({ score: score ?? 100_00 }), score === null ? STATUS.stale : STATUS.fresh);
}

/** Both markets after each round on a chain, the first with a deleverager, and the same in memory. */
async function liveThrough(plot: CrisisPlot) {
  const { path } = plot;
  const [people, parameters] = [peopleOf(plot), await withoutInterest()];
  const chain = await startChain(path.hours[path.from]! - 4 * HOUR_S, 0);
  try {
    const site = await deployAssets({ chain, parameters, seats: [], say: () => undefined }, path);
    const markets = await deployMarkets(site, plot, PROTECTION);
    const setScore = await protect(site, markets[0]);
    const opening = openingOf(parameters, path);
    const rounds = people.hours.map((_, round) => ({
      terms: opening.anchor,
      frozen: [],
      scores: { ...NO_SCORES, WETH: scoreIn(round) },
    }));
    await openLoans(site, markets, people);
    const [one, other]: [Side[], Side[]] = [[], []];
    for (const [round, now] of people.hours.entries()) {
      await chain.setNextTime(path.hours[path.from + now.hour]!);
      await site.pushPrices(path.from + now.hour);
      await setScore(scoreIn(round));
      await chain.startPhase();
      for (const market of markets) await market.live(now, rounds[round]?.scores);
      one.push(markets[0].side);
      other.push(markets[1].side);
    }
    const paper = {
      one: await livePaper(people, opening, rounds, PROTECTION),
      other: await livePaper(people, opening),
    };
    return { one, other, paper };
  } finally {
    await chain.close();
  }
}

for (const [name, from, haveRoom] of [
  ["black-thursday", "2020-03-12T09", true],
  // Gas is dear here, and liquidators leave keepers nothing of the order books.
  ["ust-steth-2022", "2022-06-13T00", false],
] as const) {
  describe(`Two markets without nodes, one with a deleverager, in ${name}`, function () {
    this.timeout(300_000);
    let lived: Awaited<ReturnType<typeof liveThrough>>;

    before(async () => {
      lived = await liveThrough(busy(partOf(name, from, HOURS)));
    });

    it("both see loans liquidated and repaid, and the second sees no keeper", () => {
      for (const { liquidatedUsd, repaidUsd } of [lived.one.at(-1)!, lived.other.at(-1)!])
        expect(Math.min(liquidatedUsd, repaidUsd)).to.be.above(0);
      expect(lived.one.at(-1)!.usersDeleveraged > 5).to.equal(haveRoom);
      expect(lived.other.at(-1)!.deleveragedUsd).to.equal(0);
    });

    it("fare in every round as the market in memory does, to the dollar", () => {
      expect(gapsBetween(lived.one, lived.paper.one)).to.deep.equal([]);
      expect(gapsBetween(lived.other, lived.paper.other)).to.deep.equal([]);
    });
  });
}
