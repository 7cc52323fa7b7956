import { expect } from "chai";
import type { Hex } from "../../../committee/lib/hex.ts";
import { createSnapshotTaker } from "../../../committee/scoring/snapshot.ts";
import type { SnapshotDeps } from "../../../committee/scoring/snapshot.ts";
import { FakeChain, NEVER, aBlock } from "../chain/aChain.ts";

const HOUR = 3_600;
const NOW = 480_000 * HOUR + 60;
const FEED: Hex = `0x${"fe".repeat(20)}`;
const UPTIME: Hex = `0x${"5e".repeat(20)}`;

const take = (chain: FakeChain, deps: Partial<SnapshotDeps> = {}) =>
  createSnapshotTaker({
    reader: chain,
    multicall: `0x${"ca".repeat(20)}`,
    oracle: `0x${"0a".repeat(20)}`,
    feeds: [FEED],
    historyHours: 48,
    staleAfterSeconds: 7_200,
    ...deps,
  }).take(aBlock(100, NOW), NEVER);

const refusal = async (snapshot: Promise<unknown>): Promise<string> => {
  try {
    await snapshot;
  } catch (error) {
    return (error as Error).message;
  }
  return "It was taken.";
};

describe("A feed that keeps no rounds", () => {
  const price = { answer: 3_000n, updatedAt: BigInt(NOW - 10) };

  it("is refused when it answers every id with the present price", async () => {
    const chain = new FakeChain();
    chain.adapters.set(FEED, (wanted) => ({ id: wanted ?? price.updatedAt, ...price }));
    expect(await refusal(take(chain))).to.match(
      /^The feed 0xfe.* keeps no history: it answers every round id/,
    );
    expect(chain.subcalls, "digest and newest round, decimals, three rounds").to.equal(6);
  });

  for (const newest of [0n, 1n, 812n]) {
    it(`is refused when only round ${newest} answers`, async () => {
      const chain = new FakeChain();
      chain.adapters.set(FEED, (wanted) => ((wanted ?? newest) === newest ? { id: newest, ...price } : null));
      expect(await refusal(take(chain))).to.match(
        /has no round but its newest. Name a feed of the same asset/,
      );
    });
  }

  it("is refused when every id up to the newest answers with the present price", async () => {
    const chain = new FakeChain();
    const newest = price.updatedAt;
    chain.adapters.set(FEED, (wanted) =>
      wanted !== null && wanted > newest ? null : { id: wanted ?? newest, ...price },
    );
    expect(await refusal(take(chain))).to.include("has no round but its newest");
  });

  it("is not what a proxy is whose first aggregator has just begun", async () => {
    const chain = new FakeChain();
    const first = (1n << 64n) | 1n;
    chain.adapters.set(FEED, (wanted) => ((wanted ?? first) === first ? { id: first, ...price } : null));
    const { feeds } = await take(chain);
    expect(feeds[0]!.latest).to.deep.equal({ id: first, ...price });
  });
});

describe("The snapshot of a rollup", () => {
  const sequencer = { feed: UPTIME, graceSeconds: HOUR };
  const aRollup = (answer: bigint, updatedAt: number) => {
    const chain = new FakeChain();
    const rounds = Array.from({ length: 60 }, (_, i) => ({
      answer: 3_000n,
      updatedAt: BigInt(NOW - (60 - i) * HOUR),
    }));
    chain.feeds.set(FEED, rounds);
    chain.feeds.set(UPTIME, [{ answer, updatedAt: BigInt(updatedAt) }]);
    return chain;
  };

  for (const [what, answer, since, up, settled] of [
    ["is up", 0n, NOW - HOUR - 1, true, true],
    ["came back within the grace time", 0n, NOW - HOUR, true, false],
    ["is down", 1n, NOW - 5 * HOUR, false, false],
  ] as const) {
    it(`says that the sequencer ${what}, and its root holds it`, async () => {
      const chain = aRollup(answer, since);
      const snapshot = await take(chain, { sequencer });
      expect(snapshot.sequencer).to.deep.equal({ feed: UPTIME, up, since: BigInt(since), settled });
      expect(snapshot.root).to.not.equal((await take(chain)).root);
    });
  }

  it("is refused when a price feed is named as the uptime feed", async () => {
    const chain = aRollup(3_000n, NOW);
    expect(await refusal(take(chain, { sequencer }))).to.include('correct "feeds.sequencer.feed"');
  });
});
