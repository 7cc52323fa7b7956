import { expect } from "chai";
import { MaxUint256, dataSlice, id } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { anEstimatingChain } from "../fixtures/anEstimatingChain.ts";
import { REASON, USDC, WETH, deployDeleverager } from "../fixtures/deployDeleverager.ts";
import { BLANK } from "../fixtures/blankPolicies.ts";

const { ethers, networkHelpers } = await anEstimatingChain();

const LINK = 10n ** 18n;
const NO_SCORE = BLANK.deleverager;
const IMPLEMENTATION_SLOT = "0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc";

/** The loan owes 10,000 USDC at a health of 1.079, so a hundred dollars are dust: 25 LINK. */
async function deployFallen(connection: NetworkConnection) {
  const suite = await deployDeleverager(connection);
  const { aave, stranger, borrower, token } = suite;
  await suite.protect();
  await suite.setPrice("WETH", 130);

  /** Anybody can supply in the borrower's name, and Aave makes it collateral. */
  const give = async (symbol: "LINK" | "WBTC" | "USDC", units: bigint): Promise<void> => {
    await (await token(symbol)).mint(stranger, units);
    await (await token(symbol)).connect(stranger).approve(aave.pool, MaxUint256);
    await aave.pool.connect(stranger).supply(suite.tokens[symbol], units, borrower, 0);
  };
  const readReason = async (collateral = suite.tokens.WETH) => (await suite.quote({ collateral })).reason;
  return { ...suite, give, readReason };
}
const setUp = () => networkHelpers.loadFixture(deployFallen);

