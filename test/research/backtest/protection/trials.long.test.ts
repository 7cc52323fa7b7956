import { expect } from "chai";
import { chanceOfLoss, forecastLosses } from "../../../../committee/scoring/scores/pool/forecast.ts";
import { drawPaths } from "../../../../committee/scoring/scores/pool/paths.ts";
import { chancesOfLoss, deepestFirst, stillHolds } from "../../../../research/backtest/protection/losses.ts";
import { prepare } from "../../../../research/backtest/protection/play.ts";
import type { ScorePaths } from "../../../../research/backtest/protection/play.ts";
import { liveWithRisingFee } from "../../../../research/backtest/protection/rising-fee.ts";
import { HARSH_RUNGS, roundsOf, rungsOf } from "../../../../research/backtest/protection/rounds.ts";
import { tryAll } from "../../../../research/backtest/protection/trials.ts";
import { WatchedMarket } from "../../../../research/backtest/protection/watched-market.ts";
import { stageOf } from "../../../../research/backtest/replay.ts";
import { UNPROTECTED } from "../../../../scripts/simulation/market.ts";
import { livePaper, openingOf } from "../../../../scripts/simulation/paper-market.ts";
import { COLLATERALS, byCollateral } from "../../../../scripts/simulation/price-path.ts";
import type { Collateral } from "../../../../scripts/simulation/price-path.ts";
import { HOUR, aPlay } from "./aPlay.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";

describe("The study of protected loans", function () {
  this.timeout(120_000);
  let { deps, play } = {} as Awaited<ReturnType<typeof aPlay>>;
  before(async () => ({ deps, play } = await aPlay()));

  /** One collateral's score stands at 100 % in the first `hours`; all else is 0. */
  const loud = (asset: Collateral, hours: number): ScorePaths =>
    byCollateral((one) =>
      Array.from({ length: play.hours }, (_, hour) => ({
        scoreBps: one === asset && hour < hours ? 10_000 : 0,
        spreadBps: 0,
      })),
    );
  const stoppedIn = ({ rounds }: ReturnType<typeof roundsOf>): number[] =>
    rounds.flatMap(({ terms }, hour) => (terms.lendsStables ? [] : hour));

  it("plays thirty days before a crisis, but no hour of the one before it", async () => {
    expect(play.path.hours[play.path.from]).to.equal(play.crisis.from - 24 * HOUR);
    expect([play.crisisHour, (await prepare(play.crisis, 0, deps)).crisisHour]).to.deep.equal([24, 720]);
  });

  it("stops new loans after ether's dwell until the DAO has waited, and not on a small asset's fall", () => {
    const rungs = rungsOf(play.parameters);
    const stopped = stoppedIn(roundsOf({ ...play, scores: loud("WETH", 3) }, rungs));
    expect([stopped[0], stopped.at(-1)]).to.deep.equal([1, 3 + 47]);
    expect(stoppedIn(roundsOf({ ...play, scores: loud("WETH", 1) }, rungs))).to.deep.equal([]);
    const small = { ...play, scores: loud("LINK", 3) };
    expect(stoppedIn(roundsOf(small, rungs))).to.deep.equal([]);
    expect(stoppedIn(roundsOf(small, rungs, loud("LINK", 3)))).to.deep.equal(stopped);
  });

  it("closes one collateral and its loops under LTV 0 and a freeze, and lends on", () => {
    const harsh = roundsOf({ ...play, scores: loud("wstETH", 3) }, HARSH_RUNGS);
    const { terms, frozen } = harsh.rounds[2]!;
    expect([terms.wstETH.ltv, terms.loop.ltv, terms.WETH.ltv, frozen]).to.deep.equal([0, 0, 0.8, ["wstETH"]]);
    expect(stoppedIn(harsh)).to.deep.equal([]);
  });

  it("raises the fee with the score, and leaves it at a calm one", async () => {
    const [stage, opening] = [stageOf(play, 0), openingOf(play.parameters, play.path)];
    const protection = { quarters: 4, ranges: play.parameters.deleverager! } as const;
    const both = async (hours: number) => {
      const { rounds } = roundsOf({ ...play, scores: loud("WETH", hours) });
      const ends = [livePaper, liveWithRisingFee].map((live) => live(stage, opening, rounds, protection));
      return (await Promise.all(ends)).map((sides) => sides.at(-1)!);
    };
    const [[plain, rising], [calm, calmRising]] = [await both(Infinity), await both(0)];
    expect(rising!.borrowersPaidUsd).not.to.equal(plain!.borrowersPaidUsd);
    expect(rising!.deleveragedUsd).to.be.above(plain!.deleveragedUsd);
    expect(calmRising).to.deep.equal(calm);
  });

  it("scores the pool's losses as a node does on the same paths, in a storm and in calm", async () => {
    const [stage, market] = [
      stageOf(play, 0),
      new WatchedMarket(openingOf(play.parameters, play.path), UNPROTECTED),
    ];
    await market.open(stage);
    const loans = await market.live(stage.hours[0]!, roundsOf(play).rounds[0]!);
    const { depthUsd, gasUsd } = stage.hours[0]!.conditions;
    const selling = [...COLLATERALS.map((asset) => depthUsd[asset]), 0].map((usd) => ({
      depthUsd: usd,
      gasUsd,
    }));
    for (const [chance, isStorm] of [
      [0.3, true],
      [1e-5, false],
    ] as const) {
      const outlook = {
        gridBps: [10_00, 30_00],
        probabilities: [2 * chance, chance / 1_000 ** Number(!isStorm)],
        loading: 1,
      };
      const paths = drawPaths([outlook], [0, 0, 0, 0, null], 1, 200);
      const { byCollateral: parts, debtUsd } = await forecastLosses({ loans, selling }, paths);
      const chances = chancesOfLoss(loans, { depthUsd, gasUsd }, deepestFirst(paths));
      for (const [i, own] of chances.entries())
        expectNearly(own, chanceOfLoss(parts[i]!, debtUsd / 1_000), 0.01);
      expect(chances[0]! > 0.05).to.equal(isStorm);
    }
  });

  it("keeps a score of losses only while it is low and young, and no price has fallen", () => {
    const { prices } = openingOf(play.parameters, play.path);
    const last = { hour: 0, prices, chances: [0, 0.02] };
    expect([
      stillHolds(last, 5, prices),
      stillHolds(last, 6, prices),
      stillHolds(last, 1, { ...prices, LINK: 0.97 * prices.LINK }),
      stillHolds({ ...last, chances: [0, 0.03] }, 1, prices),
    ]).to.deep.equal([true, false, false, false]);
  });

  it("gives a silent committee's pool the fixed trigger's outcome, and a loud one's fewer new loans", async () => {
    const nothing = new Array<null>(play.hours).fill(null);
    const silent = await tryAll({ ...play, scores: byCollateral(() => nothing), outlooks: nothing }, 1);
    expect(silent.everybody.both).to.deep.equal(silent.fixed[0]);
    expect(silent.nobody.both).to.deep.equal(silent.alone);
    expect(silent.fixed.at(-1)!.soldUsd).to.be.above(silent.fixed[0]!.soldUsd);
    const { everybody } = await tryAll({ ...play, scores: loud("WETH", 30), outlooks: nothing }, 1);
    expect(everybody.fall.newLoansUsd).to.be.below(everybody.none.newLoansUsd);
    expect(everybody.losses).to.deep.equal(everybody.none);
  });
});
