import { expect } from "chai";
import { parseEther } from "ethers";
import { scoreProposal, speakingIn } from "../../../../committee/proposals/score.ts";
import { STRANGER, call } from "../aProposal.ts";
import { FRESH, ethers, inSeconds, networkHelpers, take } from "./aReadDao.ts";
import type { World } from "./aReadDao.ts";

const VOTES = parseEther("50000");

async function explain(world: World, data: string): Promise<string> {
  await networkHelpers.mine(2 * FRESH);
  await world.dao.propose([{ target: world.addresses.token, data }], "Routine");

  const { snapshot } = await take(world, { tokens: [] });
  return speakingIn(scoreProposal(snapshot))[0]?.sentence ?? "nothing";
}

describe("Voting power that a proposal hands over, as a node reads it before the vote", () => {
  it("is the timelock's balance in a delegation", async () => {
    const world = await networkHelpers.loadFixture(inSeconds);
    const { token, timelock, whale } = world.dao;
    await token.connect(whale).transfer(timelock, VOTES);

    expect(await explain(world, call("delegate(address)", STRANGER))).to.equal(
      "it hands over 50,000 votes in all, which is 125 % of the quorum of 40,000",
    );
  });

  for (const hasDelegate of [true, false])
    it(`is ${hasDelegate ? "" : "not "}what comes into a timelock ${hasDelegate ? "with" : "without"} a delegate`, async () => {
      const world = await networkHelpers.loadFixture(inSeconds);
      const { token, whale } = world.dao;
      const { timelock } = world.addresses;
      await networkHelpers.setBalance(timelock, parseEther("1"));
      await token.connect(whale).approve(timelock, VOTES);
      if (hasDelegate) await token.connect(await ethers.getImpersonatedSigner(timelock)).delegate(STRANGER);

      const said = await explain(
        world,
        call("transferFrom(address,address,uint256)", whale.address, timelock, VOTES),
      );

      expect(said.includes("hands over 50,000 votes"), said).to.equal(hasDelegate);
    });
});
