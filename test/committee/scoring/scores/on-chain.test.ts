import { expect } from "chai";
import { id } from "ethers";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { uniformFrom } from "../../../../committee/lib/random.ts";
import { ALL_COLLATERAL, MARKET_KIND } from "../../../../committee/chain/roster.ts";
import { scorePools } from "../../../../committee/scoring/scores/pool.ts";
import { DAY, PROTOCOLS, aMarketOf } from "../../pool/aMarketOf.ts";
import type { Market } from "../../pool/aMarketOf.ts";
import { FIRST_RUNG, aForecaster } from "./aRandomPool.ts";

const FEED: Hex = `0x${"fe".repeat(20)}`;

for (const protocol of PROTOCOLS) {
  describe(`The score of random loans that are read from ${protocol}`, function () {
    this.timeout(300_000);
    let market: Market;
    before(async () => {
      market = await aMarketOf(protocol);
    });
    beforeEach(() => market.reset());

    /** Two to six loans against a collateral of 200 USD. The first is the largest, and owes 70 % of it. */
    const openLoans = async (seed: number) => {
      const uniform = uniformFrom(seed);
      await market.open(0, 300n, 42_000n);
      for (let i = 1, count = 2 + Math.floor(5 * uniform()); i < count; i++) {
        const tokens = BigInt(5 + Math.floor(100 * uniform()));
        await market.open(i, tokens, tokens * BigInt(20 + Math.floor(80 * uniform())));
      }
      return uniform;
    };

    /** Of all collateral and of the one that is held, by a node that has just started. */
    const scoresAt = async (depthUsd: number) => {
      const held = lowerHex(market.held.token);
      const { pools: readings = [] } = await market
        .startNode({ assets: { [held]: { feed: FEED, depthUsd } } })
        .take();
      const event = {
        kind: MARKET_KIND.Pool,
        target: lowerHex(market.pool),
        thresholdBps: 10,
        horizonSeconds: DAY,
        referenceFeed: FEED,
      };
      const markets = [ALL_COLLATERAL, held].map((subject) => ({
        ...event,
        subject,
        id: id(subject) as Hex,
      }));
      return scorePools(markets, { ...aForecaster(), round: 7n, readings });
    };
    const bpsAt = async (depthUsd: number) => (await scoresAt(depthUsd)).map(({ scoreBps }) => scoreBps!);

    for (const seed of [1, 2, 3]) {
      it(`P1 P3: is low while they are sound, and certain once one is under water, with any buyers and after a gift (seed ${seed})`, async () => {
        const uniform = await openLoans(seed);
        expect(Math.max(...(await bpsAt(0)))).to.be.below(FIRST_RUNG);
        await market.pass(2 * DAY);
        await market.setPrice(5 + 130 * uniform());
        for (const depthUsd of [0, 50, 1e9]) expect(await bpsAt(depthUsd)).to.deep.equal([100_00, 100_00]);
        await market.give(0, 1n);
        expect(await bpsAt(0)).to.deep.equal([100_00, 100_00]);
      });

      it(`P2 P3: is low again once the loss is old, and a gift does not renew it (seed ${seed})`, async () => {
        const uniform = await openLoans(seed);
        await market.setPrice(1);
        // Interest makes a little new bad debt each day; a block of a day ago lets the node see the rest as old.
        await market.pass(20 * DAY);
        await market.pass(DAY);
        await market.give(0, BigInt(1 + Math.floor(300 * uniform())));
        const scores = await scoresAt(1e9);
        expect(Math.max(...scores.map(({ scoreBps }) => scoreBps!))).to.be.below(FIRST_RUNG);
        expect(scores[0]!.pool!.oldBadDebtUsd).to.be.above(39_000);
      });

      it(`P4: is the same, unflagged, if the feed of an asset that no loan uses is switched off (seed ${seed})`, async () => {
        await openLoans(seed);
        await market.setPrice(100);
        await market.switchOff(market.unused.feed);
        for (const score of await scoresAt(0))
          expect(score).to.include({ scoreBps: 100_00, degraded: false });
      });
    }
  });
}
