import { expect } from "chai";
import { network } from "hardhat";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { callHooks } from "../../../../committee/jobs/hooks/call-hooks.ts";
import type { HookDeps } from "../../../../committee/jobs/hooks/due.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { RAMP, aFullPolicy } from "../../../fixtures/aFullPolicy.ts";
import { STATUS } from "../../../fixtures/aScore.ts";
import { aHookCallerOn } from "../../../fixtures/committee/aHookCaller.ts";
import { RUNG, aCollateralState, assetAt, deployHooks } from "../../../fixtures/deployHooks.ts";

const connection = await network.create();
const { networkHelpers, ethers } = connection;
const HOUR = 3_600;

/** Faults of the doubles: what burns all gas that it is given, and what reverts. */
const WRITE = { reverts: 1, burnsAllGas: 2 } as const;
const RAISE_REVERTS = 1;

/** Three markets with every parameter in the steward's policy, and a guardian of LTV 0 and a freeze. */
const fixture = async () => {
  const hooks = await deployHooks(connection, 3);
  const { adapter, steward, guardian, ids } = hooks;
  for (const [index, id] of ids.entries()) {
    const state = aCollateralState({ supplyCap: 1_000n, borrowCap: 500n });
    await adapter.setState(assetAt(index), state);
    await steward.setPolicy(id, aFullPolicy(await adapter.getAddress(), assetAt(index)));
    await guardian.setPolicy(id, await hooks.guardianPolicy(index));
  }
  const deps = await aHookCallerOn(connection, hooks);
  let round = 0;
  const marketIds = ids.map(lowerHex);
  const pass = (overrides: Partial<HookDeps> = {}) =>
    callHooks(marketIds, BigInt(round), { ...deps, ...overrides });
  /** An hour later with these scores, one a market; `skip` rounds bring no score before it. */
  const scores = async (values: readonly number[], skip = 0) => {
    await hooks.time.increase(HOUR);
    round += 1 + skip;
    const { number: blockNumber, timestamp: observedAt } = (await ethers.provider.getBlock("latest"))!;
    for (const [market, score] of values.entries()) {
      await hooks.score({ score, round, observedAt, blockNumber }, { market });
    }
  };
  const hour = async (values: readonly number[], overrides: Partial<HookDeps> = {}) => {
    await scores(values);
    return pass(overrides);
  };
  const guardianAlone = { contracts: { ...deps.contracts, steward: null } };
  const sent = () => ethers.provider.getTransactionCount(deps.address);
  return { ...hooks, deps, marketIds, pass, scores, hour, sent, guardianAlone };
};

const CALM = [1_00, 1_00, 1_00];
const actsOf = ({ sent }: Awaited<ReturnType<typeof callHooks>>) =>
  sent.map(({ act, marketIds }) => [act, marketIds.length]);
const wordsOf = ({ sent }: Awaited<ReturnType<typeof callHooks>>) =>
  sent.flatMap(({ actions }) => actions.map(({ what }) => what));

