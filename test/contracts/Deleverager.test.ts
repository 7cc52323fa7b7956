import { expect } from "chai";
import { network } from "hardhat";
import { STATUS } from "../fixtures/aScore.ts";
import { LOOP_MODE, REASON, USDC, WETH, deployDeleverager } from "../fixtures/deployDeleverager.ts";
import { expectNearly } from "../fixtures/nearly.ts";
import { BLANK } from "../fixtures/blankPolicies.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** The borrower has opted in, and ether has fallen from 200 to 130 USD: the health factor is 1.079. */
async function fallen() {
  const world = await deployDeleverager(connection);
  await world.protect();
  await world.setPrice("WETH", 130);
  return world;
}
const setUp = () => networkHelpers.loadFixture(fallen);

/** The price of ether at which the borrower's loan has this health factor. */
const priceFor = (health: number): number => (health * 10_000) / 83;

describe("Deleverager.deleverage", () => {
  it("D3, D4, D5: repays up to the target, for collateral worth that and the fee, and keeps nothing", async () => {
    const { aave, deleverager, borrower, keeper, token, aToken, deleverage, healthOf } = await setUp();
    const [usdc, held] = [await token("USDC"), await aToken("WETH")];
    await deleverage();
    // At 1.079 the fee is 0.4 + 2 * 0.071 / 0.15 %, and 10,000 * (1.21 - 1.079) / (1.21 - 1.0134 * 0.83) is repaid.
    const [event] = await deleverager.queryFilter(deleverager.filters.Deleveraged(borrower));
    const { repaid, taken, fee, healthBefore, healthAfter } = event!.args;
    expect([event!.args.keeper, fee]).to.deep.equal([keeper.address, 1_34n]);
    expectNearly(Number(repaid) / 1e6, 3_551.3, 0.1);
    expectNearly((Number(taken) / 1e18) * 130, (Number(repaid) / 1e6) * 1.0134, 1e-6);
    expectNearly(Number(healthBefore) / 1e18, 1.079, 1e-6);
    expect(Number(healthAfter) / 1e18).to.equal(await healthOf());
    expect(await healthOf()).to.be.within(1.21 - 1e-8, 1.21);
    expect(await usdc.balanceOf(keeper)).to.equal(1_000_000n * USDC - repaid);
    expect([await held.balanceOf(keeper), await held.balanceOf(borrower)]).to.deep.equal([
      taken,
      100n * WETH - taken,
    ]);
    const left = [
      usdc.balanceOf(deleverager),
      held.balanceOf(deleverager),
      usdc.allowance(deleverager, aave.pool),
    ];
    expect(await Promise.all(left)).to.deep.equal([0n, 0n, 0n]);
    const roles = [
      aave.acl.isRiskAdmin,
      aave.acl.isEmergencyAdmin,
      aave.acl.isPoolAdmin,
      aave.acl.isFlashBorrower,
    ];
    for (const holds of roles) expect(await holds(deleverager)).to.equal(false);
  });

  it("D2: acts between a health factor of 1 and the trigger, and nowhere else", async () => {
    const { deleverager, setPrice, quote, deleverage } = await setUp();
    for (const [health, reason] of [
      [1.1501, REASON.healthy],
      [1.1499, REASON.none],
      [1.0001, REASON.none],
      [0.9999, REASON.liquidatable],
    ] as const) {
      await setPrice("WETH", priceFor(health));
      expect((await quote()).reason, `at ${health}`).to.equal(reason);
    }
    await expect(deleverage())
      .to.be.revertedWithCustomError(deleverager, "NothingToRepay")
      .withArgs(REASON.liquidatable);
  });

  it("D3: the fee rises from a sixth of the largest one to all of it", async () => {
    const { setPrice, quote } = await setUp();
    const fees = [];
    for (const health of [1.14999, 1.1, 1.05, 1.00001]) {
      await setPrice("WETH", priceFor(health));
      fees.push((await quote()).fee);
    }
    expect(fees).to.deep.equal([40n, 1_06n, 1_73n, 2_39n]);
  });

  it("D3: the fee stays below the pool's bonus, also when the DAO lowers that", async () => {
    const { aave, tokens, protect, setPrice, quote } = await setUp();
    await protect({ maxFee: 10_00 });
    await setPrice("WETH", priceFor(1.000001));
    expect((await quote()).fee).to.equal(4_98);
    await aave.configurator.configureReserveAsCollateral(tokens.WETH, 80_00, 83_00, 101_00);
    expect((await quote()).fee).to.equal(98);
  });

  it("D4: a keeper who repays in slices earns less, and stops at the target too", async () => {
    const { deleverager, borrower, quote, deleverage, healthOf } = await setUp();
    const { fee: atOnce } = await quote();
    for (let slice = 0; slice < 4; slice++) await deleverage({ maxRepay: 400n * USDC });
    await deleverage();
    await expect(deleverage())
      .to.be.revertedWithCustomError(deleverager, "NothingToRepay")
      .withArgs(REASON.healthy);
    const fees = (await deleverager.queryFilter(deleverager.filters.Deleveraged(borrower))).map(
      ({ args }) => args.fee,
    );
    expect(fees).to.have.length(5);
    for (const [i, fee] of fees.slice(1).entries()) expect(fee).to.be.below(fees[i]).and.below(atOnce);
    expect(await healthOf()).to.be.within(1.21 - 1e-8, 1.21);
  });

  it("D4: dust is refused where it buys nothing, and where rounding would leave the loan no healthier", async () => {
    const { deleverager, borrower, tokens, supply, borrow, protect, setPrice, quote, deleverage } =
      await setUp();
    await setPrice("WETH", 200);
    await supply(borrower, "WBTC", 0.01);
    await borrow(borrower, "DAI", 10);
    await protect({ collaterals: [tokens.WETH, tokens.WBTC], debts: [tokens.USDC, tokens.DAI] });
    await setPrice("WETH", 130);
    expect((await quote({ collateral: tokens.WBTC, maxRepay: 1n })).reason).to.equal(REASON.dust);
    await expect(deleverage({ debt: tokens.DAI, maxRepay: 1_000n })).to.be.revertedWithCustomError(
      deleverager,
      "NotHealthier",
    );
  });

  it("reverts with TooLittleTaken when the borrower has lowered the fee ahead of the keeper", async () => {
    const { deleverager, protect, quote, deleverage } = await setUp();
    const { taken } = await quote({ maxRepay: 1_000n * USDC });
    await protect({ maxFee: 1 });
    await expect(deleverage({ maxRepay: 1_000n * USDC, minTaken: taken }))
      .to.be.revertedWithCustomError(deleverager, "TooLittleTaken")
      .withArgs((1_000n * WETH) / 130n, taken);
  });

  it("serves a keeper who asks for exactly what the quote says", async () => {
    const { deleverager, quote, deleverage } = await setUp();
    const maxRepay = 1_000n * USDC;
    const { taken } = await quote({ maxRepay });

    await expect(deleverage({ maxRepay, minTaken: taken + 1n }))
      .to.be.revertedWithCustomError(deleverager, "TooLittleTaken")
      .withArgs(taken, taken + 1n);
    await expect(deleverage({ maxRepay, minTaken: taken })).to.emit(deleverager, "Deleveraged");
  });

  it("D5: tokens that somebody sends to the contract pay for no keeper", async () => {
    const { deleverager, stranger, request, token } = await setUp();
    const usdc = await token("USDC");
    await usdc.mint(deleverager, 10_000n * USDC);
    await expect(deleverager.connect(stranger).deleverage(request)).to.be.revertedWithCustomError(
      usdc,
      "ERC20InsufficientAllowance",
    );
  });

  it("begins when interest alone has brought the loan below its trigger", async () => {
    const { aave, stranger, time, supply, borrow, setPrice, quote } = await setUp();
    await supply(stranger, "WBTC", 1_000);
    await borrow(stranger, "USDC", 900_000);
    await setPrice("WETH", priceFor(1.16));
    expect((await quote()).reason).to.equal(REASON.healthy);
    await time.increase(90 * 86_400);
    const { reason, health } = await quote();
    expect([reason, health < 115n * 10n ** 16n]).to.deep.equal([REASON.none, true]);
    expect((await aave.pool.getUserAccountData(stranger)).totalDebtBase).to.be.above(900_000n * 10n ** 8n);
  });

  it("takes all of a small collateral and repays all of a small debt, then goes on with the others", async () => {
    const { borrower, tokens, aToken, supply, borrow, protect, setPrice, quote, deleverage, healthOf } =
      await setUp();
    await setPrice("WETH", 200);
    await supply(borrower, "LINK", 25);
    await borrow(borrower, "DAI", 100);
    await protect({ collaterals: [tokens.WETH, tokens.LINK], debts: [tokens.USDC, tokens.DAI] });
    await setPrice("WETH", 130);
    await deleverage({ collateral: tokens.LINK });
    expect(await (await aToken("LINK")).balanceOf(borrower)).to.be.below(10n ** 12n);
    await deleverage({ debt: tokens.DAI });
    expect((await quote({ debt: tokens.DAI })).repaid).to.be.below(10n ** 12n);
    await deleverage();
    expect(await healthOf()).to.be.within(1.21 - 1e-8, 1.21);
  });

  it("D3, D4: unwinds a loop by its eMode's threshold and bonus, to a target close to its trigger", async () => {
    const { aave, stranger, tokens, supply, borrow, protect, setPrice, quote, deleverage, healthOf } =
      await setUp();
    await setPrice("wstETH", 130);
    await aave.pool.connect(stranger).setUserEMode(LOOP_MODE);
    await supply(stranger, "wstETH", 103);
    await borrow(stranger, "WETH", 95);
    const terms = {
      collaterals: [tokens.wstETH],
      debts: [tokens.WETH],
      lowTrigger: 102_00,
      highTrigger: 102_00,
    };
    await protect(terms, stranger);
    const loop = { borrower: stranger, collateral: tokens.wstETH, debt: tokens.WETH };
    for (const asset of ["WETH", "wstETH"] as const) await setPrice(asset, 65);
    expect((await quote(loop)).reason).to.equal(REASON.healthy);
    await setPrice("wstETH", 65 * 0.98);
    expect((await quote(loop)).fee).to.equal(60);
    await deleverage(loop);
    expectNearly(await healthOf(stranger), 1.028, 1e-8);
  });
});

