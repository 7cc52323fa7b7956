import { expect } from "chai";
import { network } from "hardhat";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { GAP_RULES } from "../../../../committee/jobs/tripwires/rules.ts";
import { FACTORIES, findSecondPrices } from "../../../../scripts/assess/draft/reference-prices.ts";
import { readMarket } from "../../../../scripts/protocols/aave/draft.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { CORE_RESERVES } from "../../../fixtures/coreTerms.ts";
import { deployCore } from "../../../fixtures/deployCore.ts";
import { createDice } from "../../../simulator/dice.ts";
import type { Dice } from "../../../simulator/dice.ts";
import { pushPrice } from "../../pool/aMarketOf.ts";
import { aUniswapFactory } from "./aUniswapPool.ts";
import { aWatcher, NEVER } from "./aWatchedPool.ts";

/** FEED_SEEDS=20 tries more. */
const SEEDS = Number(process.env["FEED_SEEDS"] ?? 2);

/** Plain feeds, rates, composed prices, capped stablecoins, a coin that another's feed prices, and a fixed price. */
const TRADED = "WETH wstETH weETH LDO WBTC cbBTC tBTC USDC USDT USDe DAI sDAI GHO LINK AAVE".split(" ");
const FEEDS = "ETH/USD BTC/USD WBTC/BTC LDO/ETH USDC/USD USDT/USD DAI/USD LINK/USD AAVE/USD".split(" ");

/** Every seed has the deep pools that a draft by depth alone would choose for ether. */
const ETHER_POOLS: readonly Pair[] = [
  ["WETH", "USDC"],
  ["WETH", "wstETH"],
  ["WETH", "weETH"],
];

type Pair = readonly [string, string];

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const aCore = () => deployCore(connection, { loans: 4, idleUsd: 1_000 });
type Core = Awaited<ReturnType<typeof aCore>>;

async function readPrices({ aave, tokens }: Core): Promise<ReadonlyMap<string, number>> {
  const symbols = CORE_RESERVES.map(({ symbol }) => symbol);
  const prices = await aave.oracle.getAssetsPrices(symbols.map((symbol) => tokens[symbol]!));

  return new Map(symbols.map((symbol, place) => [symbol, Number(prices[place]) / 1e8]));
}

/** Opens honest pools of Uniswap v3 between seeded pairs, and lets `assess` find them. */
async function openPools(core: Core, dice: Dice) {
  const pairs = new Map(ETHER_POOLS.map((pair) => [pair.toSorted().join(), pair]));
  while (pairs.size < 20) {
    const [asset, paid] = [dice.pick(TRADED), dice.pick(["WETH", "USDC", "USDT", dice.pick(TRADED)])];
    if (asset !== paid) pairs.set([asset, paid].sort().join(), [asset, paid]);
  }

  const prices = await readPrices(core);
  const uniswap = await aUniswapFactory(connection);
  const pools = [];
  for (const [asset, paid] of pairs.values()) {
    const price = prices.get(asset)! / prices.get(paid)!;
    const pool = await uniswap.open(core.tokens[asset]!, core.tokens[paid]!, price);
    await pool.add(0.1 * price, 10 * price, (dice.between(2, 9) * 1e6) / prices.get(paid)!);
    pools.push({ ...pool, asset, paid, price });
  }

  const unused = await ethers.deployContract("CurvePool", [1, [ethers.ZeroAddress, ethers.ZeroAddress]]);
  const registry = await ethers.deployContract("ExchangeRegistry", [uniswap.address, unused]);
  await networkHelpers.setCode(FACTORIES[0]!, await ethers.provider.getCode(registry));
  await uniswap.stand();

  return pools;
}

async function draftSources({ pool, multicall }: Core) {
  const rpc = hardhatRpc(connection.provider);
  const pin = async () => {
    const block = await rpc.head(NEVER);
    return { block, at: { reader: rpc, multicall, blockHash: block.hash, signal: NEVER } };
  };
  const { reserves } = await readMarket(pool, (await pin()).at);

  return (await findSecondPrices(pool, reserves, {}, { chainId: 31_337, rpc, signal: NEVER, pin })).sources;
}

async function scaleFeed(core: Core, name: string, factor: number): Promise<void> {
  const feed = await ethers.getContractAt("ReplayFeed", core.feeds[name]!);
  const [, answer] = await feed.latestRoundData();

  await core.setPrice(name, (factor * Number(answer)) / 10 ** Number(await feed.decimals()));
}

/** The oracle itself tells which assets a feed prices. */
async function findAssetsOn(core: Core, feed: string): Promise<readonly string[]> {
  const snapshot = await networkHelpers.takeSnapshot();
  const before = await readPrices(core);
  await scaleFeed(core, feed, 0.5);
  const after = await readPrices(core);
  await snapshot.restore();

  return [...before.keys()].filter((symbol) => after.get(symbol)! < 0.9 * before.get(symbol)!);
}

