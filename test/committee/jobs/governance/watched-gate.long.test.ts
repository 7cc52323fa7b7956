import { expect } from "chai";
import { parseEther, toQuantity } from "ethers";
import { network } from "hardhat";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { RunningNode } from "../../../../committee/node/running-node.ts";
import { STATUS, aScore } from "../../../fixtures/aScore.ts";
import type { DaoProposal } from "../../../fixtures/anExistingDao.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { deployCanceller, listGateCalls } from "../../../fixtures/deployCanceller.ts";
import { percentOfVotes, withHash } from "../../../fixtures/deployGovernance.ts";
import { closeAll } from "../../alerts/aWebhook.ts";
import { aListener, readPage, startWatcher, untilShown, KIND, deployUsualDao } from "./aWatchedDao.ts";
import type { FundedDao, WatchOptions } from "./aWatchedDao.ts";

const connection = await network.create();

describe("A node without a seat that watches a governor with a canceller", () => {
  let dao: FundedDao;
  let listener: Awaited<ReturnType<typeof aListener>>;
  let node: RunningNode | undefined;

  beforeEach(async () => {
    dao = await connection.networkHelpers.loadFixture(deployUsualDao);
    listener = await aListener();
  });

  afterEach(async () => {
    await node?.close();
    await closeAll();
  });

  async function start(given: Partial<WatchOptions> = {}): Promise<void> {
    node = await startWatcher(connection, {
      governor: await dao.governor.getAddress(),
      webhook: listener.url,
      ...given,
    });
  }

  const shows = (proposal: DaoProposal, state: string): Promise<void> => untilShown(node!, proposal, state);

  const readVote = async (proposal: DaoProposal) =>
    (await readPage(node!)).votes.find(({ id }) => id === String(proposal.id));

  async function install() {
    const oracle = await connection.ethers.deployContract("ScriptedOracle");
    const canceller = await deployCanceller(connection, dao, KIND, oracle);
    const calls = await listGateCalls(dao, canceller);
    await dao.enact(calls.install);

    return { oracle, canceller, ...calls };
  }

  it("finds it without being told, and announces the raised quorum once it is final", async () => {
    const { canceller } = await install();
    await start();
    const grant = await dao.proposeGrant();
    await dao.untilVote(grant);
    await shows(grant, "active");
    expect(listener.listEvents(grant.id)).not.to.include("proposal.quorum");

    await dao.advanceTo((await canceller.proposalRisk(grant.id)).closesAt + 1n);
    expect((await listener.hear("proposal.quorum", grant.id)).text)
      .to.contain("It needs 80,000 votes instead of 40,000, because no score came in time.")
      .and.contain("Other voting apps show only the normal quorum.");

    const vote = (await readPage(node!)).votes.find(({ id }) => id === String(grant.id));
    expect(vote?.tally).to.include({
      needed: String(percentOfVotes(8)),
      neededWithoutGate: String(percentOfVotes(4)),
    });
  });

  it("warns of a retirement, which needs only the normal quorum once its exemption is recorded", async () => {
    const { retire } = await install();
    await start();
    const retirement = await dao.propose(retire, "Tidy up");

    const alert = await listener.hear("proposal.appeared", retirement.id);
    expect(alert.isUrgent).to.equal(true);
    expect(alert.text).to.contain("It retires the risk gate.").and.contain("not yet recorded");

    await dao.untilVote(retirement);
    await shows(retirement, "active");
    const vote = await readVote(retirement);
    expect([vote?.risk?.reason, vote?.tally.needed, vote?.cancel]).to.deep.equal([
      "exempt",
      String(parseEther("40000")),
      undefined,
    ]);

    await dao.stranger.sendTransaction(vote!.exemptions![0]!);
    await eventually(
      "the record is seen",
      async () => (await readVote(retirement))?.exemptions === undefined,
    );
  });

  it("calls a retirement exempt however often it repeats its call, and neither a longer call nor a revocation", async () => {
    const { retire, remove } = await install();
    await start();
    const padded = Array.from({ length: 80 }, () => retire[0]!);
    const retirement = await dao.propose(padded);
    const longer = await dao.propose([...padded, { ...retire[0]!, data: `${retire[0]!.data}00` }]);
    const revocation = await dao.propose(remove);

    await shows(revocation, "pending");
    const votes = await Promise.all([retirement, longer, revocation].map(readVote));
    expect(votes.map((vote) => vote?.risk?.reason)).to.deep.equal([
      "exempt",
      "awaiting-score",
      "awaiting-score",
    ]);
  });

  it("says that the gate is gone once it is removed, and takes back the quorum that it announced for a drain", async () => {
    const { remove } = await install();
    const drain = await dao.proposeDrain();
    await dao.untilVote(drain);
    await dao.vote(drain, dao.proposer);
    const removal = await dao.propose(remove, "Revoke a role");
    await dao.voteAndQueue(removal, dao.whale);

    await start();
    expect((await listener.hear("proposal.appeared", removal.id)).text).to.contain(
      "It removes the risk gate.",
    );
    expect((await listener.hear("proposal.appeared", drain.id)).text).to.contain(
      "Anybody can cancel it now.",
    );
    await dao.untilReady(removal);
    await dao.execute(removal);

    expect((await listener.hear("proposal.ended", removal.id)).text).to.contain("It has removed a risk gate");
    expect((await listener.hear("proposal.quorum", drain.id)).text)
      .to.contain("has changed back to the normal one")
      .and.contain("No risk gate applies to it any more");
  });

  it("warns of a proposal that moves the governor to another timelock, which ends the gate too", async () => {
    await install();
    await start();
    const data = dao.governor.interface.encodeFunctionData("updateTimelock", [dao.stranger.address]);
    const move = await dao.propose([{ target: await dao.governor.getAddress(), data }]);

    expect((await listener.hear("proposal.appeared", move.id)).text).to.contain("It removes the risk gate.");
  });

  it("finds it although it was activated before the first block that is read", async () => {
    await install();
    await start({ fromBlock: 1 + (await connection.ethers.provider.getBlockNumber()) });
    const drain = await dao.proposeDrain();

    await shows(drain, "pending");
    expect((await readPage(node!)).votes[0]?.risk?.reason).to.equal("awaiting-score");
  });

  it("believes no contract that a proposal activates without the timelock's role", async () => {
    const oracle = await connection.ethers.deployContract("ScriptedOracle");
    const canceller = await deployCanceller(connection, dao, KIND, oracle);
    await dao.enact((await listGateCalls(dao, canceller)).install.slice(0, 1));
    await start();

    const drain = await dao.proposeDrain();
    await shows(drain, "pending");
    expect((await readPage(node!)).votes[0]?.risk).to.equal(null);
  });

  it("says that the gate is unknown while the endpoint lists no cancellers, and finds it afterwards", async () => {
    await install();
    let isDown = true;
    const tamper: Tamper = (method, [filter]) => {
      const isForRoles = method === "eth_getLogs" && (filter as { fromBlock: string }).fromBlock === "0x0";
      if (isDown && isForRoles) throw new ChainError("RPC_REFUSED", "The range is too long.");
    };
    await start({ tamper, fromBlock: await connection.ethers.provider.getBlockNumber() });

    const drain = await dao.proposeDrain();
    expect((await listener.hear("proposal.appeared", drain.id)).text).to.contain(
      "not known whether a risk gate",
    );

    isDown = false;
    await dao.untilVote(drain);
    await shows(drain, "active");
    const [vote] = (await readPage(node!)).votes;
    expect([vote?.risk?.reason, vote?.isGateUnknown]).to.deep.equal(["awaiting-score", undefined]);
  });

  it("says that the gate is unknown where the endpoint leaves out all old logs without an error", async () => {
    await install();
    const fromBlock = toQuantity(1 + (await connection.ethers.provider.getBlockNumber()));
    const drain = await dao.proposeDrain();
    const tamper: Tamper = (method, [filter]) =>
      method === "eth_getLogs"
        ? connection.provider.request({ method, params: [{ ...(filter as object), fromBlock }] })
        : undefined;
    await start({ tamper });

    expect((await listener.hear("proposal.appeared", drain.id)).text).to.contain(
      "not known whether a risk gate",
    );
  });

  it("finds it although the endpoint leaves out the proposal that activated it", async () => {
    await install();
    const [installation] = await dao.governor.queryFilter(dao.governor.filters.ProposalCreated());
    const listLogs = async (params: readonly unknown[]): Promise<unknown> => {
      const logs = (await connection.provider.request({ method: "eth_getLogs", params })) as {
        blockNumber: string;
      }[];
      return logs.filter(({ blockNumber }) => Number(blockNumber) !== installation?.blockNumber);
    };
    await start({ tamper: (method, params) => (method === "eth_getLogs" ? listLogs(params) : undefined) });

    const drain = await dao.proposeDrain();
    await shows(drain, "pending");
    expect((await readPage(node!)).votes[0]?.risk?.reason).to.equal("awaiting-score");
  });

  it("alerts when a reorganisation replaces a cancellation by the execution", async () => {
    const { canceller } = await install();
    await start();
    const drain = await dao.proposeDrain();
    await dao.voteAndQueue(drain, dao.proposer);
    await dao.untilReady(drain);

    const before = await connection.networkHelpers.takeSnapshot();
    await canceller.cancel(drain.id, ...withHash(drain.call));
    await listener.hear("proposal.ended", drain.id);

    await before.restore();
    await dao.execute(drain);
    await shows(drain, "executed");
    await eventually("the execution is told", () =>
      listener
        .listAlerts()
        .some(({ text, isUrgent }) => isUrgent === true && text.includes("was executed after all")),
    );
  });

  it("announces the quorum again when a reorganisation has changed it", async () => {
    const { oracle, canceller } = await install();
    await start();
    const grant = await dao.proposeGrant();
    await dao.untilVote(grant);
    const announces = (votes: string): Promise<void> =>
      eventually(`${votes} votes are announced`, () =>
        listener.listAlerts().some(({ text }) => text.includes(`needs ${votes} votes`)),
      );

    const before = await connection.networkHelpers.takeSnapshot();
    const score = aScore({ score: 15_00, observedAt: await connection.networkHelpers.time.latest() });
    await oracle.set(await canceller.proposalMarketId(grant.id), score, STATUS.fresh);
    await canceller.fixRisk(grant.id);
    await announces("60,000");

    await before.restore();
    await dao.advanceTo((await canceller.proposalRisk(grant.id)).closesAt + 1n);
    await announces("80,000");
  });
});
