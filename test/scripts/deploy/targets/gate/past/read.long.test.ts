import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { parseEther, toQuantity } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { ChainError } from "../../../../../../committee/chain/errors.ts";
import { blocksOf } from "../../../../../../committee/chain/monitored-endpoint.ts";
import { serveRpc } from "../../../../../../scripts/local-chain/rpc.ts";
import { cancellerSchema, toCancellerTerms } from "../../../../../../scripts/deploy/schemas/canceller.ts";
import { openChain } from "../../../../../../scripts/planning/chain.ts";
import { readExistingDao } from "../../../../../../scripts/deploy/targets/gate/dao/check-governor.ts";
import { readPast } from "../../../../../../scripts/deploy/targets/gate/past/read.ts";
import { REQUEST_LIMITS } from "../../../../../../scripts/deploy/targets/gate/past/request-limit.ts";
import { findPastSection } from "../../../../../../scripts/deploy/targets/gate/past/section.ts";
import { isShortAs, judge } from "../../../../../../scripts/deploy/targets/gate/past/verdict.ts";
import { describePast } from "../../../../../../scripts/deploy/targets/gate/past/turnout-table.ts";
import { Plan } from "../../../../../../scripts/planning/plan.ts";
import { toQuorums } from "../../../../../../committee/proposals/chain/quorums.ts";
import { findDefaultWindow } from "../../../../../../scripts/deploy/targets/gate/score-window.ts";
import { aFundedDao } from "../../../../../committee/jobs/governance/aWatchedDao.ts";
import {
  GATED_CALL,
  deployDaoWithCanceller,
  describeKind,
} from "../../../../../fixtures/aDaoWithCanceller.ts";
import { EVERY_KIND } from "../../../../../fixtures/anExistingDao.ts";
import type { DaoKind, DaoProposal, ExistingDao } from "../../../../../fixtures/anExistingDao.ts";
import { hardhatRpc } from "../../../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../../../fixtures/committee/hardhatEndpoint.ts";
import { VOTE, withHash } from "../../../../../fixtures/deployGovernance.ts";

const KIND = { version: "5", clock: "blocks" } as const;

function refuse(): never {
  throw new ChainError("RPC_REFUSED", "The endpoint refuses that.");
}

async function read(
  { provider }: NetworkConnection,
  { governor }: ExistingDao,
  tamper?: Tamper,
  limits = REQUEST_LIMITS,
  fromBlock = 0,
) {
  const server = await serveRpc(provider, 0);
  const chain = await openChain(`http://127.0.0.1:${server.port}`);
  const dao = await readExistingDao(new Plan(chain.provider, "past"), await governor.getAddress());
  await server.close();

  const terms = toCancellerTerms(
    cancellerSchema.parse({ governor: dao.governor }),
    findDefaultWindow(dao, undefined),
  );

  let requests = 0;
  const rpc = hardhatRpc(provider, 31_337, (method, params) => {
    if (method !== "eth_chainId") requests += 1;
    return tamper?.(method, params);
  });

  const input = { chain: { chainId: 31_337, rpc }, dao, terms, roundLength: 3_600, fromBlock };
  const past = (await readPast(input, limits))!;
  const verdicts = past.proposals.map((one) => judge(one, terms));

  return { ...past, input, terms, requests, verdicts, text: describePast(past, terms) };
}

async function execute(dao: ExistingDao, proposal: DaoProposal): Promise<void> {
  await dao.untilReady(proposal);
  await dao.execute(proposal);
}

/** It has executed a grant and then a drain, each with 1.25 times its quorum. */
async function aDaoWithAPast(kind: DaoKind, age = 8_000) {
  const connection = await network.create();
  const dao = await aFundedDao(connection, kind);
  await connection.networkHelpers.mine(age);

  for (const propose of [dao.proposeGrant, dao.proposeDrain]) {
    const proposal = await propose();
    await dao.voteAndQueue(proposal, dao.proposer);
    await execute(dao, proposal);
  }

  return { connection, dao };
}