describe("The tripwires on Core's reserves", function () {
  this.timeout(900_000);

  for (let seed = 1; seed <= SEEDS; seed++) {
    it(`W1 W9 with the drafted sources and any one feed broken, freeze no sound asset and miss no other (seed ${seed})`, async () => {
      const dice = createDice(seed);
      const core = await networkHelpers.loadFixture(aCore);
      const pools = await openPools(core, dice);
      const tripwires = {
        assets: await draftSources(core),
        rules: { "price-gap": "act", "stuck-price": "act" },
      };
      const { watcher, trips } = await aWatcher({ ...core, connection }, { tripwires });
      const symbolOf = (asset: Hex) => Object.keys(core.tokens).find((one) => core.tokens[one] === asset)!;

      const blind = watcher.coverage().flatMap(({ asset, isBlind }) => (isBlind ? symbolOf(asset) : []));
      expect(blind).not.to.include("WETH");

      const frozenAtAll = new Set<string>();
      for (const feed of FEEDS) {
        const snapshot = await networkHelpers.takeSnapshot();
        const broken = await findAssetsOn(core, feed);

        // The feed is stuck while the market falls or rises, or it reports too little while the market stands.
        const isStuck = dice.chance(0.7);
        const factor = dice.pick(isStuck ? [0.4, 0.8, 1.3, 2] : [0.4, 0.8]);
        const moveOf = (symbol: string) => (broken.includes(symbol) ? factor : 1);
        const moving = isStuck ? pools.filter(({ asset, paid }) => moveOf(asset) !== moveOf(paid)) : [];
        for (const { asset, paid, price, moveTo } of moving)
          await moveTo((price * moveOf(asset)) / moveOf(paid));
        if (!isStuck) await scaleFeed(core, feed, factor);

        const tripped = new Set<string>();
        const frozen = new Set<string>();
        for (let look = 0; look < 3; look++) {
          await networkHelpers.time.increase(300);
          await trips();
          for (const { asset, mode } of watcher.findings().filter(({ rule }) => GAP_RULES.includes(rule))) {
            tripped.add(symbolOf(asset));
            if (mode === "act") frozen.add(symbolOf(asset));
          }
        }
        await snapshot.restore();
        await trips();

        const story = `${feed} ${isStuck ? "is stuck, and the market moves" : "moves alone"} by a factor of ${factor}`;
        expect(
          broken.filter((one) => !tripped.has(one) && !blind.includes(one)),
          `${story}: missed`,
        ).to.deep.equal([]);
        expect(
          [...frozen].filter((one) => !broken.includes(one)),
          `${story}: frozen`,
        ).to.deep.equal([]);
        if (feed === "ETH/USD")
          expect([...frozen], `${story}: ether's wrappers`).to.include.members(["wstETH", "weETH"]);
        for (const symbol of frozen) frozenAtAll.add(symbol);
      }

      expect(frozenAtAll.size, "assets that were rightly frozen").to.be.at.least(4);
    });
  }

  for (const [fault, code] of [
    ["reverts", "0x5f5ffd"],
    ["uses up its gas", "0xfe"],
  ] as const) {
    it(`W10 trip at once while one second feed of three ${fault}, and soon need two requests a look`, async () => {
      const core = await networkHelpers.loadFixture(aCore);
      const usd = (await readPrices(core)).get("WETH")!;
      const feeds: string[] = [];
      while (feeds.length < 3)
        feeds.push(await (await ethers.deployContract("ScriptedAggregator")).getAddress());
      for (const feed of feeds) await pushPrice(connection, feed, usd);

      let calls = 0;
      const tamper = (method: string) => void (calls += Number(method === "eth_call"));
      const tripwires = { assets: { [core.tokens["WETH"]!]: { feeds } }, rules: { "supply-jump": "off" } };
      const { watcher, deps, trips, tripsWithin } = await aWatcher(
        { ...core, connection, tamper },
        { tripwires },
      );

      await networkHelpers.setCode(feeds[0]!, code);
      for (const feed of feeds.slice(1)) await pushPrice(connection, feed, usd / 4);
      expect(await tripsWithin(1)).to.deep.equal(["WETH price-gap"]);
      expect(watcher.coverage().flatMap(({ faults }) => faults)).to.have.length(1);

      await watcher.refresh(await deps.rpc.head(NEVER));
      await networkHelpers.mine();
      calls = 0;
      expect(await trips()).to.deep.equal(["WETH price-gap"]);
      expect(calls).to.equal(2);
    });
  }
});
