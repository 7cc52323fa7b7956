import { expect } from "chai";
import { AbiCoder, concat, id as hashOfText, keccak256 } from "ethers";
import { network } from "hardhat";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { RunningNode } from "../../../../committee/node/running-node.ts";
import { DAO_KINDS } from "../../../fixtures/anExistingDao.ts";
import type { DaoKind, DaoProposal } from "../../../fixtures/anExistingDao.ts";
import {
  beginNextHour,
  deployCommitteeChain,
  eventually,
  startMember,
} from "../../../fixtures/committee/aCommittee.ts";
import type { MemberOptions } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatEndpoint } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { createMemoryHub } from "../../../fixtures/committee/memoryHub.ts";
import { deployCanceller, listGateCalls } from "../../../fixtures/deployCanceller.ts";
import { CLASS, RISK_REASON, STATE } from "../../../fixtures/deployGovernance.ts";
import type { Action } from "../../../fixtures/deployGovernance.ts";
import { PROPOSAL_EVENT } from "../../../fixtures/deployProposalOracle.ts";
import { closeAll } from "../../alerts/aWebhook.ts";
import { FRESH_BLOCKS, aFundedDao, aListener, readPage } from "./aWatchedDao.ts";

const QUORUM = [0, 1, 2, 3, 4];

const connection = await network.create();