describe("Deleverager.triggerOf", () => {
  it("D2: follows the score between the borrower's bounds, and not its spread", async () => {
    const { setScore, quote } = await setUp();
    const triggers = [];
    for (const score of [0, 20_00, 30_00, 50_00, 60_00, 100_00]) {
      await setScore(score);
      const { trigger, target } = await quote();
      triggers.push([Number(trigger), Number(target)]);
    }
    const [low, high] = [
      [115_00, 121_00],
      [130_00, 142_00],
    ];
    expect(triggers).to.deep.equal([low, low, [118_75, 126_25], [126_25, 136_75], high, high]);
  });

  it("D2: is the lower bound while the score is unknown or stale, and follows a degraded one", async () => {
    const { setScore, quote } = await setUp();
    for (const [status, trigger] of [
      [STATUS.unknown, 115_00],
      [STATUS.stale, 115_00],
      [STATUS.degraded, 130_00],
    ] as const) {
      await setScore(100_00, status);
      expect((await quote()).trigger).to.equal(trigger);
    }
  });

  it("D2: is the lower bound for an asset without a score", async () => {
    const { deleverager, tokens, setScore, quote } = await setUp();
    await setScore(100_00);
    expect(await deleverager.triggerOf(tokens.LINK, 115_00, 130_00)).to.equal(115_00);
    await deleverager.setPolicy(tokens.WETH, BLANK.deleverager);
    expect((await quote()).trigger).to.equal(115_00);
  });

  for (const [fault, code] of [
    ["reverts", "0x5f5ffd"],
    ["burns its gas", "0xfe"],
    ["answers nothing", "0x00"],
  ] as const) {
    it(`D2, R10: a loan is still protected while the oracle ${fault}`, async () => {
      const { oracle, setScore, deleverage, healthOf } = await setUp();
      await setScore(100_00);
      await networkHelpers.setCode(await oracle.getAddress(), code);
      await deleverage();
      expectNearly(await healthOf(), 1.21, 1e-8);
    });
  }

  it("D2, D4: a lying quorum costs a borrower at the lower trigger 0.65 % of the debt, once", async () => {
    const { deleverager, setPrice, setScore, quote, deleverage } = await setUp();
    await setPrice("WETH", priceFor(1.1501));
    await setScore(100_00);
    const { repaid, fee } = await quote();
    expectNearly(Number(repaid) / 1e6 / 10_000, 0.47, 0.005);
    expectNearly((Number(repaid) / 1e6 / 10_000) * Number(fee), 65, 0.5);
    await deleverage();
    for (const score of [0, 100_00]) {
      await setScore(score);
      await expect(deleverage())
        .to.be.revertedWithCustomError(deleverager, "NothingToRepay")
        .withArgs(REASON.healthy);
    }
  });
});