describe("A pass over the hooks", function () {
  this.timeout(120_000);

  it("sends nothing while every market stands where it should", async () => {
    const { hour, sent } = await networkHelpers.loadFixture(fixture);
    for (let round = 0; round < 3; round++) {
      expect(await hour(CALM)).to.deep.equal({ sent: [], undone: [] });
    }
    expect(await sent()).to.equal(0);
  });

  it("H1 has the steward say once that somebody else wrote a value", async () => {
    const { adapter, hour } = await networkHelpers.loadFixture(fixture);
    await adapter.setState(assetAt(0), aCollateralState({ ltvBps: 75_00, supplyCap: 500n, borrowCap: 500n }));
    expect(wordsOf(await hour(CALM))).to.deep.equal([
      "took 75.0 % as the normal loan limit (LTV) of WETH",
      "took the present value as the normal supply cap of WETH",
    ]);
    expect(await hour(CALM)).to.deep.equal({ sent: [], undone: [] });
  });

  it("H2 tightens what the score asks for at once, in one transaction, and says why", async () => {
    const { hour, pass, ltv, marketIds } = await networkHelpers.loadFixture(fixture);
    const first = await hour([30_00, 1_00, 5_00]);
    expect(actsOf(first)).to.deep.equal([["tighten", 2]]);
    expect(first.sent[0]!.actions[0]).to.deep.equal({
      marketId: marketIds[0],
      by: "steward",
      what: "lowered the loan limit (LTV) of WETH from 80.0 % to 75.0 %",
      why: "its fall risk is 30.0 % ±0.0",
    });
    expect(await ltv(0)).to.equal(75_00n);
    expect(await pass(), "nothing is left for whoever comes after").to.deep.equal({ sent: [], undone: [] });
  });

  it("H7 counts the rounds towards a slower parameter, announces its fall and takes the steps when they are due", async () => {
    const { hour, time, steward, ids } = await networkHelpers.loadFixture(fixture);
    await hour([30_00, 1_00, 1_00]);
    const second = await hour([30_00, 1_00, 1_00]);
    expect(wordsOf(second)).to.include("announced a liquidation threshold of 77.0 % for WETH, now 83.0 %");
    expect(wordsOf(await hour([30_00, 1_00, 1_00])).join(), "the notice runs").to.not.include("threshold");
    await time.increase(RAMP.notice);
    const steps = await hour([30_00, 1_00, 1_00]);
    expect(actsOf(steps)).to.deep.include(["lowerThreshold", 1]);
    expect(wordsOf(steps)).to.include("lowered the liquidation threshold of WETH from 83.0 % to 82.5 %");
    expect((await steward.stateOf(ids[0]!)).rampTo).to.equal(77_00n);
  });

  it("H7 begins a broken row of rounds anew, which no view of the steward shows, and once a round", async () => {
    const { hour, scores, pass, deps, adapter, steward, ids } = await networkHelpers.loadFixture(fixture);
    const ofOneBlock = (params: readonly unknown[]) => {
      const [{ fromBlock, toBlock }] = params as [{ fromBlock: string; toBlock: string }];
      return fromBlock === toBlock;
    };
    const rpc: HookDeps["rpc"] = {
      callPending: (...call) => deps.rpc.callPending(...call),
      send: (method, params, signal) =>
        method === "eth_getLogs" && !ofOneBlock(params)
          ? Promise.reject(new ChainError("RPC_REFUSED", "The range of blocks is too wide."))
          : deps.rpc.send(method, params, signal),
    };
    // The LTV stands where the score wants it: only the row is left to count.
    await adapter.setState(
      assetAt(0),
      aCollateralState({ ltvBps: 60_00, supplyCap: 1_000n, borrowCap: 500n }),
    );
    await hour([30_00, 1_00, 1_00]);
    await scores([30_00, 1_00, 1_00], 3);
    expect(actsOf(await pass())).to.deep.equal([["tighten", 1]]);
    expect(await pass({ rpc }), "the round is counted").to.deep.equal({ sent: [], undone: [] });
    expect((await steward.stateOf(ids[0]!)).slowBand).to.equal(0n);
    await hour([30_00, 1_00, 1_00]);
    expect((await steward.stateOf(ids[0]!)).slowBand, "two rounds in a row").to.equal(3n);
  });

  it("queues a loosening once, and executes it after its wait, whoever queued it", async () => {
    const { hour, time, ltv, sent } = await networkHelpers.loadFixture(fixture);
    await hour([5_00, 1_00, 1_00]);
    expect(await ltv()).to.equal(75_00n);
    const queued = await hour(CALM);
    expect(actsOf(queued)).to.deep.equal([
      ["tighten", 1],
      ["queueLoosening", 1],
    ]);
    expect(wordsOf(queued)).to.deep.equal(["planned a higher loan limit (LTV) for WETH, 77.5 %"]);
    const before = await sent();
    await hour(CALM);
    expect(await sent(), "it waits").to.equal(before);
    await time.increase(6 * HOUR);
    const done = await hour(CALM);
    expect(wordsOf(done)).to.deep.equal(["raised the loan limit (LTV) of WETH from 75.0 % to 77.5 %"]);
    expect(done.sent[0]!.actions[0]!.why).to.equal("the wait is over");
  });

  it("G2 counts each round of a breach, raises the ladder when its dwell is full, and then leaves it", async () => {
    const { hour, pauseAdapter, stranger, sent, guardianAlone } = await networkHelpers.loadFixture(fixture);
    const first = await hour([1_00, 45_00, 1_00], guardianAlone);
    expect(actsOf(first), "a round that nobody counts would break the row").to.deep.equal([["trigger", 1]]);
    const second = await hour([1_00, 45_00, 1_00], guardianAlone);
    expect(second.sent[0]!.actions).to.deep.include({
      marketId: second.sent[0]!.marketIds[0]!,
      by: "guardian",
      what: "stopped new loans against WETH",
      why: "its fall risk is 45.0 %",
    });
    expect(await pauseAdapter.rungOf(stranger, assetAt(1))).to.equal(RUNG.ltvZero);
    const before = await sent();
    await hour([1_00, 45_00, 1_00], guardianAlone);
    expect((await sent()) - before, "the count goes on towards the freeze").to.be.below(2);
  });

  it("G5 counts a calm round before the guardian's authority ends for want of one", async () => {
    const { hour, time, guardian, ids, guardianAlone } = await networkHelpers.loadFixture(fixture);
    expect((await hour(CALM, guardianAlone)).sent).to.deep.equal([]);
    await time.increase(16 * 86_400);
    expect(actsOf(await hour(CALM, guardianAlone))).to.deep.equal([["trigger", 3]]);
    const now = BigInt(await time.latest());
    expect((await guardian.authorityUntil(ids[0]!)) - now > 29n * 86_400n).to.equal(true);
  });

  it("H8 pays for no market whose protocol refuses or burns its gas, says so, and calls for the others", async () => {
    const { hour, adapter, ltv, marketIds } = await networkHelpers.loadFixture(fixture);
    await adapter.setFault(assetAt(0), WRITE.burnsAllGas);
    await adapter.setFault(assetAt(1), WRITE.reverts);
    const { sent, undone } = await hour([30_00, 30_00, 30_00]);
    expect(sent.map((batch) => [batch.act, batch.marketIds])).to.deep.equal([["tighten", [marketIds[2]]]]);
    expect(undone).to.deep.equal(
      [0, 1].map((market) => ({
        act: "tighten",
        marketId: marketIds[market],
        refusal: "the protocol refuses the change",
      })),
    );
    expect(await ltv(2)).to.equal(75_00n);
  });

  it("G3 counts a round towards a raise that the protocol refuses once, and says that it stays undone", async () => {
    const { hour, pass, pauseAdapter, marketIds, guardianAlone, stranger } =
      await networkHelpers.loadFixture(fixture);
    for (const index of [0, 1]) await pauseAdapter.setFault(assetAt(index), RAISE_REVERTS);
    await hour([90_00, 90_00, 90_00], guardianAlone);
    const second = await hour([90_00, 90_00, 90_00], guardianAlone);
    expect(await pauseAdapter.rungOf(stranger, assetAt(2)), "the others are raised").to.equal(RUNG.freeze);
    const refusal = "the protocol refuses the raise";
    const undone = [0, 1].map((market) => ({ act: "trigger", marketId: marketIds[market], refusal }));
    expect(second.undone).to.deep.equal(undone);
    expect(await pass(guardianAlone), "nothing is paid for twice").to.deep.equal({ sent: [], undone });
  });

  it("splits a batch that does not fit into the gas of one transaction", async () => {
    const { hour, pauseAdapter, stranger, guardianAlone } = await networkHelpers.loadFixture(fixture);
    await hour([90_00, 90_00, 90_00], guardianAlone);
    const { sent } = await hour([90_00, 90_00, 90_00], { ...guardianAlone, maxGas: 400_000n });
    expect(sent.length).to.be.above(1);
    for (const index of [0, 1, 2]) {
      expect(await pauseAdapter.rungOf(stranger, assetAt(index))).to.equal(RUNG.freeze);
    }
  });

  it("G5 warns when abstentions have used up half of the guardian's authority, until a score renews it", async () => {
    const { hour, pass, score, time, marketIds, guardianAlone } = await networkHelpers.loadFixture(fixture);
    await hour(CALM, guardianAlone);
    await score({ round: 1 }, { status: STATUS.stale });

    await time.increase(14 * 86_400);
    expect((await pass(guardianAlone)).undone).to.deep.equal([]);

    await time.increase(2 * 86_400);
    const { undone } = await pass(guardianAlone);
    expect(undone.map(({ marketId }) => marketId)).to.deep.equal([marketIds[0]]);
    expect(undone[0]!.refusal).to.match(/no fresh score.*authority.*ends at \d{4}-\d\d-\d\d \d\d:\d\d UTC/);

    expect((await hour(CALM, guardianAlone)).undone).to.deep.equal([]);
  });

  it("says what is due where it may send nothing, or cannot pay", async () => {
    const { scores, pass, deps, sent } = await networkHelpers.loadFixture(fixture);
    await scores([30_00, 1_00, 1_00]);
    const undone = await pass({ dryRun: true });
    expect(undone.sent).to.deep.equal([]);
    expect(undone.undone.map(({ act, refusal }) => [act, refusal])).to.deep.equal([
      ["tighten", "nobody has called for it"],
    ]);
    await ethers.provider.send("hardhat_setBalance", [deps.address, "0x0"]);
    const poor = await pass();
    expect(poor.undone[0]!.refusal).to.match(/cannot pay for a transaction/);
    expect(await sent()).to.equal(0);
  });
});
