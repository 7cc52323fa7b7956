import { expect } from "chai";
import { network } from "hardhat";
import { readCommandLine } from "../../../../committee/commands/arguments.ts";
import type { InputOf } from "../../../../committee/commands/arguments.ts";
import type { Check } from "../../../../committee/commands/doctor/check.ts";
import { diagnoseOwnRules } from "../../../../committee/commands/doctor/own-rules.ts";
import { verify } from "../../../../committee/commands/verify.ts";
import { listTripwires } from "../../../../committee/jobs/tripwires/modes.ts";
import { listDoubts } from "../../../../committee/jobs/tripwires/types.ts";
import { messageOf } from "../../../../committee/lib/errors.ts";
import { toJson } from "../../../../committee/lib/json.ts";
import { serveRpc } from "../../../../scripts/local-chain/rpc.ts";
import { addAcceptedGaps } from "../../../fixtures/acceptedGaps.ts";
import { eventually, memberConfig } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { RUNG } from "../../../fixtures/deployHooks.ts";
import { NEVER } from "./aWatchedPool.ts";
import { FIVE, stateOf, withWatchingNodes } from "./watchingNodes.ts";

const OTHER_CHAIN = 1_337;
const KEY = "Qz83secretKeyOfTheBridge";
const GAS = { gasLimit: 3e6 };

const other = await network.create({ override: { chainId: OTHER_CHAIN } });

/** A bridged token on a second chain, which anybody can mint. */
async function aBridge() {
  const { ethers, provider, networkHelpers } = other;
  const token = await ethers.deployContract("DemoToken", ["Bridged LINK", "LINK", 18]);
  const server = await serveRpc(provider, 0);
  await networkHelpers.mine(3);

  const mint = async (amount = 1_000): Promise<void> => {
    await token.mint(token, amount);
    await networkHelpers.mine(2);
  };
  return { token, server, mint, chain: networkHelpers, url: `http://127.0.0.1:${server.port}/${KEY}` };
}

