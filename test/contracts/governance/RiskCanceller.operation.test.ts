import { expect } from "chai";
import { id } from "ethers";
import { network } from "hardhat";
import { GATED_CALL, deployDaoWithCanceller, describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { CANCELLER_ROLE, DAO_KINDS } from "../../fixtures/anExistingDao.ts";
import type { DaoKind, DaoProposal } from "../../fixtures/anExistingDao.ts";
import { MIN_DELAY, STATE } from "../../fixtures/deployGovernance.ts";

const connection = await network.create();
const { networkHelpers } = connection;
const { time } = networkHelpers;

/** How many seconds after the proposal another proposer's operation is due. */
const OFFSETS = [
  ["before", -1],
  ["at the same time as", 0],
  ["after", 1],
] as const;

/** The stranger is a second proposer and canceller of the timelock. */
async function deployWithSecondProposer(kind: DaoKind) {
  const dao = await deployDaoWithCanceller(connection, kind);
  for (const role of [id("PROPOSER_ROLE"), CANCELLER_ROLE])
    await dao.timelock.connect(dao.asTimelock).grantRole(role, dao.stranger);

  return {
    ...dao,
    /** A proposal that has won its vote with the normal quorum, and is not queued yet. */
    async pass(): Promise<DaoProposal> {
      const proposal = await dao.propose([GATED_CALL]);
      await dao.untilVote(proposal);
      await dao.vote(proposal, dao.minnow);
      await dao.untilDecided(proposal);

      return proposal;
    },
    /** The stranger schedules these calls, and ten seconds later the governor queues the proposal. */
    async queueBeside(proposal: DaoProposal, other: DaoProposal, salt: DaoKind["version"], offset = 0) {
      await dao.schedule(other, salt, MIN_DELAY + 10 + offset);
      await time.setNextBlockTimestamp((await time.latest()) + 10);
      await dao.queue(proposal);

      const operationId = await dao.findOperationId(other, salt);
      const eta = await dao.governor.proposalEta(proposal.id);
      expect(await dao.timelock.getTimestamp(operationId)).to.equal(eta + BigInt(offset));
      return operationId;
    },
  };
}

for (const kind of DAO_KINDS.filter(({ clock }) => clock === "seconds"))
  describe(`RiskCanceller.cancel beside another proposer, ${describeKind(kind)}`, () => {
    const fixture = () => deployWithSecondProposer(kind);
    const load = () => networkHelpers.loadFixture(fixture);
    const otherSalt = kind.version === "5" ? "4.9" : "5";

    for (const [when, offset] of OFFSETS)
      it(`X4 X6 cancels the proposal, and leaves the same calls with the other salt that are due ${when} it`, async () => {
        const dao = await load();
        const proposal = await dao.pass();
        const theirs = await dao.queueBeside(proposal, proposal, otherSalt, offset);

        await dao.cancel(proposal);

        expect(await dao.stateOf(proposal)).to.equal(STATE.canceled);
        expect(await dao.timelock.isOperationPending(theirs)).to.equal(true);
      });

    for (const salt of ["4.9", "5"] as const)
      it(`X4 reverts with NotTheProposalsOperation for another operation that is due at the same time, with the salt of ${salt}`, async () => {
        const { canceller, ...dao } = await load();
        const proposal = await dao.pass();
        const [targets, values, calldatas] = proposal.call;
        const other: DaoProposal = { id: proposal.id, call: [targets, values, calldatas, "Another"] };
        const theirs = await dao.queueBeside(proposal, other, salt);

        await expect(dao.cancel(other))
          .to.be.revertedWithCustomError(canceller, "NotTheProposalsOperation")
          .withArgs(proposal.id, theirs);

        expect(await dao.timelock.isOperationPending(theirs)).to.equal(true);
        await expect(dao.cancel(proposal)).to.emit(canceller, "ProposalCancelled");
      });

    it("X4 reverts with NotTheProposalsOperation for calls that nobody scheduled", async () => {
      const { canceller, ...dao } = await load();
      const { id: proposalId } = await dao.proposeAndQueue();
      const wrong: DaoProposal = { id: proposalId, call: [[GATED_CALL.target], [0n], ["0x"], "A proposal"] };

      await expect(dao.cancel(wrong))
        .to.be.revertedWithCustomError(canceller, "NotTheProposalsOperation")
        .withArgs(proposalId, await dao.findOperationId(wrong, "4.9"));
    });

    it("X4 leaves an operation alone that another proposer scheduled before the proposal was queued", async () => {
      const { canceller, ...dao } = await load();
      const proposal = await dao.pass();
      await dao.schedule(proposal, kind.version, MIN_DELAY);

      await expect(dao.cancel(proposal)).to.revert(connection.ethers);
      await expect(dao.cancelById(proposal))
        .to.be.revertedWithCustomError(canceller, "ProposalNotQueued")
        .withArgs(proposal.id);
    });

    it("X4 reverts with ProposalNotQueued the second time, even if another proposer schedules the operation again", async () => {
      const { canceller, ...dao } = await load();
      const proposal = await dao.proposeAndQueue();
      await dao.cancel(proposal);
      await expect(dao.cancel(proposal))
        .to.be.revertedWithCustomError(canceller, "ProposalNotQueued")
        .withArgs(proposal.id);

      await dao.schedule(proposal, kind.version, MIN_DELAY);

      expect(await dao.stateOf(proposal)).to.equal(STATE.queued);
      await expect(dao.cancel(proposal))
        .to.be.revertedWithCustomError(canceller, "ProposalNotQueued")
        .withArgs(proposal.id);
    });

    /** Another canceller removes the governor's operation, and another proposer schedules it for a later time. */
    async function replaceOperation() {
      const dao = await load();
      const proposal = await dao.proposeAndQueue();
      await dao.timelock.connect(dao.stranger).cancel(await dao.findOperationId(proposal, kind.version));
      await dao.schedule(proposal, kind.version, MIN_DELAY);

      expect(await dao.stateOf(proposal)).to.equal(STATE.queued);
      return { ...dao, proposal };
    }

    if (kind.version === "4.9")
      it("X4 cancels an operation that others removed and scheduled again, since the governor counts it as the proposal's", async () => {
        const { proposal, ...dao } = await replaceOperation();

        await dao.cancel(proposal);

        expect(await dao.stateOf(proposal)).to.equal(STATE.canceled);
      });
    else
      it("X4 reverts with NotTheProposalsOperation for an operation that others removed and scheduled for another time", async () => {
        const { proposal, canceller, ...dao } = await replaceOperation();

        await expect(dao.cancel(proposal))
          .to.be.revertedWithCustomError(canceller, "NotTheProposalsOperation")
          .withArgs(proposal.id, await dao.findOperationId(proposal, "4.9"));
      });
  });
