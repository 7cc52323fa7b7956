import { expect } from "chai";
import { MaxUint256, ZeroAddress, solidityPacked } from "ethers";
import { anEstimatingChain } from "../fixtures/anEstimatingChain.ts";
import { deployExecutor, DISPOSAL, OUTCOME } from "../fixtures/deployExecutor.ts";
import { USDC } from "../fixtures/deployDeleverager.ts";
import { expectNearly } from "../fixtures/nearly.ts";

const { networkHelpers } = await anEstimatingChain();
const setUp = () => networkHelpers.loadFixture(deployExecutor);

describe("KeeperExecutor.repayLoans", () => {
  it("E1: reverts with NotAllowed for everybody but its owner", async () => {
    const { executor, stranger, anOrder } = await setUp();

    await expect(executor.connect(stranger).repayLoans([anOrder()]))
      .to.be.revertedWithCustomError(executor, "NotAllowed")
      .withArgs(stranger);
  });

  it("E1: takes no order and no flash loan that it has not begun itself", async () => {
    const { executor, stranger, owner, anOrder, aave, tokens } = await setUp();

    await expect(executor.executeOrder(anOrder({ usesCapital: true })))
      .to.be.revertedWithCustomError(executor, "NotAllowed")
      .withArgs(owner);
    await expect(executor.connect(stranger).executeOperation(tokens.USDC, 0, 0, executor, "0x"))
      .to.be.revertedWithCustomError(executor, "NotAllowed")
      .withArgs(stranger);
    await expect(aave.pool.connect(stranger).flashLoanSimple(executor, tokens.USDC, USDC, "0x", 0))
      .to.be.revertedWithCustomError(executor, "NotAllowed")
      .withArgs(stranger);
  });

  it("E4: repays from a flash loan, sells, pays the gain to its owner and keeps nothing", async () => {
    const { executor, execute, owner, borrower, tokens, token, anOrder, healthOf, readKept } = await setUp();
    const [result] = await executor.repayLoans.staticCall([anOrder()]);

    await expect(execute([anOrder()]))
      .to.emit(executor, "LoanRepaid")
      .withArgs(borrower, tokens.USDC, (gain: bigint) => gain > 43n * USDC && gain < 45n * USDC);

    expect(result!.outcome).to.equal(OUTCOME.repaid);
    expect(await (await token("USDC")).balanceOf(owner)).to.be.closeTo(result!.gain, 100);
    expectNearly(await healthOf(), 1.21, 0.001);
    expect(await readKept()).to.equal(0n);
  });

  it("E4: hands its owner even one wei of the collateral that a sale leaves over", async () => {
    const { executor, execute, owner, token, anOrder } = await setUp();
    const weth = await token("WETH");
    await weth.mint(executor, 1);

    await execute([anOrder()]);

    expect([await weth.balanceOf(executor), await weth.balanceOf(owner)]).to.deep.equal([0n, 1n]);
  });

  it("makes no transfer of 0, which some tokens refuse", async () => {
    const { executor, execute, owner, token, anOrder } = await setUp();
    const weth = await token("WETH");

    await expect(execute([anOrder()])).to.emit(executor, "LoanRepaid");

    expect(await weth.queryFilter(weth.filters.Transfer(executor, owner))).to.deep.equal([]);
  });

  it("E2: changes nothing where the sale leaves less than minGain, in a flash loan or with capital", async () => {
    const { executor, execute, owner, token, anOrder, healthOf, ether } = await setUp();
    const usdc = await token("USDC");
    await usdc.mint(owner, 5_000n * USDC);
    await usdc.connect(owner).approve(executor, MaxUint256);
    const tooLittle = executor.interface.getError("TooLittleGain")!.selector;
    const expectFailure = async (order: ReturnType<typeof anOrder>) => {
      await expect(execute([order]))
        .to.emit(executor, "OrderFailed")
        .withArgs(order.borrower, tooLittle);
      expectNearly(await healthOf(), 1.079, 0.001);
      expect(await usdc.balanceOf(owner)).to.equal(5_000n * USDC);
    };

    await expectFailure(anOrder({ minGain: 50n * USDC }));
    await ether.moveTo(127);
    await expectFailure(anOrder());
    await expectFailure(anOrder({ usesCapital: true }));
  });

  it("E2: takes back an order whose path ends in another token", async () => {
    const { executor, exchange, tokens, anOrder } = await setUp();
    await exchange.open(tokens.WETH, tokens.DAI, 130, 1e6);
    const path = solidityPacked(["address", "uint24", "address"], [tokens.WETH, 500, tokens.DAI]);

    const [result] = await executor.repayLoans.staticCall([anOrder({}, { path })]);

    expect(executor.interface.parseError(result!.reason)?.name).to.equal("TooLittleGain");
  });

  it("E3: skips an order once the exchange has fallen against the oracle, or the loan is healthy again", async () => {
    const { executor, anOrder, ether, setPrice } = await setUp();
    const order = anOrder({ minSpotBps: 101_00n });
    const attempt = async () => (await executor.repayLoans.staticCall([order]))[0]!;

    await ether.moveTo(129);
    const skipped = await attempt();
    await setPrice("WETH", 129);
    const repaid = await attempt();
    await setPrice("WETH", 140);

    expect([skipped.outcome, repaid.outcome, (await attempt()).outcome]).to.deep.equal([
      OUTCOME.skipped,
      OUTCOME.repaid,
      OUTCOME.skipped,
    ]);
    expect(3n * skipped.gasUsed).to.be.below(repaid.gasUsed);
  });

  it("E3: goes on after orders that are served already, are unknown, revert or burn their gas", async () => {
    const { executor, anOrder, stranger, supply, borrow, protect, aave } = await setUp();
    await supply(stranger, "WETH", 200);
    await borrow(stranger, "USDC", 10_000);
    await supply(stranger, "LINK", 1);
    await protect({}, stranger);
    await networkHelpers.setCode(aave.feeds.LINK!, "0xfe");

    const results = await executor.repayLoans.staticCall([
      anOrder({ minDebt: 10_001n * USDC }),
      anOrder({ debt: ZeroAddress }),
      anOrder({ minGain: 1_000n * USDC }),
      anOrder({ borrower: stranger.address }),
      anOrder({ gasLimit: 10n ** 9n }),
      anOrder({ minDebt: 10_000n * USDC }),
    ]);

    const { skipped, failed, noGas, repaid } = OUTCOME;
    expect(results.map(({ outcome }) => outcome)).to.deep.equal([
      skipped,
      failed,
      failed,
      failed,
      noGas,
      repaid,
    ]);
    expect(10n * results[0]!.gasUsed).to.be.below(results[5]!.gasUsed);
  });

  it("E4: hands its owner the collateral that it does not sell, as tokens or as aTokens, and the unspent advance", async () => {
    const { executor, execute, owner, token, aToken, anOrder, readKept } = await setUp();
    const usdc = await token("USDC");
    await usdc.mint(owner, 5_000n * USDC);
    await usdc.connect(owner).approve(executor, MaxUint256);
    const buy = (disposal: number, maxRepay: bigint, minTaken = 0n) =>
      execute([
        anOrder({ usesCapital: true, minGain: -maxRepay }, { disposal, maxRepay, minTaken, path: "0x" }),
      ]);

    await expect(buy(DISPOSAL.withdraw, 130n * USDC, 2n * 10n ** 18n)).to.emit(executor, "OrderFailed");
    await buy(DISPOSAL.withdraw, 130n * USDC);
    await buy(DISPOSAL.transfer, 4_870n * USDC);

    expectNearly(Number(await (await token("WETH")).balanceOf(owner)) / 1e18, 1.0135, 0.001);
    expectNearly(Number(await (await aToken("WETH")).balanceOf(owner)) / 1e18, 26.8, 0.5);
    expectNearly(Number(await usdc.balanceOf(owner)) / 1e6, 1_430, 50);
    expect(await readKept()).to.equal(0n);
  });

  it("repays a debt with the same asset as collateral without a swap", async () => {
    const { executor, execute, anOrder, borrower, supply, protect, tokens } = await setUp();
    await supply(borrower, "USDC", 500);
    await protect({ collaterals: [tokens.USDC] });

    const order = anOrder({}, { collateral: tokens.USDC, maxRepay: 400n * USDC, path: "0x" });

    await expect(execute([order])).to.emit(executor, "LoanRepaid");
  });
});
