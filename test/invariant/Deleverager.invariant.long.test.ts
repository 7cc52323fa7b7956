// The invariants of the deleverager run on the real Aave, which only Mocha's chain can deploy with its libraries.
import { expect } from "chai";
import { MaxUint256 } from "ethers";
import type { Signer } from "ethers";
import { network } from "hardhat";
import { repaymentOf, triggerBpsOf } from "../../committee/jobs/deleverager/terms.ts";
import { createRandom } from "../../scripts/simulation/random.ts";
import type { Random } from "../../scripts/simulation/random.ts";
import { STATUS } from "../fixtures/aScore.ts";
import { LOOP_MODE, REASON, deployDeleverager } from "../fixtures/deployDeleverager.ts";
import { expectNearly } from "../fixtures/nearly.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const OPENING = { WETH: 200, WBTC: 8_000, wstETH: 210, USDC: 1, DAI: 1 };
type Ticker = keyof typeof OPENING;
const STEPS = 70;
/** Aave rounds a balance by a base unit or two: of WBTC that is a hundredth of a cent. */
const ROUNDING_USD = 0.001;

interface Loan {
  readonly who: Signer & { readonly address: string };
  readonly collaterals: readonly Ticker[];
  readonly debts: readonly Ticker[];
  /** The most that the triggers lie above 1, in bps. */
  readonly margin: number;
}

/** One loan of two collaterals and two debts, and a loop. Interest is high, since most of the DAI is lent. */
async function fixture() {
  const world = await deployDeleverager(connection);
  const { aave, borrower, stranger, brake, supply, borrow } = world;
  await supply(borrower, "WBTC", 0.5);
  await borrow(borrower, "DAI", 5_000);
  await aave.pool.connect(stranger).setUserEMode(LOOP_MODE);
  await supply(stranger, "wstETH", 100);
  await borrow(stranger, "WETH", 96);
  await supply(brake, "LINK", 10_000_000);
  await borrow(brake, "DAI", 920_000);
  const loans: readonly Loan[] = [
    { who: borrower, collaterals: ["WETH", "WBTC"], debts: ["USDC", "DAI"], margin: 50_00 },
    { who: stranger, collaterals: ["wstETH"], debts: ["WETH"], margin: 5_00 },
  ];
  return {
    ...world,
    loans,
    flash: await ethers.deployContract("FlashKeeper", [world.deleverager, aave.pool]),
  };
}

/** Borrowers, prices, the score and the DAO as a seed has them, with what the test remembers of each. */
class Story {
  readonly prices = { ...OPENING };
  readonly terms = new Map<Loan, { lowTriggerBps: number; highTriggerBps: number; maxFeeBps: number }>();
  readonly frozen = new Set<Ticker>();
  scoreBps: number | null = null;
  readonly world: Awaited<ReturnType<typeof fixture>>;
  readonly random: Random;

  constructor(world: Story["world"], random: Random) {
    [this.world, this.random] = [world, random];
  }

  one<T>(of: readonly T[]): T {
    return this.random.pick(of.map((choice) => [choice, 1]));
  }

  async setTerms(loan: Loan): Promise<void> {
    const { tokens, protect } = this.world;
    const whole = (low: number, high: number): number => Math.round(this.random.between(low, high));
    const lowTrigger = 100_00 + whole(loan.margin / 5, loan.margin);
    const bounds = {
      lowTrigger,
      highTrigger: whole(lowTrigger, 100_00 + loan.margin),
      maxFee: whole(1, 10_00),
    };
    const [collaterals = [], debts = []] = [loan.collaterals, loan.debts].map((list) =>
      list.map((one) => tokens[one]),
    );
    await protect({ collaterals, debts, ...bounds }, loan.who);
    this.terms.set(loan, {
      lowTriggerBps: lowTrigger,
      highTriggerBps: bounds.highTrigger,
      maxFeeBps: bounds.maxFee,
    });
  }

  /** Moves the prices of a loan's collaterals so that its health lands around the triggers, at times below 1. */
  async movePrices(loan: Loan): Promise<void> {
    const wanted = 1 + (this.random.between(-0.1, 0.9) * loan.margin) / 100_00;
    const factor = wanted / (await this.world.healthOf(loan.who));
    for (const asset of loan.collaterals) {
      this.prices[asset] = Math.round(this.prices[asset] * factor * 1e8) / 1e8;
      await this.world.setPrice(asset, this.prices[asset]);
    }
  }

  async disturb(loan: Loan): Promise<void> {
    const { aave, deleverager, tokens, time, setScore } = this.world;
    const draw = this.random.uniform();
    if (draw < 0.35) {
      const status = this.one([STATUS.fresh, STATUS.fresh, STATUS.degraded, STATUS.stale, STATUS.unknown]);
      const score = Math.floor(this.random.between(0, 80_00));
      await setScore(score, status);
      this.scoreBps = status >= STATUS.degraded ? score : null;
    } else if (draw < 0.65) await this.setTerms(loan);
    else if (draw < 0.85) await time.increase(Math.ceil(this.random.between(1, 5 * 86_400)));
    else if (draw < 0.92) {
      await deleverager.connect(loan.who).revoke();
      this.terms.delete(loan);
    } else {
      const asset = this.one(loan.debts.filter((debt) => debt !== "WETH").concat("DAI"));
      await aave.configurator.setReserveFreeze(tokens[asset], !this.frozen.has(asset));
      if (!this.frozen.delete(asset)) this.frozen.add(asset);
    }
  }

