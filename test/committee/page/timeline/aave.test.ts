import { expect } from "chai";
import { ZeroAddress, ZeroHash, concat, id as hashOf, toUtf8Bytes } from "ethers";
import { network } from "hardhat";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { Rpc } from "../../../../committee/chain/rpc.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { KnownVote } from "../../../../committee/page/timeline/entry.ts";
import type { TimelineDeps } from "../../../../committee/page/timeline/routes.ts";
import { configuratorAbi } from "../../../../committee/pool/aave/abi.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { freezeOnly } from "../../../fixtures/adapters/hooks.ts";
import { anOrder, signedBy } from "../../../fixtures/anOrder.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { AN_EMERGENCY, QUORUM } from "../../../fixtures/deployEmergency.ts";
import { deployOracle } from "../../../fixtures/deployOracle.ts";
import { deployStewardOnAave } from "../../../fixtures/deployStewardOnAave.ts";
import { aPoolConfig, aTimelineReader, listTitles } from "./aTimelineReader.ts";

const connection = await network.create();
const { ethers, networkHelpers, provider } = connection;
const DAY = 86_400;

async function deploy() {
  const world = await deployStewardOnAave(connection);
  const { aave, oracle, dao, steward, id, pool, weth } = world;
  const { committee, keys } = await deployOracle(ethers);
  await oracle.setCommittee(committee);

  const guardian = await ethers.deployContract("PauseGuardian", [oracle, dao, ZeroAddress]);
  const adapter = await ethers.deployContract("AaveV3PauseAdapter", [aave.providerAddress, guardian, []]);
  const policy = freezeOnly({ target: pool, asset: weth, admin: dao.address }, await adapter.getAddress());
  await aave.acl.addRiskAdmin(adapter);
  await guardian.setPolicy(id, { ...policy, emergency: AN_EMERGENCY });
  await steward.setPolicy(id, world.policy);

  const hooks = {
    steward: lowerHex(await steward.getAddress()),
    guardian: lowerHex(await guardian.getAddress()),
  };
  const listMarkets = () => [{ id: lowerHex(id), kind: 0, target: lowerHex(pool) }];
  const readings = [200, 200, 500, 500].map((price, i) => ({
    block: i + 1,
    hash: ZeroHash,
    at: 12 * i,
    price,
  }));
  const evidence = JSON.stringify({
    tripwire: "price-jump",
    pool,
    asset: weth,
    sources: {},
    thresholds: {},
    readings,
  });

  return {
    ...world,
    start: (overrides: Partial<TimelineDeps> = {}) =>
      aTimelineReader(connection, { hooks }, { listMarkets, ...overrides }),
    freeze: async (signedReason = evidence) => {
      const signing = { guardian, committee, keys, chainId: 31_337n, now: () => world.time.latest() };
      const order = await anOrder(signing, id, { reasonHash: hashOf(signedReason) });
      const call = await guardian.emergencyRaise.populateTransaction(
        order,
        await signedBy(signing, order, QUORUM),
      );

      return dao.sendTransaction({ to: call.to, data: concat([call.data, toUtf8Bytes(evidence)]) });
    },
  };
}

/** An endpoint that refuses the events of some ranges of blocks. */
function refusing(isRefused: (from: number, to: number) => boolean): TimelineDeps["rpc"] {
  const rpc = hardhatRpc(provider);
  const send: Rpc["send"] = (method, params, signal) => {
    const { fromBlock, toBlock } = params[0] as Record<string, string>;

    return method === "eth_getLogs" && isRefused(Number(fromBlock), Number(toBlock))
      ? Promise.reject(new ChainError("RPC_REFUSED", "block range too large"))
      : rpc.send(method, params, signal);
  };

  return { send, head: rpc.head.bind(rpc), block: rpc.block.bind(rpc), call: rpc.call.bind(rpc) };
}