describe("Deleverager, when a price may be wrong or borrowers cannot act", () => {
  it("D6: stops while more than dust of any asset of the loan is frozen, paused or disabled, and for no other asset", async () => {
    const { aave, deleverager, borrower, tokens, supply, borrow, setPrice, quote } = await setUp();
    await setPrice("WETH", 200);
    await supply(borrower, "LINK", 30);
    await borrow(borrower, "DAI", 120);
    await setPrice("WETH", 130);
    const stops = [
      (asset: string) => aave.configurator.setReserveFreeze(asset, true),
      (asset: string) => aave.configurator["setReservePause(address,bool)"](asset, true),
      (asset: string) => deleverager.disable(asset),
    ];
    for (const stop of stops)
      for (const symbol of ["WETH", "USDC", "LINK", "DAI", "WBTC"] as const) {
        const before = await networkHelpers.takeSnapshot();
        await stop(tokens[symbol]);
        expect((await quote()).reason, symbol).to.equal(
          symbol === "WBTC" ? REASON.none : REASON.assetStopped,
        );
        await before.restore();
      }
  });

  it("D6: waits for the grace period after a pause, except in its last hour", async () => {
    const { aave, tokens, time, quote } = await setUp();
    for (const asset of [tokens.WETH, tokens.USDC]) {
      await aave.configurator["setReservePause(address,bool,uint40)"](asset, false, 4_200);
      await time.increaseTo((await aave.pool.getLiquidationGracePeriod(asset)) - 3_601n);
      expect((await quote()).reason, "before its last hour").to.equal(REASON.gracePeriod);
      await time.increase(1);
      expect((await quote()).reason).to.equal(REASON.none);
    }
  });

  it("D6: waits while the sentinel says that the sequencer is or was down", async () => {
    const { aave, quote } = await setUp();
    const sentinel = await ethers.deployContract("ScriptedSentinel");
    await aave.provider.setPriceOracleSentinel(sentinel);
    expect((await quote()).reason).to.equal(REASON.none);
    await sentinel.setSequencer(false);
    expect((await quote()).reason).to.equal(REASON.gracePeriod);
  });

  it("says so when a collateral with an LTV of 0 holds the others back, and takes that one", async () => {
    const { aave, deleverager, borrower, tokens, supply, protect, quote, deleverage } = await setUp();
    await supply(borrower, "LINK", 25);
    await protect({ collaterals: [tokens.WETH, tokens.LINK] });
    await aave.configurator.setReserveLtvzero(tokens.LINK, true);
    expect((await quote()).reason).to.equal(REASON.ltvZero);
    await expect(deleverage({ collateral: tokens.LINK })).to.emit(deleverager, "Deleveraged");
    expect((await quote()).reason, "no dust of LINK is left behind").to.equal(REASON.none);
    await expect(deleverage()).to.emit(deleverager, "Deleveraged");
  });

  it("is held back by an LTV of 0 in the borrower's eMode, and not by that of an asset which is only owed", async () => {
    const { aave, borrower, tokens, supply, quote } = await setUp();
    await aave.configurator.setReserveLtvzero(tokens.USDC, true);
    expect((await quote()).reason).to.equal(REASON.none);
    await aave.configurator.setAssetBorrowableInEMode(tokens.USDC, LOOP_MODE, true);
    await supply(borrower, "wstETH", 0.1);
    await aave.configurator.setAssetCollateralInEMode(tokens.WETH, LOOP_MODE, true);
    await aave.pool.connect(borrower).setUserEMode(LOOP_MODE);
    expect((await quote()).reason).not.to.equal(REASON.ltvZero);
    await aave.configurator.setAssetLtvzeroInEMode(tokens.wstETH, LOOP_MODE, true);
    expect((await quote()).reason).to.equal(REASON.ltvZero);
  });

  it("goes on while new borrowing is switched off", async () => {
    const { aave, deleverager, tokens, deleverage } = await setUp();
    for (const asset of [tokens.WETH, tokens.USDC]) await aave.configurator.setReserveBorrowing(asset, false);
    await expect(deleverage()).to.emit(deleverager, "Deleveraged");
  });
});

