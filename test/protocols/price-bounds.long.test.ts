// The second collateral stands for a wrapper that is worth 1.25 of a coin. Its bound is installed by the steps of `deploy`.
import { expect } from "chai";
import { ensureCreate2Factory } from "../../scripts/planning/create2-factory.ts";
import { planPriceBounds } from "../../scripts/deploy/targets/pool/price-bounds.ts";
import type { MarketInput } from "../../scripts/planning/core.ts";
import type { Reviewed } from "../../scripts/planning/listings.ts";
import { Plan, addressOf, carryOut, senderOf } from "../../scripts/planning/plan.ts";
import type { PriceSources } from "../../scripts/planning/price-sources.ts";
import type { BoundParameters } from "../../scripts/planning/schemas/price-bounds.ts";
import { aaveMarketAt } from "../../scripts/protocols/aave/deploy.ts";
import { openAavePrices } from "../../scripts/protocols/aave/prices.ts";
import { onComet } from "../../scripts/protocols/comet/deploy.ts";
import { openPool } from "../../scripts/protocols/compound-v2/pool.ts";
import { openCompoundV2Prices } from "../../scripts/protocols/compound-v2/prices.ts";
import { aFeed } from "../fixtures/aBound.ts";
import { succeeds } from "./row.ts";
import { openRow } from "./suite.ts";
import type { GuardedPool, WorldOf } from "./suite.ts";

const RATE = 1.25;
const NO_POLICIES = { steward: {}, guardian: {}, reserves: { USDC: { decimals: 6 } } };

const reviewedWith = (tokens: Reviewed["tokens"], feeds = {}): Reviewed =>
  ({ parameters: NO_POLICIES, tokens, feeds }) as unknown as Reviewed;

/** Each resolves with the pool's feed of the wrapper too. */
const OPENERS = {
  async aave(reader: Plan, { pool }: GuardedPool): Promise<[PriceSources, string]> {
    const aave = pool.world as WorldOf<"aave">;
    const market = await aaveMarketAt(reader, aave.providerAddress, aave);

    return [await openAavePrices(reader, market, pool.owner.address), aave.feeds["WETH"]!];
  },

  async compoundV2(reader: Plan, { pool }: GuardedPool): Promise<[PriceSources, string]> {
    const { weth } = pool.world as WorldOf<"compoundV2">;
    const addresses = { comptroller: pool.address, pauseGuardian: pool.owner.address };

    return [
      await openCompoundV2Prices(await openPool(reader, addresses, reviewedWith({ WETH: weth.asset }))),
      addressOf(weth.feed),
    ];
  },

  async comet(reader: Plan, { pool }: GuardedPool): Promise<[PriceSources, string]> {
    const { configurator, proxyAdmin, base, weth } = pool.world as WorldOf<"comet">;
    const addresses = {
      market: pool.address,
      configurator: addressOf(configurator),
      proxyAdmin: addressOf(proxyAdmin),
      pauseGuardian: pool.owner.address,
    };
    const protocol = await onComet(
      reader,
      addresses,
      reviewedWith({ USDC: base.address }, { USDC: base.feedAddress }),
    );

    return [await protocol.openPriceSources!(), weth.feedAddress];
  },
};

