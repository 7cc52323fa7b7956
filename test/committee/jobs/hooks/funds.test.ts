import { expect } from "chai";
import { network } from "hardhat";
import { callFunds } from "../../../../committee/jobs/hooks/funds/call-funds.ts";
import type { FundContracts } from "../../../../committee/jobs/hooks/funds/call-funds.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { FUND_GAS } from "../../../../committee/node/bill/gas.ts";
import { STATUS } from "../../../fixtures/aScore.ts";
import { aHookCallerOn } from "../../../fixtures/committee/aHookCaller.ts";
import {
  DAY,
  DWELL,
  EMISSION,
  deployAaveIncentives,
  deployStakingIncentives,
} from "../../../fixtures/deployIncentives.ts";
import { HOUR, POLICY, UNIT, deployRebalancer } from "../../../fixtures/deployRebalancer.ts";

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

type Score = (bps: number, status?: number) => Promise<number>;
type Addressed = { readonly target: unknown };

const addressOf = ({ target }: Addressed) => lowerHex(target as string);

/** Resolves with what plays one round, in which two members take their turns. */
async function aRoundOf(contracts: FundContracts, ...scores: readonly Score[]) {
  const { oracle } = await deployAaveIncentives(connection);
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

const expectBilled = ([gas]: readonly number[], billed: number): void => {
  expect(gas).to.be.within(0.5 * billed, billed);
};

describe("The nodes' calls of an incentive gate", () => {
  it("stop Aave's rewards at a high score, resume them in calm, and are sent only when they change something", async () => {
    const { gate, score, emitted } = await deployAaveIncentives(connection);
    const play = await aRoundOf({ incentives: [addressOf(gate)] }, score);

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

  it("count a calm round that begins the row anew", async () => {
    const { gate, score, emitted } = await deployAaveIncentives(connection);
    const play = await aRoundOf({ incentives: [addressOf(gate)] }, score);

    for (const bps of [HIGH, CALM, BETWEEN, ...Array<number>(DWELL).fill(CALM)]) await play(bps);

    expect(await emitted()).to.equal(EMISSION);
  });

  it("are not sent to a gate that has lost its say, and the node says so", async () => {
    const { gate, score, manager, reward, dao } = await deployAaveIncentives(connection);
    const play = await aRoundOf({ incentives: [addressOf(gate)] }, score);
    await manager.setEmissionAdmin(reward, dao);

    const { acts, problems } = await play(HIGH);
    expect(acts).to.deep.equal([]);
    expect(problems.join()).to.contain("check that it is their admin");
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

  it("move the funds out and back within the daily cap, and cost nothing in calm", async () => {
    const treasury = await deployRebalancer(connection, { canFail: false });
    const play = await aRoundOf({ treasury: [listEdge(treasury)] }, treasury.score);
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
