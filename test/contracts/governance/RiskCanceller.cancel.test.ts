import { expect } from "chai";
import { network } from "hardhat";
import { GATED_CALL, deployDaoWithCanceller, describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { CANCELLER_ROLE, DAO_KINDS } from "../../fixtures/anExistingDao.ts";
import { CLASS, STATE, VOTE, percentOfVotes } from "../../fixtures/deployGovernance.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const QUORUMS = [
  { name: "an Elevated", score: 10_00, quorum: percentOfVotes(6) },
  { name: "a Strict", score: 30_00, quorum: percentOfVotes(8) },
];

for (const kind of DAO_KINDS)
  describe(`RiskCanceller.cancel, ${describeKind(kind)}`, () => {
    const fixture = () => deployDaoWithCanceller(connection, kind);
    const load = () => networkHelpers.loadFixture(fixture);

    it("X6 cancels an unscored proposal that has only the normal quorum", async () => {
      const { canceller, timelock, ...dao } = await load();
      const proposal = await dao.proposeAndQueue();
      const operationId = await dao.findOperationId(proposal, kind.version);

      await expect(dao.cancel(proposal))
        .to.emit(canceller, "ProposalCancelled")
        .withArgs(proposal.id, operationId, percentOfVotes(4), percentOfVotes(8));

      expect(await dao.stateOf(proposal)).to.equal(STATE.canceled);
      expect(await timelock.isOperation(operationId)).to.equal(false);
    });

    it("X6 cancels an operation that is ready", async () => {
      const dao = await load();
      const proposal = await dao.proposeAndQueue();
      await dao.untilReady(proposal);
      const operationId = await dao.findOperationId(proposal, kind.version);
      expect(await dao.timelock.isOperationReady(operationId)).to.equal(true);

      await dao.cancel(proposal);

      expect(await dao.stateOf(proposal)).to.equal(STATE.canceled);
    });

    it("X4 reverts with ProposalNotQueued before the proposal has passed and after it is executed", async () => {
      const { canceller, ...dao } = await load();
      const proposal = await dao.propose([GATED_CALL]);
      const expectRefusal = async (state: bigint): Promise<void> => {
        expect(await dao.stateOf(proposal)).to.equal(state);
        await expect(dao.cancel(proposal))
          .to.be.revertedWithCustomError(canceller, "ProposalNotQueued")
          .withArgs(proposal.id);
      };
      await expectRefusal(STATE.pending);

      await dao.untilVote(proposal);
      await dao.vote(proposal, dao.minnow);
      await expectRefusal(STATE.active);

      await dao.untilDecided(proposal);
      await dao.queue(proposal);
      await dao.untilReady(proposal);
      await dao.execute(proposal);
      await expectRefusal(STATE.executed);
    });

    for (const { name, score, quorum } of QUORUMS) {
      it(`X1 reverts with QuorumReached for ${name} proposal with exactly its quorum, which then executes`, async () => {
        const { canceller, ...dao } = await load();
        const voter = await dao.giveVotes(quorum);
        const proposal = await dao.propose([GATED_CALL]);
        await dao.fix(proposal, score);
        await dao.voteAndQueue(proposal, voter);

        await expect(dao.cancel(proposal))
          .to.be.revertedWithCustomError(canceller, "QuorumReached")
          .withArgs(proposal.id, quorum, quorum);

        await dao.untilReady(proposal);
        await dao.execute(proposal);
        expect(await dao.stateOf(proposal)).to.equal(STATE.executed);
      });

      it(`X6 cancels ${name} proposal that is one wei short`, async () => {
        const { canceller, ...dao } = await load();
        const voter = await dao.giveVotes(quorum - 1n);
        const proposal = await dao.propose([GATED_CALL]);
        await dao.fix(proposal, score);
        await dao.voteAndQueue(proposal, voter);

        await expect(dao.cancel(proposal))
          .to.emit(canceller, "ProposalCancelled")
          .withArgs(proposal.id, await dao.findOperationId(proposal, kind.version), quorum - 1n, quorum);
      });
    }

    it("X1 reverts with QuorumReached for a Low proposal, even where it was deployed with the wrong counting", async () => {
      const dao = await load();
      const canceller = await dao.install({ countsAbstentions: false });
      const voter = await dao.giveVotes(1n);
      const proposal = await dao.propose([GATED_CALL]);
      await dao.fix(proposal, 1_00, canceller);
      await dao.vote(proposal, dao.minnow, VOTE.abstain);
      await dao.voteAndQueue(proposal, voter);

      await expect(dao.cancel(proposal, canceller))
        .to.be.revertedWithCustomError(canceller, "QuorumReached")
        .withArgs(proposal.id, 1n, percentOfVotes(4));
    });

    it("X1 X6 counts abstentions only if it was deployed to, and never the votes against", async () => {
      const { canceller, ...dao } = await load();
      const forOnly = await dao.install({ countsAbstentions: false });
      const opponent = await dao.giveVotes(percentOfVotes(3));
      const proposal = await dao.propose([GATED_CALL]);
      await dao.untilVote(proposal);
      await dao.vote(proposal, dao.minnow, VOTE.abstain);
      await dao.vote(proposal, opponent, VOTE.against);
      await dao.voteAndQueue(proposal, dao.proposer);

      await expect(dao.cancel(proposal))
        .to.be.revertedWithCustomError(canceller, "QuorumReached")
        .withArgs(proposal.id, percentOfVotes(9), percentOfVotes(8));

      const operationId = await dao.findOperationId(proposal, kind.version);
      await expect(dao.cancel(proposal, forOnly))
        .to.emit(forOnly, "ProposalCancelled")
        .withArgs(proposal.id, operationId, percentOfVotes(5), percentOfVotes(8));
    });

    it("X1 caps the quorum at its share of all votes at the snapshot, but never below the normal one", async () => {
      const dao = await load();
      const capped = await dao.install({ limits: { quorumShare: 5_00 } });
      const belowNormal = await dao.install({ limits: { quorumShare: 1_00 } });
      const proposal = await dao.proposeAndQueue([GATED_CALL], dao.proposer);
      await dao.token.mint(dao.deployer, percentOfVotes(100));

      await expect(dao.cancel(proposal, capped))
        .to.be.revertedWithCustomError(capped, "QuorumReached")
        .withArgs(proposal.id, percentOfVotes(5), percentOfVotes(5));
      await expect(dao.cancel(proposal, belowNormal))
        .to.be.revertedWithCustomError(belowNormal, "QuorumReached")
        .withArgs(proposal.id, percentOfVotes(5), percentOfVotes(4));
      await expect(dao.cancel(proposal)).to.emit(dao.canceller, "ProposalCancelled");
    });
  });

