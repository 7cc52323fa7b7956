import { expect } from "chai";
import { Interface, parseEther } from "ethers";
import type { Endpoint } from "../../../../committee/chain/endpoint.ts";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { createRpc } from "../../../../committee/chain/rpc.ts";
import { createSimulator } from "../../../../committee/proposals/chain/simulate.ts";
import type { SimulationInput } from "../../../../committee/proposals/chain/simulate.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { describeSimulation, scoreProposal } from "../../../../committee/proposals/score.ts";
import type { ProposalSnapshot } from "../../../../committee/proposals/snapshot.ts";
import { hardhatEndpoint } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Action } from "../../../fixtures/deployGovernance.ts";
import { FakeClock } from "../../../fixtures/endpoints/withProviders.ts";
import { NEVER } from "./aChainOfLogs.ts";
import {
  ETHER,
  connection,
  ethers,
  inSeconds,
  networkHelpers,
  openRpc,
  read,
  snapshotOf,
  take,
} from "./aReadDao.ts";
import type { World } from "./aReadDao.ts";

const HELD = parseEther("1000");

/** A treasury that trusts a contract with an allowance, as it would a vault or a vesting contract. */
async function trusting() {
  const world = await inSeconds();
  const { dao, addresses } = world;
  const payload = await ethers.deployContract("HostilePayload");
  const hostile = lowerHex(await payload.getAddress());
  await dao.token.mint(addresses.timelock, HELD);
  await networkHelpers.impersonateAccount(addresses.timelock);
  await networkHelpers.setBalance(addresses.timelock, parseEther("1"));
  await dao.token.connect(await ethers.getSigner(addresses.timelock)).approve(hostile, HELD);
  await networkHelpers.stopImpersonatingAccount(addresses.timelock);
  const known = {
    functions: ["execute(address,address)", "transfer(address,uint256)", "setVotingDelay(uint48)"],
    verified: [hostile, addresses.token, addresses.governor],
    established: [hostile],
  };
  const drain: Action = {
    target: hostile,
    data: payload.interface.encodeFunctionData("execute", [addresses.token, addresses.timelock]),
  };
  return { ...world, payload, hostile, drain, known };
}
const load = () => networkHelpers.loadFixture(trusting);

const outflowOf = (snapshot: ProposalSnapshot) =>
  scoreProposal(snapshot).contributions.find(({ rule }) => rule === "outflow");

const logged = () => {
  const events: unknown[] = [];
  return { events, log: { ...silentLogger, warn: (fields: object) => events.push({ ...fields }) } as never };
};

/** An endpoint that lets everything pass but a call with overrides. */
const onOverride =
  (answer: (call: { readonly data: string }) => unknown): Tamper =>
  (method, params) =>
    method === "eth_call" && params.length > 2 ? answer(params[0] as { data: string }) : undefined;

describe("A payload that looks harmless", () => {
  it("is seen by simulation alone when it spends an allowance that the treasury gave", async () => {
    const world = await load();
    await world.dao.propose([world.drain], "# Upkeep\nRuns the vault's upkeep.");
    const { snapshot } = await take(world, world.known);
    const { addresses } = world;
    expect(snapshot.simulation).to.deep.include({
      reverts: null,
      skipped: [],
      balances: [{ token: addresses.token, holder: addresses.timelock, before: HELD, after: 0n }],
    });
    const [seen, blind] = [outflowOf(snapshot), outflowOf({ ...snapshot, simulation: null })];
    expect([seen?.severity, blind?.severity]).to.deep.equal([1, 0]);
    expect(seen?.sentence).to.equal(
      "simulated, it takes 100.0 % of the treasury's value, where its calls say 0.0 %",
    );
    expect(scoreProposal(snapshot).scoreBps).to.be.greaterThan(
      scoreProposal({ ...snapshot, simulation: null }).scoreBps,
    );
  });

  it("is simulated at the block that is read, whatever came later", async () => {
    const world = await load();
    await world.dao.propose([world.drain]);
    const before = await ethers.provider.getBlock("latest");
    await world.payload.execute(world.addresses.token, world.addresses.timelock);
    const simulation = await simulateAt(world, [world.drain], before!.hash!);
    expect(simulation?.balances).to.deep.equal([
      { token: world.addresses.token, holder: world.addresses.timelock, before: HELD.toString(), after: "0" },
    ]);
  });
});

function inputOf({ addresses }: World, actions: readonly Action[]): SimulationInput {
  return {
    proposalId: 1n,
    timelock: addresses.timelock,
    governor: addresses.governor,
    treasury: [addresses.timelock],
    tokens: [addresses.token, ETHER],
    actions: actions.map(({ target, data, value }) => ({
      target: lowerHex(target),
      calldata: lowerHex(data),
      value: value ?? 0n,
      signature: null,
      encoding: "selector" as const,
      delegatecall: false,
    })),
  };
}

