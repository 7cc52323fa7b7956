import { expect } from "chai";
import { ZeroHash } from "ethers";
import { network } from "hardhat";
import { RUNG } from "../../contracts/testing/worlds.ts";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { aPoolWithALoan } from "../fixtures/adapters/compoundV2World.ts";
import type { PoolWithALoan } from "../fixtures/adapters/compoundV2World.ts";
import { deployComet } from "../fixtures/adapters/deployComet.ts";
import { sendChecked } from "../fixtures/adapters/deployCompoundV2.ts";
import { deployMetaMorpho } from "../fixtures/adapters/deployMetaMorpho.ts";
import { collateralIdData, deployVaultV2 } from "../fixtures/adapters/deployVaultV2.ts";
import { VENUS_NETWORK, toRatio } from "../fixtures/adapters/deployVenus.ts";
import { SET_FACTOR, aVenusWithALoan } from "../fixtures/adapters/venusWorld.ts";
import { DAO, anExample, vaultReserves } from "../fixtures/anExample.ts";
import type { Example } from "../fixtures/anExample.ts";
import { describeReserve } from "../fixtures/fiveOfSeven.ts";
import { aReplacing, useCodeOf } from "../fixtures/replacing.ts";

const connection = await network.create(VENUS_NETWORK);
const { ethers } = connection;

const STEWARD = ["CollateralSteward", "StewardActions", "StewardSetup"];
const USDC = 10n ** 6n;

