import { expect } from "chai";
import { rejects } from "node:assert/strict";
import { id, toQuantity } from "ethers";
import type { Endpoint } from "../../../committee/chain/endpoint.ts";
import { ChainError } from "../../../committee/chain/errors.ts";
import { createRpc } from "../../../committee/chain/rpc.ts";
import { COMPARE_MS } from "../../../committee/chain/standings.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";

const { signal } = new AbortController();
const GENESIS = 1_700_000_000;
const FIRST = 10_000;

/** Which head an endpoint shows while the chain stands at a block; null where it is down. */
type Behaviour = (newest: number) => number | null;

const honest: Behaviour = (newest) => newest;
const stalledAt =
  (block: number): Behaviour =>
  (newest) =>
    Math.min(newest, block);
const aheadBy =
  (blocks: number): Behaviour =>
  (newest) =>
    newest + blocks;

interface Setting {
  readonly blockSeconds?: number;
  /** As on a development chain. */
  readonly isClockWrong?: boolean;
  readonly inventsState?: boolean;
}

/** Endpoints of one chain. One that shows a head beyond the chain's invents all the blocks up to it. */
function aChain(
  behaviours: Behaviour[],
  { blockSeconds = 12, isClockWrong = false, inventsState = true }: Setting = {},
) {
  const sent: number[] = [];
  let nowMs = 0;
  const findNewest = (): number => FIRST + Math.floor(nowMs / 1_000 / blockSeconds);
  const findHash = (number: number): string =>
    id(`${number <= findNewest() ? "true" : "invented"} ${number}`);

  const answer = (place: number, method: string, tag: unknown): unknown => {
    const head = behaviours[place]!(findNewest());
    if (head === null) throw new ChainError("NO_ENDPOINT", "It is down.");
    if (method === "eth_chainId") return "0x1";
    if (method === "eth_getBalance") return head > findNewest() && !inventsState ? null : "0x1";
    if (method === "eth_sendRawTransaction" && tag === `refused by ${place}`)
      throw new ChainError("RPC_REFUSED", "No.");
    if (method === "eth_sendRawTransaction") return sent.push(place);

    const number = tag === "latest" ? head : Number(tag);
    const timestamp = toQuantity(GENESIS + Math.floor((number - FIRST) * blockSeconds));
    const block = {
      number: toQuantity(number),
      hash: findHash(number),
      parentHash: findHash(number - 1),
      timestamp,
    };
    return number > head ? null : block;
  };

  const endpoints = behaviours.map((_, place): Endpoint => ({
    url: `http://node-${place}.org`,
    pushes: false,
    onHead: () => undefined,
    close: () => undefined,
    send: (method, [tag]) => Promise.resolve().then(() => answer(place, method, tag)),
  }));
  const rpc = createRpc({
    endpoints,
    chainId: 1,
    clock: { ...systemClock, now: () => nowMs },
    readTime: () => GENESIS + nowMs / 1_000 + (isClockWrong ? 1e7 : 0),
    log: silentLogger,
    onFailure: () => undefined,
  });

  /** By how many blocks the followed head is ahead of the chain's after each comparison. */
  const follow = async (seconds: number): Promise<number[]> => {
    const leads: number[] = [];
    for (let passedMs = 0; passedMs < 1_000 * seconds; passedMs += COMPARE_MS) {
      await rpc.compareHeads(signal);
      leads.push(Number((await rpc.head(signal)).number) - findNewest());
      nowMs += COMPARE_MS;
    }
    return leads;
  };
  return { rpc, behaviours, follow, findNewest, sent };
}

