import { expect } from "chai";
import { id } from "ethers";
import { createCalibrator } from "../../../committee/scoring/calibration/calibrator.ts";
import type { CalibrationInput, Calibrator } from "../../../committee/scoring/calibration/calibrator.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { toJson } from "../../../committee/lib/json.ts";
import type { Model } from "../../../committee/scoring/inference/model.ts";
import type { Market } from "../../../committee/chain/roster.ts";
import type { Snapshot } from "../../../committee/scoring/snapshot.ts";
import { createScorer, groundsToJson } from "../../../committee/scoring/scorer.ts";
import { packScores } from "../../../committee/consensus/report/scores.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { aModel } from "../../fixtures/committee/aModel.ts";

const HOUR = 3_600;
const HISTORY = 1_000;
const START = 1_700_002_800 - (1_700_002_800 % HOUR);
const FEEDS = [`0x${"b7".repeat(20)}`, `0x${"e7".repeat(20)}`] as const;
const MARKET: Market = {
  id: id("WETH") as Hex,
  kind: 0,
  target: `0x${"aa".repeat(20)}`,
  thresholdBps: 500,
  horizonSeconds: 86_400,
  referenceFeed: FEEDS[1],
  subject: `0x${"5e".repeat(20)}`,
};

/** Both feeds swing by half a per cent; from `fallsFrom` on ether loses 1 % an hour. */
function aSnapshot(at: number, fallsFrom = Infinity, missing: readonly number[] = []): Snapshot {
  const closes = (level: number, falling: boolean) =>
    Array.from({ length: HISTORY }, (_, i) => {
      const hour = at - HISTORY + 1 + i;
      if (missing.includes(hour)) return null;
      const fall = falling ? Math.max(0, hour - fallsFrom) : 0;
      return BigInt(Math.round(level * (1 + 0.005 * Math.sin(hour)) * 0.99 ** fall * 1e8));
    });
  const latest = { id: 1n, answer: 1n, updatedAt: BigInt(START + at * HOUR) };
  return {
    block: { number: 1n, hash: "0x01", parentHash: "0x00", timestamp: BigInt(START + at * HOUR) },
    hour: BigInt(START + at * HOUR),
    configDigest: "0x",
    root: "0x",
    feeds: [
      { feed: FEEDS[0], decimals: 8, latest, closes: closes(60_000, false) },
      { feed: FEEDS[1], decimals: 8, latest, closes: closes(3_000, true) },
    ],
  };
}

