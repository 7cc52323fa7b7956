import { expect } from "chai";
import { ZeroAddress, keccak256 } from "ethers";
import { network } from "hardhat";
import { RUNG, UNLIMITED } from "../../contracts/testing/worlds.ts";
import { collateralIdData } from "../fixtures/adapters/deployVaultV2.ts";
import { guardedVaultV2 } from "../fixtures/adapters/vaultV2World.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const USDC = 10n ** 6n;

async function deploySuccessor() {
  const { world, deployed, target, asset, steward, guardian, stranger } = await guardedVaultV2(connection);
  const { vault, dao, steth } = world;
  const succession = { successions: ZeroAddress, predecessor: deployed, installer: dao };
  const successor = await ethers.deployContract("SuccessorVaultV2Adapter", [
    vault,
    steward,
    guardian,
    succession,
  ]);
  await vault.setIsSentinel(successor, true);

  const lowered = { ltvBps: 0, liquidationThresholdBps: 0, supplyCap: USDC, borrowCap: UNLIMITED };

  return {
    ...world,
    successor: successor.connect(stranger),
    lower: () => deployed.connect(steward).write(target, asset, lowered, 0),
    freeze: () => deployed.connect(guardian).raise(target, asset, RUNG.freeze),
    copy: () => successor.connect(dao).copyLowerings([asset]),
    readRung: () => successor.rungOf(target, asset),
    readLoweredAt: () => successor.loweredAt(keccak256(collateralIdData(steth))),
  };
}

const load = () => networkHelpers.loadFixture(deploySuccessor);

describe("SuccessorVaultV2Adapter", () => {
  it("reverts with OnlyInstaller for anybody else", async () => {
    const { successor } = await load();

    await expect(successor.copyLowerings([])).to.be.revertedWithCustomError(successor, "OnlyInstaller");
  });

  it("U2 keeps a freeze with its routes, and counts it from the first copy", async () => {
    const { addRoute, toV1, freeze, copy, readRung, readLoweredAt } = await load();
    await addRoute(toV1);
    await freeze();
    expect(await readRung()).to.equal(RUNG.none);

    await copy();
    const copiedAt = await networkHelpers.time.latest();
    await copy();

    expect([await readRung(), await readLoweredAt()]).to.deep.equal([RUNG.freeze, copiedAt]);
  });

  it("U2 revokes a raise from before the predecessor's lowering, but not the curator's answer to it", async () => {
    const { successor, vault, steth, raiseOf, lower, copy } = await load();
    const earlier = raiseOf(steth, 2_000_000n * USDC);
    const later = raiseOf(steth, 3_000_000n * USDC);
    await vault.submit(earlier);
    await lower();
    await vault.submit(later);

    await copy();

    await successor.revokeRaise(earlier);
    expect(await vault.executableAt(earlier)).to.equal(0n);
    await expect(successor.revokeRaise(later)).to.be.revertedWithCustomError(successor, "NotRevocable");
  });

  it("does not take the curator's own cap of 0 for a freeze", async () => {
    const { vault, steth, lower, copy, readRung, readLoweredAt } = await load();
    await lower();
    const loweredAt = await networkHelpers.time.latest();
    await vault.decreaseAbsoluteCap(collateralIdData(steth), 0);

    await copy();

    expect([await readRung(), await readLoweredAt()]).to.deep.equal([RUNG.none, loweredAt]);
  });
});
