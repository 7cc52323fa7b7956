// A user's script, run in a project that has installed the package `breakwater` and has no contract of its own.
import { deployAaveMarket } from "breakwater/scripts/deploy/aave-market.js";
import { fitToCommittee } from "breakwater/scripts/deploy/bounds.js";
import { deployBreakwater, deployOnMarket, modelNames } from "breakwater/scripts/deploy/breakwater.js";
import { deployDemoAssets } from "breakwater/scripts/deploy/demo-assets.js";
import { deployGovernance, readGovernanceParameters } from "breakwater/scripts/deploy/governance.js";
import { deployMirror, followHome } from "breakwater/scripts/deploy/mirror.js";
import { committeeOf } from "breakwater/scripts/deploy/network-parameters.js";
import { readParameters } from "breakwater/scripts/deploy/parameters.js";
import { deployScoreFeeHook } from "breakwater/scripts/deploy/score-fee-hook.js";
import votes from "breakwater/artifacts/test/mocks/DemoVotes.sol/DemoVotes.json" with { type: "json" };
import { network } from "hardhat";

const home = await network.create();
const { ethers } = home;
const [deployer, ...accounts] = await ethers.getSigners();

const parameters = fitToCommittee(await readParameters("localhost"), 4);
const seats = accounts.slice(0, 4).map(({ address }, i) => ({ signer: address, model: modelNames()[i] }));
const committee = committeeOf(seats);

const { tokens, feeds } = await deployDemoAssets(home, { parameters });
const bond = await ethers.getContractAt(["function mint(address, uint256)"], tokens[parameters.bonds.token]);
await bond.mint(deployer, ethers.parseEther("1000000"));

const aave = await deployAaveMarket(home, { id: "Test", tokens, feeds, parameters });
const breakwater = await deployBreakwater(home, { aave, parameters, ...committee });
const [marketId] = await breakwater.oracle.marketIds();

// The example project deploys with an adapter of its own. This one has none, so the call must be refused.
const createAdapters = (plan) => plan.create("MissingAdapter");
const market = { target: aave.pool.target, tokens, feeds, createAdapters };
const refusal = await deployOnMarket(home, { parameters, ...committee, market }).catch(
  ({ message }) => message,
);

const hook = await deployScoreFeeHook(home, {
  oracle: breakwater.oracle,
  marketId,
  feePolicy: { minFee: 100, maxFee: 10_000, blindFee: 500, low: 5_00, high: 50_00 },
  gatePolicy: { enter: 50_00, exit: 25_00, maxScoreAge: 7_200 },
});

const token = await new ethers.ContractFactory(votes.abi, votes.bytecode, deployer).deploy("Votes", "VOTE");
const { governor } = await deployGovernance(home, {
  breakwater,
  token: token.target,
  treasuryFeed: feeds.WETH,
  parameters: await readGovernanceParameters("localhost"),
  wait: (seconds) => ethers.provider.send("evm_increaseTime", [Number(seconds)]),
});

const away = await network.create({ override: { chainId: 8_453 } });
const mirror = await deployMirror(away, { home: breakwater, homeChainId: 31_337n, minDelay: 86_400 });

console.log(
  JSON.stringify({
    members: Number(await breakwater.committee.memberCount()),
    refusal,
    maxFee: Number((await hook.feePolicy()).maxFee),
    isGovernorProposer: await breakwater.timelock.hasRole(ethers.id("PROPOSER_ROLE"), governor),
    hasSameConfiguration: (await mirror.oracle.configDigest()) === (await breakwater.oracle.configDigest()),
    callsToFollow: await followHome(breakwater, mirror),
  }),
);
