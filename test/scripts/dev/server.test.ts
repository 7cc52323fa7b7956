import { once } from "node:events";
import { request } from "node:http";
import type { IncomingMessage, OutgoingHttpHeaders } from "node:http";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { network } from "hardhat";
import { WebSocket } from "ws";
import type { StatusServer } from "../../../committee/lib/http-server.ts";
import { bundlePage } from "../../../committee/page/bundle.ts";
import { startPage } from "../../../committee/page/listener.ts";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../../scripts/local-chain/rpc.ts";
import { DEVELOPER, VISITOR } from "../../../scripts/dev/accounts.ts";
import { startServer } from "../../../scripts/dev/server.ts";

const { provider, ethers } = await network.create();
const SKIP = { action: "skip" };
const PAYMENT = { method: "eth_sendTransaction", params: [{ from: VISITOR.address, to: DEVELOPER.address }] };

/** `fetch` would not send another host's name. */
async function ask(address: string, path: string, body?: object, headers: OutgoingHttpHeaders = {}) {
  const sent = request(`http://${address}${path}`, { method: body === undefined ? "GET" : "POST", headers });
  const [answer] = (await once(sent.end(body && JSON.stringify(body)), "response")) as [IncomingMessage];

  return { status: answer.statusCode, headers: answer.headers, text: await text(answer) };
}

describe("The panel and the funded account of dev", () => {
  let chain: RpcServer;
  let node: StatusServer;
  let dev: StatusServer;
  const actions: unknown[] = [];
  const countSent = (): Promise<number> => ethers.provider.getTransactionCount(VISITOR);

  before(async () => {
    chain = await serveRpc(provider, 0);
    node = await startPage({
      listen: "127.0.0.1:0",
      shows: "node",
      routes: { "/api/state": () => Promise.resolve({ chainId: 1 }) },
    });

    const controls = {
      state: { assets: [] },
      act: (action: unknown) => Promise.resolve({ news: "Done.", block: actions.push(action) }),
    };
    dev = await startServer({
      port: 0,
      pageUrl: `http://${node.address}`,
      rpcUrl: `http://127.0.0.1:${chain.port}`,
      controls,
    });
  });

  after(() => Promise.all([dev.close(), node.close(), chain.close()]));

  it("are served on loopback, with the node's own page and its policy", async () => {
    const { text: html, headers } = await ask(dev.address, "/");

    expect(dev.server.address()).to.include({ address: "127.0.0.1" });
    expect(html).to.contain("/panel.js").and.to.contain("/main.js");
    expect(headers["content-security-policy"]).to.contain("frame-ancestors 'none'");
    expect((await ask(dev.address, "/panel.js")).text).to.contain("/dev/wallet");
    expect((await ask(dev.address, "/api/state")).text).to.equal('{"chainId":1}');
  });

  it("do not exist in a real node", async () => {
    expect((await ask(node.address, "/")).text).not.to.contain("panel");

    const scripts = [...(await bundlePage("node")).keys()].filter((path) => path.endsWith(".js"));
    const served = await Promise.all(scripts.map(async (path) => (await ask(node.address, path)).text));
    expect(served.join("\n"))
      .to.contain("/api/state")
      .and.not.to.match(/\/dev\/(?:state|action|wallet)/);

    for (const path of ["/panel.js", "/dev/state"])
      expect((await ask(node.address, path)).status, path).to.equal(404);
    for (const path of ["/dev/action", "/dev/wallet"])
      expect((await ask(node.address, path, SKIP)).status, path).to.equal(405);
  });

  it("obey their own page, and refuse other origins and other host names", async () => {
    const port = dev.address.split(":")[1]!;
    const sentBefore = await countSent();
    const foreign = [
      { origin: "https://evil.example" },
      { origin: "null" },
      { origin: "http://127.0.0.1:1" },
      { host: `evil.example:${port}`, origin: `http://evil.example:${port}` },
      { host: `evil.example:${port}` },
    ];

    for (const headers of foreign) {
      expect((await ask(dev.address, "/dev/action", SKIP, headers)).status).to.equal(403);
      expect((await ask(dev.address, "/dev/wallet", PAYMENT, headers)).status).to.equal(403);
      expect((await ask(dev.address, "/dev/state", undefined, headers)).status).to.equal(403);
    }
    expect([actions, await countSent()]).to.deep.equal([[], sentBefore]);

    const own = { origin: `http://${dev.address}` };
    await ask(dev.address, "/dev/action", SKIP, own);
    await ask(dev.address, "/dev/wallet", PAYMENT, own);
    expect([actions, await countSent()]).to.deep.equal([[SKIP], sentBefore + 1]);
  });

  it("sign for the visitor alone, and do not move the chain's clock", async () => {
    const refused = [
      { method: "eth_sendTransaction", params: [{ from: DEVELOPER.address, to: VISITOR.address }] },
      { method: "eth_signTypedData_v4", params: [DEVELOPER.address, "{}"] },
      { method: "evm_increaseTime", params: [1] },
    ];

    for (const call of refused)
      expect((await ask(dev.address, "/dev/wallet", call)).text, call.method).to.contain('"code":4100');
  });

  it("cannot be bypassed through the chain's endpoint by a page on the web", async () => {
    const address = `127.0.0.1:${chain.port}`;
    const call = { jsonrpc: "2.0", id: 1, ...PAYMENT };
    const sentBefore = await countSent();

    for (const origin of ["https://evil.example", "http://localhost.evil.example", "null"])
      expect((await ask(address, "/", call, { origin })).status, origin).to.equal(403);
    const [refusal] = (await once(
      new WebSocket(`ws://${address}`, { origin: "https://evil.example" }),
      "error",
    )) as [Error];
    expect(refusal.message).to.contain("401");
    expect(await countSent()).to.equal(sentBefore);

    const { headers } = await ask(address, "/", call, { origin: "http://localhost:3000" });
    expect([headers["access-control-allow-origin"], await countSent()]).to.deep.equal([
      "http://localhost:3000",
      sentBefore + 1,
    ]);
  });
});
