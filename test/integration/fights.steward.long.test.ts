import { expect } from "chai";
import { network } from "hardhat";
import { PARAMETER, STEWARD_REASON as REASON } from "../fixtures/deployHooks.ts";
import { deployStewardOnAave } from "../fixtures/deployStewardOnAave.ts";

const connection = await network.create();
const { networkHelpers, ethers } = connection;
const HOUR = 3_600;
const ETHER = 10n ** 18n;
const USDC = 1_000_000n;

/** What an attacker achieved at most, for docs/security.md. */
const figure = (sentence: string): void => {
  process.stdout.write(`      figure: ${sentence}\n`);
};

const fixture = async () => {
  const suite = await deployStewardOnAave(connection);
  await suite.steward.setPolicy(suite.id, suite.policy);
  await suite.supply("USDC", suite.lender, 10_000_000n * USDC);
  /** Sends several transactions into one block, in this order. */
  const inOneBlock = async (...calls: readonly (() => Promise<{ wait(): Promise<unknown> }>)[]) => {
    const provider = ethers.provider;
    await provider.send("evm_setAutomine", [false]);
    try {
      const sent: { wait(): Promise<unknown> }[] = [];
      for (const call of calls) sent.push(await call());
      await provider.send("evm_mine", []);
      return await Promise.all(
        sent.map((transaction) => transaction.wait().catch((error: unknown) => error)),
      );
    } finally {
      await provider.send("evm_setAutomine", [true]);
    }
  };
  return { ...suite, inOneBlock };
};
const GAS = { gasLimit: 10_000_000 };

