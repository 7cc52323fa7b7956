import { expect } from "chai";
import { network } from "hardhat";
import { GATED_CALL, deployDaoWithCanceller, describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { STATUS } from "../../fixtures/aScore.ts";
import { DAO_KINDS, PERIODS } from "../../fixtures/anExistingDao.ts";
import type { DaoKind } from "../../fixtures/anExistingDao.ts";
import { listCancellerSettings } from "../../fixtures/deployCanceller.ts";
import { CLASS, RISK_REASON, percentOfVotes } from "../../fixtures/deployGovernance.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** A score, its spread, and the class and the quorum in percent that they give. */
const BANDS = [
  [9_98, 1, CLASS.low, 4],
  [9_99, 1, CLASS.elevated, 6],
  [29_99, 0, CLASS.elevated, 6],
  [20_00, 10_00, CLASS.strict, 8],
] as const;

async function deployWithProposal(kind: DaoKind) {
  const dao = await deployDaoWithCanceller(connection, kind);
  const proposal = await dao.propose([GATED_CALL]);
  const snapshot = await dao.governor.proposalSnapshot(proposal.id);

  return {
    ...dao,
    proposal,
    snapshot,
    closesAt: snapshot + BigInt(listCancellerSettings(kind).scoreWindow),
    readRisk: () => dao.readRisk(proposal),
    /** A Low score that was observed at this time of the governor's clock. The other clock's field says 1. */
    sayLowAt: (timepoint: bigint) =>
      dao.say(proposal, {
        observedAt: kind.clock === "seconds" ? Number(timepoint) : 1,
        blockNumber: kind.clock === "blocks" ? Number(timepoint) : 1,
      }),
  };
}

for (const kind of DAO_KINDS)
  describe(`RiskCanceller.fixRisk, ${describeKind(kind)}`, () => {
    const fixture = () => deployWithProposal(kind);
    const load = () => networkHelpers.loadFixture(fixture);

    it("X5 reverts with OutsideScoreWindow at the snapshot, and just after the window", async () => {
      const { canceller, proposal, snapshot, closesAt, ...dao } = await load();
      await dao.sayLowAt(snapshot + 1n);

      for (const timepoint of [snapshot, closesAt + 1n]) {
        await dao.sendNextAt(timepoint);
        await expect(canceller.fixRisk(proposal.id))
          .to.be.revertedWithCustomError(canceller, "OutsideScoreWindow")
          .withArgs(proposal.id, timepoint, snapshot + 1n, closesAt);
      }
    });

    it("X5 takes a score at the first moment that one can have seen the vote", async () => {
      const { canceller, proposal, snapshot, ...dao } = await load();
      await dao.sayLowAt(snapshot + 1n);

      // A block's hash is signed, so a score is always of an earlier block.
      if (kind.clock === "blocks") {
        await dao.sendNextAt(snapshot + 1n);
        await expect(canceller.fixRisk(proposal.id))
          .to.be.revertedWithCustomError(canceller, "ScoreOfAnotherClock")
          .withArgs(proposal.id, snapshot + 1n, snapshot + 1n);
      }

      const first = snapshot + (kind.clock === "blocks" ? 2n : 1n);
      await dao.sendNextAt(first);
      await canceller.fixRisk(proposal.id);
      expect(await dao.readRisk()).to.include({ class: CLASS.low, fixedAt: first });
    });

    it("X5 takes a score at the last moment, and then reverts with RiskFixedAlready", async () => {
      const { canceller, proposal, snapshot, closesAt, ...dao } = await load();
      await dao.sayLowAt(snapshot + 1n);
      await dao.sendNextAt(closesAt);
      await canceller.connect(dao.stranger).fixRisk(proposal.id);

      await dao.say(proposal, { score: 100_00 });

      await expect(canceller.fixRisk(proposal.id))
        .to.be.revertedWithCustomError(canceller, "RiskFixedAlready")
        .withArgs(proposal.id, closesAt);
      expect(await dao.readRisk()).to.include({ class: CLASS.low, fixedAt: closesAt });
    });

    it("X5 reverts with ScoreBeforeVote for a score that was observed at the snapshot", async () => {
      const { canceller, proposal, snapshot, ...dao } = await load();
      await dao.untilVote(proposal);
      await dao.sayLowAt(snapshot);

      await expect(canceller.fixRisk(proposal.id))
        .to.be.revertedWithCustomError(canceller, "ScoreBeforeVote")
        .withArgs(proposal.id, snapshot, snapshot);
    });

    it("X5 is Strict without a score: it awaits one until the window closes, and is final after that", async () => {
      const { snapshot, closesAt, ...dao } = await load();
      const awaiting = { class: CLASS.strict, reason: RISK_REASON.awaitingScore, isFinal: false, closesAt };

      await dao.advanceTo(snapshot);
      expect(await dao.readRisk()).to.include({ ...awaiting, opensAt: snapshot + 1n, quorumRequired: 0n });

      for (const timepoint of [snapshot + 1n, closesAt]) {
        await dao.advanceTo(timepoint);
        expect(await dao.readRisk()).to.include({ ...awaiting, quorumRequired: percentOfVotes(8) });
      }

      await dao.advanceTo(closesAt + 1n);
      expect(await dao.readRisk()).to.include({
        class: CLASS.strict,
        reason: RISK_REASON.noScoreInTime,
        isFinal: true,
      });
    });

    for (const [late, expected] of [
      [0n, { class: CLASS.strict, quorumRequired: percentOfVotes(12) }],
      [1n, { class: CLASS.elevated, quorumRequired: percentOfVotes(6) }],
    ] as const)
      it(`X5 settings from ${late ? "just after the snapshot leave its vote as it was" : "the snapshot hold for its vote"}`, async () => {
        const { canceller, proposal, snapshot, closesAt, ...dao } = await load();
        const harsh = { strictFrom: 15_00, elevatedQuorumBps: 250_00, strictQuorumBps: 300_00 };
        await dao.sendNextAt(snapshot + late);
        await canceller
          .connect(dao.asTimelock)
          .setRiskSettings({ ...listCancellerSettings(kind), ...harsh, scoreWindow: 50 });

        await dao.fix(proposal, 20_00);

        expect(await dao.readRisk()).to.include({ ...expected, closesAt: late ? closesAt : snapshot + 50n });
      });

    it("X5 cuts the window to half of the vote as it was proposed, even if the DAO lengthens later votes", async () => {
      const { governor, ...dao } = await load();
      const [, votingPeriod] = PERIODS[kind.clock];
      const canceller = await dao.install({ settings: { scoreWindow: votingPeriod } });
      const proposal = await dao.propose([GATED_CALL], "With a long window");

      // The argument's type, and so the selector, differs between the versions.
      const abi = new ethers.Interface([`function setVotingPeriod(uint${kind.version === "5" ? 32 : 256})`]);
      const data = abi.encodeFunctionData("setVotingPeriod", [2 * votingPeriod]);
      await dao.enact([{ target: await governor.getAddress(), data }]);

      const half = (await governor.proposalSnapshot(proposal.id)) + BigInt(votingPeriod / 2);
      expect((await canceller.proposalRisk(proposal.id)).closesAt).to.equal(half);
    });

    if (kind.version === "5")
      it("X5 X6 a late quorum extends the vote, but does not open the window again", async () => {
        const { governor, ...dao } = await load();
        const period = BigInt(PERIODS[kind.clock][1]);
        const canceller = await dao.install({ settings: { scoreWindow: Number(period) } });
        const data = governor.interface.encodeFunctionData("setLateQuorumVoteExtension", [period]);
        await dao.enact([{ target: await governor.getAddress(), data }]);

        const proposal = await dao.propose([GATED_CALL], "With a late quorum");
        const snapshot = await governor.proposalSnapshot(proposal.id);
        const late = snapshot + (3n * period) / 4n;
        await dao.sendNextAt(late);
        await expect(dao.vote(proposal, dao.minnow)).to.emit(governor, "ProposalExtended");
        await dao.say(proposal, { score: 0 });

        await dao.sendNextAt(late + 10n);
        await expect(canceller.fixRisk(proposal.id))
          .to.be.revertedWithCustomError(canceller, "OutsideScoreWindow")
          .withArgs(proposal.id, late + 10n, snapshot + 1n, snapshot + period / 2n);

        await dao.voteAndQueue(proposal);
        await expect(dao.cancel(proposal, canceller)).to.emit(canceller, "ProposalCancelled");
      });
  });

describe("RiskCanceller.fixRisk, by what the oracle says", () => {
  const fixture = () => deployWithProposal({ version: "5", clock: "seconds" });
  const load = () => networkHelpers.loadFixture(fixture);

  for (const [score, spread, expected, percent] of BANDS)
    it(`X5 asks for ${percent} % of all votes at ${score} bps and a spread of ${spread}`, async () => {
      const { canceller, proposal, ...dao } = await load();
      await dao.untilVote(proposal);
      await dao.say(proposal, { score, spread, round: 7 });

      await expect(canceller.fixRisk(proposal.id))
        .to.emit(canceller, "RiskFixed")
        .withArgs(proposal.id, expected, score, spread, 7);

      expect(await dao.readRisk()).to.include({
        class: expected,
        reason: RISK_REASON.scored,
        isFinal: true,
        score: BigInt(score),
        spread: BigInt(spread),
        quorumRequired: percentOfVotes(percent),
        extraDelay: 0n,
      });
    });

  for (const status of ["unknown", "stale", "degraded"] as const)
    it(`X5 reverts with ScoreNotFresh for a score that is ${status}`, async () => {
      const { canceller, proposal, ...dao } = await load();
      await dao.untilVote(proposal);
      await dao.say(proposal, {}, STATUS[status]);

      await expect(canceller.fixRisk(proposal.id))
        .to.be.revertedWithCustomError(canceller, "ScoreNotFresh")
        .withArgs(proposal.id, STATUS[status]);
    });

  it("X5 fixes nothing while the oracle reverts or burns all gas, and does once it answers", async () => {
    const { canceller, proposal, faulty, ...dao } = await load();
    await dao.untilVote(proposal);
    await dao.say(proposal, {});

    await faulty.setFault(1);
    await expect(canceller.fixRisk(proposal.id)).to.be.revertedWithCustomError(faulty, "Refused");

    await faulty.setFault(2);
    await expect(canceller.fixRisk(proposal.id, { gasLimit: 250_000 })).to.be.revertedWithoutReason(ethers);
    expect(await dao.readRisk()).to.include({ class: CLASS.strict, isFinal: false });

    await faulty.setFault(0);
    await expect(canceller.fixRisk(proposal.id)).to.emit(canceller, "RiskFixed");
  });
});