  /** What the borrower holds and owes in USD, and its health, in the next block. */
  async pending({ who }: Loan) {
    const data = await this.world.aave.pool.getUserAccountData(who, { blockTag: "pending" });
    const [collateralUsd = 0, debtUsd = 0] = [data.totalCollateralBase, data.totalDebtBase].map(
      (base) => Number(base) / 1e8,
    );
    return { collateralUsd, debtUsd, health: Number(data.healthFactor) / 1e18 };
  }
}

/** A keeper tries a loan, with or without capital. Resolves to whether it was repaid, after holding all of it against the story. */
async function tryKeeping(story: Story, loan: Loan): Promise<boolean> {
  const { aave, deleverager, flash, tokens, time, token, aToken, deleverage, healthOf } = story.world;
  const [collateral, debt] = [story.one(loan.collaterals), story.one(loan.debts)];
  const unit = 10n ** (await (await token(debt)).decimals());
  const maxRepay = story.one([
    MaxUint256,
    (unit * BigInt(Math.ceil(story.random.between(1, 900)))) / 100n,
    300n * unit,
  ]);
  const request = {
    borrower: loan.who.address,
    collateral: tokens[collateral],
    debt: tokens[debt],
    maxRepay,
    minTaken: 0,
  };
  await time.setNextBlockTimestamp((await time.latest()) + 12);
  const [before, terms] = [await story.pending(loan), story.terms.get(loan)];
  const range = { calmBps: story.world.policy.calm, alarmBps: story.world.policy.alarm };
  const triggerBps = terms && triggerBpsOf(terms, range, collateral === "WETH" ? story.scoreBps : null);
  const isDue = triggerBps !== undefined && before.health >= 1 && before.health < triggerBps / 100_00;
  const mayAct = isDue && !loan.debts.some((asset) => story.frozen.has(asset));
  const offer = await deleverager.quote(request.borrower, request.collateral, request.debt, maxRepay, {
    blockTag: "pending",
  });
  if (!mayAct || terms === undefined) {
    await expect(deleverage(request), "D1, D2, D6").to.be.revertedWithCustomError(
      deleverager,
      "NothingToRepay",
    );
    return false;
  }
  // One collateral or debt of several may be used up.
  if (offer.reason === REASON.notInLoan) return false;
  await (story.random.uniform() < 0.5 ? deleverage(request) : flash.keep(request, offer.repaid, false));

  const after = await aave.pool.getUserAccountData(loan.who);
  const repaidUsd = before.debtUsd - Number(after.totalDebtBase) / 1e8;
  const takenUsd = before.collateralUsd - Number(after.totalCollateralBase) / 1e8;
  const ratios = { WETH: [0.83, 1.05], WBTC: [0.78, 1.05], wstETH: [0.95, 1.01] }[collateral as string] ?? [];
  const [liquidationThreshold = NaN, bonus = NaN] = ratios;
  const expected = repaymentOf({ ...before, liquidationThreshold, bonus }, triggerBps, terms.maxFeeBps);
  expect(offer.fee, "the manual's arithmetic").to.equal(expected.feeBps);
  expect(expected.feeBps, "D3")
    .to.be.at.most(terms.maxFeeBps)
    .and.below(Math.round((bonus - 1) * 100_00));
  expectNearly(takenUsd, repaidUsd * (1 + expected.feeBps / 100_00), ROUNDING_USD);
  expect(repaidUsd, "D4").to.be.at.most(expected.repaidUsd + ROUNDING_USD);
  expect(await healthOf(loan.who), "D4")
    .to.be.above(before.health)
    .and.at.most(expected.target + 1e-6);
  const [owed, held] = [await token(debt), await aToken(collateral)];
  const kept = [
    owed.balanceOf(deleverager),
    held.balanceOf(deleverager),
    owed.allowance(deleverager, aave.pool),
  ];
  expect(await Promise.all(kept), "D5").to.deep.equal([0n, 0n, 0n]);
  return true;
}

describe("Deleverager on the real Aave, after any sequence of prices, scores, terms, interest and freezes", () => {
  for (const seed of [1, 2]) {
    it(`D1, D2, D3, D4, D5, D6: keepers act exactly when the terms allow it, and within them (seed ${seed})`, async () => {
      const story = new Story(await networkHelpers.loadFixture(fixture), createRandom(seed));
      const { loans } = story.world;
      for (const loan of loans) await story.setTerms(loan);
      const outcomes: boolean[] = [];
      for (let step = 0; step < STEPS; step++) {
        const loan = story.one(loans);
        if (story.random.uniform() < 0.6) await story.disturb(loan);
        if (story.random.uniform() < 0.7) await story.movePrices(loan);
        outcomes.push(await tryKeeping(story, loan));
      }
      // None of the above says anything unless keepers were both let in and kept out.
      for (const outcome of [true, false])
        expect(outcomes.filter((one) => one === outcome).length).to.be.above(10);
    });
  }
});
