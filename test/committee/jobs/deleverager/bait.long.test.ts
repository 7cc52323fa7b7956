import { expect } from "chai";
import { SigningKey, computeAddress, id, parseEther } from "ethers";
import { network } from "hardhat";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { KEEPER, aKeeper, deploySelling, openLoans } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";
import { aheadOfEachTransaction, openBait, openGreedyLoan } from "./strangers.ts";
import type { Bait } from "./strangers.ts";

const BLOCK_MS = 12_000;
const STANDING_BLOCKS = 10;

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("A keeper among strangers' pools", function () {
  this.timeout(300_000);
  let kept: Selling;
  beforeEach(async () => {
    kept = await networkHelpers.loadFixture(deploySelling);
    await kept.protect();
    await aKeeper(kept).look();
    await kept.moveEther(130);
  });

  /** Each is far deeper than the honest pool. */
  async function openBaits(
    asset: string,
    paid: string,
    price: number,
    fees: readonly number[],
  ): Promise<Bait[]> {
    const baits = [];
    for (const fee of fees)
      baits.push(await openBait(kept.exchange, { asset, paid, price, fee, depth: 1e9 }));
    return baits;
  }

  /** All positions are there in every look, and gone for every transaction. Resolves with the keeper's transactions. */
  async function play(baits: readonly Bait[], looks: number, more?: Tamper) {
    const pull = aheadOfEachTransaction(connection, async () => {
      for (const bait of baits) await bait.pull();
    });
    const node = aKeeper(kept, { tamper: (...request) => more?.(...request) ?? pull(...request) });

    for (let look = 0; look < looks; look++) {
      // The last block of a look holds all positions, as a stranger's one transaction would lay them.
      for (const bait of baits) await bait.pull();
      for (const bait of baits) await bait.lay();
      await node.look(BLOCK_MS);
    }
    return { ...node, sent: (await ethers.provider.getTransactionCount(KEEPER)) - 1 };
  }

  const readSold = async (pool: string): Promise<bigint> => (await kept.token("WETH")).balanceOf(pool);

  /** An honest pool that is shallower and cheaper than the fixture's. */
  async function openCheaperPool(fee = 100) {
    const pool = await kept.exchange.open(kept.tokens.WETH, kept.tokens.USDC, 130, 500_000, fee);
    await pool.moveTo(130.2);
    await networkHelpers.mine(STANDING_BLOCKS);
    return pool;
  }

  it("K9: spends nothing on deeper baits in all other fee tiers", async () => {
    await openLoans(kept, 3);
    const baits = await openBaits(
      kept.tokens.WETH,
      kept.tokens.USDC,
      131,
      [100, 200, 300, 400, 3_000, 10_000],
    );

    const { keeper, sent } = await play(baits, 1);

    expect(keeper.state).to.deep.include({ repayments: 4, failureGas: 0 });
    expect(sent).to.equal(1);
  });

  it("K9: finds the honest route through two pools behind baits on both hops", async () => {
    const { tokens, stranger: owner } = kept;
    await kept.deleverager.connect(kept.borrower).revoke();
    await kept.supply(owner, "wstETH", 100);
    await kept.borrow(owner, "USDC", 10_000);
    await kept.protect({ collaterals: [tokens.wstETH] }, owner);
    await kept.setPrice("wstETH", 130);
    await kept.exchange.open(tokens.wstETH, tokens.WETH, 1, 5_000);
    const baits = [
      ...(await openBaits(tokens.wstETH, tokens.WETH, 1, [100, 200, 300])),
      ...(await openBaits(tokens.WETH, tokens.USDC, 130, [100, 200, 300])),
    ];

    const { keeper } = await play(baits, 1);

    expect(keeper.state).to.deep.include({ repayments: 1, failureGas: 0 });
  });

  it("K9: learns from the failures alone where the endpoint gives no logs", async () => {
    const baits = await openBaits(kept.tokens.WETH, kept.tokens.USDC, 130, [100]);
    const refuseLogs: Tamper = (method) =>
      method === "eth_getLogs" ? Promise.reject(new ChainError("RPC_REFUSED", "no logs")) : undefined;

    const { keeper, sent } = await play(baits, 4, refuseLogs);

    expect(keeper.state.repayments).to.equal(1);
    expect(sent).to.be.within(2, 4);
  });

  it("K9: risks two orders on a bait while the deep pool pays too little, and then avoids it", async () => {
    await openLoans(kept, 5);
    await kept.ether.moveTo(125);
    const baits = await openBaits(kept.tokens.WETH, kept.tokens.USDC, 130, [100]);

    const { keeper, sent, look } = await play(baits, 4);
    expect(sent).to.equal(1);
    expect(keeper.state.failureGas).to.be.within(500_000, 2_000_000);

    await kept.ether.moveTo(130);
    await look(BLOCK_MS);
    expect(keeper.state.repayments).to.equal(6);
  });

  it("K9: falls back to the deep pool after a standing one has failed once", async () => {
    const pool = await openCheaperPool();
    const tamper = aheadOfEachTransaction(connection, () => pool.moveTo(120));
    const { look, keeper } = aKeeper(kept, { tamper });

    await look();
    expect(keeper.state.repayments).to.equal(0);

    await pool.moveTo(130.2);
    await look(BLOCK_MS);
    expect(keeper.state.repayments).to.equal(1);
  });

  it("K9: stays with the deep pool after a stranger has made it fail once, and does not turn to a bait", async () => {
    const [bait] = await openBaits(kept.tokens.WETH, kept.tokens.USDC, 131, [100]);
    let prices = [120, 130];
    const tamper = aheadOfEachTransaction(connection, async () => {
      await bait!.pull();
      await kept.ether.moveTo(prices[0]!);
      prices = prices.slice(1);
    });
    const { look, keeper } = aKeeper(kept, { tamper });

    for (const repayments of [0, 1]) {
      await kept.ether.moveTo(130);
      await bait!.lay();
      await look(BLOCK_MS);
      expect(keeper.state.repayments).to.equal(repayments);
    }
  });

  it("K9: comes back to the deep pool at once where a decoy has made it fail again and again", async () => {
    await kept.deleverager.connect(kept.borrower).revoke();
    const { allow } = await openGreedyLoan(kept, 0, 100);
    const baits: Bait[] = [];
    const tamper = aheadOfEachTransaction(connection, async () => {
      await allow(0.001);
      for (const bait of baits) await bait.pull();
    });
    baits.push(...(await openBaits(kept.tokens.WETH, kept.tokens.USDC, 130, [100, 200, 300])));
    const { look, keeper } = aKeeper(kept, { tamper });
    for (const bait of baits) await bait.lay();
    for (const bait of baits) await bait.pull();
    for (let looks = 0; looks < 8; looks++) {
      await allow(50);
      await look(BLOCK_MS);
    }

    await kept.protect();
    for (let looks = 0; looks < 2; looks++) {
      for (const bait of baits) await bait.lay();
      await look(BLOCK_MS);
    }

    expect(keeper.state.repayments).to.equal(1);
  });

  it("K9: goes on with the deep pool after it has failed, where the next in rank pays too little", async () => {
    await (await openCheaperPool()).moveTo(126);
    let isAttacked = true;
    const tamper = aheadOfEachTransaction(connection, () => kept.ether.moveTo(isAttacked ? 120 : 130));
    const { look, keeper } = aKeeper(kept, { tamper });
    for (let looks = 0; looks < 3; looks++) {
      await look(BLOCK_MS);
      await kept.ether.moveTo(130);
    }
    expect(keeper.state.repayments).to.equal(0);

    isAttacked = false;
    await look(BLOCK_MS);
    expect(keeper.state.repayments).to.equal(1);
  });

  for (const others of [0, 5])
    it(`K10: probes the only pool now and then while it fails, and then repays ${others + 1} loan(s)`, async () => {
      await openLoans(kept, others);
      let isFailing = true;
      const tamper = aheadOfEachTransaction(connection, async () => isFailing && kept.ether.moveTo(120));
      const { look, keeper } = aKeeper(kept, { tamper, settings: { failureGasPerHour: 6_000_000 } });
      const countSent = async (looks: number, afterMs: number): Promise<number> => {
        const before = await ethers.provider.getTransactionCount(KEEPER);
        for (let done = 0; done < looks; done++) {
          await look(afterMs);
          await kept.ether.moveTo(130);
        }
        return (await ethers.provider.getTransactionCount(KEEPER)) - before;
      };

      await countSent(24, BLOCK_MS);
      expect(await countSent(3, BLOCK_MS)).to.equal(0);
      expect(await countSent(1, 600_000)).to.equal(1);
      expect(await countSent(3, BLOCK_MS)).to.equal(0);

      isFailing = false;
      await countSent(1, 600_000);
      // What is left of so small a budget has room for one order a batch.
      await countSent(others, BLOCK_MS);
      expect(keeper.state.repayments).to.equal(others + 1);
    });

  it("K9: holds it against no pool that a rival was first", async () => {
    const key = new SigningKey(id("rival"));
    await networkHelpers.setBalance(computeAddress(key), parseEther("10"));
    const pool = await openCheaperPool();
    const rival = aKeeper(kept, { key });
    let isRivalAwake = true;
    const tamper = aheadOfEachTransaction(connection, async () => isRivalAwake && rival.look());
    const { look, keeper } = aKeeper(kept, { tamper });
    await look();
    expect([keeper.state.repayments, rival.keeper.state.repayments]).to.deep.equal([0, 1]);

    isRivalAwake = false;
    await openLoans(kept, 1);
    await pool.moveTo(130.2);
    const before = await readSold(pool.address);
    await look(BLOCK_MS);
    expect(await readSold(pool.address)).to.be.above(before);
  });

  for (const fee of [200, 300, 400])
    it(`sells in a pool with a fee of ${fee} millionths`, async () => {
      await kept.ether.drain();
      await openCheaperPool(fee);
      const { look, keeper } = aKeeper(kept);

      await look();

      expect(keeper.state.repayments).to.equal(1);
    });

  describe("with so many ticks that a sale takes over 1.5 million gas", () => {
    async function openRoughPool() {
      const pool = await kept.exchange.open(kept.tokens.WETH, kept.tokens.USDC, 131, 1, 100);
      for (let tick = 0; tick < 70; tick++)
        await pool.add(131 * 0.9999 ** (tick + 1), 131 * 0.9999 ** tick, 10_000);
      await pool.add(120, 131 * 0.9999 ** 70, 100_000);
      await networkHelpers.mine(STANDING_BLOCKS);
      return pool;
    }

    it("K9: leaves such a pool for the deep one in the same look", async () => {
      const pool = await openRoughPool();
      const before = await readSold(pool.address);
      const { look, keeper } = aKeeper(kept);

      await look();

      expect([keeper.state.repayments, await readSold(pool.address)]).to.deep.equal([1, before]);
    });

    it("K11: simulates again with more gas where it is the only pool", async () => {
      await kept.ether.drain();
      await openRoughPool();
      const { look, keeper } = aKeeper(kept);

      await look();

      expect(keeper.state.repayments).to.equal(1);
      expect((await ethers.provider.getBlock("latest"))!.gasUsed).to.be.above(1_500_000);
    });
  });
});
