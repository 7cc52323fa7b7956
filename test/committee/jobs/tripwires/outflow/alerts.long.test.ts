import { expect } from "chai";
import { id } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { describeOutflow } from "../../../../../app/outflow.ts";
import { MARKET_KIND } from "../../../../../committee/chain/roster.ts";
import { assembleTripwires } from "../../../../../committee/jobs/tripwires/job.ts";
import type { TripwireJob } from "../../../../../committee/jobs/tripwires/job.ts";
import { listDoubts } from "../../../../../committee/jobs/tripwires/types.ts";
import type { Watcher } from "../../../../../committee/jobs/tripwires/watcher.ts";
import { systemClock } from "../../../../../committee/lib/clock.ts";
import { lowerHex } from "../../../../../committee/lib/hex.ts";
import { createLogger } from "../../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../../../../committee/store/sqlite.ts";
import { deployCompoundV2 } from "../../../../fixtures/adapters/deployCompoundV2.ts";
import { eventually } from "../../../../fixtures/committee/aCommittee.ts";
import { aConfig } from "../../../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "../../../pool/aLendingPool.ts";
import { aMarketOf } from "../../../pool/aMarketOf.ts";

const MARKET_ID = id("the market of USDC");

interface Setting {
  readonly outflow?: object;
  readonly tamper?: Tamper;
  readonly store?: ReturnType<typeof openSqliteStore>;
  /** The asset that has a market in the oracle. */
  readonly subject?: string;
}

const keepers: TripwireJob[] = [];

/** A node's tripwires, which look at the newest block when they are told to. */
async function startTripwires(connection: NetworkConnection, pool: string, setting: Setting = {}) {
  const { outflow, tamper, store = openSqliteStore(":memory:"), subject } = setting;
  const multicall = lowerHex(await (await connection.ethers.deployContract("Multicall3")).getAddress());
  const rpc = hardhatRpc(connection.provider, undefined, tamper);
  const usual = aConfig({ tripwires: { outflow }, pools: [{ pool, assets: {} }] });
  const told: { event: string; msg: string; rule?: string }[] = [];
  const write = (line: string) => told.push(JSON.parse(line) as (typeof told)[number]);

  const deps = {
    rpc,
    store,
    config: { ...usual, chain: { ...usual.chain, multicall } },
    log: createLogger("warn", {}, { write }),
    clock: systemClock,
    metrics: createMetrics("test"),
  };
  const market = {
    id: MARKET_ID,
    kind: MARKET_KIND.Collateral,
    target: lowerHex(pool),
    subject: subject?.toLowerCase(),
  };
  const actor = {
    markets: subject === undefined ? [] : [market],
    answer: (watcher: Watcher) => watcher.findings(),
    act: () => undefined,
    forget: () => undefined,
    close: () => undefined,
  };
  const keeper = assembleTripwires(deps as never, () => actor as never)!;
  keepers.push(keeper);

  const look = async (): Promise<void> => {
    const head = await rpc.head(NEVER);
    keeper.onHead(head);
    await eventually("the look", () => keeper.state.block === Number(head.number));
  };
  const said = (event: string) => told.filter((line) => line.rule === "outflow" && line.event === event);
  const waitFor = async (event: string, count = 1): Promise<string> => {
    await look();
    await eventually(event, () => said(event).length >= count);

    return said(event).at(-1)!.msg;
  };
  await look();

  return { keeper, store, look, said, waitFor };
}

/** A pool of Compound v2 with a million dollars in USDC, as much in the chain's own currency, and ten million in WETH. */
async function aPool() {
  const connection = await network.create();
  const { address, admin, markets } = await deployCompoundV2(connection);
  const [weth, , usdc, native] = markets;
  const borrower = await connection.ethers.provider.getSigner(2);
  await usdc!.supply(admin, 1_000_000);
  await native!.supply(admin, 1_000_000 / 300);
  await weth!.supply(borrower, 5_000);

  const lastHash = async (): Promise<string> =>
    (await connection.ethers.provider.getBlock("latest"))!.transactions[0]!;

  return { connection, address, borrower, usdc: usdc!, native: native!, lastHash };
}

