import { expect } from "chai";
import { network } from "hardhat";
import { morphoPrice } from "../fixtures/adapters/deployMetaMorpho.ts";
import { deployVaultV2, marketData } from "../fixtures/adapters/deployVaultV2.ts";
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

  it("P7 counts the vault's share of a market, with its part of what a MetaMorpho vault has lent there", async () => {
    const { record, lose, addRoute, toV1, lend, link, v1, borrow, deployer } =
      await networkHelpers.loadFixture(fixture);
    // Of 800,000 against wstETH the vault has 200,000 itself, and a third of the MetaMorpho vault's 600,000.
    await v1.deposit(400_000n * USDC);
    await addRoute(toV1);
    await lend("v1", 200_000n * USDC);
    await lend(link, 100_000n * USDC);
    await borrow(deployer, { market: link, held: 50_000n, owed: 50_000n });
    await record();
    await lose();
    expectNearly(await record(), 2_917 / 2 / (2_917 / 2 + 83_000 / 2 + 50_000), 1e-4);
  });

  it("P7 stays where it is when a market loses that the vault has left since the last recording", async () => {
    const { record, lose, v1, vault, allocator, route, steth, link, lend, borrow, deployer } =
      await networkHelpers.loadFixture(fixture);
    await lend(link, 100_000n * USDC);
    await borrow(deployer, { market: link, held: 50_000n, owed: 50_000n });
    await record();
    await v1.deposit(400_000n * USDC);
    await vault.connect(allocator).deallocate(route, marketData(steth), 200_000n * USDC);
    await lose();
    // What is left there is the interest of a few minutes.
    expectNearly(await record(), 0, 1e-6);
  });

  it("R12 leaves out the markets of another Morpho Blue", async () => {
    const { feed, addRoute } = await networkHelpers.loadFixture(fixture);
    await addRoute((await deployVaultV2(connection)).toV1);
    expect(await feed.parts()).to.equal(1n);
  });

  it("R12 counts a loss although the curator has removed the way to its market since", async () => {
    const { feed, record, lose, curate, vault, route } = await networkHelpers.loadFixture(fixture);
    await lose();
    await curate(vault.interface.encodeFunctionData("removeAdapter", [route]));
    expect(await feed.parts()).to.equal(0n);
    expectNearly(await record(), LOST, 1e-4);
  });
});
