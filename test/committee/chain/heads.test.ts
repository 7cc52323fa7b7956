import { expect } from "chai";
import type { Endpoint } from "../../../committee/chain/endpoint.ts";
import { followHeads } from "../../../committee/chain/heads.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";

const MINUTE_MS = 60_000;

/** The heads that are followed on a chain that stops after a minute. Time passes only in sleeps and requests. */
async function follow(blockMs: number, pollMs: number, endpoints: Endpoint[] = []): Promise<number[]> {
  let now = 0;
  const clock = {
    now: () => now,
    sleep: (ms: number) => Promise.resolve().then(() => void (now += ms)),
  };
  const head = () => {
    now += 10;
    const number = BigInt(Math.floor(Math.min(now, MINUTE_MS) / blockMs));
    return Promise.resolve({ number, hash: `0x${number}` });
  };
  const stop = new AbortController();
  const onPoll = (): void => {
    if (now > 2 * MINUTE_MS) stop.abort();
  };

  const deps = {
    rpc: { head } as unknown as Rpc,
    endpoints,
    pollMs,
    clock,
    log: silentLogger,
    onPoll,
  };
  const seen: number[] = [];
  for await (const { number } of followHeads(deps, stop.signal)) seen.push(Number(number));
  return seen;
}

describe("followHeads", () => {
  it("follows one head in two seconds of a fast chain, and its last", async () => {
    const seen = await follow(250, 1_000);
    expect(seen.length).to.be.within(30, 34);
    expect(seen.at(-1)).to.equal(240);
  });

  it("follows every block of a chain with one in two seconds", async () => {
    expect(await follow(2_000, 1_000)).to.have.length(31);
  });

  for (const [blockMs, pollMs, isKept] of [
    [250, 1_000, false],
    [2_000, 1_000, true],
    [250, 100, true],
  ] as const)
    it(`${isKept ? "keeps" : "drops"} the subscription at blocks of ${blockMs} ms and a pollMs of ${pollMs}`, async () => {
      const wishes = [true];
      const endpoint = { onHead: () => undefined, wantPushes: (isWanted: boolean) => wishes.push(isWanted) };
      await follow(blockMs, pollMs, [endpoint as unknown as Endpoint]);

      expect(wishes.at(-1)).to.equal(isKept);
    });

  it("follows every block where pollMs is short", async () => {
    expect(await follow(250, 100)).to.have.length(241);
  });
});
