import { expect } from "chai";
import { AbiCoder, concat, keccak256, toBeHex } from "ethers";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { aMarketOf, pushPrice } from "../../pool/aMarketOf.ts";
import { aUniswapFactory } from "./aUniswapPool.ts";
import { aWatchedPool, aWatcher } from "./aWatchedPool.ts";
import type { WatchedPool } from "./aWatchedPool.ts";

describe("A watcher on real contracts", () => {
  let world: WatchedPool;
  before(async () => {
    world = await aWatchedPool();
  });
  afterEach(() => world.reset());

  const watch = (sources: object, sections = {}) =>
    aWatcher(world, { tripwires: { assets: { [world.link]: sources } }, ...sections });
  /** Its only position has stood between these prices. */
  const aV3Pool = async (from: number, to: number) => {
    const uniswap = await aUniswapFactory(world.connection);
    const pool = await uniswap.open(world.link, world.usdc, 4);
    const burn = await pool.add(from, to, 1e6);
    await uniswap.stand();
    return { ...pool, burn };
  };

  it("W1 finds the pool's own feed behind an adapter that has no getter", async () => {
    const { connection, aave, dao, link } = world;
    const feed = await (await connection.ethers.deployContract("ScriptedAggregator")).getAddress();
    await pushPrice(connection, feed, 4);
    const [adapter, own] = [toBeHex(0xada, 20), lowerHex(aave.feeds["LINK"]!)];
    // It passes every call on to the feed.
    await connection.networkHelpers.setCode(
      adapter,
      concat(["0x365f5f375f5f365f73", own, "0x5afa3d5f5f3e6029575f5ffd5b3d5ff3"]),
    );
    await aave.oracle.connect(dao).setAssetSources([link], [adapter]);
    await pushPrice(connection, own, 4);
    const { coverageOf, tripsWithin } = await watch({ feeds: [own, feed] });
    expect(coverageOf("LINK").secondPrices).to.equal(1);
    expect(coverageOf("LINK").faults.join()).to.contain(own).and.contain("is the pool's own");
    await pushPrice(connection, feed, 1);
    expect(await tripsWithin(2)).to.deep.equal(["LINK price-gap"]);
  });

  it("W1 does not count a named feed that passes the pool's own on and has no getter", async () => {
    const copy = toBeHex(0xada, 20);
    const own = lowerHex(world.aave.feeds["LINK"]!);
    await world.connection.networkHelpers.setCode(
      copy,
      concat(["0x365f5f375f5f365f73", own, "0x5afa3d5f5f3e6029575f5ffd5b3d5ff3"]),
    );
    await pushPrice(world.connection, own, 4);
    const { coverageOf, tripsWithin } = await watch({ feeds: [copy], exchanges: [world.deep.address] });

    await world.deep.quote(1);

    expect(await tripsWithin(2)).to.deep.equal(["LINK price-gap"]);
    expect(coverageOf("LINK").faults.join()).to.contain(copy).and.contain("is the pool's own");
  });

  describe("with two adapters that have no getter", () => {
    /** The pool's adapter reads LINK's feed, which nobody names. Gives a second adapter, of that feed or another one. */
    async function placeAdapters(shared: boolean): Promise<string> {
      const { connection, aave, dao, link } = world;
      const own = lowerHex(aave.feeds["LINK"]!);
      const other = await (await connection.ethers.deployContract("ScriptedAggregator")).getAddress();
      const pools = toBeHex(0xada, 20);
      const named = toBeHex(0xadb, 20);

      for (const [adapter, feed] of [
        [pools, own],
        [named, shared ? own : other],
      ] as const) {
        const code = concat(["0x365f5f375f5f365f73", feed, "0x5afa3d5f5f3e6029575f5ffd5b3d5ff3"]);
        await connection.networkHelpers.setCode(adapter, code);
        await pushPrice(connection, feed, 4);
      }
      await aave.oracle.connect(dao).setAssetSources([link], [pools]);
      return named;
    }

    it("W1 does not let them confirm each other where they read one hidden feed", async () => {
      const { tripsWithin } = await watch({
        feeds: [await placeAdapters(true)],
        exchanges: [world.deep.address],
      });

      await world.deep.quote(1);

      expect(await tripsWithin(2)).to.deep.equal(["LINK price-gap"]);
    });

    for (const shared of [true, false])
      it(`W1 doubts one that failed in a trace, until the next survey finds ${shared ? "one feed" : "two feeds"}`, async () => {
        const { ethers, networkHelpers } = world.connection;
        const named = await placeAdapters(shared);
        const code = await ethers.provider.getCode(named);
        // It answers `decimals` with 8, and reverts on anything else.
        await networkHelpers.setCode(named, "0x5f3560e01c63313ce567146011575f5ffd5b60085f5260205ff3");
        const { watcher, deps, tripsWithin, coverageOf } = await watch({ feeds: [named] });

        await networkHelpers.setCode(named, code);
        await tripsWithin(2);
        expect(coverageOf("LINK").isBlind).to.equal(true);

        await watcher.refresh(await deps.rpc.head(deps.signal));
        await tripsWithin(2);
        expect(coverageOf("LINK").isBlind).to.equal(shared);
      });

    for (const shared of [true, false])
      it(`W1 W8 calls the asset ${shared ? "blind if they read one feed" : "watched if they read two feeds"}`, async () => {
        const { coverageOf } = await watch({ feeds: [await placeAdapters(shared)] });

        expect(coverageOf("LINK").isBlind).to.equal(shared);
      });
  });

  it("W2 takes no price from a pool of Uniswap v3 that a swap of no tokens has moved", async () => {
    const pool = await aV3Pool(3.9, 4.1);
    const { tripsWithin, coverageOf } = await watch({ exchanges: [pool.address] });
    expect(coverageOf("LINK").isBlind).to.equal(false);
    await pool.burn();
    expect(await pool.moveTo(1)).to.deep.equal([0, 0]);
    expect(await tripsWithin(2)).to.deep.equal([]);
    expect(coverageOf("LINK").isBlind).to.equal(true);
  });

  describe("reads the price of", () => {
    it("a real pool of Uniswap v3", async () => {
      const pool = await aV3Pool(0, Infinity);
      const { watcher, tripsWithin } = await watch({ exchanges: [pool.address] });
      await pool.moveTo(1);
      expect(await tripsWithin(1)).to.deep.equal(["LINK price-gap"]);
      expect(watcher.findings()[0]!.trip.expected).to.be.within(0.9999, 1.0001);
    });

    it("a real pool of Uniswap v4", async () => {
      const WIDE = [-887_220, 887_220] as const;
      /** The square root of the second token's units for one of the first, and a liquidity of 100 million dollars a side. */
      const rootAt = (usd: number) => Math.sqrt((usd / 1e12) ** (world.link < world.usdc ? 1 : -1));
      const limitAt = (usd: number) => BigInt(Math.round(rootAt(usd) * 2 ** 96));
      const LIQUIDITY = 5n * 10n ** 19n;
      const fund = async (desk: Parameters<typeof world.token.mint>[0]) => {
        for (const asset of [world.link, world.usdc])
          await (await world.connection.ethers.getContractAt("DemoToken", asset)).mint(desk, 2n ** 100n);
      };

      const { ethers } = world.connection;
      const manager = await ethers.deployContract("PoolManager", [world.stranger]);
      const [desk, views] = [
        await ethers.deployContract("PoolDesk", [manager]),
        await ethers.deployContract("V4Views", [manager]),
      ];
      const [currency0, currency1] = [world.link, world.usdc].sort() as [string, string];
      const key = { currency0, currency1, fee: 3_000, tickSpacing: 60, hooks: ethers.ZeroAddress };
      await fund(desk);
      await manager.initialize(key, limitAt(4));
      await views.keep(key);
      await desk.modifyLiquidity(key, {
        tickLower: WIDE[0],
        tickUpper: WIDE[1],
        liquidityDelta: LIQUIDITY,
        salt: ethers.ZeroHash,
      });
      await world.connection.networkHelpers.mine(140, { interval: 120 });
      const id = keccak256(
        AbiCoder.defaultAbiCoder().encode(
          ["address", "address", "uint24", "int24", "address"],
          Object.values(key),
        ),
      );
      const uniswapV4 = { positionManager: views.target, stateView: views.target };
      const { watcher, tripsWithin } = await watch(
        { exchanges: [id] },
        { pools: [{ pool: world.pool, assets: {}, uniswapV4 }] },
      );
      await desk.swap(key, {
        zeroForOne: world.link > world.usdc,
        amountSpecified: -(2n ** 90n),
        sqrtPriceLimitX96: limitAt(10),
      });
      expect(await tripsWithin(1)).to.deep.equal(["LINK price-gap"]);
      expect(watcher.findings()[0]!.trip.expected).to.be.within(9.999, 10.001);
    });

    for (const protocol of ["comet", "morpho"] as const) {
      it(`a pool of the protocol ${protocol}`, async () => {
        const market = await aMarketOf(protocol);
        await market.pass(7_200);
        await market.pass(12);
        const assets = { [market.lent.token]: { feed: market.lent.feed, depthUsd: 0 } };
        const { watcher, tripsWithin } = await aWatcher(market, { pools: [{ pool: market.pool, assets }] });
        await market.setPrice(700);
        await tripsWithin(1);
        const found = watcher
          .findings()
          .map(({ asset, rule, trip }) => [asset, rule, trip.expected, trip.found]);
        expect(found).to.deep.equal([[lowerHex(market.held.token), "price-jump", 200, 700]]);
      });
    }
  });
});