describe("Deleverager.flashDeleverage", () => {
  async function withFlashKeeper() {
    const world = await fallen();
    await world.aave.configurator.updateFlashloanPremium(5);
    const flash = await ethers.deployContract("FlashKeeper", [world.deleverager, world.aave.pool]);
    return { ...world, flash, request: { ...world.request, maxRepay: 2_000n * USDC } };
  }

  it("D5: lets a keeper without capital earn the fee less the pool's premium, and keeps nothing", async () => {
    const { aave, deleverager, flash, request, token, healthOf } =
      await networkHelpers.loadFixture(withFlashKeeper);
    const usdc = await token("USDC");
    await expect(flash.keep(request, 2_020n * USDC, false)).to.emit(deleverager, "Deleveraged");
    expect(await usdc.balanceOf(flash)).to.equal(19n * USDC);
    expect([await usdc.balanceOf(deleverager), await usdc.allowance(deleverager, aave.pool)]).to.deep.equal([
      0n,
      0n,
    ]);
    expect(await healthOf()).to.be.above(1.13);
  });

  it("reverts as a whole when the keeper cannot pay, or calls again from within", async () => {
    const { deleverager, flash, request, token } = await networkHelpers.loadFixture(withFlashKeeper);
    const usdc = await token("USDC");
    await usdc.mint(deleverager, 100n * USDC);
    await expect(flash.keep(request, 2_000n * USDC, false))
      .to.be.revertedWithCustomError(usdc, "ERC20InsufficientBalance")
      .withArgs(flash, 2_000n * USDC, 2_001n * USDC);
    await expect(flash.keep(request, 2_020n * USDC, true)).to.be.revertedWithCustomError(
      deleverager,
      "ReentrancyGuardReentrantCall",
    );
  });

  it("D1: refuses a flash loan that a stranger takes in its name, and a call that is none", async () => {
    const { aave, deleverager, stranger, tokens } = await networkHelpers.loadFixture(withFlashKeeper);
    await expect(aave.pool.connect(stranger).flashLoanSimple(deleverager, tokens.USDC, USDC, "0x", 0))
      .to.be.revertedWithCustomError(deleverager, "ForeignFlashLoan")
      .withArgs(aave.pool, stranger);
    await expect(deleverager.connect(stranger).executeOperation(tokens.USDC, USDC, 0, deleverager, "0x"))
      .to.be.revertedWithCustomError(deleverager, "ForeignFlashLoan")
      .withArgs(stranger, deleverager);
  });
});
