import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { network } from "hardhat";
import { addEmptyOptIns } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";
import { deployLargeBook, hideLogs, startCounting } from "./aLargeBook.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const deploy = (): Promise<Selling> => deployLargeBook(connection);

describe("A keeper whose endpoint leaves out logs", () => {
  let kept: Selling;
  beforeEach(async () => {
    kept = await networkHelpers.loadFixture(deploy);
  });

  const borrow = (usd: number): Promise<unknown> => kept.borrow(kept.borrower, "USDC", usd);

  async function repayAll(): Promise<void> {
    const { aave, tokens, borrower } = kept;
    const usdc = await ethers.getContractAt("DemoToken", tokens.USDC);
    await usdc.mint(borrower, 10n ** 12n);
    await usdc.connect(borrower).approve(aave.pool, MaxUint256);
    await aave.pool.connect(borrower).repay(usdc, MaxUint256, 2, borrower);
  }

  /** The keeper notices a small borrowing whose log it does not get. From then on, the endpoint shows its logs if told to. */
  async function missOneLog() {
    const endpoint = { isHiding: true };
    const running = await startCounting(kept, (...request) =>
      endpoint.isHiding ? hideLogs(...request) : undefined,
    );

    await borrow(100);
    await running.showLoan();
    await running.pass();

    return { ...running, endpoint };
  }

  it("K13: finds the change within an hour, and then reads all loans", async () => {
    const { pass, countDue } = await startCounting(kept, hideLogs);
    await borrow(5_000);

    for (let minute = 0; minute < 60 && countDue() === 0; minute++) await pass(1, 60);

    expect(countDue()).to.equal(1);
    expect(await pass(1, 600)).to.equal(120);
  });

  it("K13: warns once, misses no second change, and follows events again after a day", async () => {
    const { pass, countDue, warnings } = await missOneLog();
    await networkHelpers.mine(64);
    await pass();
    expect(warnings).to.deep.equal(["deleverager.logs-missing"]);

    await borrow(5_000);
    await pass(5);
    expect(countDue()).to.equal(1);

    await networkHelpers.mine(64);
    await pass();
    expect(warnings).to.have.length(1);

    await pass(1, 86_400);
    expect(await pass(1, 60)).to.equal(2);
  });

  it("K13: still warns if the chain reorganises before the log is given up", async () => {
    const { pass, warnings } = await missOneLog();
    const before = await networkHelpers.takeSnapshot();
    await pass(1, 13);

    await before.restore();
    await pass(2);
    await networkHelpers.mine(64);
    await pass();

    expect(warnings).to.deep.equal(["deleverager.logs-missing"]);
  });

  it("K13: does not warn of a log that is only late, and follows events again at once", async () => {
    const { pass, warnings, endpoint } = await missOneLog();

    endpoint.isHiding = false;
    await pass();
    await networkHelpers.mine(64);

    expect(await pass(1, 600)).to.equal(2);
    expect(warnings).to.be.empty;
  });

  it("K13: reads a first borrowing that an event names before the many whose turn has come", async () => {
    await addEmptyOptIns(kept, 620n);
    const { pass, countDue, endpoint, showLoan } = await missOneLog();
    await networkHelpers.mine(65);
    await pass();
    endpoint.isHiding = false;

    await repayAll();
    await showLoan();
    await pass(1, 60);
    await borrow(15_000);
    await pass(1, 600);

    expect(countDue()).to.equal(1);
  });

  it("K13: warns when an address without a debt turns out to have one", async () => {
    await repayAll();

    const { pass, warnings } = await missOneLog();
    await networkHelpers.mine(64);
    await pass();

    expect(warnings).to.deep.equal(["deleverager.logs-missing"]);
  });
});