const simulateAt = async (
  world: World,
  actions: readonly Action[],
  blockHash: string,
  given: Partial<SimulationInput> = {},
) =>
  createSimulator(silentLogger)(
    { ...inputOf(world, actions), ...given },
    { reader: openRpc(), blockHash: lowerHex(blockHash), signal: NEVER },
  );

const latest = async () => (await ethers.provider.getBlock("latest"))!.hash!;

const readingWith = async (tamper: Tamper) => ({
  reader: openRpc(tamper),
  blockHash: lowerHex(await latest()),
  signal: NEVER,
});

describe("What a simulation says beside balances", () => {
  it("names the call that reverts now, with its words, and takes no balance for changed", async () => {
    const world = await load();
    const { dao, payload, hostile, drain } = world;
    const angry = payload.interface.encodeFunctionData("revertWith", [7]);
    await dao.propose([drain, { target: hostile, data: angry }]);
    const { snapshot } = await take(world, world.known);
    const reason = payload.interface.encodeErrorResult("Angry", [7]);
    expect(snapshot.simulation).to.deep.equal({ reverts: { action: 2, reason }, skipped: [], balances: [] });
    expect(outflowOf(snapshot)?.severity).to.equal(0);
    expect(describeSimulation(snapshot)).to.deep.equal([
      `simulation: call 2 reverts now, with the error ${reason.slice(0, 10)}, so that what it would do is not seen`,
    ]);
  });

  it("leaves out calls to the governor, which takes them only while it executes, and numbers the others as proposed", async () => {
    const world = await load();
    const { addresses, payload, hostile } = world;
    const setDelay = new Interface(["function setVotingDelay(uint48)"]).encodeFunctionData(
      "setVotingDelay",
      [1],
    );
    const own = { target: addresses.governor, data: setDelay };
    const angry = { target: hostile, data: payload.interface.encodeFunctionData("revertWith", [7]) };
    const done = await simulateAt(world, [own, world.drain], await latest());
    expect([done?.reverts, done?.skipped, done?.balances.length]).to.deep.equal([null, [1], 1]);
    const failed = await simulateAt(world, [own, angry], await latest());
    expect([failed?.reverts?.action, failed?.skipped]).to.deep.equal([2, [1]]);
  });

  it("makes the calls of a governor without a timelock from the governor, and names a function that stands apart", async () => {
    const world = await load();
    const { addresses, token } = { ...world, token: world.dao.token };
    await token.mint(addresses.governor, 50n);
    const [action] = inputOf(world, [
      { target: addresses.token, data: `0x${"00".repeat(12)}${"5e".repeat(20)}${"32".padStart(64, "0")}` },
    ]).actions;
    const simulation = await simulateAt(world, [], await latest(), {
      timelock: null,
      treasury: [addresses.governor],
      tokens: [addresses.token],
      actions: [{ ...action!, signature: "transfer(address,uint256)", encoding: "arguments" }],
    });
    expect(simulation).to.deep.include({
      reverts: null,
      skipped: [],
      balances: [{ token: addresses.token, holder: addresses.governor, before: "50", after: "0" }],
    });
  });
});

