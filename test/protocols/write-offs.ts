// For each row, the ways in which a loan under water ends, each with the protocol's own figures.
import { MaxUint256 } from "ethers";
import { sendChecked } from "../fixtures/adapters/deployCompoundV2.ts";
import { VAULT_TIMELOCK } from "../fixtures/adapters/deployMetaMorpho.ts";
import { marketData } from "../fixtures/adapters/deployVaultV2.ts";
import { toRatio } from "../fixtures/adapters/deployVenus.ts";
import { fund, toUnits } from "./row.ts";
import type { Account, Collateral } from "./row.ts";
import type { GuardedPool, RowName, WorldOf } from "./suite.ts";

export const HELD_USD = 100_000;
export const OWED_USD = 65_000;
/** What the collateral is worth after its fall. */
export const LEFT_USD = 55_000;

type BadLoan = GuardedPool & { readonly collateral: Collateral; readonly borrower: Account };

/** In dollars: what loans owe beyond their collateral, what is written off and uncovered, and what was borne at once. */
type Figures = Partial<Record<"inLoans" | "uncovered" | "settled", number>>;

export type Way<Name extends RowName> = (world: WorldOf<Name>, loan: BadLoan) => Promise<Figures>;

const dollars = (units: bigint): number => Number(units) / 1e6;

const leaveDeficit: Way<"aave"> = async ({ pool, tokens }, { connection, collateral, borrower }) => {
  const liquidator = await connection.ethers.provider.getSigner(2);
  await pool
    .connect(liquidator)
    .liquidationCall(collateral.asset, tokens["USDC"]!, borrower, MaxUint256, false);

  return { uncovered: dollars(await pool.getReserveDeficit(tokens["USDC"]!)) };
};

const absorbWith =
  (reservesUsd: number): Way<"comet" | "cometNext"> =>
  async ({ comet, base }, { collateral, borrower }) => {
    await base.token.mint(comet, toUnits(reservesUsd, 6));
    const before = dollars(await comet.getReserves());
    await collateral.liquidate(borrower);

    const after = dollars(await comet.getReserves()) + LEFT_USD;
    return { settled: before - after, uncovered: Math.max(0, -after) };
  };

const ABSORPTIONS = {
  "an absorption that the reserves cover": absorbWith(20_000),
  "an absorption that exceeds the reserves": absorbWith(4_000),
};

const leaveInLoan: Way<"compoundV2" | "venusCore"> = async (
  { usdc, weth, wbtc },
  { collateral, borrower },
) => {
  await collateral.liquidate(borrower);

  const market = collateral.asset === weth.asset ? weth : wbtc;
  const owed = Number(await usdc.shares.getFunction("borrowBalanceCurrent").staticCall(borrower));
  const held = Number(await market.shares.getFunction("balanceOfUnderlying").staticCall(borrower));
  const part = held / Number(market.units(HELD_USD / collateral.usd));

  return { inLoans: owed / Number(usdc.units(1)) - part * LEFT_USD };
};

const heal: Way<"venusIsolated"> = async ({ pool, usdc, stranger, govern }, { borrower }) => {
  await govern("setMinLiquidatableCollateral", toRatio(HELD_USD));
  await fund(usdc.token!, stranger, usdc.units(OWED_USD), usdc.address);
  await sendChecked(pool.comptroller, stranger, "healAccount", borrower);

  return { uncovered: Number(await usdc.shares.getFunction("badDebt")()) / Number(usdc.units(1)) };
};

type Vault = WorldOf<"metaMorpho" | "vaultV2">;

/** The fall of the vault's total. */
async function measureVault({ vault, morpho, steth }: Vault, lose: () => Promise<unknown>) {
  await morpho.accrueInterest(steth.params);
  const before = await vault.totalAssets();
  await lose();

  return { settled: dollars(before - (await vault.totalAssets())) };
}

async function seizeAll(world: Vault, { borrower }: BadLoan): Promise<Figures> {
  const { morpho, usdc, deployer, steth } = world;
  const { collateral } = await morpho.position(steth.id, borrower);

  // Another lender bears a part of the loss.
  await fund(usdc, deployer, toUnits(50_000 + OWED_USD, 6), morpho);
  await morpho.connect(deployer).supply(steth.params, toUnits(50_000, 6), 0, deployer, "0x");

  return measureVault(world, () =>
    morpho.connect(deployer).liquidate(steth.params, borrower, collateral, 0, "0x"),
  );
}

/** The loan then counts only by what the vault still has in its market. */
async function abandon(world: Vault, lose: () => Promise<unknown>): Promise<Figures> {
  const { settled } = await measureVault(world, lose);
  const { totalSupplyAssets, totalBorrowAssets } = await world.morpho.market(world.steth.id);

  return {
    settled,
    inLoans: (1 - settled / dollars(totalSupplyAssets)) * (dollars(totalBorrowAssets) - LEFT_USD),
  };
}

async function removeMarket(world: Vault, { connection }: BadLoan): Promise<Figures> {
  const { vault, steth } = "v1" in world ? world.v1 : world;
  await vault.submitCap(steth.params, 0);
  await vault.submitMarketRemoval(steth.params);
  await connection.networkHelpers.time.increase(VAULT_TIMELOCK);

  return abandon(world, () => vault.updateWithdrawQueue("v1" in world ? [1] : [1, 2, 3]));
}

export const WRITE_OFFS: { readonly [Name in RowName]: Readonly<Record<string, Way<Name>>> } = {
  aave: { "a liquidation that leaves a deficit": leaveDeficit },
  compoundV2: { "a liquidation, which writes nothing off": leaveInLoan },
  comet: ABSORPTIONS,
  cometNext: ABSORPTIONS,
  venusCore: { "a liquidation, which writes nothing off": leaveInLoan },
  venusIsolated: { "the account is healed": heal },
  metaMorpho: { "a liquidation with bad debt": seizeAll, "the market's forced removal": removeMarket },
  vaultV2: {
    "a liquidation with bad debt": seizeAll,
    "its MetaMorpho vault removes the market by force": removeMarket,
    "shares are burnt": (world) => abandon(world, () => world.burnShares(world.steth)),
    "shares are burnt, and their market is no longer listed": (world) =>
      abandon(world, async () => {
        await world.burnShares(world.steth);
        await world.vault.connect(world.allocator).deallocate(world.route, marketData(world.steth), 0);
      }),
    "a route is removed with its money": (world) =>
      abandon(world, () =>
        world.curate(world.vault.interface.encodeFunctionData("removeAdapter", [world.toV1])),
      ),
  },
  basic: {
    "no liquidator takes the loss": async ({ lender }, { collateral, borrower }) => ({
      inLoans: Number(await lender.debtOf(borrower, collateral.asset)) / 1e18 - LEFT_USD,
    }),
  },
};