describe("Members of a committee that scores a governor with a canceller", () => {
  const nodes: RunningNode[] = [];

  afterEach(async () => {
    await Promise.all(nodes.splice(0).map((node) => node.close()));
    await closeAll();
  });

  async function setUp(kind: DaoKind) {
    const chain = await connection.networkHelpers.loadFixture(deployCommitteeChain);
    const { admin, revoker, options } = chain.suite;
    const terms = [
      chain.addresses.committee,
      options.roundLength,
      options.maxAge,
      admin.address,
      revoker.address,
    ];
    const oracle = await connection.ethers.deployContract("ProposalOracle", terms as never);

    const dao = await aFundedDao(connection, kind);
    const canceller = await deployCanceller(connection, dao, kind, oracle);
    await oracle.register(
      dao.governor,
      PROPOSAL_EVENT.threshold,
      PROPOSAL_EVENT.horizon,
      PROPOSAL_EVENT.referenceFeed,
    );
    await dao.enact((await listGateCalls(dao, canceller)).install);

    const listener = await aListener();
    const governor = { governor: dao.governor.target, name: "Harbour", canceller: canceller.target };
    const proposals = { oracle: oracle.target, governors: [governor], freshBlocks: FRESH_BLOCKS };
    // The example's guardian is a precompile, which burns all gas that the page gives it.
    const shared = { proposals, chain: { ...chain.addresses, guardian: undefined } };
    const hub = createMemoryHub();

    /** The first member has the webhook and the page. */
    const start = async (members: readonly number[], parts: MemberOptions["parts"] = {}): Promise<void> => {
      for (const member of members) {
        const own = member === 0 && { alerts: { webhook: listener.url }, page: { listen: "127.0.0.1:0" } };
        nodes.push(await startMember(chain, member, { hub, parts, config: { ...shared, ...own } }));
      }
    };

    const isCancelled = (proposal: Pick<DaoProposal, "id">): Promise<void> =>
      eventually("it is cancelled", async () => (await dao.governor.state(proposal.id)) === STATE.canceled);

    /** Gives the proposals 5 % of the votes, where an unscored one needs 8 %, and waits for the end of their votes. */
    const passShort = async (...proposals: readonly DaoProposal[]): Promise<void> => {
      for (const proposal of proposals) await dao.untilVote(proposal);
      for (const proposal of proposals) await dao.vote(proposal, dao.proposer);
      for (const proposal of proposals) await dao.untilDecided(proposal);
    };

    return { chain, dao, oracle, canceller, listener, start, isCancelled, passShort };
  }

  it("fix the classes and cancel only the drain", async () => {
    const { chain, dao, canceller, listener, start, isCancelled } = await setUp(DAO_KINDS[0]!);
    await start(QUORUM);
    const grant = await dao.proposeGrant();
    const drain = await dao.proposeDrain();

    // An alert links to the page at once, and the first score takes a round.
    await listener.hear("proposal.appeared", drain.id);
    expect((await readPage(nodes[0]!)).votes.map(({ id }) => id)).to.include(String(drain.id));

    await dao.untilVote(drain);
    await beginNextHour(chain);
    for (const [{ id }, riskClass] of [
      [grant, CLASS.low],
      [drain, CLASS.strict],
    ] as const) {
      await eventually("its class is fixed", async () => (await canceller.proposalRisk(id)).isFinal);
      const risk = await canceller.proposalRisk(id);
      expect([risk.class, risk.reason]).to.deep.equal([riskClass, RISK_REASON.scored]);
    }
    expect((await listener.hear("proposal.quorum", drain.id)).text).to.contain(
      "80,000 votes instead of 40,000",
    );

    await dao.vote(grant, dao.proposer);
    await dao.vote(drain, dao.proposer);
    await dao.untilDecided(drain);
    await dao.queue(grant);

    await isCancelled(drain);
    expect((await listener.hear("proposal.ended", drain.id)).text).to.contain("was cancelled");
    await dao.untilReady(grant);
    await dao.execute(grant);
    expect(await dao.stateOf(grant)).to.equal(STATE.executed);
  });

  it("cancel without a quorum of members, and show the right call, where the description is no valid text", async () => {
    const { chain, dao, canceller, start, isCancelled } = await setUp(DAO_KINDS[3]!);
    const [{ target, data }] = dao.pay(90_000) as [{ target: string; data: string }];
    const calls: [string[], bigint[], string[]] = [[target], [0n], [data]];
    const description = "0xff41fe";

    const selector = hashOfText("propose(address[],uint256[],bytes[],string)").slice(0, 10);
    const words = AbiCoder.defaultAbiCoder().encode(
      ["address[]", "uint256[]", "bytes[]", "bytes"],
      [...calls, description],
    );
    await dao.proposer.sendTransaction({ to: dao.governor, data: concat([selector, words]) });
    const drain = { id: await dao.governor.hashProposal(...calls, keccak256(description)) } as DaoProposal;

    await start([0]);
    await dao.untilVote(drain);
    await beginNextHour(chain);
    const findVote = async () => (await readPage(nodes[0]!)).votes.find(({ id }) => id === String(drain.id));
    // A proposal that the member has scored has no review.
    await eventually("the page has the member's own reading", async () => {
      await connection.networkHelpers.mine();
      const vote = await findVote();
      return vote !== undefined && vote.review === undefined;
    });
    expect((await findVote())?.cancel?.data).to.contain(keccak256(description).slice(2));

    await dao.vote(drain, dao.proposer);
    await dao.untilDecided(drain);
    await dao.governor.queue(...calls, keccak256(description));

    await isCancelled(drain);
    expect(await canceller.queryFilter(canceller.filters.ProposalCancelled(drain.id))).to.have.length(1);
  });

  it("cancel an unqueued drain and a revocation of the gate's role, and record the retirement's exemption", async () => {
    const { dao, canceller, start, isCancelled, passShort } = await setUp(DAO_KINDS[3]!);
    const calls = await listGateCalls(dao, canceller);
    const drain = await dao.proposeDrain();
    const revocation = await dao.propose(calls.remove);
    const retirement = await dao.propose(calls.retire);

    await start([0]);
    const recorded = canceller.filters.ExemptionRecorded(retirement.id);
    await eventually(
      "the exemption is recorded",
      async () => (await canceller.queryFilter(recorded)).length > 0,
    );
    await passShort(drain, revocation, retirement);

    await isCancelled(drain);
    await isCancelled(revocation);
    expect(await dao.stateOf(retirement)).to.equal(STATE.succeeded);
    expect(await canceller.queryFilter(recorded)).to.have.length(1);
  });

  it("cancel a drain through the retired canceller a year after its replacement, and fix classes in both", async () => {
    const { chain, dao, oracle, canceller, start, isCancelled, passShort } = await setUp(DAO_KINDS[3]!);
    const drain = await dao.proposeDrain();
    await passShort(drain);
    await connection.networkHelpers.time.increase(365 * 86_400);

    const next = await deployCanceller(connection, dao, DAO_KINDS[3]!, oracle);
    await dao.enact([
      ...(await listGateCalls(dao, canceller)).retire,
      ...(await listGateCalls(dao, next)).install,
    ]);
    await connection.networkHelpers.mine();
    const grant = await dao.proposeGrant();
    await start(QUORUM);
    await isCancelled(drain);

    await dao.untilVote(grant);
    await beginNextHour(chain);
    for (const gate of [canceller, next]) {
      await eventually("its class is fixed", async () => (await gate.proposalRisk(grant.id)).isFinal);
      expect((await gate.proposalRisk(grant.id)).reason).to.equal(RISK_REASON.scored);
    }
  });

  it("cancel a drain of 130 KB by its id, once somebody has queued it", async () => {
    const { dao, start, isCancelled } = await setUp(DAO_KINDS[1]!);
    const [payment] = dao.pay(90_000) as [Action];
    const drain = await dao.propose([{ ...payment, data: `${payment.data}${"ab".repeat(130 * 1_024)}` }]);
    await dao.voteAndQueue(drain, dao.proposer);

    await start([0]);

    await isCancelled(drain);
  });

  it("alert when they cannot cancel, and cancel as soon as they can", async () => {
    const { dao, listener, start, isCancelled } = await setUp(DAO_KINDS[1]!);
    const drain = await dao.proposeDrain();
    await dao.voteAndQueue(drain, dao.proposer);

    let isRefused = true;
    const endpoint = hardhatEndpoint(connection.provider, undefined, (method) => {
      if (isRefused && method === "eth_sendRawTransaction")
        throw new ChainError("RPC_REFUSED", "Sending is switched off.");
    });
    await start([0], { endpoints: [endpoint] });

    const findAlert = () => listener.listAlerts().find(({ check }) => check === "canceller");
    await eventually("the failure is posted", () => findAlert() !== undefined);
    expect(findAlert()?.text)
      .to.contain(`Proposal ${drain.id} of Harbour has passed without its raised quorum`)
      .and.contain("Anybody can cancel it");

    isRefused = false;
    await isCancelled(drain);
  });
});