describe("Endpoints that simulate nothing", () => {
  it("leave the proposal unsimulated, give a score that fixes no class, and are said once", async () => {
    const world = await load();
    await world.dao.propose([world.drain]);
    const refused = () => {
      throw new ChainError("RPC_REFUSED", "too many arguments, want at most 2");
    };
    // An endpoint that ignores overrides calls the timelock itself, and an address without code.
    const reverted = ({ data }: { readonly data: string }) => {
      if (data === "0x") return "0x";
      throw new ChainError("CALL_REVERTED", "eth_call reverts.");
    };
    const simulated = await take(world, world.known);
    for (const [answer, reason] of [
      [refused, "too many arguments, want at most 2"],
      [reverted, "eth_call reverts."],
      [() => "0x", "it answers as if there were no override"],
    ] as const) {
      const { events, log } = logged();
      const { snapshot, degraded } = await take(world, world.known, onOverride(answer), log);
      expect(degraded).to.equal(true);
      expect(snapshot).to.deep.equal({
        ...simulated.snapshot,
        simulation: null,
        assets: {},
        execution: { verdict: "untried" },
      });
      expect(events).to.deep.equal([{ event: "proposals.unsimulated", reason }]);
    }
  });

  it("cost no simulation beside one that takes overrides, and do not answer for it in its outage", async () => {
    const world = await load();
    await world.dao.propose([world.drain]);
    const [live] = await read(world, world.known);

    const capable = hardhatEndpoint(connection.provider);
    const ignoring: Endpoint = {
      ...capable,
      send: (method, params, signal) =>
        capable.send(method, method === "eth_call" ? params.slice(0, 2) : params, signal),
    };
    const down = hardhatEndpoint(
      connection.provider,
      "http://down",
      onOverride(() => {
        throw new ChainError("NO_ENDPOINT", "down fails at eth_call.");
      }),
    );

    async function takeThrough(...endpoints: Endpoint[]) {
      const deps = { chainId: 31_337, clock: new FakeClock(), log: silentLogger, onFailure: () => undefined };
      const at = { ...live!.dao.at, reader: createRpc({ ...deps, endpoints }) };
      const { events, log } = logged();

      return { ...(await snapshotOf({ ...live!, dao: { ...live!.dao, at } }, log)), events };
    }

    expect(await takeThrough(ignoring, capable)).to.deep.equal(await takeThrough(capable));

    const { degraded, events } = await takeThrough(down, ignoring);
    expect(degraded).to.equal(true);
    expect(events[0]).to.include({ event: "proposals.simulation-too-long" });
  });

  it("give a score that fixes no class where the client refuses only this proposal's request", async () => {
    const world = await load();
    await world.dao.propose([world.drain, { target: world.drain.target, data: `0x${"ab".repeat(20_000)}` }]);
    const limited: Tamper = (method, params) => {
      if (method === "eth_call" && params.length > 2 && (params[0] as { data: string }).data.length > 40_000)
        throw new ChainError("RPC_REFUSED", "insufficient gas for floor data gas cost");
    };

    const { snapshot, degraded } = await take(world, world.known, limited);
    expect([snapshot.simulation, degraded]).to.deep.equal([null, true]);
  });

  it("simulate as usual after one request that got no answer", async () => {
    const world = await load();
    await world.dao.propose([world.drain]);
    let asked = 0;
    const failingOnce = onOverride(() => {
      if (++asked === 2) throw new ChainError("NO_ENDPOINT", "hardhat fails at eth_call.");
    });

    expect(await take(world, world.known, failingOnce)).to.deep.equal(await take(world, world.known));
  });

  it("are said once for all proposals and rounds", async () => {
    const world = await load();
    const { events, log } = logged();
    const simulate = createSimulator(log);
    const at = await readingWith(onOverride(() => "0x"));
    for (const proposalId of [1n, 2n, 2n])
      expect(await simulate({ ...inputOf(world, [world.drain]), proposalId }, at)).to.equal(null);
    expect(events).to.have.lengthOf(1);
  });

  it("are asked again after a timeout, with growing pauses, and in every round that can fix the class", async () => {
    const world = await load();
    const { events, log } = logged();
    let isSlow = true;
    const at = await readingWith(
      onOverride(() => {
        if (isSlow) throw new ChainError("RPC_TIMEOUT", "hardhat did not answer eth_call within 1 ms.");
      }),
    );
    const simulate = createSimulator(log);
    const input = inputOf(world, [world.drain]);

    const tried: number[] = [];
    for (let round = 0; round < 10; round++) {
      expect(await simulate(input, at)).to.equal(null);
      if (events.length > tried.length) tried.push(round);
    }
    expect(tried).to.deep.equal([0, 1, 3, 7]);
    expect(events[0]).to.deep.equal({
      event: "proposals.simulation-too-long",
      key: `${world.addresses.governor} 1`,
      reason: "hardhat did not answer eth_call within 1 ms.",
    });

    isSlow = false;
    expect(await simulate(input, at)).to.equal(null);
    expect(simulate.hasFailed(input)).to.equal(true);
    expect(await simulate({ ...input, decides: true }, at)).to.include({ reverts: null });
    expect(simulate.hasFailed(input)).to.equal(false);
    expect(await simulate(input, at)).to.include({ reverts: null });
  });

  it("are asked again at once where one answer came from the next block, as Anvil's may while it mines", async () => {
    const world = await load();
    const { oracle } = world.suite;
    const condition = await ethers.deployContract("ScoreCondition", [oracle]);
    const data = condition.interface.encodeFunctionData("requireScoreBelow", [ethers.ZeroHash, 30_00, 7_200]);
    const input = inputOf(world, [{ target: lowerHex(await condition.getAddress()), data }, world.drain]);
    const truth = await createSimulator(silentLogger)(input, await readingWith(() => undefined));
    expect(truth).to.deep.include({ unmet: [1], reverts: null });

    // In the next block a report has come, so the condition holds and both calls go through.
    const bothMade = ethers.AbiCoder.defaultAbiCoder().encode(["uint256", "bytes", "bytes"], [2, "0x", "0x"]);
    let asked = 0;
    const racing = await readingWith(onOverride(() => (++asked === 1 ? bothMade : undefined)));
    const { events, log } = logged();

    expect(await createSimulator(log)(input, racing)).to.deep.equal(truth);
    expect(events).to.deep.equal([]);
  });

  it("are asked again where the endpoint itself failed", async () => {
    const world = await load();
    let isDown = true;
    const at = await readingWith(
      onOverride(() => {
        if (isDown) throw new ChainError("NO_ENDPOINT", "hardhat fails at eth_call.");
      }),
    );
    const [simulate, input] = [createSimulator(silentLogger), inputOf(world, [world.drain])];

    expect([await simulate(input, at), simulate.hasFailed(input)]).to.deep.equal([null, true]);

    isDown = false;
    expect(await simulate(input, at)).to.include({ reverts: null });
  });
});