describe("Deleverager, with dust in the loan", () => {
  it("D6: ignores a disabled asset up to a hundredth of the debt, and stops for one wei's worth more", async () => {
    const { deleverager, tokens, borrower, give, readReason } = await setUp();
    await deleverager.disable(tokens.LINK);

    await give("LINK", 25n * LINK);
    expect(await readReason()).to.equal(REASON.none);
    expect(await deleverager.isDust(borrower, [tokens.LINK, tokens.DAI], 115_00)).to.equal(true);

    await give("LINK", LINK / 100n);
    expect(await readReason()).to.equal(REASON.assetStopped);
    expect(await deleverager.isDust(borrower, [tokens.LINK], 115_00)).to.equal(false);
  });

  it("D6: adds up the stopped assets, owed ones too, and allows less under a trigger near 1", async () => {
    const { deleverager, aave, tokens, borrower, give, borrow, setPrice, readReason } = await setUp();
    await give("LINK", 15n * LINK);
    await setPrice("WETH", 200);
    await borrow(borrower, "DAI", 60);
    await setPrice("WETH", 130);
    expect(await deleverager.isDust(borrower, [tokens.LINK], 107_00)).to.equal(true);
    expect(await deleverager.isDust(borrower, [tokens.LINK], 105_00)).to.equal(false);

    await aave.configurator["setReservePause(address,bool)"](tokens.DAI, true);
    expect(await readReason()).to.equal(REASON.none);
    await deleverager.disable(tokens.LINK);
    expect(await readReason()).to.equal(REASON.assetStopped);
  });

  it("D6: ignores a holding that is worth nothing, even under a trigger that leaves no room for dust", async () => {
    const { deleverager, tokens, borrower, give } = await setUp();

    await give("LINK", 1n);
    expect(await deleverager.isDust(borrower, [tokens.LINK], 100_01)).to.equal(true);

    await give("LINK", LINK / 100n);
    expect(await deleverager.isDust(borrower, [tokens.LINK], 100_01)).to.equal(false);
  });

  for (const moment of ["before", "after"] as const)
    it(`D6: does not take a holding for dust because its feed has collapsed, with a policy set ${moment} the freeze`, async () => {
      const { deleverager, aave, tokens, give, setPrice, protect, readReason } = await setUp();
      const setPolicy = () => deleverager.setPolicy(tokens.WBTC, NO_SCORE);
      await give("WBTC", 50_000_000n);
      await setPrice("WBTC", 0.01);
      await protect({ collaterals: [tokens.WETH, tokens.WBTC] });

      if (moment === "before") await setPolicy();
      await aave.configurator.setReserveFreeze(tokens.WBTC, true);
      if (moment === "after") await setPolicy();

      expect(await readReason(tokens.WBTC)).to.equal(REASON.assetStopped);
    });

  it("D6: lets a policy lower a record to the pool's price, by half at most, and not while the asset is stopped", async () => {
    const { deleverager, aave, tokens, setPrice } = await setUp();
    const setPolicyAt = async (usd: number): Promise<bigint> => {
      await setPrice("LINK", usd);
      await deleverager.setPolicy(tokens.LINK, NO_SCORE);
      return deleverager.highestPriceOf(tokens.LINK);
    };
    expect([await setPolicyAt(3), await setPolicyAt(0.01)]).to.deep.equal([3_0000_0000n, 1_5000_0000n]);

    await deleverager.disable(tokens.LINK);
    expect(await setPolicyAt(1)).to.equal(1_5000_0000n);
    await aave.configurator.setReserveFreeze(tokens.LINK, true);
    expect(await setPolicyAt(1)).to.equal(1_5000_0000n);
  });

  it("D6: records no price of an asset that is frozen when the deleverager is created", async () => {
    const { aave, oracle, dao, brake, tokens } = await setUp();
    await aave.configurator.setReserveFreeze(tokens.LINK, true);

    const late = await ethers.deployContract("Deleverager", [aave.providerAddress, oracle, dao, brake]);

    expect(await late.highestPriceOf(tokens.LINK)).to.equal(0n);
    expect(await late.highestPriceOf(tokens.WETH)).to.equal(130_0000_0000n);
  });

  for (const [usd, amount] of [
    [2.5, 10n * LINK],
    [0.0001, LINK / 10n],
  ] as const)
    it(`D6: sells frozen dust at its recorded price of USD 4 while its feed says ${usd}`, async () => {
      const { aave, tokens, give, setPrice, protect, quote, deleverage, readReason } = await setUp();
      await give("LINK", amount);
      await protect({ collaterals: [tokens.WETH, tokens.LINK] });
      await setPrice("LINK", usd);
      await aave.configurator.setReserveFreeze(tokens.LINK, true);

      const { repaid, taken, fee } = await quote({ collateral: tokens.LINK });
      await deleverage({ collateral: tokens.LINK });

      expect(taken).to.equal(amount);
      expect((repaid * (100_00n + fee)) / 100_00n).to.be.closeTo((4n * amount * USDC) / LINK, 2n);
      expect(await readReason()).to.equal(REASON.none);
    });

  for (const doubt of ["is eight days old", "is more than twice the pool's price"] as const)
    it(`D6: allows a hundredth as much stopped dust if the record ${doubt}`, async () => {
      const { deleverager, tokens, borrower, time, give, setPrice, readReason } = await setUp();
      const isDust = () => deleverager.isDust(borrower, [tokens.LINK], 115_00);
      await give("LINK", LINK / 4n);
      await (doubt === "is eight days old" ? time.increase(8 * 86_400) : setPrice("LINK", 1.9));
      const undisturbed = await networkHelpers.takeSnapshot();

      await give("LINK", LINK);
      expect(await isDust(), "while the asset is not stopped").to.equal(true);
      await deleverager.disable(tokens.LINK);
      expect([await isDust(), await readReason()]).to.deep.equal([false, REASON.assetStopped]);

      await undisturbed.restore();
      await deleverager.disable(tokens.LINK);
      expect([await isDust(), await readReason()]).to.deep.equal([true, REASON.none]);
    });

  it("D6: trusts an old record again once new terms have named the asset", async () => {
    const { deleverager, tokens, stranger, time, give, protect, readReason } = await setUp();
    await give("LINK", 20n * LINK);
    await time.increase(8 * 86_400);

    await protect({ collaterals: [tokens.LINK] }, stranger);
    await deleverager.disable(tokens.LINK);

    expect(await readReason()).to.equal(REASON.none);
  });

  it("D6: judges dust although the feeds of assets outside the loan are broken", async () => {
    const { deleverager, aave, tokens, borrower, give } = await setUp();
    await give("LINK", LINK);
    for (const symbol of ["DAI", "WBTC"] as const) await networkHelpers.setCode(aave.feeds[symbol]!, "0xfe");

    expect(await deleverager.isDust(borrower, [tokens.LINK], 115_00)).to.equal(true);
  });

  it("records a higher price when terms name the asset, but none while the asset is stopped", async () => {
    const { deleverager, tokens, setPrice, protect } = await setUp();
    const nameAt = async (usd: number): Promise<bigint> => {
      await setPrice("LINK", usd);
      await protect({ debts: [tokens.LINK] });
      return deleverager.highestPriceOf(tokens.LINK);
    };

    expect([await nameAt(3), await nameAt(5)]).to.deep.equal([4_0000_0000n, 5_0000_0000n]);
    await deleverager.disable(tokens.LINK);
    expect(await nameAt(6)).to.equal(5_0000_0000n);
  });

  it("D6: takes only a millionth of a token for dust where it has no price on record", async () => {
    const { aave, oracle, dao, brake, tokens, borrower, give } = await setUp();
    const feed = await ethers.provider.getCode(aave.feeds.LINK!);
    await networkHelpers.setCode(aave.feeds.LINK!, "0xfe");
    const late = await ethers.deployContract("Deleverager", [aave.providerAddress, oracle, dao, brake]);
    await networkHelpers.setCode(aave.feeds.LINK!, feed);

    await give("LINK", LINK / 1_000_000n);
    expect(await late.isDust(borrower, [tokens.LINK], 115_00)).to.equal(true);
    await give("LINK", 1n);
    expect(await late.isDust(borrower, [tokens.LINK], 115_00)).to.equal(false);
  });

  it("D6: gives stopped dust away only if it holds the other collateral back, and Aave lets it move", async () => {
    const { deleverager, aave, tokens, give, protect, readReason } = await setUp();
    await give("LINK", LINK);
    await protect({ collaterals: [tokens.WETH, tokens.LINK] });

    await deleverager.disable(tokens.LINK);
    expect(await readReason(tokens.LINK)).to.equal(REASON.assetStopped);
    await aave.configurator.setReserveFreeze(tokens.LINK, true);
    expect([await readReason(tokens.LINK), await readReason()]).to.deep.equal([REASON.none, REASON.ltvZero]);
    await aave.configurator["setReservePause(address,bool)"](tokens.LINK, true);
    expect(await readReason(tokens.LINK)).to.equal(REASON.assetStopped);
  });

  it("D4: lets a keeper take a collateral's last wei, for a repayment that Aave's rounding does not swallow", async () => {
    const { aave, tokens, time, give, protect, quote, deleverage, readReason } = await setUp();
    await give("LINK", 1n);
    await protect({ collaterals: [tokens.WETH, tokens.LINK] });
    await aave.configurator.setReserveLtvzero(tokens.LINK, true);
    await time.increase(86_400);

    const { repaid, taken } = await quote({ collateral: tokens.LINK });
    await deleverage({ collateral: tokens.LINK });

    expect([repaid, taken]).to.deep.equal([USDC / 10_000n, 1n]);
    expect(await readReason()).to.equal(REASON.none);
  });

  for (const isFlash of [false, true])
    it(`D7: as position manager switches dust with an LTV of 0 off and repays, ${isFlash ? "with" : "without"} a flash loan`, async () => {
      const { deleverager, aave, tokens, borrower, request, aToken, give, deleverage, readReason } =
        await setUp();
      const flash = await ethers.deployContract("FlashKeeper", [deleverager, aave.pool]);
      await give("LINK", LINK);
      await aave.configurator.setReserveFreeze(tokens.LINK, true);
      expect(await readReason()).to.equal(REASON.ltvZero);

      await aave.pool.connect(borrower).approvePositionManager(deleverager, true);
      await expect(isFlash ? flash.keep(request, 4_000n * USDC, false) : deleverage())
        .to.emit(deleverager, "DustSwitchedOff")
        .withArgs(borrower, tokens.LINK);

      expect(await (await aToken("LINK")).balanceOf(borrower)).to.equal(LINK);
      expect(await (await aToken("WETH")).balanceOf(borrower)).to.be.below(75n * WETH);
    });

  it("D7: switches off a gift of the borrowed asset, without counting the debt as part of it", async () => {
    const { deleverager, aave, tokens, borrower, give, deleverage } = await setUp();
    await aave.pool.connect(borrower).approvePositionManager(deleverager, true);
    await give("USDC", USDC);
    await aave.configurator.setReserveLtvzero(tokens.USDC, true);

    await expect(deleverage()).to.emit(deleverager, "DustSwitchedOff").withArgs(borrower, tokens.USDC);
  });

  it("D7: switches off nothing that is more than dust, is paused, or holds nothing back", async () => {
    const { deleverager, aave, tokens, borrower, give, deleverage, readReason } = await setUp();
    await aave.pool.connect(borrower).approvePositionManager(deleverager, true);
    await give("LINK", LINK);
    await expect(deleverage({ maxRepay: USDC })).not.to.emit(deleverager, "DustSwitchedOff");

    await give("WBTC", 2_000_000n);
    const before = await networkHelpers.takeSnapshot();
    await aave.configurator.setReserveLtvzero(tokens.WBTC, true);
    expect(await readReason()).to.equal(REASON.ltvZero);

    await before.restore();
    await aave.configurator.setReserveLtvzero(tokens.LINK, true);
    await aave.configurator["setReservePause(address,bool)"](tokens.LINK, true);
    expect(await readReason()).to.equal(REASON.ltvZero);
  });
});