describe("Nodes with a rule on a bridge on another chain", () => {
  const { nodes, logged, proposals, made, said, start, mine } = withWatchingNodes();
  let bridge: Awaited<ReturnType<typeof aBridge>>;
  beforeEach(async () => (bridge = await other.networkHelpers.loadFixture(aBridge)));
  after(() => bridge.server.close());

  const section = (keys: object = { view: "totalSupply()", changesFrom: 0 }, chainId = OTHER_CHAIN) => {
    const rule = {
      name: "bridge",
      chainId,
      contract: bridge.token.target,
      mode: "act",
      assets: [made.world.link],
      ...keys,
    };

    return {
      ...listTripwires({ chainId: 31_337, ownRules: [rule] }),
      chains: [{ chainId, rpcUrls: [bridge.url] }],
      stageMs: 300,
    };
  };
  const mineUntil = (what: string, condition: () => boolean | Promise<boolean>) =>
    eventually(what, async () => (await mine()) > 0 && condition());
  const awaitFreeze = async (): Promise<void> => {
    const since = logged.length;
    const hasSaid = (event: string) => logged.slice(since).some((line) => line.event === event);

    await mineUntil("a signature", () => hasSaid("tripwire.signed"));
    await eventually("an order", () => hasSaid("tripwire.sent"));
    await mineUntil("the news", () => nodes.every((node) => stateOf(node).alerts[0]?.isFrozen === true));
    expect(await made.world.rungOf()).to.equal(RUNG.freeze);
  };
  const acceptAndLift = async (): Promise<void> => {
    const { connection, dao, aave, link } = made.world;
    const [, printed = ""] = /^acceptGap\((.*)\) on/.exec(stateOf(nodes[0]!).alerts[0]!.lift[0]!)!;
    const gaps = await addAcceptedGaps(connection, dao);

    await gaps.acceptGap(...(printed.split(", ") as [string, string, string, string, string, string]), GAS);
    await aave.configurator.connect(dao).setReserveFreeze(link, false, GAS);
    proposals.length = 0;
    for (let block = 0; block < 3; block++) await mine();

    expect([proposals, await made.world.rungOf()]).to.deep.equal([[], RUNG.none]);
    expect(stateOf(nodes[0]!).alerts[0]).to.include({
      isFrozen: false,
      outcome: "The DAO has accepted this, so no freeze is ordered.",
    });
  };

  it("freeze on a change there, leave evidence that verifies, and freeze again only for a value that the DAO has not accepted", async () => {
    const { world } = made;
    await start(FIVE, section());
    await mineUntil("a reading", () => stateOf(nodes[0]!).ownRules?.[0]?.fault === null);
    expect(said("tripwire.tripped")).to.deep.equal([]);

    await bridge.mint();
    await awaitFreeze();
    const state = stateOf(nodes[0]!);
    expect(state.alerts[0]).to.include({ name: "LINK", rule: "own:bridge", mode: "act" });
    expect(state.alerts[0]!.sentence).to.contain("is 1000, instead of 0 (block 5 of chain 1337)");
    expect(listDoubts(state)).to.deep.equal([]);
    expect(toJson([logged, state, proposals])).not.to.contain(KEY);

    const [event] = await world.guardian.queryFilter(world.guardian.filters.EmergencyRaised());
    const server = await serveRpc(world.connection.provider, 0);
    const check = (...urls: string[]) => {
      const args = [
        "verify",
        "--order",
        event!.transactionHash,
        "--rpc",
        [`http://127.0.0.1:${server.port}`, ...urls].join(),
      ];
      return verify(readCommandLine(args) as InputOf<"verify">, () => undefined).catch(messageOf);
    };
    const answers = [await check(bridge.url), await check()];
    await server.close();
    expect(answers[0]).to.equal(true);
    expect(answers[1]).to.contain("add an endpoint of that chain");

    await acceptAndLift();
    await bridge.mint();
    await awaitFreeze();
  });

  it("freeze on an event that fired while they were down, and again after a lifting that accepts nothing", async () => {
    const { aave, dao, link } = made.world;
    await bridge.mint();
    await start(FIVE, section({ event: "Transfer(address indexed, address indexed, uint256)" }));
    await mineUntil("the freeze", () => nodes.every((node) => stateOf(node).alerts[0]?.isFrozen === true));

    await aave.configurator.connect(dao).setReserveFreeze(link, false, GAS);
    await awaitFreeze();
    await acceptAndLift();
  });

  it("alert and freeze again when a value is clearly further beyond its limit than the DAO has accepted", async () => {
    await bridge.mint();
    await start(FIVE, section({ view: "totalSupply()", above: 100 }));
    await mineUntil("the freeze", () => nodes.every((node) => stateOf(node).alerts[0]?.isFrozen === true));
    await acceptAndLift();

    await bridge.mint(90);
    await mine(nodes, 700);
    await mineUntil("the reading", () =>
      nodes.every((node) => stateOf(node).alerts[0]!.sentence.includes("is 1090")),
    );
    await mine();
    expect(proposals).to.deep.equal([]);

    logged.length = 0;
    await bridge.mint(1e9);
    await awaitFreeze();
    expect(said("tripwire.tripped")).to.deep.equal(FIVE);
  });

  it("freeze again when an accepted value returns after the rule has been calm", async () => {
    const set = async (value: bigint): Promise<void> => {
      await bridge.chain.setStorageAt(await bridge.token.getAddress(), 99, value);
      await bridge.chain.mine(3);
    };
    await set(200n);
    await start(FIVE, section({ slot: 99, above: 100 }));
    await mineUntil("the freeze", () => nodes.every((node) => stateOf(node).alerts[0]?.isFrozen === true));
    await acceptAndLift();

    await set(0n);
    await mineUntil("the calm", () =>
      nodes.every((node) => stateOf(node).alerts[0]!.outcome.includes("no current reading")),
    );
    await set(200n);
    await awaitFreeze();
  });

  it("restore a freeze with the budget's last order after a lifting that accepts nothing", async () => {
    const { guardian, aave, dao, link } = made.world;
    const marketId = made.world.idOf("LINK");
    const { adapter, target, asset, budgetPeriod, silence } = await guardian.policyOf(marketId);
    const emergency = { ceiling: RUNG.freeze, signers: 5, operators: 3, budget: 2, validity: 3_600 };
    const unused = { enter: 0, exit: 0, dwell: 0, minContributors: 0 };
    await guardian.connect(dao).setPolicy(
      marketId,
      {
        adapter,
        target,
        asset,
        budget: 3,
        budgetPeriod,
        silence,
        emergency,
        rungs: [unused, unused, unused, unused],
      },
      { gasLimit: 1e7 },
    );
    await mine();

    await bridge.mint();
    await start(FIVE, section());
    await mineUntil("the freeze", () => nodes.every((node) => stateOf(node).alerts[0]?.isFrozen === true));

    await aave.configurator.connect(dao).setReserveFreeze(link, false, GAS);
    await awaitFreeze();
  });

  it("neither trip nor pass for well on an endpoint of the wrong chain, and the doctor fails", async () => {
    const tripwires = section(undefined, 10);
    await bridge.mint();
    await start([0], tripwires);
    await mineUntil("blindness", () => said("tripwire.blind").length === 1);

    expect([said("tripwire.tripped"), proposals]).to.deep.equal([[], []]);
    expect(stateOf(nodes[0]!).ownRules![0]!.fault).to.contain("serves chain 1337");
    expect(nodes[0]!.checks().find(({ name }) => name === "tripwires")).to.include({ ok: false });

    const failures: string[] = [];
    const check: Check = async (_, action) =>
      Promise.resolve(action()).catch((error: unknown) => {
        failures.push(messageOf(error));
        return null;
      });
    const rpc = hardhatRpc(made.world.connection.provider);
    for (const one of [tripwires, { ...tripwires, chains: [] }, section()]) {
      const config = memberConfig(made.chain, 0, { pools: [], tripwires: one });
      await diagnoseOwnRules({ config, rpc, check, roster: { markets: [] }, watchers: [], signal: NEVER });
    }
    expect(failures.join("\n")).to.match(/serves chain 1337.*\n.*has no endpoint.*\nNo watched pool lists/);
  });
});
