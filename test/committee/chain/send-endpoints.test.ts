import { expect } from "chai";
import { rejects } from "node:assert/strict";
import { SigningKey, Transaction, id, parseEther, toQuantity } from "ethers";
import type { Endpoint } from "../../../committee/chain/endpoint.ts";
import { ChainError } from "../../../committee/chain/errors.ts";
import { createGasWallet } from "../../../committee/chain/gas-wallet.ts";
import { createRpc } from "../../../committee/chain/rpc.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { GWEI, Mempool } from "./aMempool.ts";

const { signal } = new AbortController();
const SEND = "eth_sendRawTransaction";

/** An endpoint of chain 1, where the account's next nonce is 7. `answers` overrides that, and an error among them is thrown. */
function anEndpoint(host: string, answers: Record<string, unknown> = {}) {
  const asked: string[] = [];
  const nonces: number[] = [];
  const usual: Record<string, unknown> = {
    eth_chainId: "0x1",
    eth_getTransactionCount: "0x7",
    eth_getBlockByNumber: { baseFeePerGas: "0x1" },
    eth_maxPriorityFeePerGas: "0x1",
    eth_call: "0x01",
  };

  const send = (method: string, [first]: readonly unknown[]): Promise<unknown> => {
    asked.push(method);
    const answer = answers[method] ?? usual[method] ?? null;
    if (answer instanceof Error) return Promise.reject(answer);

    if (method === SEND) nonces.push(Transaction.from(first as string).nonce);
    return Promise.resolve(answer);
  };
  const endpoint: Endpoint = {
    url: `http://${host}`,
    pushes: false,
    onHead: () => undefined,
    close: () => undefined,
    send,
  };
  return { ...endpoint, asked, nonces, answers };
}

function aSender(endpoints: readonly Endpoint[], sendEndpoints?: readonly Endpoint[]) {
  const deps = { chainId: 1, clock: systemClock, log: silentLogger, onFailure: () => undefined };
  const rpc = createRpc({ ...deps, endpoints, sendEndpoints });
  const wallet = createGasWallet(new SigningKey(id("gas")), 1, rpc, openSqliteStore(":memory:"));

  return { rpc, send: (gas = 21_000n) => wallet.send(1n, `0x${"0a".repeat(20)}`, "0x", gas, signal) };
}

describe("The endpoints for sending", () => {
  it("N4: get every transaction and no read", async () => {
    const [open, relay] = [anEndpoint("public.org"), anEndpoint("private.org")];
    await aSender([open], [relay]).send();

    expect(relay.asked).to.deep.equal([SEND]);
    expect(open.asked).not.to.include(SEND);
  });

  for (const failure of [
    new ChainError("NO_ENDPOINT", "It is down."),
    new ChainError("RPC_REFUSED", "It would revert."),
  ]) {
    it(`N4: are not left for a public one after "${failure.message}", unless the operator lists that too`, async () => {
      const [open, relay] = [anEndpoint("public.org"), anEndpoint("private.org", { [SEND]: failure })];

      await rejects(aSender([open], [relay]).send(), failure);
      expect(open.nonces).to.deep.equal([]);

      await aSender([open], [relay, open]).send();
      expect(open.nonces).to.deep.equal([7]);
    });
  }

  it("N4: are refused at the start where they serve another chain, but not where they answer no question", async () => {
    const start = (answer: unknown) =>
      aSender(
        [anEndpoint("public.org")],
        [anEndpoint("private.org", { eth_chainId: answer })],
      ).rpc.assertChain(signal);

    await rejects(start("0x5"), /private.org serves chain 5.*"chain.sendUrls"/);
    await start(new ChainError("RPC_REFUSED", "The method is unknown."));
  });
});

describe("A node without a list for sending", () => {
  it("still sends through its first endpoint while that limits reads", async () => {
    const limit = new ChainError("NO_ENDPOINT", "Too many requests.", { pauseMs: 60_000 });
    const [first, second] = [anEndpoint("first.org", { eth_call: limit }), anEndpoint("second.org")];
    const { rpc, send } = aSender([first, second]);

    await rpc.send("eth_call", [], signal);
    await send();
    expect([first.nonces, second.nonces]).to.deep.equal([[7], []]);
  });

  for (const nonce of [12, 1_000_000_001]) {
    it(`does not sign with the nonce ${nonce} that only its first endpoint gives`, async () => {
      const [first, second] = [anEndpoint("first.org"), anEndpoint("second.org")];
      const { send } = aSender([first, second]);
      await send();

      first.answers["eth_getTransactionCount"] = toQuantity(nonce);
      expect((await send()).nonce).to.equal(7);
    });
  }

  for (const stale of [0, 1]) {
    it(`sends at once although endpoint ${stale + 1} answers with an old nonce`, async () => {
      const refuseUsed = (endpoint: ReturnType<typeof anEndpoint>): Endpoint => ({
        ...endpoint,
        send: (method, params) =>
          method === SEND && Transaction.from(params[0] as string).nonce < 7
            ? Promise.reject(new ChainError("RPC_REFUSED", "nonce too low"))
            : endpoint.send(method, params, signal),
      });
      const endpoints = [0, 1].map((place) =>
        refuseUsed(
          anEndpoint(`node-${place}.org`, place === stale ? { eth_getTransactionCount: "0x3" } : {}),
        ),
      );

      expect((await aSender(endpoints).send()).nonce).to.equal(7);
    });
  }

  it("N2: acts on one endpoint's cap, whichever endpoint takes no transactions at all", async () => {
    const refusals = ["Transaction fee cap exceeded", "the method does not exist"].map(
      (words) => new ChainError("RPC_REFUSED", words),
    );

    for (const ordered of [refusals, refusals.toReversed()]) {
      const endpoints = ordered.map((refusal, place) => anEndpoint(`node-${place}.org`, { [SEND]: refusal }));
      await rejects(aSender(endpoints).send(), { code: "OVER_FEE_CAP" });
    }
  });

  it("N2: fits the highest cap of its endpoints, whichever comes first", async () => {
    for (const caps of [
      [2, 1],
      [1, 2],
    ]) {
      const pools = caps.map((cap) =>
        Object.assign(new Mempool(), { feeCap: parseEther(String(cap)), baseFee: 800n * GWEI }),
      );
      const endpoints = pools.map(({ rpc }, place) => ({
        ...anEndpoint(`node-${place}.org`),
        send: async (method: string, params: readonly unknown[]) =>
          method === "eth_chainId" ? "0x1" : rpc.send(method, params, signal),
      }));
      await aSender(endpoints).send(1_700_000n);

      expect(pools.map(({ accepted }) => accepted.length)).to.deep.equal(caps.map((cap) => cap - 1));
    }
  });

  it("believes a higher nonce that all endpoints give, because another program may use the key", async () => {
    const answers: Record<string, unknown> = {};
    const { send } = aSender([anEndpoint("first.org", answers), anEndpoint("second.org", answers)]);
    await send();

    answers["eth_getTransactionCount"] = toQuantity(12);
    expect((await send()).nonce).to.equal(12);
  });
});
