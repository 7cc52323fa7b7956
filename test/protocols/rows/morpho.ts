import { AbiCoder, keccak256 } from "ethers";
import { deployMetaMorpho, marketIdOf } from "../../fixtures/adapters/deployMetaMorpho.ts";
import type { MetaMorphoVault } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { deployVaultV2 } from "../../fixtures/adapters/deployVaultV2.ts";
import type { VaultV2 } from "../../fixtures/adapters/deployVaultV2.ts";
import { vaultConfiguration } from "../../fixtures/adapters/metaMorphoWorld.ts";
import { LENT_USD, fund, toUnits } from "../row.ts";
import type { Account, Collateral, Pool, Row, UserCall } from "../row.ts";

const dollars = (usd: number): bigint => toUnits(usd, 6);

/** Morpho Blue's markets of wstETH and LINK, as their borrowers call them. */
function openMarkets(world: MetaMorphoVault, routes: readonly string[] = []): Pool["collaterals"] {
  const { morpho, usdc, deployer, steth, link } = world;

  async function listOpenMarkets(): Promise<string[]> {
    const open: string[] = [];
    for (const { id } of [steth, link]) if ((await world.vault.config(id)).cap > 0n) open.push(id);

    return open;
  }

  function openMarket(market: typeof steth, price: number, capUsd: number): Collateral {
    const { params, token, oracle } = market;
    const units = (usd: number): bigint => toUnits(usd / price, 18);

    return {
      asset: params.collateralToken,
      usd: price,
      setPrice: (usd) => oracle.setPrice(toUnits(usd, 24)),
      supply: async (account, usd) => {
        await fund(token, account, units(usd), morpho);
        await morpho.connect(account).supplyCollateral(params, units(usd), account, "0x");
      },
      withdraw: (account, usd) =>
        morpho.connect(account).withdrawCollateral(params, units(usd), account, account),
      borrow: (account, usd) => morpho.connect(account).borrow(params, dollars(usd), 0, account, account),
      repay: (account, usd) => world.repay(account, market, dollars(usd)),
      liquidate: async (borrower) => {
        await fund(usdc, deployer, dollars(2_000), morpho);
        await morpho.connect(deployer).liquidate(params, borrower, units(2_000), 0, "0x");
      },
      otherExits: [],
      blanks: {
        MARKET: [params],
        CAP: [dollars(capUsd)],
        MARKETS: [listOpenMarkets],
        ROUTE: routes,
        ROUTE_CAP: [2n ** 128n - 1n],
      },
    };
  }

  return [openMarket(steth, 210, 1_000_000), openMarket(link, 4, 400_000)];
}

/** The price is tripled at the start. In the end it is right again, and the bad loan is liquidated. */
async function spreadBadDebt(
  { morpho, usdc, steth, deployer }: MetaMorphoVault,
  readAssets: () => Promise<bigint>,
  [collateral]: Pool["collaterals"],
  account: Account,
): Promise<number> {
  const lentUsd = 257_000;
  const before = await readAssets();

  await fund(usdc, account, dollars(lentUsd), morpho);
  await morpho.connect(account).supply(steth.params, dollars(lentUsd), 0, account, "0x");
  await collateral.supply(account, 100_000);
  await collateral.borrow(account, lentUsd);

  await collateral.setPrice(collateral.usd);
  await fund(usdc, deployer, dollars(lentUsd), morpho);
  const position = await morpho.position(steth.id, account);
  await morpho.connect(deployer).liquidate(steth.params, account, position.collateral, 0, "0x");

  return Number(before - (await readAssets())) / 1e6;
}

