import { expect } from "chai";
import { MaxUint256, toBeHex } from "ethers";
import { network } from "hardhat";
import { parseProposalFile } from "../../../../committee/proposing/file/proposal-file.ts";
import { callFunds } from "../../../../committee/jobs/hooks/funds/call-funds.ts";
import type { FundContracts } from "../../../../committee/jobs/hooks/funds/call-funds.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { parseJsonFile } from "../../../../committee/lib/json-file.ts";
import { FUND_GAS } from "../../../../committee/node/bill/gas.ts";
import { STATUS, aScore } from "../../../fixtures/aScore.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { aHookCallerOn } from "../../../fixtures/committee/aHookCaller.ts";
import {
  DAY,
  DWELL,
  EMISSION,
  deployAaveIncentives,
  deployStakingIncentives,
} from "../../../fixtures/deployIncentives.ts";
import { HOUR, POLICY, UNIT, deployRebalancer } from "../../../fixtures/deployRebalancer.ts";
import type { Account } from "../../../protocols/row.ts";
import { aTimelineReader } from "../../page/timeline/aTimelineReader.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const [CALM, BETWEEN, HIGH] = [1_00, 30_00, 60_00];
/** Of FickleVault.Fault. */
const FAULTS = {
  "refuses to move": 1,
  "burns all gas": 2,
  "tells no rate": 3,
  "burns all gas for a rate": 4,
};
const SAYS_NO_WORTH = 10;

type Score = (bps: number, status?: number) => Promise<number>;
type Addressed = { readonly target: unknown };

const addressOf = ({ target }: Addressed) => lowerHex(target as string);

/** Resolves with what plays one round, in which two members take their turns. */
async function aRoundOf(contracts: FundContracts, ...scores: readonly Score[]) {
  const oracle = await ethers.deployContract("ScriptedOracle");
  const deps = await aHookCallerOn(connection, { oracle, steward: oracle, guardian: oracle });

  return async (bps: number, status: number = STATUS.fresh) => {
    await networkHelpers.time.increase(HOUR);
    for (const score of scores) await score(bps, status);

    const { sent, problems } = await callFunds(contracts, 1n, deps);
    expect((await callFunds(contracts, 1n, deps)).sent, "of the second member").to.deep.equal([]);
    expect(sent.filter(({ outcome }) => outcome !== "mined")).to.deep.equal([]);

    const receipts = await Promise.all(
      sent.map(({ txHash }) => ethers.provider.getTransactionReceipt(txHash!)),
    );
    return {
      acts: sent.map(({ act }) => act),
      gas: receipts.map((receipt) => Number(receipt!.gasUsed)),
      problems,
    };
  };
}

/**
 * @param dao stands in for a governor without a timelock, which makes its proposals' calls itself
 * @param fromBlock where the timeline begins
 */
async function readMarkets(hooks: FundContracts, dao?: Account, fromBlock = 0) {
  const governors =
    dao === undefined ? [] : [{ governor: lowerHex(dao.address), name: "Harbour", fromBlock }];
  const timeline = await aTimelineReader(connection, { hooks, proposals: { governors } });
  await timeline.read("", (await ethers.provider.getBlock(fromBlock))!.timestamp);
  await eventually("the funds", async () => (await timeline.ask()).funds != null);

  const { funds } = await timeline.ask();
  await timeline.close();
  return funds!;
}

/** The DAO makes the calls behind the button on Markets, read as the form reads them. Resolves with the notes. */
async function pressButton(hooks: FundContracts, dao: Account): Promise<string> {
  const { proposal } = (await readMarkets(hooks, dao))[0]!;
  const { actions } = parseProposalFile(parseJsonFile(proposal!.calls!, "The calls"));

  for (const { target, calldata } of actions) await dao.sendTransaction({ to: target, data: calldata });
  return proposal!.notes!.join(" ");
}

async function expectNoButton(hooks: FundContracts, dao: Account, fromBlock = 0): Promise<void> {
  const { isUnusual, ending, proposal } = (await readMarkets(hooks, dao, fromBlock))[0]!;

  expect([isUnusual, ending.includes("The command check"), proposal]).to.deep.equal([true, true, undefined]);
}