describe("npx breakwater deploy replaces hooks, and keeps a freeze from during the vote,", function () {
  this.timeout(1_800_000);
  let example: Example;
  afterEach(() => example.close());

  /** Deploys a release, and replaces the named contracts. Resolves with all that were replaced, and the proposal's titles. */
  async function replace(release: string, ...ids: string[]) {
    const { propose, complete, readRecord, readAddress, actAs } = aReplacing(connection, example);
    for (const key of ["deployer", "dao"] as const) await example.deploy(key, useCodeOf(release));
    await propose(...ids);

    const { marketId } = readRecord().markets["WETH"]!;
    const former = await ethers.getContractAt("PauseGuardian", readAddress("PauseGuardian"));
    const { adapter, target, asset } = await former.policyOf(marketId);
    const pauser = await ethers.getContractAt("IPauseAdapter", adapter, await actAs("PauseGuardian"));
    await pauser.raise(target, asset, RUNG.freeze);

    const replaced = await complete();
    const guardian = await ethers.getContractAt("PauseGuardian", readAddress("PauseGuardian"));

    // On Venus, the former freeze still stops all borrowing. It lacks the factor of 0, which the new adapter then sets.
    if (replaced.includes("VenusPauseAdapter")) {
      const mended = await ethers.getContractAt(
        "VenusPauseAdapter",
        readAddress("VenusPauseAdapter"),
        await actAs("PauseGuardian"),
      );
      expect([await mended.rungOf(target, asset), await mended.isFreezeUndone(target, asset)]).to.deep.equal([
        RUNG.borrowOff,
        true,
      ]);
      await mended.raise(target, asset, RUNG.freeze);
    }

    expect((await guardian.preview(marketId)).current).to.equal(RUNG.freeze);
    expect((await former.stateOf(marketId)).enabled).to.equal(false);

    return {
      replaced,
      formerPauser: adapter,
      titles: example
        .proposal()
        .calls.map(({ title }) => title)
        .join("\n"),
    };
  }

  async function handOverToDao({
    pool,
    usdc,
  }: Pick<PoolWithALoan, "usdc"> & {
    pool: Pick<PoolWithALoan["pool"], "admin" | "comptroller">;
  }): Promise<void> {
    const abi = ["function _setPendingAdmin(address)", "function _acceptAdmin()"];
    const owned = new ethers.Contract(pool.comptroller.target, abi, pool.admin);

    await usdc.token!.mint(pool.admin, usdc.units(10_000));
    await owned.getFunction("_setPendingAdmin")(DAO);
    await owned.connect(await ethers.getSigner(DAO)).getFunction("_acceptAdmin")();
  }

  it("on a MetaMorpho vault of 0.6.0, whose one adapter takes both hooks along", async () => {
    const world = await deployMetaMorpho(connection);
    example = await anExample(connection, "metamorpho", {
      metaMorpho: { vault: world.address, markets: { WETH: world.steth.id } },
      reserves: await vaultReserves(connection, world),
    });

    const { replaced } = await replace("0.6.0", "PauseGuardian");
    expect(replaced).to.have.members([...STEWARD, "PauseGuardian", "MetaMorphoVaultAdapter"]);
  });

  it("U2 on a Vault V2 of 0.6.0, where a raise from before the freeze can still be revoked", async () => {
    const world = await deployVaultV2(connection);
    const { vault, steth, raiseOf } = world;
    example = await anExample(connection, "morpho-vault-v2", {
      morphoVaultV2: { vault: world.address },
      reserves: await vaultReserves(connection, world),
    });
    await vault.submit(raiseOf(steth, 2_000_000n * USDC));
    await connection.networkHelpers.mine();

    const { formerPauser } = await replace("0.6.0", "MorphoVaultV2Adapter");
    expect(await vault.isSentinel(formerPauser)).to.equal(false);

    const adapter = await ethers.getContractAt(
      "SuccessorVaultV2Adapter",
      example.addressOf("MorphoVaultV2Adapter"),
    );
    await expect(adapter.copyLowerings([])).to.be.revertedWithCustomError(adapter, "OnlyInstaller");
    await adapter.revokeRaise(raiseOf(steth, 2_000_000n * USDC));

    const id = ethers.keccak256(collateralIdData(steth));
    const former = await ethers.getContractAt("MorphoVaultV2Adapter", formerPauser);
    expect(await adapter.loweredAt(id), "the freeze counts from the takeover").to.be.above(
      await former.loweredAt(id),
    );

    const later = raiseOf(steth, 3_000_000n * USDC);
    await vault.submit(later);
    await expect(adapter.revokeRaise(later))
      .to.be.revertedWithCustomError(adapter, "NotRevocable")
      .withArgs(later);
  });

  async function openComet() {
    const market = await deployComet(connection);
    const { address, configurator, proxyAdmin, base, weth, wbtc, deployer } = market;
    const toReserve = (one: typeof weth, decimals: number) => ({
      token: one.address,
      feed: one.feedAddress,
      decimals,
    });
    await base.token.mint(deployer, 10_000n * USDC);
    example = await anExample(connection, "compound", {
      steward: {
        WETH: { ...(await readParameters("localhost")).steward["WETH"], minContributorsToLoosen: 3 },
      },
      comet: {
        market: address,
        configurator: configurator.target,
        proxyAdmin: proxyAdmin.target,
        pauseGuardian: DAO,
      },
      reserves: {
        WETH: { ...toReserve(weth, 18), ltvBps: 80_00, liquidationThresholdBps: 85_00 },
        WBTC: toReserve(wbtc, 8),
        USDC: toReserve(base, 6),
      },
    });

    return market;
  }

  it("on Compound v3 of 0.8.0, whose cuts then install no other version", async () => {
    const { address, weth, comet, dao, factory } = await openComet();
    const { replaced } = await replace("0.8.0", "CometV3CollateralAdapter", "PauseGuardian");
    expect(replaced).to.include.members([...STEWARD, "CometV3CollateralAdapter"]);

    await comet.connect(dao).pause(false, false, false, false, false);

    const steward = await aReplacing(connection, example).actAs("CollateralSteward");
    const adapter = await ethers.getContractAt(
      "CometV3CollateralAdapter",
      example.addressOf("CometV3CollateralAdapter"),
      steward,
    );
    const { liquidationThresholdBps, supplyCap, borrowCap } = (
      await adapter.collateralState(address, weth.address)
    ).parameters;
    const cut = { ltvBps: 79_00, liquidationThresholdBps, supplyCap, borrowCap };

    await adapter.write.staticCall(address, weth.address, cut, 0);
    await factory.setVersion(await ethers.deployContract("CometNextFactoryDouble"));
    await expect(adapter.write(address, weth.address, cut, 0)).to.be.revertedWithCustomError(
      adapter,
      "MarketHeld",
    );
  });

  it("on Compound v3 of 0.7.0", async () => {
    await openComet();

    const { titles } = await replace("0.7.0", "PauseGuardian", "CollateralSteward");
    expect(titles).to.contain("Upgrade the market").and.contain("Revoke the market admin's role");
  });

  it("on Compound v2 of 0.7.0, where the steward stays", async () => {
    const world = await aPoolWithALoan(connection);
    const { pool, weth, wbtc, usdc, bnb, multisig, govern } = world;
    await govern("_setPauseGuardian", multisig);
    await govern("_setBorrowCapGuardian", multisig);
    await handOverToDao(world);
    example = await anExample(connection, "compound-v2", {
      compoundV2: {
        comptroller: pool.address,
        pauseGuardian: multisig.address,
        borrowCapGuardian: multisig.address,
      },
      reserves: {
        WETH: describeReserve(weth),
        WBTC: describeReserve(wbtc),
        ETH: describeReserve(bnb),
        USDC: describeReserve(usdc),
      },
    });

    const { replaced } = await replace("0.7.0", "CompoundV2PauseAdapter", "TrailingCaps");
    expect(replaced).to.have.members([
      "PauseGuardian",
      "CompoundV2PauseAdapter",
      "TrailingCaps",
      "CompoundV2CapAdapter",
    ]);
  });

  it("on Venus, where the trailing caps follow the steward", async () => {
    const world = await aVenusWithALoan(connection, "core");
    const { pool, weth, wbtc, usdc, bnb } = world;
    await world.govern(SET_FACTOR, weth.address, toRatio(0.805), toRatio(0.83));
    await sendChecked(pool.accessControl, pool.admin, "grantRole", ZeroHash, DAO);
    await handOverToDao(world);
    example = await anExample(connection, "venus", {
      venus: { comptroller: pool.address },
      reserves: {
        WETH: { ...describeReserve(weth), ltvBps: 80_50, liquidationThresholdBps: 83_00 },
        WBTC: describeReserve(wbtc),
        BNB: describeReserve(bnb),
        USDC: describeReserve(usdc),
      },
    });

    const { replaced, titles, formerPauser } = await replace(
      "0.8.0",
      "VenusPauseAdapter",
      "CollateralSteward",
    );
    expect(replaced).to.include.members(["TrailingCaps", "VenusCapAdapter"]);
    expect(titles).to.contain(`Revoke the permission for setMintCap(uint256) from ${formerPauser}`);
  });
});
