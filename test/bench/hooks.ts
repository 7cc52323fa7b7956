// Gas of the steward, the guardian, trailing caps and the deleverager on the real Aave v3.6, a whole transaction each.
import { network } from "hardhat";
import { WETH, deployCaps } from "../fixtures/deployCaps.ts";
import { USDC, deployDeleverager } from "../fixtures/deployDeleverager.ts";
import { deployExecutor } from "../fixtures/deployExecutor.ts";
import { deploySuite } from "../fixtures/deploySuite.ts";
import { gasOf } from "./gas-of.ts";

interface HookGasFigures {
  /** `tighten`, one market that moves. */
  readonly tightenOne: number;
  /** What each further market adds that moves. */
  readonly tightenFurther: number;
  /** What each further market adds that stays. */
  readonly tightenStaying: number;
  /** `trigger`, one calm market. */
  readonly triggerCalm: number;
  /** `trigger`, one market raised to LTV 0, without eModes. */
  readonly triggerRaise: number;
  /** `update`, one asset with a score whose supply cap rises. */
  readonly updateCap: number;
  /** `protect`, a borrower's first terms for one collateral and one debt, without the allowance. */
  readonly protect: number;
  /** `deleverage` of such a loan, by a keeper that has done it before. */
  readonly deleverage: number;
  /** The same with a flash loan, and the withdrawal of the collateral in the callback. */
  readonly flashDeleverage: number;
  /** A keeper's transaction with one such loan: the flash loan, the repayment and the sale on Uniswap v3. */
  readonly executeOne: number;
  /** What a further loan adds to it. */
  readonly executeFurther: number;
  /** What a loan adds that a rival has served. */
  readonly executeSkipped: number;
  /** Aave's `liquidationCall` of the same loan, for comparison. */
  readonly liquidation: number;
}

async function deploy() {
  const suite = await deploySuite(await network.create());
  return { ...suite, all: suite.markets.map(({ marketId }) => marketId) };
}

/** Everyone moves, or everyone stays, in one transaction of all markets. */
async function tightenAll(scoreBps: number): Promise<{ readonly one: number; readonly further: number }> {
  const alone = await deploy();
  await alone.report(() => ({ scoreBps }));
  const one = await gasOf(alone.steward.tighten([alone.all[0] ?? ""]));
  const together = await deploy();
  await together.report(() => ({ scoreBps }));
  const all = await gasOf(together.steward.tighten(together.all));
  return { one, further: Math.round((all - one) / (together.all.length - 1)) };
}

async function triggers(): Promise<{ readonly calm: number; readonly raise: number }> {
  const { report, guardian, idOf } = await deploy();
  const market = [idOf("wstETH")];
  // The second calm round: every slot was written before.
  await report(() => ({ scoreBps: 50 }));
  await guardian.trigger(market);
  await report(() => ({ scoreBps: 50 }));
  const calm = await gasOf(guardian.trigger(market));
  await report(() => ({ scoreBps: 45_00 }));
  await guardian.trigger(market);
  await report(() => ({ scoreBps: 45_00 }));
  return { calm, raise: await gasOf(guardian.trigger(market)) };
}

async function updateCap(): Promise<number> {
  const { caps, id, steward, stewardPolicy, supply, borrower, time } = await deployCaps(
    await network.create(),
  );
  // The steward's policy is read in every update: here it has the ratios alone.
  const [ltv, threshold, cap] = stewardPolicy.rules;
  const none = Object.fromEntries(Object.keys(cap).map((key) => [key, 0])) as unknown as typeof cap;
  const bands = stewardPolicy.bands.map(({ targets: [first, second], ...band }) => ({
    ...band,
    targets: [first, second, 0n, 0n] as [bigint, bigint, bigint, bigint],
  }));
  await steward.setPolicy(id, { ...stewardPolicy, rules: [ltv, threshold, none, none], bands });
  await caps.update([id]);
  await supply("WETH", borrower, 100n * WETH);
  // The second rise: every slot was written before.
  await caps.update([id]);
  await time.increase(3_600);
  return gasOf(caps.update([id]));
}

async function deleveraging() {
  const connection = await network.create();
  const { aave, deleverager, keeper, tokens, request, ...loan } = await deployDeleverager(connection);
  const flash = await connection.ethers.deployContract("FlashKeeper", [deleverager, aave.pool]);
  const slice = { ...request, maxRepay: 500n * USDC };
  const protect = await gasOf(loan.protect());
  await loan.setScore(30_00);
  await loan.setPrice("WETH", 125);
  await loan.deleverage(slice);
  const deleverage = await gasOf(loan.deleverage(slice));
  await flash.keep(slice, 510n * USDC, false);
  const flashDeleverage = await gasOf(flash.keep(slice, 510n * USDC, false));
  await loan.setPrice("WETH", 105);
  await (await loan.token("USDC")).connect(keeper).approve(aave.pool, 2_000n * USDC);
  const liquidation = await gasOf(
    aave.pool
      .connect(keeper)
      .liquidationCall(tokens.WETH, tokens.USDC, request.borrower, 1_000n * USDC, false),
  );
  return { protect, deleverage, flashDeleverage, liquidation };
}

async function executing() {
  const { execute, anOrder, stranger, supply, borrow, protect, setPrice } = await deployExecutor(
    await network.create(),
  );
  await setPrice("WETH", 200);
  await supply(stranger, "WETH", 100);
  await borrow(stranger, "USDC", 10_000);
  await protect({}, stranger);
  await setPrice("WETH", 130);

  const first = anOrder({ minSpotBps: 100_00 }, { maxRepay: 300n * USDC });
  const second = { ...first, borrower: stranger.address };
  // The first order approves the tokens.
  await execute([first]);

  const executeOne = await gasOf(execute([first]));
  const executeFurther = (await gasOf(execute([first, second]))) - executeOne;
  const executeSkipped = (await gasOf(execute([first, { ...second, minDebt: 10_000n * USDC }]))) - executeOne;
  return { executeOne, executeFurther, executeSkipped };
}

export async function measureHookGas(): Promise<HookGasFigures> {
  const moving = await tightenAll(60_00);
  const staying = await tightenAll(10);
  const { calm, raise } = await triggers();
  return {
    tightenOne: moving.one,
    tightenFurther: moving.further,
    tightenStaying: staying.further,
    triggerCalm: calm,
    triggerRaise: raise,
    updateCap: await updateCap(),
    ...(await deleveraging()),
    ...(await executing()),
  };
}
