import { MaxUint256, ZeroAddress } from "ethers";
import { HOURS_PER_WEEK } from "../../fixtures/aHoldOrder.ts";
import { sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import type { CompoundV2Market } from "../../fixtures/adapters/deployCompoundV2.ts";
import { ADMIN_CALLS, toRatio } from "../../fixtures/adapters/deployVenus.ts";
import type { VenusKind } from "../../fixtures/adapters/deployVenus.ts";
import {
  aVenusWithALoan,
  addEModes,
  addVenusAdapter,
  addVenusPauseAdapter,
  listVenusPauses,
} from "../../fixtures/adapters/venusWorld.ts";
import type { VenusWithALoan } from "../../fixtures/adapters/venusWorld.ts";
import { toUnits } from "../row.ts";
import type { Collateral, Row, UserCall } from "../row.ts";
import { openMarket } from "./compound-v2.ts";

/** Those of the core pool. */
export const E_MODES = [1, 2, 3];

const SEIZE = 4;

/** Venus's own bytecode. In the core pool, WETH has a factor of its own in each e-mode. */
export const openVenus =
  (kind: VenusKind): Row<VenusWithALoan> =>
  async (connection) => {
    const world = await aVenusWithALoan(connection, kind);
    const { pool, weth, wbtc, usdc, read } = world;
    const { comptroller, vaiController, admin } = pool;
    if (kind === "core") await addEModes(world);

    function openCollateral(market: CompoundV2Market, price: number, factor: number): Collateral {
      const opened = openMarket(world, market, price);
      const mintVai: UserCall = (account, usd) =>
        sendChecked(vaiController!, account, "mintVAI", toUnits(usd, 18));

      return {
        ...opened,
        otherExits: [...opened.otherExits, ...(kind === "core" ? [mintVai] : [])],
        blanks: {
          ...opened.blanks,
          FACTOR: [toRatio(factor)],
          E_MODE: market === weth ? E_MODES : [],
          E_MODE_THRESHOLD: [toRatio(0.93)],
          E_MODE_FACTOR: [toRatio(0.9)],
          CAP: [MaxUint256],
        },
      };
    }

    const readRatios = ({ address }: CompoundV2Market): Promise<unknown[]>[] =>
      kind === "core"
        ? [0, ...E_MODES].map((eMode) => read("poolMarkets", eMode, address))
        : [read("markets", address)];

    return {
      world,
      address: pool.address,
      owner: admin,
      collaterals: [openCollateral(weth, 2_000, 0.8), openCollateral(wbtc, 40_000, 0.7)],
      hasSharedLoans: true,
      addAdapters: async (steward, guardian) => ({
        pause: await addVenusPauseAdapter(connection, world, guardian, HOURS_PER_WEEK),
        collateral: await addVenusAdapter(connection, world, "VenusCollateralAdapter", steward),
      }),
      withdrawLent: (usd) => sendChecked(usdc.shares, world.lender, "redeemUnderlying", usdc.units(usd)),
      ...(kind === "core" && { enterEMode: (account) => sendChecked(comptroller, account, "enterPool", 1) }),
      setHeldSwitch: (isSet) =>
        world.govern(
          kind === "core" ? "_setActionsPaused" : "setActionsPaused",
          [weth.address],
          [SEIZE],
          isSet,
        ),
      governed: vaiController === null ? [comptroller] : [comptroller, vaiController],
      async handOver(timelock) {
        for (const call of ADMIN_CALLS)
          await sendChecked(pool.accessControl, admin, "giveCallPermission", ZeroAddress, call, timelock);
      },
      readSettings: async () => [
        await listVenusPauses(world),
        (await Promise.all(pool.markets.flatMap(readRatios))).map(String),
      ],
    };
  };
