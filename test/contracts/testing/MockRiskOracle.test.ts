import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { network } from "hardhat";
import { guardianPolicyFor, stewardPolicyFor } from "../../../contracts/testing/policies.ts";
import { deployOracle } from "../../../contracts/testing/suite.ts";
import { STATUS } from "../../fixtures/aScore.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const ASSET = ethers.getAddress(`0x${"a".repeat(40)}`);

const fixture = async () => {
  const mock = await ethers.deployContract("MockRiskOracle");
  const lender = await ethers.deployContract("PlainLender");
  const target = await lender.getAddress();
  await mock.list(target, ASSET);
  const [market = ""] = await mock.marketIds();
  const setScore = (score: number, spread = 0, degraded = false) =>
    mock["setScore(bytes32,uint16,uint16,bool)"](market, score, spread, degraded);
  return { mock, lender, target, market, setScore };
};

describe("MockRiskOracle", () => {
  it("R9 lists a market, and lets its score age, as the real oracle does", async () => {
    const { mock, target, market, setScore } = await networkHelpers.loadFixture(fixture);
    const { oracle, committee, list } = await deployOracle(connection);
    expect(await list(target, ASSET)).to.equal(market);
    expect(await mock.marketOf(market)).to.deep.equal(await oracle.marketOf(market));
    const scoring = [
      [oracle, (degraded: boolean) => committee.report(market, 100_00, { degraded })],
      [mock, (degraded: boolean) => setScore(100_00, 0, degraded)],
    ] as const;
    for (const [one, give] of scoring) {
      const statusOf = async () => Number((await one.score(market)).status);
      expect(await statusOf()).to.equal(STATUS.unknown);
      await expect(one.scoreNoOlderThan(market, 60))
        .to.be.revertedWithCustomError(one, "ScoreUnknown")
        .withArgs(market);
      await give(true);
      expect(await statusOf()).to.equal(STATUS.degraded);
      await give(false);
      const { score, spread, outOfDistribution, observedAt } = await one.scoreNoOlderThan(market, 60);
      expect([score, spread, outOfDistribution]).to.deep.equal([100_00n, 0n, false]);
      await networkHelpers.time.increaseTo(observedAt + 7_200n);
      expect(await statusOf()).to.equal(STATUS.fresh);
      await one.scoreNoOlderThan(market, 7_200);
      await networkHelpers.time.increase(1);
      expect(await statusOf()).to.equal(STATUS.stale);
      await expect(one.scoreNoOlderThan(market, 7_200))
        .to.be.revertedWithCustomError(one, "ScoreTooOld")
        .withArgs(market, observedAt, observedAt + 1n);
    }
  });

  it("numbers a round by the clock, and takes the next for a second score in it", async () => {
    const { mock, market, setScore } = await networkHelpers.loadFixture(fixture);
    const roundLength = await mock.roundLength();
    const round = BigInt(await networkHelpers.time.latest()) / roundLength + 1n;
    await networkHelpers.time.increaseTo(round * roundLength);

    for (const expected of [round, round + 1n]) {
      await setScore(10_00);
      expect((await mock.score(market)).record.round).to.equal(expected);
    }
  });

  it("gives a score on which all members agree when no spread is named", async () => {
    const { mock, market } = await networkHelpers.loadFixture(fixture);

    await mock["setScore(bytes32,uint16)"](market, 10_00);

    const { score, spread, degraded } = (await mock.score(market)).record;
    expect([score, spread, degraded]).to.deep.equal([10_00n, 0n, false]);
  });

  it("drives the real steward and guardian, a round with each score", async () => {
    const { mock, lender, target, market } = await networkHelpers.loadFixture(fixture);
    const [admin] = await ethers.getSigners();
    const libraries = {
      StewardActions: await ethers.deployContract("StewardActions"),
      StewardSetup: await ethers.deployContract("StewardSetup"),
    };
    const steward = await ethers.deployContract("CollateralSteward", [mock, admin!, ZeroAddress], {
      libraries,
    });
    const guardian = await ethers.deployContract("PauseGuardian", [mock, admin!, ZeroAddress]);
    const adapter = await ethers.deployContract("PlainAdapter", [lender, steward, guardian]);
    await steward.setPolicy(market, await stewardPolicyFor(adapter, target, ASSET));
    await guardian.setPolicy(market, await guardianPolicyFor(adapter, target, ASSET));
    for (const isPaused of [false, true]) {
      await mock["setScore(bytes32,uint16)"](market, 95_00);
      await steward.tighten([market]);
      await guardian.trigger([market]);
      expect([await lender.factorBps(), await lender.paused()]).to.deep.equal([64_00n, isPaused]);
    }
  });

  it("refuses what the real oracle cannot hold, and says what it does not mock", async () => {
    const { mock, target, market, setScore } = await networkHelpers.loadFixture(fixture);
    const report = {
      round: 0,
      observedAt: 0,
      blockNumber: 0,
      blockHash: ZeroHash,
      marketMask: 0,
      observations: [],
    };
    await setScore(0, 100_00);
    await expect(setScore(100_01))
      .to.be.revertedWithCustomError(mock, "ScoreOutOfRange")
      .withArgs(0, 0, 100_01);
    await expect(setScore(0, 100_01))
      .to.be.revertedWithCustomError(mock, "ScoreOutOfRange")
      .withArgs(0, 0, 100_01);
    for (const [error, call] of [
      ["DuplicateMarket", () => mock.list(target, ASSET)],
      ["TargetZero", () => mock.list(ZeroAddress, ASSET)],
      ["MarketNotListed", () => mock.marketOf(ZeroHash)],
      ["NotMocked", () => mock.submit(report)],
      ["NotMocked", () => mock.roster(1)],
      ["NotMocked", () => mock.marketsAt(ZeroHash)],
      ["NotMocked", () => mock.eventAt(ZeroHash, market)],
      ["NotMocked", mock.marketsDigest],
      ["NotMocked", mock.marketsVersion],
      ["NotMocked", mock.configDigest],
      ["NotMocked", mock.domainSeparator],
    ] as const)
      await expect(call()).to.be.revertedWithCustomError(mock, error);
  });
});
