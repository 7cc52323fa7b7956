import { expect } from "chai";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { toJson } from "../../../../committee/lib/json.ts";
import { readRoster } from "../../../../committee/chain/roster.ts";
import type { RunningNode } from "../../../../committee/node/node.ts";
import { readCommandLine } from "../../../../committee/commands/arguments.ts";
import type { InputOf } from "../../../../committee/commands/arguments.ts";
import type { Check } from "../../../../committee/commands/doctor/check.ts";
import { diagnoseTripwires } from "../../../../committee/commands/doctor/tripwires.ts";
import { reasonHashOf, serialiseOrder, signOrder } from "../../../../committee/consensus/orders/order.ts";
import { verifyOrder } from "../../../../committee/commands/verify-order.ts";
import { verify } from "../../../../committee/commands/verify.ts";
import type { PageState } from "../../../../committee/page/types.ts";
import { serveRpc } from "../../../../scripts/local-chain/rpc.ts";
import { addAcceptedGaps } from "../../../fixtures/acceptedGaps.ts";
import { eventually, memberConfig } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { RUNG } from "../../../fixtures/deployHooks.ts";
import { memberKey } from "../../../fixtures/deployOracle.ts";
import { NEVER } from "./aWatchedPool.ts";
import type { WatchedPool } from "./aWatchedPool.ts";
import { FIVE, MARK, stateOf, withWatchingNodes } from "./watchingNodes.ts";

