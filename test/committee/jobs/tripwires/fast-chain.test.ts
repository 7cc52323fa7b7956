import { expect } from "chai";
import { toBeHex } from "ethers";
import type { Hex } from "../../../../committee/lib/hex.ts";
import type { Block } from "../../../../committee/chain/chain-reader.ts";
import { planOf } from "../../../../committee/jobs/tripwires/plans.ts";
import { tripwiresSchema } from "../../../../committee/jobs/tripwires/settings.ts";
import { measureStride } from "../../../../committee/jobs/tripwires/stride.ts";
import { Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import type { WatchDeps } from "../../../../committee/jobs/tripwires/watcher.ts";
import { ASSET, POOL, ScriptedPool, step } from "./aScriptedPool.ts";

const STRIDE = 8;

/** A watcher of a scripted pool, whose price triples at "minute" 0, with the times of four blocks a second. */
async function watchFastChain() {
  const pool = new ScriptedPool();
  pool.prices[ASSET] = step(1, 3);
  const { rpc, ...rest } = pool.deps;
  const chain = { requests: 0, replaced: -1n };

  const hasten = (block: Block): Block => ({
    ...block,
    timestamp: 1_700_000_000n + block.number / 4n,
    hash: block.number === chain.replaced ? (toBeHex(1, 32) as Hex) : block.hash,
  });
  const count = <T>(answer: T): T => {
    chain.requests += 1;
    return answer;
  };
  const fast: WatchDeps["rpc"] = {
    ...rpc,
    call: (...request) => count(rpc.call(...request)),
    block: async (...request) => count(hasten((await rpc.block(...request))!)),
  };

  pool.minute = -4 * STRIDE;
  const feeds = { staleAfterSeconds: 7_200, staleAfterSecondsOf: {}, sequencer: undefined };
  const plan = planOf(POOL, { tripwires: tripwiresSchema.parse({}), pools: [], feeds }, () => []);
  const watcher = await Watcher.open(plan, hasten(pool.head), { ...rest, rpc: fast });

  /** Resolves with the rules that trip so many blocks after the jump. */
  const look = async (block: number): Promise<string[]> => {
    pool.minute = block;
    await watcher.advance(hasten(pool.head));
    return watcher.findings().map(({ rule }) => rule);
  };
  return { pool, chain, look };
}

describe("The tripwires on a chain of four blocks a second", () => {
  it("need two requests for a look, and none at a head without one", async () => {
    const { chain, look } = await watchFastChain();
    chain.requests = 0;
    await look(-3 * STRIDE + 2);
    await look(-3 * STRIDE + 5);
    expect(chain.requests).to.equal(2);
  });

  it("trip on two blocks, and not on one", async () => {
    const { look } = await watchFastChain();
    expect(await look(2)).to.deep.equal([]);
    expect(await look(STRIDE + 2)).to.deep.equal(["price-jump"]);
  });

  it("do not trip on two blocks of which one was reorganised away", async () => {
    const { pool, chain, look } = await watchFastChain();
    await look(2);
    chain.replaced = pool.head.number - 2n;
    expect(await look(STRIDE + 2)).to.deep.equal([]);
  });

  it("look at the same blocks whether the pace is measured just below or just above four a second", async () => {
    const { signal } = new AbortController();
    const head = { number: 10_000n, timestamp: 10_000n } as Block;
    const measure = (seconds: bigint) => {
      const block = () => Promise.resolve({ ...head, timestamp: head.timestamp - seconds });
      return measureStride(head, { ...new ScriptedPool().deps.rpc, block }, signal);
    };
    expect([await measure(250n), await measure(260n), await measure(2_048n)]).to.deep.equal([8n, 8n, 1n]);
  });
});
