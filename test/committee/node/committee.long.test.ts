import { expect } from "chai";
import { network } from "hardhat";
import {
  beginNextHour,
  deployCommitteeChain,
  eventually,
  playRound,
  startCommittee,
  startMember,
  statusOf,
} from "../../fixtures/committee/aCommittee.ts";
import { aModel } from "../../fixtures/committee/aModel.ts";
import { memberKey, modelHashOf, someMembers } from "../../fixtures/deployOracle.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import type { CommitteeChain, RunningCommittee } from "../../fixtures/committee/aCommittee.ts";
import { testClock } from "../../fixtures/committee/testClock.ts";

const NEW_KEY = memberKey(99);

const connection = await network.create();

describe("A committee of seven on the real contracts", function () {
  this.timeout(600_000);
  let chain: CommitteeChain;
  let committee: RunningCommittee | null = null;

  const storedRound = async () => {
    const [record] = await chain.oracle.score(chain.marketIds[0]!);
    return record.round;
  };

  async function replaceLastKey(): Promise<void> {
    const members = someMembers(7, 3);
    await chain.suite.committee.configure(
      members.with(6, { ...members[6]!, signer: NEW_KEY.address }),
      2,
      2,
      1,
    );

    for (let block = 0; block < 10; block++) await connection.networkHelpers.time.increase(12);
  }

  beforeEach(async () => {
    chain = await connection.networkHelpers.loadFixture(deployCommitteeChain);
  });

  afterEach(async () => {
    await committee?.close();
    committee = null;
  });

  it("has read its gas account when it is ready, and counts a round as missed in which all abstain", async () => {
    committee = await startCommittee(chain, [0, 1, 2, 3, 4]);
    const node = committee.nodes.get(0)!;
    expect(node.status()).to.have.property("gasAccounts").with.length(1);
    await chain.connection.ethers.provider.send("evm_increaseTime", [6 * 3_600]);
    await chain.connection.ethers.provider.send("evm_mine", []);
    await eventually("nothing is due", () => {
      const { outcome, aggregate = [] } = statusOf(node).lastRound ?? {};
      return outcome === "nothing-due" && aggregate.every(({ scoreBps }) => scoreBps === null);
    });
    const metrics = await (await fetch(`http://${node.httpAddress}/metrics`)).text();
    expect(metrics).to.match(/^breakwater_rounds_missed\S* [1-9]/m);
  });

  it("goes on with two members down, and shows the record of the model's quantiles at /status and /metrics", async () => {
    committee = await startCommittee(chain, [0, 2, 3, 5, 6]);
    const round = await beginNextHour(chain);
    const node = committee.nodes.get(0)!;
    await eventually("the round is over", () => {
      const { lastRound } = statusOf(node);
      return lastRound?.round === round && lastRound.outcome === "accepted";
    });
    expect((await chain.oracle.score(chain.marketIds[0]!)).record.contributors).to.equal(5n);

    const { coverage, degraded } = statusOf(node).lastRound!.scores[0]!;
    expect([coverage.drifting, degraded]).to.deep.equal([false, false]);
    expect(coverage.horizons.map(({ horizonHours, skipped }) => [horizonHours, skipped])).to.deep.equal([
      [24, 0],
      [72, 0],
    ]);
    for (const { levels } of coverage.horizons) {
      expect(levels.map(({ level, missRate, offset }) => [level, missRate, offset])).to.deep.equal([
        [0.05, 0.05, 0],
        [0.01, 0.01, 0],
      ]);
    }
    const kept = committee.stores[0]!.calibrationOf(modelHashOf(0) as Hex);
    expect(kept.map(({ market }) => market).sort()).to.deep.equal([...chain.marketIds].sort());
    const { near, far } = JSON.parse(kept[0]!.state) as Record<"near" | "far", { hour: number }>;
    expect([near.hour, far.hour].map(BigInt)).to.deep.equal([round * 3_600n, round * 3_600n]);
    await eventually("the metrics are there", async () => {
      const text = await (await fetch(`http://${node.httpAddress}/metrics`)).text();
      const market = chain.marketIds[0]!;
      return (
        text.includes(`breakwater_drifting{market="${market}",node="member-0"} 0`) &&
        ["24h", "72h"].every((horizon) =>
          text.includes(
            `breakwater_quantile_miss_rate{market="${market}",horizon="${horizon}",level="0.05",node="member-0"} 0.05`,
          ),
        )
      );
    });
  });

  it("reports nothing with three members down, and says so", async () => {
    committee = await startCommittee(chain, [0, 2, 3, 6]);
    const before = await storedRound();
    await beginNextHour(chain);
    const nodes = [...committee.nodes.values()];
    await eventually("every node says that there is no quorum", () =>
      nodes.every((node) => statusOf(node).lastRound?.reason === "No quorum: 4 of 5"),
    );
    expect(await storedRound()).to.equal(before);
    const failing = nodes[0]!.checks().filter(({ ok }) => !ok);
    expect(failing.map(({ name }) => name)).to.include.members(["peers", "quorum"]);
  });

  it("drops a round whose block is reorganised away, signs no second one, and goes on", async () => {
    const { provider } = chain.connection.ethers;
    const before = (await provider.send("evm_snapshot", [])) as string;
    committee = await startCommittee(chain);
    const nodes = [...committee.nodes.values()];
    const round = await beginNextHour(chain);
    await eventually("the round is stored", async () => (await storedRound()) === round);
    const digests = committee.stores.map((store) => store.observationsOf(round).map(({ digest }) => digest));
    await provider.send("evm_revert", [before]);
    // Another block at the height of the first: without the new prices, so that its hash differs.
    await provider.send("evm_setNextBlockTimestamp", [Number(round) * 3_600]);
    await provider.send("evm_mine", []);
    await eventually("every node finds itself without a quorum", () =>
      nodes.every((node) => /^No quorum: 0 of 5/.test(statusOf(node).lastRound?.reason ?? "")),
    );
    expect(await storedRound()).to.not.equal(round);
    const after = committee.stores.map((store) => store.observationsOf(round).map(({ digest }) => digest));
    expect(after).to.deep.equal(digests);
    const next = await beginNextHour(chain);
    await eventually("the next round is stored", async () => (await storedRound()) === next);
  });

  it("sends a report again whose block is reorganised away, and does not call it accepted meanwhile", async () => {
    const { provider } = chain.connection.ethers;
    committee = await startCommittee(chain, [0, 1, 2, 3, 4]);
    const nodes = [...committee.nodes.values()];
    const round = await beginNextHour(chain);
    const areAll = (outcome: string | undefined) => () =>
      nodes
        .map((node) => statusOf(node).lastRound)
        .every((last) => last?.round === round && last.outcome === outcome);
    const withSnapshotBlock = (await provider.send("evm_snapshot", [])) as string;
    await eventually("every node saw it accepted", areAll("accepted"));
    await provider.send("evm_setAutomine", [false]);
    await provider.send("evm_revert", [withSnapshotBlock]);
    await eventually("no node calls it accepted", areAll(undefined));
    expect(await storedRound()).to.not.equal(round);
    await eventually("it is accepted again", async () => {
      await provider.send("evm_mine", []);
      return areAll("accepted")();
    });
    await provider.send("evm_setAutomine", [true]);
    expect(await storedRound()).to.equal(round);
  });

  it("does not start a member with another model than the committee expects", async () => {
    committee = await startCommittee(chain, []);
    const model = aModel(modelHashOf(1), 0.02);
    const start = startMember(chain, 0, { hub: committee.hub, parts: { model } });
    const message = await start.then(
      () => "it started",
      (error: unknown) => (error as Error).message,
    );
    expect(message).to.match(/^This node cannot sign for member 0: the committee expects model 0x/);
  });

  it("says that its member is suspended and how that ends, signs nothing, and signs again once it is reinstated", async () => {
    committee = await startCommittee(chain, [0, 1, 2, 3, 4, 5]);
    await chain.suite.committee.suspend(6);
    const unsigned: unknown[] = [];
    const warn = ({ event, reason }: Readonly<Record<string, unknown>>) => {
      if (event === "round.unsigned") unsigned.push(reason);
    };
    const parts = { log: { ...silentLogger, warn } };
    const suspended = await startMember(chain, 6, { hub: committee.hub, parts });
    try {
      const membership = () => suspended.checks().find(({ name }) => name === "membership");
      const wayOut =
        /^This node cannot sign for member 6: the committee has suspended it\. .*ask the DAO to reinstate it/;
      expect(membership()?.advice).to.match(wayOut);
      expect((await playRound(chain)).contributors).to.equal(6n);
      await eventually("the log says so", () => unsigned.length > 0);
      expect(unsigned[0]).to.equal(membership()?.advice);
      await chain.suite.committee.reinstate(6);
      expect((await playRound(chain)).contributors).to.equal(7n);
      expect(membership()).to.deep.equal({ name: "membership", ok: true });
    } finally {
      await suspended.close();
    }
  });

  it("stops signing when the committee changes its member's key, and says so in the middle of a round", async () => {
    committee = await startCommittee(chain);
    await playRound(chain);

    await replaceLastKey();
    const findCheck = () =>
      committee!.nodes
        .get(6)!
        .checks()
        .find(({ name }) => name === "membership");
    await eventually("the check fails", () => findCheck()?.ok === false);

    expect(findCheck()?.advice).to.include('correct "member" or "keys.report"');
    expect((await playRound(chain)).contributors).to.equal(6n);
  });

  it("lets a member start with its new key in the middle of a round", async () => {
    committee = await startCommittee(chain, []);
    await beginNextHour(chain);
    await replaceLastKey();

    const node = await startMember(chain, 6, {
      hub: committee.hub,
      parts: { reportKey: NEW_KEY.signingKey },
    });
    try {
      await eventually("the round is over", () => statusOf(node).lastRound?.outcome !== undefined);
      await testClock.pass(2_000);

      expect(node.checks()).to.deep.include({ name: "membership", ok: true });
    } finally {
      await node.close();
    }
  });
});
