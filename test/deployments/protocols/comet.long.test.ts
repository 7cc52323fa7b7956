import { expect } from "chai";
import type { ExampleFile } from "../../fixtures/anExample.ts";
import { anExampleOnComet } from "../../fixtures/examplesOnProtocols.ts";
import type { StewardParameters } from "../../../scripts/planning/schemas/policies.ts";
import { OLD_RECORD, replaceAcrossFreeze } from "../earlier.ts";
import { RECORD, aPlace } from "../place.ts";
import { testLife } from "./life.ts";
import { PROTOCOLS } from "./table.ts";

const TOO_FINE = "steward.WETH.supplyCap.tightenStepBps (9) is finer than the protocol's unit";

/** The cap falls from 1,000 tokens in steps of 0.9. */
function addFineStep({ steward }: ExampleFile): void {
  const sound = steward["WETH"] as StewardParameters;
  const supplyCap = { ...sound.ltv, anchorTokens: 1_000, tightenStepBps: 9, loosenStepBps: 9 };
  const bands = sound.bands.map((band) => ({ ...band, supplyCapTokens: 990 }));

  steward["WETH"] = { ...sound, supplyCap, bands };
}

describe("A deployment on Compound v3", function () {
  this.timeout(600_000);
  const { loadNew, loadLive } = testLife(PROTOCOLS.comet);

  it("makes the holding adapter the pause guardian", async () => {
    const { world, readAddress } = await loadLive();

    expect(await world.comet.pauseGuardian()).to.equal(readAddress("CometV3HoldingAdapter"));
  });

  it("adds a collateral, and replaces the steward's adapter after the DAO has changed the market's factory", async () => {
    const { world, ethers, edit, deploy, readAddress, ...place } = await loadLive();
    const before = readAddress("CometV3CollateralAdapter");
    await world.configurator.setFactory(world.address, await ethers.deployContract("CometFactoryDouble"));
    edit(({ guardian }) => (guardian["WBTC"] = guardian["WETH"]));

    await deploy("deployer");
    expect(await place.executeProposal()).to.include("Admit the collateral adapter as market admin");
    await place.waitForTimelock();
    await deploy("deployer");

    expect(await place.expectLive()).to.contain("ok    market and policies of WBTC");
    expect(readAddress("CometV3CollateralAdapter")).not.to.equal(before);
  });

  it("gets a successor of the steward whose cuts install no other version of the market", async () => {
    const place = await loadLive();
    const { address, weth, comet, dao, factory } = place.world;
    const { ethers, readAddress, actAs } = place;
    await replaceAcrossFreeze(place, ["CollateralSteward", "PauseGuardian"]);
    await comet.connect(dao).pause(false, false, false, false, false);

    const id = "CometV3CollateralAdapter";
    const adapter = await ethers.getContractAt(id, readAddress(id), await actAs("CollateralSteward"));
    const { parameters } = await adapter.collateralState(address, weth.address);
    const { liquidationThresholdBps, supplyCap, borrowCap } = parameters;
    const cut = { ltvBps: 79_00, liquidationThresholdBps, supplyCap, borrowCap };
    await adapter.write.staticCall(address, weth.address, cut, 0);

    await factory.setVersion(await ethers.deployContract("CometNextFactoryDouble"));
    await expect(adapter.write(address, weth.address, cut, 0)).to.be.revertedWithCustomError(
      adapter,
      "MarketHeld",
    );
  });

  it("shares the market admins' contract with a second market, which cannot upgrade the first", async () => {
    const first = await loadLive();
    const { example } = await anExampleOnComet(first.connection, { beside: first.world });
    const second = aPlace(first.connection, example);

    try {
      second.write(OLD_RECORD, first.read(RECORD));
      expect(await second.findRefusal((file) => (file["upgrades"] = "old"))).to.contain(
        "is no deployment on the pool",
      );

      await second.deploy("deployer");
      expect((await second.executeProposal()).join()).not.to.contain("several market admins");
      expect(second.readAddress("CometMarketAdmins")).to.equal(first.readAddress("CometMarketAdmins"));
      for (const place of [second, first]) await place.expectLive();
    } finally {
      await second.close();
    }
  });

  it("refuses a cap's step of less than a token, as a change and in a new deployment", async () => {
    for (const load of [loadLive, loadNew])
      expect(await (await load()).findRefusal(addFineStep)).to.contain(TOO_FINE);
  });

  it("refuses a rung that Compound lacks, and a policy for the lent token", async () => {
    const { findRefusal } = await loadNew();
    const rung = { enterBps: 75_00, exitBps: 57_00, dwell: 3, minContributors: 3 };

    expect(await findRefusal(({ guardian }) => (guardian["WETH"]!.rungs["ltvZero"] = rung))).to.contain(
      "guardian.WETH.rungs.ltvZero is not possible on Compound v3",
    );
    expect(await findRefusal(({ guardian }) => (guardian["USDC"] = guardian["WETH"]))).to.contain(
      "USDC is no collateral of this market",
    );
  });
});
