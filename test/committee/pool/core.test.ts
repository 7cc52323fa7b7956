import { expect } from "chai";
import { network } from "hardhat";
import { CORE_EMODES, CORE_RESERVES } from "../../fixtures/coreTerms.ts";
import { deployCore } from "../../fixtures/deployCore.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

describe("A local Aave with the terms of Ethereum Core", () => {
  let core: Awaited<ReturnType<typeof deployCore>>;
  before(async () => {
    core = await deployCore(await network.create());
  });

  it("has the terms and prices of the 67 reserves, and the 48 eModes", async () => {
    const { pool, dataProvider, oracle } = core.aave;
    expect([CORE_RESERVES.length, CORE_EMODES.length]).to.deep.equal([67, 48]);
    for (const { id, symbol, ltvBps, thresholdBps, bonusBps, frozen, priceUsd } of CORE_RESERVES) {
      const asset = await pool.getReserveAddressById(id);
      const said = await dataProvider.getReserveConfigurationData(asset);
      const found = [said.ltv, said.liquidationThreshold, said.liquidationBonus].map(Number);
      expect([...found, said.isFrozen], symbol).to.deep.equal([ltvBps, thresholdBps, bonusBps, frozen]);
      expectNearly(Number(await oracle.getAssetPrice(asset)) / 1e8 / priceUsd, 1, 1e-6);
    }
    const bits = (ids: readonly number[]) => ids.reduce((all, id) => all | (1n << BigInt(id)), 0n);
    for (const { id, collateral, borrowable, ltvZero } of CORE_EMODES) {
      const found = await Promise.all([
        pool.getEModeCategoryCollateralBitmap(id),
        pool.getEModeCategoryBorrowableBitmap(id),
        pool.getEModeCategoryLtvzeroBitmap(id),
      ]);
      expect(found, `eMode ${id}`).to.deep.equal([collateral, borrowable, ltvZero].map(bits));
    }
  });
});
