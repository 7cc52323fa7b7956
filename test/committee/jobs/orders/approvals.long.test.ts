import { expect } from "chai";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { idOfOrder } from "../../../../committee/consensus/orders/approvals.ts";
import type { OrderList } from "../../../../committee/consensus/orders/approvals.ts";
import type { OrderDeps } from "../../../../committee/consensus/orders/guardian.ts";
import { findMarketId } from "../../../../committee/consensus/orders/markets.ts";
import { serialiseOrder } from "../../../../committee/consensus/orders/order.ts";
import type { Rung, SignedOrder } from "../../../../committee/consensus/orders/order.ts";
import { signPause } from "../../../../committee/consensus/orders/sign.ts";
import type { SignRequest } from "../../../../committee/consensus/orders/sign.ts";
import { ORDERS_AT_ONCE, ORDERS_SUBJECT } from "../../../../committee/jobs/orders/book.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { RunningNode } from "../../../../committee/node/node.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { serveRpc } from "../../../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../../../scripts/local-chain/rpc.ts";
import { eventually, gasKey, memberConfig } from "../../../fixtures/committee/aCommittee.ts";
import { rawConfig } from "../../../fixtures/committee/aConfig.ts";
import { refusalOf } from "../../../fixtures/committee/anOrderDesk.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { RUNG } from "../../../fixtures/deployHooks.ts";
import { memberKey } from "../../../fixtures/deployOracle.ts";
import { testClock } from "../../../fixtures/committee/testClock.ts";
import { runBreakwater } from "../../../fixtures/runBreakwater.ts";
import { NEVER } from "../tripwires/aWatchedPool.ts";
import { FIVE, withWatchingNodes } from "../tripwires/watchingNodes.ts";

const REASON = "The bridge mints without backing.";

