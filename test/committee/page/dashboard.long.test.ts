import { expect } from "chai";
import { ChainError } from "../../../committee/chain/errors.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { openDashboard } from "../../../committee/page/dashboard/routes.ts";
import type { PoolOverview } from "../../../committee/page/dashboard/types.ts";
import { eventually } from "../../fixtures/committee/aCommittee.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { HOUR, PROTOCOLS, aMarketOf, pushPrice } from "../pool/aMarketOf.ts";
import type { Market, NodeOptions } from "../pool/aMarketOf.ts";

function aDashboard(market: Market, options: NodeOptions = {}) {
  const { rpc, store, readers } = market.startNode(options);
  const config = {
    chain: { multicall: lowerHex(market.multicall) },
    pools: readers.map((reader) => reader.config),
  };
  const { routes, keepUp } = openDashboard({
    config,
    rpc,
    store,
    log: silentLogger,
    clock: { now: () => 0 },
  });
  const ask = async (): Promise<PoolOverview> => (await routes["/api/dashboard"]()).pools[0]!;

  /** A minute later, once both readings have ended. */
  async function read(): Promise<PoolOverview> {
    const time = await market.pass(60);
    await eventually("the pool is read", async () => {
      const { loans, totals } = await ask();
      return [loans, totals].every(({ last, hasFailed }) => hasFailed || last?.time === time);
    });

    return ask();
  }

  return { ask, read, keepUp };
}

for (const protocol of PROTOCOLS) {
  describe(`The dashboard of a pool of ${protocol}`, () => {
    let market: Market;
    before(async () => (market = await aMarketOf(protocol)));

    // Each has USD 20,000 of collateral.
    beforeEach(async () => {
      await market.reset();
      await market.open(0, 100n, 14_500n);
      await market.open(1, 100n, 4_000n);
    });

    it("gives the debt, and what falls would liquidate and lose, although the lent dollar has a feed", async () => {
      const { read } = aDashboard(market, {
        assets: { [market.lent.token]: { feed: market.lent.feed, depthUsd: 0 } },
      });
      await read();
      const { totals, loans } = await read();
      const { falls, collaterals, flags } = loans.last!;

      expectNearly(totals.last!.borrowedUsd, 18_500, 2);
      expect(totals.last!.suppliedUsd).to.be.at.least(199_999);
      expect(loans.last).to.include({ count: 2, judgedShare: 1, dueUsd: 0, badDebtUsd: 0 });
      expect(falls.map(({ liquidatedUsd, badDebtUsd }) => [liquidatedUsd > 0, badDebtUsd > 0])).to.deep.equal(
        [
          [false, false],
          [true, false],
          [true, true],
        ],
      );
      expect(collaterals[lowerHex(market.held.token)]!.distances.map((group) => group.loans)).to.deep.equal([
        0, 0, 0, 1, 0, 0, 1,
      ]);
      expect(loans.last!.deepFalls).to.have.length(3);
      expect(flags.join()).to.include("assume USD 500,000");

      await market.setPrice(160);
      expectNearly((await read()).loans.last!.dueUsd, 14_500, 2);
    });

    if (protocol === "morpho") {
      it("gives a day's change of a price without a feed, from a sample that it took unvisited before a restart", async () => {
        const { store } = market.startNode();
        await market.pass(HOUR - ((await market.pass(1)) % HOUR));
        const unvisited = aDashboard(market, { store });
        await unvisited.keepUp();

        await market.pass(24 * HOUR);
        await market.setPrice(170);
        const { reserves } = (await aDashboard(market, { store }).read()).totals.last!;

        expect(reserves.find(({ asset }) => asset === lowerHex(market.held.token))!.changeBps).to.equal(
          -15_00,
        );
      });
    }

    if (protocol !== "aave") return;

    it("says which share of the debt it has judged if it misses a borrower", async () => {
      const fromBlock = await market.connection.ethers.provider.getBlockNumber();
      await market.connection.networkHelpers.mine(200);

      const { loans } = await aDashboard(market, { fromBlock }).read();

      expectNearly(loans.last!.judgedShare, 4_000 / 18_500, 0.001);
    });

    it("gives no total if a supplied asset has no price", async () => {
      await market.switchOff(market.held.feed);

      const { totals, loans } = await aDashboard(market).read();

      expect([totals.last!.suppliedUsd, loans.last!.judgedShare]).to.deep.equal([null, 0]);
    });

    it("gives a day's change of a price from its feed, and none once the feed is stale", async () => {
      const { read } = aDashboard(market);
      const readChange = async () =>
        (await read()).totals.last!.reserves.find(({ asset }) => asset === lowerHex(market.held.token))!
          .changeBps;

      for (let hour = 0; hour < 27; hour++) {
        await market.pass(HOUR);
        await pushPrice(market.connection, market.held.feed, hour < 24 ? 200 : 170);
      }
      expect(await readChange()).to.equal(-15_00);

      await market.pass(20 * HOUR);
      expect(await readChange()).to.equal(null);
    });

    it("reads once a minute however many ask, and keeps the last figures with their time after a failure", async () => {
      let requests = 0;
      let isDown = false;
      const { ask, read } = aDashboard(market, {
        tamper: (method) => {
          if (method === "eth_getBlockByNumber") return;
          requests += 1;
          if (isDown) throw new ChainError("RPC_REFUSED", "The endpoint refuses.");
        },
      });
      const { loans } = await read();

      requests = 0;
      await market.pass(12);
      for (let visitor = 0; visitor < 50; visitor++) await ask();
      expect(requests).to.equal(0);

      isDown = true;
      expect((await read()).loans).to.deep.equal({ last: loans.last, hasFailed: true });
    });

    it("reads the totals at the block of the loans, although it has read them a moment before", async () => {
      const { ask, keepUp } = aDashboard(market);
      await keepUp();
      await market.pass(12);

      await eventually("both are of one block", async () => {
        const { loans, totals } = await ask();
        return loans.last !== null && loans.last.block === totals.last?.block;
      });
    });

    it("begins with the rounds' book, and leaves that book as it was", async () => {
      await market.connection.networkHelpers.mine(200);
      const rounds = market.startNode();
      await rounds.read();
      const stored = structuredClone(rounds.store.borrowersOf(lowerHex(market.pool)));
      await market.open(2, 100n, 1_000n);

      const fromBlock = await market.connection.ethers.provider.getBlockNumber();
      const { loans } = await aDashboard(market, { store: rounds.store, fromBlock }).read();

      expect(loans.last).to.include({ count: 3, judgedShare: 1 });
      expect(rounds.store.borrowersOf(lowerHex(market.pool))).to.deep.equal(stored);
    });
  });
}
