// exampleAdapter.test.ts runs both sets of properties on a real lender. These tests add the other units.
import { expect } from "chai";
import { network } from "hardhat";
import { testCollateralAdapter } from "../../../contracts/testing/collateralAdapter.ts";
import { flatten, RUNG, UNLIMITED } from "../../../contracts/testing/worlds.ts";
import type { Parameters } from "../../../contracts/testing/worlds.ts";

const connection = await network.create();
const { ethers } = connection;
const WAD = 10n ** 18n;

const withLtv = (ltvBps: bigint): Parameters => ({
  ltvBps,
  liquidationThresholdBps: 82_00n,
  supplyCap: UNLIMITED,
  borrowCap: UNLIMITED,
});

async function deployWorld(one: bigint, rung: bigint = RUNG.pause) {
  const [steward, stranger, token] = await ethers.getSigners();
  const asset = token!.address;
  const lender = await ethers.deployContract("RatioLender");
  const adapter = await ethers.deployContract("RatioLenderAdapter", [lender, steward!, steward!, one, rung]);

  const open = {
    ltv: (75n * one) / 100n,
    threshold: (82n * one) / 100n,
    isListed: true,
    isStopped: false,
    hasRole: true,
  };
  const change = (fields: Partial<typeof open>): Promise<unknown> =>
    lender.set(asset, { ...open, ...fields });
  await change({});

  return {
    lender,
    change,
    adapter,
    asset,
    target: await lender.getAddress(),
    steward: steward!,
    stranger: stranger!,
    configuration: async () => flatten(await lender.read(asset), "lender"),
    fieldsOf: { ltvBps: ["lender.ltv"] },
    holds: { "it is stopped": () => change({ isStopped: true }), "its LTV is 0": () => change({ ltv: 0n }) },
    takeRoleAway: () => change({ hasRole: false }),
  };
}

testCollateralAdapter(connection, "BasicAdapter in units of 1e18", () => deployWorld(WAD));
testCollateralAdapter(connection, "BasicAdapter in tenths of a per cent", () => deployWorld(1_000n));

describe("BasicAdapter", () => {
  it("refuses a lender without code, an odd unit, and a switch without a rung", async () => {
    const { adapter, target, asset, steward } = await deployWorld(WAD);
    const create = (lender: string, one: bigint, rung: bigint): Promise<unknown> =>
      ethers.deployContract("RatioLenderAdapter", [lender, steward, steward, one, rung]);

    await expect(create(asset, WAD, RUNG.pause))
      .to.be.revertedWithCustomError(adapter, "LenderWithoutCode")
      .withArgs(asset);
    await expect(create(target, WAD, RUNG.none)).to.be.revertedWithCustomError(adapter, "SwitchWithoutRung");
    for (const one of [0n, 3n, 2n ** 64n])
      await expect(create(target, one, RUNG.pause))
        .to.be.revertedWithCustomError(adapter, "UnitUnsupported")
        .withArgs(one);
  });

  it("does not take a ratio above 100 % for an LTV, and can still stop that market", async () => {
    const { adapter, target, asset, change } = await deployWorld(WAD);
    await change({ threshold: WAD });
    expect((await adapter.collateralState(target, asset)).parameters.liquidationThresholdBps).to.equal(
      100_00,
    );

    await change({ ltv: WAD + 1n });
    await expect(adapter.collateralState(target, asset))
      .to.be.revertedWithCustomError(adapter, "RatioAboveOne")
      .withArgs(WAD + 1n, WAD);

    await adapter.raise(target, asset, RUNG.pause);
    expect(await adapter.rungOf(target, asset)).to.equal(RUNG.pause);
  });

  it("H6 leaves the LTV of a market whose switch stops more than borrowing", async () => {
    for (const rung of [RUNG.ltvZero, RUNG.freeze, RUNG.pause]) {
      const { adapter, target, asset } = await deployWorld(100n, rung);
      await adapter.raise(target, asset, rung);

      await expect(adapter.write(target, asset, withLtv(70_00n), 0))
        .to.be.revertedWithCustomError(adapter, "MarketHeld")
        .withArgs(asset);
    }
  });

  it("still lowers the LTV while only borrowing is off", async () => {
    const { adapter, lender, target, asset } = await deployWorld(100n, RUNG.borrowOff);
    await adapter.raise(target, asset, RUNG.borrowOff);

    await adapter.write(target, asset, withLtv(70_00n), 0);
    expect((await lender.read(asset)).ltv).to.equal(70n);
  });

  it("refuses another rung than its own, unless the switch already stops as much", async () => {
    const { adapter, lender, target, asset } = await deployWorld(100n);
    await expect(adapter.raise(target, asset, RUNG.freeze))
      .to.be.revertedWithCustomError(adapter, "RungUnsupported")
      .withArgs(RUNG.freeze, 1n << RUNG.pause);

    await adapter.raise(target, asset, RUNG.pause);
    await lender.lock();

    await expect(adapter.raise(target, asset, RUNG.freeze)).not.to.revert(ethers);
  });

  it("H7 never lowers an LTV that is also the liquidation threshold", async () => {
    const { adapter, target, asset, change } = await deployWorld(100n);
    await change({ ltv: 82n });

    await expect(adapter.write(target, asset, withLtv(70_00n), 0))
      .to.be.revertedWithCustomError(adapter, "NotAdjustable")
      .withArgs(asset, 0);
  });

  it("lowers an LTV that somebody has set above the threshold", async () => {
    const { adapter, lender, target, asset, change } = await deployWorld(100n);
    await change({ ltv: 85n });

    await adapter.write(target, asset, withLtv(70_00n), 0);
    expect((await lender.read(asset)).ltv).to.equal(70n);
  });

  it("keeps a fraction of a basis point until the LTV really changes", async () => {
    const { adapter, lender, target, asset, change } = await deployWorld(WAD);
    await change({ ltv: (2n * WAD) / 3n });

    await adapter.write(target, asset, withLtv(66_66n), 0);
    expect((await lender.read(asset)).ltv).to.equal((2n * WAD) / 3n);

    await adapter.write(target, asset, withLtv(50_00n), 0);
    expect((await lender.read(asset)).ltv).to.equal(WAD / 2n);
  });

  it("rounds to whole per cents, but neither to 0 nor above 100 %", async () => {
    const { adapter, target, asset } = await deployWorld(100n);
    const round = (up: boolean): Promise<bigint[]> =>
      Promise.all(
        [0n, 1n, 70_01n, 65_535n].map(
          async (ltv) => (await adapter.quantise(target, asset, withLtv(ltv), up)).ltvBps,
        ),
      );

    expect(await round(false)).to.deep.equal([0, 1_00, 70_00, 100_00]);
    expect(await round(true)).to.deep.equal([0, 1_00, 71_00, 100_00]);
  });
});