describe("readPast", function () {
  this.timeout(600_000);

  for (const kind of EVERY_KIND) {
    it(`stops a drain and passes a grant, by the treasury of their time, ${describeKind(kind)}`, async () => {
      const { connection, dao } = await aDaoWithAPast(kind);
      await dao.token.mint(dao.timelock, parseEther("1000000000"));

      const { verdicts, text } = await read(connection, dao);

      expect(verdicts, text).to.deep.equal(["stopped", "passes"]);
      expect(text).not.to.contain("Not read");
    });

    it(`counts votes and quorums as the canceller does ${describeKind(kind)}`, async () => {
      const connection = await network.create();
      const dao = await deployDaoWithCanceller(connection, kind);
      const expected = [];

      for (const support of [VOTE.for, VOTE.against, VOTE.abstain]) {
        const proposal = await dao.propose([GATED_CALL], `The minnow votes ${support}`);
        await dao.untilVote(proposal);
        await dao.vote(proposal, dao.minnow, support);
        await dao.voteAndQueue(proposal, dao.proposer);

        const cancellation = dao.canceller.cancel.staticCall(proposal.id, ...withHash(proposal.call));
        expected.unshift([
          await cancellation.then(
            () => true,
            () => false,
          ),
          await dao.canceller.quorumVotes(proposal.id),
          (await dao.canceller.proposalRisk(proposal.id)).quorumRequired,
        ]);
        await execute(dao, proposal);
      }

      const terms = {
        settings: await dao.canceller.riskSettings(),
        limits: await dao.canceller.riskLimits(),
      };
      const { proposals } = await read(connection, dao);
      const found = proposals.map((one) => [
        isShortAs("Strict", one, terms),
        one.turnout,
        toQuorums(one.base!, terms).Strict,
      ]);

      expect(found.slice(0, 3)).to.deep.equal(expected);
      expect(expected.map(([isCancelled]) => isCancelled)).to.include.members([true, false]);
    });
  }

  it("takes the quorum of the time from a governor that applies a new one to past votes", async () => {
    const { connection, dao } = await aDaoWithAPast({ version: "4.3", clock: "blocks" });
    const data = dao.governor.interface.encodeFunctionData("updateQuorumNumerator", [1]);
    await dao.enact([{ target: await dao.governor.getAddress(), data }]);

    const { verdicts, today } = await read(connection, dao);

    expect([today.normal, verdicts[1]]).to.deep.equal([dao.percent(1), "stopped"]);
  });

  it("passes the retirement of an earlier gate, which is exempt", async () => {
    const connection = await network.create();
    const dao = await deployDaoWithCanceller(connection, KIND);
    await execute(dao, await dao.proposeAndQueue(dao.calls.retire));

    expect((await read(connection, dao)).verdicts[0]).to.equal("passes");
  });

  it("spends no row and no request on proposals that were not executed", async () => {
    const { connection, dao } = await aDaoWithAPast(KIND);
    const before = await read(connection, dao);
    for (let junk = 0; junk < 50; junk++) await dao.propose([GATED_CALL], `Junk ${junk}`, dao.minnow);

    const after = await read(connection, dao);

    expect(after.proposals).to.deep.equal(before.proposals);
    expect(after.requests).to.be.closeTo(before.requests, 5);
  });

  it("gives turnouts but no verdict without old state", async () => {
    const { connection, dao } = await aDaoWithAPast(KIND);
    const { hash } = (await connection.ethers.provider.getBlock("latest"))!;

    const { verdicts, text } = await read(connection, dao, (_, [, block]) => {
      if (((block as { blockHash?: string } | undefined)?.blockHash ?? hash) !== hash) refuse();
    });

    expect(verdicts).to.deep.equal(["unknown", "unknown"]);
    expect(text).to.contain("50,000").and.contain("stopped unless Low").and.contain("archive node");
  });

  it("keeps the row of an execution whose proposal lies before the endpoint's oldest events", async () => {
    const { connection, dao } = await aDaoWithAPast(KIND);
    const oldest = (await connection.networkHelpers.time.latestBlock()) - 10;

    const { verdicts, text } = await read(connection, dao, (method, [filter]) => {
      if (method === "eth_getLogs" && Number((filter as { fromBlock: string }).fromBlock) < oldest) refuse();
    });

    expect(verdicts).to.deep.equal(["unknown"]);
    expect(text).to.contain(`the events before block ${oldest}, because the endpoint`);
  });

  it("gives the members' class where their fromBlock leaves out a part of the past, and says why", async () => {
    const { connection, dao } = await aDaoWithAPast(KIND);
    const [grant] = await dao.governor.queryFilter(dao.governor.filters.ProposalCreated());

    const { proposals, text } = await read(connection, dao, undefined, REQUEST_LIMITS, grant!.blockNumber);

    expect(proposals.map(({ riskClass }) => riskClass)).to.deep.equal(["Strict", "Elevated"]);
    expect(text).to.contain("No scored proposal can be Low under these terms");
  });

  it("is read again for the installing proposal once fromBlock is corrected, and only then", async () => {
    const { connection, dao } = await aDaoWithAPast(KIND);
    const [grant] = await dao.governor.queryFilter(dao.governor.filters.ProposalCreated());
    const { input } = await read(connection, dao);
    const folder = mkdtempSync(join(tmpdir(), "breakwater-past-"));
    const findSection = (fromBlock: number): Promise<string> =>
      findPastSection(folder, { ...input, fromBlock }, "gate");

    const [late, corrected] = [await findSection(grant!.blockNumber), await findSection(0)];
    await connection.networkHelpers.mine();
    const again = await findSection(0);
    rmSync(folder, { recursive: true });

    expect([late, corrected].map((text) => /stopped \d of 2/.exec(text)?.[0])).to.deep.equal([
      "stopped 2 of 2",
      "stopped 1 of 2",
    ]);
    expect(again).to.equal(corrected);
  });

  it("gives no verdict where the endpoint drops old events without an error", async () => {
    const { connection, dao } = await aDaoWithAPast(KIND);
    const [, drain] = await dao.governor.queryFilter(dao.governor.filters.ProposalCreated());
    const prune: Tamper = (method, [filter]) => {
      if (method === "eth_getLogs") Object.assign(filter!, { fromBlock: toQuantity(drain!.blockNumber) });
    };

    const { verdicts, text } = await read(connection, dao, prune);

    expect(verdicts).to.deep.equal(["unknown"]);
    expect(text).to.contain("Not read: perhaps older proposals");
  });

  it("finds recent proposals among 20 million blocks, 2,000 at a time, and says where it stopped", async () => {
    const { connection, dao } = await aDaoWithAPast(KIND, 20_000_000);

    const { verdicts, text, requests } = await read(connection, dao, (method, params) => {
      if ((blocksOf(method, params) ?? 0) > 2_000) refuse();
    });

    expect(verdicts).to.deep.equal(["stopped", "passes"]);
    expect(text).to.match(/the events before block 18\d{6}, because the limit/);
    expect(requests).to.be.below(REQUEST_LIMITS.search + 2 * REQUEST_LIMITS.proposal);
  });

  it("keeps to any limit, and gives the right verdict or none wherever that ends the reading", async () => {
    const { connection, dao } = await aDaoWithAPast(KIND);
    const whole = await read(connection, dao);

    for (let total = 20; total < whole.requests - 5; total += 9) {
      const { verdicts, text, requests } = await read(connection, dao, undefined, {
        ...REQUEST_LIMITS,
        total,
      });

      expect(requests).to.be.at.most(total);
      expect(verdicts.join()).to.be.oneOf(["unknown,unknown", "stopped,unknown"]);
      expect(text).to.contain("the limit on requests was reached");
    }
  });
});