describe("An emergency order that operators approve", function () {
  this.timeout(360_000);
  const { made, nodes, logged, proposals, said, start, depeg, sent } = withWatchingNodes();
  let folder: string;
  let server: RpcServer;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-approvals-"));
    server = await serveRpc(made.world.connection.provider, 0);
  });
  after(async () => {
    await server.close();
    rmSync(folder, { recursive: true });
  });

  const ask = (method: string, ...params: unknown[]) =>
    made.world.connection.ethers.provider.send(method, params);
  const nodeOf = (member: number): RunningNode =>
    nodes.findLast((node) => (node.status() as { member: number }).member === member)!;
  const linesOf = (event: string, member: number) =>
    logged.filter((line) => line.event === event && line.member === member) as unknown as Record<
      string,
      string
    >[];
  const waitForAll = (event: string, members = FIVE) =>
    eventually(event, () => members.every((member) => said(event).includes(member)));

  /** A command as a member's operator types it. */
  async function run(member: number, args: readonly string[], input = "") {
    const file = join(folder, `node-${member}.json`);
    const chain = { ...made.chain.addresses, chainId: 31_337, rpcUrls: [`http://127.0.0.1:${server.port}`] };
    const keys = { report: `file://report-${member}.txt` };
    const http = { listen: nodeOf(member).httpAddress };
    const alone = {
      mirrors: [],
      ledger: undefined,
      hooks: undefined,
      proposals: undefined,
      deleverager: undefined,
    };
    const transport = { listen: "127.0.0.1:0", peers: [] };
    writeFileSync(join(folder, `report-${member}.txt`), memberKey(member).privateKey, { mode: 0o600 });
    writeFileSync(file, JSON.stringify(rawConfig({ member, chain, keys, http, transport, ...alone })));

    const running = runBreakwater(folder, [...args, "--config", file], { stdin: input });
    const { code, stdout, stderr } = await testClock.alongside(running);

    return { code, output: stdout + stderr };
  }

  function orderDeps(tamper?: Tamper): OrderDeps {
    const { chain } = memberConfig(made.chain, 0);
    const rpc = hardhatRpc(made.world.connection.provider, 31_337, tamper);

    return { rpc, contracts: { ...chain, guardian: chain.guardian! }, say: () => undefined, signal: NEVER };
  }

  const sign = (member: number, request: SignRequest) =>
    signPause(request, {
      ...orderDeps(),
      member,
      key: memberKey(member).signingKey,
      confirm: () => Promise.resolve(true),
    });
  const signNew = async (member: number, rung: Rung = "freeze", reason = REASON) =>
    sign(member, { marketId: await findMarketId("LINK", rung, orderDeps()), rung, reason, validUntil: null });
  const request = (member: number, init?: RequestInit) =>
    fetch(`http://${nodeOf(member).httpAddress}/orders`, init);
  const post = (member: number, signed: SignedOrder) =>
    request(member, { method: "POST", body: serialiseOrder(signed) });
  const listAt = async (member: number) => ((await (await request(member)).json()) as OrderList).orders;
  const approve = async (members: readonly number[], other: SignedOrder) => {
    for (const member of members) {
      await eventually("the order", async () =>
        (await listAt(member)).some(({ id }) => id === idOfOrder(other)),
      );
      expect((await post(member, await sign(member, { other }))).status).to.equal(200);
    }
  };

  it("is proposed by a symbol, alerts the others, and is sent by the last approval", async () => {
    await ask("evm_setAutomine", true);
    await start(FIVE, null);

    const proposal = ["propose-pause", "--market", "link", "--rung", "freeze", "--reason", REASON];
    const proposed = await run(0, proposal, "yes\n");
    expect(proposed.code, proposed.output).to.equal(0);
    expect(proposed.output)
      .to.include(`asset LINK (${made.world.link})`)
      .and.include("has 1 of the 5 signatures");

    await waitForAll("order.proposed");
    const { order = "", msg } = linesOf("order.proposed", 1)[0]!;
    expect(msg).to.match(/^Member 0 proposes an emergency order to raise LINK .* to freeze, valid until 20/);
    expect(msg)
      .to.include(`"${REASON}"`)
      .and.include(`npx breakwater approve-pause --config node.json ${order}`);

    const [again, listed, declined] = await Promise.all([
      run(0, [...proposal, "--yes"]),
      run(1, ["approve-pause"]),
      run(1, ["approve-pause", order], "no\n"),
    ]);
    expect(again.output).to.include(`Order ${order} is signed by member(s) 0.`);
    expect(listed.output).to.include(REASON).and.include(order);
    expect(declined.output).to.include("Nothing was signed.");
    expect((await listAt(2)).map(({ signers }) => signers)).to.deep.equal([[0]]);

    await Promise.all([1, 2, 3].map((member) => run(member, ["approve-pause", order, "--yes"])));
    expect(await made.world.rungOf()).to.equal(RUNG.none);

    const last = await run(4, ["approve-pause", order], "yes\n");
    expect(last.output).to.match(/Transaction 0x\w{64} is mined\. The market stands at freeze\.\n/);
    expect(said("order.sent")).to.include(4);
    await waitForAll("order.ended");
    expect(linesOf("order.ended", 1).map(({ outcome }) => outcome)).to.deep.equal(["mined"]);
  });

  it("outlasts a restart, reaches a late node, and is sent by another where the last signer has no gas", async () => {
    const openStore = () => ({ store: openSqliteStore(join(folder, "restarted.sqlite")) });
    await ask("hardhat_setBalance", gasKey(4).address, "0x0");
    await ask("evm_setAutomine", true);
    await start([0], null, undefined, openStore());

    const signed = await signNew(0);
    await post(0, signed);
    await nodeOf(0).close();
    await start([0], null, undefined, openStore());
    await start([1, 2, 3, 4], null);
    await approve([1, 2, 3, 4], signed);

    await waitForAll("order.ended");
    expect(await made.world.rungOf()).to.equal(RUNG.freeze);
    expect(said("order.unsent")).to.include(4);
    expect(linesOf("order.proposed", 0)).to.have.length(1);
  });

  it("is not signed by tripwires, and ends as void when they freeze the market first", async () => {
    await start(FIVE);
    const signed = await signNew(0, "pause");
    await post(0, signed);
    await waitForAll("order.proposed");

    await depeg();
    await sent();
    await ask("evm_mine");
    await waitForAll("order.ended");

    const [ended] = linesOf("order.ended", 1);
    expect(ended!["msg"]).to.include("Make and sign a new one. The market stands at freeze.");
    expect((await listAt(1)).map(({ state, signers }) => [state, signers])).to.deep.equal([["void", [0]]]);

    const evidence = proposals.find(({ signature }) => signature.member === 0)!;
    expect(await (await post(0, evidence)).text()).to.include("a tripwire's evidence");
  });

  it("is not sent after a lifting, once it has been void", async () => {
    const { aave, dao, link } = made.world;
    await ask("evm_setAutomine", true);
    await start(FIVE, null);

    const signed = await signNew(0);
    const last = await sign(4, { other: signed });
    await post(0, signed);
    await approve([1, 2, 3], signed);
    await waitForAll("order.proposed");

    await aave.configurator.connect(dao).setReserveFreeze(link, true);
    await waitForAll("order.ended");
    await aave.configurator.connect(dao).setReserveFreeze(link, false);
    await post(4, last);
    await made.world.connection.networkHelpers.time.increase(61);

    for (const member of FIVE)
      await eventually("the dropped order", async () =>
        (await listAt(member))[0]!.progress.includes("has been void"),
      );
    expect([said("order.sent"), await made.world.rungOf()]).to.deep.equal([[], RUNG.none]);
  });

  it("names a rival order, and ends both when they expire", async () => {
    await start([0, 1], null);
    await post(1, await signNew(1, "pause"));

    const { output } = await run(0, [
      "propose-pause",
      "--market",
      "LINK",
      "--rung",
      "freeze",
      "--reason",
      "A hack.",
      "--yes",
    ]);
    expect(output).to.include("Another order waits for this market.").and.include("Member 1 proposes");

    await made.world.connection.networkHelpers.time.increase(3_601);
    await eventually("both ends", () => linesOf("order.ended", 1).length === 2);
    expect(linesOf("order.ended", 1).map(({ outcome }) => outcome)).to.deep.equal(["expired", "expired"]);
  });

  it("alerts about no false signature or reason, and about few orders of one member", async () => {
    await start([0, 1], null);
    const faulty = made.hub.transport(6);
    await faulty.start({
      onMessage: () => undefined,
      onConnected: () => undefined,
      onDisconnected: () => undefined,
    });
    const tell = (signed: SignedOrder) => {
      faulty.send(
        0,
        `@${ORDERS_SUBJECT} ${JSON.stringify({ signed: serialiseOrder(signed), isProposal: true })}`,
      );
    };

    const others = await signNew(5);
    expect(await (await post(0, others)).text()).to.include("takes only signatures of member 0");
    tell(others);
    tell({ ...others, signature: { ...others.signature, member: 6 } });
    tell(await signNew(6, "freeze", "Two\nlines."));
    tell(await signNew(6, "freeze", "Long. ".repeat(50)));
    for (let i = 0; i < ORDERS_AT_ONCE + 2; i++) tell(await signNew(6, "freeze", `Flood ${i}.`));

    await post(1, await signNew(1, "freeze", "An honest one."));
    await eventually("the honest order", () =>
      linesOf("order.proposed", 0).some(({ msg }) => msg!.includes("honest")),
    );
    const alerts = linesOf("order.proposed", 0).map(({ msg }) => /"(Flood|An honest)/.exec(msg!)?.[1]);
    // The false signature has used up one of the member's orders.
    expect(alerts).to.deep.equal([...Array<string>(ORDERS_AT_ONCE - 1).fill("Flood"), "An honest"]);
    await faulty.close();
  });

  it("names the files' way where the node is down, and that way takes a symbol too", async () => {
    await start([0], null);
    await nodeOf(0).close();

    const terms = ["--market", "LINK", "--rung", "freeze", "--reason", REASON, "--yes"];
    const [down, filed] = await Promise.all([
      run(0, ["propose-pause", ...terms]),
      run(0, ["sign-pause", ...terms]),
    ]);
    expect(down.code).to.equal(2);
    expect(down.output).to.match(/^No member's node takes orders at .* npx breakwater sign-pause --help/);
    expect(filed.code, filed.output).to.equal(0);
    expect(filed.output).to.include(`asset LINK (${made.world.link})`);
  });

  it("refuses a symbol that no guarded asset has, or that two have", async () => {
    const unknown = await refusalOf(findMarketId("PEPE", "freeze", orderDeps()));
    expect(unknown).to.include("guards no asset with the symbol PEPE").and.include(" LINK (");

    const { link, aave } = made.world;
    const wbtc = lowerHex(aave.tokens["WBTC"]!);
    for (let slot = 0; slot < 8; slot++)
      await ask("hardhat_setStorageAt", wbtc, `0x${slot}`, await ask("eth_getStorageAt", link, `0x${slot}`));
    await ask("evm_mine");

    const shared = await refusalOf(findMarketId("LINK", "freeze", orderDeps()));
    expect(shared).to.include("Several markets have the symbol LINK").and.include(link).and.include(wbtc);
  });
});