describe("RiskCanceller.cancel, on a governor that ends a vote early", () => {
  it("X6 reverts with ClassNotFinal while a score can still come, and cancels after that", async () => {
    const dao = await deployDaoWithCanceller(connection, { version: "5", clock: "seconds" });
    const timelock = dao.timelock.connect(dao.asTimelock);
    const governor = await ethers.deployContract("EarlyGovernor", [dao.token, timelock]);
    const canceller = await dao.deploy({ governor: await governor.getAddress() });
    await timelock.grantRole(await timelock.PROPOSER_ROLE(), governor);
    await timelock.grantRole(CANCELLER_ROLE, canceller);
    await canceller.connect(dao.asTimelock).activate();

    const calls: [string[], bigint[], string[]] = [[GATED_CALL.target], [0n], [GATED_CALL.data]];
    const id = await governor.hashProposal(...calls, ethers.id("Early"));
    await governor.propose(...calls, "Early");
    const { opensAt, closesAt } = await canceller.proposalRisk(id);
    await dao.advanceTo(opensAt);
    await governor.connect(dao.minnow).castVote(id, VOTE.for);
    await governor.queue(...calls, ethers.id("Early"));
    expect((await canceller.proposalRisk(id)).class).to.equal(CLASS.strict);

    await dao.sendNextAt(closesAt);
    await expect(dao.cancel({ id, call: [...calls, "Early"] }, canceller))
      .to.be.revertedWithCustomError(canceller, "ClassNotFinal")
      .withArgs(id, closesAt);

    await dao.sendNextAt(closesAt + 1n);
    await dao.cancel({ id, call: [...calls, "Early"] }, canceller);
    expect(await governor.state(id)).to.equal(STATE.canceled);
  });
});
