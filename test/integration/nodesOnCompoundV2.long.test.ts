import { expect } from "chai";
import { network } from "hardhat";
import { messageOf } from "../../committee/lib/errors.ts";
import { addAcceptedGaps } from "../fixtures/acceptedGaps.ts";
import { deployCompoundTimelock } from "../fixtures/adapters/compoundTimelock.ts";
import { aPoolWithALoan, listPauses } from "../fixtures/adapters/compoundV2World.ts";
import type { PoolWithALoan } from "../fixtures/adapters/compoundV2World.ts";
import { USUAL_MARKETS } from "../fixtures/adapters/deployCompoundV2.ts";
import type { CompoundV2Market, MarketTerms } from "../fixtures/adapters/deployCompoundV2.ts";
import { DAO } from "../fixtures/anExample.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";
import { describeReserve, HOUR, RECORD, deployFiveOfSeven, withHistory } from "../fixtures/fiveOfSeven.ts";
import type { FiveOfSeven } from "../fixtures/fiveOfSeven.ts";
import { runBreakwater } from "../fixtures/runBreakwater.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("Five of seven real nodes on Compound v2, set up as the manual says", function () {
  this.timeout(1_800_000);
  let world: PoolWithALoan;
  let committee: FiveOfSeven;

  before(async () => {
    const markets: MarketTerms[] = [];
    for (const terms of USUAL_MARKETS) markets.push(await withHistory(connection, terms));
    world = await aPoolWithALoan(connection, markets);

    await world.usdc.token!.mint(world.pool.admin, world.usdc.units(10_000));
    await world.govern("_setPauseGuardian", world.multisig);
    await world.govern("_setPendingAdmin", DAO);
    await world.pool.comptroller.connect(await ethers.getSigner(DAO)).getFunction("_acceptAdmin")();

    const { pool, weth, wbtc, usdc, bnb } = world;
    committee = await deployFiveOfSeven(connection, "compound-v2", (example) => ({
      compoundV2: { comptroller: pool.address, pauseGuardian: world.multisig.address },
      reserves: {
        WETH: { ...describeReserve(weth), depthUsd: 5e7, depthSource: "made up for this test" },
        WBTC: describeReserve(wbtc),
        ETH: describeReserve(bnb),
        USDC: describeReserve(usdc),
      },
      guardian: { ...example.guardian, WBTC: example.guardian["WETH"] },
      pool: { lossBps: 10, allCollateral: true, guardian: example.guardian["WETH"] },
    }));
    await committee.startNodes();
  });

  after(() => committee.close());

  async function expectFreezeAfter(
    change: () => Promise<unknown>,
    { symbol }: CompoundV2Market,
  ): Promise<void> {
    await committee.awaitOrderAfter(change, async () => expect(await listPauses(world)).to.deep.equal([]));

    expect(await listPauses(world)).to.have.members([
      ...world.pool.markets.map((market) => `borrow ${market.symbol}`),
      `mint ${symbol}`,
    ]);
    for (const market of world.pool.markets)
      expect(await market.borrow(world.lender, 0.001).then(() => "", messageOf)).to.contain(
        "borrow is paused",
      );
  }

  /** The DAO accepts every jump of the market's asset up to now. */
  async function acceptJumps({ asset }: CompoundV2Market): Promise<void> {
    const timelock = await ethers.getImpersonatedSigner(committee.contractOf("TimelockController"));
    await networkHelpers.setBalance(timelock.address, 10n ** 18n);

    const gaps = await addAcceptedGaps(connection, timelock);
    const now = await networkHelpers.time.latest();
    await gaps.acceptGap(
      committee.contractOf("PauseGuardian"),
      world.pool.address,
      asset,
      100_00,
      100_00,
      now,
    );
  }

  it("score what the pool stands to lose", async () => {
    const oracle = await ethers.getContractAt("RiskOracle", committee.contractOf("RiskOracle"));
    const { pools } = committee.place.read(RECORD) as { pools: [{ markets: Record<string, string> }] };
    const marketId = pools[0].markets[world.weth.asset]!;
    await committee.mine();

    await networkHelpers.time.increaseTo(
      HOUR * (Math.floor((await networkHelpers.time.latest()) / HOUR) + 1),
    );
    await eventually("a score", async () => (await oracle.score(marketId)).record.contributors === 5n);

    expect(Number((await oracle.score(marketId)).record.score)).to.be.below(1_00);
  });

  it("stop all borrowing two blocks after a price triples, with evidence that verifies", async () => {
    const { wbtc } = world;
    const now = await networkHelpers.time.latest();

    await expectFreezeAfter(() => wbtc.feed.push([120_000n * 10n ** 8n], [now], { gasLimit: 200_000 }), wbtc);

    const guardian = await ethers.getContractAt("PauseGuardian", committee.contractOf("PauseGuardian"));
    const [order] = await guardian.queryFilter(guardian.filters.EmergencyRaised());
    expect(await committee.place.run("verify", "--order", order!.transactionHash)).to.contain(
      "rose from $40,000 to $120,000",
    );
  });

  it("leave the pool open once the DAO has lifted the freeze as the runbook says", async () => {
    const { pool, wbtc } = world;
    const asDao = pool.comptroller.connect(await ethers.getSigner(DAO));
    await wbtc.setPrice(40_000);

    await asDao.getFunction("_setMintPaused")(wbtc.address, false);
    for (const { address } of pool.markets) await asDao.getFunction("_setBorrowPaused")(address, false);
    for (let block = 0; block < 3; block++) await committee.mine();

    expect(await listPauses(world)).to.deep.equal([]);
  });

  it("stop all borrowing two blocks after a gift triples an exchange rate, once they are not cautious", async () => {
    const { weth } = world;
    await committee.restartAfter(() => {
      for (const file of [0, 1, 2, 3, 4].map((seat) => `node${seat}.json`)) {
        const config = committee.place.read(file) as { tripwires: { cautious: boolean } };
        expect(config.tripwires.cautious).to.equal(true);
        committee.place.write(file, { ...config, tripwires: { ...config.tripwires, cautious: false } });
      }
    });

    await expectFreezeAfter(
      () => weth.token!.mint(weth.address, weth.units(220), { gasLimit: 200_000 }),
      weth,
    );

    const guardian = await ethers.getContractAt("PauseGuardian", committee.contractOf("PauseGuardian"));
    const orders = await guardian.queryFilter(guardian.filters.EmergencyRaised());
    expect(await committee.place.run("verify", "--order", orders.at(-1)!.transactionHash)).to.contain(
      "as its exchange rate went from 0.02 to 0.06",
    );
  });

  it("order a second freeze again when Compound's timelock lifts the first, with calls that are older than it", async () => {
    const { pool, weth, bnb } = world;
    const timelock = await deployCompoundTimelock(connection);
    const encode = (name: string, ...args: unknown[]) =>
      pool.comptroller.getFunction(name).populateTransaction(...args);
    await pool.comptroller.connect(await ethers.getSigner(DAO)).getFunction("_setPendingAdmin")(
      timelock.address,
    );
    await acceptJumps(weth);
    const lift = await timelock.queue([
      await encode("_acceptAdmin"),
      await encode("_setMintPaused", weth.address, false),
      ...(await Promise.all(pool.markets.map(({ address }) => encode("_setBorrowPaused", address, false)))),
    ]);
    await networkHelpers.time.increase(2 * HOUR);

    const now = await networkHelpers.time.latest();
    await committee.awaitOrderAfter(
      () => bnb.feed.push([900n * 10n ** 8n], [now], { gasLimit: 200_000 }),
      () => Promise.resolve(),
    );
    expect(await listPauses(world)).to.include.members(["mint WETH", "mint BNB"]);

    // By now the jump is too old for any rule to trip.
    await networkHelpers.time.increase(3 * HOUR);
    await committee.mine();

    await ethers.provider.send("evm_setAutomine", [false]);
    await lift();
    await committee.mine();
    await ethers.provider.send("evm_setAutomine", [true]);
    await eventually("the freeze is restored", async () => {
      await committee.mine();
      return (await listPauses(world)).includes("borrow USDC");
    });

    expect(await listPauses(world)).to.have.members([
      ...pool.markets.map(({ symbol }) => `borrow ${symbol}`),
      "mint BNB",
    ]);
  });

  describe("after members have frozen USDC by hand", () => {
    const findMarketId = (): string =>
      (committee.place.read(RECORD) as { markets: Record<string, { marketId: string }> }).markets["USDC"]!
        .marketId;

    async function countOrders(): Promise<number> {
      const guardian = await ethers.getContractAt("PauseGuardian", committee.contractOf("PauseGuardian"));

      return (await guardian.queryFilter(guardian.filters.EmergencyRaised(findMarketId()))).length;
    }

    async function freezeByHand(): Promise<void> {
      const { place } = committee;
      const first = await countOrders();
      const files = [0, 1, 2, 3, 4].map((seat) => `order${first}-${seat}.json`);

      for (const [seat, file] of files.entries()) {
        const order =
          seat === 0
            ? ["--market", findMarketId(), "--rung", "freeze", "--reason", "A drain."]
            : ["--order", files[0]!];
        await place.command("sign-pause", "--config", `node${seat}.json`, ...order, "--yes", "--out", file);
      }
      await place.command("send-pause", "--config", "node0.json", ...files);
    }

    async function govern(name: string, ...args: unknown[]): Promise<void> {
      const { comptroller } = world.pool;
      const admin = await ethers.getImpersonatedSigner((await comptroller.getFunction("admin")()) as string);

      await networkHelpers.setBalance(admin.address, 10n ** 18n);
      await comptroller.connect(admin).getFunction(name)(...args);
    }

    async function mineBlocks(count: number): Promise<void> {
      for (let block = 0; block < count; block++) await committee.mine();
    }

    async function expectRestored(): Promise<void> {
      const before = await countOrders();
      await govern("_setBorrowPaused", world.weth.address, false);
      await eventually("the freeze is restored", async () => {
        await committee.mine();
        return (await countOrders()) === before + 1;
      });

      expect(await listPauses(world)).to.include.members(["mint USDC", "borrow WETH"]);
    }

    async function lift(): Promise<void> {
      await govern("_setMintPaused", world.usdc.address, false);
      await mineBlocks(2);
    }

    it("restore that freeze, and show on /status that it was undone", async () => {
      await freezeByHand();
      await networkHelpers.time.increase(HOUR / 4);
      await committee.mine();

      await expectRestored();

      const { alerts } = committee.readTripwires(0);
      expect(alerts.map(({ name, rule, mode }) => `${name} ${rule} ${mode}`)).to.include("USDC undone act");
    });

    it("restore one that was ordered 1,100 blocks before they started", async () => {
      await lift();

      // Nodes would freeze BNB again while its price stays tripled.
      await world.bnb.setPrice(300);
      await mineBlocks(2);
      await govern("_setMintPaused", world.bnb.address, false);
      for (const { address } of world.pool.markets) await govern("_setBorrowPaused", address, false);
      await mineBlocks(2);

      // A week renews the budget of orders, and dates the last lifting.
      await committee.restartAfter(async () => {
        await networkHelpers.time.increase(8 * 24 * HOUR);
        await freezeByHand();
        await networkHelpers.mine(1_100);
      });
      await mineBlocks(3);

      await expectRestored();
      await lift();
    });
  });

  it("leave repaying and liquidating open", async () => {
    const { weth, usdc, borrower, stranger } = world;
    await weth.setPrice(300);

    await usdc.repay(borrower, 1_000);
    await usdc.liquidate(stranger, borrower.address, 1_000, weth.address);

    expect(await weth.shares.getFunction("balanceOf")(stranger)).to.be.greaterThan(0n);
  });

  it("tell a member what a pause does here, and refuse a rung that does not exist", async () => {
    const { markets } = committee.place.read(RECORD) as { markets: Record<string, { marketId: string }> };
    const order = [
      "--config",
      "node0.json",
      "--market",
      markets["USDC"]!.marketId,
      "--reason",
      "A drain.",
      "--yes",
    ];
    const sign = async (rung: string): Promise<string> =>
      (await runBreakwater(committee.place.folder, ["sign-pause", ...order, "--rung", rung])).stderr;

    expect(await sign("ltv-zero")).to.contain("has no ltv-zero: order borrow-off or freeze or pause.");
    expect(await sign("pause")).to.contain("withdrawals and repayments go on");
  });
});
