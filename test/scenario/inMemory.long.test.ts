import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { deployMarkets, openLoans, peopleOf } from "../../scripts/demo/crisis.ts";
import type { CrisisPlot } from "../../scripts/demo/crisis.ts";
import type { AavePool } from "../../scripts/demo/crisis/aave-pool.ts";
import { Exchange } from "../../scripts/local-chain/exchange.ts";
import type { KeeperSite } from "../../scripts/demo/crisis/keeper-process.ts";
import { KeeperTurns } from "../../scripts/demo/crisis/keeper.ts";
import type { Repayment } from "../../scripts/demo/crisis/keeper.ts";
import { deployAssets } from "../../scripts/local-chain/assets.ts";
import { startChain } from "../../scripts/local-chain/chain.ts";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { Market, NO_SCORES } from "../../scripts/simulation/market.ts";
import type { Side } from "../../scripts/simulation/market.ts";
import { livePaper, openingOf } from "../../scripts/simulation/paper-market.ts";
import { PaperPool } from "../../scripts/simulation/paper-pool.ts";
import type { Books, KeeperCall } from "../../scripts/simulation/pool.ts";
import type { Prices } from "../../scripts/simulation/price-path.ts";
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

/** A deleverager on the first market, the shipped keeper, and what sets the score that they follow. */
async function protect(site: KeeperSite, { pool }: Market<AavePool>, prices: Prices) {
  const { chain, assets } = site;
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
  const keeper = new KeeperTurns(site, await deleverager.getAddress(), await Exchange.open(site, prices));
  pool.attach(deleverager, keeper);
  const setScore = (score: number | null) =>
    oracle.set(marketId, aScore({ score: score ?? 100_00 }), score === null ? STATUS.stale : STATUS.fresh);
  return { keeper, setScore };
}

/** A pool in memory in which the repayments of the chain's keeper are made again. */
class FollowingPool extends PaperPool {
  calls: readonly KeeperCall[] = [];

  override deleverage(books: Books) {
    return super.deleverage(books, () => this.calls);
  }
}

/** Both markets after each round on a chain, the first with a deleverager, and the same in memory. */
async function liveThrough(plot: CrisisPlot) {
  const { path } = plot;
  const [people, parameters] = [peopleOf(plot), await withoutInterest()];
  const chain = await startChain(path.hours[path.from]! - 4 * HOUR_S, 0);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-keeper-"));
  const cleanups = [chain.close];
  const atEnd = (cleanup: () => Promise<void>) => void cleanups.unshift(cleanup);
  try {
    const site = await deployAssets({ chain, parameters, seats: [], say: () => undefined }, path);
    const markets = await deployMarkets(site, plot, PROTECTION);
    const opening = openingOf(parameters, path);
    const { keeper, setScore } = await protect({ ...site, folder, atEnd }, markets[0], opening.prices);
    const rounds = people.hours.map((_, round) => ({
      terms: opening.anchor,
      frozen: [],
      scores: { ...NO_SCORES, WETH: scoreIn(round) },
    }));
    await openLoans(site, markets, people);
    const following = new Market(
      new FollowingPool(opening.anchor),
      opening.anchor,
      opening.prices,
      PROTECTION,
    );
    await following.borrow(people.residents);

    const everybody = [...people.residents, ...people.hours.flatMap(({ arrivals }) => arrivals)];
    const toCall = ({ account, collateral, debt, repaid, taken }: Repayment, prices: Prices): KeeperCall => ({
      borrower: everybody.find(({ borrower }) => markets[0].pool.accountOf(borrower) === account)!.borrower,
      asset: collateral,
      repay: repaid,
      gain: (taken * prices[collateral]) / (repaid * prices[debt]),
    });

    const sides: Record<"guarded" | "control" | "following", Side[]> = {
      guarded: [],
      control: [],
      following: [],
    };
    for (const [round, now] of people.hours.entries()) {
      await chain.setNextTime(path.hours[path.from + now.hour]!);
      await site.pushPrices(path.from + now.hour);
      await setScore(scoreIn(round));
      await chain.startPhase();
      for (const market of markets) await market.live(now, rounds[round]?.scores);

      following.pool.calls = keeper.repayments.map((made) => toCall(made, now.conditions.prices));
      await following.live(now, rounds[round]?.scores);
      sides.guarded.push(markets[0].side);
      sides.control.push(markets[1].side);
      sides.following.push(following.side);
    }

    const paper = {
      guarded: await livePaper(people, opening, rounds, PROTECTION),
      control: await livePaper(people, opening),
    };
    return { ...sides, paper, keeper: keeper.sum };
  } finally {
    for (const cleanup of cleanups) await cleanup();
    rmSync(folder, { recursive: true, force: true });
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
      for (const { liquidatedUsd, repaidUsd } of [lived.guarded.at(-1)!, lived.control.at(-1)!])
        expect(Math.min(liquidatedUsd, repaidUsd)).to.be.above(0);
      expect(lived.guarded.at(-1)!.usersDeleveraged > 5).to.equal(haveRoom);
      expect(lived.control.at(-1)!.deleveragedUsd).to.equal(0);
    });

    it("fare in every round as in memory, to the dollar, if the keeper's repayments are made there too", () => {
      expect(gapsBetween(lived.guarded, lived.following)).to.deep.equal([]);
      expect(gapsBetween(lived.control, lived.paper.control)).to.deep.equal([]);
    });

    it("have borrowers pay the shipped keeper and liquidators about what they pay the modelled ones", () => {
      const [onChain, modelled] = [lived.guarded, lived.paper.guarded].map(
        (sides) => sides.at(-1)!.borrowersPaidUsd,
      );
      expect(onChain! / modelled!).to.be.within(0.9, 1.1);
      expect(lived.keeper).to.include({ reverted: 0, capitalUsd: 0 });
    });
  });
}