describe("A scorer", () => {
  const model = aModel(`0x${"11".repeat(32)}`, 0.2);
  const scorerWith = (calibrator: Calibrator, scoring: Model = model) =>
    createScorer({
      model: scoring,
      calibrator,
      clock: systemClock,
      panel: FEEDS,
      feedOf: (market) => market.referenceFeed,
    });
  const realCalibrator = () =>
    createCalibrator({
      store: openSqliteStore(":memory:"),
      model: model.sha256 as Hex,
      gridBps: model.manifest.gridBps,
      onChange: () => undefined,
    });
  const says = (drifting: boolean): Calibrator => ({
    advance: (markets) => markets.map(({ marketId }) => ({ marketId, drifting, horizons: [] })),
  });

  it("writes its grounds as any other value is written, missing hours too", async () => {
    const calibrator = { advance: () => [{ marketId: MARKET.id, drifting: false, horizons: [] }] };
    const snapshot = aSnapshot(HISTORY, Infinity, [1, 500, 501, 502, HISTORY]);
    const { grounds } = await scorerWith(calibrator).score(snapshot, [MARKET], 1n);
    expect(groundsToJson(grounds)).to.equal(toJson(grounds));
  });

  it("signs the model's probability for the whole window at each market's own threshold", async () => {
    const chances = (first: number) => model.manifest.gridBps.map((_, i) => first / 2 ** i);
    const seeing: Model = {
      ...model,
      // The baseline that an explanation compares with is a row of zeros.
      probabilities: (windows) =>
        Promise.resolve(
          windows.map((one) => Float64Array.from(chances(one.some((value) => value !== 0) ? 0.4 : 0.04))),
        ),
    };
    const deeper: Market = { ...MARKET, id: id("WBTC") as Hex, thresholdBps: 800 };
    const { markets } = await scorerWith(says(false), seeing).score(aSnapshot(HISTORY), [MARKET, deeper], 7n);
    expect(markets.map(({ scoreBps }) => scoreBps)).to.deep.equal([20_00, 10_00]);
  });

  it("signs the same bytes for collaterals as release 0.3.0", async () => {
    const feeling: Model = {
      ...model,
      probabilities: (windows) =>
        Promise.resolve(
          windows.map((one) => {
            const chance = 1 / (2 + Math.abs(one.reduce((sum, value) => sum + value, 0)) / 50);
            return Float64Array.from(model.manifest.gridBps, (_, i) => chance / 2 ** i);
          }),
        ),
    };
    const other: Market = { ...MARKET, id: id("WBTC") as Hex, thresholdBps: 641, referenceFeed: FEEDS[0] };
    const snapshot = aSnapshot(HISTORY, HISTORY - 20);
    const { markets, explanationRoot } = await scorerWith(says(false), feeling).score(
      snapshot,
      [MARKET, other],
      7n,
    );
    expect([packScores(markets), explanationRoot]).to.deep.equal([
      "0x03a60582",
      "0x299476b96fb0b5eb6bf05271e1664cdaf7549db2c945aa9c0b4a0ddd41e3eb22",
    ]);
  });

  it("abstains from three days where the model has no such forecast, and scores the day beside it", async () => {
    const short: Model = {
      ...model,
      horizons: async (windows) => (await model.horizons(windows)).map(({ near }) => ({ near, far: null })),
    };
    const later: Market = { ...MARKET, id: id("later") as Hex, horizonSeconds: 72 * HOUR };
    const scoresBy = async (scoring: Model) =>
      (await scorerWith(says(false), scoring).score(aSnapshot(HISTORY), [later, MARKET], 7n)).markets;
    expect((await scoresBy(model)).map(({ scoreBps }) => scoreBps)).to.deep.equal([15_00, 10_00]);
    const [none, day] = await scoresBy(short);
    expect([none!.scoreBps, day!.scoreBps]).to.deep.equal([null, 10_00]);
    expect(none!.explanation).to.include("has no forecast for 72 hours");
  });

  it("flags a drifting market as degraded and changes neither its score nor what is explained", async () => {
    const steady = await scorerWith(says(false)).score(aSnapshot(HISTORY), [MARKET], 7n);
    const drifting = await scorerWith(says(true)).score(aSnapshot(HISTORY), [MARKET], 7n);
    expect(steady.markets[0]!.degraded).to.equal(false);
    expect(drifting.markets[0]!.degraded).to.equal(true);
    expect(drifting.markets[0]!.scoreBps).to.equal(steady.markets[0]!.scoreBps);
    expect(drifting.explanationRoot).to.equal(steady.explanationRoot);
    expect(drifting.markets[0]!.explanation).to.equal(steady.markets[0]!.explanation);
  });

  it("gives the calibrator the prices up to the snapshot's hour and the model's probabilities", async () => {
    const seen: CalibrationInput[] = [];
    const spy: Calibrator = { advance: (markets) => (seen.push(...markets), says(false).advance(markets)) };
    await scorerWith(spy).score(aSnapshot(HISTORY), [MARKET], 7n);
    expect(seen).to.have.length(1);
    expect(seen[0]!.hour).to.equal(START + HISTORY * HOUR);
    expect(seen[0]!.closes).to.have.length(HISTORY);
    expect(seen[0]!.closes.at(-1)).to.equal(Math.round(3_000 * (1 + 0.005 * Math.sin(HISTORY)) * 1e8) / 1e8);
    const { near, far } = seen[0]!.probabilities;
    expect([near?.[0], far?.[0]]).to.deep.equal([0.2, 1.5 * 0.2]);
  });

  it("abstains without a price, and tells the calibrator that there was no forecast", async () => {
    const seen: CalibrationInput[] = [];
    const spy: Calibrator = { advance: (markets) => (seen.push(...markets), says(false).advance(markets)) };
    const round = await scorerWith(spy).score(aSnapshot(HISTORY, Infinity, [HISTORY]), [MARKET], 7n);
    expect(round.markets[0]!.scoreBps).to.equal(null);
    expect(seen[0]!.probabilities).to.deep.equal({ near: null, far: null });
  });

  it("flags every score while the sequencer is down or hardly back, and says so", async () => {
    const scorer = scorerWith(says(false));
    const score = async (up: boolean, settled: boolean) => {
      const sequencer = { feed: FEEDS[0], up, settled, since: BigInt(START) };
      return (await scorer.score({ ...aSnapshot(HISTORY), sequencer }, [MARKET], 7n)).markets[0]!;
    };
    const [steady, back, down] = [
      await score(true, true),
      await score(true, false),
      await score(false, false),
    ];
    expect([steady, back, down].map(({ degraded }) => degraded)).to.deep.equal([false, true, true]);
    expect(down.scoreBps).to.equal(steady.scoreBps);
    expect(back.explanation).to.match(/^the chain's sequencer has been up again only since 2023-11-1/);
  });

  it("finds by itself that a model that never moves has lost its hold in a long fall", async () => {
    const scorer = scorerWith(realCalibrator());
    const flags: boolean[] = [];
    for (let hour = HISTORY; hour < HISTORY + 130; hour++) {
      const round = await scorer.score(aSnapshot(hour, HISTORY + 30), [MARKET], BigInt(hour));
      flags.push(round.markets[0]!.degraded);
    }
    expect(flags.indexOf(true)).to.be.within(30 + 24, 130);
    expect(flags.slice(0, 50)).to.not.include(true);
  });
});