describe("Nodes with tripwires", () => {
  const { nodes, logged, proposals, made, said, section, start, mine, depeg, sent } = withWatchingNodes();
  let world: WatchedPool;
  before(() => ({ world } = made));

  const source = () => ({ rpc: hardhatRpc(world.connection.provider), chainId: 31_337, signal: NEVER });

  it("freeze two blocks after the first sign with two of seven down, once, and leave evidence that verifies", async () => {
    await start(FIVE, section("act", { stageMs: 600_000 }));
    const first = await depeg();
    await sent();
    expect(await mine()).to.equal(first + 2);
    expect(await world.rungOf()).to.equal(RUNG.freeze);
    await eventually("the news", () => said("tripwire.frozen").length === 5);
    expect(said("tripwire.sent")).to.have.length(1);

    const [event] = await world.guardian.queryFilter(world.guardian.filters.EmergencyRaised());
    const steps = await verifyOrder(event!.transactionHash, source());
    expect(steps.map(({ step, isFine }) => [step, isFine])).to.deep.equal([
      ["order", true],
      ["reason", true],
      ["readings", true],
      ["rule", true],
      ["depth", null],
    ]);
    expect(steps[3]!.text).to.equal(stateOf(nodes[0]!).alerts[0]!.sentence);

    const server = await serveRpc(world.connection.provider, 0);
    const lines: string[] = [];
    const args = ["verify", "--order", event!.transactionHash, "--rpc", `http://127.0.0.1:${server.port}`];
    const isFine = await verify(readCommandLine(args) as InputOf<"verify">, (line) =>
      lines.push(line),
    ).finally(server.close);
    expect([isFine, lines[3]]).to.deep.equal([true, `ok    ${steps[3]!.text}`]);

    const gaps = await addAcceptedGaps(world.connection, world.dao);
    const now = await world.connection.networkHelpers.time.latest();
    await gaps.acceptGap(world.guardian, world.aave.pool, world.link, 30_00, 100_00, now, { gasLimit: 3e6 });
    await world.aave.configurator.connect(world.dao).setReserveFreeze(world.link, false, { gasLimit: 3e6 });
    proposals.length = 0;
    for (let block = 0; block < 3; block++) await mine();
    expect(proposals, "orders after the DAO has accepted the gap").to.deep.equal([]);
  });

  it("add up their signatures when they are a block apart and have different sources", async () => {
    let held: unknown;
    const { provider } = world.connection;
    const lagging: Tamper = (method, [tag]) =>
      method === "eth_getBlockByNumber" && tag === "latest" ? held : undefined;
    await start([0, 1, 2]);
    const other = await world.connection.ethers.deployContract("ScriptedAggregator", { gasLimit: 2e6 });
    await mine();
    await start([3, 4], section("act", { assets: { [world.link]: { feeds: [other.target] } } }), lagging);
    held = await provider.request({ method: "eth_getBlockByNumber", params: ["latest", false] });
    await other.push([1.2e8], [await world.connection.networkHelpers.time.latest()], { gasLimit: 2e5 });
    await depeg(nodes.slice(0, 3));
    await eventually("three signatures", () => said("tripwire.signed").length === 3);
    await mine(nodes.slice(0, 3));
    expect(said("tripwire.sent")).to.deep.equal([]);
    held = undefined;
    await sent();
    await mine();
    expect(new Set(proposals.map(({ reason }) => reason)).size).to.equal(2);
    expect(await world.rungOf()).to.equal(RUNG.freeze);
  });

  it("sign nothing because peers did: not without the rule, in the mode alert, or without tripwires", async () => {
    await start([0, 1, 2, 3]);
    await start([4], section("act", { assets: {} }));
    await start([5], section("alert"));
    await start([6], null);
    const watching = nodes.slice(0, 6);
    await depeg(watching);
    await eventually("four confirmations", () => said("tripwire.confirmed").length === 4);
    for (let block = 0; block < 2; block++) await mine(watching);
    expect([said("tripwire.signed"), said("tripwire.confirmed")]).to.deep.equal([
      [0, 1, 2, 3],
      [0, 1, 2, 3],
    ]);
    expect(said("tripwire.tripped")).to.deep.equal([0, 1, 2, 3, 5]);
    expect(await world.rungOf()).to.equal(RUNG.none);
  });

  it("decline a peer's order for a pause, and one with false evidence, which verify refutes too", async () => {
    await start([0]);
    await depeg();
    const peer = made.hub.transport(6);
    const ignore = () => undefined;
    await peer.start({ onMessage: ignore, onConnected: ignore, onDisconnected: ignore });
    await eventually("the order, said again", async () => (await mine()) > 0 && proposals.length > 0);
    const { domain, order, reason } = proposals[0]!;
    const offer = async (terms: object, text: string) => {
      const own = { ...order, ...terms, reasonHash: reasonHashOf(text) };
      const signed = serialiseOrder({
        domain,
        order: own,
        reason: text,
        signature: signOrder(domain, own, 6, memberKey(6).signingKey),
      });
      peer.send(0, `${MARK}${JSON.stringify({ type: "propose", order: signed })}`);
      await mine();
      return signed;
    };
    const declined = (why: string) =>
      eventually(why, () => logged.some((line) => line.reason?.includes(why)));
    await offer({ rung: "pause" }, reason);
    await declined("Its terms are not those of a freeze now.");
    const forged = await offer({}, reason.replaceAll('"price":4,', '"price":9,'));
    await declined("the price is 4, not 9.");
    expect(said("tripwire.confirmed")).to.deep.equal([]);
    await offer({}, reason);
    await eventually("a true order", () => said("tripwire.confirmed").length === 1);

    const folder = mkdtempSync(join(tmpdir(), "breakwater-order-"));
    writeFileSync(join(folder, "order.json"), forged);
    const steps = await verifyOrder(join(folder, "order.json"), source());
    rmSync(folder, { recursive: true });
    expect(steps.filter(({ isFine }) => isFine === false).map(({ step }) => step)).to.deep.equal([
      "readings",
    ]);
  });

  it("tell log, metrics, page and webhook of an alert once, with the calls that lift a freeze", async () => {
    const posts: { event: string; text: string }[] = [];
    let requests = 0;
    const server = createServer((request, response) => {
      response.statusCode = ++requests === 1 ? 503 : 200;
      void json(request).then((body) =>
        response.end(String(response.statusCode === 200 && posts.push(body as never))),
      );
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const webhook = `http://127.0.0.1:${(server.address() as AddressInfo).port}/hooks/Zx81secretToken77`;
    try {
      await start([0], section("alert", { webhook }), undefined, { page: { listen: "127.0.0.1:0" } });
      const [node] = nodes as [RunningNode];
      await depeg();
      await mine();
      await eventually("the webhook's second try", () => posts.length === 1);
      expect(posts[0]!.text).to.contain("70.0 % apart").and.contain(`setReserveFreeze(${world.link}, false)`);
      const metrics = await (await fetch(`http://${node.httpAddress}/metrics`)).text();
      expect(metrics).to.match(/breakwater_tripwire_alerts_total\{rule="price-gap",mode="alert".*\} 1/);
      const { tripwires } = (await (
        await fetch(`http://${node.pageAddress!}/api/state`)
      ).json()) as PageState;
      expect(tripwires!.alerts).to.have.length(1);
      expect(tripwires!.alerts[0]).to.include({
        name: "LINK",
        rule: "price-gap",
        isActive: true,
        isFrozen: false,
      });

      await world.deep.quote(4);
      await mine();
      await world.connection.networkHelpers.time.increase(700);
      await eventually("the all-clear", () => posts.length === 2);
      expect(posts.map(({ event }) => event)).to.deep.equal(["tripwire.tripped", "tripwire.cleared"]);
      expect(toJson([logged, node.status(), tripwires])).not.to.contain("Zx81secretToken77");
    } finally {
      server.close();
      server.closeAllConnections();
    }
  });

  it("say so when the guardian would not freeze, and when the pool cannot be read", async () => {
    let isDown = false;
    await world.guardian.connect(world.brake).disable(world.idOf("LINK"), { gasLimit: 2e5 });
    await start([0], section(), (method) => (isDown && method === "eth_call" ? "0x1234" : undefined));
    await depeg();
    await eventually("the refusal", () => said("tripwire.refused").length === 1);
    expect(stateOf(nodes[0]!).alerts[0]!.outcome).to.contain("The guardian is disabled on this market");
    isDown = true;
    await eventually("blindness", async () => (await mine([])) > 0 && said("tripwire.blind").length === 1);
    expect(nodes[0]!.checks().find(({ name }) => name === "tripwires")).to.include({ ok: false });
  });

  it("are examined by the doctor, who names what has no second price and fails on sources that do not count", async () => {
    const lines: string[] = [];
    const check: Check = async (name, action, tell = String) => {
      try {
        const value = await action();
        lines.push(`ok ${name}: ${tell(value)}`);
        return value;
      } catch (error) {
        lines.push(`FAIL ${name}: ${(error as Error).message}`);
        return null;
      }
    };
    const stranger = lowerHex(world.stranger.address);
    const assets = { ...section().assets, [world.usdc]: { exchanges: [world.thin.address] }, [stranger]: {} };
    const config = memberConfig(made.chain, 0, { pools: [], tripwires: section("act", { assets }) });
    const { rpc } = source();
    const at = {
      reader: rpc,
      multicall: config.chain.multicall,
      blockHash: (await rpc.head(NEVER)).hash,
      signal: NEVER,
    };
    const roster = await readRoster(config.chain.oracle, config.chain.committee, at);
    await diagnoseTripwires({ config, rpc, roster, check }, NEVER);
    expect(lines[0]).to.contain(
      "without a reference price: WETH, WBTC, wstETH, USDC, DAI; blind: WETH, WBTC",
    );
    expect(lines).to.include(
      "ok tripwires of DAI: 0 reference price(s), no backing. It is blind: a wrong feed may go unnoticed.",
    );
    expect(lines.filter((line) => line.startsWith("FAIL")).join("\n")).to.match(
      /^FAIL tripwires of USDC: The DEX pool .* less than \$250,000.\nFAIL tripwires: no watched pool lists 0x/,
    );
  });
});
