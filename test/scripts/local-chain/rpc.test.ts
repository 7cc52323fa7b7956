import { createServer } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { network } from "hardhat";
import { JsonRpcProvider, WebSocketProvider } from "ethers";
import { messageOf } from "../../../committee/lib/errors.ts";
import { holdingHead, serveRpc, sharingAnswers } from "../../../scripts/local-chain/rpc.ts";
import { DemoError, EXIT } from "../../../scripts/local-chain/errors.ts";

describe("serveRpc", () => {
  it("serves the same chain over HTTP and WebSocket, and pushes new blocks", async () => {
    const { provider } = await network.create();
    const server = await serveRpc(provider, 0);
    const http = new JsonRpcProvider(`http://127.0.0.1:${server.port}`, 31337, { staticNetwork: true });
    const ws = new WebSocketProvider(`ws://127.0.0.1:${server.port}`, 31337, { staticNetwork: true });
    try {
      const pushed: number[] = [];
      await ws.on("block", (number: number) => pushed.push(number));

      // Nothing says when the subscription stands, so blocks are mined until one is pushed.
      let mined = 0;
      while (pushed.length === 0) {
        await provider.request({ method: "evm_mine", params: [] });
        mined += 1;
        await delay(20);
      }

      expect(pushed[0]).to.be.within(1, mined);
      expect(await http.getBlockNumber()).to.equal(mined);
    } finally {
      http.destroy();
      await ws.destroy();
      await server.close();
    }
  });

  it("answers a revert with code 3 and its data, as geth does", async () => {
    const { provider, ethers } = await network.create();
    const writer = await ethers.deployContract("DemoFeedWriter");
    const [, stranger] = await ethers.getSigners();
    const data = writer.interface.encodeFunctionData("push", [[]]);
    const params = [{ from: stranger!.address, to: await writer.getAddress(), data }, "latest"];
    const server = await serveRpc(provider, 0);
    try {
      const response = await fetch(`http://127.0.0.1:${server.port}`, {
        method: "POST",
        body: JSON.stringify({ jsonrpc: "2.0", id: 1, method: "eth_call", params }),
      });
      const { error } = (await response.json()) as { error: { code: number; data: string } };
      expect(error.code).to.equal(3);
      expect(writer.interface.parseError(error.data)?.name).to.equal("OnlyOwner");
    } finally {
      await server.close();
    }
  });

  it("answers an occupied port with a sentence", async () => {
    const { provider } = await network.create();
    const blocker = createServer();
    await new Promise<void>((resolve) => blocker.listen(0, "127.0.0.1", resolve));
    const { port } = blocker.address() as { port: number };
    try {
      const error: unknown = await serveRpc(provider, port).catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(DemoError);
      expect((error as DemoError).message).to.match(new RegExp(`^Port ${port} on 127.0.0.1 is taken`));
      expect((error as DemoError).exitCode).to.equal(EXIT.environment);
    } finally {
      blocker.close();
    }
  });
});

describe("holdingHead", () => {
  it("hides the blocks of an action until it has ended, also if it fails", async () => {
    const { provider } = await network.create();
    const served = holdingHead(provider);
    const readHeads = async () => [
      await served.request({ method: "eth_blockNumber", params: [] }),
      await served
        .request({ method: "eth_getBlockByNumber", params: ["latest", false] })
        .then((block) => (block as { number: string }).number),
    ];

    const action = async (): Promise<void> => {
      await provider.request({ method: "evm_mine", params: [] });
      expect(await readHeads()).to.deep.equal(["0x0", "0x0"]);
      throw new Error("The action failed.");
    };

    expect(await served.hold(action).catch(messageOf)).to.equal("The action failed.");
    expect(await readHeads()).to.deep.equal(["0x1", "0x1"]);
  });
});

describe("sharingAnswers", () => {
  /** A chain that answers with these in turn; an error is thrown. */
  const answering = (...answers: unknown[]) =>
    sharingAnswers({
      on: () => undefined,
      request: () => {
        const answer = answers.shift();
        return answer instanceof Error ? Promise.reject(answer) : Promise.resolve(answer);
      },
    });
  const callAt = (block: unknown) => ({ method: "eth_call", params: [{ to: "0x1" }, block] });

  it("asks once for what is pinned to a block, and again after a revert", async () => {
    for (const call of [
      callAt("0x5"),
      callAt({ blockHash: "0xa" }),
      { method: "eth_getBlockByNumber", params: ["0x5"] },
    ]) {
      const chain = answering(1, 2);
      expect(await Promise.all([chain.request(call), chain.request(call)])).to.deep.equal([1, 1]);
      chain.forget();
      expect(await chain.request(call)).to.equal(2);
    }
  });

  it("keeps nothing of the newest block, of a transaction, of a failure or of a block that is not there", async () => {
    const sent = { method: "eth_sendRawTransaction", params: ["0x5"] };
    for (const [call, first] of [
      [callAt("latest"), 1],
      [sent, 1],
      [callAt("0x5"), new Error("no")],
      [callAt("0x5"), null],
    ] as const) {
      const chain = answering(first, 2);
      await chain.request(call).catch(() => undefined);
      expect(await chain.request(call)).to.equal(2);
    }
  });
});
