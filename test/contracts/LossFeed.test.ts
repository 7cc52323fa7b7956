import { expect } from "chai";
import { network } from "hardhat";

const ONE = 10n ** 18n;
const { ethers, networkHelpers } = await network.create();
const fixture = async () => ethers.deployContract("ScriptedLossFeed");

describe("LossFeed", () => {
  it("is a feed of 18 decimals that begins at 1", async () => {
    const feed = await networkHelpers.loadFixture(fixture);
    expect(await feed.decimals()).to.equal(18);
    expect(await feed.version()).to.equal(1);
    expect((await feed.latestRoundData()).slice(0, 2)).to.deep.equal([1n, ONE]);
  });

  it("takes a fall of a basis point at once, and a smaller one ten minutes after the last round", async () => {
    const feed = await networkHelpers.loadFixture(fixture);
    await feed.tell(1, 10_000);
    await expect(feed.record()).to.be.revertedWithCustomError(feed, "NothingToRecord");
    await feed.tell(1, 9_999);
    await expect(feed.record()).to.emit(feed, "LossRecorded").withArgs(2, 1, 9_999);
    const [, answer, , updatedAt] = await feed.latestRoundData();
    expect(answer).to.equal((ONE * 9_999n) / 10_000n);

    await feed.tell(1, 19_999);
    const earliest = Number(updatedAt) + 600;
    await networkHelpers.time.setNextBlockTimestamp(earliest - 1);
    await expect(feed.record())
      .to.be.revertedWithCustomError(feed, "NothingToRecord")
      .withArgs(earliest - 1, earliest);
    await networkHelpers.time.setNextBlockTimestamp(earliest);
    await expect(feed.record()).to.emit(feed, "LossRecorded").withArgs(3, 1, 19_999);
    expect((await feed.latestRoundData())[1]).to.equal((answer * 19_999n) / 20_000n);
  });

  it("R12 writes a round without a loss at the same answer, and tells of none", async () => {
    const feed = await networkHelpers.loadFixture(fixture);
    await networkHelpers.time.increase(600);
    await expect(feed.record()).not.to.emit(feed, "LossRecorded");
    expect((await feed.latestRoundData()).slice(0, 2)).to.deep.equal([2n, ONE]);
  });

  it("R12 falls by half where no debt is left, and can fall again", async () => {
    const feed = await networkHelpers.loadFixture(fixture);
    await feed.tell(5, 0);
    await feed.record();
    expect((await feed.latestRoundData())[1]).to.equal(ONE / 2n);
    await feed.tell(1, 99);
    await feed.record();
    expect((await feed.latestRoundData())[1]).to.equal((ONE * 99n) / 200n);
  });

  it("R12 never answers 0, and starts again at 1 once less than a billionth is left", async () => {
    for (const [halvings, lowest, next] of [
      [29, ONE >> 29n, ONE >> 29n],
      [30, ONE >> 30n, ONE],
      [61, 1n, ONE],
    ] as const) {
      const feed = await networkHelpers.loadFixture(fixture);
      const recorded = async (lost: number) => {
        await feed.tell(lost, 0);
        await networkHelpers.time.increase(600);
        await feed.record();
        return (await feed.latestRoundData())[1];
      };
      for (let i = 1; i < halvings; ++i) await recorded(5);
      expect([await recorded(5), await recorded(0)]).to.deep.equal([lowest, next]);
    }
  });

  it("takes an amount that changed in this block for no more than it was before", async () => {
    const feed = await networkHelpers.loadFixture(fixture);
    for (const [amount, before, secondsAgo, expected] of [
      [10, 5, 0, 5],
      [4, 5, 0, 4],
      [10, 1, 0, 1],
      [10, 5, 1, 10],
      // Nothing is known from before.
      [10, 0, 0, 10],
    ] as const) {
      expect(await feed.lasting(amount, before, secondsAgo)).to.equal(expected);
    }
  });
});
