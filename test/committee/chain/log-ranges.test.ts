import { expect } from "chai";
import { readAllLogs } from "../../../committee/chain/logs.ts";
import { quantity } from "../../../committee/chain/rpc.ts";
import { NEVER, aReading, endReadings } from "../../fixtures/endpoints/withProviders.ts";
import type { Reading } from "../../fixtures/endpoints/withProviders.ts";

const QUERY = { address: `0x${"11".repeat(20)}`, topics: [] };
const LOG = { topics: [], data: "0x", blockNumber: quantity(90) };

/** The first endpoint has a log in block 90, and takes 20 blocks at once. The second stands at block 50, and takes any range. */
async function withStalledSpare(): Promise<Reading> {
  const reading = await aReading(2);
  const [sound, spare] = reading.providers;

  spare!.head = 50;
  sound!.faults = ({ method, params: [filter] }) => {
    if (method !== "eth_getLogs") return null;

    const { fromBlock, toBlock } = filter as Record<string, string>;
    const [from, to] = [Number(fromBlock), Number(toBlock)];
    if (!(to - from < 20)) return { error: { code: -32602, message: "The block range is too large." } };
    return { result: from <= 90 && to >= 90 ? [LOG] : [] };
  };

  await reading.rpc.head(NEVER);
  return reading;
}

describe("N3 The logs of a range of blocks", () => {
  afterEach(endReadings);

  it("are asked for in shorter ranges, and not taken from a spare endpoint that lacks the blocks", async () => {
    const { rpc } = await withStalledSpare();

    expect(await readAllLogs(rpc, QUERY, 0n, 100n, NEVER)).to.deep.equal([LOG]);
  });

  it('up to "latest" are not taken from that endpoint either', async () => {
    const { rpc } = await withStalledSpare();
    const filter = { ...QUERY, fromBlock: "0x0", toBlock: "latest" };

    expect(await rpc.send("eth_getLogs", [filter], NEVER).catch(String)).to.contain("range is too large");
  });

  it("are taken from the spare endpoint as far as it has come", async () => {
    const { rpc, providers } = await withStalledSpare();
    const read = (to: bigint) => readAllLogs(rpc, QUERY, 0n, to, NEVER).catch(String);
    providers[0]!.faults = () => "hang-up";

    expect(await read(50n)).to.deep.equal([]);
    expect(await read(51n)).to.match(/has not reached block 51|cannot be asked/);

    providers[1]!.head = 51;
    expect(await read(51n)).to.deep.equal([]);
  });

  it("are not taken from a single endpoint whose head has gone back, and cost no request while it has not", async () => {
    const { rpc, providers } = await aReading(1);
    const read = () => readAllLogs(rpc, QUERY, 0n, 100n, NEVER).catch(String);

    await rpc.head(NEVER);
    expect(await read()).to.deep.equal([]);
    expect(providers[0]!.count("eth_getBlockByNumber")).to.equal(1);

    providers[0]!.head = 60;
    await rpc.head(NEVER);
    expect(await read()).to.contain("has not reached block 100");
  });
});
