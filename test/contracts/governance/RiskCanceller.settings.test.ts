import { expect } from "chai";
import { ZeroAddress, encodeBytes32String } from "ethers";
import { network } from "hardhat";
import { GATED_CALL, deployDaoBeforeGate } from "../../fixtures/aDaoWithCanceller.ts";
import type { DaoKind } from "../../fixtures/anExistingDao.ts";
import { CANCELLER_LIMITS, listCancellerSettings } from "../../fixtures/deployCanceller.ts";
import { EXEMPT } from "../../fixtures/deployGovernance.ts";

const connection = await network.create();
const { networkHelpers } = connection;

const KIND: DaoKind = { version: "5", clock: "seconds" };
const SETTINGS = listCancellerSettings(KIND);

/** A field, a value that is refused, and the field's range. */
const WRONG_LIMITS = [
  ["extraDelay", 1, 0, 0],
  ["quorumBps", 400_01, 100_00, 400_00],
  ["quorumShare", 50_01, 1, 50_00],
] as const;

const WRONG_SETTINGS = [
  ["strictQuorumBps", 300_01, 100_00, 300_00],
  ["elevatedDelay", 1, 0, 0],
  ["strictDelay", 1, 0, 0],
] as const;

const fixture = () => deployDaoBeforeGate(connection, KIND);
const load = () => networkHelpers.loadFixture(fixture);

describe("RiskCanceller's deployment and settings", () => {
  it("reverts with OnlyTimelock for anybody else who activates it or sets something", async () => {
    const { canceller, deployer } = await load();
    const calls = [
      () => canceller.activate(),
      () => canceller.setRiskSettings(SETTINGS),
      () => canceller.setExemptTarget(EXEMPT, false),
    ];

    for (const call of calls)
      await expect(call())
        .to.be.revertedWithCustomError(canceller, "OnlyTimelock")
        .withArgs(deployer.address);
  });

  it("reverts with ZeroOracle without an oracle", async () => {
    const { canceller, deploy } = await load();

    await expect(deploy({ oracle: ZeroAddress })).to.be.revertedWithCustomError(canceller, "ZeroOracle");
  });

  for (const [field, value, min, max] of WRONG_LIMITS)
    it(`X1 reverts with ValueOutOfRange when the limit ${field} is ${value}`, async () => {
      const { canceller, deploy } = await load();

      await expect(deploy({ limits: { [field]: value } }))
        .to.be.revertedWithCustomError(canceller, "ValueOutOfRange")
        .withArgs(encodeBytes32String(field), value, min, max);
    });

  for (const [field, value, min, max] of WRONG_SETTINGS)
    it(`X1 reverts with ValueOutOfRange when ${field} is ${value}, at the deployment and later`, async () => {
      const { canceller, asTimelock, deploy } = await load();
      const settings = { ...SETTINGS, [field]: value };

      for (const call of [
        () => deploy({ settings }),
        () => canceller.connect(asTimelock).setRiskSettings(settings),
      ])
        await expect(call())
          .to.be.revertedWithCustomError(canceller, "ValueOutOfRange")
          .withArgs(encodeBytes32String(field), value, min, max);
    });

  it("reverts with ClassesNotAscending when Elevated asks for more than Strict", async () => {
    const { canceller, asTimelock } = await load();

    await expect(canceller.connect(asTimelock).setRiskSettings({ ...SETTINGS, elevatedQuorumBps: 200_01 }))
      .to.be.revertedWithCustomError(canceller, "ClassesNotAscending")
      .withArgs(encodeBytes32String("quorums"), 200_01, 200_00);
  });

  it("reverts with ProposalUnknown for a proposal that the governor does not have", async () => {
    const { canceller, cancel } = await load();
    const calls = [
      () => canceller.fixRisk(7n),
      () => canceller.isGated(7n),
      () => canceller.proposalRisk(7n),
      () => cancel({ id: 7n, call: [[GATED_CALL.target], [0n], [GATED_CALL.data], "Unknown"] }),
    ];

    for (const call of calls)
      await expect(call()).to.be.revertedWithCustomError(canceller, "ProposalUnknown").withArgs(7n);
  });

  it("tells what it was deployed with, in its getters and in events", async () => {
    const { canceller, governor, timelock, faulty, stranger } = await load();

    expect(await canceller.governor()).to.equal(governor.target);
    expect(await canceller.timelock()).to.equal(timelock.target);
    expect(await canceller.riskOracle()).to.equal(faulty.target);
    expect(await canceller.countsAbstentions()).to.equal(true);
    expect(await canceller.gatedAfter()).to.equal(0);
    expect(await canceller.isExemptTarget(EXEMPT)).to.equal(true);
    expect(await canceller.isExemptTarget(stranger)).to.equal(false);
    expect([...(await canceller.riskLimits())]).to.deep.equal(Object.values(CANCELLER_LIMITS));

    const deployment = canceller.deploymentTransaction();
    await expect(deployment).to.emit(canceller, "RiskSettingsSet").withArgs(Object.values(SETTINGS));
    await expect(deployment).to.emit(canceller, "ExemptTargetSet").withArgs(EXEMPT, true);
  });

  it("takes settings at its limit, and tells them", async () => {
    const { canceller, asTimelock } = await load();
    const settings = { ...SETTINGS, strictQuorumBps: CANCELLER_LIMITS.quorumBps };

    await expect(canceller.connect(asTimelock).setRiskSettings(settings))
      .to.emit(canceller, "RiskSettingsSet")
      .withArgs(Object.values(settings));

    expect([...(await canceller.riskSettings())]).to.deep.equal(Object.values(settings));
  });
});
