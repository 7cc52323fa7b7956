// The invariants of the executor run on the real Aave and Uniswap v3, which only Mocha's chain can deploy.
import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { createRandom } from "../../scripts/simulation/random.ts";
import type { Random } from "../../scripts/simulation/random.ts";
import { USDC } from "../fixtures/deployDeleverager.ts";
import { DISPOSAL, OUTCOME, deployExecutor } from "../fixtures/deployExecutor.ts";

const { ethers, networkHelpers } = await network.create();

const SEEDS = [1, 2, 3];
const STEPS = 20;

/** Six loans of different sizes, and an owner with some capital. */
async function deployLoans(connection: NetworkConnection) {
  const world = await deployExecutor(connection);
  const borrowers = (await ethers.getSigners()).slice(10, 16);
  await world.setPrice("WETH", 200);
  for (const [index, who] of borrowers.entries()) {
    await world.supply(who, "WETH", 10 * 3 ** index);
    await world.borrow(who, "USDC", 1_000 * 3 ** index);
    await world.protect({}, who);
  }

  const usdc = await world.token("USDC");
  await usdc.mint(world.owner, 20_000n * USDC);
  await usdc.connect(world.owner).approve(world.executor, MaxUint256);
  return { ...world, borrowers, usdc };
}

type World = Awaited<ReturnType<typeof deployLoans>>;

/** An order of any size and kind, whether or not it can succeed. */
function drawOrder({ anOrder }: World, borrower: string, random: Random) {
  const maxRepay = BigInt(Math.round(Math.exp(random.between(2, 10.5)))) * USDC;
  const disposal = random.pick([
    [DISPOSAL.sell, 6],
    [DISPOSAL.withdraw, 1],
    [DISPOSAL.transfer, 1],
  ]);
  const isSale = disposal === DISPOSAL.sell;
  const minGain = isSale ? (maxRepay * BigInt(Math.round(random.between(0, 80)))) / 10_000n : -maxRepay;
  const gasLimit = random.uniform() < 0.15 ? Math.round(random.between(0, 600_000)) : 1_500_000;

  return {
    ...anOrder({ borrower, gasLimit, usesCapital: random.uniform() < 0.4 }, { maxRepay, disposal }),
    minGain,
  };
}

/** The oracle moves, somebody trades ahead of the batch, and at times a rival repays first. */
async function disturb(world: World, random: Random): Promise<void> {
  const who = world.borrowers[Math.floor(random.between(0, world.borrowers.length))]!;
  const { totalCollateralBase } = await world.aave.pool.getUserAccountData(who);
  const weth = Number(await (await world.aToken("WETH")).balanceOf(who)) / 1e18;
  const usd =
    ((Number(totalCollateralBase) / 1e8 / weth) * random.between(1.01, 1.16)) / (await world.healthOf(who));

  await world.setPrice("WETH", usd);
  await world.ether.moveTo(usd * random.between(0.98, 1.01));
  if (random.uniform() < 0.2) await world.deleverage({ borrower: who.address }).catch(() => undefined);
}

describe("KeeperExecutor, under random batches, prices and rivals", () => {
  for (const seed of SEEDS)
    it(`E2, E3, E4: pays its owner what each order names, keeps nothing, and tries each order (seed ${seed})`, async () => {
      const world = await networkHelpers.loadFixture(deployLoans);
      const { executor, execute, usdc, owner, borrowers, deleverager } = world;
      const random = createRandom(seed);
      const outcomes = new Set<bigint>();

      for (let step = 0; step < STEPS; step++) {
        await disturb(world, random);
        const orders = borrowers.map(({ address }) => drawOrder(world, address, random));
        const results = await executor.repayLoans.staticCall(orders, { gasLimit: 10_000_000 });
        const before = await usdc.balanceOf(owner);

        const { blockNumber } = (await (await execute(orders)).wait())!;

        const repaid = await executor.queryFilter(executor.filters.LoanRepaid(), blockNumber);
        const changed = await deleverager.queryFilter(deleverager.filters.Deleveraged(), blockNumber);
        for (const { args } of repaid)
          expect(args.gain).to.be.at.least(
            orders.find(({ borrower }) => borrower === args.borrower)!.minGain,
          );
        expect((await usdc.balanceOf(owner)) - before).to.equal(
          repaid.reduce((sum, { args }) => sum + args.gain, 0n),
        );
        expect(changed.map(({ args }) => args.borrower)).to.deep.equal(
          repaid.map(({ args }) => args.borrower),
        );
        expect(await world.readKept()).to.equal(0n);
        for (const { outcome } of results) outcomes.add(outcome);
      }

      expect([...outcomes]).to.have.members([OUTCOME.skipped, OUTCOME.failed, OUTCOME.repaid]);
    });
});
