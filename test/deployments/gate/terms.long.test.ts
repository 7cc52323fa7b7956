import { expect } from "chai";
import { network } from "hardhat";
import { aFundedDao } from "../../committee/jobs/governance/aWatchedDao.ts";
import { aGateFolder, readRefusal } from "../../fixtures/aGate.ts";
import type { GateFolder } from "../../fixtures/aGate.ts";
import { GREEN } from "../../fixtures/anExample.ts";

const QUORUMS = "needs 40,000 votes, an Elevated one 60,000, and a Strict one 80,000";

describe("The terms of a gate", function () {
  this.timeout(600_000);
  let gate: GateFolder;

  afterEach(() => gate.close());

  /** The DAO has executed a drain with 50,000 votes. */
  async function setUp() {
    const connection = await network.create();
    const dao = await aFundedDao(connection, { version: "5", clock: "seconds" });
    gate = await aGateFolder(connection);

    const drain = await dao.proposeDrain();
    await dao.voteAndQueue(drain, dao.proposer);
    await dao.untilReady(drain);
    await dao.execute(drain);

    return { dao, drafted: await gate.draft(await dao.governor.getAddress()) };
  }

  it("stand beside the DAO's past in the draft and in the proposal, whose text changes only with them", async () => {
    const { dao, drafted } = await setUp();
    expect(drafted).to.contain(QUORUMS).and.contain("at most 6,000 requests").and.contain("stopped 1 of 1");

    expect(await gate.deploy("deployer")).to.contain(`Under the file's terms, a Low proposal ${QUORUMS}`);
    const proposal = gate.readProposal();
    expect(proposal.description).to.match(/`A small correction` +\| 50,000 .* stopped/);

    await dao.enact(dao.pay(1));
    await gate.deploy("deployer");
    expect(gate.readProposal()).to.deep.equal(proposal);

    gate.edit(({ canceller }) =>
      Object.assign(canceller.risk, { elevatedQuorumBps: 110_00, strictQuorumBps: 125_00 }),
    );
    await gate.deploy("deployer");
    expect(gate.readProposal().description).to.contain("a Strict one 50,000").and.contain("stopped 0 of 2");

    await dao.enact(gate.readProposal().actions, gate.readProposal().description);
    expect(await gate.check())
      .to.contain("a Strict one 50,000")
      .and.match(GREEN)
      .and.not.contain("raises no quorum");
  });

  it("are refused if they raise nothing, and get a warning once the DAO's quorum has outgrown them", async () => {
    const { dao } = await setUp();
    gate.edit(({ canceller }) => (canceller.limits["quorumShareBps"] = 40));
    expect(await readRefusal(gate.deploy("deployer"))).to.contain(
      "quorumShareBps (40) caps every quorum at 0.4 %",
    );

    gate.edit(({ canceller }) => (canceller.limits["quorumShareBps"] = 10_00));
    await gate.deploy("deployer");
    await dao.enact(gate.readProposal().actions);

    const data = dao.governor.interface.encodeFunctionData("updateQuorumNumerator", [10]);
    await dao.enact([{ target: await dao.governor.getAddress(), data }]);
    await dao.advanceTo((await dao.readClock()) + 10n);

    expect(await gate.check()).to.contain("NOTE  The deployed gate raises no quorum");
    expect(await gate.deploy("deployer"))
      .to.contain("raises no quorum")
      .and.contain("Nothing is left");
  });
});
