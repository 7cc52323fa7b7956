import { expect } from "chai";
import { BaseContract, parseEther } from "ethers";
import { network } from "hardhat";
import { delegationOf, powerOf } from "../../../app/wallet.ts";
import { decodeVote, readGovernor, readVote } from "../../../committee/page/vote.ts";
import { MIN_DELAY, percentOfVotes } from "../../fixtures/deployGovernance.ts";
import { deployGovernorOfKind } from "../../fixtures/deployGovernorOfKind.ts";
import { aReviewer } from "../../scripts/proposals/aReviewer.ts";
import { call } from "../proposals/aProposal.ts";
import { NEVER } from "../proposals/chain/aChainOfLogs.ts";
import { inSeconds, networkHelpers, openRpc, take } from "../proposals/chain/aReadDao.ts";

describe("A proposal whose only snapshot is from before its vote", () => {
  it("has no quorum until voting opens, and then both the raised and the normal one", async () => {
    const world = await networkHelpers.loadFixture(inSeconds);
    const { governor, multicall } = world.addresses;
    const proposal = await world.dao.propose();
    const { snapshot } = await take(world);
    const vote = decodeVote(snapshot, governor, "0x01");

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

describe("A proposal at Venus, whose vault keeps the votes", () => {
  it("counts a staker's power and delegates in the vault, and sums the unstaked tokens that a proposal pays", async () => {
    const connection = await network.create();
    const { ethers, provider } = connection;
    const staker = await ethers.provider.getSigner(0);
    const holder = await ethers.provider.getSigner(1);
    const stake = parseEther("700000");

    const token = await ethers.deployContract("PriorVotes");
    const vault = await ethers.deployContract("StakedVotes", [token]);
    for (const one of [staker, holder]) await token.mint(one, stake);
    await token.approve(vault, stake);
    await vault.deposit(stake);

    const { governor, timelock } = await deployGovernorOfKind({
      connection,
      kind: { version: "venus", clock: "blocks" },
      token: await vault.getAddress(),
      minDelay: MIN_DELAY,
      deployer: staker,
      guardian: staker,
    });
    const reviewer = await aReviewer(connection, new BaseContract(await governor.getAddress(), []));
    await governor.getFunction("propose")([holder], [0], [""], ["0x"], "# Nothing", 1);
    await connection.networkHelpers.mine(3);

    const vote = await reviewer.reviewNewest();
    const powers = [staker, holder].map(({ address }) => powerOf(vote, address, provider));
    expect(await Promise.all(powers)).to.deep.equal([stake, 0n]);
    expect(vote.tally.decimals).to.equal(18);

    await staker.sendTransaction(delegationOf(vote.token!, holder.address));
    expect(await vault.getCurrentVotes(holder)).to.equal(stake);

    // Each half of Venus's quorum comes from the treasury, or from a function that no node can decode.
    const half = parseEther("300000");
    const source = await ethers.deployContract("FickleSource");
    for (const payer of [await timelock.getAddress(), source]) await token.mint(payer, 10n * half);
    const payment = {
      target: await token.getAddress(),
      data: token.interface.encodeFunctionData("transfer", [holder.address, half]),
    };
    const reward = {
      target: await source.getAddress(),
      data: call("reward(address,address,uint256)", token.target, holder.address, half),
    };

    for (const other of [payment, reward]) {
      const { why } = await reviewer.reviewNewProposal([other, reward], "# A grant");
      expect(why.join(" ")).to.contain("100 % of the quorum");
    }
  });
});
