import { expect } from "chai";
import { Wallet, ZeroAddress, parseEther } from "ethers";
import { network } from "hardhat";
import { ACCEPTED_GAPS, ACCEPTED_GAPS_CREATION } from "../../../committee/lib/accepted-gaps.ts";
import { ensureCreate2Factory } from "../../../scripts/planning/create2-factory.ts";
import { deployOracle } from "../../fixtures/deployOracle.ts";

const { ethers, networkHelpers } = await network.create();
const POOL = `0x${"1".repeat(40)}`;
const ASSET = `0x${"2".repeat(40)}`;

async function deployGaps() {
  const { oracle, admin } = await deployOracle(ethers);
  const guardian = await ethers.deployContract("PauseGuardian", [oracle, admin, ZeroAddress]);

  const stranger = Wallet.createRandom(ethers.provider);
  await networkHelpers.setBalance(stranger.address, parseEther("10"));
  await ensureCreate2Factory(new Wallet(stranger.privateKey, ethers.provider));
  await admin.sendTransaction(ACCEPTED_GAPS_CREATION);

  const gaps = await ethers.getContractAt("AcceptedGaps", ACCEPTED_GAPS, admin);
  return { gaps, guardian, stranger, now: await networkHelpers.time.latest() };
}

describe("AcceptedGaps.acceptGap", () => {
  it("W6 reverts with NotConfigurator for whoever does not govern the guardian", async () => {
    const { gaps, guardian, stranger, now } = await networkHelpers.loadFixture(deployGaps);

    await expect(gaps.connect(stranger).acceptGap(guardian, POOL, ASSET, 70_00, 100_00, now))
      .to.be.revertedWithCustomError(gaps, "NotConfigurator")
      .withArgs(stranger.address, guardian.target);
  });

  it("reverts with GapOutOfRange for a figure of 0, a backing above 100 %, and a time to come", async () => {
    const { gaps, guardian, now } = await networkHelpers.loadFixture(deployGaps);

    for (const [price, backing, seenAt] of [
      [0, 100_00, now],
      [70_00, 0, now],
      [70_00, 100_01, now],
      [70_00, 100_00, 0],
      [70_00, 100_00, now + 86_400],
    ] as const)
      await expect(gaps.acceptGap(guardian, POOL, ASSET, price, backing, seenAt))
        .to.be.revertedWithCustomError(gaps, "GapOutOfRange")
        .withArgs(price, backing, seenAt);
  });

  it("W6 keeps the last gap of that guardian, pool and asset", async () => {
    const { gaps, guardian, now } = await networkHelpers.loadFixture(deployGaps);
    await gaps.acceptGap(guardian, POOL, ASSET, 50_00, 100_00, now);

    await expect(gaps.acceptGap(guardian, POOL, ASSET, 70_00, 90_00, now))
      .to.emit(gaps, "GapAccepted")
      .withArgs(guardian.target, POOL, ASSET, [70_00, 90_00, now]);

    expect([...(await gaps.gapOf(guardian, POOL, ASSET))]).to.deep.equal([70_00n, 90_00n, BigInt(now)]);
    expect([...(await gaps.gapOf(guardian, ASSET, POOL))]).to.deep.equal([0n, 0n, 0n]);
  });
});
