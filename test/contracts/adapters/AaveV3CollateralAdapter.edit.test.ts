import { expect } from "chai";
import { MaxUint256 as KEEP } from "ethers";
import { network } from "hardhat";
import { aaveCollateral } from "../../fixtures/adapters/aaveCollateral.ts";

const connection = await network.create();

async function anEditor() {
  const world = await aaveCollateral(connection);
  const { aave, configurator, weth } = world;

  /** The LTV, the threshold, the bonus and the parked LTV. */
  async function readTerms(): Promise<number[]> {
    const { ltv, liquidationThreshold, liquidationBonus } =
      await aave.dataProvider.getReserveConfigurationData(weth);

    return [ltv, liquidationThreshold, liquidationBonus, await configurator.getPendingLtv(weth)].map(Number);
  }

  return { ...world, adapter: world.adapter.connect(world.dao), readTerms };
}

const load = () => connection.networkHelpers.loadFixture(anEditor);

describe("AaveV3CollateralAdapter.editTerms", () => {
  it("serves only the pool's admins, for its configurator, while it has the role itself", async () => {
    const { aave, adapter, configurator, dao, stranger, weth } = await load();
    await expect(adapter.connect(stranger).editTerms(configurator, weth, 1, KEEP, KEEP))
      .to.be.revertedWithCustomError(adapter, "EditRefused")
      .withArgs(configurator, stranger);
    expect(await adapter.mayEdit(stranger, dao)).to.equal(false);

    await aave.acl.addRiskAdmin(stranger);
    expect(await adapter.mayEdit(configurator, stranger)).to.equal(true);

    await aave.acl.removeRiskAdmin(adapter);
    expect(await adapter.mayEdit(configurator, stranger)).to.equal(false);
  });

  for (const [named, after] of [
    [
      [70_00, KEEP, KEEP],
      [70_00, 83_00, 105_00, 0],
    ],
    [
      [KEEP, 85_00, KEEP],
      [80_00, 85_00, 105_00, 0],
    ],
    [
      [KEEP, KEEP, 106_00],
      [80_00, 83_00, 106_00, 0],
    ],
  ] as const)
    it(`changes only the named ratio, to ${after.join(", ")}`, async () => {
      const { adapter, configurator, weth, readTerms } = await load();

      await adapter.editTerms(configurator, weth, named[0], named[1], named[2]);

      expect(await readTerms()).to.deep.equal(after);
    });

  for (const park of ["setReserveFreeze", "setReserveLtvzero"] as const)
    it(`leaves an LTV parked that ${park} has parked`, async () => {
      const { adapter, configurator, weth, readTerms } = await load();
      await configurator[park](weth, true);

      await adapter.editTerms(configurator, weth, KEEP, KEEP, 106_00);

      expect(await readTerms()).to.deep.equal([0, 83_00, 106_00, 80_00]);
    });

  it("puts a named LTV in force on a reserve that is not frozen", async () => {
    const { adapter, configurator, weth, readTerms } = await load();
    await configurator.setReserveLtvzero(weth, true);

    await adapter.editTerms(configurator, weth, 70_00, KEEP, KEEP);

    expect((await readTerms())[0]).to.equal(70_00);
  });
});
