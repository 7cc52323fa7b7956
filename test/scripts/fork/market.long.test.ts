import { expect } from "chai";
import { toBeHex } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Fork } from "../../../scripts/fork/chain.ts";
import {
  addQuotes,
  chooseLever,
  listWitnessLegs,
  type Asset,
  type Feed,
} from "../../../scripts/fork/links.ts";
import { ForkMarket } from "../../../scripts/fork/market.ts";
import { createRandom } from "../../../scripts/simulation/random.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

const ignore = (): Promise<number> => Promise.resolve(0);
const FORK = {
  accounts: { pricer: {} },
  now: ignore,
  setNextTime: ignore,
  sendAs: ignore,
} as unknown as Fork;

const STAKED = ["wstETH", "weETH"];
const SYMBOLS = ["WETH", ...STAKED, "LINK", "WBTC"];

/** Each asset is priced, scored and watched in any of the ways of real pools. Every second pool counts in ether. */
function aMarket(seed: number) {
  const random = createRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item =>
    items[Math.floor(1e6 * Math.abs(random.normal())) % items.length]!;

  const names = [
    "ETH/USD",
    "ETH/USD/pool",
    "BTC/USD",
    "BTC/ETH",
    "WBTC/BTC",
    ...SYMBOLS.flatMap((one) => [`${one}/USD`, `${one}/USD/second`, `${one}/ETH`]),
  ];
  const legs = names.map((name, place) => {
    const [base = "", quote = ""] = name.split("/");
    return { feed: lowerHex(toBeHex(place + 1, 20)), base, quote };
  });
  const plain = legs.map(({ feed }, place) => ({
    address: feed,
    start: 1e18,
    closes: /(USD|pool)$/.test(names[place]!) ? [1] : [],
  }));
  // The pool's oracle may name none of an asset's own dollar feeds.
  const feeds = addQuotes(
    plain,
    legs.filter((_, place) => seed % 3 === 0 || !/^(w|LINK|WBTC).*USD/.test(names[place]!)),
  );
  const feedOf = (name: string): Feed => feeds[names.indexOf(name)]!;

  const countsInEther = seed % 2 === 0;
  const ether = feedOf("ETH/USD");
  const poolsEther = pick([ether, feedOf("ETH/USD/pool")]);

  const assets = SYMBOLS.slice(countsInEther ? 1 : 0).map((symbol): Asset => {
    const own = feedOf(`${symbol}/USD`);
    const rate = feedOf(`${symbol}/ETH`);
    const chains = symbol === "WBTC" ? [[feedOf("WBTC/BTC"), feedOf("BTC/ETH")]] : [];
    const rates = pick([[rate], ...chains]);
    const inDollars = symbol === "WETH" ? [poolsEther] : pick([[own], [...rates, poolsEther]]);
    const ordered = countsInEther ? rates : inDollars;
    const drivers = pick([ordered, ordered.toReversed()]);

    const others = STAKED.includes(symbol) ? [ether, rate, null] : chains.map(() => feedOf("BTC/USD"));
    const scored = symbol === "WETH" ? ether : pick([own, ...others]);
    const references = [feedOf(`${symbol}/USD/second`)];

    return { symbol, token: own.address, drivers, scored, references, lever: chooseLever(drivers, scored) };
  });
  const market = new ForkMarket(FORK, feeds, assets, ether, 0);

  const multiply = (some: readonly Feed[]): number =>
    some.reduce((price, feed) => (price * Number(market.answerOf(feed))) / feed.start, 1);

  return {
    market,
    pick,
    multiply,
    change: (feed: Feed): number => (feed.closes.length === 0 ? 1 : Math.exp(0.1 * random.normal())),
    /** The pool's prices in dollars. */
    readPrices: (): number[] =>
      assets.map(({ drivers }) => multiply(countsInEther ? [...drivers, ether] : drivers)),
  };
}

describe("The prices of a fork", () => {
  it("move an asset once, keep its references with it, take staked ether along with ether, and leave other coins alone", async () => {
    for (let seed = 1; seed <= 100; seed++) {
      const { market, pick, change, multiply, readPrices } = aMarket(seed);

      for (let hour = 1; hour <= 3; hour++) {
        await market.passTo(3_600 * hour, change);
        const before = readPrices();
        const moved = pick(market.assets);
        market.move(market.listForms(moved), 0.8);

        for (const [place, asset] of market.assets.entries()) {
          const follows = asset === moved || (moved.scored === market.ether && asset.symbol.endsWith("ETH"));
          const price = readPrices()[place]!;

          expectNearly(price / before[place]!, follows ? 0.8 : 1, 1e-9, `${asset.symbol}, seed ${seed}`);
          expectNearly(multiply(asset.references), price, 1e-9, `${asset.symbol}, seed ${seed}`);
        }
      }
    }
  });

  for (const isInCoins of [false, true])
    it(`move a bound's witness in ${isInCoins ? "coins" : "dollars"} with the market, and not with a wrong feed`, () => {
      const plain = [1, 2, 3].map((place) => ({
        address: lowerHex(toBeHex(place, 20)),
        start: 1e8,
        closes: [],
      }));
      const base = plain[0]!.address;
      const legs = [{ feed: base, base: "ETH", quote: "USD" }];
      const bounds = { weETH: { base, witness: { feed: plain[2]!.address, isInCoins } } };
      const feeds = addQuotes(plain, [...legs, ...listWitnessLegs(bounds, legs)]);
      const [ether, own, witness] = feeds as [Feed, Feed, Feed];

      const anAsset = (symbol: string, lever: Feed): Asset => ({
        symbol,
        token: lever.address,
        lever,
        drivers: [lever],
        scored: null,
        references: [],
      });
      const wrapper = { ...anAsset("weETH", own), witness };
      const market = new ForkMarket(FORK, feeds, [anAsset("WETH", ether), wrapper], ether, 0);
      const readAnswers = (): number[] => [own, witness].map((feed) => Number(market.answerOf(feed)) / 1e8);

      market.move(market.assets, 0.5);
      expect(readAnswers()).to.deep.equal([0.5, isInCoins ? 1 : 0.5]);

      market.setWrong(wrapper, 3);
      expect(readAnswers()).to.deep.equal([1.5, isInCoins ? 1 : 0.5]);

      market.move([wrapper], 0.6);
      expect(readAnswers()).to.deep.equal([1.5, isInCoins ? 0.6 : 0.3]);
    });

  it("hold a stuck feed's answer, and say where sticking it would leave the pool's price right", async () => {
    for (let seed = 1; seed <= 100; seed++) {
      const { market, pick, change, multiply, readPrices } = aMarket(seed);
      const asset = pick(market.assets);
      const answer = market.answerOf(asset.lever!);

      market.setWrong(asset, 1);
      market.move(market.listForms(asset), 0.5);
      const overpricing = readPrices()[market.assets.indexOf(asset)]! / multiply(asset.references);
      expectNearly(overpricing, market.canStick(asset) ? 2 : 1, 1e-9, `seed ${seed}`);

      await market.passTo(3_600, change);
      expect(market.answerOf(asset.lever!), `seed ${seed}`).to.equal(answer);
    }
  });
});
