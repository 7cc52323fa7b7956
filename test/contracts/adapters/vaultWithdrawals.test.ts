import { expect } from "chai";
import { network } from "hardhat";
import { RUNG } from "../../../contracts/testing/worlds.ts";
import { deployMetaMorpho } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { collateralIdData, marketData } from "../../fixtures/adapters/deployVaultV2.ts";
import { deployHooksOn, freezeOnly } from "../../fixtures/adapters/hooks.ts";
import { guardedVaultV2 } from "../../fixtures/adapters/vaultV2World.ts";

const connection = await network.create();
const { networkHelpers, ethers } = connection;
const USDC = 10n ** 6n;
/** Interest of some seconds, and rounding. */
const NEARLY = USDC / 10n;
const FAULT = { none: 0, reverts: 1, "burns its gas": 2 };

/** 100,000 in the market of wstETH, of which 17,000 are borrowed, and 50,000 in that of LINK. */
async function aVaultV2() {
  const { world, deployed, target, asset, guardian, stranger, borrower } = await guardedVaultV2(connection);
  const { steth, link, usdc, lend, borrow } = world;
  await lend(steth, 100_000n * USDC);
  await lend(link, 50_000n * USDC);
  await borrow(borrower, { market: steth, held: 100n, owed: 17_000n });
  const adapter = deployed.connect(stranger);
  return {
    ...world,
    adapter,
    asset,
    borrower,
    stranger,
    raise: deployed.connect(guardian).raise,
    freeze: async () => {
      await deployed.connect(guardian).raise(target, asset, RUNG.freeze);
      return adapter.withdrawIdle(target, asset);
    },
    withdraw: () => adapter.withdrawIdle(target, asset),
    preview: () => adapter.withdrawIdle.staticCall(target, asset),
    inVault: () => usdc.balanceOf(target),
  };
}

