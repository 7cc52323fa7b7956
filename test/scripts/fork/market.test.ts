import { toBeHex } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Fork } from "../../../scripts/fork/chain.ts";
import { ForkMarket } from "../../../scripts/fork/market.ts";
import type { Feed } from "../../../scripts/fork/market.ts";
import { createRandom } from "../../../scripts/simulation/random.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

const ignore = (): Promise<number> => Promise.resolve(0);
const FORK = {
  accounts: { pricer: {} },
  now: ignore,
  setNextTime: ignore,
  sendAs: ignore,
} as unknown as Fork;

/** Two coins with three feeds each. Each asset takes any of its coin's feeds for each job, and some are priced through a rate. */
function aMarket(seed: number) {
  const random = createRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item =>
    items[Math.floor(1e6 * Math.abs(random.normal())) % items.length]!;

  const feeds = Array.from({ length: 12 }, (_, place): Feed => ({
    address: lowerHex(toBeHex(place + 1, 20)),
    start: 1e18,
    closes: [],
  }));
  const coins = [feeds.slice(0, 3), feeds.slice(3, 6)];
  const rates = feeds.slice(6);

  const assets = rates.map((rate, place) => {
    const own = coins[place % 2]!;
    const base = pick(own);
    const quotedIn = pick(coins.flat());
    const priced = pick([
      { lever: base, drivers: [base] },
      { lever: base, drivers: [rate, base] },
      { lever: rate, quotedIn, drivers: [rate, quotedIn] },
    ]);

    return {
      symbol: `T${place}`,
      token: rate.address,
      ...priced,
      scored: pick(own),
      references: [pick(own)],
    };
  });

  const change = (feed: Feed): number => (rates.includes(feed) ? 1 : Math.exp(0.1 * random.normal()));
  return { market: new ForkMarket(FORK, feeds, assets, feeds[0]!, 0), pick, change };
}

describe("The prices of a fork", () => {
  it("keep all feeds of an asset together, through any hours and moves, and leave other coins alone", async () => {
    for (let seed = 1; seed <= 100; seed++) {
      const { market, pick, change } = aMarket(seed);
      const readPrices = (): number[] =>
        market.assets.map(({ drivers }) =>
          drivers.reduce((price, feed) => (price * Number(market.answerOf(feed))) / feed.start, 1),
        );

      for (let hour = 1; hour <= 3; hour++) {
        await market.passTo(3_600 * hour, change);
        const before = readPrices();
        const moved = pick([...before.keys()]);
        market.move([market.assets[moved]!], 0.8);

        const after = readPrices();
        expectNearly(after[moved], 0.8 * before[moved]!, 1e-9, `seed ${seed}`);
        expectNearly(after[(moved + 1) % 6], before[(moved + 1) % 6]!, 1e-9, `seed ${seed}`);

        for (const [place, { scored, references }] of market.assets.entries())
          for (const feed of [scored!, ...references])
            expectNearly(market.levelOf(feed), after[place]!, 1e-9, `seed ${seed}`);
      }
    }
  });
});
