import { expect } from "chai";
import { hourlyCloses, HOUR, hourOf } from "../../../../committee/chain/feeds/closes.ts";
import type { FeedRound } from "../../../../committee/chain/feeds/feed.ts";
import { extendHistory, readHistory } from "../../../../committee/chain/feeds/history.ts";
import { createRandom } from "../../../../scripts/simulation/random.ts";
import { everyRound, newestRound, readFrom } from "./aFeed.ts";
import type { Phases } from "./aFeed.ts";

const FEED = { feed: `0x${"fe".repeat(20)}`, decimals: 8 } as const;
const START = 472_000n * HOUR;
const HOURS = 1_100;

const aRandom = (seed: number) => {
  const random = createRandom(seed);
  return () => random.uniform();
};

type Written = Omit<FeedRound, "id">;

/** Rounds from one time to another, so many seconds apart on average. */
function rounds(random: () => number, from: bigint, to: bigint, spacing: number): Written[] {
  const written: Written[] = [];
  for (let at = from; at < to; at += BigInt(Math.ceil(2 * spacing * random()))) {
    written.push({ answer: BigInt(written.length + 1), updatedAt: at });
  }
  return written;
}

const windowTo = (now: bigint) => ({ firstHour: hourOf(now) - BigInt(HOURS - 1) * HOUR, now });

const closesOf = (known: readonly FeedRound[], now: bigint) =>
  hourlyCloses(
    known.filter(({ updatedAt }) => updatedAt <= now),
    hourOf(now),
    HOURS,
    7_200n,
  );

const read = (phases: Phases, now: bigint) =>
  readFrom(phases, (from) => readHistory(FEED, newestRound(phases), windowTo(now), from));

describe("A feed's history", () => {
  it("has the closes that every round gives, over phases, missing rounds and rounds without a price", async () => {
    for (let seed = 1; seed <= 12; seed++) {
      const random = aRandom(seed);
      const turns = [0n, 700n, 1_000n, 1_500n].map((hour) => START + hour * HOUR + BigInt(seed) * 97n);
      const phases = turns.slice(1).map((to, phase) => {
        const spacing = [40, 900, 5_000, 40_000][Math.floor(4 * random())]!;
        // The next aggregator writes for some hours before the proxy turns to it.
        const its = rounds(random, turns[phase]!, to + 5n * HOUR, spacing);
        return its.map((round, index) =>
          index === 0 || index === its.length - 1 || random() > 0.02
            ? round
            : { answer: 0n, updatedAt: random() > 0.5 ? round.updatedAt : 0n },
        );
      });
      const now = phases.at(-1)!.at(-1)!.updatedAt + 30n;
      const { result } = await read(phases, now);
      expect(closesOf(result.rounds, now), `seed ${seed}`).to.deep.equal(closesOf(everyRound(phases), now));
      expect(result.rounds.length).to.be.at.most(HOURS + 1);
    }
  });

  it("takes some twenty requests of a feed with a round every 25 seconds", async () => {
    const phases = [rounds(aRandom(5), START, START + 3_000n * HOUR, 25)];
    const { asked } = await read(phases, START + 3_000n * HOUR);
    expect(phases[0]).to.have.length.above(400_000);
    expect(asked).to.be.below(8_000);
  });

  it("does not look one by one for rounds that a feed has dropped, or never had", async () => {
    const missing = { answer: 0n, updatedAt: 0n };
    const kept = rounds(aRandom(6), START, START + 900n * HOUR, 3_000);
    const hole = Array.from({ length: 500_000 }, () => missing);
    const now = kept.at(-1)!.updatedAt;
    for (const early of [kept.slice(0, 400), []]) {
      const feed = [[...early, ...hole, ...kept.slice(400)]];
      const { result, asked } = await read(feed, now);
      expect(closesOf(result.rounds, now)).to.deep.equal(closesOf(everyRound(feed), now));
      expect(asked).to.be.below(5_000);
    }
  });

  it("grows to what a whole reading gives, and asks only for what is new", async () => {
    const random = aRandom(9);
    const all = rounds(random, START, START + 1_300n * HOUR, 1_200);
    const until = (now: bigint) => [all.filter(({ updatedAt }) => updatedAt <= now)];
    let now = START + 1_200n * HOUR + 7n;
    let history = (await read(until(now), now)).result;
    for (; now < START + 1_290n * HOUR; now += BigInt(Math.ceil(9_000 * random()))) {
      const phases = until(now);
      const grown = await readFrom(phases, (from) =>
        extendHistory(history, newestRound(phases), windowTo(now), from),
      );
      expect(grown.result).to.deep.equal((await read(phases, now)).result);
      expect(grown.asked).to.be.below(30);
      history = grown.result;
    }
  });

  it("goes on when the proxy turns to a new aggregator, without a price or an hour lost", async () => {
    const old = rounds(aRandom(3), START, START + 1_200n * HOUR, 1_000);
    const turn = old.at(-1)!.updatedAt + 600n;
    const before = (await read([old], turn - 1n)).result;
    const phases = [old, [{ answer: 77n, updatedAt: turn }]];
    const { result } = await readFrom(phases, (from) =>
      extendHistory(before, newestRound(phases), windowTo(turn), from),
    );
    expect(result.rounds).to.deep.equal((await read(phases, turn)).result.rounds);
    expect(result.rounds.at(-1)!.answer).to.equal(77n);
    expect(closesOf(result.rounds, turn)).to.not.include(null);
  });
});
