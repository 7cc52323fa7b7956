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