const expectBilled = ([gas]: readonly number[], billed: number): void => {
  expect(gas).to.be.within(0.5 * billed, billed);
};

describe("The nodes' calls of an incentive gate", () => {
  async function anAaveGate() {
    const world = await deployAaveIncentives(connection);
    const hooks = { incentives: [addressOf(world.gate)] };

    return { ...world, hooks, play: await aRoundOf(hooks, world.score) };
  }

  it("stop Aave's rewards at a high score, resume them in calm, and are sent only when they change something", async () => {
    const { play, emitted } = await anAaveGate();

    for (const bps of [CALM, BETWEEN]) expect(await play(bps)).to.deep.include({ acts: [], problems: [] });

    expectBilled((await play(HIGH)).gas, FUND_GAS.gate);
    expect(await emitted()).to.equal(0n);
    for (const bps of [HIGH, BETWEEN]) expect((await play(bps)).acts).to.deep.equal([]);
    expect((await play(CALM, STATUS.degraded)).acts).to.deep.equal([]);

    for (let round = 0; round < DWELL; round++) {
      expect(await emitted()).to.equal(0n);
      expect((await play(CALM)).acts).to.deep.equal(["follow"]);
    }
    expect(await emitted()).to.equal(EMISSION);
    expect((await play(CALM)).acts).to.deep.equal([]);
  });

  it("are shown on Markets as due until somebody makes them, and then with the score that stopped the rewards", async () => {
    const { hooks, score, play } = await anAaveGate();

    await score(HIGH);
    const [due] = await readMarkets(hooks);
    expect([due!.isUnusual, due!.ending.startsWith("They are due to stop")]).to.deep.equal([true, true]);

    await play(HIGH);
    const { title, cause, restriction } = (await readMarkets(hooks))[0]!;
    expect(title).to.match(/ are suspended$/);
    expect(restriction).to.equal("suspended");
    expect(`${cause?.action} ${cause?.reason}`).to.match(/^Suspended the rewards .* was 60\.0\s%\.$/);
  });

  it("count a calm round that begins the row anew", async () => {
    const { play, emitted } = await anAaveGate();

    for (const bps of [HIGH, CALM, BETWEEN, ...Array<number>(DWELL).fill(CALM)]) await play(bps);

    expect(await emitted()).to.equal(EMISSION);
  });

  it("are not sent to a gate that has lost its say, and the node says so", async () => {
    const { play, manager, reward, dao } = await anAaveGate();
    await manager.setEmissionAdmin(reward, dao);

    for (const bps of [CALM, HIGH]) {
      const { acts, problems } = await play(bps);
      expect(acts).to.deep.equal([]);
      expect(problems.join()).to.contain("it is not the admin of its rewards");
    }
  });

  it("go on once the DAO has pressed the button that gives either kind of gate its say back", async () => {
    const owner = await ethers.provider.getSigner();
    const aave = await deployAaveIncentives(connection);
    const staking = await deployStakingIncentives(connection);
    await aave.manager.setEmissionAdmin(aave.reward, aave.dao);
    await staking.distributor.setRewardsDistribution(aave.dao);

    for (const { gate, score } of [aave, staking]) {
      const hooks = { incentives: [addressOf(gate)] };
      await expectNoButton(hooks, await ethers.provider.getSigner(9));
      expect(await pressButton(hooks, owner)).to.contain(lowerHex(aave.dao.address));

      expect(await (await aRoundOf(hooks, score))(HIGH)).to.deep.include({ acts: ["follow"], problems: [] });
    }
  });

  type Incentives = Awaited<ReturnType<typeof deployAaveIncentives>>;
  const UNFIT_GATES: Readonly<Record<string, (world: Incentives, owner: Account) => Promise<unknown>>> = {
    "a later gate has taken over": async ({ manager, reward }) =>
      manager.setEmissionAdmin(reward, (await deployAaveIncentives(connection)).gate),

    async "its market has another event"({ manager, reward, scripted, market }, owner) {
      await manager.setEmissionAdmin(reward, owner);
      await scripted.list({ ...market, horizon: 72 * HOUR });
    },
  };

  for (const [why, spoil] of Object.entries(UNFIT_GATES))
    it(`get no button that appoints a gate which would not follow the score: ${why}`, async () => {
      const world = await deployAaveIncentives(connection);
      const owner = await ethers.provider.getSigner();
      await spoil(world, owner);

      await expectNoButton({ incentives: [addressOf(world.gate)] }, owner);
    });

  it("are missed aloud while a suspended gate's rewards have another admin's rate, and get no button", async () => {
    const { gate, manager, reward, asset, hooks, play } = await anAaveGate();
    const owner = await ethers.provider.getSigner();
    await play(HIGH);
    await manager.setEmissionAdmin(reward, owner);
    await manager.setEmissionPerSecond(asset, [reward], [EMISSION]);

    const { ending, proposal } = (await readMarkets(hooks, owner))[0]!;
    expect([ending.includes("set that rate to 0"), proposal]).to.deep.equal([true, undefined]);

    for (const admin of [owner, gate]) {
      await manager.setEmissionAdmin(reward, admin);
      expect((await play(HIGH)).problems.join()).to.contain(" rate to 0");
    }
  });

  it("are missed aloud, already in calm, once the gate's market has another event", async () => {
    const { play, scripted, market } = await anAaveGate();
    await scripted.list({ ...market, horizon: 72 * HOUR });

    expect((await play(CALM)).problems.join()).to.contain("its market has another event");
  });

  it("go on paying a staking contract when the gate's market has another event", async () => {
    const { gate, score, scripted, market } = await deployStakingIncentives(connection);
    const play = await aRoundOf({ incentives: [addressOf(gate)] }, score);
    await scripted.list({ ...market, horizon: 72 * HOUR });

    const { acts, problems } = await play(CALM);
    expect([acts, problems.length]).to.deep.equal([["release"], 1]);
  });

  it("begin one period of a staking contract at a time, and none while the score is high", async () => {
    const { gate, score } = await deployStakingIncentives(connection);
    const play = await aRoundOf({ incentives: [addressOf(gate)] }, score);

    expect([(await play(CALM)).acts, (await play(CALM)).acts]).to.deep.equal([["release"], []]);

    await networkHelpers.time.increase(7 * DAY);
    expect([(await play(HIGH)).acts, (await play(HIGH)).acts]).to.deep.equal([["follow"], []]);
  });
});

