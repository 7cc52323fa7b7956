import { expect } from "chai";
import { uniformFrom } from "../../../committee/lib/random.ts";
import { usdIn } from "../../../committee/pool/loan.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aBorrowerStore } from "./aLendingPool.ts";
import { PROTOCOLS, aMarketOf } from "./aMarketOf.ts";
import type { Market } from "./aMarketOf.ts";

for (const protocol of PROTOCOLS) {
  describe(`The total debt on ${protocol}`, () => {
    let market: Market;
    before(async () => (market = await aMarketOf(protocol)));
    beforeEach(() => market.reset());

    it("P4: shows the borrowers that a late fromBlock misses, until it is corrected", async () => {
      const { connection, open, startNode } = market;
      const random = uniformFrom(PROTOCOLS.indexOf(protocol) + 1);
      const debts = Array.from({ length: 5 }, () => 500 + Math.floor(10_000 * random()));
      const missed = 1 + Math.floor(3 * random());
      let fromBlock = 0;
      for (const [borrower, usd] of debts.entries()) {
        if (borrower === missed) fromBlock = (await connection.ethers.provider.getBlockNumber()) + 1;
        await open(borrower, 100n, BigInt(usd));
      }
      await connection.networkHelpers.mine(200);
      const sumOf = (all: readonly number[]) => all.reduce((sum, usd) => sum + usd, 0);
      const kept = aBorrowerStore();
      let forgotten = 0;
      const forgetAccounts: typeof kept.forgetAccounts = (pool) => {
        forgotten += 1;
        kept.forgetAccounts(pool);
      };
      const { read, store } = startNode({ fromBlock, store: { ...kept, forgetAccounts } });
      for (let round = 0; round < 3; round++) {
        const { loans, totalDebtUsd, doubts, disagreeing } = await read();
        expectNearly(totalDebtUsd, sumOf(debts), 0.5);
        expectNearly(sumOf(loans.map(({ debt }) => usdIn(debt))), sumOf(debts.slice(missed)), 0.5);
        expect(disagreeing).to.have.length(1);
        expect(doubts!.join()).to.include(
          `The borrowers of $${sumOf(debts.slice(0, missed)).toLocaleString("en-US")} of`,
        );
        await connection.networkHelpers.mine(100);
      }
      expect(forgotten, "times that all accounts were read again").to.equal(0);
      const { loans, doubts, disagreeing } = await startNode({ store }).read();
      expect([loans.length, doubts, disagreeing]).to.deep.equal([5, [], []]);
    });

    it("P4: shows a change that the endpoint left out of its logs, which the next reading mends", async () => {
      const { connection, open, startNode } = market;
      await open(0, 100n, 1_000n);
      await connection.networkHelpers.mine(100);
      let isSilent = false;
      const { read } = startNode({
        tamper: (method) => (isSilent && method === "eth_getLogs" ? [] : undefined),
      });
      await read();
      await open(0, 1n, 4_000n);
      await connection.networkHelpers.mine(100);
      isSilent = true;
      const stale = await read();
      expectNearly(stale.totalDebtUsd, 5_000, 0.5);
      // On Compound v2 each reading asks for every debt, so the total is right and only the collateral is stale.
      expect(stale.disagreeing).to.have.length(protocol === "compoundV2" ? 1 : 2);
      isSilent = false;
      const mended = await read();
      expectNearly(usdIn(mended.loans[0]!.debt), 5_000, 0.5);
      expect([mended.disagreeing, mended.doubts]).to.deep.equal([[], []]);
    });
  });
}
