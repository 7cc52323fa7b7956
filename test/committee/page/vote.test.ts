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