describe("The nodes' calls of the treasury", () => {
  const listEdge = ({ rebalancer, edgeId }: Awaited<ReturnType<typeof deployRebalancer>>) => ({
    rebalancer: addressOf(rebalancer),
    edges: [lowerHex(edgeId)],
  });

  async function aTreasury() {
    const treasury = await deployRebalancer(connection, { canFail: false });
    const hooks = { treasury: [listEdge(treasury)] };

    return { treasury, hooks, play: await aRoundOf(hooks, treasury.score) };
  }

  it("move the funds out and back within the daily cap, and cost nothing in calm", async () => {
    const { treasury, play } = await aTreasury();
    for (const bps of [CALM, CALM, BETWEEN])
      expect(await play(bps)).to.deep.include({ acts: [], problems: [] });

    expectBilled((await play(HIGH)).gas, FUND_GAS.countedRound);
    expectBilled((await play(HIGH)).gas, FUND_GAS.move);
    expect(await treasury.refuge.totalAssets()).to.equal(POLICY.dailyCap);

    await networkHelpers.time.increase(2 * DAY);
    for (let round = 0; round < POLICY.calmDwell; round++) await play(CALM);
    expect(await treasury.from.totalAssets()).to.equal(1_000n * UNIT);
    expect(await play(CALM)).to.deep.include({ acts: [], problems: [] });
  });

  type Treasury = Awaited<ReturnType<typeof deployRebalancer>>;
  const OBSTACLES: Readonly<Record<string, (treasury: Treasury) => Promise<unknown>>> = {
    "maxRedeem is below the least move": ({ from }) => from.setLimits(MaxUint256, 1),
    "what its shares are worth": ({ refuge }) => refuge.setFault(FAULTS["tells no rate"]),
    "does not tell its limits, or": ({ from }) => from.setFault(SAYS_NO_WORTH),
    "maxDeposit leaves no room": ({ refuge }) => refuge.setLimits(0, 0),
    "moves are halted": ({ asDao, edgeId }) => asDao.haltEdge(edgeId),
    "no longer approved": ({ asDao, refuge }) => asDao.dropVault(refuge),
    "its shares of the normal vault": ({ from, treasury, rebalancer }) =>
      from.connect(treasury).approve(rebalancer, 1),
    "shares of the refuge": ({ refuge, treasury, rebalancer }) =>
      refuge.connect(treasury).approve(rebalancer, 1),
    "a daily cap is below": ({ asDao, edgeId }) => asDao.lowerEdgeCap(edgeId, 0),
    "below the least move": ({ asDao }) => asDao.lowerTotalCap(0),
    "has another event": ({ scripted, market }) => scripted.list({ ...market, horizon: 72 * HOUR }),
  };

  type Play = Awaited<ReturnType<typeof aRoundOf>>;
  const STATES: Readonly<Record<string, (treasury: Treasury, play: Play) => Promise<unknown>>> = {
    "before any move": () => Promise.resolve(),

    async "with funds in the refuge"(_, play) {
      for (const bps of [HIGH, HIGH]) await play(bps);
    },

    async "with a rest in the refuge"({ token, refuge }, play) {
      for (const bps of [HIGH, HIGH]) await play(bps);
      await token.mint(refuge, UNIT / 10n);
      await networkHelpers.time.increase(2 * DAY);
      for (let round = 0; round < POLICY.calmDwell; round++) await play(CALM);
    },
  };

  for (const [state, reach] of Object.entries(STATES))
    describe(`in calm and ${state}`, () => {
      let treasury: Treasury;
      let hooks: FundContracts;
      let reached: Awaited<ReturnType<typeof networkHelpers.takeSnapshot>>;

      before(async () => {
        treasury = await deployRebalancer(connection, { canFail: false });
        hooks = { treasury: [listEdge(treasury)] };
        const play = await aRoundOf(hooks, treasury.score);
        await reach(treasury, play);

        expect((await play(CALM)).problems).to.deep.equal([]);
        expect((await readMarkets(hooks))[0]!.ending).to.match(/^The funds (?:move|return)/);
        reached = await networkHelpers.takeSnapshot();
      });
      afterEach(() => reached.restore());

      for (const [words, hinder] of Object.entries(OBSTACLES))
        it(`are missed by the health check and on Markets: "${words}"`, async () => {
          const play = await aRoundOf(hooks, treasury.score);
          await hinder(treasury);

          expect((await play(CALM)).problems.join()).to.contain(words);
          const [{ title, ending } = { title: "", ending: "" }] = await readMarkets(hooks);
          expect(`${title} ${ending}`).to.match(new RegExp(`${words}|could not read an edge`, "i"));
        });
    });

  /** Those that a vote can end, each with the words of its note. */
  const NOTES = {
    "moves are halted": "was halted",
    "no longer approved": "was dropped",
    "its shares of the normal vault": "all of the treasury's shares",
    "shares of the refuge": "all of the treasury's shares",
    "a daily cap is below": "cap of this edge was lowered",
    "below the least move": "cap of all edges together was lowered",
    "has another event": "present event",
  };

  /** The treasury's holder may also set the edges, as our governor's timelock may. Its vault has earned interest. */
  async function hinderOwnTreasury(obstacles: readonly string[]) {
    const treasury = await deployRebalancer(connection, { canFail: false });
    await treasury.asDao.grantRole(await treasury.asDao.CONFIGURATOR_ROLE(), treasury.treasury);
    await treasury.token.mint(treasury.from, 37n * UNIT);
    for (const words of obstacles) await OBSTACLES[words]!(treasury);

    return { treasury, dao: treasury.treasury, hooks: { treasury: [listEdge(treasury)] } };
  }

  for (const cases of [...Object.entries(NOTES).map((one) => [one]), Object.entries(NOTES)]) {
    const obstacles = cases.map(([words]) => words);

    it(`go on under their old cap once the DAO has pressed the button: ${obstacles.join("; ")}`, async () => {
      const { treasury, dao, hooks } = await hinderOwnTreasury(obstacles);
      const play = await aRoundOf(hooks, treasury.score);
      await expectNoButton(hooks, await ethers.provider.getSigner(9));

      const notes = await pressButton(hooks, dao);
      for (const [, note] of cases) expect(notes).to.contain(note);
      expect((await treasury.rebalancer.edgeOf(treasury.edgeId)).dailyCap).to.equal(POLICY.dailyCap);

      for (const bps of [HIGH, HIGH]) expect((await play(bps)).problems).to.deep.equal([]);
      expect(await treasury.refuge.totalAssets()).to.be.within(POLICY.dailyCap - UNIT, POLICY.dailyCap);
    });
  }

  for (const obstacle of ["a daily cap is below", "below the least move"])
    it(`get no button that would have to invent a cap, also when they are halted: ${obstacle}`, async () => {
      const { dao, hooks } = await hinderOwnTreasury(["moves are halted", obstacle]);
      await networkHelpers.mine(2_000);

      await expectNoButton(hooks, dao, await ethers.provider.getBlockNumber());
    });

  it("are shown with the lower of their two caps", async () => {
    for (const obstacle of ["a daily cap is below", "below the least move"]) {
      const { hooks } = await hinderOwnTreasury([obstacle]);

      expect((await readMarkets(hooks))[0]!.ending).to.contain("At most 0 TKN move a day.");
    }
  });

  it("get back the newest usable caps to the last digit, not an older and higher one", async () => {
    const { treasury, dao, hooks } = await hinderOwnTreasury([]);
    const { asDao, rebalancer, edgeId } = treasury;
    const [edgeCap, totalCap] = [POLICY.dailyCap / 2n, 123_456_789n * 10n ** 21n];

    await asDao.lowerEdgeCap(edgeId, edgeCap);
    await asDao.lowerEdgeCap(edgeId, 1);
    await asDao.setTotalCap(totalCap);
    await asDao.lowerTotalCap(0);
    await pressButton(hooks, dao);

    expect((await rebalancer.edgeOf(edgeId)).dailyCap).to.equal(edgeCap);
    expect((await rebalancer.totalCap()).dailyCap).to.equal(totalCap);
  });

  it("get back the highest possible cap, which a floating-point number would exceed", async () => {
    const { treasury, dao, hooks } = await hinderOwnTreasury([]);
    const highest = 2n ** 128n - 1n;

    await treasury.asDao.setTotalCap(highest);
    await treasury.asDao.lowerTotalCap(0);
    await pressButton(hooks, dao);

    expect((await treasury.rebalancer.totalCap()).dailyCap).to.be.closeTo(highest, highest / 10n ** 14n);
  });

  it("get no button against a vault's own limit, and a warning of it on the button that ends a halt", async () => {
    const { treasury, dao, hooks } = await hinderOwnTreasury(["maxDeposit leaves no room"]);
    await expectNoButton(hooks, dao);

    await treasury.asDao.haltEdge(treasury.edgeId);
    expect(await pressButton(hooks, dao)).to.contain("Even after this vote");
  });

  it("wait quietly for a first score, but are missed without any score once their market's event has changed", async () => {
    const { treasury, hooks, play } = await aTreasury();
    expect((await play(CALM, STATUS.unknown)).problems).to.deep.equal([]);

    await treasury.scripted.list({ ...treasury.market, horizon: 72 * HOUR });

    expect((await play(CALM, STATUS.unknown)).problems.join()).to.contain("has another event");
    expect((await readMarkets(hooks))[0]!.ending).to.contain("has another event");
  });

  it("are shown on Markets with the move that brought the funds to the refuge", async () => {
    const { hooks, play } = await aTreasury();

    for (const bps of [HIGH, HIGH]) await play(bps);

    const { cause, restriction } = (await readMarkets(hooks))[0]!;
    expect(restriction).to.equal("moved");
    expect(cause?.action).to.match(/^Moved 400\s.* to the refuge /);
    expect(cause?.reason).to.contain("at or above its limit");
  });

  it("go on to the refuge while the funds could not return, and say only that", async () => {
    const { treasury, play } = await aTreasury();
    await treasury.from.setLimits(0, MaxUint256);

    for (const bps of [HIGH, HIGH]) await play(bps);

    expect(await treasury.refuge.totalAssets()).to.equal(POLICY.dailyCap);
    expect((await play(HIGH)).problems.join())
      .to.contain("no funds can return")
      .and.not.contain("can move to");
  });

  it("count high rounds under a cap of 0, so that the funds leave in the round in which it is raised", async () => {
    const { treasury, play } = await aTreasury();
    await treasury.asDao.lowerTotalCap(0);
    for (const bps of [HIGH, HIGH]) await play(bps);

    await treasury.asDao.setTotalCap(POLICY.dailyCap);
    await play(HIGH);

    expect(await treasury.refuge.totalAssets()).to.equal(POLICY.dailyCap);
  });

  it("are shown as due on Markets while a vault refuses them", async () => {
    const { treasury, hooks, play } = await aTreasury();
    await treasury.from.setFault(FAULTS["refuses to move"]);

    for (const bps of [HIGH, HIGH]) await play(bps);

    const [shown] = await readMarkets(hooks);
    expect([shown!.isUnusual, shown!.ending.includes("is due, and has not happened")]).to.deep.equal([
      true,
      true,
    ]);
  });

  it("keep funds out of a vault whose second score is high, also when the first has calmed, and end in calm", async () => {
    const treasury = await deployRebalancer(connection, { canFail: false });
    const { scripted, asDao, edge } = treasury;
    const market = { ...treasury.market, subject: toBeHex(1, 32) };
    const marketId = await scripted.list.staticCall(market);
    const dailyCap = 100_000n * UNIT;
    const second = { ...edge, marketId, dailyCap, dwell: 6, calmDwell: 6 };
    await scripted.list(market);
    await asDao.setTotalCap(dailyCap);
    await asDao.setEdge({ ...edge, dailyCap });
    const edges = [treasury.edgeId, await asDao.setEdge.staticCall(second)].map(lowerHex);
    await asDao.setEdge(second);

    let secondScore = HIGH;
    const play = await aRoundOf({ treasury: [{ ...listEdge(treasury), edges }] }, async (bps) => {
      const round = await treasury.score(bps);
      const observedAt = await networkHelpers.time.latest();
      await scripted.set(marketId, aScore({ score: secondScore, round, observedAt }), STATUS.fresh);
      return round;
    });

    for (let round = 1; round <= 14; round++) {
      await play(round <= 7 ? HIGH : CALM);
      if (round > 6) expect(await treasury.from.totalAssets(), `round ${round}`).to.be.below(UNIT);
    }

    // Interest leaves a rest in the refuge that is too small to come back.
    secondScore = CALM;
    await treasury.token.mint(treasury.refuge, UNIT / 10n);
    for (let round = 0; round < 7; round++) await play(CALM);
    expect([(await play(CALM)).acts, (await play(CALM)).acts]).to.deep.equal([[], []]);
  });

  for (const [words, fault] of Object.entries(FAULTS))
    it(`serve a second edge while a vault ${words}, and name the first`, async () => {
      const broken = await deployRebalancer(connection, { canFail: false });
      const sound = await deployRebalancer(connection, { canFail: false });
      const play = await aRoundOf({ treasury: [broken, sound].map(listEdge) }, broken.score, sound.score);
      await broken.from.setFault(fault);

      await play(HIGH);
      const { problems } = await play(HIGH);

      expect(await sound.refuge.totalAssets()).to.equal(POLICY.dailyCap);
      expect(await broken.refuge.totalAssets()).to.equal(0n);
      expect(problems.map((problem) => problem.includes(broken.edgeId.slice(0, 10)))).to.deep.equal([true]);
    });
});