describe("The timeline of an Aave pool", function () {
  this.timeout(120_000);
  const load = () => networkHelpers.loadFixture(deploy);

  it("has each step of the steward once, and dates a cut from its first step", async () => {
    const { start, score, steward, id, time, aave, weth } = await load();
    const { read } = await start();
    const calm = await read();
    expect(calm.restrictions).to.deep.equal([]);
    expect(calm.entries[0]).to.include({ by: "admin", action: "Set the policy of the steward for WETH." });

    for (let hour = 0; hour < 2; hour++) {
      await score({ score: 30_00, observedAt: await time.increase(3_600) });
      await steward.tighten([id]);
    }

    const { entries, restrictions } = await read(`from=${calm.entries[0]!.time + 1}`);
    expect(new Set(entries.map(({ by }) => by))).to.deep.equal(new Set(["steward"]));
    expect(entries.flatMap(({ ltv }) => ltv?.toBps ?? [])).to.deep.equal([70_00, 75_00]);
    expect(restrictions!.map(({ kind, cause }) => [kind, cause?.kind])).to.deep.equal([
      ["lowered-ltv", "ltv"],
      ["lowered-cap", "cap"],
      ["lowered-cap", "cap"],
    ]);
    expect(restrictions![0]).to.nested.include({
      title: "WETH's loan limit (LTV) is cut from 80.0 % to 70.0 %",
      "cause.ltv.fromBps": 80_00,
      "cause.reason": "Its fall risk was 30.0 % ±0.0.",
      "latest.ltv.toBps": 70_00,
      "ending.sentence": "It ends by itself, in steps, once the fall risk stays below 2.5 %.",
    });

    await aave.configurator.configureReserveAsCollateral(weth, 65_00, 83_00, 105_00);
    const after = await read();
    expect(after.entries[0]).to.deep.include({ by: "admin", ltv: { fromBps: 70_00, toBps: 65_00 } });
    expect(after.restrictions!.map(({ kind }) => kind)).not.to.include("lowered-ltv");
  });

  it("tells when and why a freeze began and what ends it, twelve days and a restart later", async () => {
    const { start, freeze, aave, weth, time } = await load();
    const store = openSqliteStore(":memory:");
    const { hash, blockNumber } = await freeze();
    const frozenAt = await time.latest();
    await networkHelpers.mine(70);

    const first = await start({ store });
    await first.read();
    await first.close();
    await time.increase(12 * DAY);

    const call = configuratorAbi.at(await aave.configurator.getAddress()).setReserveFreeze(weth, false);
    const vote = {
      marketId: "0x01",
      title: "Reopen",
      state: "active",
      calls: [call],
    } as unknown as KnownVote;
    const { read } = await start({
      store,
      rpc: refusing((from) => from <= blockNumber!),
      readVotes: () => Promise.resolve([vote]),
    });
    const { entries, restrictions } = await read();

    expect(entries.filter(({ txHash }) => txHash === hash)).to.have.length(1);
    expect(restrictions).to.have.length(1);
    expect(restrictions![0]).to.nested.include({
      title: "WETH is frozen",
      "cause.time": frozenAt,
      "cause.action": "Froze WETH.",
      "cause.reason": "The pool's price of WETH rose from $200 to $500 within 36 s (blocks 1 to 4).",
      "ending.vote.title": "Reopen",
    });
    expect(restrictions![0]!.ending.calls[0]).to.include("setReserveFreeze");

    await aave.configurator.setReserveFreeze(weth, false);
    const rest = await read();
    expect(rest.entries[0]!.action).to.equal("Unfroze WETH.");
    expect(listTitles(rest)).to.deep.equal([
      "New loans against WETH are stopped",
      "New loans of WETH are stopped",
    ]);
    expect(rest.restrictions!.map(({ cause }) => cause?.txHash)).to.deep.equal([hash, hash]);
  });

  it("shows no evidence that the members did not sign, and keeps a guardian that node.json no longer names", async () => {
    const { start, freeze, pool } = await load();
    const store = openSqliteStore(":memory:");
    await freeze("Another reason.");
    await (await start({ store })).read();

    const { read } = await aTimelineReader(connection, { pools: aPoolConfig(pool) }, { store });
    expect((await read()).entries[0]).to.include({
      by: "guardian",
      reason: "Members of the committee signed an emergency order.",
    });
  });

  for (const depth of [1, 80])
    it(`drops a freeze that a reorganisation of depth ${depth} has undone`, async () => {
      const { aave, pool, weth } = await load();
      const { read } = await aTimelineReader(
        connection,
        { pools: aPoolConfig(pool) },
        { rpc: refusing((from, to) => to - from >= 50) },
      );
      const before = await read();

      const snapshot = await networkHelpers.takeSnapshot();
      await aave.configurator.setReserveFreeze(weth, true);
      await networkHelpers.mine(depth);
      expect((await read()).restrictions![0]!.cause).to.include({ action: "Froze WETH.", by: "admin" });

      await snapshot.restore();
      await networkHelpers.mine(depth + 5, { interval: 100 });
      expect({ ...(await read()), block: before.block }).to.deep.equal(before);
    });

  it("goes on behind events that the endpoint has forgotten, and blames no earlier freeze", async () => {
    const { start, aave, weth, time } = await load();
    let oldest = 0;
    const { read, close } = await start({ rpc: refusing((from) => from < oldest) });
    await aave.configurator.setReserveFreeze(weth, true);
    await read();

    for (const isFrozen of [false, true]) await aave.configurator.setReserveFreeze(weth, isFrozen);
    const missedAt = await time.latest();
    await networkHelpers.mine(6_000);
    oldest = (await time.latestBlock()) - 100;

    const { completeSince, restrictions } = await read("", Infinity);
    await close();
    expect(completeSince).to.be.above(missedAt);
    expect(restrictions![0]).to.include({ kind: "frozen", cause: null });
  });

  it("asks once for many visitors, and calls nothing complete or unrestricted while the endpoint fails", async () => {
    const { start } = await load();
    const methods: string[] = [];
    let isDown = false;
    let now = 0;
    const rpc = hardhatRpc(provider, 31_337, (method) => {
      methods.push(method);
      return isDown && ["eth_call", "eth_getLogs"].includes(method) ? "0x" : undefined;
    });

    const { read, ask } = await start({ rpc, clock: { now: () => now } });
    const { entries } = await read();
    await networkHelpers.mine();
    methods.length = 0;
    await Promise.all(Array.from({ length: 200 }, () => ask()));
    expect(methods.length).to.be.below(10);

    isDown = true;
    await networkHelpers.time.increase(600);
    expect(await ask()).to.deep.include({ entries, completeSince: null, restrictions: null });

    isDown = false;
    now += 10_000;
    expect((await read()).restrictions).to.deep.equal([]);
  });
});
