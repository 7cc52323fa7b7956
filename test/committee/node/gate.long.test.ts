import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { AbiCoder, id, parseEther } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { ChainError } from "../../../committee/chain/errors.ts";
import type { RunningNode } from "../../../committee/node/running-node.ts";
import type { CheckState } from "../../../committee/page/check-types.ts";
import { aGate, readRefusal } from "../../fixtures/aGate.ts";
import type { Gate } from "../../fixtures/aGate.ts";
import { eventually, gasKey } from "../../fixtures/committee/aCommittee.ts";
import { hardhatEndpoint } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import { STATE } from "../../fixtures/deployGovernance.ts";
import { memberKey } from "../../fixtures/deployOracle.ts";
import { testClock } from "../../fixtures/committee/testClock.ts";
import { aFundedDao, readPage, THIEF } from "../jobs/governance/aWatchedDao.ts";
import type { FundedDao } from "../jobs/governance/aWatchedDao.ts";

const NEVER = new AbortController().signal;

const listFailing = (node: RunningNode): string[] =>
  node.checks().flatMap(({ name, ok }) => (ok ? [] : name));

describe("A member whose committee scores only proposals", function () {
  this.timeout(600_000);
  let connection: NetworkConnection;
  let dao: FundedDao;
  let gate: Gate;
  let node: RunningNode;
  let page: string;

  const untilFailing = (...names: string[]): Promise<void> =>
    eventually(`exactly these checks fail: ${names.join()}`, () =>
      gate.nodes.every((one) => listFailing(one).join() === names.join()),
    );

  /** Resolves with what `doctor` says of member 0, whether or not all is well. */
  async function examine(change: (config: { proposals: { governors: object[] } }) => void = () => undefined) {
    const written = (await gate.writeConfig(0)) as Parameters<typeof change>[0];
    writeFileSync(join(gate.folder, "report.key"), memberKey(0).privateKey, { mode: 0o600 });
    writeFileSync(join(gate.folder, "gas.key"), gasKey(0).key.privateKey, { mode: 0o600 });
    const keys = {
      report: "file://report.key",
      gas: "file://gas.key",
      transport: "file://keys0/transport.pem",
    };

    change(written);
    gate.write("examined.json", { ...written, keys, transport: { listen: "127.0.0.1:0", peers: [] } });
    return gate.command("doctor", "--config", "examined.json").catch(String);
  }

  before(async () => {
    connection = await network.create();
    dao = await aFundedDao(connection, { version: "5", clock: "seconds" });
    gate = await aGate(connection, await dao.governor.getAddress(), { page: { listen: "127.0.0.1:0" } });
    node = gate.nodes[0]!;
    page = `http://${node.pageAddress ?? ""}`;
  });
  after(() => gate.close());

  it("waits for the DAO's vote, and says so in one check", async () => {
    await untilFailing("seat");

    expect(await (await fetch(`http://${node.httpAddress}/readyz`)).text()).to.contain(
      "Leave this node running",
    );
    expect((await readPage(node)).seatless).to.deep.equal({ hasLoans: false, hasVotes: true });
    expect(await examine())
      .to.contain("the node waits for that")
      .and.not.contain("FAIL");
    expect(await readRefusal(gate.command("verify", "--page", page))).to.contain("no market and no proposal");
  });

  it("takes its seat when the proposal is executed", async () => {
    const { actions, description } = gate.readProposal();
    await dao.enact(actions, description);
    await untilFailing();

    expect(await readPage(node))
      .to.deep.include({ markets: [] })
      .and.not.have.property("seatless");
    expect(await (await fetch(`http://${node.httpAddress}/metrics`)).text()).to.match(
      /breakwater_quorum\S* 3/,
    );
    expect(await examine())
      .to.contain("member 0 of the committee")
      .and.not.contain("FAIL");
  });

  it("does not start with the key of another member", async () => {
    expect(await readRefusal(gate.startMember(0, { member: 4 }))).to.contain("there is no member 4");
  });

  it("cancels a short drain that nobody queued, lets a grant through, and proves their scores", async () => {
    const canceller = await connection.ethers.getContractAt("RiskCanceller", gate.addressOf("RiskCanceller"));
    const grant = await dao.proposeGrant();
    const drain = await dao.proposeDrain();
    await dao.untilVote(drain);
    await gate.beginRound();
    for (const { id: proposalId } of [grant, drain])
      await eventually("the class is fixed", async () => (await canceller.proposalRisk(proposalId)).isFinal);

    const market = await canceller.proposalMarketId(drain.id);
    const { observations } = (await (await fetch(`${page}/api/check?market=${market}`)).json()) as CheckState;
    const { member } = observations[0]!;
    const ofSigner = `http://${gate.nodes[member]!.pageAddress ?? ""}`;
    expect(await gate.command("verify", "--page", ofSigner, "--market", market)).to.contain(
      "applied the rules",
    );
    expect(await gate.command("explain", market, "--page", ofSigner)).to.contain(`Node ${member} said`);
    expect(await readRefusal(gate.command("explain", id("WETH"), "--page", page))).to.contain(
      "scores only proposals",
    );

    for (const proposal of [grant, drain]) await dao.vote(proposal, dao.proposer);
    await dao.untilDecided(drain);
    await dao.queue(grant);
    await eventually("the drain is cancelled", async () => (await dao.stateOf(drain)) === STATE.canceled);

    await dao.untilReady(grant);
    await dao.execute(grant);
    expect(await dao.token.balanceOf(THIEF)).to.equal(parseEther("100"));
    await untilFailing();
  });

  /** An endpoint without the logs from before now, until `restore` is called. */
  async function pruneLogs(): Promise<{ tamper: Tamper; restore: () => void }> {
    let oldestLogs = await connection.ethers.provider.getBlockNumber();
    await connection.networkHelpers.mine(600);

    return {
      tamper: (method, [filter]) => {
        if (method === "eth_getLogs" && Number((filter as { fromBlock: string }).fromBlock) < oldestLogs)
          throw new ChainError("RPC_REFUSED", "Pruned history unavailable.");
      },
      restore: () => (oldestLogs = 0),
    };
  }

  it("waits for a slow member where another lacks the old events, and says on that one's page what it lacks", async () => {
    const canceller = await connection.ethers.getContractAt("RiskCanceller", gate.addressOf("RiskCanceller"));
    const oracle = await connection.ethers.getContractAt("ProposalOracle", gate.addressOf("ProposalOracle"));
    const endpoint = hardhatEndpoint(connection.provider);
    let lagMs = 0;
    const lag: Tamper = (method, params) =>
      lagMs === 0
        ? undefined
        : testClock.sleep(lagMs, NEVER).then(() => endpoint.send(method, params as never, NEVER));

    await Promise.all([node.close(), gate.nodes[3]!.close()]);
    const { tamper } = await pruneLogs();
    node = gate.nodes[0] = await gate.startMember(0, { page: { listen: "127.0.0.1:0" } }, { tamper });
    gate.nodes[3] = await gate.startMember(3, {}, { tamper: lag });

    const grant = await dao.propose(dao.pay(20), "# A small grant\nTransfer 20 VOTE to the grantee.");
    await dao.untilVote(grant);
    lagMs = 250;
    await gate.beginRound();
    await eventually("the class is fixed", async () => (await canceller.proposalRisk(grant.id)).isFinal);
    lagMs = 0;
    await testClock.pass(1_000);

    const [{ contributors, degraded }] = await oracle.score(await canceller.proposalMarketId(grant.id));
    expect([contributors, degraded]).to.deep.equal([3n, false]);

    await eventually("the page shows the own score's doubt", async () => {
      const vote = (await readPage(node)).votes.find(({ id }) => id === String(grant.id));
      return vote?.score != null && vote.unchecked.join().includes("searched only from block");
    });
  });

  it("scores without the governor's old events, but lets no class be fixed until enough members have them", async () => {
    const canceller = await connection.ethers.getContractAt("RiskCanceller", gate.addressOf("RiskCanceller"));
    const oracle = await connection.ethers.getContractAt("ProposalOracle", gate.addressOf("ProposalOracle"));

    await Promise.all(gate.nodes.map((one) => one.close()));
    const { tamper, restore } = await pruneLogs();
    for (const member of gate.nodes.keys())
      gate.nodes[member] = await gate.startMember(member, {}, { tamper });
    node = gate.nodes[0]!;

    const grant = await dao.propose(dao.pay(50), "# Another grant\nTransfer 50 VOTE to the grantee.");
    const market = await canceller.proposalMarketId(grant.id);
    await dao.untilVote(grant);
    const { round: before } = (await oracle.score(market))[0];
    await gate.beginRound();
    await eventually("a score is accepted", async () => (await oracle.score(market))[0].round > before);
    await eventually("the lack is told", () => listFailing(node).includes("votes"));

    expect((await oracle.score(market))[0].degraded).to.equal(true);
    await expect(canceller.fixRisk(grant.id)).to.be.revertedWithCustomError(canceller, "ScoreNotFresh");
    expect(await (await fetch(`http://${node.httpAddress}/status`)).text()).to.contain(
      "searched only from block",
    );
    expect(JSON.stringify(node.checks())).to.contain("name an endpoint that keeps old logs");

    restore();
    await eventually(
      "the searches end",
      () => !JSON.stringify(gate.nodes.map((one) => one.checks())).includes("old events"),
    );
    await gate.beginRound();
    await eventually("the class is fixed", async () => (await canceller.proposalRisk(grant.id)).isFinal);
    await untilFailing();
  });

  it("is told by doctor that a voting contract with a token is no governor", async () => {
    const voting = await connection.ethers.deployContract("ScriptedGovernor");
    const token = AbiCoder.defaultAbiCoder().encode(["address"], [await dao.token.getAddress()]);
    await voting.answer(id("token()").slice(0, 10), token);

    const said = await examine(({ proposals }) => {
      proposals.governors = [{ governor: voting.target, name: "Voting" }];
    });
    expect(said).to.match(/FAIL {2}governor Voting: .* is neither an OpenZeppelin Governor nor/);
  });

  it("tells when too few members score, and when the DAO has suspended it", async () => {
    await Promise.all(gate.nodes.slice(2).map((one) => one.close()));
    await dao.proposeDrain("# Another correction");
    await gate.beginRound();
    await eventually("the lack of a quorum is told", () => listFailing(node).join() === "peers,quorum");

    const committee = await connection.ethers.getContractAt("Committee", gate.addressOf("Committee"));
    const data = committee.interface.encodeFunctionData("suspend", [0]);
    await dao.enact([{ target: gate.addressOf("Committee"), data }]);
    await eventually("the suspension is told", () => listFailing(node).includes("membership"));
  });
});
