import { expect } from "chai";
import { toBeHex } from "ethers";
import { readResult } from "../../../committee/chain/answers.ts";
import { readAllLogs } from "../../../committee/chain/logs.ts";
import { quantity } from "../../../committee/chain/rpc.ts";
import { messageOf } from "../../../committee/lib/errors.ts";
import { uniformFrom } from "../../../committee/lib/random.ts";

const NEVER = new AbortController().signal;
/** As many as Aave's Core market has, with its tokens. */
const ADDRESSES = Array.from({ length: 135 }, (_, i) => toBeHex(i + 1, 20));
const QUERY = { address: ADDRESSES, topics: [] };

const random = uniformFrom(1);
const LOGS = Array.from({ length: 3_000 }, (_, i) => ({
  address: ADDRESSES[Math.floor(random() * ADDRESSES.length)]!,
  blockNumber: quantity(Math.floor(i / 20) * 26),
  logIndex: quantity(i % 20),
}));

interface Filter extends Record<"fromBlock" | "toBlock", string> {
  readonly address: readonly string[];
}

/** An endpoint that takes so many addresses, and 1,000 blocks. */
function anEndpoint(status: number, message: string, most = 9) {
  const seen = { most, refused: 0, answered: 0 };
  const refuse = (code: number, reason: string) => {
    seen.refused += 1;
    const text = JSON.stringify({ error: { code: -32602, message: reason } });
    return readResult(
      { host: "provider", method: "eth_getLogs" },
      { status: code, retryAfterMs: null, text },
    );
  };
  const answer = ({ address, fromBlock, toBlock }: Filter) => {
    if (address.length > seen.most) return refuse(status, message);
    const [from, to] = [Number(fromBlock), Number(toBlock)];
    if (to - from >= 1_000) return refuse(200, "exceed maximum block range: 1000");
    seen.answered += 1;
    return LOGS.filter(
      (log) =>
        address.includes(log.address) && Number(log.blockNumber) >= from && Number(log.blockNumber) <= to,
    );
  };
  return {
    seen,
    send: (_: string, [filter]: readonly unknown[]) => Promise.resolve(filter as Filter).then(answer),
  };
}

describe("The logs of many contracts", () => {
  const refusals = [
    [200, "Please, specify less number of addresses."],
    [403, "Request blocked. Details: blocked parameter: params.0.address.#"],
    [200, "invalid params"],
  ] as const;
  for (const [status, message] of refusals) {
    it(`P6: come in the chain's order from an endpoint that says "${message}" of ten addresses`, async () => {
      const rpc = anEndpoint(status, message);
      expect(await readAllLogs(rpc, QUERY, 0n, 3_999n, NEVER)).to.deep.equal(LOGS);
      Object.assign(rpc.seen, { refused: 0, answered: 0 });
      expect(await readAllLogs(rpc, QUERY, 0n, 3_999n, NEVER)).to.deep.equal(LOGS);
      expect(rpc.seen, "four stretches of 15 filters").to.include({ refused: 0, answered: 60 });
    });
  }

  it("P6: are asked for at once again after an endpoint refused everything for a while", async () => {
    const rpc = anEndpoint(200, "Too many addresses.", 0);
    const problem = await readAllLogs(rpc, QUERY, 0n, 0n, NEVER).then(String, messageOf);
    expect(problem).to.equal("provider refuses eth_getLogs: Too many addresses.");
    rpc.seen.most = 1_000;
    await readAllLogs(rpc, QUERY, 0n, 999n, NEVER);
    expect(rpc.seen.answered).to.equal(1);
  });

  it("are none where no contract is named, which an endpoint would take for all", async () => {
    const rpc = anEndpoint(200, "");
    expect(await readAllLogs(rpc, { address: [], topics: [] }, 0n, 999n, NEVER)).to.deep.equal([]);
    expect(rpc.seen.answered).to.equal(0);
  });
});
