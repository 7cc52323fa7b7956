import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { network } from "hardhat";
import { STATUS, aScore } from "../../fixtures/aScore.ts";
import type { Governance } from "../../fixtures/deployGovernance.ts";
import {
  CLASS,
  EXEMPT,
  EXEMPT_CALL,
  RISK_REASON,
  deployGovernance,
} from "../../fixtures/deployGovernance.ts";
import { passed, self } from "../../fixtures/passProposal.ts";

const connection = await network.create();
const { networkHelpers, ethers } = connection;
const fixture = () => deployGovernance(connection);
const load = () => networkHelpers.loadFixture(fixture);

describe("GovernorRiskGate.setRiskOracle", () => {
  it("V1 V3 is gated, and fixes classes from then on: one that is fixed stays", async () => {
    const dao = await load();
    const { governor } = dao;
    const other = await ethers.deployContract("ScriptedOracle");
    const data = governor.interface.encodeFunctionData("setRiskOracle", [await other.getAddress()]);
    const change = await passed(dao, [await self(dao, data)], "Another oracle");
    expect((await governor.proposalRisk(change.id)).class).to.equal(CLASS.strict);
    const fixed = await dao.propose(undefined, "Fixed");
    const open = await dao.propose(undefined, "Open");
    await dao.untilVote(open);
    for (const proposal of [fixed, open]) await dao.say(proposal, 15_00);
    await governor.fixRisk(fixed.id);
    await expect(dao.execute(change))
      .to.emit(governor, "RiskOracleSet")
      .withArgs(await other.getAddress());
    expect(await governor.riskOracle()).to.equal(await other.getAddress());
    await expect(governor.fixRisk(open.id))
      .to.be.revertedWithCustomError(governor, "ScoreNotFresh")
      .withArgs(open.id, STATUS.unknown);
    const observedAt = await dao.time.latest();
    for (const { marketId } of [fixed, open])
      await other.set(marketId, aScore({ score: 1_00, round: 1, observedAt }), STATUS.fresh);
    await governor.fixRisk(open.id);
    expect((await governor.proposalRisk(open.id)).class).to.equal(CLASS.low);
    await expect(governor.fixRisk(fixed.id)).to.be.revertedWithCustomError(governor, "RiskFixedAlready");
    expect((await governor.proposalRisk(fixed.id)).class).to.equal(CLASS.elevated);
  });

  it("reverts with ZeroOracle when it is executed without an oracle", async () => {
    const dao = await load();
    const data = dao.governor.interface.encodeFunctionData("setRiskOracle", [ZeroAddress]);
    const change = await passed(dao, [await self(dao, data)], "No oracle");
    await expect(dao.execute(change)).to.be.revertedWithCustomError(dao.governor, "ZeroOracle");
  });
});

const NEW = ethers.getAddress(`0x${"77".repeat(20)}`);
const selectorOf = (signature: string): string => ethers.id(signature).slice(0, 10);
const reasonOf = async (
  dao: Governance,
  target: string,
  description: string,
  data: string = EXEMPT_CALL.data,
) => {
  const { id } = await dao.propose([{ target, data }], description);
  return (await dao.governor.proposalRisk(id)).reason;
};

/** Of every function that can be exempt. */
const SELECTORS = [
  "suspend(uint8)",
  "retire(bytes32)",
  "retire(address)",
  "disable(bytes32)",
  "disable(address)",
].map(selectorOf);

