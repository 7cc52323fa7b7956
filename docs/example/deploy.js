// Deploys the small lender with all of Breakwater: `npx hardhat run deploy.js`. It needs the package `breakwater`.
import { deployOnMarket } from "breakwater/scripts/deploy/breakwater.js";
import { readParameters } from "breakwater/scripts/deploy/parameters.js";
import { network } from "hardhat";
import { deploySimpleLender } from "./test/worlds.ts";

const connection = await network.create();
const { ethers } = connection;
const [deployer, ...signers] = await ethers.getSigners();
const { lender, target, asset, base, feed } = await deploySimpleLender(connection);
await base.mint(deployer, ethers.parseEther("7000")); // The deployer pays the members' bonds.

const { lent, deleverager, ...example } = await readParameters("localhost");
const { emergency, ...ladder } = example.guardian.WETH;
const rungs = { borrowOff: null, ltvZero: null, freeze: ladder.rungs.borrowOff, pause: null };
const parameters = {
  ...example,
  reserves: { PEARL: { decimals: 18, ltvBps: 80_00, liquidationThresholdBps: 85_00 }, DAI: { decimals: 18 } },
  steward: { PEARL: example.steward.WETH },
  guardian: { PEARL: { ...ladder, rungs, emergency: { ...emergency, ceiling: "freeze" } } },
};

// On a real chain: the sha256 and featureSchema of each model's manifest, and each member's own keys.
const models = ["a", "b", "c"].map((name) => ({
  modelHash: ethers.id(name),
  schemaHash: ethers.id("schema"),
  cardUri: name,
}));
const members = signers.slice(0, 7).map(({ address }, i) => ({
  signer: address,
  operator: address,
  modelHash: models[i % 3].modelHash,
  weightBps: i < 4 ? 14_29 : 14_28,
}));

const createAdapters = (plan, { steward, guardian }) => {
  const adapter = plan.create("SimpleLenderAdapter", [target, steward, guardian]);
  const grant = {
    title: "Make the adapter a risk admin",
    by: deployer.address,
    to: target,
    data: lender.interface.encodeFunctionData("setRiskAdmin", [adapter.target, true]),
    gas: 80_000,
    isDone: () => lender.isRiskAdmin(adapter),
  };
  return { collateralAdapter: adapter, pauseAdapter: adapter, grants: [grant] };
};

const market = {
  target,
  tokens: { PEARL: asset, DAI: base.target },
  feeds: { PEARL: feed.target },
  createAdapters,
};
const { oracle } = await deployOnMarket(connection, { parameters, members, models, market });
console.log(`RiskOracle: ${oracle.target}`);
