import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import type { Block } from "../../../committee/chain/chain-reader.ts";
import { findSnapshotBlock } from "../../../committee/chain/rounds.ts";
import { quantity } from "../../../committee/chain/rpc.ts";
import type { RawBlock } from "../../../scripts/fork/saved-headers.ts";
import { Source } from "../../../scripts/fork/source.ts";
import { toRpcSource } from "../../../scripts/fork/views.ts";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import { blockAt } from "../../fixtures/endpoints/aProvider.ts";

const FORKED = 5_000;

/** Blocks come ever more slowly, so that no estimate is exact. */
const timeOf = (number: number): number => 1_000_000 + number ** 2;

const headerOf = (number: number): RawBlock => ({ ...blockAt(number), timestamp: quantity(timeOf(number)) });

function answer(method: string, [first]: readonly unknown[]): Promise<unknown> {
  return Promise.resolve(method === "eth_chainId" ? "0x1" : headerOf(Number(first)));
}

/** Searches as a node on a fork does, on which so many blocks have been mined. */
async function search(source: Source, mined: number, time: number): Promise<string> {
  async function block(number: bigint): Promise<Block> {
    const raw =
      number > FORKED
        ? headerOf(Number(number))
        : ((await source.request("eth_getBlockByNumber", [quantity(number), false])) as RawBlock);

    return { ...raw, number: BigInt(raw.number), timestamp: BigInt(raw.timestamp) } as Block;
  }

  const head = await block(BigInt(FORKED + mined));
  return (await findSnapshotBlock({ block }, head, BigInt(time), new AbortController().signal)).hash;
}

describe("A replay's search for a time", () => {
  for (const [place, wanted] of Object.entries({ before: 3_777, after: FORKED + 3 }))
    it(`finds the saved run's block ${place} the fork, however many blocks were mined`, async () => {
      const folder = mkdtempSync(join(tmpdir(), "breakwater-source-"));
      const node = await serveRpc(toRpcSource(answer), 0);

      try {
        const source = await Source.open(`http://127.0.0.1:${node.port}`, FORKED, folder);
        await search(source, 100, timeOf(wanted));
        const replay = Source.replay(source.save());

        for (let mined = 60; mined < 140; ++mined)
          expect(await search(replay, mined, timeOf(wanted))).to.equal(headerOf(wanted).hash);
      } finally {
        await node.close();
        rmSync(folder, { recursive: true });
      }
    });
});
