import { expect } from "chai";
import { network } from "hardhat";
import { LTV_RULE } from "../fixtures/deployHooks.ts";
import { RAMP } from "../fixtures/aFullPolicy.ts";
import { deployStewardOnAave } from "../fixtures/deployStewardOnAave.ts";

const connection = await network.create();
const { networkHelpers, ethers } = connection;
const HOUR = 3_600;
const ETHER = 10n ** 18n;
const USDC = 1_000_000n;
const ONE = 10n ** 18n;
const BTC = 10n ** 8n;
type Policy = Awaited<ReturnType<typeof deployStewardOnAave>>["policy"];
type Band = Policy["bands"][number];
type Rule = Policy["rules"][number];

const fixture = async () => {
  const suite = await deployStewardOnAave(connection);
  await suite.steward.setPolicy(suite.id, suite.policy);
  await suite.supply("USDC", suite.lender, 10_000_000n * USDC);
  /** `count` rounds at a score, each with a tightening, an hour apart. */
  const rounds = async (scoreBps: number, count: number) => {
    for (let i = 0; i < count; ++i) {
      await suite.score({ score: scoreBps });
      await suite.steward.tighten([suite.id]);
      await suite.time.increase(HOUR);
    }
  };
  return { ...suite, rounds };
};

/** A ramp whose notice is over, and a borrower whom the next step makes liquidatable. */
const onTheEdge = async () => {
  const suite = await fixture();
  const { aave, borrower, rounds, time, supply } = suite;
  await supply("WETH", borrower, ETHER);
  // 160 of 200 USD: at 83 % that is a health factor of 1.0375, and a fall to 192.9 USD leaves it at 1.0007.
  await aave.pool.connect(borrower).borrow(aave.tokens.USDC!, 160n * USDC, 2, 0, borrower);
  await rounds(30_00, 2);
  await time.increase(RAMP.notice);
  const feed = await ethers.getContractAt("ReplayFeed", aave.feeds.WETH!);
  await feed.push([192_90000000n], [await time.latest()]);
  await suite.score({ score: 30_00 });
  const bundle = await ethers.deployContract("AtomicBundle");
  await bundle.fund(aave.tokens.USDC!, 1_000n * USDC, suite.pool);
  const step = {
    target: await suite.steward.getAddress(),
    data: suite.steward.interface.encodeFunctionData("lowerThreshold", [[suite.id]]),
  };
  const liquidation = {
    target: suite.pool,
    data: aave.pool.interface.encodeFunctionData("liquidationCall", [
      suite.weth,
      aave.tokens.USDC!,
      borrower.address,
      ethers.MaxUint256,
      false,
    ]),
  };
  const errors = new ethers.Contract(suite.pool, [
    "error LiquidationGraceSentinelCheckFailed()",
    "error HealthFactorNotBelowThreshold()",
  ]);
  return { ...suite, bundle, step, liquidation, errors };
};

