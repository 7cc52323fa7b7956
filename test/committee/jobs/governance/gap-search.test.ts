import { expect } from "chai";
import { toBeHex, toQuantity } from "ethers";
import type { Block } from "../../../../committee/chain/chain-reader.ts";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { Rpc } from "../../../../committee/chain/rpc.ts";
import { GapSearch } from "../../../../committee/jobs/governance/gap-search.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createGovernorLog } from "../../../../committee/proposals/chain/governor-log.ts";
import { NEVER } from "../../proposals/chain/aChainOfLogs.ts";

const FIRST_HEAD = 200_000n;

const blockAt = (number: bigint) => ({ number, hash: toBeHex(number, 32), timestamp: 12n * number }) as Block;

/** A governor with one event in each of these blocks, which the first reading left out. */
async function aLogWithGap(blocks: readonly bigint[]) {
  const chain = {
    head: FIRST_HEAD,
    nowMs: 0,
    isBlind: true,
    warnings: 0,
    fail: (() => null) as (from: bigint) => ChainError | null,
  };

  const listLogs = (
    _method: string,
    [filter]: readonly Readonly<Record<"fromBlock" | "toBlock", string>>[],
  ) => {
    const from = BigInt(filter!.fromBlock);
    const failure = chain.fail(from);
    if (failure !== null) return Promise.reject(failure);

    const found = blocks.filter(
      (block) => !chain.isBlind && block >= from && block <= BigInt(filter!.toBlock),
    );
    return Promise.resolve(
      found.map((block) => ({
        topics: [],
        data: toBeHex(block, 32),
        blockNumber: toQuantity(block),
        logIndex: "0x0",
      })),
    );
  };
  const rpc = {
    send: listLogs,
    block: (number: bigint) => Promise.resolve(blockAt(number)),
  } as unknown as Rpc;

  const events = createGovernorLog(rpc, toBeHex(1, 20) as Hex, 0n);
  const log = { ...silentLogger, warn: () => (chain.warnings += 1) };
  const search = new GapSearch(events, {
    rpc,
    log,
    pollMs: 1_000,
    clock: { ...systemClock, now: () => chain.nowMs },
  });

  /** Lets five minutes pass, and resolves with the blocks whose events are known after the search. */
  const passFiveMinutes = async (): Promise<readonly bigint[]> => {
    chain.nowMs += 300_000;
    chain.head += 25n;
    await events.read(blockAt(chain.head), NEVER);

    search.beginIfDue(blockAt(chain.head), false, NEVER);
    await search.done;
    return (await events.read(blockAt(chain.head), NEVER)).unknown;
  };

  await events.read(blockAt(chain.head), NEVER);
  chain.isBlind = false;
  return { chain, passFiveMinutes };
}

describe("GapSearch", () => {
  it("adds each event of the last two weeks once, in the order of the chain, and no older one", async () => {
    const { passFiveMinutes } = await aLogWithGap([1_000n, 110_000n, 199_000n]);

    expect(await passFiveMinutes()).to.deep.equal([110_000n, 199_000n]);
    expect(await passFiveMinutes()).to.deep.equal([110_000n, 199_000n]);
  });

  it("repeats a deep search that has failed with the next routine one", async () => {
    const { chain, passFiveMinutes } = await aLogWithGap([199_000n]);

    chain.fail = (from) => (from < 199_900n ? new ChainError("RPC_REFUSED", "Internal error.") : null);
    expect(await passFiveMinutes()).to.deep.equal([]);
    expect(chain.warnings).to.equal(1);

    chain.fail = () => null;
    expect(await passFiveMinutes()).to.deep.equal([199_000n]);
  });

  it("searches as far back as the endpoint keeps logs, and goes deep ever less often", async () => {
    const { chain, passFiveMinutes } = await aLogWithGap([150_000n, 199_500n]);
    chain.fail = (from) => (from < chain.head - 1_000n ? new ChainError("RPC_REFUSED", "Pruned.") : null);

    expect(await passFiveMinutes()).to.deep.equal([199_500n]);

    for (let i = 0; i < 11; i++) await passFiveMinutes();
    expect(chain.warnings, "after 5, 10, 20 and 40 minutes").to.equal(4);
  });
});
