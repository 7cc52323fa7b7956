import { expect } from "chai";
import { readGovernor, readVote, voteOf } from "../../../committee/page/vote.ts";
import { percentOfVotes } from "../../fixtures/deployGovernance.ts";
import { NEVER } from "../proposals/chain/aChainOfLogs.ts";
import { inSeconds, networkHelpers, openRpc, take } from "../proposals/chain/aReadDao.ts";

describe("A proposal whose only snapshot is from before its vote", () => {
  it("has no quorum until voting opens, and then both the raised and the normal one", async () => {
    const world = await networkHelpers.loadFixture(inSeconds);
    const { governor, multicall } = world.addresses;
    const proposal = await world.dao.propose();
    const { snapshot } = await take(world);
    const vote = voteOf(snapshot, governor, "0x01");

    const reader = openRpc();
    const readQuorums = async () => {
      const block = await reader.head(NEVER);
      const at = { reader, multicall, blockHash: block.hash, signal: NEVER };
      const { tally, checkedAt } = (await readVote(
        vote,
        snapshot,
        await readGovernor(governor, block, at),
        at,
      ))!;

      expect(checkedAt).to.equal(snapshot.observedAt);
      return [tally.needed, tally.neededWithoutGate];
    };
    expect(await readQuorums()).to.deep.equal([null, null]);

    await world.dao.untilDecided(proposal);
    expect(await readQuorums()).to.deep.equal([percentOfVotes(8), percentOfVotes(4)].map(String));
  });
});

describe("A proposal whose token does not keep its votes itself, as at Venus", () => {
  it("names the contract that its governor asks, for a voter's power and for delegating", async () => {
    const world = await networkHelpers.loadFixture(inSeconds);
    const { governor, multicall } = world.addresses;
    await world.dao.propose();
    const { snapshot } = await take(world);
    const reader = openRpc();
    const block = await reader.head(NEVER);
    const at = { reader, multicall, blockHash: block.hash, signal: NEVER };

    const ofOtherToken = { ...voteOf(snapshot, governor, "0x01"), token: multicall };
    const live = await readVote(ofOtherToken, snapshot, await readGovernor(governor, block, at), at);

    expect(live?.token).to.equal(snapshot.power.token);
  });
});