describe("Deleverager, on a pool that has the getter of Aave v3.7", () => {
  /** npm has no v3.7, so a few bytes before the pool's code answer the getter. They pass on every other call. */
  async function answerIsolation(pool: string, isIsolated: boolean): Promise<void> {
    const logic = dataSlice(await ethers.provider.getStorage(pool, IMPLEMENTATION_SLOT), 12);
    const moved = dataSlice(id("the pool of v3.6"), 12);
    await networkHelpers.setCode(moved, await ethers.provider.getCode(logic));

    const selector = id("getIsEModeCategoryIsolated(uint8)").slice(2, 10);
    const jumpIfAsked = `5f3560e01c63${selector}14603b57`;
    const delegate = `365f5f375f5f365f73${moved.slice(2)}5af43d5f5f3e6037573d5ffd5b3d5ff3`;
    const answer = `5b600${Number(isIsolated)}5f5260205ff3`;
    await networkHelpers.setCode(logic, `0x${jumpIfAsked}${delegate}${answer}`);
  }

  it("takes collateral outside an isolated eMode first, as its LTV is 0", async () => {
    const { aave, tokens, borrower, give, protect, readReason } = await setUp();
    await aave.configurator.setEModeCategory(2, 80_00, 83_00, 105_00, "Ether for dollars");
    await aave.configurator.setAssetCollateralInEMode(tokens.WETH, 2, true);
    await aave.configurator.setAssetBorrowableInEMode(tokens.USDC, 2, true);
    await aave.pool.connect(borrower).setUserEMode(2);
    await give("LINK", LINK);
    await protect({ collaterals: [tokens.WETH, tokens.LINK] });
    const before = await networkHelpers.takeSnapshot();

    await answerIsolation(await aave.pool.getAddress(), false);
    expect(await readReason()).to.equal(REASON.none);

    await before.restore();
    await answerIsolation(await aave.pool.getAddress(), true);
    expect([await readReason(), await readReason(tokens.LINK)]).to.deep.equal([REASON.ltvZero, REASON.none]);
  });

  it("D6: does not wait for a sentinel, which liquidators ignore there", async () => {
    const { aave, readReason } = await setUp();
    const sentinel = await ethers.deployContract("ScriptedSentinel");
    await aave.provider.setPriceOracleSentinel(sentinel);
    await sentinel.setSequencer(false);
    expect(await readReason()).to.equal(REASON.gracePeriod);

    await answerIsolation(await aave.pool.getAddress(), false);

    expect(await readReason()).to.equal(REASON.none);
  });
});
