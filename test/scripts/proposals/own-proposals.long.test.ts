import { expect } from "chai";
import { readFileSync } from "node:fs";
import { ZeroHash, id } from "ethers";
import type { BaseContract } from "ethers";
import { network } from "hardhat";
import type { Hex } from "../../../committee/lib/hex.ts";
import { recognise } from "../../../committee/lib/fingerprint.ts";
import { SLOTS } from "../../../committee/proposals/simulation/watch.ts";
import { readArtifact } from "../../../scripts/planning/artifacts.ts";
import { call } from "../../committee/proposals/aProposal.ts";
import { describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { CANCELLER_ROLE, OLDER_KINDS, SEAT_KINDS, deployExistingDao } from "../../fixtures/anExistingDao.ts";
import type { DaoKind } from "../../fixtures/anExistingDao.ts";
import { deployCanceller, encodeSeating, listGateCalls } from "../../fixtures/deployCanceller.ts";
import type { Action } from "../../fixtures/deployGovernance.ts";
import { SCHEMA_HASH, deployOracle, modelHashOf } from "../../fixtures/deployOracle.ts";
import { aReviewer, addressOf } from "./aReviewer.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const CURRENT: DaoKind = { version: "5", clock: "seconds" };
const STRANGER = `0x${"5e".repeat(20)}`;
const INSTALLING = "Install the risk gate: grant the canceller its role, and the guardian's seat.";

/** A DAO without a gate, whose timelock is an admin of a committee and its oracle. */
async function aDaoWithCommittee(kind: DaoKind) {
  const dao = await deployExistingDao(connection, kind);
  const suite = await deployOracle(ethers, { members: 4, faults: 1 });
  const { committee, registry, admin, revoker } = suite;
  const oracle = await ethers.deployContract("ProposalOracle", [committee, 3_600, 7_200, admin, revoker]);

  for (const contract of [committee, registry, oracle]) await contract.grantRole(ZeroHash, dao.timelock);
  await committee.grantRole(id("CONFIGURATOR_ROLE"), dao.timelock);
  await networkHelpers.mine(7_300);

  return { ...(await aReviewer(connection, dao.governor)), dao, suite, oracle };
}

const aCurrentDao = () => aDaoWithCommittee(CURRENT);

const to = (contract: BaseContract, signature: string, ...args: unknown[]): Action => ({
  target: addressOf(contract),
  data: call(signature, ...args),
});

describe("The review of a proposal that installs the gate", () => {
  for (const kind of [CURRENT, OLDER_KINDS[0]!, ...SEAT_KINDS])
    it(`says what the canceller can do, and stays Strict, ${describeKind(kind)}`, async () => {
      const { dao, oracle, reviewNewProposal } = await aDaoWithCommittee(kind);
      const { install } = await listGateCalls(dao, await deployCanceller(connection, dao, kind, oracle));

      const { review, does, why } = await reviewNewProposal(install, INSTALLING);
      expect(review.class).to.equal("Strict");
      expect([...does, ...why].join("\n"))
        .to.match(/Breakwater's \w+Canceller .* can only cancel proposals that miss their raised quorum/)
        .and.contain("Switches on the risk gate")
        .and.not.match(/power over|, but |does not mention|Calls 0x/);
    });

  it("says where our code serves or obeys a stranger", async () => {
    const { dao, oracle, suite, reviewNewProposal } = await networkHelpers.loadFixture(aCurrentDao);
    const describeGrant = async (canceller: BaseContract, role = CANCELLER_ROLE): Promise<string> => {
      const grant = to(dao.timelock, "grantRole(bytes32,address)", role, addressOf(canceller));
      const [first = ""] = (await reviewNewProposal([grant], INSTALLING)).does;

      expect(first).not.to.contain("can only cancel");
      return first;
    };

    const scripted = await ethers.deployContract("ScriptedOracle");
    expect(await describeGrant(await deployCanceller(connection, dao, CURRENT, scripted))).to.contain(
      `its oracle ${addressOf(scripted)} does not have Breakwater's code`,
    );

    const terms = [dao.token, dao.timelock, 86_400, 345_600, 0, 4, 0] as const;
    const governor = addressOf(await ethers.deployContract("UngatedGovernor", [...terms]));
    expect(
      await describeGrant(await deployCanceller(connection, dao, CURRENT, oracle, { governor })),
    ).to.contain(`serves another governor, ${governor}`);

    const canceller = await deployCanceller(connection, dao, CURRENT, oracle);
    expect(await describeGrant(canceller, ZeroHash)).to.contain("power over");
    expect(await describeGrant(scripted))
      .to.contain("power over")
      .and.not.contain("Breakwater");

    await suite.committee.revokeRole(ZeroHash, dao.timelock);
    expect(await describeGrant(canceller)).to.contain("the DAO's timelock is no admin of its committee");
  });

  it("recognises no code that differs in an instruction, or gives one immutable two values", () => {
    const { deployedBytecode, immutableReferences } = readArtifact("RiskCanceller");
    const changeAt = (place: number): Hex => {
      const bytes = Buffer.from(deployedBytecode.slice(2), "hex");
      bytes.writeUInt8(bytes.readUInt8(place) ^ 1, place);
      return `0x${bytes.toString("hex")}`;
    };
    const repeated = Object.values(immutableReferences).find((places) => places.length > 1)![0]!;

    expect(recognise(changeAt(deployedBytecode.length / 2 - 20))?.name, "metadata").to.equal("RiskCanceller");
    for (const place of [1, repeated.start]) expect(recognise(changeAt(place))).to.equal(undefined);
    expect(recognise("0x")).to.equal(undefined);
  });
});

describe("The review of a proposal that seats a model", () => {
  it("names the member, the shipped model and the earned weights that are reset, and is Strict", async () => {
    const { suite, reviewNewProposal } = await networkHelpers.loadFixture(aCurrentDao);
    const { committee, registry, memberInputs, admin } = suite;
    const manifest = new URL("../../../committee/models/attention-6h-40/manifest.json", import.meta.url);
    const { sha256 } = JSON.parse(readFileSync(manifest, "utf8")) as { sha256: string };

    await registry.propose(sha256, SCHEMA_HASH, "card");
    await registry.startShadow(sha256, SCHEMA_HASH, "card");
    await registry.activate(sha256);

    const members = memberInputs.with(2, { ...memberInputs[2]!, modelHash: sha256 });
    const data = committee.interface.encodeFunctionData("configure", [members, 1, 2, 2]);
    const seat = (text: string) => reviewNewProposal([{ target: addressOf(committee), data }], text);

    const { does, why, review } = await seat("Give a new model a seat in the committee");
    expect(does).to.deep.equal([
      `Changes member 2's model from ${modelHashOf(2)} to attention-6h-40, in Breakwater's Committee ${addressOf(committee)}.`,
    ]);
    expect(review).to.deep.equal({ class: "Strict", scoreBps: 100_00 });
    expect(why.join()).not.to.contain("does not mention");
    expect((await seat("A typo")).why.join()).to.contain("does not mention the change of the committee");

    await committee.grantRole(await committee.WEIGHER_ROLE(), admin);
    await committee.adoptWeights([2_400, 2_600, 2_500, 2_500]);
    expect((await seat("A seat")).does[0]).to.contain("esets member 0's earned weight from 24.0 % to 25.0 %");
  });
});

describe("The review of a proposal while a gate is live", () => {
  const TEXT = "Governance: the quorum, the delay, the threshold, the timelock and a role.";

  for (const kind of SEAT_KINDS)
    it(`is Strict for a change of the guardian's seat ${describeKind(kind)}`, async () => {
      const { dao, oracle, reviewNewProposal } = await aDaoWithCommittee(kind);
      const calls = await listGateCalls(dao, await deployCanceller(connection, dao, kind, oracle));
      await dao.enact(calls.install);

      for (const action of [calls.remove[0]!, encodeSeating(dao, addressOf(dao.timelock))]) {
        const { review, does } = await reviewNewProposal([action], TEXT);
        expect(review.class).to.equal("Strict");
        expect(does.join()).to.contain("Can weaken the DAO's risk gate");
      }
    });

  it("gives the highest score for new code or a new ruler of the voting token, and none for a transfer", async () => {
    const { dao, oracle, reviewNewProposal } = await networkHelpers.loadFixture(aCurrentDao);
    const { token } = dao;
    await dao.enact(
      (await listGateCalls(dao, await deployCanceller(connection, dao, CURRENT, oracle))).install,
    );

    const proxyAdmin = await ethers.deployContract("PreparedCall");
    await networkHelpers.setStorageAt(addressOf(token), SLOTS.admin, addressOf(proxyAdmin));

    const weakening = [
      to(token, "upgradeToAndCall(address,bytes)", addressOf(oracle), "0x"),
      to(token, "transferOwnership(address)", STRANGER),
      to(proxyAdmin, "upgrade(address,address)", addressOf(token), addressOf(oracle)),
      to(proxyAdmin, "transferOwnership(address)", STRANGER),
    ];
    for (const action of weakening)
      expect((await reviewNewProposal([action], TEXT)).review.scoreBps, action.data).to.equal(100_00);

    const { does } = await reviewNewProposal([to(token, "transfer(address,uint256)", STRANGER, 1)], TEXT);
    expect(does.join()).not.to.contain("risk gate");
  });

  it("names new risk settings, and the revoker's role", async () => {
    const { dao, oracle, reviewNewProposal } = await networkHelpers.loadFixture(aCurrentDao);
    const canceller = await deployCanceller(connection, dao, CURRENT, oracle);
    const settings = [2_500, 6_000, 15_000, 20_000, 60, 120, 7_200];
    const calls = [
      to(canceller, "setRiskSettings((uint16,uint16,uint16,uint16,uint32,uint32,uint32))", settings),
      to(oracle, "grantRole(bytes32,address)", id("REVOKER_ROLE"), STRANGER),
    ];

    expect((await reviewNewProposal(calls, TEXT)).does.join())
      .to.match(/2,500 .* 6,000 .* 15,000 and 20,000 .* 60 and 120 .* 7,200/)
      .and.contain("REVOKER_ROLE");
  });

  it("is Strict for every call that can weaken the gate, and for no other", async () => {
    const { dao, oracle, reviewNewProposal } = await networkHelpers.loadFixture(aCurrentDao);
    const { timelock, governor } = dao;
    const canceller = await deployCanceller(connection, dao, CURRENT, oracle);
    const calls = await listGateCalls(dao, canceller);
    const classOf = async (action: Action) => (await reviewNewProposal([action], TEXT)).review.class;

    const lowering = to(governor, "updateQuorumNumerator(uint256)", 3);
    expect(await classOf(lowering), "without a gate").to.equal("Elevated");
    await dao.enact(calls.install);

    const weakening = [
      lowering,
      calls.remove[0]!,
      to(timelock, "renounceRole(bytes32,address)", CANCELLER_ROLE, addressOf(timelock)),
      to(timelock, "grantRole(bytes32,address)", id("PROPOSER_ROLE"), addressOf(dao.token)),
      to(timelock, "updateDelay(uint256)", 100_000),
      to(governor, "updateTimelock(address)", addressOf(timelock)),
      to(governor, "relay(address,uint256,bytes)", STRANGER, 0, "0x"),
      to(canceller, "activate()"),
      to(canceller, "setExemptTarget(address,bool)", addressOf(dao.token), true),
      to(oracle, "grantRole(bytes32,address)", ZeroHash, addressOf(dao.token)),
    ];
    for (const action of weakening) expect(await classOf(action), action.data).to.equal("Strict");

    const hidden = await ethers.deployContract("PreparedCall");
    await dao.enact([to(timelock, "grantRole(bytes32,address)", ZeroHash, addressOf(hidden))]);
    await hidden.prepare(timelock, calls.remove[0]!.data);
    const { review, does } = await reviewNewProposal([to(hidden, "poke()")], TEXT);
    expect(review.class).to.equal("Strict");
    expect(does.join()).to.contain("as the simulation shows");

    const others = [
      calls.retire[0]!,
      to(governor, "updateQuorumNumerator(uint256)", 5),
      to(governor, "setProposalThreshold(uint256)", 10n ** 22n),
      { target: addressOf(timelock), data: "0x", value: 1n },
    ];
    for (const action of others) expect(await classOf(action), action.data).not.to.equal("Strict");
  });
});
