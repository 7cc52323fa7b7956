import { expect } from "chai";
import { network } from "hardhat";
import { GATED_CALL, deployDaoBeforeGate, describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { CANCELLER_ROLE, DAO_KINDS, PERIODS } from "../../fixtures/anExistingDao.ts";
import type { DaoKind, DaoProposal } from "../../fixtures/anExistingDao.ts";
import { CLASS, MIN_DELAY, RISK_REASON, percentOfVotes } from "../../fixtures/deployGovernance.ts";
import type { Action } from "../../fixtures/deployGovernance.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** The canceller holds its role, and is not activated yet. */
async function deployWithRole(kind: DaoKind) {
  const dao = await deployDaoBeforeGate(connection, kind);
  const { canceller, governor, asTimelock } = dao;
  await dao.timelock.connect(asTimelock).grantRole(CANCELLER_ROLE, canceller);

  return {
    ...dao,
    activate: () => canceller.connect(asTimelock).activate(),
    async encodeVotingDelay(delay: number): Promise<Action> {
      // The argument's type, and so the selector, differs between the versions.
      const abi = new ethers.Interface([`function setVotingDelay(uint${kind.version === "5" ? 48 : 256})`]);
      const data = abi.encodeFunctionData("setVotingDelay", [delay]);

      return { target: await governor.getAddress(), data };
    },
    async expectNotGated(proposal: DaoProposal): Promise<void> {
      expect(await canceller.isGated(proposal.id)).to.equal(false);
      await expect(dao.cancel(proposal))
        .to.be.revertedWithCustomError(canceller, "ProposalNotGated")
        .withArgs(proposal.id);
    },
  };
}

for (const kind of DAO_KINDS)
  describe(`RiskCanceller.activate, ${describeKind(kind)}`, () => {
    const fixture = () => deployWithRole(kind);
    const load = () => networkHelpers.loadFixture(fixture);
    const [votingDelay] = PERIODS[kind.clock];

    it("X3 gates nothing with the role alone: a proposal is Low and needs the normal quorum", async () => {
      const { canceller, ...dao } = await load();
      const proposal = await dao.proposeAndQueue();

      expect(await canceller.isActive()).to.equal(false);
      expect(await dao.readRisk(proposal)).to.include({
        class: CLASS.low,
        reason: RISK_REASON.exempt,
        isFinal: true,
        quorumRequired: percentOfVotes(4),
      });
      await dao.expectNotGated(proposal);
      await expect(canceller.fixRisk(proposal.id))
        .to.be.revertedWithCustomError(canceller, "ProposalNotGated")
        .withArgs(proposal.id);
    });

    it("X3 X6 leaves a proposal from the block of its activation, and cancels one from the next moment", async () => {
      const { canceller, governor, ...dao } = await load();
      await ethers.provider.send("evm_setAutomine", [false]);
      const before = await dao.propose([GATED_CALL], "Before");
      const activation = await dao.activate();
      await networkHelpers.mine();
      await ethers.provider.send("evm_setAutomine", [true]);

      const activatedAt = await governor.clock();
      const gatedAfter = activatedAt + BigInt(votingDelay);
      await dao.sendNextAt(activatedAt + 1n);
      const after = await dao.propose([GATED_CALL], "After");
      await expect(activation).to.emit(canceller, "Activated").withArgs(gatedAfter);
      expect(await canceller.gatedAfter()).to.equal(gatedAfter);
      expect(await governor.proposalSnapshot(before.id)).to.equal(gatedAfter);

      await dao.untilVote(after);
      await dao.vote(before, dao.minnow);
      await dao.voteAndQueue(after, dao.minnow);
      await dao.queue(before);

      await dao.expectNotGated(before);
      expect(await canceller.isGated(after.id)).to.equal(true);
      await expect(dao.cancel(after)).to.emit(canceller, "ProposalCancelled");
    });

    it("X3 leaves a proposal that was made under the first voting delay, after the DAO has shortened it", async () => {
      const { governor, ...dao } = await load();
      const shortening = await dao.proposeAndQueue([await dao.encodeVotingDelay(1)]);
      await dao.untilReady(shortening);
      const before = await dao.propose([GATED_CALL]);
      await dao.execute(shortening);
      await dao.activate();
      expect(await governor.votingDelay()).to.equal(1);

      await dao.voteAndQueue(before, dao.minnow);

      await dao.expectNotGated(before);
    });

    it("X3 leaves a proposal that was made under a longer voting delay, which still holds", async () => {
      const dao = await load();
      await dao.enact([await dao.encodeVotingDelay(2 * votingDelay)]);
      const before = await dao.propose([GATED_CALL]);
      await dao.activate();

      await dao.voteAndQueue(before, dao.minnow);

      await dao.expectNotGated(before);
    });

    it("X3 has one exception: a proposal from a time between deployment and activation with a longer voting delay", async () => {
      const dao = await load();
      await dao.enact([await dao.encodeVotingDelay(2 * votingDelay)]);
      const shortening = await dao.proposeAndQueue([await dao.encodeVotingDelay(votingDelay)]);
      await dao.untilReady(shortening);
      const before = await dao.propose([GATED_CALL]);
      await dao.execute(shortening);
      await dao.activate();

      expect(await dao.canceller.isGated(before.id)).to.equal(true);
    });

    it("X3 gates nothing without its role, and after a new activation only later proposals", async () => {
      const { canceller, timelock, asTimelock, ...dao } = await load();
      await dao.activate();
      const earlier = await dao.proposeAndQueue();
      expect(await canceller.isGated(earlier.id)).to.equal(true);

      await timelock.connect(asTimelock).revokeRole(CANCELLER_ROLE, canceller);
      await dao.expectNotGated(earlier);

      await dao.activate();
      await timelock.connect(asTimelock).grantRole(CANCELLER_ROLE, canceller);
      await dao.expectNotGated(earlier);

      const later = await dao.proposeAndQueue([GATED_CALL, GATED_CALL]);
      await expect(dao.cancel(later)).to.emit(canceller, "ProposalCancelled");
    });

    it("X6 reverts with AlreadyActive while the gate is on, so that it frees no proposal", async () => {
      const { canceller, ...dao } = await load();
      await dao.activate();
      const gated = await dao.proposeAndQueue();

      await expect(dao.activate()).to.be.revertedWithCustomError(canceller, "AlreadyActive");
      await expect(dao.cancel(gated)).to.emit(canceller, "ProposalCancelled");
    });

    it("X4 gates nothing once the governor has moved to another timelock", async () => {
      const { canceller, governor, ...dao } = await load();
      await dao.activate();
      const next = await ethers.deployContract("TimelockController", [
        MIN_DELAY,
        [governor],
        [governor],
        dao.deployer,
      ]);
      await next.grantRole(CANCELLER_ROLE, canceller);
      expect(await canceller.isActive()).to.equal(true);

      const data = governor.interface.encodeFunctionData("updateTimelock", [next.target]);
      await dao.enact([{ target: await governor.getAddress(), data }]);

      expect(await canceller.isActive()).to.equal(false);
      await dao.expectNotGated(await dao.proposeAndQueue());
    });
  });
