import { parseEther } from "ethers";
import { aPoolWithALoan, listPauses } from "../../fixtures/adapters/compoundV2World.ts";
import type { PoolWithALoan } from "../../fixtures/adapters/compoundV2World.ts";
import { sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import type { CompoundV2Market } from "../../fixtures/adapters/deployCompoundV2.ts";
import type { VenusWithALoan } from "../../fixtures/adapters/venusWorld.ts";
import type { Collateral, Row } from "../row.ts";

/** A market as its users call it, on Compound v2 and on Venus. */
export function openMarket(
  { pool, usdc, lender }: PoolWithALoan | VenusWithALoan,
  market: CompoundV2Market,
  price: number,
): Collateral {
  const { asset, address, shares, units, setPrice } = market;
  const withdraw: Collateral["withdraw"] = (account, usd) =>
    sendChecked(shares, account, "redeemUnderlying", units(usd / price));

  return {
    asset,
    usd: price,
    setPrice,
    supply: (account, usd) => market.supply(account, usd / price),
    withdraw,
    borrow: usdc.borrow,
    repay: usdc.repay,
    liquidate: (borrower) => usdc.liquidate(lender, borrower.address, 2_000, address),
    borrowItself: (account, usd) => market.borrow(account, usd / price),
    otherExits: [
      async (account, usd) => {
        const rate = (await shares.getFunction("exchangeRateStored")()) as bigint;
        const count = (units(usd / price) * 10n ** 18n) / rate;
        const transfer = shares.connect(account).getFunction("transfer");

        if (!(await transfer.staticCall(pool.admin, count))) throw new Error("The transfer is refused.");
        await transfer(pool.admin, count);
      },
      async (account, usd) => {
        await sendChecked(pool.comptroller, account, "exitMarket", address);
        await withdraw(account, usd);
      },
    ],
    blanks: { MARKET: pool.markets.map((one) => one.address) },
  };
}

/** The bytecode of Venus's earlier generations, with Compound's rule for deprecated markets. */
export const openCompoundV2: Row<PoolWithALoan> = async (connection) => {
  const { ethers, networkHelpers } = connection;
  const world = await aPoolWithALoan(connection);
  const { pool, usdc, govern } = world;
  await pool.upgradeTo("deprecating");

  return {
    world,
    address: pool.address,
    owner: pool.admin,
    collaterals: [openMarket(world, world.wbtc, 40_000), openMarket(world, world.weth, 2_000)],
    hasSharedLoans: true,
    async addAdapters(_, guardian) {
      const pause = await ethers.deployContract("CompoundV2PauseAdapter", [
        pool.address,
        guardian,
        world.multisig,
      ]);
      await govern("_setPauseGuardian", pause);

      return { pause, collateral: null };
    },
    withdrawLent: (usd) => sendChecked(usdc.shares, world.lender, "redeemUnderlying", usdc.units(usd)),
    governed: [pool.comptroller],
    async handOver(timelock) {
      await govern("_setPendingAdmin", timelock);
      await networkHelpers.setBalance(timelock, parseEther("10"));
      await sendChecked(pool.comptroller, await ethers.getImpersonatedSigner(timelock), "_acceptAdmin");
    },
    readSettings: () => listPauses(world),
  };
};
