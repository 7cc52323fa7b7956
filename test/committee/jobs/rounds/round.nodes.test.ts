import { expect } from "chai";
import { network } from "hardhat";
import {
  deployCommitteeChain,
  eventually,
  playRound,
  startCommittee,
  statusOf,
} from "../../../fixtures/committee/aCommittee.ts";
import type { RunningCommittee } from "../../../fixtures/committee/aCommittee.ts";

describe("One round of seven nodes on the real contracts", () => {
  let committee: RunningCommittee;
  afterEach(() => committee.close());

  it("has its report accepted in one transaction, with everybody's observation in it", async () => {
    const chain = await deployCommitteeChain(await network.create());
    committee = await startCommittee(chain);
    const record = await playRound(chain);
    expect(record.contributors).to.equal(7n);
    expect(record.models).to.equal(3n);
    await eventually("every node saw it accepted", () =>
      [...committee.nodes.values()].every((node) => statusOf(node).lastRound?.outcome === "accepted"),
    );

    const senders = [...committee.nodes.values()].filter((node) => statusOf(node).lastRound?.txHash);
    expect(senders).to.have.length(1);
    expect(await chain.oracle.queryFilter(chain.oracle.filters.ReportAccepted(record.round))).to.have.length(
      1,
    );

    for (const node of committee.nodes.values()) {
      const { lastRound } = statusOf(node);
      const market = lastRound!.aggregate[1]!;
      expect(market.scoreBps, "the preview is what the contract stored").to.equal(Number(record.score));
      expect(market.spreadBps).to.equal(Number(record.spread));
    }
  });
});