describe("The alert of an outflow", () => {
  afterEach(() => Promise.all(keepers.splice(0).map((keeper) => keeper.close())));

  // The rule trips at USD 300,000.
  const outflow = { leastBps: 250 };

  it("names the reserves, the transactions and the command for a pause, and doubts no price", async () => {
    const { connection, address, borrower, usdc, native, lastHash } = await aPool();
    const node = await startTripwires(connection, address, { outflow, subject: usdc.asset });

    await usdc.borrow(borrower, 200_000);
    const first = await lastHash();
    await node.look();
    expect(node.keeper.state.outflows![0]!.alert).to.equal(null);
    await native.borrow(borrower, 500);
    const second = await lastHash();
    const text = await node.waitFor("tripwire.tripped");

    expect(text).to.contain("$350,000 has left the pool");
    expect(text).to.contain("Reserves: USDC $200,000, BNB $150,000.");
    expect(text).to.contain(`Transactions: ${first} $200,000, ${second} $150,000.`);
    expect(text).to.contain(
      `To pause USDC: npx breakwater propose-pause --config node.json --market ${MARKET_ID} --rung pause`,
    );
    expect(text).to.contain("a pause stops loans but no withdrawal");
    expect(listDoubts(node.keeper.state)).to.deep.equal([]);
  });

  it("comes again when as much leaves once more, and ends once, also across a restart", async () => {
    const { connection, address, borrower, usdc } = await aPool();
    const node = await startTripwires(connection, address, { outflow });
    await usdc.borrow(borrower, 310_000);
    await node.waitFor("tripwire.tripped");

    await usdc.borrow(borrower, 10_000);
    await node.look();
    await usdc.borrow(borrower, 400_000);
    expect(await node.waitFor("tripwire.tripped", 2)).to.contain("$720,000 has left");

    await node.keeper.close();
    await connection.networkHelpers.time.increase(1_800);
    const restarted = await startTripwires(connection, address, {
      store: node.store,
      outflow: { leastBps: 50_00 },
    });
    await connection.networkHelpers.time.increase(601);
    await restarted.waitFor("tripwire.cleared");

    expect([node.said("tripwire.tripped").length, restarted.keeper.outbox.open]).to.deep.equal([2, []]);
  });

  it("comes without the transactions where the endpoint refuses to list them, and says so", async () => {
    const { connection, address, borrower, usdc } = await aPool();
    const tamper: Tamper = (method) => {
      if (method === "eth_getLogs") throw new Error("the method eth_getLogs is switched off");
    };
    const node = await startTripwires(connection, address, { outflow, tamper });

    await usdc.borrow(borrower, 500_000);

    expect(await node.waitFor("tripwire.tripped")).to.contain("The endpoint did not list the transactions.");
  });

  it("names a small reserve that is drained by itself, with the share of that reserve", async () => {
    const { connection, address, borrower, usdc, lastHash } = await aPool();
    const node = await startTripwires(connection, address, { subject: usdc.asset });

    await usdc.borrow(borrower, 600_000);
    const hash = await lastHash();
    const text = await node.waitFor("tripwire.tripped");

    expect(text).to.match(/^\$600,000 has left the reserve USDC of the pool .* which is 60\.0 % of its cash/);
    expect(text).to.contain(`Transactions: ${hash} $600,000.`);
    expect(text).to.contain("To pause USDC");
    expect(describeOutflow(node.keeper.state.outflows![0]!.alert!)).to.equal(
      "USD 600,000 left unusually fast: 60\u00a0% of the cash in USDC",
    );
  });

  it("comes once for a reserve that is filled and emptied over and over, and again when it falls further", async () => {
    const { connection, address, borrower, usdc } = await aPool();
    const node = await startTripwires(connection, address);
    const fillAndEmpty = async (): Promise<void> => {
      await usdc.supply(borrower, 600_000);
      await node.look();
      await usdc.borrow(borrower, 600_000);
      await node.look();
    };
    await usdc.borrow(borrower, 600_000);
    await node.waitFor("tripwire.tripped");

    await fillAndEmpty();
    await connection.networkHelpers.time.increase(601);
    await fillAndEmpty();
    await node.waitFor("tripwire.cleared");
    expect(node.said("tripwire.tripped")).to.have.length(1);

    await usdc.borrow(borrower, 300_000);
    expect(await node.waitFor("tripwire.tripped", 2)).to.contain("90.0 % of its cash");
  });

  it("comes for the whole pool after it came for a reserve", async () => {
    const { connection, address, borrower, usdc, native } = await aPool();
    const node = await startTripwires(connection, address, { outflow: { leastBps: 6_00 } });
    await usdc.borrow(borrower, 600_000);
    await node.waitFor("tripwire.tripped");

    await native.borrow(borrower, 500);
    await node.waitFor("tripwire.tripped", 2);

    expect(describeOutflow(node.keeper.state.outflows![0]!.alert!)).to.equal(
      "USD 750,000 left the pool unusually fast, with 60\u00a0% of the cash in USDC",
    );
  });

  it("does not come where the rule is off", async () => {
    const { connection, address, borrower, usdc } = await aPool();
    const node = await startTripwires(connection, address, { outflow: { ...outflow, mode: "off" } });

    await usdc.borrow(borrower, 500_000);
    await node.look();
    await node.keeper.close();

    expect([node.said("tripwire.tripped"), node.keeper.state.outflows]).to.deep.equal([[], undefined]);
  });

  for (const protocol of ["aave", "comet"] as const) {
    it(`comes on ${protocol} too`, async () => {
      const market = await aMarketOf(protocol);
      await market.open(0, 500n, 1_000n);
      const node = await startTripwires(market.connection, market.pool, {
        outflow: { leastBps: 1, mostBps: 1 },
      });

      await market.open(0, 1n, 30_000n);

      expect(await node.waitFor("tripwire.tripped")).to.match(
        /Reserves: USDC \$31,000\. Transactions: 0x\w{64} \$30,000, 0x\w{64} \$1,000\./,
      );
    });
  }

  it("is said to be impossible for a Morpho vault, whose cash is not its own", async () => {
    const market = await aMarketOf("morpho");

    const { keeper } = await startTripwires(market.connection, market.pool);

    expect(keeper.state.outflows).to.deep.equal([
      { pool: lowerHex(market.pool), limitUsd: null, alert: null },
    ]);
  });
});