async function aWrapper(name: keyof typeof OPENERS) {
  const guarded = await openRow(name);
  const { connection, pool } = guarded;
  const { ethers, networkHelpers } = connection;
  const wrapper = pool.collaterals[1];
  const [base, rate, witness] = [
    await aFeed(connection, wrapper.usd / RATE),
    await aFeed(connection, RATE, 18),
    await aFeed(connection, wrapper.usd),
  ];
  const line = { start: RATE, since: await networkHelpers.time.latest(), growthBps: 3_00 };
  await ensureCreate2Factory(pool.owner);

  /** Resolves with the plan's steps, which nobody has sent yet. */
  async function plan(pricedBy: BoundParameters["pricedBy"]) {
    const planned = new Plan(ethers.provider, "bounds");
    const [sources, feed] = await OPENERS[name](planned, guarded);
    const bound: BoundParameters = {
      feed,
      base: base.address,
      pricedBy,
      line,
      rate: { source: rate.address, call: "latestAnswer()", decimals: 18 },
      ...(pricedBy === "market" && { witness: { feed: witness.address } }),
    };
    const market = { tokens: { WETH: wrapper.asset }, openPriceSources: () => Promise.resolve(sources) };
    const { steps } = (await planPriceBounds(planned, {
      market,
      parameters: { bounds: { WETH: bound } },
    } as unknown as MarketInput))!;

    return { creation: planned.steps, steps };
  }

  const send = async (steps: Plan["steps"] | readonly Plan["steps"][number][]) =>
    carryOut(steps, await senderOf(pool.owner));

  async function install(pricedBy: BoundParameters["pricedBy"]): Promise<void> {
    const { creation, steps } = await plan(pricedBy);

    expect(await send([...creation, ...steps])).to.deep.equal([]);
  }

  const holder = await ethers.provider.getSigner(10);
  await wrapper.supply(holder, 100_000);
  await wrapper.borrow(holder, 60_000);

  /** Whether an action works, on a copy of the chain. */
  async function isPossible(act: () => Promise<unknown>): Promise<boolean> {
    const snapshot = await networkHelpers.takeSnapshot();
    const hasWorked = await succeeds(act());
    await snapshot.restore();

    return hasWorked;
  }

  /** The coin's price moves to a share of its first, and the wrapper's feed reports a share of the right price. */
  async function setPrices(coin: number, reported = 1): Promise<void> {
    await base.set((coin * wrapper.usd) / RATE);
    await witness.set(coin * wrapper.usd);
    await wrapper.setPrice(reported * coin * wrapper.usd);
  }

  /** The highest share at which the loan can be liquidated, to a thousandth. */
  async function findDue(setShare: (share: number) => Promise<unknown>): Promise<number> {
    let [due, sound] = [0.5, 1];
    while (sound - due > 0.001) {
      const share = (due + sound) / 2;
      await setShare(share);
      if (await isPossible(() => wrapper.liquidate(holder))) due = share;
      else sound = share;
    }

    return due;
  }

  return { wrapper, holder, rate, witness, plan, send, install, isPossible, setPrices, findDue };
}

for (const name of Object.keys(OPENERS) as (keyof typeof OPENERS)[])
  describe(`A wrapper behind a bound: ${name}`, function () {
    this.timeout(300_000);

    it("B1 lends nothing that its collateral does not cover, from the first block at USD 5.8 billion", async () => {
      const { wrapper, holder, install, isPossible, setPrices } = await aWrapper(name);
      const tryTaking = async (): Promise<boolean[]> => {
        await setPrices(1, 5.8e9 / wrapper.usd);
        return [
          await isPossible(() => wrapper.borrow(holder, 21_000)),
          await isPossible(() => wrapper.withdraw(holder, 30_000)),
        ];
      };

      expect(await tryTaking(), "without a bound").to.deep.equal([true, true]);

      await setPrices(1);
      await install("rate");
      expect(await tryTaking()).to.deep.equal([false, false]);
    });

    it("B2 liquidates no loan with a health above 1.005 while its feed is 2.85 % low", async () => {
      const { install, setPrices, findDue } = await aWrapper(name);
      const right = await findDue((share) => setPrices(share));
      const readExcess = async (): Promise<number> =>
        (await findDue((share) => setPrices(share, 0.9715))) / right - 1;

      expect(await readExcess(), "without a bound").to.be.above(0.027);

      await setPrices(1);
      await install("rate");
      expect(await readExcess()).to.be.below(0.005 + 0.002);
    });

    it("B2 B3 is liquidated as without a bound in a slashing, and at a discount on the market", async () => {
      const { wrapper, rate, witness, install, setPrices, findDue } = await aWrapper(name);
      const right = await findDue((share) => setPrices(share));

      await setPrices(1);
      await install("rate");
      const slashed = await findDue((share) =>
        Promise.all([rate.set(share * RATE), wrapper.setPrice(share * wrapper.usd)]),
      );

      await Promise.all([rate.set(RATE), setPrices(1)]);
      await install("market");
      const discounted = await findDue((share) =>
        Promise.all([witness.set(share * wrapper.usd), wrapper.setPrice(share * wrapper.usd)]),
      );

      expect([slashed, discounted]).to.deep.equal([right, right]);
    });

    it("B5 is not installed while that would move the price, or over another source than was reviewed", async () => {
      const { plan, send, install, setPrices } = await aWrapper(name);
      const { creation, steps } = await plan("rate");
      await send(creation);

      await setPrices(1, 1.02);
      expect(await succeeds(send(steps))).to.equal(false);

      await setPrices(1);
      await install("market");
      expect(await succeeds(send(steps))).to.equal(false);
    });
  });
