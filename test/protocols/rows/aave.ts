import type { AaveMarket } from "../../../scripts/deploy/aave-market.ts";
import { HOURS_PER_WEEK } from "../../fixtures/aHoldOrder.ts";
import { OPENING_PRICES, deployAave } from "../../fixtures/deployAave.ts";
import { testParameters } from "../../fixtures/testParameters.ts";
import { LENT_USD, fund, toUnits } from "../row.ts";
import type { Account, Collateral, Row } from "../row.ts";

export const E_MODE = 7;
const VARIABLE_RATE = 2;

/** Aave's own contracts, with an e-mode that takes both collaterals. */
export const openAave: Row<AaveMarket> = async (connection) => {
  const { ethers, networkHelpers } = connection;
  const [owner, , lender] = (await ethers.getSigners()) as [Account, Account, Account];
  const { aave } = await deployAave(connection, await testParameters());
  const { pool, configurator, acl, tokens, providerAddress } = aave;
  const usdc = await ethers.getContractAt("DemoToken", tokens["USDC"]!);

  await fund(usdc, lender, toUnits(2 * LENT_USD, 6), pool);
  await pool.connect(lender).supply(usdc, toUnits(LENT_USD, 6), lender, 0);
  await configurator.setEModeCategory(E_MODE, 90_00, 93_00, 101_00, "Both");
  await configurator.setAssetBorrowableInEMode(usdc, E_MODE, true);

  async function openCollateral(symbol: string, decimals: number): Promise<Collateral> {
    const asset = tokens[symbol]!;
    const price = Number(OPENING_PRICES[symbol]) / 1e8;
    const token = await ethers.getContractAt("DemoToken", asset);
    const feed = await ethers.getContractAt("ReplayFeed", aave.feeds[symbol]!);
    const shares = await ethers.getContractAt("DemoToken", await pool.getReserveAToken(asset));
    const units = (usd: number): bigint => toUnits(usd / price, decimals);
    await configurator.setAssetCollateralInEMode(asset, E_MODE, true);

    return {
      asset,
      usd: price,
      setPrice: async (usd) => feed.push([toUnits(usd, 8)], [await networkHelpers.time.latest()]),
      supply: async (account, usd) => {
        await fund(token, account, units(usd), pool);
        await pool.connect(account).supply(asset, units(usd), account, 0);
      },
      withdraw: (account, usd) => pool.connect(account).withdraw(asset, units(usd), account),
      borrow: (account, usd) =>
        pool.connect(account).borrow(usdc, toUnits(usd, 6), VARIABLE_RATE, 0, account),
      repay: (account, usd) => pool.connect(lender).repay(usdc, toUnits(usd, 6), VARIABLE_RATE, account),
      liquidate: (borrower) =>
        pool.connect(lender).liquidationCall(asset, usdc, borrower, toUnits(2_000, 6), false),
      borrowItself: (account, usd) =>
        pool.connect(account).borrow(asset, units(usd), VARIABLE_RATE, 0, account),
      otherExits: [
        (account, usd) => shares.connect(account).transfer(owner, units(usd)),
        async (account, usd) => {
          await pool.connect(account).setUserUseReserveAsCollateral(asset, false);
          await pool.connect(account).withdraw(asset, units(usd), account);
        },
      ],
      blanks: { CATEGORY: [E_MODE] },
    };
  }

  return {
    world: aave,
    address: await pool.getAddress(),
    owner,
    collaterals: [await openCollateral("WBTC", 8), await openCollateral("WETH", 18)],
    hasSharedLoans: true,
    async addAdapters(steward, guardian) {
      const collateral = await ethers.deployContract("AaveV3CollateralAdapter", [providerAddress, steward]);
      const pause = await ethers.deployContract("AaveV3HoldingAdapter", [
        providerAddress,
        guardian,
        [usdc],
        HOURS_PER_WEEK,
      ]);

      for (const adapter of [collateral, pause]) {
        await acl.addRiskAdmin(adapter);
        await acl.addEmergencyAdmin(adapter);
      }
      return { collateral, pause };
    },
    withdrawLent: (usd) => pool.connect(lender).withdraw(usdc, toUnits(usd, 6), lender),
    enterEMode: (account) => pool.connect(account).setUserEMode(E_MODE),
    setHeldSwitch: (isSet) => configurator["setReservePause(address,bool)"](tokens["WBTC"]!, isSet),
    governed: [configurator],
    handOver: (timelock) => acl.addPoolAdmin(timelock),
    readSettings: () =>
      Promise.all([
        ...Object.values(tokens).map(async (token) => (await pool.getConfiguration(token)).data),
        pool.getEModeCategoryLtvzeroBitmap(E_MODE),
      ]),
  };
};
