import { expect } from "chai";
import { network } from "hardhat";
import { setImmediate } from "node:timers/promises";
import { HookTurns } from "../../../../committee/jobs/hooks/turns.ts";
import type { HooksState } from "../../../../committee/jobs/hooks/turns.ts";
import type { Clock } from "../../../../committee/lib/clock.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import type { Roster } from "../../../../committee/chain/roster.ts";
import { aHookCallerOn } from "../../../fixtures/committee/aHookCaller.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { checksOf } from "../../../fixtures/committee/checksOf.ts";
import { aStewardPolicy, assetAt, deployHooks } from "../../../fixtures/deployHooks.ts";

const connection = await network.create();
const { networkHelpers } = connection;
const MEMBERS = [0, 1, 2, 3, 4, 5, 6];
const STAGE = 1_000;
/** What is longer than every member's turn is a deadline: it never comes here. */
const DEADLINE = 100 * STAGE;

/** Every wait is over at once, and noted. */
class QuickClock implements Clock {
  readonly waits: number[] = [];
  now = () => 0;
  sleep = async (ms: number, signal: AbortSignal): Promise<void> => {
    if (ms < DEADLINE) {
      this.waits.push(ms);
      return;
    }
    await new Promise((_, reject) => {
      signal.addEventListener("abort", () => {
        reject(new DOMException("called off", "AbortError"));
      });
    });
  };
}

const fixture = async () => {
  const hooks = await deployHooks(connection);
  await hooks.steward.setPolicy(hooks.id, aStewardPolicy(await hooks.adapter.getAddress(), assetAt(0)));
  const deps = await aHookCallerOn(connection, hooks);
  const roster = {
    configDigest: `0x${"ab".repeat(32)}`,
    members: MEMBERS.map((index) => ({ index, suspended: false })),
    markets: [{ id: lowerHex(hooks.id) }],
  } as unknown as Roster;
  const aMember = (member: number, overrides: Partial<typeof deps> = {}) => {
    const clock = new QuickClock();
    const metrics = createMetrics("node");
    const turns = new HookTurns({
      hooks: { ...deps, clock, ...overrides },
      member,
      turnStageMs: STAGE,
      log: silentLogger,
      metrics,
      roster: () => roster,
    });
    return { clock, metrics, turns };
  };
  return { ...hooks, aMember };
};

const seenTo = async (turns: HookTurns, round: bigint): Promise<HooksState> => {
  turns.onRound({ round, outcome: "accepted" });
  await eventually(`round ${round} is seen to`, () => turns.state.round === round);
  return turns.state;
};

