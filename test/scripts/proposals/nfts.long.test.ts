import { expect } from "chai";
import { MaxUint256, ZeroAddress, parseEther } from "ethers";
import { network } from "hardhat";
import { asText } from "../../../scripts/proposals/text.ts";
import { call } from "../../committee/proposals/aProposal.ts";
import { aReviewer, addressOf } from "./aReviewer.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const WINNER = `0x${"5e".repeat(20)}`;

/** The treasury has ten NFTs, and 10,000 of an ordinary token. */
async function aDaoOfNfts() {
  const [voter] = await ethers.getSigners();
  const nfts = await ethers.deployContract("NftVotes");
  const coins = await ethers.deployContract("DemoToken", ["Coins", "COIN", 18]);
  const timelock = await ethers.deployContract("TimelockController", [172_800, [], [], ZeroAddress]);
  const governor = await ethers.deployContract("UngatedGovernor", [nfts, timelock, 100, 50_000, 0, 20, 0]);

  await nfts.mintEach(timelock, [0, 1, 2, 3, 4, 5, 6, 7, 5_003, MaxUint256]);
  await nfts.mintEach(voter!, [10, 11, 12, 13, 14]);
  await coins.mint(timelock, parseEther("10000"));
  await networkHelpers.mine(8_000);

  const reviewer = await aReviewer(connection, governor);
  const describeCall = async (data: string, token: typeof nfts | typeof coins = nfts): Promise<string> =>
    (await reviewer.reviewNewProposal([{ target: addressOf(token), data }], "Transfer a prize.")).does.join(
      " ",
    );

  return { ...reviewer, describeCall, nfts, coins, governor, treasury: addressOf(timelock) };
}

describe("The review of a DAO that votes with NFTs", () => {
  const load = () => networkHelpers.loadFixture(aDaoOfNfts);

  it("counts whole votes, and one NFT of ten", async () => {
    const { governor, nfts, treasury, reviewNewest } = await load();
    const data = call("transferFrom(address,address,uint256)", treasury, WINNER, 5_003);
    const id = await governor.propose.staticCall([nfts], [0], [data], "Transfer a prize.");
    await governor.propose([nfts], [0], [data], "Transfer a prize.");
    await networkHelpers.mine(102);
    await governor.castVote(id, 1);

    expect(asText(await reviewNewest()))
      .to.contain("5 votes for, 0 against; the quorum is 3.")
      .and.contain(
        "1 NFT, number 5003, of SEAT (10.0 % of what the treasury holds of it) goes from the treasury",
      )
      .and.not.match(/5,003|simulation contradicts/);
  });

  for (const number of [0n, MaxUint256])
    it(`takes the number ${String(number).slice(0, 6)} neither for nothing nor for everything`, async () => {
      const { describeCall, treasury } = await load();
      const calls = [
        call("transferFrom(address,address,uint256)", treasury, WINNER, number),
        call("safeTransferFrom(address,address,uint256)", treasury, WINNER, number),
        call("approve(address,uint256)", WINNER, number),
      ];

      for (const data of calls)
        expect(await describeCall(data)).to.match(new RegExp(`1 NFT, number ${number}, of \\w+ \\(10\\.0 %`));
    });

  it("is Elevated for one NFT, however many a stranger has given to the treasury", async () => {
    const { nfts, treasury, reviewNewProposal } = await load();
    const calls = [
      call("transferFrom(address,address,uint256)", treasury, WINNER, 5_003),
      call("approve(address,uint256)", WINNER, 5_003),
    ];

    for (const gifts of [0, 100]) {
      await nfts.mintEach(
        treasury,
        Array.from({ length: gifts }, (_, i) => 9_000 + i),
      );
      // These NFTs are votes too, and fresh votes would raise the score.
      await networkHelpers.mine(8_000);

      for (const data of calls) {
        const { review, unchecked } = await reviewNewProposal(
          [{ target: addressOf(nfts), data }],
          "Transfer a prize.",
        );
        expect(review.class).to.equal("Elevated");
        expect(unchecked.join()).to.contain("its value is not known");
      }
    }
  });

  it("still reads the same call to an ordinary token as an amount", async () => {
    const { describeCall, coins } = await load();

    expect(await describeCall(call("approve(address,uint256)", WINNER, parseEther("5003")), coins))
      .to.contain("5,003")
      .and.contain("50.0 %");
  });
});
