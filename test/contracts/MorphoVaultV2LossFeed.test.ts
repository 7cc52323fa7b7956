import { expect } from "chai";
import { network } from "hardhat";
import { morphoPrice } from "../fixtures/adapters/deployMetaMorpho.ts";
import { deployVaultV2 } from "../fixtures/adapters/deployVaultV2.ts";
import { expectNearly } from "../fixtures/nearly.ts";

const USDC = 10n ** 6n;
const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** The vault lends against wstETH at 210 USD, where 100,000 are owed. The feed is older than the vault's first loan. */
const fixture = async () => {
  const world = await deployVaultV2(connection);
  const { address, borrow, lend, morpho, steth, usdc } = world;
  const feed = await ethers.deployContract("MorphoVaultV2LossFeed", [address]);
  await lend(steth, 200_000n * USDC);
  const [, , , liquidator, good, bad] = await ethers.getSigners();
  await borrow(good!, { market: steth, held: 2_000n, owed: 83_000n });
  await borrow(bad!, { market: steth, held: 100n, owed: 17_000n });
  await usdc.mint(liquidator!, 100_000n * USDC);
  await usdc.connect(liquidator).approve(morpho, 100_000n * USDC);
  /** The share of the debt that the feed has lost, after another recording. */
  const record = async () => {
    await networkHelpers.time.increase(600);
    await feed.record();
    return 1 - Number((await feed.latestRoundData())[1]) / 1e18;
  };
  await record();
  /** wstETH falls to 147 USD, and Morpho writes off 2,917 of 17,000. */
  const lose = async () => {
    await steth.oracle.setPrice(morphoPrice(147n));
    await morpho.connect(liquidator).liquidate(steth.params, bad!, 100n * 10n ** 18n, 0, "0x");
  };
  return { ...world, feed, record, lose };
};

const LOST = 2_917 / 85_917;

describe("MorphoVaultV2LossFeed", () => {
  it("R12 falls by the share of the debt that Morpho writes off, once", async () => {
    const { record, lose } = await networkHelpers.loadFixture(fixture);
    expect(await record()).to.equal(0);
    await lose();
    const lost = await record();
    expectNearly(lost, LOST, 1e-4);
    expect(await record()).to.equal(lost);
  });

  it("R12 counts a market once that the vault reaches in two ways, and passes over an unknown way", async () => {
    const { feed, record, lose, addRoute, toV1 } = await networkHelpers.loadFixture(fixture);
    expect(await feed.parts()).to.equal(1n);
    await addRoute(await (await ethers.deployContract("UnknownRouteDouble")).getAddress());
    await addRoute(toV1);
    expect(await feed.parts()).to.equal(2n);
    await record();
    await lose();
    expectNearly(await record(), LOST, 1e-4);
  });

  it("R12 counts a loss although the curator has removed the way to its market since", async () => {
    const { feed, record, lose, curate, vault, route } = await networkHelpers.loadFixture(fixture);
    await lose();
    await curate(vault.interface.encodeFunctionData("removeAdapter", [route]));
    expect(await feed.parts()).to.equal(0n);
    expectNearly(await record(), LOST, 1e-4);
  });
});
