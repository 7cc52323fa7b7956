import { expect } from "chai";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { readResult } from "../../../committee/chain/answers.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { badDebtOf } from "../../../committee/pool/loan.ts";
import { createPoolReaders } from "../../../committee/pool/pools.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { CORE_EMODES, CORE_RESERVES } from "../../fixtures/coreTerms.ts";
import { deployCore } from "../../fixtures/deployCore.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { NEVER, aBorrowerStore } from "./aLendingPool.ts";

describe("A local Aave with the terms of Ethereum Core", () => {
  let connection: NetworkConnection;
  let core: Awaited<ReturnType<typeof deployCore>>;
  before(async () => {
    connection = await network.create();
    core = await deployCore(connection);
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

  it("P6: is read whole where a filter may name nine addresses, and its fallen loops show no old bad debt", async () => {
    const { pool, multicall, loans, scaleRate } = core;
    await scaleRate("weETH", 0.85);
    const rpc = hardhatRpc(connection.provider, 31_337, (method, [filter]) => {
      if (method !== "eth_getLogs" || (filter as { address: string[] }).address.length <= 9) return undefined;
      const text = JSON.stringify({
        error: { code: -32701, message: "Please, specify less number of addresses." },
      });
      return readResult({ host: "provider", method }, { status: 200, retryAfterMs: null, text });
    });
    const config = aConfig({ chain: { multicall }, pools: [{ pool, assets: {} }] });
    const [reader] = createPoolReaders({ config, rpc, store: aBorrowerStore(), log: silentLogger });
    const book = (await reader!.read(await rpc.head(NEVER), NEVER)).book!;
    expect([book.disagreeing, book.doubts]).to.deep.equal([[], []]);
    expect(book.assets.map(({ symbol }) => symbol)).to.deep.equal(CORE_RESERVES.map(({ symbol }) => symbol));
    expect(book.loans.map(({ borrower }) => borrower)).to.deep.equal(loans.map(({ borrower }) => borrower));
    const opened = loans.flatMap(({ debt }) => Object.values(debt)).reduce((sum, usd) => sum + usd, 0);
    expectNearly(book.totalDebtUsd! / opened, 1, 1e-5);
    const underWater = book.loans.filter((loan) => badDebtOf(loan) > 0);
    expect(underWater.map(({ oldBadDebtUsd }) => oldBadDebtUsd)).to.deep.equal(
      Array.from({ length: 8 }, () => 0),
    );
  });
});
