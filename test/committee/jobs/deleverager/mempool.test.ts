import { expect } from "chai";
import { SigningKey, computeAddress, id, parseEther } from "ethers";
import { network } from "hardhat";
import { createLogger, silentLogger } from "../../../../committee/lib/logger.ts";
import { readPoolView } from "../../page/aLoanView.ts";
import { aFeeCap } from "./aFeeCap.ts";
import { KEEPER, KEEPER_KEY, aKeeper, deploySelling, openLoans } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";
import { GWEI, aMempool } from "./aMempool.ts";
import type { MempoolRules } from "./aMempool.ts";
import { aSteppedKeeper } from "./aSteppedKeeper.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const USUAL: MempoolRules = { suggested: GWEI, taken: GWEI };

describe("A keeper whose transactions wait for blocks", () => {
  let kept: Selling;
  beforeEach(async () => {
    kept = await networkHelpers.loadFixture(deploySelling);
    await kept.protect();
    await aKeeper(kept).look();
  });

  async function start(mempool: ReturnType<typeof aMempool>, key = KEEPER_KEY, log = silentLogger) {
    const settings = { address: kept.address, router: kept.router, gasFeed: kept.aave.feeds.WETH };
    return aSteppedKeeper(connection, {
      key,
      log,
      multicall: kept.multicall,
      settings,
      tamper: mempool.tamper,
    });
  }

  /** Ether falls, and blocks pass until the loan is repaid. */
  async function fall(rules: MempoolRules, mostBlocks: number, baseFee?: bigint) {
    const mempool = aMempool(connection, rules);
    const { keeper, liveBlock } = await start(mempool);
    await kept.moveEther(130);

    let blocks = 0;
    for (; blocks < mostBlocks && (await kept.healthOf()) < 1.15; blocks++) {
      await liveBlock();
      await mempool.mine(baseFee);
    }
    await liveBlock();
    await keeper.close();
    return { blocks, keeper, mined: mempool.mined };
  }

  for (const [title, rules, mostBlocks, baseFee] of [
    ["takes the suggested tip", USUAL, 1],
    ["takes a tenth more", { ...USUAL, taken: (11n * GWEI) / 10n }, 2],
    ["takes five times as much", { ...USUAL, taken: 5n * GWEI }, 8],
    ["refuses the suggested tip of 0", { suggested: 0n, taken: 1n, isRefusing: true }, 1],
    ["is private and takes four blocks", { ...USUAL, isPrivate: true, delayBlocks: 3 }, 4],
    ["has a base fee that leaves the first offer behind", USUAL, 2, 20n * GWEI],
  ] as const)
    it(`K2: repays with one mined transaction where the mempool ${title}`, async () => {
      const { keeper, mined } = await fall(rules, mostBlocks, baseFee);

      expect(await kept.healthOf()).to.be.above(1.2);
      expect(mined).to.have.length(1);
      expect(keeper.state).to.deep.include({ repayments: 1, due: 0, problems: [] });
    });

  describe("under the cap on fees", () => {
    beforeEach(async () => {
      await networkHelpers.setBalance(KEEPER, parseEther("100"));
      await kept.supply(kept.dao, "USDC", 1e7);
    });

    const startCapped = (mempool: ReturnType<typeof aMempool>) =>
      start({ ...mempool, tamper: aFeeCap(mempool.tamper).tamper });

    for (const [gwei, mostBlocks, leastRepaid] of [
      [2n, 3, 5],
      [12n, 8, 1],
    ] as const)
      it(`K2, K11: shrinks its batch so that it can raise the tip to ${gwei} gwei`, async () => {
        await openLoans(kept, 12, 500);
        await kept.moveEther(130);
        const mempool = aMempool(connection, { ...USUAL, taken: gwei * GWEI });
        const { keeper, liveBlock } = await startCapped(mempool);

        for (let block = 0; block < mostBlocks && keeper.state.repayments === 0; block++) {
          await mempool.mine(200n * GWEI);
          await liveBlock();
        }
        await keeper.close();

        expect(keeper.state.repayments).to.be.within(leastRepaid, 11);
      });

    it("K12: serves no loan once it cannot outbid its own waiting transaction", async () => {
      await kept.supply(kept.borrower, "WETH", 5_000);
      await kept.borrow(kept.borrower, "USDC", 100_000);
      await openLoans(kept, 1, 2_000);
      await kept.moveEther(130);
      const mempool = aMempool(connection, { ...USUAL, taken: 30n * GWEI });
      const { keeper, liveBlock } = await startCapped(mempool);

      for (let block = 0; block < 10; block++) {
        await mempool.mine(400n * GWEI);
        await liveBlock();
      }
      const { protection } = await readPoolView(kept, { keeper });
      await keeper.close();

      expect(protection!.keeper!.stoppage).to.equal("Unmined");
    });
  });

  it("K2, K7: bids no more than the fee pays for, and says that the loan stays due", async () => {
    const { keeper, mined } = await fall({ ...USUAL, taken: 1_000n * GWEI }, 30);

    expect(mined).to.have.length(0);
    expect(keeper.state).to.deep.include({ due: 1, overdue: 1 });
    expect(keeper.check.advice).to.include("Loans that stay due: 1").and.include("into a block");
  });

  it("K2: replaces its waiting transaction after a restart without a store, and stacks none behind it", async () => {
    const mempool = aMempool(connection, { ...USUAL, taken: (11n * GWEI) / 10n });
    await kept.moveEther(130);
    const first = await start(mempool);
    await first.liveBlock();
    await first.keeper.close();
    await mempool.mine();

    const second = await start(mempool);
    await second.liveBlock();
    await mempool.mine();
    await second.keeper.close();

    expect(mempool.mined.map(({ nonce }) => nonce)).to.deep.equal([1]);
    expect(await kept.healthOf()).to.be.above(1.2);
  });

  it("E2: loses only gas to somebody who sells ahead of it, and repays once the price is back", async () => {
    const mempool = aMempool(connection, USUAL);
    const { keeper, liveBlock } = await start(mempool);
    await kept.moveEther(130);
    await liveBlock();

    await kept.ether.moveTo(128);
    await mempool.mine();
    expect(await kept.healthOf()).to.be.below(1.08);

    await kept.ether.moveTo(130);
    await liveBlock();
    await mempool.mine();
    await liveBlock();
    await keeper.close();
    expect(keeper.state).to.deep.include({ repayments: 1, reverted: 0 });
  });

  it("E2: says which repayment was undone in its block, and why", async () => {
    const lines: string[] = [];
    const mempool = aMempool(connection, USUAL);
    const log = createLogger("warn", {}, { write: (line) => lines.push(line) });
    const { keeper, liveBlock } = await start(mempool, KEEPER_KEY, log);
    await kept.moveEther(130);
    await liveBlock();

    await kept.aave.configurator.setReserveFlashLoaning(kept.tokens.USDC, false);
    await mempool.mine();
    await liveBlock();
    await keeper.close();

    expect(lines.join()).to.match(/deleverager.undone.*"reason":"FlashloanDisabled"/);
    expect(keeper.state).to.deep.include({ repayments: 0, reverted: 0 });
  });

  it("E3: spends less than a twentieth of a rival's gas on the loans that the rival was first at", async () => {
    const rivalKey = new SigningKey(id("rival"));
    await networkHelpers.setBalance(computeAddress(rivalKey), parseEther("10"));
    await aKeeper(kept, { key: rivalKey }).look();
    await openLoans(kept, 9);
    await kept.moveEther(130);

    const mempools = [aMempool(connection, USUAL), aMempool(connection, USUAL)] as const;
    const keepers = [await start(mempools[0], rivalKey), await start(mempools[1])];
    for (const { liveBlock } of keepers) await liveBlock();
    for (const { mine } of mempools) await mine();
    for (const { keeper } of keepers) await keeper.close();

    const [won, lost] = await Promise.all(
      mempools.map(({ mined }) => ethers.provider.getTransactionReceipt(mined[0]!.hash!)),
    );
    expect([lost!.from, lost!.status, lost!.logs.length]).to.deep.equal([KEEPER, 1, 0]);
    expect(20n * lost!.gasUsed).to.be.below(won!.gasUsed);

    const repaid = await kept.deleverager.queryFilter(kept.deleverager.filters.Deleveraged());
    const findOrder = ({ mined }: (typeof mempools)[0]) =>
      repaid
        .map(({ args }) => args.borrower.slice(2).toLowerCase())
        .sort((a, b) => mined[0]!.data.indexOf(a) - mined[0]!.data.indexOf(b));
    expect(repaid).to.have.length(10);
    expect(findOrder(mempools[0]), "the order of their loans").not.to.deep.equal(findOrder(mempools[1]));
  });
});