describe("A node with several endpoints", () => {
  for (const isClockWrong of [false, true]) {
    const clock = isClockWrong ? "whatever the machine's clock says" : "with a right clock";

    for (const [blockSeconds, seconds] of [
      [12, 30],
      [2, 15],
      [0.25, 15],
    ] as const) {
      it(`N3: leaves a stalled endpoint within ${seconds} s on a chain with blocks of ${blockSeconds} s, ${clock}`, async () => {
        const { rpc, follow, sent } = aChain([stalledAt(FIRST), honest], { blockSeconds, isClockWrong });
        await follow(seconds);

        expect(new Set(await follow(120))).to.deep.equal(new Set([0]));
        expect(rpc.faults.join()).to.include("node-0.org has stalled");

        await rpc.send("eth_sendRawTransaction", ["0x"], signal);
        await rejects(rpc.send("eth_sendRawTransaction", ["refused by 1"], signal), /No\./);
        expect(sent).to.deep.equal([1]);
      });
    }

    for (const blocks of [1, 4]) {
      it(`N3: leaves an endpoint that trails by ${blocks}, and returns when it has caught up, ${clock}`, async () => {
        const { rpc, behaviours, follow } = aChain([aheadBy(-blocks), honest], { isClockWrong });
        await follow(12 * blocks + 20);

        expect(new Set(await follow(120))).to.deep.equal(new Set([0]));
        expect(rpc.faults.join()).to.include("node-0.org trails");

        behaviours[0] = honest;
        await follow(10);
        expect(rpc.faults).to.deep.equal([]);
      });
    }

    for (const blocks of [1, 2, 10, 1_000_000]) {
      it(`N3: never follows a second endpoint that invents ${blocks} blocks, ${clock}`, async () => {
        const { rpc, follow } = aChain([honest, aheadBy(blocks)], { isClockWrong });

        expect(new Set(await follow(300))).to.deep.equal(new Set([0]));
        expect(rpc.faults.join()).not.to.include("node-0.org");
      });
    }

    it(`N3: stays with an honest first endpoint while the second trails or stalls, ${clock}`, async () => {
      for (const second of [aheadBy(-3), aheadBy(-1_000), stalledAt(FIRST - 1_000)])
        expect(new Set(await aChain([honest, second], { isClockWrong }).follow(300))).to.deep.equal(
          new Set([0]),
        );
    });

    it(`N3: leaves a first endpoint that keeps taking its blocks back, ${clock}`, async () => {
      const { rpc, follow } = aChain([aheadBy(2), honest], { isClockWrong });
      await follow(90);

      expect(new Set(await follow(120))).to.deep.equal(new Set([0]));
      expect(rpc.faults.join()).to.include("node-0.org announces blocks");
    });

    it(`N3: takes not one head of a first endpoint that suddenly leaps ahead, ${clock}`, async () => {
      const { rpc, behaviours, follow, findNewest } = aChain([honest, honest], { isClockWrong });
      await follow(30);

      behaviours[0] = aheadBy(1_000);
      expect(Number((await rpc.head(signal)).number)).to.equal(findNewest());
      expect(new Set(await follow(300))).to.deep.equal(new Set([0]));
    });

    it(`N3: leaves a first endpoint that two others contradict, ${clock}`, async () => {
      const { follow } = aChain([aheadBy(1_000), honest, honest], { isClockWrong });
      await follow(5);

      expect(new Set(await follow(120))).to.deep.equal(new Set([0]));
    });
  }

  it("N3: leaves a first endpoint whose blocks come from the future", async () => {
    const { follow } = aChain([aheadBy(1_000), honest]);

    expect(new Set(await follow(120))).to.deep.equal(new Set([0]));
  });

  it("N3: leaves a first endpoint that has no state for the head that it announces, from the start", async () => {
    const { follow } = aChain([aheadBy(1_000), honest], { isClockWrong: true, inventsState: false });

    expect(new Set(await follow(120))).to.deep.equal(new Set([0]));
  });

  for (const [title, behaviour] of [
    ["misses some slots", stalledAt(FIRST + 4)],
    ["is down", () => null],
  ] as const) {
    it(`N3: takes no head from the future while the honest endpoint ${title}`, async () => {
      const { rpc, behaviours, follow, findNewest } = aChain([honest, aheadBy(1_000)]);
      await follow(60);

      behaviours[0] = behaviour;
      const leads = await follow(120).catch(() => []);
      expect(Math.max(0, ...leads)).to.equal(0);
      expect(rpc.faults.join()).to.include("node-1.org announces blocks");

      behaviours[1] = honest;
      await follow(60);
      expect(Number((await rpc.head(signal)).number)).to.equal(findNewest());
    });
  }

  it("N3: starts on the endpoint that is on time, as a command does", async () => {
    const { rpc } = aChain([stalledAt(FIRST - 100), honest]);
    await rpc.assertChain(signal);

    expect((await rpc.head(signal)).number).to.equal(BigInt(FIRST));
  });

  it("N3: takes no head from a stalled endpoint when the healthy one goes down", async () => {
    const { rpc, behaviours, follow } = aChain([stalledAt(FIRST), honest]);
    await follow(60);

    behaviours[1] = () => null;
    await rpc.compareHeads(signal);
    await rejects(rpc.head(signal), ChainError);
    expect(rpc.healthy).to.equal(0);
  });

  it("N3: blames no endpoint while the chain itself stands still", async () => {
    const { rpc, follow } = aChain([stalledAt(FIRST), stalledAt(FIRST)]);
    await follow(300);

    expect(rpc.faults).to.deep.equal([]);
  });
});
