import { expect } from "chai";
import { network } from "hardhat";
import { deployComet } from "../fixtures/adapters/deployComet.ts";
import { expectNearly } from "../fixtures/nearly.ts";

const USDC = 10n ** 6n;
const MONTH = 30 * 86_400;
const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** Two borrowers at 200 USD a WETH. The first one's loan is bad below 162. */
const fixture = async () => {
  const market = await deployComet(connection);
  const { address, base, borrow, comet, lend, weth } = market;
  const [, , buyer, bad, good] = await ethers.getSigners();
  await lend(200_000n * USDC);
  await borrow(bad!, { weth: 100n, owed: 15_500n });
  await borrow(good!, { weth: 800n, owed: 60_000n });
  // Reserves, as a market has them.
  await base.token.mint(address, 50_000n * USDC);
  await base.token.mint(buyer!, 1_000_000n * USDC);
  await base.token.connect(buyer).approve(address, 1_000_000n * USDC);
  const feed = await ethers.deployContract("CometLossFeed", [address]);
  const setPrice = async (usd: bigint) =>
    weth.feed.push([usd * 10n ** 8n], [(await networkHelpers.time.latest()) + 1]);
  return {
    ...market,
    buyer: buyer!,
    feed,
    setPrice,
    absorb: () => comet.absorb(buyer!, [bad!]),
    /** What the market has of it, or one part in so many, at its price. */
    buy: async (part = 1n) => {
      const worth = ((await comet.getCollateralReserves(weth.address)) * 10n ** 12n) / part;
      const quoted = await comet.quoteCollateral(weth.address, 10n ** 12n);
      await comet.connect(buyer).buyCollateral(weth.address, 0, worth / quoted, buyer!);
    },
    /** The share of the debt that the feed has lost, after another recording. */
    record: async () => {
      await networkHelpers.time.increase(600);
      await feed.record();
      return 1 - Number((await feed.latestRoundData())[1]) / 1e18;
    },
  };
};

/** 100 WETH at 100 are sold at 4.2 % less: 9,580 of 15,500 come back, and 60,000 are still owed. */
const LOST = 5_920 / 65_920;