describe("GovernorRiskGate.setExemptCall", () => {
  const set = ({ governor }: Governance, target: string, selector: string, exempt = true) =>
    governor.interface.encodeFunctionData("setExemptCall", [target, selector, exempt]);

  it("V3 names each function by itself", async () => {
    const dao = await load();
    const contractOf = (index: number): string => ethers.toBeHex(index + 1, 20);
    const calls = SELECTORS.map((selector, index) => self(dao, set(dao, contractOf(index), selector)));
    await dao.execute(await passed(dao, await Promise.all(calls), "One of each"));
    for (const index of SELECTORS.keys()) {
      const exempt = SELECTORS.map((selector) => dao.governor.isExemptCall(contractOf(index), selector));
      expect((await Promise.all(exempt)).indexOf(true)).to.equal(index);
      expect((await Promise.all(exempt)).lastIndexOf(true)).to.equal(index);
    }
  });

  it("V3 names one function of one contract, and takes it off", async () => {
    const dao = await load();
    const { governor } = dao;
    const [suspend, disable] = [EXEMPT_CALL.data, selectorOf("disable(bytes32)")];
    const calls = [
      await self(dao, set(dao, NEW, disable)),
      await self(dao, set(dao, EXEMPT, suspend, false)),
    ];
    const change = await passed(dao, calls, "Another guardian");
    expect((await governor.proposalRisk(change.id)).reason).to.equal(RISK_REASON.noScoreInTime);
    const executed = dao.execute(change);
    await expect(executed).to.emit(governor, "ExemptCallSet").withArgs(NEW, disable, true);
    await expect(executed).to.emit(governor, "ExemptCallSet").withArgs(EXEMPT, suspend, false);
    expect(await reasonOf(dao, NEW, "named", disable)).to.equal(RISK_REASON.exempt);
    expect(await reasonOf(dao, NEW, "another function", suspend)).to.equal(RISK_REASON.awaitingScore);
    expect(await reasonOf(dao, EXEMPT, "taken off", suspend)).to.equal(RISK_REASON.awaitingScore);
    expect(await reasonOf(dao, EXEMPT, "left", disable)).to.equal(RISK_REASON.exempt);
    expect([await governor.isExemptTarget(NEW), await governor.isExemptTarget(EXEMPT)]).to.deep.equal([
      true,
      true,
    ]);
  });

  it("V3 reverts with CallNeverExempt for what makes scores, roles, bonds, upgrades and what carries calls", async () => {
    const dao = await load();
    const { governor } = dao;
    for (const signature of [
      "configure((address,address,bytes32,uint16)[],uint8,uint8,uint8)",
      "reinstate(uint8)",
      "startShadow(bytes32,bytes32,string)",
      "activate(bytes32)",
      "register(address,uint16,uint32,address)",
      "setRiskOracle(address)",
      "grantRole(bytes32,address)",
      "revokeRole(bytes32,address)",
      "renounceRole(bytes32,address)",
      "setMinimumBond(uint128)",
      "multicall(bytes[])",
      "upgradeToAndCall(address,bytes)",
    ]) {
      const change = await passed(dao, [await self(dao, set(dao, EXEMPT, selectorOf(signature)))], signature);
      await expect(dao.execute(change))
        .to.be.revertedWithCustomError(governor, "CallNeverExempt")
        .withArgs(selectorOf(signature));
    }
  });
});

describe("GovernorRiskGate.setExemptTarget", () => {
  it("V3 names a contract and takes it off, for proposals made from then on", async () => {
    const dao = await load();
    const { governor } = dao;
    const set = (target: string, exempt: boolean) =>
      governor.interface.encodeFunctionData("setExemptTarget", [target, exempt]);
    const change = await passed(
      dao,
      [await self(dao, set(NEW, true)), await self(dao, set(EXEMPT, false))],
      "Another committee",
    );
    expect((await governor.proposalRisk(change.id)).class).to.equal(CLASS.strict);
    expect(await reasonOf(dao, NEW, "before")).to.equal(RISK_REASON.awaitingScore);
    const executed = dao.execute(change);
    await expect(executed).to.emit(governor, "ExemptTargetSet").withArgs(NEW, true);
    await expect(executed).to.emit(governor, "ExemptTargetSet").withArgs(EXEMPT, false);
    expect(await reasonOf(dao, NEW, "after")).to.equal(RISK_REASON.exempt);
    for (const selector of SELECTORS) expect(await governor.isExemptCall(NEW, selector)).to.equal(true);
    expect(await reasonOf(dao, EXEMPT, "after, the old one")).to.equal(RISK_REASON.awaitingScore);
  });

  it("V3 says which proposals are exempt, and exempts none that moves a wei", async () => {
    const dao = await load();
    const { governor } = dao;
    const propose = (value: bigint, text: string) =>
      governor.connect(dao.proposer).propose([EXEMPT], [value], [EXEMPT_CALL.data], text);
    const idOf = (value: bigint, text: string) =>
      governor.getProposalId([EXEMPT], [value], [EXEMPT_CALL.data], ethers.id(text));
    await expect(propose(0n, "Exempt"))
      .to.emit(governor, "ProposalExempt")
      .withArgs(await idOf(0n, "Exempt"));
    await expect(propose(1n, "With a wei")).not.to.emit(governor, "ProposalExempt");
    expect((await governor.proposalRisk(await idOf(1n, "With a wei"))).reason).to.equal(
      RISK_REASON.awaitingScore,
    );
  });

  it("V3 reverts with TargetCarriesCalls for the governor and the timelock", async () => {
    const dao = await load();
    const { governor, timelock } = dao;
    for (const target of [await governor.getAddress(), await timelock.getAddress()]) {
      for (const data of [
        governor.interface.encodeFunctionData("setExemptTarget", [target, true]),
        governor.interface.encodeFunctionData("setExemptCall", [target, EXEMPT_CALL.data, true]),
      ]) {
        const change = await passed(dao, [await self(dao, data)], data);
        await expect(dao.execute(change))
          .to.be.revertedWithCustomError(governor, "TargetCarriesCalls")
          .withArgs(target);
      }
    }
  });
});
