import { expect } from "chai";
import { id } from "ethers";
import { network } from "hardhat";
import { GATED_CALL, deployDaoWithCanceller, describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { CANCELLER_ROLE, DAO_KINDS } from "../../fixtures/anExistingDao.ts";
import type { DaoProposal } from "../../fixtures/anExistingDao.ts";
import { EXEMPT, EXEMPT_CALL, STATE } from "../../fixtures/deployGovernance.ts";
import type { Action } from "../../fixtures/deployGovernance.ts";

const connection = await network.create();
const { networkHelpers } = connection;

/** FaultyOracle.Fault. */
const FAULTS = [
  ["reverts", 1],
  ["burns all gas", 2],
] as const;

const split = (actions: readonly Action[]): [string[], bigint[], string[]] => [
  actions.map(({ target }) => target),
  actions.map(({ value }) => value ?? 0n),
  actions.map(({ data }) => data),
];

for (const kind of DAO_KINDS.filter(({ clock }) => clock === "seconds"))
  describe(`RiskCanceller's exemptions, ${describeKind(kind)}`, () => {
    const fixture = () => deployDaoWithCanceller(connection, kind);
    const load = () => networkHelpers.loadFixture(fixture);

    for (const [name, fault] of FAULTS)
      it(`X2 X6 while the oracle ${name}, a gated proposal is cancelled, and the normal quorum retires the gate`, async () => {
        const { canceller, ...dao } = await load();
        await dao.faulty.setFault(fault);
        await expect(dao.cancel(await dao.proposeAndQueue())).to.emit(canceller, "ProposalCancelled");

        const removal = await dao.proposeAndQueue(dao.calls.retire);
        await expect(dao.cancel(removal))
          .to.be.revertedWithCustomError(canceller, "ProposalIsExempt")
          .withArgs(removal.id);

        await dao.untilReady(removal);
        await dao.execute(removal);
        expect(await canceller.gatedUntil()).to.be.above(0);
      });

    it("X2 reverts with ProposalIsExempt for a Strict proposal that switches a target off and retires the gate", async () => {
      const { canceller, ...dao } = await load();
      const proposal = await dao.propose([EXEMPT_CALL, ...dao.calls.retire]);
      await dao.fix(proposal, 100_00);
      await dao.voteAndQueue(proposal, dao.minnow);

      await expect(dao.cancel(proposal))
        .to.be.revertedWithCustomError(canceller, "ProposalIsExempt")
        .withArgs(proposal.id);
    });

    it("X2 X4 reverts with NotTheProposalsOperation if the caller passes gated calls for an exempt proposal", async () => {
      const { canceller, ...dao } = await load();
      const removal = await dao.proposeAndQueue(dao.calls.retire);
      const forged: DaoProposal = { id: removal.id, call: [...split([GATED_CALL]), "A proposal"] };

      await expect(dao.cancel(forged))
        .to.be.revertedWithCustomError(canceller, "NotTheProposalsOperation")
        .withArgs(removal.id, await dao.findOperationId(forged, "4.9"));
    });

    it("X6 cancels a proposal that hides a call or a wei among exempt calls", async () => {
      const dao = await load();
      const disguises = [
        [...dao.calls.retire, GATED_CALL],
        [GATED_CALL, EXEMPT_CALL],
        [EXEMPT_CALL, { ...EXEMPT_CALL, value: 1n }],
        dao.calls.retire.map((call) => ({ ...call, value: 1n })),
      ];

      for (const actions of disguises) {
        const proposal = await dao.proposeAndQueue(actions);
        await dao.cancel(proposal);
        expect(await dao.stateOf(proposal)).to.equal(STATE.canceled);
      }
    });

    it("X2 X7 exempts no revocation of its role, no other call of the timelock, and no switch of another contract", async () => {
      const { canceller, timelock, governor, stranger, calls, asTimelock } = await load();
      const [retirement] = calls.retire as [Action];
      await canceller.connect(asTimelock).setExemptTarget(canceller, true);
      const target = await timelock.getAddress();
      const abi = timelock.interface;
      const revocation = abi.encodeFunctionData("revokeRole", [CANCELLER_ROLE, canceller.target]);
      const others: readonly Action[] = [
        { target, data: abi.encodeFunctionData("revokeRole", [CANCELLER_ROLE, governor.target]) },
        { target, data: abi.encodeFunctionData("revokeRole", [id("PROPOSER_ROLE"), canceller.target]) },
        { target, data: abi.encodeFunctionData("grantRole", [CANCELLER_ROLE, canceller.target]) },
        { target, data: revocation },
        { ...retirement, data: `${retirement.data}00` },
        { ...retirement, target: stranger.address },
        { target, data: EXEMPT_CALL.data },
        { target: EXEMPT, data: revocation },
        { target: EXEMPT, data: "0x" },
        { target: stranger.address, data: EXEMPT_CALL.data },
      ];

      expect(await canceller.isExempt(...split([retirement]))).to.equal(true);
      for (const action of others)
        expect(await canceller.isExempt(...split([action])), action.data).to.equal(false);
    });

    it("X2 X7 judges a proposal by the exempt targets of its snapshot", async () => {
      const { canceller, asTimelock, stranger, ...dao } = await load();
      const switchOff = { ...EXEMPT_CALL, target: stranger.address };
      const before = await dao.proposeAndQueue([switchOff]);

      await expect(canceller.connect(asTimelock).setExemptTarget(stranger, true))
        .to.emit(canceller, "ExemptTargetSet")
        .withArgs(stranger.address, true);
      await expect(dao.cancel(before)).to.emit(canceller, "ProposalCancelled");

      const meanwhile = await dao.proposeAndQueue([switchOff, switchOff]);
      await expect(canceller.connect(asTimelock).setExemptTarget(stranger, false))
        .to.emit(canceller, "ExemptTargetSet")
        .withArgs(stranger.address, false);
      await expect(dao.cancel(meanwhile))
        .to.be.revertedWithCustomError(canceller, "ProposalIsExempt")
        .withArgs(meanwhile.id);
    });

    it("reverts with TargetCarriesCalls for the governor and the timelock as exempt targets", async () => {
      const { canceller, asTimelock, governor, timelock, deploy } = await load();

      for (const target of [await governor.getAddress(), await timelock.getAddress()]) {
        await expect(canceller.connect(asTimelock).setExemptTarget(target, true))
          .to.be.revertedWithCustomError(canceller, "TargetCarriesCalls")
          .withArgs(target);
        await expect(deploy({ exemptTargets: [EXEMPT, target] }))
          .to.be.revertedWithCustomError(canceller, "TargetCarriesCalls")
          .withArgs(target);
        await expect(canceller.connect(asTimelock).setExemptTarget(target, false))
          .to.emit(canceller, "ExemptTargetSet")
          .withArgs(target, false);
      }
    });
  });