describe("A freeze on a Morpho Vault V2", () => {
  it("M1 M2 takes what is idle in the collateral's markets into the vault, and nothing else anywhere", async () => {
    const { adapter, vault, morpho, usdc, steth, link, stranger, lend, addMarketLike, freeze, inVault } =
      await networkHelpers.loadFixture(aVaultV2);
    await lend(await addMarketLike(steth), 30_000n * USDC);
    const total = await vault.totalAssets();
    await expect(freeze()).to.emit(adapter, "IdleWithdrawn").and.not.emit(adapter, "WithdrawalFailed");
    expect(await inVault()).to.be.closeTo(113_000n * USDC, NEARLY);
    expect(await vault.totalAssets()).to.be.closeTo(total, NEARLY);
    expect((await morpho.market(link.id)).totalSupplyAssets).to.equal(50_000n * USDC);
    for (const account of [adapter, stranger]) expect(await usdc.balanceOf(account)).to.equal(0n);
  });

  it("M1 leaves nothing to borrow, and lets anybody withdraw what is repaid", async () => {
    const { steth, borrower, stranger, borrow, repay, freeze, withdraw, preview, inVault } =
      await networkHelpers.loadFixture(aVaultV2);
    await freeze();
    await expect(borrow(stranger, { market: steth, held: 1n, owed: 1n })).to.be.revertedWith(
      "insufficient liquidity",
    );
    expect((await preview()).withdrawn).to.equal(0n);
    await repay(borrower, steth, 7_000n * USDC);
    expect((await preview()).left).to.be.closeTo(10_000n * USDC, NEARLY);
    await withdraw();
    expect(await inVault()).to.equal(90_000n * USDC);
  });

  it("M1 takes all that is the vault's where others supply too, even in the route's name", async () => {
    const { morpho, usdc, deployer, route, steth, freeze, preview, inVault } =
      await networkHelpers.loadFixture(aVaultV2);
    await usdc.mint(deployer, 500_000n * USDC);
    await usdc.approve(morpho, 500_000n * USDC);
    await morpho.connect(deployer).supply(steth.params, 500_000n * USDC, 0, route, "0x");
    await freeze();
    expect(await inVault()).to.be.closeTo(100_000n * USDC, NEARLY);
    expect([...(await preview())]).to.deep.equal([0n, 0n, 0n, 0n]);
  });

  it("M1 takes what a MetaMorpho vault with a market of the collateral can pay out", async () => {
    const { steth, stranger, toV1, addRoute, lend, borrow, freeze, preview, inVault } =
      await networkHelpers.loadFixture(aVaultV2);
    await addRoute(toV1);
    await lend("v1", 200_000n * USDC);
    await borrow(stranger, { market: steth, held: 1_000n, owed: 150_000n });
    await freeze();
    expect(await inVault()).to.be.closeTo(133_000n * USDC, NEARLY);

    const { left, borrowable, failures } = await preview();
    expect(left).to.be.closeTo(167_000n * USDC, NEARLY);
    expect([borrowable, failures]).to.deep.equal([0n, 0n]);
  });

  it("M1 leaves the money in a MetaMorpho vault that has no market of the collateral", async () => {
    const { steth, link, v1, toV1, addRoute, lend, freeze, inVault } =
      await networkHelpers.loadFixture(aVaultV2);
    await addRoute(toV1);
    await v1.vault.submitCap(steth.params, 0);
    await v1.vault.setSupplyQueue([link.id]);
    await v1.vault.updateWithdrawQueue([1]);
    await lend("v1", 200_000n * USDC);
    await freeze();
    expect(await inVault()).to.equal(83_000n * USDC);
  });

  it("M1 reverts with NotFrozen before a freeze, for another collateral, and once the curator has lifted it", async () => {
    const { adapter, address, asset, steth, link, curate, raiseOf, freeze, withdraw } =
      await networkHelpers.loadFixture(aVaultV2);
    await expect(withdraw()).to.be.revertedWithCustomError(adapter, "NotFrozen").withArgs(asset);
    await freeze();
    const other = link.params.collateralToken;
    await expect(adapter.withdrawIdle(address, other))
      .to.be.revertedWithCustomError(adapter, "NotFrozen")
      .withArgs(other);
    await curate(raiseOf(steth, USDC));
    await expect(withdraw()).to.be.revertedWithCustomError(adapter, "NotFrozen").withArgs(asset);
  });

  it("M1 withdraws too where the curator has closed the collateral, and no allocator moves it back", async () => {
    const { vault, allocator, route, steth, withdraw, inVault } = await networkHelpers.loadFixture(aVaultV2);
    await vault.decreaseAbsoluteCap(collateralIdData(steth), 0);
    await withdraw();
    expect(await inVault()).to.equal(83_000n * USDC);
    await expect(
      vault.connect(allocator).allocate(route, marketData(steth), USDC),
    ).to.be.revertedWithCustomError(vault, "ZeroAbsoluteCap");
  });

  it("M2 reverts with OnlySelf for whoever names a place", async () => {
    const { adapter, route, link, stranger } = await networkHelpers.loadFixture(aVaultV2);
    await expect(adapter.withdrawFrom({ lender: route, marketId: link.id }))
      .to.be.revertedWithCustomError(adapter, "OnlySelf")
      .withArgs(stranger.address);
  });

  it("M1 closes the caps with so little gas that the default cap on fees admits it at 2,000 gwei", async () => {
    const { adapter, address, asset, raise, inVault } = await networkHelpers.loadFixture(aVaultV2);

    await raise(address, asset, RUNG.freeze, { gasLimit: 500_000 });

    expect([await adapter.rungOf(address, asset), await inVault()]).to.deep.equal([RUNG.freeze, 0n]);
  });

  it("M4 reverts with NotEnoughGas for little gas, and withdraws with just what an estimate says", async () => {
    const { adapter, address, asset, raise, inVault } = await networkHelpers.loadFixture(aVaultV2);
    await raise(address, asset, RUNG.freeze);

    const gasLimit = await adapter.withdrawIdle.estimateGas(address, asset);
    for (const little of [200_000n, (gasLimit * 9n) / 10n])
      await expect(adapter.withdrawIdle(address, asset, { gasLimit: little })).to.be.revertedWithCustomError(
        adapter,
        "NotEnoughGas",
      );

    await adapter.withdrawIdle(address, asset, { gasLimit });
    expect(await inVault()).to.equal(83_000n * USDC);
  });

  it("M3 lets a market use about half of the gas, and keeps the rest for the next", async () => {
    const { adapter, vault, address, asset, steth, lend, addMarketLike, inVault } =
      await networkHelpers.loadFixture(aVaultV2);
    await lend(await addMarketLike(steth), 30_000n * USDC);
    await vault.decreaseAbsoluteCap(collateralIdData(steth), 0);
    const irm = await ethers.getContractAt("MorphoRateDouble", steth.params.irm);
    await irm.setFault(steth.oracle, FAULT["burns its gas"]);

    const receipt = await (await adapter.withdrawIdle(address, asset, { gasLimit: 10_000_000 })).wait();

    expect(receipt!.gasUsed).to.be.within(4_500_000n, 5_500_000n);
    expect(await inVault()).to.equal(30_000n * USDC);
  });

  for (const fault of ["reverts", "burns its gas"] as const)
    it(`M3 M4 a market that ${fault} stops neither the guardian nor the next market, and is emptied later`, async () => {
      const { vault, address, asset, dao, steth, lend, addMarketLike, inVault } =
        await networkHelpers.loadFixture(aVaultV2);
      await lend(await addMarketLike(steth), 30_000n * USDC);
      const subject = { target: address, asset, admin: dao.address };
      const { steward, guardian, id, rounds } = await deployHooksOn(connection, subject);
      const adapter = await ethers.deployContract("MorphoVaultV2Adapter", [vault, steward, guardian]);
      await vault.setIsSentinel(adapter, true);
      const irm = await ethers.getContractAt("MorphoRateDouble", steth.params.irm);
      await irm.setFault(steth.oracle, FAULT[fault]);
      await guardian.connect(dao).setPolicy(id, freezeOnly(subject, await adapter.getAddress()));
      expect(await inVault(), "the rehearsal moves nothing").to.equal(0n);
      await rounds(70_00, 2);
      expect(await adapter.rungOf(address, asset)).to.equal(RUNG.freeze);
      await adapter.withdrawIdle(address, asset, { gasLimit: 3_000_000 });
      expect(await inVault()).to.equal(30_000n * USDC);
      const failed = await adapter.queryFilter(adapter.filters.WithdrawalFailed());
      expect(failed.map(({ args }) => args.marketId)).to.deep.equal([steth.id]);
      expect((await adapter.withdrawIdle.staticCall(address, asset)).failures).to.equal(1n);
      await irm.setFault(steth.oracle, FAULT.none);
      await adapter.withdrawIdle(address, asset);
      expect(await inVault()).to.equal(113_000n * USDC);
    });
});

