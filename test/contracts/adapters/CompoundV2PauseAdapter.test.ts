import { expect } from "chai";
import { AbiCoder, keccak256, parseEther, ZeroAddress, zeroPadValue } from "ethers";
import { network } from "hardhat";
import { testPauseAdapter } from "../../../contracts/testing/pauseAdapter.ts";
import { isCoverage } from "../../../scripts/tools/hardhat/coverage.ts";
import { aScore, STATUS } from "../../fixtures/aScore.ts";
import {
  addPauseAdapter,
  aPoolWithALoan,
  asComptroller,
  compoundV2PauseWorld,
  FIFTY_MARKETS,
  listPauses,
} from "../../fixtures/adapters/compoundV2World.ts";
import { NATIVE, sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import { deployHooksOn, freezeOnly } from "../../fixtures/adapters/hooks.ts";
import {
  aGuardianPolicy,
  aRung,
  deployHooks,
  GUARDIAN_REASON,
  RUNG,
  UNUSED_RUNG,
} from "../../fixtures/deployHooks.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const ALL_RUNGS = [RUNG.borrowOff, RUNG.freeze, RUNG.pause];
/** Where the comptroller keeps `markets`. */
const MARKETS_SLOT = 9;
/** Code that uses up all gas, whatever it is asked. */
const BURNS_GAS = "0xfe";

for (const guarded of ["weth", "bnb"] as const)
  testPauseAdapter(connection, {
    name: `CompoundV2PauseAdapter on Venus's bytecode, for ${guarded.toUpperCase()}`,
    build: (on) => compoundV2PauseWorld(on, guarded),
    rungs: ALL_RUNGS,
    kind: "lending",
    pauseStopsLiquidations: true,
  });

async function guardedPool() {
  const world = await aPoolWithALoan(connection);
  const { pool, weth } = world;
  const adapter = await addPauseAdapter(connection, world);

  return {
    ...world,
    adapter,
    raise: (rung: bigint, asset = weth.asset) => adapter.raise(pool.address, asset, rung),
    rungOf: (asset = weth.asset) => adapter.rungOf(pool.address, asset),
  };
}

const load = () => networkHelpers.loadFixture(guardedPool);

describe("CompoundV2PauseAdapter", () => {
  it("freezes by stopping every market's loans and the asset's deposits, and nothing else", async () => {
    const world = await load();
    const { pool, weth, wbtc, lender, raise, rungOf } = world;

    await raise(RUNG.freeze);

    expect(await listPauses(world)).to.have.members([
      ...pool.markets.map(({ symbol }) => `borrow ${symbol}`),
      "mint WETH",
    ]);
    for (const market of pool.markets)
      await expect(market.borrow(lender, 1)).to.be.revertedWith("borrow is paused");
    await expect(weth.supply(lender, 1)).to.be.revertedWith("mint is paused");
    await wbtc.supply(lender, 1);
    expect(await rungOf(wbtc.asset)).to.equal(RUNG.borrowOff);
  });

  it("freezes both markets of a token, and reports no freeze while one of them takes deposits", async () => {
    const { pool, weth, govern, read, raise, rungOf } = await load();
    const terms = { symbol: "WETH", decimals: 18, usd: 2_000, factor: 0.5 };
    const second = await pool.listMarket({ ...terms, token: weth.token!, feed: weth.feed });

    await raise(RUNG.freeze);

    for (const { address } of [weth, second]) {
      expect(await read("mintGuardianPaused", address)).to.equal(true);
      await govern("_setMintPaused", address, false);
      expect(await rungOf()).to.equal(RUNG.borrowOff);
      await govern("_setMintPaused", address, true);
    }
  });

  it("reports no rung while a market that was listed later lends, and closes it at the next raise", async () => {
    const { pool, read, raise, rungOf } = await load();
    await raise(RUNG.freeze);

    const later = await pool.listMarket({ symbol: "DAI", decimals: 18, usd: 1, factor: 0.5 });
    expect(await rungOf()).to.equal(RUNG.none);

    await raise(RUNG.freeze);
    expect(await read("borrowGuardianPaused", later.address)).to.equal(true);
    expect(await rungOf()).to.equal(RUNG.freeze);
  });

  it("passes over a market that was unlisted, which the comptroller refuses to pause", async () => {
    const { pool, wbtc, lender, govern, raise, rungOf } = await load();
    const record = AbiCoder.defaultAbiCoder().encode(["address", "uint256"], [wbtc.address, MARKETS_SLOT]);
    await networkHelpers.setStorageAt(pool.address, keccak256(record), 0);
    await expect(govern("_setBorrowPaused", wbtc.address, true)).to.be.revert(ethers);

    await raise(RUNG.freeze, wbtc.asset);

    expect(await rungOf(wbtc.asset)).to.equal(RUNG.freeze);
    await expect(wbtc.borrow(lender, 1)).to.be.revertedWith("market not listed");
  });

  it("freezes a broken market with the asset, and does not take it for the native one", async () => {
    const world = await load();
    await networkHelpers.setCode(world.wbtc.address, BURNS_GAS);

    await world.raise(RUNG.freeze);

    const paused = await listPauses(world);
    expect(paused.filter((name) => name.startsWith("mint"))).to.deep.equal(["mint WETH", "mint WBTC"]);
    expect(await world.rungOf()).to.equal(RUNG.freeze);
  });

  it("gives the same rung with any gas, or reverts", async () => {
    const { pool, adapter, raise } = await load();
    await raise(RUNG.freeze, NATIVE);
    const answers = new Set<bigint | null>();

    for (let gasLimit = 30_000; gasLimit < 300_000; gasLimit += 3_000)
      answers.add(await adapter.rungOf(pool.address, NATIVE, { gasLimit }).catch(() => null));

    expect([...answers]).to.deep.equal([null, RUNG.freeze]);
  });

  it("reverts with PauseRefused and names the switch that the comptroller refuses with a code", async () => {
    const { weth, usdc } = await load();

    for (const [setter, market] of [
      ["_setBorrowPaused", usdc.address],
      ["_setMintPaused", weth.address],
      ["_setTransferPaused", null],
      ["_setSeizePaused", null],
    ] as const) {
      const { pool, adapter, govern, read, raise } = await load();
      const call = pool.comptroller.interface.encodeFunctionData(setter, market ? [market, true] : [true]);
      const real = await read<string>("comptrollerImplementation");
      const stubborn = await ethers.deployContract("StubbornComptroller", [real, call]);
      await govern("_setPendingImplementation", stubborn);
      await stubborn._become(pool.address);

      await expect(raise(RUNG.pause))
        .to.be.revertedWithCustomError(adapter, "PauseRefused")
        .withArgs(call.slice(0, 10), market ?? ZeroAddress, zeroPadValue("0x01", 32));
    }
  });

  it("reverts with PauseRefused once it has lost its role", async () => {
    const { adapter, multisig, govern, raise } = await load();
    await govern("_setPauseGuardian", multisig);

    await expect(raise(RUNG.borrowOff)).to.be.revertedWithCustomError(adapter, "PauseRefused");
  });

  it("leaves the former pause guardian its powers, and gives it and others no more", async () => {
    const world = await load();
    const { pool, adapter, usdc, multisig, guardian, stranger } = world;
    const pause = (by: typeof multisig, isPaused: boolean) =>
      sendChecked(asComptroller(pool, adapter), by, "_setBorrowPaused", usdc.address, isPaused);

    for (const other of [stranger, guardian])
      await expect(pause(other, true))
        .to.be.revertedWithCustomError(adapter, "OnlyFormerGuardian")
        .withArgs(other.address, multisig.address);
    await pause(multisig, true);

    expect(await listPauses(world)).to.deep.equal(["borrow USDC"]);
    await expect(pause(multisig, false)).to.be.revertedWith("only admin can unpause");
  });

  it("leaves a market open whose loans a pause of borrowing would make liquidatable, and closes all others", async () => {
    const world = await load();
    const { pool, weth, usdc, borrower, lender, govern, raise } = world;
    const liquidate = () => usdc.liquidate(lender, borrower.address, 10_000, weth.address);
    await pool.upgradeTo("deprecating");
    await govern("_setCollateralFactor", usdc.address, 0);
    await sendChecked(usdc.shares, pool.admin, "_setReserveFactor", parseEther("1"));

    await raise(RUNG.freeze);
    expect(await listPauses(world)).to.have.members([
      "borrow WETH",
      "borrow WBTC",
      "borrow BNB",
      "mint WETH",
    ]);
    expect(await liquidate().catch(String)).to.contain("error code");

    await govern("_setBorrowPaused", usdc.address, true);
    await liquidate();
  });

  it("G4 lets a high score restore a freeze that a shared switch has undone, but not one that the DAO has lifted", async () => {
    const world = await aPoolWithALoan(connection);
    const { pool, wbtc, multisig, govern } = world;
    const subject = { target: pool.address, asset: wbtc.asset, admin: pool.admin.address };
    const { guardian, id, rounds } = await deployHooksOn(connection, subject);
    const adapter = await ethers.deployContract("CompoundV2PauseAdapter", [pool.address, guardian, multisig]);
    await govern("_setPauseGuardian", adapter);
    await guardian.setPolicy(id, { ...freezeOnly(subject, await adapter.getAddress()), budget: 3 });
    const reopenBorrowing = async (): Promise<void> => {
      for (const { address } of pool.markets) await govern("_setBorrowPaused", address, false);
    };

    await rounds(70_00, 3);
    const frozen = await listPauses(world);
    await reopenBorrowing();
    expect((await guardian.preview(id)).next).to.equal(RUNG.freeze);
    await guardian.trigger([id]);
    expect(await listPauses(world))
      .to.deep.equal(frozen)
      .and.include("borrow USDC");

    await reopenBorrowing();
    await govern("_setMintPaused", wbtc.address, false);
    await rounds(70_00, 3);
    expect(await listPauses(world)).to.deep.equal([]);

    const skips = await guardian.queryFilter(guardian.filters.MarketSkipped());
    expect(skips.at(-1)?.args.reason, "the round itself was new").to.equal(GUARDIAN_REASON.noBreach);
  });

  it("takes a freeze for undone until the asset is retired", async () => {
    const { adapter, pool, wbtc, usdc, govern, raise } = await load();
    const isUndone = (): Promise<boolean> => adapter.isFreezeUndone(pool.address, wbtc.asset);
    await raise(RUNG.freeze, wbtc.asset);
    expect(await isUndone()).to.equal(false);

    await govern("_setBorrowPaused", usdc.address, false);
    expect(await isUndone()).to.equal(true);

    await govern("_setCollateralFactor", wbtc.address, 0);
    expect(await isUndone()).to.equal(false);

    await govern("_setBorrowPaused", wbtc.address, false);
    expect(await isUndone()).to.equal(true);
  });

  it("G3 lets the guardian pause 50 markets with half of its gas for a raise to spare", async () => {
    const world = await aPoolWithALoan(connection, FIFTY_MARKETS);
    const { pool, multisig, govern } = world;
    const { asset } = pool.markets.at(-1)!;
    const { guardian, oracle } = await deployHooks(connection);
    const adapter = await ethers.deployContract("CompoundV2PauseAdapter", [pool.address, guardian, multisig]);
    await govern("_setPauseGuardian", adapter);

    const subject = zeroPadValue(asset, 32);
    const event = { kind: 0, target: pool.address, subject, threshold: 5_00, horizon: 86_400 };
    const id = await oracle.list.staticCall({ ...event, referenceFeed: asset });
    await oracle.list({ ...event, referenceFeed: asset });
    const rehearsal = await guardian.setPolicy(id, {
      ...aGuardianPolicy(await adapter.getAddress(), asset),
      target: pool.address,
      rungs: [aRung(40_00, 20_00, 1), UNUSED_RUNG, aRung(50_00, 25_00, 1), aRung(60_00, 30_00, 1)],
    });
    await oracle.set(id, aScore({ score: 70_00 }), STATUS.fresh);
    const raise = await guardian.trigger([id]);

    expect(await listPauses(world)).to.have.lengthOf(50 + 3);
    // Counting lines costs gas.
    if (isCoverage) return;

    expect((await raise.wait())!.gasUsed).to.be.below((await guardian.RAISE_GAS()) / 2n);
    expect((await rehearsal.wait())!.gasUsed).to.be.below(7_000_000n);
    expect(await adapter.rungOf.estimateGas(pool.address, asset)).to.be.below(1_000_000n);
  });
});
