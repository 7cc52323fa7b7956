import { expect } from "chai";
import { network } from "hardhat";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { deployComet } from "../fixtures/adapters/deployComet.ts";
import type { CometMarketDouble } from "../fixtures/adapters/deployComet.ts";
import { DAO, GREEN, anExample } from "../fixtures/anExample.ts";
import type { Example } from "../fixtures/anExample.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** The market here has another LTV than the example's, and bands go with their LTV. */
const forAnLtvOf80 = (await readParameters("localhost")).steward["WETH"];

describe("npx breakwater deploy on Compound v3", function () {
  this.timeout(1_800_000);
  let market: CometMarketDouble;
  let example: Example;
  const exampleOn = async ({
    address,
    configurator,
    proxyAdmin,
    base,
    weth,
    wbtc,
    deployer,
  }: CometMarketDouble) => {
    await base.token.mint(deployer, 10_000n * 10n ** 6n);
    const reserve = ({ address: token, feedAddress: feed }: typeof weth, decimals: number) => ({
      token,
      feed,
      decimals,
    });
    return anExample(connection, "compound", {
      steward: { WETH: { ...forAnLtvOf80, minContributorsToLoosen: 3 } },
      comet: {
        market: address,
        configurator: configurator.target,
        proxyAdmin: proxyAdmin.target,
        pauseGuardian: DAO,
      },
      reserves: {
        WETH: { ...reserve(weth, 18), ltvBps: 80_00, liquidationThresholdBps: 85_00 },
        WBTC: reserve(wbtc, 8),
        USDC: reserve(base, 6),
      },
    });
  };
  before(async () => {
    market = await deployComet(connection);
    example = await exampleOn(market);
  });
  after(() => example.close());

  it("refuses a rung that Compound lacks, and a policy for the lent token, before it sends anything", async () => {
    const sent = await market.deployer.getNonce();
    const rung = { enterBps: 75_00, exitBps: 57_00, dwell: 3, minContributors: 3 };
    example.edit(({ guardian }) => (guardian["WETH"]!.rungs["ltvZero"] = rung));
    expect(await example.deploy("deployer").catch(String)).to.contain(
      "guardian.WETH.rungs.ltvZero is not possible on Compound v3",
    );
    example.edit(({ guardian }) => {
      guardian["WETH"]!.rungs["ltvZero"] = null;
      guardian["USDC"] = guardian["WETH"];
    });
    expect(await example.deploy("deployer").catch(String)).to.contain("USDC is no collateral of this market");
    example.edit(({ guardian }) => delete guardian["USDC"]);
    expect(await market.deployer.getNonce()).to.equal(sent);
  });

  /** The cap falls from 1,000 tokens in steps of 0.9. */
  async function expectFineStepRefused(): Promise<void> {
    const sound = { ...forAnLtvOf80!, minContributorsToLoosen: 3 };
    const supplyCap = { ...sound.ltv, anchorTokens: 1_000, tightenStepBps: 9, loosenStepBps: 9 };
    const bands = sound.bands.map((band) => ({ ...band, supplyCapTokens: 990 }));

    example.edit(({ steward }) => (steward["WETH"] = { ...sound, supplyCap, bands }));
    const said = await example.deploy("deployer").catch(String);
    example.edit(({ steward }) => (steward["WETH"] = sound));

    expect(said).to.contain("steward.WETH.supplyCap.tightenStepBps (9) is finer than the protocol's unit");
  }

  it("refuses a cap's step of less than a token", expectFineStepRefused);

  it("writes the DAO a proposal that goes through, and is then live as reviewed", async () => {
    expect(await example.deploy("deployer"))
      .to.contain("every call goes through")
      .and.contain("hooks 150)")
      .and.contain("about 6,000,000 gas");
    expect(await example.check().catch(String)).to.contain(
      "pause adapter.pause guardian is false, reviewed true",
    );
    await example.sign();
    expect(await example.check()).to.match(GREEN);
    expect(await market.comet.pauseGuardian()).to.equal(example.addressOf("CometV3HoldingAdapter"));
  });

  it("refuses that step as a change of the live policy too", expectFineStepRefused);

  it("tells the nodes to read the market's loans as Compound's", async () => {
    const { pools } = await example.configure();
    expect(pools.map(({ pool, protocol }) => [pool, protocol])).to.deep.equal([
      [market.address.toLowerCase(), "comet"],
    ]);
  });

  it("adds a collateral, and replaces the steward's adapter after the DAO has changed the market's factory", async () => {
    const before = example.addressOf("CometV3CollateralAdapter");
    await market.configurator.setFactory(market.address, await ethers.deployContract("CometFactoryDouble"));
    example.edit(({ guardian }) => (guardian["WBTC"] = guardian["WETH"]));
    await example.deploy("deployer");
    expect(await example.sign()).to.include("Admit the collateral adapter as market admin");
    await networkHelpers.time.increase(3 * 86_400);
    await example.deploy("deployer");
    expect(await example.check())
      .to.match(GREEN)
      .and.contain("ok    market and policies of WBTC");
    expect(example.addressOf("CometV3CollateralAdapter")).not.to.equal(before);
  });

  it("shares the market admins' contract with a second market of the chain", async () => {
    const second = await exampleOn(await deployComet(connection, { beside: market }));
    try {
      await second.deploy("deployer");
      expect((await second.sign()).join()).not.to.contain("several market admins");
      expect(second.addressOf("CometMarketAdmins")).to.equal(example.addressOf("CometMarketAdmins"));
      for (const one of [second, example]) expect(await one.check()).to.match(GREEN);
    } finally {
      await second.close();
    }
  });
});
