import { expect } from "chai";
import { parseEther } from "ethers";
import { network } from "hardhat";
import { THIEF, aFundedDao } from "../committee/jobs/governance/aWatchedDao.ts";
import { describeKind } from "../fixtures/aDaoWithCanceller.ts";
import { aGate, aGateFolder } from "../fixtures/aGate.ts";
import type { Gate, GateFolder } from "../fixtures/aGate.ts";
import { EVERY_KIND } from "../fixtures/anExistingDao.ts";
import { LONGEST_WAIT_MS, eventually, holdsWithin } from "../fixtures/committee/aCommittee.ts";
import { CLASS, RISK_REASON, STATE } from "../fixtures/deployGovernance.ts";
import type { Action } from "../fixtures/deployGovernance.ts";
import { findPeriods, hasSeat } from "../fixtures/deployGovernorOfKind.ts";

// test/committee/node/gate.long.test.ts does the same on version 5.
for (const kind of EVERY_KIND.filter(({ version }) => version !== "5"))
  describe(`Four nodes of a gate ${describeKind(kind)}`, function () {
    this.timeout(600_000);
    let gate: Gate;

    after(() => gate.close());

    it("cancel a short drain that nobody queued, and let a harmless proposal execute", async () => {
      const connection = await network.create();
      const { ethers, networkHelpers } = connection;
      const dao = await aFundedDao(connection, kind);
      gate = await aGate(connection, await dao.governor.getAddress());

      await dao.enact(gate.readProposal().actions, gate.readProposal().description);

      // Venus lets an account have one open proposal only.
      const grant = await dao.proposeGrant();
      const drain = await dao.propose(dao.pay(90_000), "# A small correction", dao.minnow);
      await dao.untilVote(drain);
      for (const proposal of [grant, drain]) await dao.vote(proposal, dao.proposer);
      await gate.beginRound();

      const address = gate.addressOf(hasSeat(kind) ? "SeatCanceller" : "RiskCanceller");
      const canceller = await ethers.getContractAt("RiskCanceller", address);
      for (const [{ id }, riskClass] of [
        [grant, CLASS.low],
        [drain, CLASS.strict],
      ] as const) {
        await eventually("its class is fixed", async () => (await canceller.proposalRisk(id)).isFinal);
        const risk = await canceller.proposalRisk(id);
        expect([risk.class, risk.reason]).to.deep.equal([riskClass, RISK_REASON.scored]);
      }

      await networkHelpers.mine(findPeriods(kind)[1]);
      const cancelled = canceller.filters.ProposalCancelled(drain.id);
      await eventually(
        "the drain is cancelled",
        async () => (await canceller.queryFilter(cancelled)).length > 0,
      );

      await dao.queue(grant);
      await dao.untilReady(grant);
      await dao.execute(grant);
      await expect(dao.execute(drain)).to.revert(ethers);
      expect(await dao.token.balanceOf(THIEF)).to.equal(parseEther("100"));

      // If two members send one report at once, Hardhat refuses the second transaction, which a real client would mine.
      const listFailing = () =>
        gate.nodes
          .flatMap((node) => node.checks())
          .filter(({ ok, advice = "" }) => !ok && !advice.includes("StaleReport"));
      await holdsWithin(LONGEST_WAIT_MS, () => listFailing().length === 0);
      expect(listFailing()).to.deep.equal([]);
    });
  });

describe("A member of a gate on Venus", function () {
  this.timeout(600_000);
  let gate: GateFolder;

  after(() => gate.close());

  it("warns of a drain of 165 KB, and cancels it with nearly all gas that a transaction may have", async () => {
    const connection = await network.create();
    const dao = await aFundedDao(connection, { version: "venus", clock: "blocks" });
    gate = await aGateFolder(connection);
    await gate.draft(await dao.governor.getAddress());
    await gate.deploy("deployer");
    await dao.enact(gate.readProposal().actions);

    const [payment] = dao.pay(90_000) as [Action];
    const drain = await dao.propose([{ ...payment, data: `${payment.data}${"00".repeat(165 * 1_024)}` }]);
    expect(await gate.run("review", "--governor", await dao.governor.getAddress())).to.contain(
      "may need more gas than a transaction can have",
    );
    await dao.voteAndQueue(drain, dao.proposer);
    await gate.startMember(0);

    await eventually("the drain is cancelled", async () => (await dao.stateOf(drain)) === STATE.canceled);
  });
});
