import { expect } from "chai";
import { verifyOrder } from "../../../../committee/commands/verify-order.ts";
import { ACTION } from "../../../../committee/jobs/tripwires/holds/order.ts";
import { THRESHOLDS } from "../../../../committee/jobs/tripwires/rules.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import type { IPriceHolds } from "../../../../types/ethers-contracts/index.ts";
import { addAcceptedGaps } from "../../../fixtures/acceptedGaps.ts";
import { HOURS_PER_WEEK, aSignedHold } from "../../../fixtures/aHoldOrder.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { RUNG } from "../../../fixtures/deployHooks.ts";
import { pushPrice } from "../../pool/aMarketOf.ts";
import { NEVER, tokens } from "./aWatchedPool.ts";
import type { WatchedPool } from "./aWatchedPool.ts";
import { FIVE, withWatchingNodes } from "./watchingNodes.ts";

const GAS = { gasLimit: 3e6 };

describe("Nodes with holds, on the real Aave", function () {
  this.timeout(240_000);
  const { nodes, logged, made, said, section, start, mine, depeg } = withWatchingNodes({
    holds: { hoursPerWeek: HOURS_PER_WEEK },
  });
  let world: WatchedPool;
  let holds: IPriceHolds;

  before(async () => {
    ({ world } = made);
    holds = await world.connection.ethers.getContractAt("IPriceHolds", world.pauseAdapter);
  });

  beforeEach(async () => {
    const { ethers, networkHelpers } = world.connection;
    const link = await ethers.getContractAt("DemoToken", world.link);

    // An empty reserve gets no hold.
    await link.mint(await world.aave.pool.getReserveAToken(world.link), 10n ** 22n, GAS);
    await networkHelpers.mine();
  });

  const readHold = () => holds.holdOf(world.idOf("LINK"));
  const isPaused = (): Promise<boolean> => world.aave.dataProvider.getPaused(world.link);
  const count = (event: string): number => logged.filter((line) => line.event === event).length;

  /** Does something, waits for the transaction that it brings about, and mines that. */
  async function expectSending(cause: () => Promise<unknown>): Promise<void> {
    const before = count("hold.sent");
    await cause();
    await eventually("a hold's transaction", () => count("hold.sent") > before);
    await mine();
  }

  async function holdDepeg(): Promise<void> {
    await start(FIVE);
    await expectSending(async () => {
      await depeg();
      await eventually("the freeze", () => said("tripwire.sent").length > 0);
    });
  }

  const repeg = (): Promise<void> =>
    expectSending(async () => {
      await world.deep.quote(4);
      await mine();
      await mine(nodes, THRESHOLDS.lagSeconds);
    });

  it("L6 hold an overpriced asset in the block of its freeze, renew that, and end it when the gap has closed", async () => {
    await holdDepeg();
    const first = await readHold();
    expect([await world.rungOf(), await isPaused(), first.isTooLow]).to.deep.equal([
      RUNG.freeze,
      true,
      false,
    ]);
    await eventually("the alerts", () => said("hold.raised").length === 5);

    await mine(nodes, 2_400);
    await mine();
    expect((await readHold()).nonce, "twenty minutes before the end").to.equal(first.nonce);
    await expectSending(() => mine(nodes, 400));
    expect((await readHold()).until - first.until).to.be.above(2_700n);

    await repeg();
    expect([await world.rungOf(), await isPaused(), (await readHold()).until]).to.deep.equal([
      RUNG.freeze,
      false,
      0n,
    ]);
    await eventually("the alerts' end", () => said("hold.ended").length === 5);
  });

  it("L6 stop liquidations at a price that is too low", async () => {
    await start(FIVE);
    await expectSending(async () => {
      await pushPrice(world.connection, world.aave.feeds["LINK"]!, 1.2);
      await mine();
      await mine();
    });

    const { isTooLow, until } = await readHold();
    expect([isTooLow, await world.aave.pool.getLiquidationGracePeriod(world.usdc)]).to.deep.equal([
      true,
      until,
    ]);
  });

  it("W9 freeze and hold an asset that trades only for a mispriced one on the same feed, by evidence that verifies", async () => {
    const { connection, aave, guardian, link, deep } = world;
    const { ethers, networkHelpers } = connection;
    const weth = lowerHex(aave.tokens["WETH"]!);

    await ethers.provider.send("evm_setAutomine", [true]);
    await aave.oracle.connect(world.dao).setAssetSources([weth], [aave.feeds["LINK"]!], GAS);
    const token = await ethers.getContractAt("DemoToken", weth);
    await token.mint(await aave.pool.getReserveAToken(weth), tokens(1e7), GAS);
    const exchange = await ethers.deployContract("CurvePool", [1, [link, weth]]);
    await exchange.fill([tokens(25e6), tokens(25e6)], GAS);
    for (let step = 0; step < 16; step++) await networkHelpers.time.increase(1_000);
    await ethers.provider.send("evm_setAutomine", [false]);

    const assets = { [link]: { exchanges: [deep.address] }, [weth]: { exchanges: [exchange.target] } };
    await start(FIVE, section("act", { assets }));
    await depeg();
    await eventually("both freezes and holds", async () => {
      await mine();

      return (await holds.holdOf(world.idOf("WETH"))).until > 0n && (await world.rungOf(weth)) >= RUNG.freeze;
    });
    expect(await aave.dataProvider.getPaused(weth)).to.equal(true);

    const [event] = await guardian.queryFilter(guardian.filters.EmergencyRaised(world.idOf("WETH")));
    const source = { rpc: hardhatRpc(connection.provider), chainId: 31_337, signal: NEVER };
    const steps = await verifyOrder(event!.transactionHash, source);
    expect(steps.map(({ step, isFine }) => `${step} ${isFine}`)).to.deep.equal([
      "order true",
      "reason true",
      "readings true",
      "rule true",
      "depth null",
      "carried null",
    ]);
  });

  it("L6 hold no collapse that the market confirms", async () => {
    await start(FIVE);
    await pushPrice(world.connection, world.aave.feeds["LINK"]!, 0.2);
    await world.deep.quote(0.2);
    for (let block = 0; block < 3; block++) await mine();

    await eventually("the freeze", () => said("tripwire.sent").length > 0);
    for (let block = 0; block < 3; block++) await mine();
    expect([await world.rungOf(), count("hold.sent")]).to.deep.equal([RUNG.freeze, 0]);
  });

  it("L3 tell that the budget is spent, and end the last hold when it has expired", async () => {
    await holdDepeg();
    const isToldSpent = (): boolean => logged.some((line) => "rule" in line && line.rule === "hold-missing");

    // Each renewal comes ten minutes before the end.
    for (let renewals = 0; renewals < HOURS_PER_WEEK; renewals++)
      await expectSending(() => mine(nodes, 2_990));
    const left = Number((await readHold()).until) - (await world.connection.networkHelpers.time.latest());
    await mine(nodes, left - 600);
    await eventually("the alert", isToldSpent);

    await expectSending(() => mine(nodes, 700));
    expect([await isPaused(), await world.rungOf()]).to.deep.equal([false, RUNG.freeze]);
  });

  it("L4 leave a pause that an admin has repeated during the hold, also after a restart", async () => {
    await holdDepeg();
    await Promise.all(nodes.splice(0).map((node) => node.close()));
    await world.aave.configurator.connect(world.dao)["setReservePause(address,bool)"](world.link, true, GAS);
    await mine();

    await expectSending(() => start(FIVE));
    expect(await holds.heldSwitches()).to.deep.equal([0n]);

    await repeg();
    expect([(await readHold()).until, await isPaused(), await world.rungOf()]).to.deep.equal([
      0n,
      true,
      RUNG.pause,
    ]);
  });

  it("L6 end a hold on a price that they find right", async () => {
    const { committee, signing, connection } = world;
    const now = (): Promise<number> => connection.networkHelpers.time.latest();
    const order = { marketId: world.idOf("LINK") as Hex, action: ACTION.holdTooHigh };
    await holds.submitHold(
      ...(await aSignedHold({ committee, keys: signing.keys, chainId: 31_337n, now }, holds, order)),
      GAS,
    );
    await mine();
    expect(await isPaused()).to.equal(true);

    await start(FIVE);
    await expectSending(() => mine(nodes, THRESHOLDS.lagSeconds));
    expect(await isPaused()).to.equal(false);
  });

  it("L6 end the hold of a gap that the DAO has accepted, although the asset stays frozen", async () => {
    await holdDepeg();
    const { connection, dao, guardian, aave, link } = world;
    const gaps = await addAcceptedGaps(connection, dao);
    const now = await connection.networkHelpers.time.latest();

    await expectSending(async () => {
      await gaps.acceptGap(guardian, aave.pool, link, 30_00, 100_00, now, GAS);
      await mine();
    });
    expect([await isPaused(), await world.rungOf()]).to.deep.equal([false, RUNG.freeze]);
  });

  it("tell that an admin has opened the hold's switch, and set it again", async () => {
    await holdDepeg();

    await expectSending(async () => {
      await world.aave.configurator
        .connect(world.dao)
        ["setReservePause(address,bool)"](world.link, false, GAS);
      await mine();
    });
    expect(await isPaused()).to.equal(true);
    expect(logged.some((line) => "rule" in line && line.rule === "hold-missing")).to.equal(true);
  });
});
