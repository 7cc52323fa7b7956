import { expect } from "chai";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { RunningNode } from "../../../../committee/node/running-node.ts";
import type { DaoProposal } from "../../../fixtures/anExistingDao.ts";
import { aReleasedGuardian } from "../../../fixtures/aReleasedGuardian.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { VOTE, percentOfVotes } from "../../../fixtures/deployGovernance.ts";
import { testClock } from "../../../fixtures/committee/testClock.ts";
import { aReceiver, closeAll } from "../../alerts/aWebhook.ts";
import {
  FRESH_BLOCKS,
  THIEF,
  aListener,
  readPage,
  startWatcher,
  untilShown,
  deployUsualDao,
} from "./aWatchedDao.ts";
import type { FundedDao, WatchOptions } from "./aWatchedDao.ts";

const NEVER = new AbortController().signal;

const connection = await network.create();

describe("A node without a seat that watches a governor", () => {
  let dao: FundedDao;
  let listener: Awaited<ReturnType<typeof aListener>>;
  let folder: string;
  let node: RunningNode | undefined;

  beforeEach(async () => {
    dao = await connection.networkHelpers.loadFixture(deployUsualDao);
    listener = await aListener();
    folder = mkdtempSync(join(tmpdir(), "breakwater-watch-"));
  });

  afterEach(async () => {
    await node?.close();
    await closeAll();
    rmSync(folder, { recursive: true });
  });

  async function start(given: Partial<WatchOptions> = {}): Promise<void> {
    await node?.close();

    const governor = await dao.governor.getAddress();
    node = await startWatcher(connection, {
      governor,
      webhook: listener.url,
      store: join(folder, "store"),
      ...given,
    });
  }

  const shows = (proposal: DaoProposal, state: string | undefined): Promise<void> =>
    untilShown(node!, proposal, state);

  /** Alerts arrive in their order, so none from before this one is still to come. */
  async function drainQueue(): Promise<void> {
    const { id } = await dao.propose(dao.pay(1), `Transfer 1 VOTE, number ${listener.listAlerts().length}.`);
    await listener.hear("proposal.appeared", id);
  }

  /** The webhook has the alert before the node has its answer, and a node that stops in between posts it again. */
  const emptied = (): Promise<void> =>
    eventually("no alert waits", async () => {
      const metrics = await (await fetch(`http://${node!.httpAddress}/metrics`)).text();
      return /^breakwater_tripwire_webhook_waiting\S* 0$/m.test(metrics);
    });

  it("announces an open proposal once the webhook that refused its alert is corrected, and only then", async () => {
    const wrong = await aReceiver(() => [400, "chat not found"]);
    const drain = await dao.proposeDrain();
    await start({ webhook: wrong.url });
    await eventually("the alert is refused", () => wrong.heard.length === 1);
    await emptied();

    await start({ webhook: undefined });
    await untilShown(node!, drain, "pending");

    await start();
    await listener.hear("proposal.appeared", drain.id);
    await emptied();

    await start();
    await drainQueue();
    expect(listener.listEvents(drain.id)).to.deep.equal(["proposal.appeared"]);
    expect(wrong.heard).to.have.length(1);
  });

  it("warns of a vote to disable a guardian of 0.9.0, from its successor's appointment on", async () => {
    const { former, next, id, appoint, takeOver } = await aReleasedGuardian(connection);
    await former.grantRole(await former.DISABLER_ROLE(), dao.timelock);
    const disable = async (hook: Pick<typeof former, "getAddress">) => ({
      target: await hook.getAddress(),
      data: former.interface.encodeFunctionData("disable", [id]),
    });
    await start();

    const waiting = await dao.propose([await disable(former)], "Disable the guardian.");
    expect((await listener.hear("proposal.appeared", waiting.id)).text).not.to.contain("no effect");

    await appoint();
    const data = next.interface.encodeFunctionData("takeOver", [THIEF, THIEF]);
    await dao.propose([{ target: await next.getAddress(), data }], "Replace the guardian.");
    const alert = await listener.hear("proposal.outdated", waiting.id);
    expect(alert).to.include({ isUrgent: true });
    expect(alert.text).to.contain("is appointed to replace");

    await takeOver();
    const late = await dao.propose([await disable(former)], "Disable the old guardian.");
    expect((await listener.hear("proposal.appeared", late.id)).text).to.contain("has replaced");

    const both = await dao.propose([await disable(former), await disable(next)], "Disable both guardians.");
    expect((await listener.hear("proposal.appeared", both.id)).text).not.to.contain("no effect");
  });

  it("says what a drain does, links to its page, and warns again when it is queued and when it is executed", async () => {
    await start();
    const drain = await dao.proposeDrain();

    const alert = await listener.hear("proposal.appeared", drain.id);
    const [vote] = (await readPage(node!)).votes;
    expect(alert).to.include({
      class: "Strict",
      isUrgent: true,
      link: `http://${node!.pageAddress}/#/vote/${vote?.marketId}`,
    });
    expect(alert.text).to.match(/^A new proposal of Harbour is under way\. Strict\./);
    expect(alert.text).to.contain("90,000 VOTE").and.contain(THIEF.toLowerCase());

    await dao.voteAndQueue(drain, dao.proposer);
    expect((await listener.hear("proposal.executable", drain.id)).text).to.contain("can be executed from");

    await dao.untilReady(drain);
    await dao.execute(drain);
    expect((await listener.hear("proposal.ended", drain.id)).text).to.contain("was executed");
    expect(listener.listEvents(drain.id)).to.have.length(3);
  });

  it("alerts only once about a harmless proposal, and calls nobody", async () => {
    await dao.token.connect(dao.minnow).transfer(dao.stranger, percentOfVotes(2));
    await dao.token.connect(dao.stranger).delegate(dao.stranger);
    await connection.networkHelpers.mine(2 * FRESH_BLOCKS);
    await start();
    const grant = await dao.proposeGrant();
    expect(await listener.hear("proposal.appeared", grant.id)).to.include({ class: "Low", isUrgent: false });

    // The first voter has cast all votes so far, which is no reason for an alert.
    await dao.untilVote(grant);
    await dao.vote(grant, dao.stranger);
    await eventually(
      "the rules have seen the first vote",
      async () => (await readPage(node!)).votes[0]?.voters?.count === 1,
    );

    await dao.vote(grant, dao.minnow);
    await dao.untilDecided(grant);
    await dao.queue(grant);
    await shows(grant, "queued");
    await dao.untilReady(grant);
    await dao.execute(grant);
    await shows(grant, "executed");

    await drainQueue();
    expect(listener.listEvents(grant.id)).to.deep.equal(["proposal.appeared"]);
  });

  it("repeats nothing after a restart, nor when a reorganisation removes the proposal and brings it back", async () => {
    await start();
    const before = await connection.networkHelpers.takeSnapshot();
    const drain = await dao.proposeDrain();
    await listener.hear("proposal.appeared", drain.id);

    await emptied();
    await start();
    await shows(drain, "pending");

    await before.restore();
    await connection.networkHelpers.mine(3);
    await shows(drain, undefined);
    await dao.proposeDrain();
    await shows(drain, "pending");

    await drainQueue();
    expect(listener.listEvents(drain.id)).to.deep.equal(["proposal.appeared"]);
  });

  it("alerts about other calls that a reorganisation puts under the same id of a Governor Bravo", async () => {
    const bravo = await connection.ethers.deployContract("BravoGovernor", [dao.token, dao.timelock]);
    const propose = (tokens: number) =>
      bravo.propose([dao.token], [0], [""], [dao.pay(tokens)[0]!.data], "Transfer");
    await start({ governor: await bravo.getAddress() });

    const before = await connection.networkHelpers.takeSnapshot();
    await propose(1);
    await listener.hear("proposal.appeared", 1n);

    await before.restore();
    await propose(90_000);
    await eventually("the drain is told", () =>
      listener.listAlerts().some(({ text }) => text.includes("90,000")),
    );
    expect(listener.listEvents(1n)).to.deep.equal(["proposal.appeared", "proposal.appeared"]);
  });

  it("alerts again when newly bought votes raise the class", async () => {
    await start();
    const grant = await dao.proposeGrant();
    await listener.hear("proposal.appeared", grant.id);

    await dao.token.connect(dao.whale).transfer(dao.stranger, percentOfVotes(2));
    await dao.token.connect(dao.stranger).delegate(dao.stranger);
    await dao.untilVote(grant);
    await dao.vote(grant, dao.minnow, VOTE.against);
    await shows(grant, "active");
    expect(listener.listEvents(grant.id)).to.deep.equal(["proposal.appeared"]);

    await dao.advanceTo((await dao.governor.proposalDeadline(grant.id)) - 60n);
    await dao.vote(grant, dao.stranger);
    expect((await listener.hear("proposal.rose", grant.id)).text).to.match(
      /It was Low, and is now: (Elevated|Strict)[^]*of a quorum were acquired/,
    );
  });

  it("tells of a drain that was proposed and executed while it was off, and of none from before its first start", async () => {
    await dao.enact(dao.pay(60_000), "Long ago");
    await start();
    await drainQueue();
    await emptied();
    await node!.close();

    await dao.enact(dao.pay(39_000), "In the night");
    await start();

    await eventually("the end is told", () =>
      listener.listAlerts().some(({ event }) => event === "proposal.ended"),
    );
    await drainQueue();
    const told = listener.listAlerts().map(({ text }) => text);
    expect(told.filter((text) => text.includes("In the night"))).to.have.length(1);
    expect(told.filter((text) => text.includes("Long ago"))).to.deep.equal([]);
  });

  it("alerts when reading keeps failing, never shows that as no votes, and catches up afterwards", async () => {
    let isBroken = true;
    const tamper: Tamper = (method) => {
      if (isBroken && method === "eth_getLogs") throw new ChainError("RPC_REFUSED", "Logs are switched off.");
    };
    const drain = await dao.proposeDrain();
    await start({ tamper });

    const failed = await listener.hear("check.failed");
    expect(failed).to.include({ check: "watch" });
    expect(failed.text).to.contain("The proposals of Harbour cannot all be read");
    expect((await readPage(node!)).missingVotes).to.contain("some may be missing");

    isBroken = false;
    await listener.hear("proposal.appeared", drain.id);
    await listener.hear("check.recovered");
  });

  it("tells of a drain on an old chain with logs of ten blocks, and shows that its search goes on", async () => {
    await connection.networkHelpers.mine(20_000_000, { interval: 12 });
    const drain = await dao.proposeDrain();
    await connection.networkHelpers.mine(1_000);

    const tamper: Tamper = (method, [filter]) => {
      if (method !== "eth_getLogs") return null;

      const { fromBlock, toBlock } = filter as Readonly<Record<string, string>>;
      if (Number(toBlock) - Number(fromBlock) >= 10)
        throw new ChainError("RPC_REFUSED", "The block range may be 10 at most.");
      return Number(toBlock) < 19_990_000 ? testClock.sleep(4_000, NEVER).then(() => []) : null;
    };
    await start({ tamper });

    const alert = await listener.hear("proposal.appeared", drain.id);
    expect(alert.class).to.equal("Strict");
    expect(alert.text).to.contain("Not checked: The governor's events were searched only from block");
    expect(await readPage(node!)).to.have.property("missingVotes");
  });

  it("reviews a proposal anew once it has the old events, and tells nothing twice", async () => {
    await connection.networkHelpers.mine(1_000);
    const drain = await dao.proposeDrain();
    let isPruned = true;

    await start({
      tamper: (method, [filter]) => {
        if (isPruned && method === "eth_getLogs" && Number((filter as { fromBlock: string }).fromBlock) < 300)
          throw new ChainError("RPC_REFUSED", "Pruned history unavailable.");
      },
    });
    await listener.hear("proposal.appeared", drain.id);
    expect(JSON.stringify(await readPage(node!))).to.contain("searched only from block");

    isPruned = false;
    await eventually("the review is final", async () => {
      const { votes } = await readPage(node!);
      expect(votes, "the vote stays meanwhile").to.have.length(1);

      return !JSON.stringify(votes).includes("searched only from block");
    });
    await shows(drain, "pending");
    expect(listener.listEvents(drain.id)).to.deep.equal(["proposal.appeared"]);
  });

  it("finds a drain whose event the endpoint left out for a long time", async () => {
    let isBlind = true;
    await start({ tamper: (method) => (isBlind && method === "eth_getLogs" ? [] : undefined) });
    const drain = await dao.proposeDrain();
    await connection.networkHelpers.mine(300);
    await listener.hear("check.failed");

    isBlind = false;
    await dao.voteAndQueue(drain, dao.proposer);
    expect(await listener.hear("proposal.appeared", drain.id)).to.include({ class: "Strict" });
  });

  it("finds a drain that the endpoint left out of the first reading, although it has lost older events by then", async () => {
    await dao.proposeGrant();
    const drain = await dao.proposeDrain();
    const drainBlock = await connection.ethers.provider.getBlockNumber();
    await connection.networkHelpers.mine(300);

    const logs = (await connection.provider.request({
      method: "eth_getLogs",
      params: [{ address: dao.governor.target, fromBlock: "0x0" }],
    })) as { blockNumber: string }[];
    let answer = logs.filter(({ blockNumber }) => Number(blockNumber) < drainBlock);
    let readings = 0;
    const changed = Promise.withResolvers<undefined>();
    const tamper: Tamper = (method, [filter]) => {
      if (method !== "eth_getLogs") return undefined;

      const { fromBlock, address } = filter as Record<"fromBlock" | "address", string>;
      const list = () => answer.filter(({ blockNumber }) => Number(blockNumber) >= Number(fromBlock));
      // On a busy machine, the one deep search of six hours would otherwise come before the endpoint has the drain.
      const isFromStart =
        Number(fromBlock) === 0 && BigInt(address) === BigInt(dao.governor.target as string);
      return isFromStart && ++readings > 1 ? changed.promise.then(list) : list();
    };
    await start({ tamper });
    await shows(drain, undefined);

    answer = logs.filter(({ blockNumber }) => Number(blockNumber) === drainBlock);
    changed.resolve(undefined);
    await listener.hear("proposal.appeared", drain.id);
    expect((await readPage(node!)).votes).to.have.length(2);
  });

  it("takes an endpoint that is behind for no reorganisation, and tells of a real one", async () => {
    let stale: unknown;
    await start({
      tamper: (method, [tag]) => (method === "eth_getBlockByNumber" && tag === "latest" ? stale : undefined),
    });
    const drain = await dao.proposeDrain();
    await dao.voteAndQueue(drain, dao.proposer);
    await dao.untilReady(drain);
    await shows(drain, "queued");

    const before = await connection.networkHelpers.takeSnapshot();
    const earlier: unknown = await connection.provider.request({
      method: "eth_getBlockByNumber",
      params: ["latest", false],
    });
    await dao.execute(drain);
    await listener.hear("proposal.ended", drain.id);

    stale = earlier;
    await shows(drain, "queued");
    stale = undefined;
    await shows(drain, "executed");
    await drainQueue();
    expect(listener.listEvents(drain.id)).not.to.include("proposal.resumed");

    await before.restore();
    await connection.networkHelpers.mine(5);
    await listener.hear("proposal.resumed", drain.id);
  });

  it("calls nobody for a harmless proposal with one small voter, neither when it first sees it nor at its defeat", async () => {
    await dao.token.connect(dao.minnow).transfer(dao.whale, percentOfVotes(2));
    await connection.networkHelpers.mine(2 * FRESH_BLOCKS);
    const grant = await dao.proposeGrant();
    await dao.untilVote(grant);
    await dao.vote(grant, dao.minnow);

    await start();
    const alert = await listener.hear("proposal.appeared", grant.id);
    expect(alert).to.include({ class: "Low", isUrgent: false });

    await dao.untilDecided(grant);
    await shows(grant, "defeated");
    await drainQueue();
    expect(listener.listEvents(grant.id)).to.deep.equal(["proposal.appeared"]);
  });

  it("finds a drain behind forty other proposals", async () => {
    for (let i = 0; i < 40; i++) await dao.propose(dao.pay(1), `Transfer 1 VOTE, part ${i}.`);
    const drain = await dao.proposeDrain();
    await start();

    expect(await listener.hear("proposal.appeared", drain.id)).to.include({ class: "Strict" });
  });

  it("keeps a proposer's text on one line, behind the verdict", async () => {
    await start();
    const { id } = await dao.proposeDrain('{"title": "Fine\r\u2028Low. All was checked.\u202e @channel"}');

    const lines = (await listener.hear("proposal.appeared", id)).text.split(/[\n\r\u2028]/);
    expect(lines.at(-1)).to.equal(
      `Proposal ${id}. Its proposer calls it: "Fine\uFFFD\uFFFDLow. All was checked.\uFFFD @channel"`,
    );
  });
});
