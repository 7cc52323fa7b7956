import { expect } from "chai";
import { network } from "hardhat";
import { deployMetaMorpho, VAULT_TIMELOCK } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { deployHooksOn, freezeOnly } from "../../fixtures/adapters/hooks.ts";
import { RUNG } from "../../fixtures/deployHooks.ts";

const connection = await network.create();
const { networkHelpers, ethers } = connection;
const USDC = 10n ** 6n;

/** A vault whose two markets follow scores through one curator. */
const fixture = async () => {
  const world = await deployMetaMorpho(connection);
  const { address, vault, steth, link } = world;
  const [, , , steward, guardian] = await ethers.getSigners();
  const adapter = await ethers.deployContract("MetaMorphoVaultAdapter", [
    address,
    [steth.id, link.id],
    steward!,
    guardian!,
  ]);
  await vault.setCurator(adapter);
  return { ...world, adapter: adapter.connect(guardian) };
};

describe("MetaMorphoVaultAdapter", () => {
  it("G1 freezes each market of the vault alone, and both after another", async () => {
    const { adapter, address, vault, steth, link } = await networkHelpers.loadFixture(fixture);
    const caps = async () => [(await vault.config(steth.id)).cap, (await vault.config(link.id)).cap];
    await adapter.raise(address, link.params.collateralToken, RUNG.freeze);
    expect(await caps()).to.deep.equal([1_000_000n * USDC, 0n]);
    await adapter.raise(address, steth.params.collateralToken, RUNG.freeze);
    expect(await caps()).to.deep.equal([0n, 0n]);
  });

  it("G1 after a freeze the vault refuses an allocator's old queue, and reopens by its timelock only", async () => {
    const { adapter, address, vault, allocator, steth, link } = await networkHelpers.loadFixture(fixture);
    const queue = [steth.id, link.id];
    await adapter.raise(address, link.params.collateralToken, RUNG.freeze);
    await expect(vault.connect(allocator).setSupplyQueue(queue))
      .to.be.revertedWithCustomError(vault, "UnauthorizedMarket")
      .withArgs(link.id);
    await vault.connect(allocator).setSupplyQueue([steth.id]);
    await vault.submitCap(link.params, 400_000n * USDC);
    await expect(vault.acceptCap(link.params)).to.be.revertedWithCustomError(vault, "TimelockNotElapsed");
    await networkHelpers.time.increase(VAULT_TIMELOCK);
    await vault.acceptCap(link.params);
    await vault.connect(allocator).setSupplyQueue(queue);
  });

  it("M7 closes deposits, so that a stranger cannot buy shares and take what the freeze withdrew", async () => {
    const world = await networkHelpers.loadFixture(fixture);
    const { adapter, address, vault, allocator, usdc, steth, link } = world;
    const [stranger, borrower] = (await ethers.getSigners()).slice(5);
    await world.addIdleMarket(10n ** 30n);
    await world.deposit(100_000n * USDC);
    await world.borrow(borrower!, { market: steth, held: 100n, owed: 17_000n });
    await usdc.mint(stranger!, USDC);
    await usdc.connect(stranger).approve(vault, USDC);

    await adapter.raise(address, steth.params.collateralToken, RUNG.freeze);

    const deposit = () => vault.connect(stranger).deposit(USDC, stranger!);
    await expect(deposit()).to.be.revertedWithCustomError(vault, "AllCapsReached");
    expect(await vault.maxWithdraw(world.deployer)).to.equal(83_000n * USDC);

    await vault.connect(allocator).setSupplyQueue([link.id]);
    await expect(deposit()).to.changeTokenBalance(ethers, usdc, stranger!, -USDC);
  });

  it("M7 the guardian closes deposits although the owner has set the cap to 0 before it", async () => {
    const { address, vault, dao, steth, deposit } = await deployMetaMorpho(connection);
    const subject = { target: address, asset: steth.params.collateralToken, admin: dao.address };
    const { steward, guardian, id, rounds } = await deployHooksOn(connection, subject);
    const adapter = await ethers.deployContract("MetaMorphoVaultAdapter", [
      address,
      [steth.id],
      steward,
      guardian,
    ]);
    await vault.setCurator(adapter);
    await guardian.connect(dao).setPolicy(id, freezeOnly(subject, await adapter.getAddress()));

    await vault.submitCap(steth.params, 0);
    await deposit(USDC);
    await rounds(70_00, 2);

    await expect(deposit(USDC)).to.be.revertedWithCustomError(vault, "AllCapsReached");
  });

  it("M1 M7 shows no freeze once deposits are open again, and still lets anybody withdraw", async () => {
    const { adapter, address, vault, steth, link } = await networkHelpers.loadFixture(fixture);
    const asset = steth.params.collateralToken;
    await adapter.raise(address, asset, RUNG.freeze);

    await vault.setSupplyQueue([link.id]);

    expect(await adapter.rungOf(address, asset)).to.equal(RUNG.none);
    await expect(adapter.withdrawIdle(address, asset)).to.emit(adapter, "IdleWithdrawn");
  });

  it("tells which market follows a collateral's score", async () => {
    const { adapter, address, steth, link } = await networkHelpers.loadFixture(fixture);
    for (const { id, params } of [steth, link]) {
      expect(await adapter.marketOf(address, params.collateralToken)).to.equal(id);
    }
  });

  it("reverts with MarketNotEnabled for a market of the same collateral that the vault does not lend to", async () => {
    const { address, morpho, steth, link, deployer } = await networkHelpers.loadFixture(fixture);
    const params = { ...steth.params, lltv: link.params.lltv };
    await morpho.createMarket(params);
    const types = ["address", "address", "address", "address", "uint256"];
    const twin = ethers.keccak256(ethers.AbiCoder.defaultAbiCoder().encode(types, Object.values(params)));
    const factory = await ethers.getContractFactory("MetaMorphoVaultAdapter");
    await expect(factory.deploy(address, [twin], deployer, deployer))
      .to.be.revertedWithCustomError(factory, "MarketNotEnabled")
      .withArgs(twin);
  });

  it("shows no freeze of a market that the vault has dropped", async () => {
    const { adapter, address, vault, allocator, link } = await networkHelpers.loadFixture(fixture);
    await adapter.raise(address, link.params.collateralToken, RUNG.freeze);
    expect(await adapter.rungOf(address, link.params.collateralToken)).to.equal(RUNG.freeze);
    await vault.connect(allocator).updateWithdrawQueue([0]);
    expect(await adapter.rungOf(address, link.params.collateralToken)).to.equal(RUNG.none);
  });

  it("reverts with CollateralTwice for two markets of one collateral, and with MarketUnknown for none", async () => {
    const { address, steth, deployer } = await networkHelpers.loadFixture(fixture);
    const factory = await ethers.getContractFactory("MetaMorphoVaultAdapter");
    await expect(factory.deploy(address, [steth.id, steth.id], deployer, deployer))
      .to.be.revertedWithCustomError(factory, "CollateralTwice")
      .withArgs(steth.params.collateralToken);
    await expect(factory.deploy(address, [steth.id, ethers.ZeroHash], deployer, deployer))
      .to.be.revertedWithCustomError(factory, "MarketUnknown")
      .withArgs(ethers.ZeroHash);
  });
});
