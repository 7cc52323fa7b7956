// `deploy` only lends this code to a simulation. Here it is deployed, so that each of its verdicts can be seen.
import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { network } from "hardhat";
import { deployAaveIncentives } from "../fixtures/deployIncentives.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

async function aRehearsal() {
  const [holder] = await ethers.getSigners();
  const rehearsal = await ethers.deployContract("FundsRehearsal");
  const token = await ethers.deployContract("DemoToken", ["Token", "TKN", 18]);
  const source = await ethers.deployContract("ScriptedVault", [token, 0]);
  const sink = await ethers.deployContract("ScriptedVault", [token, 0]);
  await source.approve(rehearsal, MaxUint256);

  const terms = { holder: holder!, asset: token, amount: 1_000n, minMove: 100n, maxLossBps: 10n };
  return { rehearsal, token, source, sink, holder: holder!, terms };
}

/** The holder has 1,000 in the source, and the rehearsal has `left` more. */
async function withShares(left = 0n) {
  const world = await networkHelpers.loadFixture(aRehearsal);
  await world.token.mint(world.rehearsal, 1_000n + left);
  await world.rehearsal.provideShares(world.source, world.terms);

  return world;
}

describe("FundsRehearsal", () => {
  it("sets a rate of Aave's rewards, and notices a controller that keeps another", async () => {
    const { manager, controller, asset, reward, emitted } = await deployAaveIncentives(connection);
    const rehearsal = await ethers.deployContract("FundsRehearsal");
    await manager.setEmissionAdmin(reward, rehearsal);

    await rehearsal.setRate(manager, asset, reward, 7n);
    expect(await emitted()).to.equal(7n);

    // It answers every call with 128 bytes of zeros.
    await networkHelpers.setCode(await controller.getAddress(), "0x60806000f3");
    await expect(rehearsal.setRate(manager, asset, reward, 7n))
      .to.be.revertedWithCustomError(rehearsal, "TrialWithoutEffect")
      .withArgs(manager);
  });

  it("pays for a period of a staking contract, if it has the tokens and a period begins", async () => {
    const { rehearsal, token } = await networkHelpers.loadFixture(aRehearsal);
    const staking = await ethers.deployContract("StakingDistributor", [token, token, 1_000]);
    const idle = await ethers.deployContract("IdleDistributor", [token]);
    await staking.setRewardsDistribution(rehearsal);
    await idle.setRewardsDistribution(rehearsal);
    await token.mint(rehearsal, 5_000n);

    await expect(rehearsal.release(staking, 5_001n))
      .to.be.revertedWithCustomError(rehearsal, "TrialLacksTokens")
      .withArgs(token);
    await expect(rehearsal.release(idle, 5_000n))
      .to.be.revertedWithCustomError(rehearsal, "TrialWithoutEffect")
      .withArgs(idle);

    await rehearsal.release(staking, 5_000n);
    expect(await staking.rewardRate()).to.equal(5n);
  });

  it("deposits for a holder without shares, and only once", async () => {
    const { rehearsal, source, holder, terms } = await withShares(1_000n);

    await rehearsal.provideShares(source, terms);

    expect(await source.balanceOf(holder)).to.equal(1_000n);
  });

  it("reverts where it lacks the tokens for that deposit, or the vault the room", async () => {
    const { rehearsal, token, source, terms } = await networkHelpers.loadFixture(aRehearsal);
    await expect(rehearsal.provideShares(source, terms))
      .to.be.revertedWithCustomError(rehearsal, "TrialLacksTokens")
      .withArgs(token);

    await source.setLimits(99n, MaxUint256);
    await expect(rehearsal.provideShares(source, terms))
      .to.be.revertedWithCustomError(rehearsal, "TrialLacksRoom")
      .withArgs(source);
  });

  it("redeems as much as the vault's limit allows, unless that is below half of the least move", async () => {
    const { rehearsal, token, source, terms } = await withShares();

    await source.setLimits(MaxUint256, 49n);
    await expect(rehearsal.redeem(source, terms))
      .to.be.revertedWithCustomError(rehearsal, "TrialLacksRedemption")
      .withArgs(source);

    await source.setLimits(MaxUint256, 50n);
    await rehearsal.redeem(source, terms);
    expect(await token.balanceOf(rehearsal)).to.equal(50n);
  });

  it("notices a vault that pays out another token than the edge's", async () => {
    const { rehearsal, source, terms } = await withShares();
    const asset = await ethers.deployContract("DemoToken", ["Other", "OTH", 18]);

    await expect(rehearsal.redeem(source, { ...terms, asset }))
      .to.be.revertedWithCustomError(rehearsal, "TrialWithoutEffect")
      .withArgs(source);
  });

  it("moves the holder's assets from one vault to the other", async () => {
    const { rehearsal, source, sink, holder, terms } = await withShares();

    await rehearsal.move(source, sink, terms);

    expect([await source.balanceOf(holder), await sink.balanceOf(holder)]).to.deep.equal([0n, 1_000n]);
  });

  for (const [left, error] of [
    [100n, "TrialLocksDeposit"],
    [99n, "TrialMayLockDeposit"],
  ] as const)
    it(`reverts with ${error} for a vault that keeps deposits, with ${left} tokens left to try it`, async () => {
      const { rehearsal, token, source, terms } = await withShares(left);
      const locking = await ethers.deployContract("LockingVault", [token]);

      await expect(rehearsal.move(source, locking, terms))
        .to.be.revertedWithCustomError(rehearsal, error)
        .withArgs(locking);
    });

  it("takes a limit on redemptions for no lock", async () => {
    const { rehearsal, source, sink, terms } = await withShares(100n);
    await sink.setLimits(MaxUint256, 200n);

    await rehearsal.move(source, sink, terms);

    expect(await sink.balanceOf(rehearsal)).to.equal(100n);
  });
});