/** The same money in a MetaMorpho vault. */
async function aMetaMorpho() {
  const irm = await ethers.deployContract("MorphoRateDouble");
  const world = await deployMetaMorpho(connection, await irm.getAddress());
  const { address, vault, morpho, steth, link } = world;
  const [, , , steward, guardian, stranger, borrower] = await ethers.getSigners();
  const adapter = await ethers.deployContract("MetaMorphoVaultAdapter", [
    address,
    [steth.id, link.id],
    steward!,
    guardian!,
  ]);
  await vault.setCurator(adapter);
  await world.deposit(100_000n * USDC);
  await world.borrow(borrower!, { market: steth, held: 100n, owed: 17_000n });
  const asset = steth.params.collateralToken;
  return {
    ...world,
    irm,
    adapter,
    asset,
    borrower: borrower!,
    freeze: async () => {
      await adapter.connect(guardian).raise(address, asset, RUNG.freeze);
      return adapter.connect(stranger).withdrawIdle(address, asset);
    },
    withdraw: () => adapter.connect(stranger).withdrawIdle(address, asset),
    preview: () => adapter.withdrawIdle.staticCall(address, asset),
    suppliedTo: async ({ id }: { id: string }) => (await morpho.market(id)).totalSupplyAssets,
  };
}

describe("A freeze on a MetaMorpho vault", () => {
  it("M1 M2 moves what is idle to the idle market, and then what is repaid, to the last unit", async () => {
    const {
      adapter,
      address,
      vault,
      morpho,
      usdc,
      deployer,
      steth,
      link,
      borrower,
      addIdleMarket,
      freeze,
      withdraw,
      suppliedTo,
    } = await networkHelpers.loadFixture(aMetaMorpho);
    const idle = await addIdleMarket(10n ** 30n);
    await expect(withdraw()).to.be.revertedWithCustomError(adapter, "NotFrozen");
    await freeze();
    expect([await suppliedTo(idle), await suppliedTo(link)]).to.deep.equal([83_000n * USDC, 0n]);
    await usdc.mint(deployer, 18_000n * USDC);
    await usdc.approve(morpho, 18_000n * USDC);
    const { borrowShares } = await morpho.position(steth.id, borrower);
    await morpho.connect(deployer).repay(steth.params, 0, borrowShares, borrower, "0x");
    await withdraw();
    expect((await morpho.position(steth.id, address)).supplyShares).to.equal(0n);
    expect(await vault.totalAssets())
      .to.equal(await suppliedTo(idle))
      .and.be.above(100_000n * USDC);
  });

  it("M1 fills each idle market up to its cap, and says what can still be borrowed", async () => {
    const { adapter, steth, addIdleMarket, freeze, preview, suppliedTo } =
      await networkHelpers.loadFixture(aMetaMorpho);
    const idle = [
      await addIdleMarket(50_000n * USDC),
      await addIdleMarket(20_000n * USDC, steth.params.lltv),
    ];
    await freeze();
    expect(await Promise.all(idle.map(suppliedTo))).to.deep.equal([50_000n * USDC, 20_000n * USDC]);

    const [event] = await adapter.queryFilter(adapter.filters.IdleWithdrawn());
    expect(event!.args[1].withdrawn).to.equal(70_000n * USDC);

    const { withdrawn, borrowable, failures } = await preview();
    expect([withdrawn, borrowable, failures]).to.deep.equal([0n, 13_000n * USDC, 0n]);
  });

  it("M2 moves nothing where there is no idle market, though another market has room", async () => {
    const { link, freeze, preview, suppliedTo } = await networkHelpers.loadFixture(aMetaMorpho);
    await freeze();
    expect(await suppliedTo(link)).to.equal(0n);
    const { withdrawn, borrowable, failures } = await preview();
    expect([withdrawn, borrowable, failures]).to.deep.equal([0n, 83_000n * USDC, 0n]);
  });

  it("M3 freezes a market that burns its gas", async () => {
    const { adapter, address, asset, irm, steth, addIdleMarket, freeze } =
      await networkHelpers.loadFixture(aMetaMorpho);
    await addIdleMarket(10n ** 30n);
    await irm.setFault(steth.oracle, FAULT["burns its gas"]);
    await expect(freeze()).to.emit(adapter, "WithdrawalFailed").withArgs(asset, address, steth.id, "0x");
    expect(await adapter.rungOf(address, asset)).to.equal(RUNG.freeze);
  });
});
