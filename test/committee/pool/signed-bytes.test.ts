// Members of different releases must sign the same bytes for the same pool. signed-bytes.json has what the three pools of
// aMarketOf.ts answered at one block, with three loans each; the leaves are those of release 0.4.0.
import { expect } from "chai";
import { toBeHex } from "ethers";
import type { LogQuery } from "../../../committee/chain/logs.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { createPoolReaders, withPools } from "../../../committee/pool/pools.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { aggregate3 } from "../../simulator/multicall.ts";
import { aBorrowerStore, NEVER } from "./aLendingPool.ts";
import { PRICES } from "./aMarketOf.ts";
import recorded from "./signed-bytes.json" with { type: "json" };

const LEAVES = {
  aave: "0x250a284b36b580a81aa37e4b088c348f3776c43a2840bd4c22cdfc769a31cda5",
  comet: "0x81cc5a439e456ede97c3289673319cb269e4d48686b19568152ca8369c8fd9fb",
  morpho: "0x8dda86f9e55eb7b13be636d2e0fa94a726bab71c81dc5e58b2b1e57e71e59b52",
};

/** The file has words without their leading zeros. */
const wordsIn = (packed: string) =>
  packed.split(" ").flatMap((word) => (word === "" ? [] : word.padStart(64, "0")));
const packed = (hex: string) => (hex.match(/.{64}/g) ?? []).map((word) => word.replace(/^0+(?=.)/, ""));

function aRecordedChain({ block: newest, time, calls, logs }: (typeof recorded)[keyof typeof recorded]) {
  const blockOf = (number: bigint) => ({
    number,
    hash: toBeHex(number, 32) as Hex,
    parentHash: toBeHex(0, 32) as Hex,
    timestamp: BigInt(time - newest) + number,
  });
  const answerTo = (target: Hex, data: string) => {
    const answer = (calls as Record<string, string>)[
      [target.toLowerCase(), `0x${data.slice(0, 8)}`, ...packed(data.slice(8).toLowerCase())].join(" ")
    ];
    return answer === undefined ? null : wordsIn(answer).join("");
  };
  const all = (logs as [number, string, string, string][]).map(([block, address, topics, data], i) => ({
    address,
    topics: wordsIn(topics).map((word) => `0x${word}`),
    data: `0x${wordsIn(data).join("")}`,
    blockNumber: toBeHex(block),
    blockHash: toBeHex(block, 32),
    logIndex: toBeHex(i),
  }));
  const logsOf = ({
    address,
    topics,
    fromBlock,
    toBlock,
  }: LogQuery & Record<"fromBlock" | "toBlock", string>) =>
    all.filter(
      (log) =>
        [address].flat().some((one) => one.toLowerCase() === log.address) &&
        topics.every((wanted, i) => wanted === null || [wanted].flat().includes(log.topics[i]!)) &&
        Number(log.blockNumber) >= Number(fromBlock) &&
        Number(log.blockNumber) <= Number(toBlock),
    );
  const rpc = {
    head: () => Promise.resolve(blockOf(BigInt(newest))),
    block: (number: bigint) => Promise.resolve(blockOf(number)),
    call: (_: Hex, data: Hex) => Promise.resolve(`0x${aggregate3(data.slice(2), answerTo)}`),
    send: (method: string, [filter]: readonly unknown[]) =>
      Promise.resolve(method === "eth_getLogs" ? logsOf(filter as Parameters<typeof logsOf>[0]) : "0x"),
  };
  return rpc as unknown as Rpc;
}

describe("What a member signs of a pool", () => {
  for (const protocol of ["aave", "comet", "morpho"] as const) {
    it(`is what earlier releases sign, on ${protocol}`, async () => {
      const { pool, assets } = recorded[protocol];
      const [rpc, config] = [
        aRecordedChain(recorded[protocol]),
        aConfig({ pools: [{ pool, protocol, assets }] }),
      ];
      const readers = createPoolReaders({ config, rpc, store: aBorrowerStore(), log: silentLogger });
      const { pools = [], poolLeaves } = await withPools(PRICES, readers).take(await rpc.head(NEVER), NEVER);
      expect([pools[0]?.problem, pools[0]?.book?.loans.length, pools[0]?.book?.doubts]).to.deep.equal([
        undefined,
        3,
        [],
      ]);
      expect(poolLeaves).to.deep.equal([LEAVES[protocol]]);
    });
  }
});