describe("CollateralSteward on the real Aave", () => {
  it("H5 a cap below what is supplied stops new supply and takes nothing from anyone", async () => {
    const { aave, weth, pool, lender, rounds, supply } = await networkHelpers.loadFixture(fixture);
    await supply("WETH", lender, 9_000n * ETHER);
    await rounds(5_00, 2);
    const token = await ethers.getContractAt("DemoToken", weth);
    await token.mint(lender, ETHER);
    await token.connect(lender).approve(pool, ETHER);
    const errors = new ethers.Contract(pool, ["error SupplyCapExceeded()"]);
    await expect(aave.pool.connect(lender).supply(weth, ETHER, lender, 0)).to.be.revertedWithCustomError(
      errors,
      "SupplyCapExceeded",
    );
    await aave.pool.connect(lender).withdraw(weth, 9_000n * ETHER, lender);
    expect(await token.balanceOf(lender)).to.equal(9_001n * ETHER);
  });

  describe("H7 a threshold's step", () => {
    it("cannot be applied and liquidated in one transaction, by nobody", async () => {
      const { bundle, step, liquidation, errors, healthFactor, borrower } =
        await networkHelpers.loadFixture(onTheEdge);
      expect(await healthFactor(borrower)).to.be.greaterThan(ONE);
      await expect(bundle.run([liquidation])).to.be.revertedWithCustomError(
        errors,
        "HealthFactorNotBelowThreshold",
      );
      await expect(bundle.run([step, liquidation])).to.be.revertedWithCustomError(
        errors,
        "LiquidationGraceSentinelCheckFailed",
      );
    });

    it("leaves the grace period to repay, then the position is anyone's", async () => {
      const { bundle, step, liquidation, errors, healthFactor, borrower, time, aave } =
        await networkHelpers.loadFixture(onTheEdge);
      await bundle.run([step]);
      const at = await time.latest();
      expect(await healthFactor(borrower)).to.be.lessThan(ONE);
      await time.setNextBlockTimestamp(at + RAMP.liquidationGrace);
      await expect(bundle.run([liquidation])).to.be.revertedWithCustomError(
        errors,
        "LiquidationGraceSentinelCheckFailed",
      );
      await time.setNextBlockTimestamp(at + RAMP.liquidationGrace + 1);
      await expect(bundle.run([liquidation])).to.emit(aave.pool, "LiquidationCall");
    });
  });

  describe("eModes", () => {
    const CATEGORY = 1n << 7n;

    /** WETH is collateral for USDC at 90 % in category 7; the policy follows it from the first band on. */
    const inEMode = async () => {
      const suite = await fixture();
      const { aave, weth, borrower, steward, id, policy, supply } = suite;
      await aave.configurator.setEModeCategory(7, 90_00, 93_00, 103_00, "ether for dollars");
      await aave.configurator.setAssetCollateralInEMode(weth, 7, true);
      await aave.configurator.setAssetBorrowableInEMode(aave.tokens.USDC!, 7, true);
      await steward.setPolicy(id, { ...policy, eModes: { fromBand: 1, followed: CATEGORY, left: 0n } });
      await supply("WETH", borrower, ETHER);
      await aave.pool.connect(borrower).setUserEMode(7);
      await aave.pool.connect(borrower).borrow(aave.tokens.USDC!, 100n * USDC, 2, 0, borrower);
      return suite;
    };

    it("the trap is real: the reserve's LTV does not bind a borrower in an eMode, and closing it does", async () => {
      const { aave, borrower, rounds, steward, id, policy, healthFactor } =
        await networkHelpers.loadFixture(inEMode);
      await steward.setPolicy(id, { ...policy, eModes: { fromBand: 0, followed: 0n, left: CATEGORY } });
      await rounds(30_00, 4);
      await aave.pool.connect(borrower).borrow(aave.tokens.USDC!, 70n * USDC, 2, 0, borrower);
      const healthy = await healthFactor(borrower);
      await steward.setPolicy(id, { ...policy, eModes: { fromBand: 1, followed: CATEGORY, left: 0n } });
      await rounds(30_00, 1);
      const errors = new ethers.Contract(await aave.pool.getAddress(), ["error LtvValidationFailed()"]);
      await expect(
        aave.pool.connect(borrower).borrow(aave.tokens.USDC!, USDC, 2, 0, borrower),
      ).to.be.revertedWithCustomError(errors, "LtvValidationFailed");
      // Nobody is liquidated for it: the category's threshold stands.
      expect(await healthFactor(borrower)).to.be.closeTo(healthy, 10n ** 14n);
    });

    it("opens again once the LTV is back at its anchor, and not before", async () => {
      const { aave, weth, rounds, score, steward, id, time, adapter, pool } =
        await networkHelpers.loadFixture(inEMode);
      await rounds(5_00, 1);
      const open = async () => (await adapter.namedEModes(pool, weth, CATEGORY)).open;
      for (const expected of [0n, CATEGORY]) {
        await score({ score: 1_00 });
        await steward.queueLoosening([id]);
        await time.increase(6 * HOUR);
        await steward.executeLoosening([id]);
        expect(await open()).to.equal(expected);
      }
      expect(await aave.pool.getEModeCategoryLtvzeroBitmap(7)).to.equal(0n);
    });
  });

  it("H1 a last band of 1 bp ends plain loans against the asset, but not those through other collateral", async () => {
    const { aave, weth, stranger, steward, id, policy, score, supply, time, values, pool } =
      await networkHelpers.loadFixture(fixture);
    const [first, second, last] = policy.bands as [Band, Band, Band];
    const [, ...others] = last.targets;
    await steward.setPolicy(id, {
      ...policy,
      rules: [
        { ...LTV_RULE, drift: 79_99, tightenStep: 79_99, tightenBudget: 80_00 },
        ...(policy.rules.slice(1) as [Rule, Rule, Rule]),
      ],
      bands: [first, second, { ...last, targets: [1n, ...others] }],
    });
    // The new budget fills from where the old one stood.
    await time.increase(24 * HOUR);
    await score({ score: 30_00 });
    await steward.tighten([id]);
    expect((await values())[0]).to.equal(1n);

    await supply("WETH", stranger, ETHER);
    const borrow = (amount: bigint) =>
      aave.pool.connect(stranger).borrow(aave.tokens.USDC!, amount, 2, 0, stranger);
    const errors = new ethers.Contract(pool, ["error CollateralCannotCoverNewBorrow()"]);
    await expect(borrow(USDC)).to.be.revertedWithCustomError(errors, "CollateralCannotCoverNewBorrow");
    // 164 of 200 USD, more than the 80 % from before: withdrawing asks for the liquidation threshold alone.
    await supply("WBTC", stranger, BTC / 10n);
    await borrow(164n * USDC);
    await aave.pool.connect(stranger).withdraw(aave.tokens.WBTC!, ethers.MaxUint256, stranger);
    expect((await aave.dataProvider.getUserReserveData(weth, stranger)).usageAsCollateralEnabled).to.equal(
      true,
    );
  });

  it("H8 costs less than a market's bound, with 32 eModes and both caps, and a step less than the ramp's", async () => {
    const { aave, weth, steward, id, policy, rounds, score, time } =
      await networkHelpers.loadFixture(fixture);
    let followed = 0n;
    for (const category of [...Array.from({ length: 31 }, (_, i) => i + 1), 254]) {
      await aave.configurator.setEModeCategory(category, 90_00, 93_00, 103_00, "");
      await aave.configurator.setAssetCollateralInEMode(weth, category, true);
      followed |= 1n << BigInt(category);
    }
    await steward.setPolicy(id, { ...policy, dwell: 0, eModes: { fromBand: 1, followed, left: 0n } });
    await score({ score: 30_00 });
    const tightening = await (await steward.tighten([id])).wait();
    await rounds(30_00, 1);
    await time.increase(RAMP.notice);
    await score({ score: 30_00 });
    const step = await (await steward.lowerThreshold([id])).wait();
    expect(tightening!.gasUsed).to.be.lessThan(await steward.MARKET_GAS());
    expect(step!.gasUsed).to.be.lessThan(await steward.RAMP_GAS());
    process.stdout.write(
      `      tighten, LTV, both caps, 32 eModes, a ramp announced: ${tightening!.gasUsed}; ` +
        `a step with a grace period for six reserves: ${step!.gasUsed}\n`,
    );
  });
});
