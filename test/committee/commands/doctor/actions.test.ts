import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Roster } from "../../../../committee/chain/roster.ts";
import { listActionsOfSeat } from "../../../../committee/commands/doctor/actions.ts";
import { STATUS, aScore } from "../../../fixtures/aScore.ts";
import { deployVaultV2 } from "../../../fixtures/adapters/deployVaultV2.ts";
import { deployHooksOn, freezeOnly } from "../../../fixtures/adapters/hooks.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";

const connection = await network.create();
const { ethers, networkHelpers, provider } = connection;
const { signal } = new AbortController();

async function deployGuardedVault() {
  const { steth, dao, vault, address, lend } = await deployVaultV2(connection);
  const subject = { target: address, asset: steth.params.collateralToken, admin: dao.address };
  const hooks = await deployHooksOn(connection, subject);
  const adapter = await ethers.deployContract("MorphoVaultV2Adapter", [
    address,
    hooks.steward,
    hooks.guardian,
  ]);
  await vault.setIsSentinel(adapter, true);
  await hooks.guardian.connect(dao).setPolicy(hooks.id, freezeOnly(subject, await adapter.getAddress()));
  await lend(steth, 10n ** 11n);
  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();

  /** The gas of each action, by its name. */
  const list = async (sections: object, ids = [hooks.id]): Promise<Record<string, bigint>> => {
    const config = aConfig({ chain: { multicall }, ...sections });
    const roster = {
      members: [{}, {}, {}],
      markets: ids.map((id) => ({ id: lowerHex(id) })),
    } as unknown as Roster;
    const actions = await listActionsOfSeat({ config, rpc: hardhatRpc(provider), roster }, signal);
    return Object.fromEntries(actions.map(({ name, gas }) => [name, gas]));
  };
  return { ...hooks, subject, adapter, list, address: await hooks.guardian.getAddress() };
}

describe("The doctor's list of what a member sends", () => {
  it("takes the gas of a vault's withdrawal from its adapter", async () => {
    const { list, address, guardian, adapter, subject, oracle, id, rounds } =
      await networkHelpers.loadFixture(deployGuardedVault);
    const listed = await list({ hooks: { guardian: address } });

    await rounds(70_00, 1);
    await oracle.set(id, aScore({ score: 70_00, round: 2 }), STATUS.fresh);
    await guardian.trigger([id]);
    const withdrawal = await adapter.withdrawIdle.estimateGas(subject.target, subject.asset);

    expect(Number(listed["a vault's withdrawal"]) / Number(withdrawal)).to.be.within(1, 1.15);
    expect(listed).to.have.property("a vault's revocation");
  });

  it("names no vault where the guardian has none, and reckons with one where it cannot be read", async () => {
    const { list, address, subject } = await networkHelpers.loadFixture(deployGuardedVault);

    const without = await list({ hooks: { guardian: address } }, [ethers.id("another market")]);
    const unread = await list({ hooks: { guardian: subject.asset } });

    expect(Object.keys(without).join()).not.to.contain("vault");
    expect(Object.keys(unread).join()).to.contain("if the unreadable guardian has one");
  });

  it("lists the ledger only where the node has one", async () => {
    const { list, address } = await networkHelpers.loadFixture(deployGuardedVault);

    expect(await list({})).to.have.keys("a report of one market");
    expect(await list({ ledger: { address, keep: true } })).to.have.property("a call of the ledger");
  });
});