/** A double of the vault, with an idle market and two markets of wstETH, on Morpho Blue's own code. */
export const openMetaMorpho: Row<MetaMorphoVault> = async (connection) => {
  const world = await deployMetaMorpho(connection);
  const { vault, address, morpho, usdc, steth, link, deployer } = world;
  const twin = { ...steth.params, lltv: link.params.lltv };
  const [first, second] = openMarkets(world);

  /** Pledges new collateral in the second market, and borrows twice its worth. */
  const borrowFromTwin: UserCall = async (account, usd) => {
    const amount = toUnits(usd / first.usd, 18);

    await fund(steth.token, account, amount, morpho);
    await morpho.connect(account).supplyCollateral(twin, amount, account, "0x");
    await morpho.connect(account).borrow(twin, dollars(2 * usd), 0, account, account);
  };
  const blanks = { ...first.blanks, MARKET: [steth.params, twin] };
  const collaterals = [{ ...first, otherExits: [borrowFromTwin], blanks }, second] as const;

  await morpho.createMarket(twin);
  await vault.submitCap(twin, dollars(LENT_USD));
  await world.addIdleMarket(dollars(10 * LENT_USD));
  await vault.acceptCap(twin);

  await vault.setSupplyQueue([marketIdOf(twin)]);
  await world.deposit(dollars(0.1 * LENT_USD));
  await vault.setSupplyQueue([link.id, steth.id]);
  await world.deposit(dollars(0.9 * LENT_USD));
  await vault.setSupplyQueue([steth.id, link.id]);

  return {
    world,
    address,
    owner: world.dao,
    collaterals,
    hasSharedLoans: false,
    async addAdapters(steward, guardian) {
      const adapter = await connection.ethers.deployContract("MetaMorphoVaultAdapter", [
        address,
        [steth.id, link.id],
        steward,
        guardian,
      ]);
      await vault.setCurator(adapter);

      return { pause: adapter, collateral: adapter };
    },
    withdrawLent: (usd) => vault.connect(deployer).withdraw(dollars(usd), deployer, deployer),
    // The owner of half the shares lends in the vault's name, borrows that back, and redeems at the higher share price.
    async prepareOtherAttack(account) {
      const pledgedUsd = 100_000;
      const givenUsd = 257_999;
      await vault.connect(deployer).transfer(account, (await vault.totalSupply()) / 2n);

      return async () => {
        await fund(usdc, account, dollars(givenUsd), morpho);
        await morpho.connect(account).supply(steth.params, dollars(givenUsd), 0, vault, "0x");
        await collaterals[0].supply(account, pledgedUsd);
        await collaterals[0].borrow(account, givenUsd);
        await vault.connect(account).withdraw(await vault.maxWithdraw(account), account, account);

        return Number(await usdc.balanceOf(account)) / 1e6 - givenUsd - pledgedUsd - LENT_USD / 2;
      };
    },
    spreadBadDebt: (account) => spreadBadDebt(world, () => vault.totalAssets(), collaterals, account),
    governed: [vault],
    handOver: null,
    readSettings: async () => [await vaultConfiguration(world), (await vault.config(marketIdOf(twin))).cap],
  };
};

/** A double of the vault on Morpho Blue's own code. It lends against wstETH through both market adapters and a MetaMorpho vault. */
export const openVaultV2: Row<VaultV2> = async (connection) => {
  const world = await deployVaultV2(connection);
  const { vault, address, steth, link, capOf } = world;
  const routeId = keccak256(AbiCoder.defaultAbiCoder().encode(["string", "address"], ["this", world.toV1]));
  const collaterals = openMarkets(world.v1, [world.toV1]);

  await world.addRoute(world.toV1);
  await world.lend(steth, dollars(0.3 * LENT_USD));
  await world.lendThroughFirst(steth, dollars(0.2 * LENT_USD));
  await world.lend("v1", dollars(0.2 * LENT_USD));
  await world.lend(link, dollars(0.3 * LENT_USD));

  return {
    world,
    address,
    owner: world.dao,
    collaterals,
    hasSharedLoans: false,
    async addAdapters(steward, guardian) {
      const adapter = await connection.ethers.deployContract("MorphoVaultV2Adapter", [
        address,
        steward,
        guardian,
      ]);
      await vault.setIsSentinel(adapter, true);

      return { pause: adapter, collateral: adapter };
    },
    withdrawLent: (usd) =>
      vault.connect(world.deployer).withdraw(dollars(usd), world.deployer, world.deployer),
    spreadBadDebt: (account) => spreadBadDebt(world.v1, () => vault.totalAssets(), collaterals, account),
    governed: [vault],
    handOver: null,
    readSettings: () => Promise.all([capOf(steth), capOf(link), vault.absoluteCap(routeId)]),
  };
};
