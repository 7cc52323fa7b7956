import { expect } from "chai";
import { ZeroHash, id, zeroPadValue } from "ethers";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { aLendingPool } from "../../pool/aLendingPool.ts";
import { simulated } from "./aSimulatedMarket.ts";
import type { Call } from "./aSimulatedMarket.ts";
import { call } from "../aProposal.ts";

const TERMS = "configureReserveAsCollateral(address,uint256,uint256,uint256)";

describe("What a proposal changes in a real Aave market", function () {
  this.timeout(120_000);
  let world: Awaited<ReturnType<typeof aLendingPool>>;
  let snapshot: { restore(): Promise<void> };
  let [configurator, pool, weth]: Hex[] = [] as Hex[];
  before(async () => {
    world = await aLendingPool();
    const { aave } = world;
    [configurator, pool, weth] = [aave.configurator.target, aave.pool.target, aave.tokens["WETH"]].map(
      (one) => lowerHex(one as string),
    );
    snapshot = await world.connection.networkHelpers.takeSnapshot();
  });
  afterEach(() => snapshot.restore());

  const book = () => world.read(world.openReader());
  const set = (signature: string, ...args: unknown[]): Call => [configurator!, call(signature, ...args)];
  const tell = (calls: Call[], more = {}) =>
    simulated(world.connection, calls, { book, pools: [pool!], ...more });

  /** One call to a contract that has the market's rights, and keeps its calls to itself. */
  const hide = async (...calls: Call[]): Promise<Call[]> => {
    const payload = await world.connection.ethers.deployContract("OpaquePayload");
    await world.aave.acl.addPoolAdmin(payload);
    await world.aave.acl.grantRole(ZeroHash, payload);
    for (const one of calls) await payload.add(...one);
    return [[await payload.getAddress(), call("tidy()")]];
  };

  it("is Strict if a digit is missing, and names the loans first, then old value beside new", async () => {
    const told = await tell([set(TERMS, weth, 8_15, 8_40, 105_00)]);
    expect(told.class).to.equal("Strict");
    expect(told.does[0]).to.match(
      /^Lets 4 of the 7 loans of 0x\w+ \(USD 36,\d{3}\) be liquidated at once\.$/,
    );
    expect(told.does[1]).to.contain(`Changes the liquidation threshold of ${weth} from 83.0 % to 8.4 %`);
    expect([told.does.length, told.unchecked]).to.deep.equal([4, []]);
  });

  it("is Low for a small step, and tells last what it writes as it stands", async () => {
    const told = await tell([set(TERMS, weth, 78_00, 83_00, 105_00)]);
    expect([told.scoreBps, told.does, told.unchecked]).to.deep.equal([
      0,
      [
        `Changes the LTV of ${weth} from 80.0 % to 78.0 %.`,
        `Sets the liquidation threshold of ${weth} to 83.0 %, which is so already.`,
        `Sets the liquidation bonus of ${weth} to 5.0 %, which is so already.`,
      ],
      [],
    ]);
  });

  it("is seen behind a score condition that fails now", async () => {
    const { ethers } = world.connection;
    const condition = await ethers.deployContract("ScoreCondition", [
      await ethers.deployContract("ScriptedOracle"),
    ]);
    const calm: Call = [
      await condition.getAddress(),
      call("requireScoreBelow(bytes32,uint16,uint32)", ZeroHash, 30_00, 60),
    ];
    const told = await tell([calm, set(TERMS, weth, 8_15, 8_40, 105_00)]);
    expect([told.simulation.unmet, told.simulation.loans?.[0]?.dueLoans]).to.deep.equal([[1], 4]);
    expect(told.does.at(-1)).to.contain("is below 30.0 %");
  });

  it("tells a parked LTV as parked, and what an unfreeze leaves at 0", async () => {
    await world.aave.configurator.setAssetCollateralInEMode(weth!, 1, true);
    await world.aave.configurator.setReserveFreeze(weth!, true);
    const [terms, unfreeze] = [
      set(TERMS, weth, 78_00, 83_00, 105_00),
      set("setReserveFreeze(address,bool)", weth, false),
    ];
    const late = await tell([terms, unfreeze]);
    expect(late.does).to.include(`Changes the parked LTV of ${weth} from 80.0 % to 78.0 %.`);
    expect(late.does.join()).to.contain(`Leaves the LTV of ${weth} at 0 %`).and.contain("in eMode 1 at 0 %");
    const early = await tell([unfreeze, terms]);
    expect([early.class, early.does[0]]).to.deep.equal([
      "Elevated",
      `Allows deposits and loans of ${weth} again.`,
    ]);
    expect(early.does).to.include(`Changes the LTV of ${weth} from 0.0 % to 78.0 %.`);
    expect((await tell([set(TERMS, weth, 0, 83_00, 106_00)])).does).to.include(
      `Changes the parked LTV of ${weth} from 80.0 % to 0.0 %.`,
    );
  });

  it("says of a setting that a later call sets it again", async () => {
    const { does, unchecked } = await tell(
      [true, false].map((is) => set("setReserveBorrowing(address,bool)", weth, !is)),
    );
    expect(does).to.deep.equal([
      `Stops new loans of ${weth}, until a later call sets it again.`,
      `Lets ${weth} be borrowed, which is so already.`,
    ]);
    expect(unchecked.join()).to.not.contain("contradicts");
  });

  it("is not known of the loans if a price cannot be read afterwards", async () => {
    const { oracle } = world.aave;
    const told = await tell([
      [oracle.target as string, call("setAssetSources(address[],address[])", [weth], [pool])],
    ]);
    expect([told.simulation.loans, told.simulation.unreadLoans]).to.deep.equal([undefined, [pool]]);
  });

  it("is not all checked if the endpoint refuses the calls' events, which are asked for within reth's gas", async () => {
    const limits: number[] = [];
    const tamper = (method: string, [request]: readonly unknown[]) => {
      if (method !== "eth_simulateV1") return;
      limits.push(
        Number(
          (request as { blockStateCalls: [{ blockOverrides: { gasLimit: string } }] }).blockStateCalls[0]
            .blockOverrides.gasLimit,
        ),
      );
      throw new ChainError("RPC_REFUSED", "limit reached");
    };
    const { unchecked } = await tell(
      [1, 2, 3, 4].map((n) => set("setReserveFactor(address,uint256)", weth, n)),
      { tamper },
    );
    expect([limits, unchecked.length]).to.deep.equal([[50_000_000], 1]);
    expect(unchecked[0]).to.contain("did not give the calls' events");
  });

  it("includes the loans of an eMode", async () => {
    const told = await tell([
      set("setEModeCategory(uint8,uint16,uint16,uint16,string)", 1, 83_00, 85_00, 101_00, "Ether"),
    ]);
    expect(told.simulation.loans?.[0]?.dueLoans).to.equal(1);
    expect(told.does).to.include("Changes the LTV of eMode 1 from 93.0 % to 83.0 %.");
  });

  it("says so where the loans were not read, and is no Lower for it than the calls are", async () => {
    const told = await simulated(world.connection, [set(TERMS, weth, 8_15, 8_40, 105_00)], {
      pools: [pool!],
    });
    expect([told.class, told.unchecked]).to.deep.equal([
      "Strict",
      [`What becomes of the loans of ${pool} was not computed.`],
    ]);
  });

  it("is not Low while a call reverts", async () => {
    const told = await tell([set(TERMS, weth, 80_00, 70_00, 105_00)]);
    expect(told.class).to.not.equal("Low");
    expect(told.unchecked[0]).to.match(/^Call 1 reverts now/);
  });

  describe("through a contract that keeps its calls to itself", () => {
    it("shows settings of reserves, rates and a new eMode", async () => {
      const rates = `0x${[90_00, 50_00, 4_00, 40_00].map((bps) => bps.toString(16).padStart(64, "0")).join("")}`;
      const calls = await hide(
        set("setReservePause(address,bool)", weth, true),
        set("setReserveInterestRateData(address,bytes)", weth, rates),
        set("setEModeCategory(uint8,uint16,uint16,uint16,string)", 200, 98_00, 98_50, 101_00, "New"),
        set("setAssetCollateralInEMode(address,uint8,bool)", weth, 200, true),
      );
      const { does } = await tell(calls, { estate: [pool] });
      expect(does[0]).to.contain("the LTV of eMode 200 from 0.0 % to 98.0 %");
      expect(does).to.include(`Stops everything with ${weth}, withdrawals too.`);
      expect(does).to.include(`Counts ${weth} in eMode 200 at the mode's ratios.`);
      expect(does.join()).to.match(/the base borrow rate of 0x\w+ from 0\.0 % to 50\.0 %/);
    });

    it("shows a price source, its price and the loans that it costs", async () => {
      const { aave } = world;
      const swap = call("setAssetSources(address[],address[])", [weth], [aave.feeds["LINK"]]);
      const { does, simulation } = await tell(await hide([aave.oracle.target as string, swap]), {
        estate: [configurator],
      });
      expect(does.join()).to.contain(`the price of ${weth} from 200 to 4`);
      expect(does.join()).to.contain(
        `from ${lowerHex(aave.feeds["LINK"]!)}, in place of ${lowerHex(aave.feeds["WETH"]!)}`,
      );
      expect(simulation.loans?.[0]?.dueLoans).to.equal(4);
    });

    it("shows a role that the proposer gains, and a proxy's new code", async () => {
      const { ethers } = world.connection;
      const [acl, [, proposer]] = [lowerHex(world.aave.acl.target as string), await ethers.getSigners()];
      const [old, next] = [
        await ethers.deployContract("OpaquePayload"),
        await ethers.deployContract("Multicall3"),
      ];
      const proxy = await (await ethers.deployContract("OpenProxy", [old, call("tidy()")])).getAddress();
      const calls = await hide(
        [acl, call("addPoolAdmin(address)", proposer!.address)],
        [proxy, call("turn(address)", next.target)],
      );
      const told = await tell(calls, { estate: [pool, proxy] });
      expect(told.does.slice(0, 2)).to.deep.equal([
        `Makes ${proxy} run the code of ${await next.getAddress()}, in place of ${await old.getAddress()}: nothing shows that the pool does not run or read that contract.`.replaceAll(
          /0x\w+/g,
          lowerHex,
        ),
        `Gives ${told.proposer} power over ${acl} with the role POOL_ADMIN (it may change every setting of the pool).`,
      ]);
    });

    it("shows what only events tell, and has the same score on a client that gives none", async () => {
      const [far, heir] = [`0x${"fa".repeat(20)}`, `0x${"be".repeat(20)}`];
      const topics = [id("OwnershipTransferred(address,address)"), ZeroHash, zeroPadValue(heir, 32)];
      const tamper = (method: string) =>
        method === "eth_simulateV1"
          ? [{ calls: [{ status: "0x1", logs: [{ address: far, topics, data: "0x" }] }] }]
          : undefined;
      const calls = await hide();
      const [without, told] = [await tell(calls), await tell(calls, { tamper })];
      expect(told.does[0]).to.equal(`Gives ${heir} power over ${far} as its owner, by its events.`);
      expect(told.unchecked.at(-1)).to.contain("leaves out what only events show");
      expect([told.scoreBps, without.does.length]).to.deep.equal([without.scoreBps, 1]);
    });
  });
});