describe("The members' turns at the hooks", function () {
  this.timeout(60_000);

  it("lets one member act after a round, and the others find it done, a stage after each other", async () => {
    const { score, aMember, ltv } = await networkHelpers.loadFixture(fixture);
    await score({ score: 30_00, round: 7 });
    const members = MEMBERS.map((member) => aMember(member));
    const states: HooksState[] = [];
    for (const { turns } of members) states.push(await seenTo(turns, 7n));
    const done = states.flatMap((state) => state.done);
    expect(done.map(({ what, round }) => [what, round])).to.deep.equal([
      ["lowered the loan limit (LTV) of WETH from 80.0 % to 75.0 %", 7n],
    ]);
    expect(await ltv()).to.equal(75_00n);
    expect(states.flatMap(({ undone }) => undone)).to.deep.equal([]);
    const waits = members.map(({ clock }) => clock.waits[0]).sort((a, b) => a! - b!);
    expect(waits).to.deep.equal(MEMBERS.map((rank) => rank * STAGE));
  });

  it("says how many of its actions it no longer lists", async () => {
    const { score, aMember } = await networkHelpers.loadFixture(fixture);
    const { turns } = aMember(0);
    const txHashes = new Set<string>();

    for (let round = 7; txHashes.size < 33; round++) {
      await networkHelpers.time.increase(7 * 86_400);
      await score({ score: round % 2 === 1 ? 30_00 : 0, round });
      for (const { txHash } of (await seenTo(turns, BigInt(round))).done) txHashes.add(txHash);
    }

    expect(turns.state.done).to.have.length(32);
    expect(turns.state.doneEarlier).to.be.at.least(1);
  });

  it("looks again once everybody had a turn, and only then warns of what nobody did", async () => {
    const { score, adapter, aMember } = await networkHelpers.loadFixture(fixture);
    await score({ score: 30_00, round: 7 });
    await adapter.setFault(assetAt(0), 1);
    const { clock, metrics, turns } = aMember(3);
    const { undone, done } = await seenTo(turns, 7n);
    expect(done).to.deep.equal([]);
    expect(undone.map(({ act, refusal }) => [act, refusal])).to.deep.equal([
      ["tighten", "the protocol refuses the change"],
    ]);
    expect(clock.waits[0]! + clock.waits[1]!).to.equal((MEMBERS.length + 1) * STAGE);
    expect(await metrics.text()).to.include('breakwater_hooks_undone{node="node"} 1');
    await adapter.setFault(assetAt(0), 0);
    expect((await seenTo(turns, 8n)).undone, "the protocol takes it again").to.deep.equal([]);
  });

  it("says why a turn ended early, and goes on with the next round", async () => {
    const { score, aMember } = await networkHelpers.loadFixture(fixture);
    await score({ score: 1_00, round: 7 });
    let down = true;
    const { rpc } = await aHookCallerOn(connection, await deployHooks(connection));
    const { turns } = aMember(0, {
      rpc: {
        head: (signal) => rpc.head(signal),
        send: (...call) => rpc.send(...call),
        callPending: (...call) =>
          down ? Promise.reject(new Error("no endpoint answers")) : rpc.callPending(...call),
      },
    });
    turns.onRound({ round: 7n, outcome: "accepted" });
    await eventually("it has failed", () => turns.state.failure === "no endpoint answers");
    down = false;
    expect((await seenTo(turns, 8n)).failure).to.equal(null);
    await turns.close();
  });

  it("makes a turn again with a later block where the endpoint refused its call, and not once that is done", async () => {
    const { score, aMember, ltv } = await networkHelpers.loadFixture(fixture);
    await score({ score: 30_00, round: 7 });
    const { send } = await aHookCallerOn(connection, await deployHooks(connection));
    let isRefusing = true;
    const { clock, turns } = aMember(0, {
      send: (...call) => (isRefusing ? Promise.reject(new Error("no tip is taken")) : send(...call)),
    });
    expect((await seenTo(turns, 7n)).undone[0]).to.include({ refusal: "no tip is taken" });

    isRefusing = false;
    clock.now = () => 60_000;
    turns.onHead();
    await eventually("it is done", () => turns.state.undone.length === 0);
    expect(await ltv()).to.equal(75_00n);

    const waits = clock.waits.length;
    clock.now = () => 120_000;
    turns.onHead();
    await setImmediate();
    expect(clock.waits).to.have.length(waits);
  });

  it("begins no new turn when a round fails again, but does when it brings its report after all", async () => {
    const { clock, turns } = (await networkHelpers.loadFixture(fixture)).aMember(0);
    turns.onRound({ round: 7n, outcome: "failed" });
    await eventually("the turn", () => turns.state.round === 7n);

    turns.onRound({ round: 7n, outcome: "failed" });
    await setImmediate();
    expect(clock.waits).to.have.length(1);

    turns.onRound({ round: 7n, outcome: "accepted" });
    await eventually("another turn", () => clock.waits.length === 2);
    await turns.close();
  });

  it("begins no turn for the round that ends with the node", async () => {
    const { clock, turns } = (await networkHelpers.loadFixture(fixture)).aMember(0);
    await turns.close();
    turns.onRound({ round: 7n, outcome: "failed" });
    await setImmediate();
    expect(clock.waits).to.deep.equal([]);
  });
});

describe("The health check of the hooks", () => {
  const state: HooksState = { round: 7n, done: [], undone: [], failure: null };
  const checkOf = (hooks: HooksState) => checksOf({ hooks }).find(({ name }) => name === "hooks");

  it("holds while nothing is left undone", () => {
    expect(checkOf(state)).to.deep.equal({ name: "hooks", ok: true });
  });

  it("holds while a move is only left to the pool's owner", () => {
    const raise = {
      act: "queueLoosening",
      marketId: "0x11",
      refusal: "a vault",
      isLeftToOwner: true,
    } as const;

    expect(checkOf({ ...state, undone: [raise] })).to.deep.equal({ name: "hooks", ok: true });
  });

  it("names what is, by its reason", () => {
    const undone = ["0x11", "0x22"].map((byte) => ({
      act: "tighten" as const,
      refusal: "the protocol refuses the change",
      marketId: lowerHex(`0x${byte.slice(2).repeat(32)}`),
    }));
    expect(checkOf({ ...state, undone })).to.deep.equal({
      name: "hooks",
      ok: false,
      advice:
        "Steward and guardian have not done all that the scores ask for. tighten of 0x11111111, tighten of 0x22222222: the protocol refuses the change.",
    });
  });
});
