import { expect } from "chai";
import { ZeroHash, concat, parseEther } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { compound } from "../../../committee/proposals/chain/governors/compound.ts";
import { aDaoWithAVault } from "../../fixtures/aDaoWithAVault.ts";
import { readRefusal } from "../../fixtures/aGate.ts";
import { FILE } from "../../fixtures/aTrial.ts";
import { PERIODS } from "../../fixtures/anExistingDao.ts";
import { listGateCalls } from "../../fixtures/deployCanceller.ts";
import { DAY } from "../../fixtures/deployGovernance.ts";
import { CANCELLER_ROLE, PROPOSER_ROLE } from "../../fixtures/deployGovernorOfKind.ts";
import { aPlace } from "../place.ts";
import { usePlace } from "../stages.ts";
import { aDraftedGate, switchOn } from "./gates.ts";

/** A contract that answers every call with the governor's address, as a canceller answers `governor()`. */
async function aLookalike({ networkHelpers }: NetworkConnection, governor: string): Promise<string> {
  const address = "0x00000000000000000000000000000000DeaDBeef";
  await networkHelpers.setCode(address, concat(["0x73", governor, "0x60005260206000f3"]));

  return address;
}

async function aGatedPool(connection: NetworkConnection) {
  const world = aPlace(connection, await aDaoWithAVault(connection, { version: "5", clock: "seconds" }));
  world.setSection();
  await world.deploy("deployer");
  await world.voteThrough();
  await world.executeProposal();

  const removeSection = (): void => {
    world.set({ canceller: undefined, scoreCondition: true });
  };
  return { ...world, old: await world.getCanceller(), removeSection };
}

describe("deploy and check on a pool's gate that is on", function () {
  this.timeout(600_000);
  const load = usePlace(aGatedPool);

  it("keep the canceller in mind until the DAO has passed its replacement", async () => {
    const { old, removeSection, ...world } = await load();
    const address = await old.getAddress();
    world.setSection({ replaces: [address] });
    await world.deploy("deployer");

    removeSection();
    expect(await readRefusal(world.deploy("deployer"))).to.contain(`the canceller ${address} still holds`);

    world.setSection();
    await world.expectLive();

    world.setSection({ replaces: [address] });
    await world.deploy("deployer");
    await world.voteThrough();
    await world.expectLive();
  });

  it("move the exemption of a hook that is replaced to its successor", async () => {
    const { old, ...world } = await load();
    const guardian = world.addressOf("PauseGuardian");

    await world.appointSuccessors("PauseGuardian");
    await world.executeProposal();
    await world.voteThrough();

    await world.expectLive();
    expect(await old.isExemptTarget(guardian)).to.equal(false);
  });

  it("let a pool's DAO move its gate to another governor, by the steps that they name", async () => {
    const { connection, old, removeSection, ...world } = await load();
    const { dao } = world;
    const { token, timelock, governor } = dao;
    const args = [token, timelock, ...PERIODS.seconds, parseEther("1000"), 4, 0];
    const next = await (await connection.ethers.deployContract("UngatedGovernor", args)).getAddress();

    const target = await timelock.getAddress();
    const roles = timelock.interface;
    await dao.enact([
      ...(await listGateCalls(dao, old)).retire,
      { target, data: roles.encodeFunctionData("grantRole", [PROPOSER_ROLE, next]) },
      { target, data: roles.encodeFunctionData("revokeRole", [PROPOSER_ROLE, await governor.getAddress()]) },
    ]);

    world.setSection({ governor: next });
    expect(await readRefusal(world.deploy("deployer"))).to.contain('run deploy without "canceller"');
    removeSection();
    expect(await readRefusal(world.deploy("deployer"))).to.contain("Put the section back until then");

    await connection.networkHelpers.time.increase(60 * DAY);
    await world.deploy("deployer");
    await world.expectLive();

    world.setSection({ governor: next });
    await world.deploy("deployer");
    expect(await (await world.getCanceller()).governor()).to.equal(next);
    expect(world.listTitles()).to.include("Activate the canceller");
  });

  it("name a proposer that only answers like a canceller", async () => {
    const { connection, ...world } = await load();
    const { timelock, governor } = world.dao;
    const lookalike = await aLookalike(connection, await governor.getAddress());
    const data = timelock.interface.encodeFunctionData("grantRole", [PROPOSER_ROLE, lookalike]);
    await world.dao.enact([{ target: await timelock.getAddress(), data }]);

    expect(await world.check()).to.contain(`${lookalike} also proposes`);
  });
});

describe("deploy and check on a gate in a guardian's seat", function () {
  this.timeout(600_000);
  const load = usePlace(aDraftedGate({ version: "compound", clock: "blocks" }));

  it("name a stranger with a role in the GuardianSeat, also to a later deployment that would share it", async () => {
    const { connection, dao, ...gate } = await load(switchOn);
    const seat = await gate.readSeat();
    const { stranger, minnow } = dao;
    const target = await seat.getAddress();
    await dao.enact([
      { target, data: seat.interface.encodeFunctionData("grantRole", [ZeroHash, stranger.address]) },
      { target, data: seat.interface.encodeFunctionData("grantRole", [CANCELLER_ROLE, minnow.address]) },
    ]);

    const canceller = gate.addressOf("SeatCanceller");
    expect(await readRefusal(gate.check()))
      .to.contain(`${stranger.address} is an admin of GuardianSeat`)
      .and.contain(`${minnow.address} is no canceller`)
      .and.not.contain(`${canceller} is no canceller`);

    await seat.connect(stranger).revokeRole(CANCELLER_ROLE, canceller);
    await connection.networkHelpers.mine(10);
    gate.write("second.json", gate.read(FILE));
    const sending = ["--parameters", "second.json", "--key", "file://deployer.key", "--send"];
    expect(await gate.run("deploy", ...sending)).to.contain(`but ${stranger.address} is an admin`);
    expect(await readRefusal(gate.run("check", "--parameters", "second.json"))).to.contain(
      `${stranger.address} is an admin of GuardianSeat`,
    );
  });

  it("name a holder in the seat that only answers like a canceller", async () => {
    const { connection, dao, ...gate } = await load(switchOn);
    const seat = await gate.readSeat();
    const lookalike = await aLookalike(connection, await dao.governor.getAddress());
    const data = seat.interface.encodeFunctionData("grantRole", [CANCELLER_ROLE, lookalike]);
    await dao.enact([{ target: await seat.getAddress(), data }]);

    expect(await readRefusal(gate.check())).to.contain(`${lookalike} is no canceller`);
  });

  it("report a seat that expires, and write the proposal that renews it", async () => {
    const { connection, dao, enact, ...gate } = await load(switchOn);
    const seat = await gate.readSeat();
    const end = BigInt((await connection.networkHelpers.time.latest()) + 30 * DAY);
    const holder = { account: await seat.getAddress(), expiration: end };
    await dao.enact([compound.seat!.give(await dao.governor.getAddress(), holder)]);

    expect(await readRefusal(gate.check())).to.contain(`the gate ends at the Unix time ${end}`);

    await gate.deploy("deployer");
    await enact();
    await gate.expectLive();
  });
});
