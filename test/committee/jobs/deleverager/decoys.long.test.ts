import { expect } from "chai";
import { parseEther } from "ethers";
import { network } from "hardhat";
import { readPoolView } from "../../page/aLoanView.ts";
import { aFeeCap } from "./aFeeCap.ts";
import { aKeeper, deploySelling } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";
import { aheadOfEachTransaction, openDecoy, openGreedyLoan } from "./strangers.ts";

const BLOCK_MS = 12_000;

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("A keeper among strangers' loans", function () {
  this.timeout(300_000);
  let kept: Selling;
  beforeEach(async () => {
    kept = await networkHelpers.loadFixture(deploySelling);
    await kept.protect();
    await aKeeper(kept).look();
    await kept.moveEther(130);
  });

  const isRepaid = async (): Promise<boolean> => (await kept.healthOf()) > 1.1;

  /** The looks until the honest loan is repaid. */
  async function countLooks(
    { look }: ReturnType<typeof aKeeper>,
    prepare?: () => Promise<unknown>,
  ): Promise<number> {
    for (let looks = 1; looks <= 10; looks++) {
      await prepare?.();
      await look(BLOCK_MS);
      if (await isRepaid()) return looks;
    }
    return Infinity;
  }

  async function openGreedyLoans(count: number, weth: number, debt?: "DAI") {
    const loans = [];
    for (let index = 0; index < count; index++) loans.push(await openGreedyLoan(kept, index, weth, debt));
    return loans;
  }

  it("K8: repays a loan as soon as it pays, beside decoys that promise more and name 36 pairs each", async () => {
    for (let index = 0; index < 5; index++) await openDecoy(kept, index);
    await kept.ether.moveTo(125);
    const node = aKeeper(kept);
    await node.look();
    expect(await isRepaid()).to.equal(false);

    await kept.ether.moveTo(130);
    expect(await countLooks(node)).to.equal(1);
  });

  it("K8: reaches a loan's smaller collaterals where its largest ones cannot be sold", async () => {
    const { borrower, tokens } = kept;
    await kept.supply(borrower, "LINK", 4_000);
    await kept.supply(borrower, "WBTC", 1.8);
    await kept.borrow(borrower, "USDC", 20_500);
    await kept.protect({ collaterals: [tokens.WETH, tokens.LINK, tokens.WBTC] });
    const { look, keeper } = aKeeper(kept);

    for (let looks = 0; looks < 2; looks++) await look(60_000);

    expect(keeper.state.repayments).to.equal(1);
  });

  it("K8: reserves a place for it where better-paying loans would fill every batch", async () => {
    const loans = await openGreedyLoans(33, 20);
    const refill = async (): Promise<void> => {
      for (const { allow } of loans) await allow(0.5);
    };

    expect(await countLooks(aKeeper(kept), refill)).to.be.within(2, 3);
  });

  it("K8: gives it the only place where the cap on fees has room for one order", async () => {
    const loans = await openGreedyLoans(2, 200);
    const cap = aFeeCap();
    cap.wei = parseEther("0.0015");
    const refill = async (): Promise<void> => {
      for (const { allow } of loans) await allow(5);
    };

    expect(await countLooks(aKeeper(kept, { tamper: cap.tamper }), refill)).to.be.within(2, 6);
  });

  it("K8: lets it go first where a better-paying loan would take all depth of the exchange", async () => {
    await kept.ether.drain();
    await kept.ether.add(50, 400, 20_000);
    await openGreedyLoans(1, 10_000);

    expect(await countLooks(aKeeper(kept), () => kept.ether.moveTo(130))).to.be.within(2, 4);
  });

  it("K8: repays it behind forty better-paying loans that fail in the simulation", async () => {
    await openGreedyLoans(40, 20, "DAI");
    const broken = await kept.exchange.open(kept.tokens.WETH, kept.tokens.DAI, 130, 1e7);
    await kept.setPrice("WETH", 1_000);
    const node = aKeeper(kept);
    await node.look();

    const dai = await kept.token("DAI");
    await networkHelpers.setBalance(broken.address, parseEther("1"));
    await dai
      .connect(await ethers.getImpersonatedSigner(broken.address))
      .transfer(kept.dao, await dai.balanceOf(broken.address));
    await kept.setPrice("WETH", 130);

    expect(await countLooks(node)).to.be.at.most(2);
    expect(node.advice()).to.include("fails in the simulation");
  });

  describe("whose owners make each order fail in its block", () => {
    const settings = { failureGasPerHour: 5_000_000 };

    /** With a tiny allowance left, the fee no longer pays for the flash loan. */
    async function openSpoilers(count: number, collateral = 100) {
      const loans = await openGreedyLoans(count, collateral);
      const allowAll = async (weth: number): Promise<void> => {
        for (const { allow } of loans) await allow(weth);
      };
      return {
        lure: () => allowAll(50),
        leave: () => allowAll(0),
        tamper: aheadOfEachTransaction(connection, () => allowAll(0.001)),
      };
    }

    it("K10: keeps to its budget, across a restart too, and keeps the end of it for the honest loan", async () => {
      const { lure, tamper } = await openSpoilers(1);
      await kept.deleverager.connect(kept.borrower).revoke();
      const first = aKeeper(kept, { settings, tamper });
      for (let looks = 0; looks < 8; looks++) {
        await lure();
        await first.look(BLOCK_MS);
      }
      expect(first.keeper.state.failureGas).to.be.within(1_500_000, 3_000_000);
      expect(first.advice()).to.include("deleverager.failureGasPerHour");

      await kept.protect();
      expect(await countLooks(first, lure)).to.equal(1);

      const restarted = aKeeper(kept, { settings, dryRun: true });
      await restarted.look();
      expect(restarted.keeper.state.failureGas).to.equal(first.keeper.state.failureGas);

      await kept.time.increase(3_600);
      const later = aKeeper(kept, { settings, dryRun: true });
      await later.look();
      expect(later.keeper.state.failureGas).to.equal(0);
    });

    it("K10: repays a large loan after small fresh ones have used up their share", async () => {
      const { lure, tamper } = await openSpoilers(10, 15);
      await kept.deleverager.connect(kept.borrower).revoke();
      const node = aKeeper(kept, { settings, tamper });
      for (let looks = 0; looks < 10; looks++) {
        await lure();
        await node.look(BLOCK_MS);
      }
      expect(node.keeper.state.failureGas).to.be.within(2_500_000, 3_750_000);

      await kept.protect();
      expect(await countLooks(node, lure)).to.equal(1);
    });

    it("K10, K12: stops short of its budget where large fresh loans fail, says so, and goes on an hour later", async () => {
      const { lure, leave, tamper } = await openSpoilers(8, 1_200);
      await kept.deleverager.connect(kept.borrower).revoke();
      const node = aKeeper(kept, { settings, tamper });
      for (let looks = 0; looks < 10; looks++) {
        await lure();
        await node.look(BLOCK_MS);
      }
      await kept.protect();
      await node.look(BLOCK_MS);

      const { isProtected, keeper } = (await readPoolView(kept, { keeper: node.keeper })).protection!;
      expect(node.keeper.state.failureGas).to.be.within(4_000_000, 5_000_000);
      expect([await isRepaid(), isProtected, keeper?.stoppage]).to.deep.equal([
        false,
        false,
        "FailureBudget",
      ]);
      expect(node.advice()).to.include("so the keeper sends no more");

      await leave();
      await node.look(3_600_000);
      expect(await isRepaid()).to.equal(true);
    });
  });
});
