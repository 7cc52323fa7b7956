import { expect } from "chai";
import { parseEther } from "ethers";
import type { Result } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { scoreDangers, scoreProposal } from "../../../../committee/proposals/score.ts";
import { snapshotNewProposal } from "../../../../committee/proposals/snapshot.ts";
import { deployComet } from "../../../fixtures/adapters/deployComet.ts";
import { simulated } from "./aSimulatedMarket.ts";
import type { Call } from "./aSimulatedMarket.ts";
import { address, call } from "../aProposal.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const REBUILD = "deployAndUpgradeTo(address,address)";

async function aComet() {
  const world = await deployComet(connection);
  const { address: comet, configurator, proxyAdmin, weth, dao } = world;
  const set = (name: string, ...args: unknown[]): Call => [
    configurator.target as string,
    call(name, comet, ...args),
  ];
  return {
    ...world,
    set,
    cap: set("updateAssetSupplyCap(address,address,uint128)", weth.address, parseEther("2000")),
    rebuild: (builder = configurator.target): Call => [
      proxyAdmin.target as string,
      call(REBUILD, builder, comet),
    ],
    tell: (...calls: Call[]) => simulated(connection, calls, { executor: dao.address, pools: [comet] }),
  };
}

describe("A rebuild of a Compound v3 market", () => {
  const load = () => networkHelpers.loadFixture(aComet);

  it("is told by the setting that differs, and is Low only by a configurator that is known", async () => {
    const { tell, cap, rebuild, configurator } = await load();
    const { class: found, does, unchecked, snapshot } = await tell(cap, rebuild());
    const contracts = { [lowerHex(configurator.target as string)]: { verified: true } };

    expect([found, does.length]).to.deep.equal(["Elevated", 2]);
    expect(does.join()).to.contain("from 1,000,000,000,000,000,000,000 units to 2,000,");
    expect(unchecked[0]).to.equal("Only the configurator of call 2 itself says that the DAO governs it.");
    expect(
      scoreProposal({
        ...snapshot,
        contracts: snapshotNewProposal({ dao: "", actions: [], contracts }).contracts,
      }).scoreBps,
    ).to.equal(0);
  });

  it("compares the price of a new feed with that of the old one", async () => {
    const { tell, rebuild, configurator, address: comet, weth, deployer } = await load();
    const feed = await ethers.deployContract("ReplayFeed", ["ETH", 8, deployer]);
    await feed.connect(deployer).push([1.12e8], [await networkHelpers.time.latest()]);

    const settings = ((await configurator.getConfiguration(comet)) as unknown as Result).toArray(true);
    const swap = (value: unknown): unknown =>
      Array.isArray(value) ? value.map(swap) : value === weth.feedAddress ? feed.target : value;
    await configurator.setConfiguration(comet, swap(settings) as never);

    const told = await tell(rebuild());

    expect(told.does.join()).to.match(/the price of \S+ from [\d,]+ to 1\.12/);
    expect(told.class).to.equal("Strict");
  });

  it("shows what somebody had put into the configurator before", async () => {
    const { tell, cap, rebuild, configurator, address: comet } = await load();
    await configurator.setPauseGuardian(comet, address(0xbad));
    const told = await tell(cap, rebuild());
    expect([told.class, told.does[0]?.includes("as its guardian")]).to.deep.equal(["Strict", true]);
  });

  it("is new code if the factory is another one, by this proposal or an earlier call", async () => {
    const { tell, set, rebuild, configurator, address: comet } = await load();
    const next = await ethers.deployContract("CometNextFactoryDouble");
    expect((await tell(set("setFactory(address,address)", next.target), rebuild())).class).to.equal("Strict");
    await configurator.setFactory(comet, next);
    const told = await tell(rebuild());
    expect([told.class, told.simulation.rebuilt?.[0]?.isSameCode]).to.deep.equal(["Strict", false]);
  });

  it("is new code by a stranger's configurator, although that builds the same now", async () => {
    const { tell, rebuild, configurator, address: comet, deployer } = await load();
    const foreign = await ethers.deployContract("CometConfiguratorDouble", [deployer]);
    await foreign.setConfiguration(
      comet,
      ((await configurator.getConfiguration(comet)) as unknown as Result).toArray(true) as never,
    );
    await foreign.setFactory(comet, await configurator.factory(comet));
    const told = await tell(rebuild(foreign.target));
    expect([told.class, told.simulation.rebuilt?.[0]?.isSameCode]).to.deep.equal(["Strict", true]);
  });

  it("cannot be left out unseen: the simulation contradicts the setting", async () => {
    const { tell, cap } = await load();
    const told = await tell(cap);
    expect(told.does[0]).to.match(
      /^Says that it sets the supply cap .* but in the simulation that is 1,000,/,
    );
    expect([told.class, told.unchecked[0]]).to.deep.equal(["Elevated", "The simulation contradicts call 1."]);
  });

  it("is no new code without a chain only by Compound's configurator, or by the one that built the running code", () => {
    const scoreOf = (builder: string, more = {}) =>
      scoreDangers(
        snapshotNewProposal({
          dao: "DAO",
          actions: [{ target: address(0xad), calldata: call(REBUILD, builder, address(0xc0)) }],
          ...more,
        }),
      ).scoreBps;
    const known = { precedent: { settings: { [`${address(0xc0)} builder`]: String(0xcf) } } };
    const scores = [
      scoreOf("0x316f9708bb98af7da9c68c1c3b5e79039cd336e3"),
      scoreOf(address(0xcf), known),
      scoreOf(address(0xcf)),
    ];
    expect(scores).to.deep.equal([0, 0, 37_46]);
  });
});
