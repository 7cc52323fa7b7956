import { expect } from "chai";
import { MaxUint256, ZeroAddress } from "ethers";
import type { AddressLike } from "ethers";
import { network } from "hardhat";
import { aForkBySecond, aPoolWithALoan, asComptroller } from "../../fixtures/adapters/compoundV2World.ts";
import { sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import type { CompoundV2Market } from "../../fixtures/adapters/deployCompoundV2.ts";
import { BORROW_CAP, SUPPLY_CAP, UNLIMITED } from "../../fixtures/deployCaps.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const PENDING = { blockTag: "pending" };

const readTotal = async ({ shares }: CompoundV2Market, name: string) =>
  (await shares.getFunction(name)()) as bigint;

/** The adapter obeys `guardian`, a plain account. */
async function poolWithAdapter() {
  const world = await aPoolWithALoan(connection);
  const { pool, usdc, bnb, guardian, multisig, govern } = world;
  const deploy = (markets: readonly AddressLike[]) =>
    ethers.deployContract("CompoundV2CapAdapter", [
      pool.address,
      guardian,
      markets,
      false,
      multisig,
      ZeroAddress,
    ]);

  const adapter = (await deploy([usdc.address, bnb.address])).connect(guardian);
  await govern("_setBorrowCapGuardian", adapter);

  return {
    ...world,
    adapter,
    deploy,
    usageOf: (asset: string) => adapter.usageOf(pool.address, asset, PENDING),
  };
}

describe("CompoundV2CapAdapter on Venus's bytecode", () => {
  const load = () => networkHelpers.loadFixture(poolWithAdapter);

  it("reverts with OnlyCaps for anyone else, and refuses another target or asset", async () => {
    const { pool, adapter, usdc, weth, guardian, stranger } = await load();

    await expect(adapter.connect(stranger).writeCap(pool.address, usdc.asset, BORROW_CAP, 1))
      .to.be.revertedWithCustomError(adapter, "OnlyCaps")
      .withArgs(stranger.address, guardian.address);
    for (const [target, asset, error] of [
      [stranger.address, usdc.asset, "AnotherComptroller"],
      [pool.address, weth.asset, "AssetNotListed"],
    ] as const) {
      await expect(adapter.usageOf(target, asset)).to.be.revertedWithCustomError(adapter, error);
      await expect(adapter.adjustable(target, asset)).to.be.revertedWithCustomError(adapter, error);
      await expect(adapter.writeCap(target, asset, BORROW_CAP, 1)).to.be.revertedWithCustomError(
        adapter,
        error,
      );
    }
  });

  it("T6 refuses 0, no limit, a ratio, and a supply cap that it does not understand", async () => {
    const { pool, adapter, usdc } = await load();

    for (const [parameter, value] of [
      [BORROW_CAP, 0n],
      [BORROW_CAP, UNLIMITED],
      [0n, 1n],
      [SUPPLY_CAP, 1n],
    ] as const)
      await expect(adapter.writeCap(pool.address, usdc.asset, parameter, value))
        .to.be.revertedWithCustomError(adapter, "CapRefused")
        .withArgs(usdc.asset, parameter, value);
  });

  it("refuses a market that is not listed, and two markets of one token", async () => {
    const { pool, adapter, usdc, deploy } = await load();
    const foreign = await ethers.deployContract("MarketBySecond", [usdc.asset]);
    const terms = { symbol: "USDC", decimals: 6, usd: 1, factor: 0.5, token: usdc.token!, feed: usdc.feed };
    const second = await pool.listMarket(terms);

    await expect(deploy([foreign]))
      .to.be.revertedWithCustomError(adapter, "MarketUnknown")
      .withArgs(foreign);
    await expect(deploy([usdc.address, second.address]))
      .to.be.revertedWithCustomError(adapter, "AssetRepeated")
      .withArgs(usdc.asset);
  });

  it("reverts with MarketUnknown for a market whose getters revert with a word or return none", async () => {
    const { adapter, usdc, deploy } = await load();
    const revertsWithZero = "0x60205ffd";
    const returnsNothing = "0x00";

    for (const code of [revertsWithZero, returnsNothing]) {
      await networkHelpers.setCode(usdc.address, code);

      await expect(deploy([usdc.address]))
        .to.be.revertedWithCustomError(adapter, "MarketUnknown")
        .withArgs(usdc.address);
    }
  });

  it("T6 reads a cap of 0 as no limit, and any other as the most that it allows", async () => {
    const { usdc, govern, usageOf } = await load();

    for (const [cap, limit] of [
      [0n, UNLIMITED],
      [1n, 0n],
      [UNLIMITED, UNLIMITED - 1n],
      [MaxUint256, UNLIMITED],
    ] as const) {
      await govern("_setMarketBorrowCaps", [usdc.address], [cap]);
      expect([...(await usageOf(usdc.asset)).caps]).to.deep.equal([UNLIMITED, limit]);
    }
  });

  it("T6 writes a limit that can be reached exactly, also in the native market", async () => {
    const { pool, adapter, bnb, lender } = await load();
    await adapter.writeCap(pool.address, bnb.asset, BORROW_CAP, bnb.units(5));

    await expect(sendChecked(bnb.shares, lender, "borrow", bnb.units(5) + 1n)).to.be.revertedWith(
      "market borrow cap reached",
    );
    await bnb.borrow(lender, 5);

    expect(await readTotal(bnb, "totalBorrows")).to.equal(bnb.units(5));
  });

  it("counts the interest that the next accrual adds, to the base unit", async () => {
    const { usdc, bnb, lender, stranger, usageOf } = await load();
    await bnb.borrow(lender, 500);
    await networkHelpers.mine(1_000_000);

    for (const market of [usdc, bnb]) {
      const stored = await readTotal(market, "totalBorrows");
      const { used } = await usageOf(market.asset);
      await sendChecked(market.shares, stranger, "accrueInterest");

      const debt = await readTotal(market, "totalBorrows");
      const supplied =
        (await readTotal(market, "getCash")) + debt - (await readTotal(market, "totalReserves"));
      expect(debt).to.be.above(stored);
      expect([...used]).to.deep.equal([supplied, debt]);
    }
  });

  it("T2 holds a market while its deposits or all liquidations are paused", async () => {
    const { usdc, bnb, govern, usageOf } = await load();
    const readHeld = async () => [(await usageOf(usdc.asset)).held, (await usageOf(bnb.asset)).held];

    await govern("_setBorrowPaused", usdc.address, true);
    expect(await readHeld()).to.deep.equal([false, false]);
    await govern("_setMintPaused", usdc.address, true);
    expect(await readHeld()).to.deep.equal([true, false]);
    await govern("_setSeizePaused", true);
    expect(await readHeld()).to.deep.equal([true, true]);
  });

  it("can adjust the borrow cap only while it holds the role", async () => {
    const { pool, adapter, usdc, multisig, govern } = await load();
    expect(await adapter.adjustable(pool.address, usdc.asset)).to.equal(1n << BORROW_CAP);

    await govern("_setBorrowCapGuardian", multisig);

    expect(await adapter.adjustable(pool.address, usdc.asset)).to.equal(0n);
  });

  it("lets the former borrow cap guardian set any market's cap, and nobody else", async () => {
    const { pool, adapter, weth, multisig, guardian, read } = await load();
    const setCap = (by: typeof multisig) =>
      sendChecked(asComptroller(pool, adapter), by, "_setMarketBorrowCaps", [weth.address], [7]);

    await expect(setCap(guardian))
      .to.be.revertedWithCustomError(adapter, "OnlyFormerGuardian")
      .withArgs(guardian.address, multisig.address);
    await setCap(multisig);

    expect(await read("borrowCaps", weth.address)).to.equal(7n);
  });
});

describe("CompoundV2CapAdapter on a fork that counts by second and has a supply cap guardian", () => {
  async function forkWithAdapter() {
    const fork = await aForkBySecond(connection);
    const [caps, ofBorrowCaps, ofSupplyCaps] = await ethers.getSigners();
    const deploy = (market: AddressLike) =>
      ethers.deployContract("CompoundV2CapAdapter", [
        fork.comptroller,
        caps,
        [market],
        true,
        ofBorrowCaps,
        ofSupplyCaps,
      ]);

    const adapter = await deploy(fork.market);
    await fork.comptroller._setSupplyCapGuardian(adapter);

    return { ...fork, adapter, deploy, ofBorrowCaps: ofBorrowCaps!, ofSupplyCaps: ofSupplyCaps! };
  }
  const load = () => networkHelpers.loadFixture(forkWithAdapter);

  it("counts interest by second, and is unsettled in the second of an accrual", async () => {
    const { comptroller, token, market, adapter } = await load();
    await networkHelpers.time.setNextBlockTimestamp((await networkHelpers.time.latest()) + 86_400);

    const { used, settled } = await adapter.usageOf(comptroller, token, PENDING);
    await market.accrueInterest();

    const debt = await market.totalBorrows();
    expect(debt).to.be.above(400e6);
    expect([...used]).to.deep.equal([600_000_000n + debt - (await market.totalReserves()), debt]);
    expect([settled, (await adapter.usageOf(comptroller, token)).settled]).to.deep.equal([true, false]);
  });

  it("T6 writes the supply cap, and reverts with CapRefused where the comptroller ignores a write", async () => {
    const { comptroller, token, market, adapter } = await load();
    expect(await adapter.adjustable(comptroller, token)).to.equal(1n << SUPPLY_CAP);

    await adapter.writeCap(comptroller, token, SUPPLY_CAP, 2_000e6);

    expect(await comptroller.supplyCaps(market)).to.equal(2_000e6 + 1);
    expect([...(await adapter.usageOf(comptroller, token)).caps]).to.deep.equal([2_000_000_000n, UNLIMITED]);
    await expect(adapter.writeCap(comptroller, token, BORROW_CAP, 500e6))
      .to.be.revertedWithCustomError(adapter, "CapRefused")
      .withArgs(token, BORROW_CAP, 500e6);
  });

  it("passes on the supply caps of their own former guardian alone", async () => {
    const { comptroller, market, adapter, ofBorrowCaps, ofSupplyCaps } = await load();

    await expect(adapter.connect(ofBorrowCaps)._setMarketSupplyCaps([market], [7]))
      .to.be.revertedWithCustomError(adapter, "OnlyFormerGuardian")
      .withArgs(ofBorrowCaps, ofSupplyCaps);
    await adapter.connect(ofSupplyCaps)._setMarketSupplyCaps([market], [7]);

    expect(await comptroller.supplyCaps(market)).to.equal(7n);
  });

  it("counts interest by second in a market that keeps seconds under the name of blocks", async () => {
    const { comptroller, token, deploy } = await load();
    const market = await ethers.deployContract("MarketWithSecondsAsBlocks", [token]);
    await comptroller.list(market);
    const adapter = await deploy(market);
    await networkHelpers.time.setNextBlockTimestamp((await networkHelpers.time.latest()) + 86_400);

    const { used, settled } = await adapter.usageOf(comptroller, token, PENDING);
    await market.accrueInterest();

    expect(used[1])
      .to.equal(await market.totalBorrows())
      .and.be.above(400e6);
    expect([settled, (await adapter.usageOf(comptroller, token)).settled]).to.deep.equal([true, false]);
  });

  it("reverts with ClockUnknown for a market that counts another chain's blocks", async () => {
    const { comptroller, token, adapter, deploy } = await load();
    const market = await ethers.deployContract("MarketWithAnotherClock", [token]);
    await comptroller.list(market);

    await expect(deploy(market)).to.be.revertedWithCustomError(adapter, "ClockUnknown").withArgs(market);
  });
});
