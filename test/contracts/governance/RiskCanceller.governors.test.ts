import { expect } from "chai";
import { network } from "hardhat";
import { GATED_CALL, deployDaoWithCanceller, describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { EVERY_KIND, OLDER_KINDS } from "../../fixtures/anExistingDao.ts";
import { listGateCalls } from "../../fixtures/deployCanceller.ts";
import { STATE, withHash } from "../../fixtures/deployGovernance.ts";
import { CANCELLER_ROLE, PROPOSER_ROLE, findPeriods, hasSeat } from "../../fixtures/deployGovernorOfKind.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const YEAR = 365 * 86_400;

for (const kind of EVERY_KIND)
  describe(`A canceller ${describeKind(kind)}`, () => {
    const fixture = () => deployDaoWithCanceller(connection, kind);
    const load = () => networkHelpers.loadFixture(fixture);
    const [votingDelay, votingPeriod] = findPeriods(kind);

    it("X4 X6 cancels a short proposal that nobody queued, once, and it can then never be executed", async () => {
      const { canceller, ...dao } = await load();
      const drain = await dao.proposeAndPass();

      await expect(dao.cancel(drain))
        .to.emit(canceller, "ProposalCancelled")
        .withArgs(drain.id, () => true, dao.percent(4), dao.percent(8));

      await expect(dao.cancel(drain))
        .to.be.revertedWithCustomError(canceller, "ProposalNotQueued")
        .withArgs(drain.id);
      await networkHelpers.time.increase(3 * 86_400);
      await expect(dao.queue(drain)).to.revert(ethers);
      await expect(dao.execute(drain)).to.revert(ethers);
    });

    it("X6 cancels a queued proposal by its id alone", async () => {
      const { canceller, ...dao } = await load();

      await expect(dao.cancelById(await dao.proposeAndQueue())).to.emit(canceller, "ProposalCancelled");
    });

    it("X1 neither queues nor cancels a proposal that has its quorum, which then executes", async () => {
      const { canceller, ...dao } = await load();
      const grant = await dao.propose([GATED_CALL]);
      await dao.fix(grant, 15_00);
      await dao.vote(grant, dao.minnow);
      await dao.vote(grant, dao.proposer);
      await dao.untilDecided(grant);

      await expect(dao.cancel(grant))
        .to.be.revertedWithCustomError(canceller, "QuorumReached")
        .withArgs(grant.id, dao.percent(9), dao.percent(6));
      await dao.queue(grant);
      await expect(dao.cancelById(grant)).to.be.revertedWithCustomError(canceller, "QuorumReached");

      await dao.untilReady(grant);
      await dao.execute(grant);
      expect(await dao.stateOf(grant)).to.equal(STATE.executed);
    });

    it("X2 X7 lets the normal quorum retire it without a score, and frees only what is proposed after the notice", async () => {
      const { canceller, ...dao } = await load();
      const old = await dao.proposeAndPass();
      const retirement = await dao.proposeAndQueue(dao.calls.retire);
      if (!hasSeat(kind)) await canceller.recordExemption(retirement.id, ...withHash(retirement.call));

      for (const cancel of [() => dao.cancel(retirement), () => dao.cancelById(retirement)])
        await expect(cancel())
          .to.be.revertedWithCustomError(canceller, "ProposalIsExempt")
          .withArgs(retirement.id);

      await dao.untilReady(retirement);
      const execution = await dao.execute(retirement);
      const noticeEnds = (await canceller.gatedUntil()) - BigInt(votingDelay);
      await expect(execution)
        .to.emit(canceller, "Retired")
        .withArgs(noticeEnds + BigInt(votingDelay));

      await dao.sendNextAt(noticeEnds);
      const inNotice = await dao.propose([GATED_CALL], "In the notice", dao.whale);
      const anew = await dao.proposeAndPass([GATED_CALL], "After the notice");
      expect(await canceller.isGated(inNotice.id)).to.equal(true);
      await expect(dao.cancel(anew))
        .to.be.revertedWithCustomError(canceller, "ProposalNotGated")
        .withArgs(anew.id);

      await networkHelpers.time.increase(YEAR);
      await expect(dao.cancel(old)).to.emit(canceller, "ProposalCancelled");
    });

    it("X2 gives a notice in which the DAO can wait half a voting period, and still vote to keep the gate", async () => {
      const { canceller, ...dao } = await load();
      const gatedAfter = await canceller.gatedAfter();
      await dao.enact(dao.calls.retire);

      await dao.advanceTo((await dao.readClock()) + BigInt(votingPeriod / 2));
      const data = canceller.interface.encodeFunctionData("activate");
      await dao.enact([{ target: await canceller.getAddress(), data }]);

      expect([await canceller.gatedAfter(), await canceller.gatedUntil()]).to.deep.equal([gatedAfter, 0n]);
    });

    it("X7 cancels a revocation of its role that has only the normal quorum", async () => {
      const { canceller, ...dao } = await load();
      const revocation = await dao.proposeAndPass(dao.calls.remove);

      await expect(dao.cancel(revocation)).to.emit(canceller, "ProposalCancelled");
    });

    it("X2 X7 keeps an old proposal when it is replaced, and does not hold its successor in place", async () => {
      const { canceller, ...dao } = await load();
      const old = await dao.proposeAndPass();
      const next = await dao.deploy({ seat: await canceller.roleSource() });
      const itsCalls = await listGateCalls(dao, next);
      await dao.enact([...dao.calls.retire, ...itsCalls.install], "Replace the canceller");

      const retirement = await dao.proposeAndPass(itsCalls.retire);
      expect(await canceller.isGated(retirement.id)).to.equal(true);
      await expect(dao.cancel(retirement)).to.be.revertedWithCustomError(canceller, "ProposalIsExempt");

      expect(await next.isGated(old.id)).to.equal(false);
      await expect(dao.cancel(old)).to.emit(canceller, "ProposalCancelled");
    });
  });

describe("RiskCanceller on governors without a clock", () => {
  for (const kind of OLDER_KINDS)
    it(`X4 takes the role with which a timelock of version ${kind.version} cancels`, async () => {
      const { canceller } = await deployDaoWithCanceller(connection, kind);

      expect(await canceller.role()).to.equal(kind.version === "4.7" ? CANCELLER_ROLE : PROPOSER_ROLE);
    });

  it("X4 has no code that names another of the timelock's changing functions than cancel", async () => {
    const { canceller, timelock } = await deployDaoWithCanceller(connection, OLDER_KINDS[1]!);
    const code = await ethers.provider.getCode(canceller);
    // The optimiser stores a selector shifted to the right by its trailing zero bits.
    const isNamed = (selector: string): boolean =>
      [0n, 1n, 2n, 3n, 4n, 5n, 6n, 7n].some(
        (bits) =>
          BigInt(selector) % (1n << bits) === 0n &&
          code.includes(`63${(BigInt(selector) >> bits).toString(16).padStart(8, "0")}`),
      );
    const names = ["schedule", "scheduleBatch", "execute", "executeBatch", "updateDelay", "cancel"] as const;

    const named = names.filter((name) => isNamed(timelock.interface.getFunction(name).selector));
    expect(named).to.deep.equal(["cancel"]);
  });

  it("X7 keeps the quorum of a fixed class when version 4.5 applies a lower quorum to past votes", async () => {
    const { canceller, governor, ...dao } = await deployDaoWithCanceller(connection, OLDER_KINDS[1]!);
    const drain = await dao.propose([GATED_CALL]);
    await dao.fix(drain, 90_00);
    await dao.vote(drain, dao.proposer);
    await dao.untilDecided(drain);

    await governor.connect(dao.asTimelock).updateQuorumNumerator(1);
    expect(await governor.quorum(await governor.proposalSnapshot(drain.id))).to.equal(dao.percent(1));

    await expect(dao.cancel(drain))
      .to.emit(canceller, "ProposalCancelled")
      .withArgs(drain.id, () => true, dao.percent(5), dao.percent(8));
  });

  it("X4 reverts with NotTheProposalsOperation on version 4.3, whose state never shows a cancellation", async () => {
    const { canceller, timelock, stranger, ...dao } = await deployDaoWithCanceller(
      connection,
      OLDER_KINDS[0]!,
    );
    await timelock.connect(dao.asTimelock).grantRole(PROPOSER_ROLE, stranger);
    const drain = await dao.proposeAndQueue();
    const wait = (await dao.governor.proposalEta(drain.id)) - BigInt(await networkHelpers.time.latest());

    await timelock.connect(dao.asTimelock).updateDelay(0);
    await networkHelpers.time.setNextBlockTimestamp((await networkHelpers.time.latest()) + 10);
    await dao.schedule(drain, "5", Number(wait) - 11);
    const foreign = await dao.findOperationId(drain, "5");
    expect(await timelock.getTimestamp(foreign)).to.equal(await dao.governor.proposalEta(drain.id));

    await expect(canceller.cancelById(drain.id, foreign))
      .to.be.revertedWithCustomError(canceller, "NotTheProposalsOperation")
      .withArgs(drain.id, foreign);
  });
});
