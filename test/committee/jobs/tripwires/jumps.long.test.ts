import { expect } from "chai";
import type { Verdict } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import { createDice } from "../../../simulator/dice.ts";
import { aStakedEther, deep, describeCourse, expectThroughout, run } from "./aJudgingNode.ts";
import { ASSET, DOLLAR, ETHER, ScriptedPool, steady, step } from "./aScriptedPool.ts";
import type { Path, Position } from "./aScriptedPool.ts";

/** The asset's price falls from 100 to 5, and its exchanges say what they like. */
function aCollapse(
  exchanges: number,
  ratio: Path,
  positionsAt: (minute: number) => Position[],
): ScriptedPool {
  const pool = new ScriptedPool();
  pool.prices[ASSET] = step(100, 5);
  for (let i = 0; i < exchanges; i++)
    pool.sources[ASSET]!.exchanges.push(pool.exchange([ASSET, DOLLAR], ratio, positionsAt));

  return pool;
}

describe("A jump of a price, under the drafted modes", function () {
  this.timeout(120_000);

  for (const restartAt of [NaN, 70]) {
    const when = Number.isNaN(restartAt) ? "on a running node" : "across a restart";

    for (const factor of [0.001, 0.05, 0.09, 1.8, 3, 6])
      it(`L6 stays wrong by the factor ${factor}, whatever exchanges on the failed feed say, ${when}`, async () => {
        for (const discount of [0, 0.03])
          for (const isEtherWatched of [true, false]) {
            const pool = aStakedEther(step(100, 100 * factor), { discount });
            if (!isEtherWatched) pool.sources[ETHER]!.exchanges = [];

            expectThroughout(
              (await run(pool, 80, { restartAt })).slice(1),
              factor > 1 ? "too high" : "too low",
            );
          }
      });

    for (const references of [1, 2])
      it(`L6 stays a false collapse if ${references} of its references deny it, ${when}`, async () => {
        const pool = aCollapse(references, steady(100), () => deep(100));

        expectThroughout((await run(pool, 100, { restartAt })).slice(1), "too low");
      });

    it(`L6 stays a real collapse after the exchanges that have confirmed it are emptied, ${when}`, async () => {
      const market = step(100, 5);
      const pool = aCollapse(2, market, (minute) => (minute < 10 ? deep(market(minute)) : []));

      expect(await run(pool, 300, { restartAt })).not.to.include("too low");
    });
  }

  for (const cheapest of [99.5, 95, 60, 15])
    it(`L6 is not confirmed by exchanges that have no bids, and sell from ${cheapest}`, async () => {
      const positions = (minute: number): Position[] => [
        ...(minute < -60 ? deep(100) : []),
        { from: cheapest, to: 101, usd: 5e7 },
      ];

      for (const leftAt of [cheapest - 0.1, 5, 1e-30])
        for (const soldAt of [-60, 0]) {
          const pool = aCollapse(2, (minute) => (minute < soldAt ? 100 : leftAt), positions);

          expectThroughout((await run(pool, 70)).slice(1), "too low");
        }
    });

  it("L6 is confirmed by exchanges that have no bids, and sell at the new level", async () => {
    const pool = aCollapse(2, step(100, 5), () => [{ from: 6, to: 200, usd: 5e7 }]);

    expect(await run(pool, 70)).not.to.include("too low");
  });

  it("L6 is held again on the next day, while the first freeze stands", async () => {
    const pool = aStakedEther((minute) => ((minute >= 0 && minute < 20) || minute >= 1_700 ? 5 : 100));
    pool.sources[ETHER]!.exchanges = [];

    expectThroughout((await run(pool, 1_790)).slice(1_701), "too low");
  });

  for (const executed of [150, 220])
    it(`L6 is held when it comes again, although the DAO accepts the first one in minute ${executed}`, async () => {
      for (const corrected of [100, 85]) {
        const pool = aStakedEther((minute) =>
          minute < 0 ? 100 : minute < 20 || minute >= 200 ? 5 : corrected,
        );
        pool.sources[ETHER]!.exchanges = [];
        pool.named = { ratio: 1, proposed: 90, executed };

        expectThroughout((await run(pool, 240)).slice(201), "too low");
      }
    });

  for (const lag of [0, 2, 15])
    it(`L6 is held for an hour if it is a pump, which the feed follows after ${lag} minutes`, async () => {
      const market = step(100, 300);
      const pool = aCollapse(2, market, (minute) => deep(market(minute)));
      pool.prices[ASSET] = (minute) => market(minute - lag);

      expectThroughout((await run(pool, lag + 50)).slice(lag + 1), "too high");
    });

  for (const again of [10, 90])
    it(`L6 is held as a pump again when it is repeated in minute ${again}`, async () => {
      const market: Path = (minute) => (minute >= again ? 295 : minute >= 0 && minute < 3 ? 300 : 100);
      const pool = aCollapse(2, market, (minute) => deep(market(minute)));
      pool.prices[ASSET] = market;

      expectThroughout((await run(pool, again + 50)).slice(again + 1), "too high");
    });

  it("L6 is none if it corrects a second, smaller fault of an asset without sources", async () => {
    const pool = aCollapse(0, steady(100), () => []);
    pool.prices[ASSET] = (minute) => [5, 100, 40][Math.floor(minute / 20)] ?? 100;

    expectThroughout((await run(pool, 90)).slice(66), "right");
  });

  it("L6 is over with its correction, although it began at a false low", async () => {
    const pool = aCollapse(2, steady(100), () => deep(100));
    pool.prices[ASSET] = (minute) => (minute < 0 ? 100 : ([40, 300][Math.floor(minute / 10)] ?? 100.5));

    expectThroughout((await run(pool, 90)).slice(26), "right");
  });

  it("L6 is not held at its correction if it began at a false low, and no source can tell", async () => {
    const pool = aCollapse(0, steady(100), () => []);
    pool.prices[ASSET] = (minute) => (minute < 0 ? 100 : ([40, 300][Math.floor(minute / 10)] ?? 100.5));
    const verdicts = await run(pool, 90);

    expectThroughout(verdicts.slice(11, 20), "too high");
    expectThroughout(verdicts.slice(21), "unknown");
  });

  it("L6 goes on at the day's highest price, if sources that have failed since had confirmed a lower one", async () => {
    const market: Path = (minute) => (minute < -300 ? 100 : minute < -200 ? 75 : 55);
    const pool = aCollapse(2, market, (minute) => (minute < 15 ? deep(market(minute)) : []));
    pool.prices[ASSET] = (minute) => (minute < 0 ? market(minute) : minute < 20 ? 300 : 100);

    expectThroughout((await run(pool, 90)).slice(2), "too high");
  });

  it("L6 is too low while the feed climbs back after a flash crash", async () => {
    const market: Path = (minute) => (minute >= 0 && minute < 10 ? 5 : 100);
    const pool = aCollapse(2, market, (minute) => deep(market(minute)));
    pool.prices[ASSET] = (minute) => (minute < 10 ? market(minute) : Math.min(100, 5 + 3 * (minute - 9)));
    const verdicts = await run(pool, 70);

    expectThroughout(verdicts.slice(12, 35), "too low");
    expectThroughout(verdicts.slice(47), "right");
  });

  it("L6 is not confirmed by its own pump, if that dips for a block or its exchanges are left", async () => {
    const market: Path = (minute) => (minute < 0 || minute >= 30 ? 100 : minute === 8 ? 148 : 185);
    const pool = aCollapse(2, market, (minute) => (minute < 20 ? deep(market(minute)) : []));
    pool.prices[ASSET] = market;
    const verdicts = await run(pool, 100);

    expectThroughout(verdicts.slice(1, 30), "too high");
    expect(verdicts).not.to.include("too low");
  });

  it("L6 is a real collapse if exchanges confirm it within the hour of a pump, and are then emptied", async () => {
    const market: Path = (minute) => (minute < 0 ? 100 : minute < 10 ? 300 : 5);
    const pool = aCollapse(2, market, (minute) => (minute < 45 ? deep(market(minute)) : []));
    pool.prices[ASSET] = market;

    expect(await run(pool, 120)).not.to.include("too low");
  });

  it("L6 that is over hides no pump to a price that is older than a day", async () => {
    const market: Path = (minute) => (minute < -1_200 ? 100 : minute < 480 ? 50 : 105);
    const pool = aCollapse(2, market, (minute) => deep(market(minute)));
    pool.prices[ASSET] = (minute) => (minute >= 0 && minute < 10 ? 2 : market(minute));

    expectThroughout((await run(pool, 520)).slice(481), "too high");
  });

  for (const earlier of [5, 300])
    it(`L6 to ${earlier} that is over hides no later pump`, async () => {
      for (const [from, to] of [
        [70, 145],
        [100, 440],
      ] as const) {
        const market: Path = (minute) => [earlier, 100, from, to][Math.floor(minute / 70)] ?? 100;
        const pool = aCollapse(2, market, (minute) => deep(market(minute)));
        pool.prices[ASSET] = market;

        expectThroughout((await run(pool, 260)).slice(211), "too high");
      }
    });

  it("L6 stays confirmed when the readings that have shown it are thinned out", async () => {
    const market = step(100, 5);
    const pool = aCollapse(2, market, (minute) => (minute < 15 ? deep(market(minute)) : []));
    pool.prices[ASSET] = step(100, 4);

    expect((await run(pool, 300)).slice(20)).not.to.include("too low");
  });

  for (const lag of [0, 30])
    it(`L6 is real if exchanges show it for 20 minutes, and the feed follows after ${lag} and slowly recovers`, async () => {
      const market: Path = (minute) => (minute < 0 ? 100 : Math.min(9, 5 + minute / 30));
      const pool = aCollapse(2, market, (minute) => (minute < 20 ? deep(market(minute)) : []));
      pool.prices[ASSET] = (minute) => market(minute - lag);

      const verdicts = (await run(pool, lag + 130)).slice(lag + 1);

      expect(verdicts, describeCourse(verdicts)).not.to.include("too low").and.not.to.include("too high");
    });

  for (const [wrong, verdict] of [
    [5, "too low"],
    [300, "too high"],
  ] as const)
    it(`L6 to ${wrong} is held although one block has had that price before`, async () => {
      const pool = aStakedEther((minute) => (minute === 0 || minute >= 10 ? wrong : 100));
      pool.sources[ETHER]!.exchanges = [];

      expectThroughout((await run(pool, 80)).slice(11), verdict);
    });

  it("L6 is no longer held once the DAO has accepted it", async () => {
    const pool = aCollapse(0, steady(100), () => []);
    pool.named = { ratio: 1, proposed: 10, executed: 30 };
    const verdicts = await run(pool, 90);

    expectThroughout(verdicts.slice(1, 30), "too low");
    expectThroughout(verdicts.slice(35), "right");
  });

  it("L6 is none if it corrects a halved price, also to a new high", async () => {
    const feed: Path = (minute) => (minute < 0 ? 100 : minute < 20 ? 50 : 100.5);
    const plain = aCollapse(2, steady(100), () => deep(100));
    plain.prices[ASSET] = feed;

    for (const pool of [plain, aStakedEther(feed)])
      expectThroughout((await run(pool, 90)).slice(26), "right");
  });

  it("L6 is not over with half a correction, whatever sources say that cannot judge it", async () => {
    const feed: Path = (minute) => (minute < 0 ? 100 : minute < 10 ? 5 : 65);
    const soldOut = aCollapse(2, step(100, 94.9), () => [{ from: 95, to: 101, usd: 5e7 }]);
    soldOut.prices[ASSET] = feed;

    for (const pool of [soldOut, aStakedEther(feed)])
      expect((await run(pool, 40)).slice(1)).not.to.include("right");
  });

  it("L6 is not confirmed by an exchange that is pushed for a moment, and then emptied", async () => {
    const pool = aCollapse(
      1,
      (minute) => (minute === 10 || minute === 11 ? 5 : 100),
      (minute) => (minute < 12 ? [{ from: 2, to: 200, usd: 5e7 }] : []),
    );

    expectThroughout((await run(pool, 70)).slice(13), "too low");
  });

  it("L6 proves no error in an ordinary fall after its correction", async () => {
    const pool = aCollapse(0, steady(100), () => []);
    pool.prices[ASSET] = (minute) => (minute < 0 ? 100 : minute < 20 ? 5 : 85);

    expect((await run(pool, 90)).slice(20)).not.to.include("too low");
  });

  for (const references of [0, 2])
    it(`L6 is over with its correction, also to a new high, with ${references} references`, async () => {
      const pool = aCollapse(references, steady(100), () => deep(100));
      pool.prices[ASSET] = (minute) => (minute < 0 ? 100 : minute < 20 ? 5 : 100.5);

      expectThroughout((await run(pool, 120, { restartAt: 90 })).slice(21), "right");
    });

  for (const [price, market] of [
    [72, 100],
    [100, 70],
    [100, 100],
  ] as const)
    it(`L6 changes no verdict after its correction, with a later price of ${price} and a market of ${market}`, async () => {
      const judgeAfter = async (wrong: number): Promise<Verdict[]> => {
        const pool = aStakedEther(steady(100));
        const ether = (minute: number): number => (minute >= 0 && minute < 20 ? wrong : 100);
        const ratio = (minute: number): number => (minute < 100 ? 1 : market / 100);
        pool.prices[ETHER] = ether;
        pool.prices[ASSET] = (minute) => (minute < 100 ? ether(minute) : price);
        pool.sources[ASSET]!.exchanges = [0, 1].map(() =>
          pool.exchange([ASSET, ETHER], ratio, () => deep(1)),
        );

        return (await run(pool, 120)).slice(21);
      };

      const withoutJump = await judgeAfter(100);
      expect(withoutJump.at(-1)).to.equal(
        price === market ? "right" : price < market ? "too low" : "too high",
      );
      for (const wrong of [5, 300])
        expect(await judgeAfter(wrong), `after ${wrong}`).to.deep.equal(withoutJump);
    });

  for (const [to, verdict] of [
    [5, "too low"],
    [300, "too high"],
  ] as const)
    for (const from of [150, 1_000])
      it(`L6 to ${to} is ${to < from ? "not confirmed" : "denied"} by exchanges whose providers have left but for an order at ${from}`, async () => {
        const pool = aCollapse(2, steady(100), (minute) => [
          ...(minute < -10 ? deep(100) : []),
          { from, to: 2 * from, usd: 5e4 },
        ]);
        pool.prices[ASSET] = step(100, to);

        expectThroughout((await run(pool, 70)).slice(1), verdict);
      });

  it("L6 is a real leap if exchanges say so, also on a day on which ether has really moved by a quarter", async () => {
    const pool = new ScriptedPool();
    const ether = (minute: number): number => (minute < -600 ? 100 : 75);
    const price = step(100, 190);
    pool.prices[ETHER] = ether;
    pool.prices[ASSET] = price;
    const ratio = (minute: number): number => price(minute) / ether(minute);
    for (let i = 0; i < 2; i++) {
      pool.sources[ASSET]!.exchanges.push(
        pool.exchange([ASSET, ETHER], ratio, (minute) => deep(ratio(minute))),
      );
      pool.sources[ETHER]!.exchanges.push(pool.exchange([ETHER, DOLLAR], ether, () => deep(100)));
    }
    const verdicts = await run(pool, 80);

    expectThroughout(verdicts.slice(66), "right");
  });

  for (let seed = 1; seed <= 32; seed++)
    it(`L6 is judged by the true price on any path of it and of a failed feed, with any sources and a restart (seed ${seed})`, async () => {
      const dice = createDice(seed);
      const references = seed % 4;
      const minutes = dice.pick([10, 35, 70]);
      const errors = [
        dice.pick([0.003, 0.05, 3, 6]),
        ...[1, 2, 3, 4].map(() => dice.pick([0.003, 0.05, 1, 1, 1.005, 3, 6])),
      ];
      // Without a source, nobody can know that the market has moved.
      const truths = errors.map(() => (references === 0 ? 100 : dice.pick([100, 85, 64])));
      const market: Path = (minute) => truths[Math.floor(minute / minutes)] ?? 100;
      const lag = dice.pick([0, 2]);
      const feed: Path = (minute) => market(minute - lag) * (errors[Math.floor(minute / minutes)] ?? 1);

      const pool =
        references === 3
          ? aStakedEther(feed, { market })
          : aCollapse(references, market, (minute) => deep(market(minute)));
      pool.prices[ASSET] = feed;
      const verdicts = await run(pool, errors.length * minutes, {
        restartAt: dice.pick([1, 2, 3]) * minutes + 5,
      });

      for (const [place, error] of errors.entries())
        expect(
          verdicts[(place + 1) * minutes - 1],
          `${truths.join(" ")} times ${errors.join(" ")}: ${describeCourse(verdicts)}`,
        ).to.equal(error < 1 ? "too low" : error > 1.01 ? "too high" : "right");
    });

  it("L6 is too high if it stops short of the market, where one exchange is sold out and the other trades", async () => {
    const market = step(100, 4);
    const pool = aCollapse(1, step(100, 1e-30), () => [{ from: 95, to: 200, usd: 5e6 }]);
    pool.sources[ASSET]!.exchanges.push(
      pool.exchange([ASSET, DOLLAR], market, (minute) => [{ ...deep(market(minute))[0]!, usd: 5e7 }]),
    );
    pool.prices[ASSET] = step(100, 40);

    expectThroughout((await run(pool, 20)).slice(1), "too high");
  });

  it("L6 back to the old level is too high after a real collapse", async () => {
    const market = step(100, 5);
    const pool = aCollapse(1, market, (minute) => deep(market(minute)));
    pool.prices[ASSET] = (minute) => (minute < 0 ? 100 : minute < 30 ? 5 : 120);

    expectThroughout((await run(pool, 60)).slice(31), "too high");
  });

  it("L6 is over with its correction after more than a day", async () => {
    const pool = aStakedEther((minute) => (minute >= 0 && minute < 1_560 ? 5 : 100));

    expectThroughout((await run(pool, 1_570)).slice(1_561), "right");
  });
});
