import { expect } from "chai";
import type { Result } from "ethers";
import { HOURS_PER_WEEK } from "../../fixtures/aHoldOrder.ts";
import { cometConfiguration } from "../../fixtures/adapters/cometWorld.ts";
import { deployComet } from "../../fixtures/adapters/deployComet.ts";
import type { CometMarketDouble } from "../../fixtures/adapters/deployComet.ts";
import { LENT_USD, fund, succeeds, toUnits } from "../row.ts";
import type { Collateral, Row } from "../row.ts";

/** A double of Compound v3, without or with the finer pauses. */
export const openComet =
  (version: "present" | "next"): Row<CometMarketDouble> =>
  async (connection) => {
    const { ethers, networkHelpers } = connection;
    const world = await deployComet(connection, { version });
    const { address, configurator, proxyAdmin, base, dao, deployer } = world;
    const comet = await ethers.getContractAt("CometNextDouble", address);

    await world.lend(toUnits(LENT_USD, 6));
    await fund(base.token, deployer, toUnits(LENT_USD, 6), comet);

    function openCollateral(
      { address: asset, token, feed }: typeof base,
      price: number,
      decimals: number,
    ): Collateral {
      const units = (usd: number): bigint => toUnits(usd / price, decimals);

      return {
        asset,
        usd: price,
        setPrice: async (usd) => feed.push([toUnits(usd, 8)], [await networkHelpers.time.latest()]),
        supply: async (account, usd) => {
          await fund(token, account, units(usd), comet);
          await comet.connect(account).supply(asset, units(usd));
        },
        withdraw: (account, usd) => comet.connect(account).withdraw(asset, units(usd)),
        borrow: (account, usd) => comet.connect(account).withdraw(base.address, toUnits(usd, 6)),
        repay: (account, usd) => comet.supplyTo(account, base.address, toUnits(usd, 6)),
        liquidate: (borrower) => comet.absorb(deployer, [borrower]),
        otherExits: [
          (account, usd) => comet.connect(account).transferAsset(dao, asset, units(usd)),
          (account, usd) => comet.connect(account).transferAsset(dao, base.address, toUnits(usd, 6)),
        ],
        blanks: {},
      };
    }

    const collaterals = [openCollateral(world.wbtc, 8_000, 8), openCollateral(world.weth, 200, 18)] as const;
    const readFinePauses = (): Promise<bigint[]> =>
      Promise.all([
        comet.extendedPauseFlags(),
        comet.deactivatedCollaterals(),
        comet.collateralsSupplyPauseFlags(),
        comet.collateralsTransferPauseFlags(),
      ]);

    return {
      world,
      address,
      owner: dao,
      collaterals,
      hasSharedLoans: true,
      async addAdapters(steward, guardian) {
        const pause = await ethers.deployContract("CometV3HoldingAdapter", [
          address,
          guardian,
          dao,
          HOURS_PER_WEEK,
        ]);
        const collateral = await ethers.deployContract("CometV3CollateralAdapter", [
          address,
          configurator,
          proxyAdmin,
          steward,
        ]);

        await world.checker.setMarketAdmin(collateral);
        await configurator.setPauseGuardian(address, pause);
        await world.upgrade();
        return { pause, collateral };
      },
      withdrawLent: (usd) => comet.withdraw(base.address, toUnits(usd, 6)),
      // The pool's price follows a collapse by only a tenth. That credits an absorbed borrower for collateral that is worth less.
      async prepareOtherAttack(account) {
        const [wbtc] = collaterals;
        await wbtc.supply(account, 100_000);
        await wbtc.borrow(account, 69_900);

        return async () => {
          await wbtc.setPrice(0.9 * wbtc.usd);
          if (await comet.isAbsorbPaused()) expect(await succeeds(wbtc.liquidate(account))).to.equal(false);
          else await wbtc.liquidate(account);

          const creditUsd = Math.floor(Number(await comet.baseOf(account)) / 1e6);
          if (creditUsd <= 0) return 0;

          // The credit outlasts a freeze that stops all withdrawals.
          if (await comet.isWithdrawPaused())
            await comet.connect(dao).pause(false, false, false, false, false);
          await wbtc.borrow(account, creditUsd);
          return creditUsd;
        };
      },
      setHeldSwitch: (isSet) => comet.connect(dao).pause(false, false, false, isSet, false),
      governed: [comet],
      async handOver(timelock) {
        const staged = ((await configurator.getConfiguration(address)) as unknown as Result).toArray(
          true,
        ) as unknown[];

        await configurator.setConfiguration(address, [timelock, ...staged.slice(1)] as never);
        await world.upgrade();
      },
      readSettings: async () => [
        await cometConfiguration(world),
        version === "next" && (await readFinePauses()),
      ],
    };
  };
