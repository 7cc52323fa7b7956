import { expect } from "chai";
import { id } from "ethers";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { reasonHashOf, serialiseOrder, signOrder } from "../../../../committee/consensus/orders/order.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { addAcceptedGaps } from "../../../fixtures/acceptedGaps.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { RUNG } from "../../../fixtures/deployHooks.ts";
import { memberKey } from "../../../fixtures/deployOracle.ts";
import { pushPrice } from "../../pool/aMarketOf.ts";
import { tokens } from "./aWatchedPool.ts";
import type { WatchedPool } from "./aWatchedPool.ts";
import { aReceiver, closeAll } from "../../alerts/aWebhook.ts";
import { FIVE, MARK, stateOf, withWatchingNodes } from "./watchingNodes.ts";

const GAS = { gasLimit: 3e6 };

describe("The guarantees of the tripwires, on nodes and the real Aave", () => {
  const { nodes, logged, proposals, made, said, section, start, mine, depeg, sent } = withWatchingNodes();
  let world: WatchedPool;
  before(() => ({ world } = made));
  after(closeAll);

  const isFrozen = async (asset = world.link) => Number(await world.rungOf(asset)) === Number(RUNG.freeze);
  const freeze = async () => {
    await sent();
    await mine();
    expect(await isFrozen()).to.equal(true);
    await eventually("the news", () => said("tripwire.frozen").length === nodes.length);
  };
  /** The DAO names the market's price as a share of the pool's. */
  const lift = async (priceBps: number) => {
    const gaps = await addAcceptedGaps(world.connection, world.dao);
    const now = await world.connection.networkHelpers.time.latest();
    await gaps.acceptGap(world.guardian, world.aave.pool, world.link, priceBps, 100_00, now, GAS);
    await world.aave.configurator.connect(world.dao).setReserveFreeze(world.link, false, GAS);
    await mine();
    logged.length = proposals.length = 0;
  };
  /** A store that outlives its node. */
  const aLastingStore = () => ({ ...openSqliteStore(":memory:"), close: () => undefined });

  it("freeze two markets that trip together in one block, by one sender", async () => {
    const dai = lowerHex(world.aave.tokens["DAI"]!);
    const coin = await world.connection.ethers.getContractAt("DemoToken", dai);
    await start(FIVE, section("act", { stageMs: 600_000 }));
    await coin.mint(world.stranger, tokens(1e10), GAS);
    await depeg();
    await eventually(
      "two orders",
      () => logged.filter(({ event }) => event === "tripwire.sent").length === 2,
    );
    expect([await isFrozen(), await isFrozen(dai)], "before their block").to.deep.equal([false, false]);
    await mine();
    expect([said("tripwire.sent").length, await isFrozen(), await isFrozen(dai)]).to.deep.equal([
      1,
      true,
      true,
    ]);
  });

  it("W6 order a lifted freeze again when its gap widens, and leave the last order to people", async () => {
    const marketId = world.idOf("LINK");
    const { adapter, target, asset, budgetPeriod, silence } = await world.guardian.policyOf(marketId);
    const emergency = { ceiling: RUNG.freeze, signers: 5, operators: 3, budget: 3, validity: 3_600 };
    const unused = { enter: 0, exit: 0, dwell: 0, minContributors: 0 };
    const policy = { adapter, target, asset, budget: 3, budgetPeriod, silence, emergency };
    await world.guardian
      .connect(world.dao)
      .setPolicy(marketId, { ...policy, rungs: [unused, unused, unused, unused] }, { gasLimit: 1e7 });
    await mine();
    await start(FIVE);
    await depeg();
    await freeze();
    await lift(30_00);
    for (let block = 0; block < 3; block++) await mine();
    expect(proposals, "orders for the same gap").to.deep.equal([]);

    await world.deep.quote(0.3);
    for (let block = 0; block < 2; block++) await mine();
    await freeze();
    await lift(7_50);

    await world.deep.quote(0.08);
    for (let block = 0; block < 2; block++) await mine();
    await eventually("the refusal", () => said("tripwire.refused").length === 5);
    expect(stateOf(nodes[0]!).alerts.at(-1)!.outcome).to.contain("that is kept for people");
    expect([proposals, await world.guardian.ordersLeft(marketId, RUNG.freeze)]).to.deep.equal([[], 1n]);
  });

  it("W6 order no second freeze after minutes in which only the pool's own feed stood in", async () => {
    await pushPrice(world.connection, world.aave.feeds["LINK"]!, 4);
    await mine();
    await start(FIVE);
    await depeg();
    await freeze();
    await lift(30_00);

    await world.deep.quote(1.2, 0);
    for (const seconds of [12, 330, 330]) await mine(nodes, seconds);
    await world.deep.quote(1.2);
    for (const seconds of [12, 160, 160, 12]) await mine(nodes, seconds);

    expect(stateOf(nodes[0]!).alerts.at(-1)!.outcome).to.contain("The DAO has");
    expect(proposals).to.deep.equal([]);
  });

  it("W9 only alert, and say why, where two assets have only the pool of their pair", async () => {
    const sources = { exchanges: [world.deep.address] };
    await start([0], section("act", { assets: { [world.link]: sources, [world.usdc]: sources } }));

    await depeg();

    const { alerts } = stateOf(nodes[0]!);
    expect(alerts.map(({ name, mode }) => `${name} ${mode}`)).to.have.members(["LINK alert", "USDC alert"]);
    expect(alerts.find(({ name }) => name === "LINK")!.outcome).to.contain(
      "cannot tell whether the price of LINK is wrong, or that of USDC",
    );
    expect(proposals).to.deep.equal([]);
  });

  it("W7 send an order while the check of a faulty member's evidence gets no answer", async () => {
    const trap = id("a contract that never answers").slice(0, 42);
    let [asked, release] = [0, (): void => undefined];
    const released = new Promise<string>((resolve) => (release = resolve.bind(null, "0x")));
    const hangs: Tamper = (method, params) =>
      method === "eth_call" && JSON.stringify(params).includes(trap.slice(2)) && ++asked > 0
        ? released
        : undefined;
    await start(FIVE, section(), hangs);
    const { number, hash, timestamp: at } = (await world.connection.ethers.provider.getBlock("latest"))!;
    const readings = [number - 1, number].map((block) => ({
      block,
      hash,
      at,
      price: 4,
      others: [{ source: trap, price: 1 }],
    }));
    const about = { tripwire: "price-gap", pool: lowerHex(world.pool), asset: world.link };
    const reason = JSON.stringify({
      ...about,
      sources: { feeds: [], exchanges: [trap] },
      thresholds: {},
      readings,
    });
    const [marketId, domain] = [
      world.idOf("LINK") as Hex,
      { chainId: 31_337, guardian: lowerHex(world.guardian.target as string) },
    ];
    const order = {
      marketId,
      rung: "freeze",
      from: "none",
      nonce: (await world.guardian.emergencyStateOf(marketId))[0],
      validUntil: BigInt(at + 600),
      committeeDigest: (await world.committee.digest()) as Hex,
      reasonHash: reasonHashOf(reason),
    } as const;
    const signed = serialiseOrder({
      domain,
      order,
      reason,
      signature: signOrder(domain, order, 6, memberKey(6).signingKey),
    });
    const [peer, ignore] = [made.hub.transport(6), () => undefined];
    await peer.start({ onMessage: ignore, onConnected: ignore, onDisconnected: ignore });
    peer.broadcast(`${MARK}${JSON.stringify({ type: "propose", order: signed })}`);
    try {
      await depeg();
      await freeze();
      expect(asked, "requests for the faulty evidence").to.be.above(0);
    } finally {
      release();
    }
  });

  it("W8 show an asset whose source has gone as blind in status, metrics and log, until it is back", async () => {
    await start([0]);
    const readiness = async () => (await fetch(`http://${nodes[0]!.httpAddress}/readyz`)).text();
    const shown = async () => {
      const metrics = await (await fetch(`http://${nodes[0]!.httpAddress}/metrics`)).text();
      const line = metrics
        .split("\n")
        .find((one) => one.startsWith("breakwater_tripwire_blind") && one.includes(world.link));
      return [stateOf(nodes[0]!).assets.find(({ name }) => name === "LINK")!.isBlind, line?.at(-1)];
    };
    await mine();
    expect(await shown()).to.deep.equal([false, "0"]);
    await world.deep.quote(4, 0);
    await mine();
    expect([await shown(), said("tripwire.blind")]).to.deep.equal([[true, "1"], []]);
    expect(await readiness()).not.to.contain("No source judges");
    await mine(nodes, 301);
    expect(said("tripwire.blind")).to.deep.equal([0]);
    expect(await readiness()).to.contain("No source judges the price of LINK");
    await world.deep.quote(4);
    await mine();
    expect([await shown(), said("tripwire.sighted")]).to.deep.equal([[false, "0"], [0]]);
    expect(await readiness()).not.to.contain("No source judges");
  });

  it("say after a restart that a trip is over which ended meanwhile", async () => {
    const [store, tripwires] = [aLastingStore(), section("alert", { webhook: (await aReceiver()).url })];
    await start([0], tripwires, undefined, { store });
    await depeg();
    await nodes.pop()!.close();
    await world.deep.quote(4);
    await mine();
    await start([0], tripwires, undefined, { store });
    await mine();
    expect(said("tripwire.cleared")).to.deep.equal([]);
    await mine(nodes, 601);
    expect(said("tripwire.cleared")).to.deep.equal([0]);
  });
});
