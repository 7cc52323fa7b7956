import { expect } from "chai";
import { network } from "hardhat";
import { RUNG, UNLIMITED } from "../../../contracts/testing/worlds.ts";
import { VAULT_TIMELOCK } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { collateralIdData, marketData } from "../../fixtures/adapters/deployVaultV2.ts";
import { guardedVaultV2 } from "../../fixtures/adapters/vaultV2World.ts";

const connection = await network.create();
const { networkHelpers } = connection;
const USDC = 10n ** 6n;

const fixture = async () => {
  const { world, deployed, target, asset, steward, guardian, stranger } = await guardedVaultV2(connection);
  const parameters = { ltvBps: 0, liquidationThresholdBps: 0, borrowCap: UNLIMITED };
  return {
    ...world,
    adapter: deployed.connect(stranger),
    freeze: () => deployed.connect(guardian).raise(target, asset, RUNG.freeze),
    write: (supplyCap: bigint) =>
      deployed.connect(steward).write(target, asset, { ...parameters, supplyCap }, 0),
    execute: async (data: string) => {
      await networkHelpers.time.increase(VAULT_TIMELOCK);
      return stranger.sendTransaction({ to: target, data });
    },
  };
};

describe("MorphoVaultV2Adapter", () => {
  it("reverts with AnotherVault when asked what it can adjust in a vault that is not its own", async () => {
    const { adapter, address, v1, steth } = await networkHelpers.loadFixture(fixture);

    await expect(adapter.adjustable(v1.vault, steth.params.collateralToken))
      .to.be.revertedWithCustomError(adapter, "AnotherVault")
      .withArgs(v1.vault, address);
  });

  it("G1 a freeze closes one collateral to the allocator and to deposits", async () => {
    const { vault, allocator, route, steth, link, lend, deposit, freeze } =
      await networkHelpers.loadFixture(fixture);
    await lend(steth, 100n * USDC);
    await vault.connect(allocator).setLiquidityAdapterAndData(route, marketData(steth));
    await freeze();
    await expect(deposit(USDC)).to.be.revertedWithCustomError(vault, "ZeroAbsoluteCap");
    await vault.connect(allocator).setLiquidityAdapterAndData(connection.ethers.ZeroAddress, "0x");
    await expect(lend(steth, USDC)).to.be.revertedWithCustomError(vault, "ZeroAbsoluteCap");
    await lend(link, USDC);
  });

  it("G1 a freeze closes the route to a MetaMorpho vault that has a market of the collateral, and no other", async () => {
    const { adapter, address, addRoute, toV1, lend, link, steth, vault, freeze } =
      await networkHelpers.loadFixture(fixture);
    await addRoute(await (await connection.ethers.deployContract("UnknownRouteDouble")).getAddress());
    await addRoute(toV1);
    await lend("v1", 500_000n * USDC);
    await freeze();
    expect(await adapter.rungOf(address, steth.params.collateralToken)).to.equal(RUNG.freeze);
    await expect(lend("v1", USDC)).to.be.revertedWithCustomError(vault, "ZeroAbsoluteCap");
    await lend(link, USDC);
  });

  it("G1 a freeze leaves a MetaMorpho vault open that has no market of the collateral", async () => {
    const { adapter, address, addRoute, toV1, lend, link, steth, v1, freeze } =
      await networkHelpers.loadFixture(fixture);
    await addRoute(toV1);
    await v1.vault.submitCap(steth.params, 0);
    await v1.vault.connect(v1.allocator).setSupplyQueue([link.id]);
    await v1.vault.connect(v1.allocator).updateWithdrawQueue([1]);
    await freeze();
    expect(await adapter.rungOf(address, steth.params.collateralToken)).to.equal(RUNG.freeze);
    await lend("v1", USDC);
  });

  it("shows no freeze for a cap of 0 while the vault may lend through MetaMorpho, so a missing role is found", async () => {
    const { adapter, address, addRoute, toV1, steth, vault, freeze } =
      await networkHelpers.loadFixture(fixture);
    await addRoute(toV1);
    await vault.decreaseAbsoluteCap(collateralIdData(steth), 0);
    await vault.setIsSentinel(adapter, false);
    expect(await adapter.rungOf(address, steth.params.collateralToken)).to.equal(RUNG.none);
    expect(await adapter.isLendingStopped(address, steth.params.collateralToken)).to.equal(false);
    await expect(freeze()).to.be.revertedWithCustomError(vault, "Unauthorized");
  });

  it("shows no freeze once the vault's first route leads to the collateral again", async () => {
    const { adapter, address, addRoute, route, toV1, steth, vault, freeze, execute } =
      await networkHelpers.loadFixture(fixture);
    await freeze();

    const removal = vault.interface.encodeFunctionData("removeAdapter", [route]);
    await vault.submit(removal);
    await execute(removal);
    await addRoute(toV1);

    expect(await vault.adapters(0)).to.equal(toV1);
    expect(await adapter.rungOf(address, steth.params.collateralToken)).to.equal(RUNG.none);
  });

  it("H2 reverts with RaiseRefused: raising is the vault's own", async () => {
    const { adapter, write } = await networkHelpers.loadFixture(fixture);
    await expect(write(1_000_000n * USDC + 1n))
      .to.be.revertedWithCustomError(adapter, "RaiseRefused")
      .withArgs(1_000_000n * USDC, 1_000_000n * USDC + 1n);
  });

  it("H2 a raise that waited undoes a freeze, unless somebody has revoked it", async () => {
    const { adapter, vault, steth, raiseOf, capOf, freeze, execute } =
      await networkHelpers.loadFixture(fixture);
    const [revoked, overlooked] = [raiseOf(steth, 3_000_000n * USDC), raiseOf(steth, 2_000_000n * USDC)];
    for (const data of [revoked, overlooked]) await vault.submit(data);
    await freeze();
    await adapter.revokeRaise(revoked);
    await expect(execute(revoked)).to.be.revertedWithCustomError(vault, "DataNotTimelocked");
    await execute(overlooked);
    expect(await capOf(steth)).to.equal(2_000_000n * USDC);
  });

  it("M5 a freeze makes earlier raises revocable although the curator has set the caps to 0 before it", async () => {
    const { adapter, address, vault, steth, toV1, addRoute, raiseOf, write, freeze } =
      await networkHelpers.loadFixture(fixture);
    await addRoute(toV1);
    await write(700_000n * USDC);

    const ofRoute = connection.ethers.AbiCoder.defaultAbiCoder().encode(
      ["string", "address"],
      ["this", toV1],
    );
    const raises = [
      raiseOf(steth, 2_000_000n * USDC),
      vault.interface.encodeFunctionData("increaseAbsoluteCap", [ofRoute, USDC]),
    ];
    for (const data of raises) await vault.submit(data);
    for (const idData of [collateralIdData(steth), ofRoute]) await vault.decreaseAbsoluteCap(idData, 0);
    expect(await adapter.rungOf(address, steth.params.collateralToken)).to.equal(RUNG.none);

    await freeze();

    for (const data of raises) {
      await adapter.revokeRaise(data);
      expect(await vault.executableAt(data)).to.equal(0n);
    }
  });

  it("H2 M5 reverts with NotRevocable for a later raise, another collateral's, and any other call", async () => {
    const { adapter, vault, steth, link, route, raiseOf, capOf, write, execute } =
      await networkHelpers.loadFixture(fixture);
    const [later, ofLink] = [raiseOf(steth, 1_000_000n * USDC), raiseOf(link, 500_000n * USDC)];
    const other = vault.interface.encodeFunctionData("removeAdapter", [route]);
    for (const data of [ofLink, other]) await vault.submit(data);
    await write(700_000n * USDC);
    await vault.submit(later);
    for (const data of [later, ofLink, other])
      await expect(adapter.revokeRaise(data))
        .to.be.revertedWithCustomError(adapter, "NotRevocable")
        .withArgs(data);
    await execute(later);
    expect(await capOf(steth)).to.equal(1_000_000n * USDC);
  });
});
