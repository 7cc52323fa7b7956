import { expect } from "chai";
import { network } from "hardhat";
import type { RunningNode } from "../../../../committee/node/running-node.ts";
import { CHAIN_ID, startPausingWatch } from "./aPausingWatch.ts";
import { aFundedDao, readPage } from "./aWatchedDao.ts";

describe("A node that only watches a governor", function () {
  this.timeout(600_000);
  let node: RunningNode;

  /** With so many proposals whose votes have just opened, and last four days. */
  async function start(proposals: number, blockSeconds = 12, endpoints = 1) {
    // The node holds the newest block's time against the machine's.
    const initialDate = new Date(Date.now() + 3_600_000);
    const connection = await network.create({ override: { chainId: CHAIN_ID, initialDate } });
    const dao = await aFundedDao(connection, { version: "4.9", clock: "seconds" });

    const open = [];
    for (let index = 0; index < proposals; index++) open.push(await dao.propose(dao.pay(90_000 - index)));
    for (const proposal of open) await dao.untilVote(proposal);

    const governor = await dao.governor.getAddress();
    const watch = await startPausingWatch(connection, { governor, blockSeconds, endpoints });
    ({ node } = watch);
    await watch.live(1);

    return { ...watch, dao, open };
  }

  afterEach(() => node.close());

  for (const [proposals, blockSeconds, endpoints] of [
    [0, 12, 1],
    [3, 12, 1],
    [3, 1, 2],
  ] as const)
    it(`makes under 5,000 requests a day (open votes: ${proposals}, blocks of ${blockSeconds} s, endpoints: ${endpoints})`, async () => {
      const { dao, open, live, traffic } = await start(proposals, blockSeconds, endpoints);

      for (const voter of [dao.minnow, dao.stranger, dao.proposer, dao.whale]) {
        for (const proposal of open) await dao.vote(proposal, voter);
        expect((await live(6 * 60)).events).not.to.include.oneOf(["check.failed", "proposals.unread"]);
      }

      process.stdout.write(`Requests in a day: ${traffic.requests}.\n`);
      expect(traffic.requests).to.be.below(5_000);
      expect(traffic.subscriptions).to.equal(0);
    });

  it("alerts within five minutes of a new proposal, of its queueing and of its execution", async () => {
    const { dao, live } = await start(0);
    expect((await live(3)).events).to.deep.equal([]);

    const drain = await dao.proposeDrain();
    expect((await live(5)).events).to.include("proposal.appeared");

    await dao.untilVote(drain);
    await dao.vote(drain, dao.whale);
    await dao.untilDecided(drain);
    await live(20);
    await dao.queue(drain);
    expect((await live(5)).events).to.include("proposal.executable");

    await dao.untilReady(drain);
    await live(20);
    await dao.execute(drain);
    expect((await live(5)).events).to.include("proposal.ended");
  });

  it("stops pausing shortly before a vote closes", async () => {
    const { dao, open, live } = await start(1);
    expect((await live(1)).requests).to.equal(0);

    await dao.advanceTo((await dao.governor.proposalDeadline(open[0]!.id)) - 900n);
    await live(3);
    await dao.proposeGrant();
    expect((await live(0.5)).events).to.include("proposal.appeared");
  });

  it("tells a visitor that its votes may be out of date, and reads them again", async () => {
    const { dao, open, live } = await start(1);
    await dao.vote(open[0]!, dao.whale);
    await live(1);
    expect((await readPage(node)).missingVotes).to.include("out of date");

    await live(0.5);
    const { votes, missingVotes } = await readPage(node);
    expect(missingVotes).to.equal(undefined);
    expect(votes[0]!.tally.for).to.equal(String(dao.percent(30)));
  });

  it("says that the chain has halted", async () => {
    const { traffic, live } = await start(0);
    traffic.isHalted = true;

    expect((await live(6)).events).to.include("check.failed");
  });
});
