import { expect } from "chai";
import { listDoubts } from "../../../../committee/jobs/tripwires/types.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { createDice } from "../../../simulator/dice.ts";
import { aStakedEther, deep, describeCourse, expectThroughout, run } from "./aJudgingNode.ts";
import type { JudgingNode } from "./aJudgingNode.ts";
import { ASSET, ASSETS, DOLLAR, ETHER, SIBLING, steady, step } from "./aScriptedPool.ts";
import type { Path, Position, ScriptedPool } from "./aScriptedPool.ts";

const WIDE: readonly Position[] = [{ from: 0.1, to: 10, usd: 5e6 }];

const openTwo = (pool: ScriptedPool, pair: readonly [Hex, Hex], ratio: Path, positions = WIDE): Hex[] =>
  [0, 1].map(() => pool.exchange(pair, ratio, () => positions));

describe("A gap in the feed that prices a blind asset and the one that it trades for", function () {
  this.timeout(120_000);

  for (const factor of [0.55, 0.85, 1.2, 1.6])
    it(`W9 L6 makes the blind asset wrong by the factor ${factor} too, until it is corrected`, async () => {
      const fault: Path = (minute) => (minute >= 0 && minute < 30 ? factor : 1);
      const moved = aStakedEther((minute) => 100 * fault(minute), { discount: 0.01 });
      const stuck = aStakedEther(steady(100), { market: (minute) => 100 / fault(minute) });

      for (const pool of [moved, stuck]) {
        const verdicts = await run(pool, 45, { restartAt: 15 });

        expectThroughout(verdicts.slice(6, 30), factor > 1 ? "too high" : "too low");
        expectThroughout(verdicts.slice(37), "right");
      }
    });

  it("W9 L6 is not proven closed when the other asset's sources fail", async () => {
    const pool = aStakedEther(step(100, 130));
    pool.sources[ETHER]!.exchanges = [0, 1].map(() =>
      pool.exchange([ETHER, DOLLAR], steady(100), (minute) => (minute < 15 ? deep(100) : [])),
    );
    const verdicts = await run(pool, 40);

    expectThroughout(verdicts.slice(6, 15), "too high");
    expectThroughout(verdicts.slice(15), "unknown");
  });

  it("W9 L6 proves nothing where the other asset's rules only alert", async () => {
    const pool = aStakedEther(step(100, 130));
    pool.sources[ETHER]!.exchanges.pop();

    expectThroughout(await run(pool, 30), "unknown");
  });

  it("W9 L6 is none if the other asset has only lost its peg", async () => {
    const pool = aStakedEther(steady(100), { market: step(100, 80) });
    pool.sources[ASSET]!.exchanges = [0, 1].map(() =>
      pool.exchange([ASSET, ETHER], step(1, 1.25), () => deep(1)),
    );

    expect(await run(pool, 30))
      .not.to.include("too high")
      .and.not.to.include("too low");
  });

  for (const lastBid of [0.9, 0.8])
    it(`W2 W9 is none if the other asset collapses, and its exchanges sell out at ${lastBid}`, async () => {
      const pool = aStakedEther(steady(100));
      pool.addSibling(
        openTwo(pool, [SIBLING, ETHER], step(1, lastBid - 0.003), [{ from: lastBid, to: 1.1, usd: 5e6 }]),
      );
      pool.sources[ASSET]!.exchanges = openTwo(pool, [ASSET, SIBLING], step(1, 2));

      expect(await run(pool, 25))
        .not.to.include("too high")
        .and.not.to.include("too low");
    });

  it("W9 L6 that has not tripped delays no hold for the blind asset's own depeg", async () => {
    const crash: Path = (minute) => 100 * 0.978 ** Math.min(Math.max(minute + 5, 0), 20);
    const late = aStakedEther((minute) => crash(minute - 4), { market: crash });

    for (const pool of [late, aStakedEther(steady(100), { market: step(100, 92) })]) {
      pool.sources[ASSET]!.exchanges = openTwo(pool, [ASSET, ETHER], step(1, 0.4));

      expectThroughout((await run(pool, 25)).slice(1), "too high");
    }
  });

  it("W9 L6 keeps no doubt on a blind asset that has recovered, although the other one has not", async () => {
    const own: Path = (minute) => (minute >= 0 && minute < 20 ? 0.7 : 1);
    const sibling = step(1, 0.88);
    const pool = aStakedEther(steady(100));
    pool.addSibling(openTwo(pool, [SIBLING, ETHER], sibling));
    pool.sources[ASSET]!.exchanges = openTwo(
      pool,
      [ASSET, SIBLING],
      (minute) => own(minute) / sibling(minute),
    );
    const verdicts = await run(pool, 40);

    expectThroughout(verdicts.slice(6, 20), "too high");
    expectThroughout(verdicts.slice(26), "right");
  });

  it("W9 L6 is carried over if an exchange that is sold out bears it out", async () => {
    const pool = aStakedEther(step(100, 40));
    pool.sources[ETHER]!.exchanges = [5, 90].map((from) =>
      pool.exchange([ETHER, DOLLAR], step(100, 25), () => [{ from, to: 110, usd: 5e6 }]),
    );

    expectThroughout((await run(pool, 25)).slice(7), "too high");
  });

  it("W3 W9 L6 is not silenced by a further exchange whose own quote asset is in doubt", async () => {
    const pool = aStakedEther(step(100, 130));
    pool.sources[ETHER]!.feeds = [0, 1].map(() => pool.feed(steady(100)));
    pool.sources[DOLLAR]!.exchanges = [...pool.sources[ETHER]!.exchanges];
    pool.sources[ASSET]!.exchanges.push(pool.exchange([ASSET, DOLLAR], steady(97), () => deep(97)));

    expectThroughout((await run(pool, 25)).slice(7), "too high");
  });

  it("W9 L6 is carried over to an asset with a feed of its own, which a bound drags down", async () => {
    const pool = aStakedEther(step(100, 65));
    pool.addBound(steady(100));

    expectThroughout((await run(pool, 25)).slice(7), "too low");
  });

  for (let seed = 1; seed <= 40; seed++)
    it(`W3 W9 L6 is judged by the true price, with any quote assets, depegs and accepted discount (seed ${seed})`, async () => {
      const dice = createDice(seed);
      const feed = dice.pick([60, 70, 100, 130]);
      const sibling = dice.pick([1, 1, 0.8]);
      const share = dice.pick([1, 0.99, 0.92, 0.88, sibling]);

      const pool = aStakedEther((minute) => (minute < 20 ? 100 : feed));
      const ratios = { [ETHER]: share, [SIBLING]: share / sibling, [DOLLAR]: 100 * share };
      const open = (pair: readonly [Hex, Hex], ratio: number): Hex =>
        pool.exchange(pair, steady(ratio), () => deep(ratio));
      const quotes = Array.from({ length: dice.pick([2, 3]) }, () =>
        dice.pick([ETHER, ETHER, SIBLING, DOLLAR]),
      );
      pool.addSibling([0, 1].map(() => open([SIBLING, ETHER], sibling)));
      pool.sources[ASSET]!.exchanges = quotes.map((quote) => open([ASSET, quote], ratios[quote]!));
      if (share < 0.95) pool.named = { ratio: share, proposed: 2, executed: 10 };

      const verdicts = await run(pool, 45, { liftAt: 10 });

      expectThroughout(verdicts.slice(37), feed === 100 ? "right" : feed > 100 ? "too high" : "too low");
    });

  // Two quote assets that are far off on the same side make two bad sources, which W3 does not cover.
  for (const dollar of [0.65, 1.3])
    for (const sibling of dollar < 1 ? [1, 0.88, 0.5] : [1, 0.88])
      it(`W9 L6 is none for a right price, with a quote asset priced at ${dollar} and another worth ${sibling}`, async () => {
        for (const quotes of [
          [DOLLAR, DOLLAR, SIBLING],
          [DOLLAR, SIBLING, SIBLING],
          [DOLLAR, SIBLING, ETHER],
          [DOLLAR, SIBLING],
        ]) {
          const pool = aStakedEther(steady(100));
          pool.prices[DOLLAR] = step(1, dollar);
          pool.sources[DOLLAR]!.exchanges = [...pool.sources[ETHER]!.exchanges];
          pool.sources[ETHER]!.feeds = [0, 1].map(() => pool.feed(steady(100)));
          pool.addSibling(openTwo(pool, [SIBLING, ETHER], step(1, sibling)));

          const ratios = { [DOLLAR]: steady(100), [SIBLING]: step(1, 1 / sibling), [ETHER]: steady(1) };
          pool.sources[ASSET]!.exchanges = quotes.map((quote) =>
            pool.exchange([ASSET, quote], ratios[quote]!, (minute) => deep(ratios[quote]!(minute))),
          );

          expect(await run(pool, 20))
            .not.to.include("too high")
            .and.not.to.include("too low");
        }
      });

  for (let seed = 1; seed <= 24; seed++)
    it(`W6 W9 is doubted, frozen and accepted as long as the other asset's, whatever sources fail (seed ${seed})`, async () => {
      const dice = createDice(seed);
      const feed = dice.pick([70, 89.5, 130]);
      const failsAt = dice.pick([18, 35]);
      const worksAgainAt = dice.pick([failsAt + 15, Infinity]);
      const works = (minute: number): boolean => minute < failsAt || minute >= worksAgainAt;

      const pool = aStakedEther(step(100, feed), { discount: dice.pick([0, 0.01]) });
      const failure = (["exchanges", "all but a dissenter", "the dollar's feed"] as const)[seed % 3];
      if (failure === "the dollar's feed")
        pool.sources[DOLLAR]!.feeds.push(pool.feed((minute) => Number(works(minute))));
      else
        pool.sources[ETHER]!.exchanges = [0, 1].map(() =>
          pool.exchange([ETHER, DOLLAR], steady(100), (minute) => (works(minute) ? deep(100) : [])),
        );
      if (failure === "all but a dissenter") pool.sources[ETHER]!.feeds.push(pool.feed(step(100, feed)));

      const isAccepted = dice.chance(0.5);
      if (isAccepted) pool.named = { ratio: 100 / feed, proposed: 17, executed: 30 };

      const afterLook = ({ watcher, freezes, alerts }: JudgingNode): void => {
        const doubts = listDoubts({ alerts: alerts.all, assets: watcher.coverage() });
        const states = {
          doubted: doubts.flatMap(({ asset, blindAssets = [] }) => [asset, ...blindAssets]),
          undone: freezes.listUndone(watcher, pool.head).map(({ asset }) => asset),
          accepted: ASSETS.filter((asset) => freezes.readAccepted({ watcher, asset }).ratio !== 1),
        };

        for (const [state, assets] of Object.entries(states))
          if (pool.minute >= 5 && assets.includes(ETHER))
            expect(assets, `${state} in minute ${pool.minute}, without ${failure}`).to.include(ASSET);
      };
      const verdicts = await run(pool, 65, { liftAt: 30, restartAt: dice.pick([25, 40]), afterLook });

      expect(verdicts[16], describeCourse(verdicts)).to.equal(feed > 100 ? "too high" : "too low");
      if (!isAccepted) expect(verdicts.slice(16), describeCourse(verdicts)).not.to.include("right");
    });
});
