import { expect } from "chai";
import { zeroPadValue } from "ethers";
import { network } from "hardhat";
import { deployComet } from "../fixtures/adapters/deployComet.ts";
import { deployHooksOn, policyOn } from "../fixtures/adapters/hooks.ts";
import { aScore, STATUS } from "../fixtures/aScore.ts";
import { LTV_RULE } from "../fixtures/deployHooks.ts";

const connection = await network.create();
const { networkHelpers, ethers } = connection;
const ETHER = 10n ** 18n;
const USDC = 10n ** 6n;

/** The steward is the market's market admin; the DAO's Comet governor stays what it is. */
const fixture = async () => {
  const market = await deployComet(connection);
  const { comet, configurator, proxyAdmin, checker, address, weth, base, dao } = market;
  const subject = { target: address, asset: weth.address, admin: dao.address };
  const hooks = await deployHooksOn(connection, subject);
  const steward = hooks.steward.connect(dao);
  const collateral = await ethers.deployContract("CometV3CollateralAdapter", [
    address,
    configurator,
    proxyAdmin,
    steward,
  ]);
  await checker.setMarketAdmin(collateral);
  await steward.setPolicy(
    hooks.id,
    policyOn(subject, await collateral.getAddress(), { ltv: [75_00n, 68_00n, 60_00n] }),
  );
  await market.lend(100_000n * USDC);
  const [, , , early, late, liquidator] = await ethers.getSigners();
  const supply = async (who: NonNullable<typeof early>) => {
    await weth.token.mint(who, 10n * ETHER);
    await weth.token.connect(who).approve(comet, 10n * ETHER);
    await comet.connect(who).supply(weth.address, 10n * ETHER);
  };
  await supply(early!);
  await supply(late!);
  return {
    ...hooks,
    ...market,
    steward,
    collateral,
    early: early!,
    late: late!,
    liquidator: liquidator!,
    /** 10 WETH at 200 USD are worth 2,000 USDC. */
    borrow: (who: NonNullable<typeof early>, usdc: bigint) =>
      comet.connect(who).withdraw(base.address, usdc * USDC),
    ltv: async () => (await collateral.collateralState(address, weth.address)).parameters.ltvBps,
  };
};

/** The other collateral follows a score too, and both scores ask for less. */
const twoInBreach = async () => {
  const world = await fixture();
  const { steward, oracle, collateral, address, wbtc, dao, id } = world;
  const market = {
    kind: 0,
    target: address,
    subject: zeroPadValue(wbtc.address, 32),
    threshold: 3_61,
    horizon: 86_400,
    referenceFeed: address,
  };
  const other = await oracle.list.staticCall(market);
  await oracle.list(market);
  const subject = { target: address, asset: wbtc.address, admin: dao.address };
  const policy = policyOn(subject, await collateral.getAddress(), { ltv: [65_00n, 60_00n, 55_00n] });
  policy.rules[0] = { ...LTV_RULE, anchor: 70_00n };
  await steward.setPolicy(other, policy);
  for (const one of [id, other]) await oracle.set(one, aScore({ score: 30_00, round: 1 }), STATUS.fresh);
  const ltvs = async () => {
    const read: bigint[] = [];
    for (const index of [0, 1]) read.push((await world.comet.getAssetInfo(index)).borrowCollateralFactor);
    return read.map((factor) => factor / 10n ** 14n);
  };
  const proxy = await ethers.getContractAt("CometProxyDouble", address);
  const upgrades = async () => (await proxy.queryFilter(proxy.filters.Upgraded(), "latest")).length;
  return { ...world, ids: [id, other], ltvs, upgrades };
};

/** Most gas of a transaction (EIP-7825). */
const TRANSACTION_GAS = 2n ** 24n;