describe("Fights over the steward, on the real Aave", () => {
  it("H1 H6 the DAO's own transaction in the same block wins, whichever comes first", async () => {
    for (const order of ["steward first", "DAO first"] as const) {
      const { steward, stranger, aave, weth, id, score, values, inOneBlock } =
        await networkHelpers.loadFixture(fixture);
      await score({ score: 30_00 });
      const tighten = () => steward.connect(stranger).tighten([id], GAS);
      const govern = () => aave.configurator.configureReserveAsCollateral(weth, 78_00, 84_00, 104_00, GAS);
      await inOneBlock(...(order === "DAO first" ? [govern, tighten] : [tighten, govern]));
      // Read at execution: a step from what the DAO wrote, its threshold and bonus left; or the DAO's word last.
      const bonus = (await aave.dataProvider.getReserveConfigurationData(weth)).liquidationBonus;
      expect([(await values())[0], (await values())[1], bonus]).to.deep.equal([
        order === "DAO first" ? 73_00n : 78_00n,
        84_00n,
        104_00n,
      ]);
    }
    figure(
      "a DAO's write in the steward's block: 0 bps of it are lost; the steward takes one step of 5.00 points from it",
    );
  });

  it("H6 the DAO's freeze in the same block stands, and is not lifted by the steward behind it", async () => {
    const { steward, stranger, aave, weth, id, score, inOneBlock } =
      await networkHelpers.loadFixture(fixture);
    await score({ score: 30_00 });
    await inOneBlock(
      () => aave.configurator.setReserveFreeze(weth, true, GAS),
      () => steward.connect(stranger).tighten([id], GAS),
    );
    const data = await aave.dataProvider.getReserveConfigurationData(weth);
    expect([data.isFrozen, data.ltv, await aave.configurator.getPendingLtv(weth)]).to.deep.equal([
      true,
      0n,
      80_00n,
    ]);
  });

  it("H2 whoever borrows just before a tightening gains one step of LTV, and no room afterwards", async () => {
    const { steward, stranger, borrower, aave, id, score, supply, inOneBlock } =
      await networkHelpers.loadFixture(fixture);
    await supply("WETH", borrower, ETHER);
    await score({ score: 30_00 });
    await inOneBlock(
      () => aave.pool.connect(borrower).borrow(aave.tokens.USDC!, 159n * USDC, 2, 0, borrower, GAS),
      () => steward.connect(stranger).tighten([id], GAS),
    );
    const data = await aave.pool.getUserAccountData(borrower);
    expect(data.availableBorrowsBase).to.equal(0n);
    const allowed = (data.totalCollateralBase * data.ltv) / 100_00n;
    const gained = data.totalDebtBase - allowed;
    expect(gained * 100_00n).to.be.at.most(data.totalCollateralBase * 5_00n);
    expect(data.healthFactor).to.be.greaterThan(10n ** 18n);
    figure(
      `front-running a tightening: ${(gained * 100_00n) / data.totalCollateralBase} bps of the collateral's value more debt ` +
        "than after it, at most one step (500 bps), and never liquidatable for it",
    );
  });

  it("H5 a sandwiched cap change: what is supplied before it stays, what comes after it is refused", async () => {
    const { steward, stranger, lender, aave, weth, pool, id, score, values, inOneBlock, time } =
      await networkHelpers.loadFixture(fixture);
    const token = await ethers.getContractAt("DemoToken", weth);
    await token.mint(lender, 20_000n * ETHER);
    await token.connect(lender).approve(pool, ethers.MaxUint256);
    await score({ score: 30_00 });
    await steward.tighten([id]);
    await time.increase(HOUR);
    await score({ score: 30_00 });
    const supply = (amount: bigint) => () => aave.pool.connect(lender).supply(weth, amount, lender, 0, GAS);
    const results = await inOneBlock(
      supply(9_999n * ETHER),
      () => steward.connect(stranger).tighten([id], GAS),
      supply(ETHER / 2n),
    );
    expect(results[2]).to.be.instanceOf(Error);
    expect((await values())[2]).to.equal(8_000n * ETHER);
    expect(await token.balanceOf(lender)).to.equal(10_001n * ETHER);
    figure(
      "a sandwiched cap change: fills the old cap (10,000 of 10,000) and no more; 0 through the new one of 8,000",
    );
  });

  it("H1 a score that swings over a band's edge for 1,000 rounds writes no more than the waits allow", async () => {
    const { steward, stranger, id, score, values, adapter, pool, weth, aave } =
      await networkHelpers.loadFixture(fixture);
    const rounds = 1_000;
    let writes = 0;
    let lowest = 80_00n;
    const caller = steward.connect(stranger);
    for (let round = 0; round < rounds; ++round) {
      // A hair above the first band's entry, then a hair below its exit: hysteresis is no help here.
      await score({ score: round % 2 === 0 ? 4_00 : 2_49 });
      for (const call of [caller.tighten, caller.queueLoosening, caller.executeLoosening]) {
        const receipt = await (await call([id], GAS)).wait();
        writes += receipt!.logs.filter((log) =>
          ["Tightened", "Loosened"].includes(steward.interface.parseLog(log)?.name ?? ""),
        ).length;
      }
      const [ltv] = await values();
      if (ltv! < lowest) lowest = ltv!;
      await networkHelpers.time.increase(HOUR);
    }
    // What loosens waits six hours after any change; what tightens takes at most what was given back, and the start.
    const most = 1 + 2 * Math.ceil(rounds / 6);
    expect(writes).to.be.at.most(most);
    expect(lowest).to.be.at.least(75_00n);
    expect((await adapter.collateralState(pool, weth)).parameters.supplyCap).to.equal(10_000n * ETHER);
    expect((await aave.pool.getLiquidationGracePeriod(weth)) === 0n).to.equal(true);
    figure(
      `a score that swings over a band's edge for ${rounds} rounds: ${writes} writes, lowest LTV ${lowest}, caps unmoved`,
    );
  });

  it("H2 G6 a quorum that says nothing is wrong for 100 rounds loosens to the anchors and no further", async () => {
    const { steward, stranger, brake, id, score, values, aave, weth, policy } =
      await networkHelpers.loadFixture(fixture);
    /** An LTV of 65 % that is the steward's to raise: it was the anchor before the present policy. */
    const leaveBelowAnchor = async () => {
      await aave.configurator.configureReserveAsCollateral(weth, 65_00, 83_00, 105_00);
      const rules = policy.rules.with(0, { ...policy.rules[0], anchor: 65_00n }) as typeof policy.rules;
      await steward.setPolicy(id, { ...policy, rules, bands: policy.bands.slice(2) });
      await steward.tighten([id]);
      await steward.setPolicy(id, policy);
    };
    await leaveBelowAnchor();
    const path: bigint[] = [];
    const caller = steward.connect(stranger);
    for (let round = 0; round < 100; ++round) {
      await score({ score: 0 });
      await caller.queueLoosening([id, id]);
      await caller.executeLoosening([id, id]);
      path.push((await values())[0]!);
      await networkHelpers.time.increase(HOUR);
    }
    for (const [round, ltv] of path.entries()) {
      expect(ltv).to.be.at.most(65_00n + 2_50n * BigInt(Math.floor(round / 6)));
      expect(ltv).to.be.at.most(80_00n);
    }
    expect(await values()).to.deep.equal([80_00n, 83_00n, 10_000n * ETHER, 5_000n * ETHER]);
    figure(
      `a malicious quorum for 100 rounds: 2.50 points every six hours, ${path[24]! - 65_00n} bps in a day, ` +
        `${path.at(-1)! - 65_00n} bps in all and 0 above the anchor`,
    );

    // The same with somebody who looks: not a bps.
    await leaveBelowAnchor();
    for (let round = 0; round < 100; ++round) {
      await score({ score: 0 });
      await caller.queueLoosening([id]);
      await caller.executeLoosening([id]);
      const { executableAt } = (await steward.stateOf(id)).parameters[PARAMETER.ltv];
      if (executableAt !== 0n) await steward.connect(brake).cancelLoosening(id);
      await networkHelpers.time.increase(HOUR);
    }
    expect((await values())[0]).to.equal(65_00n);
    await expect(caller.executeLoosening([id]))
      .to.emit(steward, "MarketSkipped")
      .withArgs(id, REASON.notQueued, "0x");
    figure("the same against a canceller: 0 bps");
  });
});
