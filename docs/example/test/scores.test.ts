import { deploySuite } from "@breakwater/contracts/testing/suite.js";
import { expect } from "chai";
import { network } from "hardhat";

const connection = await network.create();
const { ethers } = connection;

it("A score lowers the LTV, and two high ones freeze the market", async () => {
  const base = await ethers.deployContract("ExampleToken", ["USD"]);
  const asset = await ethers.deployContract("ExampleToken", ["PEARL"]);
  const feed = await ethers.deployContract("ExampleFeed");
  const lender = await ethers.deployContract("SimpleLender", [base]);
  const terms = { feed, ltvBps: 80_00, liquidationThresholdBps: 85_00, supplyCap: 1_000, frozen: false };
  await lender.list(asset, terms);

  const { committee, steward, guardian, market } = await deploySuite(connection, {
    target: lender,
    asset,
    deployAdapter: async ({ steward, guardian }) => {
      const adapter = await ethers.deployContract("SimpleLenderAdapter", [lender, steward, guardian]);
      await lender.setRiskAdmin(adapter, true);
      return adapter;
    },
  });

  await committee.report(market, 40_00);
  await steward.tighten([market]);
  expect((await lender.termsOf(asset)).ltvBps).to.equal(72_00);

  for (const isFrozen of [false, true]) {
    await committee.report(market, 90_00);
    await guardian.trigger([market]);
    expect((await lender.termsOf(asset)).frozen).to.equal(isFrozen);
  }
});