describe("The hooks on a Compound v3 market", () => {
  it("after a warning nobody borrows at the old factor, and nobody who borrowed before is liquidated for it", async () => {
    const { comet, rounds, borrow, early, late, liquidator, ltv } = await networkHelpers.loadFixture(fixture);
    await borrow(early, 1_590n);
    await rounds(30_00, 1);
    expect(await ltv()).to.equal(75_00n);
    await rounds(30_00, 2);
    expect(await ltv()).to.equal(67_00n);
    await expect(borrow(late, 1_590n)).to.be.revertedWithCustomError(comet, "NotCollateralized");
    await borrow(late, 1_300n);
    expect(await comet.isLiquidatable(early)).to.equal(false);
    await expect(comet.connect(liquidator).absorb(liquidator, [early.address])).to.be.revertedWithCustomError(
      comet,
      "NotLiquidatable",
    );
  });

  it("H8 two changes fit into one transaction", async () => {
    const { steward, ids, ltvs, upgrades } = await networkHelpers.loadFixture(twoInBreach);
    await steward.tighten(ids, { gasLimit: TRANSACTION_GAS });
    expect(await upgrades()).to.equal(2);
    expect(await ltvs()).to.deep.equal([75_00n, 65_00n]);
  });

  it("H4 the adapter's own tighten and executeLoosening upgrade once for all collaterals", async () => {
    const { collateral, steward, oracle, ids, ltvs, upgrades } =
      await networkHelpers.loadFixture(twoInBreach);
    await collateral.tighten(ids);
    expect(await upgrades()).to.equal(1);
    expect(await ltvs()).to.deep.equal([75_00n, 65_00n]);
    await collateral.tighten(ids);
    expect(await upgrades(), "nothing moves so soon").to.equal(0);

    const calm = async (round: number) => {
      for (const id of ids) await oracle.set(id, aScore({ score: 1_00, round }), STATUS.fresh);
    };
    await calm(2);
    await steward.queueLoosening(ids);
    await networkHelpers.time.increase(LTV_RULE.loosenDelay);
    await calm(3);
    await collateral.executeLoosening(ids);
    expect(await upgrades()).to.equal(1);
    expect(await ltvs()).to.deep.equal([77_50n, 67_50n]);
  });

  it("H4 the steward's own change is in force too, later in the transaction of the adapter's tighten", async () => {
    const { collateral, steward, ids, ltvs } = await networkHelpers.loadFixture(twoInBreach);
    const [first, second] = ids as [string, string];
    const bundle = await ethers.deployContract("AtomicBundle");
    await bundle.run([
      { target: collateral, data: collateral.interface.encodeFunctionData("tighten", [[first]]) },
      { target: steward, data: steward.interface.encodeFunctionData("tighten", [[second]]) },
    ]);
    expect(await ltvs()).to.deep.equal([75_00n, 65_00n]);
  });

  it("H4 the adapter's own tighten reverts with NotInForce where the upgrade does not bring what was staged", async () => {
    const world = await networkHelpers.loadFixture(fixture);
    const { steward, oracle, configurator, checker, address, weth, dao, id } = world;
    const idle = (await ethers.deployContract("CometIdleProxyAdminDouble", [dao])).connect(dao);
    await idle.setMarketAdminPermissionChecker(checker);
    const adapter = await ethers.deployContract("CometV3CollateralAdapter", [
      ...([address, configurator, idle, steward] as const),
    ]);
    await checker.setMarketAdmin(adapter);
    const subject = { target: address, asset: weth.address, admin: dao.address };
    await steward.setPolicy(
      id,
      policyOn(subject, await adapter.getAddress(), { ltv: [75_00n, 68_00n, 60_00n] }),
    );
    await oracle.set(id, aScore({ score: 30_00, round: 1 }), STATUS.fresh);
    await expect(adapter.tighten([id]))
      .to.be.revertedWithCustomError(adapter, "NotInForce")
      .withArgs(address);
  });

  it("H6 the adapter's own tighten reverts with NotInForce where somebody else has staged something", async () => {
    const { collateral, configurator, address, wbtc, ids } = await networkHelpers.loadFixture(twoInBreach);
    await configurator.updateAssetSupplyCap(address, wbtc.address, 10n ** 8n);
    await expect(collateral.tighten(ids))
      .to.be.revertedWithCustomError(collateral, "NotInForce")
      .withArgs(address);
  });
});
