import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { network } from "hardhat";

const { ethers, networkHelpers } = await network.create();

/** The feed answers with the five words 1, 0x1234, 9, 9 and 1. */
async function aCondition() {
  const [owner] = await ethers.getSigners();
  const feed = await ethers.deployContract("ReplayFeed", ["USD", 8, owner!]);
  await feed.push([0x1234], [9]);

  const question = feed.interface.encodeFunctionData("latestRoundData");
  return { condition: await ethers.deployContract("TermsCondition"), feed, question };
}

describe("TermsCondition.requireUnchanged", () => {
  it("compares only the masked bits of the named word", async () => {
    const { condition, feed, question } = await networkHelpers.loadFixture(aCondition);

    await condition.requireUnchanged(feed, question, 1, 0xff00, 0x1200);
    await condition.requireUnchanged(feed, question, 4, MaxUint256, 1);
    await expect(condition.requireUnchanged(feed, question, 1, 0xff00, 0x1234))
      .to.be.revertedWithCustomError(condition, "SettingChanged")
      .withArgs(feed, 0x1200, 0x1234);
  });

  it("reverts with SettingUnread where the answer is too short, or is a revert", async () => {
    const { condition, feed, question } = await networkHelpers.loadFixture(aCondition);
    const refused = feed.interface.encodeFunctionData("getRoundData", [2]);

    for (const [data, index] of [
      [question, 5],
      [refused, 0],
    ] as const)
      await expect(condition.requireUnchanged(feed, data, index, 0, 0))
        .to.be.revertedWithCustomError(condition, "SettingUnread")
        .withArgs(feed);
  });
});
