import { expect } from "chai";
import { rejects } from "node:assert/strict";
import { toQuantity } from "ethers";
import { LogCursor } from "../../../committee/chain/log-cursor.ts";

const { signal } = new AbortController();
const QUERY = { address: "0x0a", topics: [] };

/** One log in each block. The endpoint's logs end so many blocks before the head. */
async function read(cursor: LogCursor, head: number, behind = 0) {
  const send = (_: string, [filter]: readonly unknown[]) => {
    const { fromBlock, toBlock } = filter as Record<"fromBlock" | "toBlock", string>;
    const length = Math.max(0, Math.min(Number(toBlock), head - behind) - Number(fromBlock) + 1);
    return Promise.resolve(
      Array.from({ length }, (__, i) => ({ blockNumber: toQuantity(Number(fromBlock) + i) })),
    );
  };

  const found = { settled: [] as number[], unsettled: [] as number[] };
  for await (const stretch of cursor.read({ send }, QUERY, BigInt(head), signal)) {
    for (const kind of ["settled", "unsettled"] as const)
      found[kind].push(...stretch[kind].map(({ blockNumber }) => Number(blockNumber)));
  }
  return found;
}

describe("LogCursor", () => {
  for (const behind of [0, 1, 64]) {
    it(`N7: gives each block as settled exactly once, where the logs are ${behind} behind the head`, async () => {
      const cursor = new LogCursor(0n);
      const settled: number[] = [];
      for (let head = 3; head <= 300; head += 9) settled.push(...(await read(cursor, head, behind)).settled);

      expect(settled).to.deep.equal(Array.from({ length: 300 - 64 + 1 }, (_, block) => block));
    });
  }

  it("N7: gives a log a block later, where it was missing while its block was the newest", async () => {
    const cursor = new LogCursor(100n);

    expect((await read(cursor, 100, 1)).unsettled).to.deep.equal([]);
    expect((await read(cursor, 101, 1)).unsettled).to.deep.equal([100]);
  });

  it("N7: goes on where it stood after a reading that failed", async () => {
    const cursor = new LogCursor(5n);
    const rpc = { send: () => Promise.reject(new Error("The endpoint fails.")) };

    await rejects(cursor.read(rpc, QUERY, 500n, signal).next(), /fails/);
    expect((await read(cursor, 500)).settled[0]).to.equal(5);
  });

  it("N7: resumes a stored position before the blocks that were unsettled then, but not before the first", () => {
    expect(LogCursor.after(1_000n).next).to.equal(937n);
    expect(LogCursor.after(1_000n, 990n).next).to.equal(990n);
    expect(LogCursor.after(10n).next).to.equal(0n);
  });
});
