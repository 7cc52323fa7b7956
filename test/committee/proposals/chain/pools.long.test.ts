import { expect } from "chai";
import { network } from "hardhat";
import { MOST_POOLS } from "../../../../committee/pool/probes.ts";
import { deployComet } from "../../../fixtures/adapters/deployComet.ts";
import { simulated } from "./aSimulatedMarket.ts";

describe("A simulation among many pools", () => {
  it("sees a change in the last pool that it can read, and scores 100 % where there is one more", async () => {
    const connection = await network.create();
    const markets = [];
    for (let count = 0; count <= MOST_POOLS; ++count) markets.push(await deployComet(connection));

    const pools = markets.map(({ address }) => address);
    const { feed, feedAddress } = markets.at(-1)!.weth;
    const soon = (await connection.networkHelpers.time.latest()) + 1;
    const call = [feedAddress, feed.interface.encodeFunctionData("push", [[200_20000000n], [soon]])] as const;

    const read = await simulated(connection, [call], { pools: pools.slice(1) });
    expect(read.scoreBps).to.be.below(100_00);
    expect(read.does.join()).to.contain("from 200 to 200.2").and.not.contain("too many");

    const unread = await simulated(connection, [call], { pools });
    expect(unread.scoreBps).to.equal(100_00);
    expect(unread.does.join()).to.contain("one of too many pools to read");
  }).timeout(120_000);
});