describe("CometLossFeed", () => {
  it("says how many collaterals a recording reads", async () => {
    const { feed, comet } = await networkHelpers.loadFixture(fixture);
    expect(await feed.parts()).to.equal(await comet.numAssets());
  });

  it("R12 falls by what the reserves lose on an absorbed account, whether its collateral is sold or not", async () => {
    for (const isSold of [false, true]) {
      const { absorb, buy, feed, record, setPrice } = await networkHelpers.loadFixture(fixture);
      expect(await record()).to.equal(0);
      await setPrice(100n);
      expect(await record(), "a price alone is no loss").to.equal(0);
      await absorb();
      if (isSold) await buy();
      await expect(feed.record(), "at once, since it is a loss").to.emit(feed, "LossRecorded");
      expectNearly(await record(), LOST, 1e-4);
      if (!isSold) await buy();
      expectNearly(await record(), LOST, 1e-4);
    }
  });

  it("R12 does not follow the price of collateral that the market holds", async () => {
    const { absorb, buy, record, setPrice } = await networkHelpers.loadFixture(fixture);
    await setPrice(100n);
    await absorb();
    for (const usd of [100n, 90n, 150n, 80n, 100n]) {
      await setPrice(usd);
      expectNearly(await record(), LOST, 1e-4);
    }
    await buy();
    expectNearly(await record(), LOST, 1e-4);
  });

  it("R12 counts the same loss on a sale after a fall, whenever somebody records before it", async () => {
    // One bit for each moment: at 170, 168 and 166 USD. Some record at 100 too.
    for (let moments = 0; moments < 8; moments++) {
      const { absorb, buy, comet, record, setPrice } = await networkHelpers.loadFixture(fixture);
      const reserves = await comet.getReserves();
      await setPrice(170n);
      await absorb();
      for (const [bit, usd] of [168n, 166n, 100n].entries()) {
        if ((moments >> bit) & 1) await record();
        await setPrice(usd);
      }
      if (moments % 3 === 1) await record();
      await buy();
      const lost = Number((reserves - (await comet.getReserves())) / USDC);
      expect(lost).to.be.above(6_000);
      expectNearly(await record(), lost / (60_000 + lost), 1e-4);
    }
  });

  it("R12 sets a gain off only once where an absorbed account had two collaterals", async () => {
    const { borrow, buy, buyer, comet, record, setPrice, wbtc } = await networkHelpers.loadFixture(fixture);
    const mixed = (await ethers.getSigners())[5]!;
    await borrow(mixed, { weth: 100n, wbtc: 1n, owed: 21_000n });
    await record();
    const reserves = await comet.getReserves();

    await setPrice(170n);
    await comet.absorb(buyer, [mixed]);
    expect(await record(), "a gain so far").to.equal(0);

    await setPrice(100n);
    await buy();
    // 8,000 USD, less the discount of 6 %.
    await comet.connect(buyer).buyCollateral(wbtc.address, 0, 7_520n * USDC, buyer);

    const lost = Number((reserves - (await comet.getReserves())) / USDC);
    expectNearly(await record(), lost / (75_500 + lost), 1e-4);
  });

  it("R12 books collateral that the market held before the feed at its price then", async () => {
    const { absorb, address, buy, setPrice } = await networkHelpers.loadFixture(fixture);
    await setPrice(100n);
    await absorb();
    const feed = await ethers.deployContract("CometLossFeed", [address]);
    await setPrice(50n);
    await buy();
    await feed.record();
    expectNearly(Number((await feed.latestRoundData())[1]) / 1e18, 60_000 / (60_000 + 9_580 / 2), 1e-4);
  });

  it("R12 counts in full what else is lost while collateral is seized, held and sold", async () => {
    const { absorb, borrow, buy, comet, dao, feed, record, setPrice } =
      await networkHelpers.loadFixture(fixture);
    const [, , buyer, , , other] = await ethers.getSigners();
    await borrow(other!, { weth: 100n, owed: 15_500n });
    await setPrice(100n);
    await absorb();
    let left = 75_500 / (75_500 + 5_920);
    expectNearly(await record(), 1 - left, 1e-4);
    await comet.absorb(buyer!, [other!]);
    left *= 60_000 / 65_920;
    expectNearly(await record(), 1 - left, 1e-4);
    for (const happens of [() => Promise.resolve(), () => buy(2n), () => buy()]) {
      await happens();
      await comet.connect(dao).withdrawReserves(dao, 6_000n * USDC);
      await expect(feed.record()).to.emit(feed, "LossRecorded");
      left *= 60_000 / 66_000;
      expectNearly(await record(), 1 - left, 1e-4);
    }
  });

  it("R12 stays where it is while everybody pays interest", async () => {
    const { record } = await networkHelpers.loadFixture(fixture);
    for (let month = 0; month < 12; month++) {
      await networkHelpers.time.increase(MONTH);
      expect(await record()).to.equal(0);
    }
  });

  it("R12 is not diluted by what somebody borrows for one transaction", async () => {
    const { absorb, address, base, comet, feed, record, setPrice, wbtc } =
      await networkHelpers.loadFixture(fixture);
    await record();
    await setPrice(100n);
    await absorb();
    const bundle = await ethers.deployContract("AtomicBundle");
    await bundle.fund(wbtc.token, 40n * 10n ** 8n, address);
    await bundle.fund(base.token, USDC, address);
    const act = (data: string) => ({ target: address, data });
    const { interface: calls } = comet;
    await bundle.run([
      act(calls.encodeFunctionData("supply", [wbtc.address, 40n * 10n ** 8n])),
      act(calls.encodeFunctionData("withdraw", [base.address, 150_000n * USDC])),
      { target: feed, data: feed.interface.encodeFunctionData("record") },
      act(calls.encodeFunctionData("supply", [base.address, 150_001n * USDC])),
      act(calls.encodeFunctionData("withdraw", [wbtc.address, 40n * 10n ** 8n])),
    ]);
    // The bad loan still counts among the debt of the last recording.
    expectNearly(await record(), 5_920 / (75_500 + 5_920), 1e-4);
  });

  it("R12 counts no withdrawal of reserves that the governor notes, and nobody else's note", async () => {
    const { buyer, comet, dao, feed, record } = await networkHelpers.loadFixture(fixture);
    await comet.connect(dao).withdrawReserves(dao, 10_000n * USDC);
    await expect(feed.connect(dao).noteWithdrawal(10_000n * USDC))
      .to.emit(feed, "WithdrawalNoted")
      .withArgs(10_000n * USDC);
    expect(await record()).to.equal(0);
    await expect(feed.connect(buyer).noteWithdrawal(1n))
      .to.be.revertedWithCustomError(feed, "OnlyGovernor")
      .withArgs(buyer, dao);
    await comet.connect(dao).withdrawReserves(dao, 10_000n * USDC);
    expectNearly(await record(), 10_000 / 85_500, 1e-4);
  });

  it("takes no round for next to nothing soon after another, and counts it later", async () => {
    const { comet, dao, feed, record } = await networkHelpers.loadFixture(fixture);
    await record();
    await comet.connect(dao).withdrawReserves(dao, 7n * USDC);
    await expect(feed.record()).to.be.revertedWithCustomError(feed, "NothingToRecord");
    expectNearly(await record(), 7 / 75_507, 1e-6);
  });
});
