import { rmSync } from "node:fs";
import { expect } from "chai";
import { parseEther } from "ethers";
import { copyRepository } from "../../fixtures/aForkedRepository.ts";
import { aHighChain, aNarrowEndpoint } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { aWorkplace } from "../../fixtures/fork/aWorkplace.ts";
import { deployFeed, nameFeeds, passWeeks } from "../../fixtures/fork/feeds.ts";

const connection = await aHighChain();
const { ethers } = connection;

/** It lends DAI against WETH, and has one loan. */
async function deployLender() {
  const feeds = {
    ETH: await deployFeed(connection, "ETH", 2_000n),
    BTC: await deployFeed(connection, "BTC", 60_000n),
  };
  const dai = await ethers.deployContract("ExampleToken", ["DAI"]);
  const weth = await ethers.deployContract("ExampleToken", ["WETH"]);
  const lender = await ethers.deployContract("SimpleLender", [dai]);
  const terms = {
    ltvBps: 80_00,
    liquidationThresholdBps: 85_00,
    supplyCap: parseEther("1000"),
    frozen: false,
  };
  await lender.list(weth, { ...terms, feed: feeds.ETH });
  await dai.mint(lender, parseEther("1000000"));

  const borrower = await ethers.provider.getSigner(10);
  await weth.mint(borrower, parseEther("10"));
  await weth.connect(borrower).approve(lender, parseEther("10"));
  await lender.connect(borrower).supply(weth, parseEther("10"));
  await lender.connect(borrower).borrow(weth, parseEther("10000"));

  await passWeeks(connection, { WETH: feeds.ETH, WBTC: feeds.BTC });
  return { pool: await lender.getAddress(), feeds };
}

describe("The example lender, in a fork that has its two folders and rows", function () {
  this.timeout(1_800_000);

  it("gets a draft, a deployment and drills", async () => {
    const { pool, feeds } = await deployLender();
    const server = await aNarrowEndpoint(connection);
    const root = copyRepository("reader", "commands");
    const place = aWorkplace(undefined, root);
    const options = ["--fork", server.url, "--pool", pool, ...nameFeeds("--feed", feeds)];

    try {
      const { passed, failures } = await place.rehearse(options, "tripled-price", "rungs", "roles", "values");

      expect(failures).to.deep.equal([]);
      expect(passed).to.deep.equal(["tripled-price", "rungs", "roles", "values"]);
    } finally {
      await server.close();
      place.remove();
      rmSync(root, { recursive: true });
    }
  });
});
