import { expect } from "chai";
import { aLendingPool } from "../committee/pool/aLendingPool.ts";
import { expectNearly } from "../fixtures/nearly.ts";

const ONE = 10n ** 18n;
const ALL = 2n ** 256n - 1n;

describe("PoolLossFeed", () => {
  it("R12 falls by the share of the debt that the pool writes off, once, and never rises", async () => {
    const { aave, connection, liquidator, borrowers, setPrice } = await aLendingPool([
      { supplies: { WETH: 100 }, borrows: { USDC: 15_500 } },
      { supplies: { WBTC: 3 }, borrows: { USDC: 15_000 } },
    ]);
    const { ethers, networkHelpers } = connection;
    const feed = await ethers.deployContract("PoolLossFeed", [await aave.pool.getAddress()]);
    const latest = async () => (await feed.latestRoundData())[1];
    expect(await latest()).to.equal(ONE);
    await expect(feed.record()).to.be.revertedWithCustomError(feed, "NothingToRecord");
    await networkHelpers.time.increase(600);
    await feed.record();
    expect(await latest()).to.equal(ONE);

    await setPrice("WETH", 100);
    const [weth, usdc] = [aave.tokens["WETH"]!, aave.tokens["USDC"]!];
    await aave.pool.connect(liquidator).liquidationCall(weth, usdc, borrowers[0]!, ALL, false);
    const deficit = await aave.pool.getReserveDeficit(usdc);
    const recording = await feed.record();
    const token = await ethers.getContractAt("DemoToken", await aave.pool.getReserveVariableDebtToken(usdc));
    const debt = await token.totalSupply();
    // USDC has six decimals, the pool's dollar eight.
    await expect(recording)
      .to.emit(feed, "LossRecorded")
      .withArgs(3, deficit * 100n, debt * 100n);
    const after = await latest();
    // 100 WETH at 100 pay 10,000 / 1.05 of 15,500; about 15,000 of debt are left: a quarter is lost.
    expect(after > (70n * ONE) / 100n && after < (76n * ONE) / 100n, String(after)).to.equal(true);
    const exact = (ONE * debt) / (debt + deficit);
    expect(after - exact < ONE / 10n ** 6n && exact - after < ONE / 10n ** 6n).to.equal(true);

    await networkHelpers.time.increase(600);
    await feed.record();
    expect(await latest()).to.equal(after);
    expect((await feed.getRoundData(1))[1]).to.equal(ONE);
    await expect(feed.getRoundData(9)).to.be.revertedWithCustomError(feed, "RoundUnknown").withArgs(9, 4);
  });

  it("R12 records a round without a loss although a price is missing", async () => {
    const { aave, connection, setPrice } = await aLendingPool([
      { supplies: { WETH: 100 }, borrows: { USDC: 1_000 } },
    ]);
    const feed = await connection.ethers.deployContract("PoolLossFeed", [aave.pool]);
    expect(await feed.parts()).to.equal(Object.keys(aave.tokens).length);
    await setPrice("USDC", 0);
    await connection.networkHelpers.time.increase(600);
    await feed.record();
    expect((await feed.latestRoundData()).slice(0, 2)).to.deep.equal([2n, ONE]);
  });

  it("R12 counts a new deficit that follows the cover of a larger one between two recordings", async () => {
    const { aave, connection, lender, liquidator, borrowers, setPrice } = await aLendingPool([
      { supplies: { WETH: 100 }, borrows: { USDC: 15_500 } },
      { supplies: { WETH: 100 }, borrows: { USDC: 15_000 } },
      { supplies: { WBTC: 10 }, borrows: { USDC: 30_000 } },
    ]);
    const { pool, provider, tokens } = aave;
    const [weth, usdc] = [tokens["WETH"]!, tokens["USDC"]!];
    const feed = await connection.ethers.deployContract("PoolLossFeed", [pool]);
    const recorded = async () => {
      await feed.record();
      return Number((await feed.latestRoundData())[1]);
    };
    await setPrice("WETH", 100);
    await pool.connect(liquidator).liquidationCall(weth, usdc, borrowers[0]!, ALL, false);
    const before = await recorded();
    await provider.setAddress(connection.ethers.encodeBytes32String("UMBRELLA"), lender);
    await pool.connect(lender).eliminateReserveDeficit(usdc, await pool.getReserveDeficit(usdc));
    await pool.connect(liquidator).liquidationCall(weth, usdc, borrowers[1]!, ALL, false);
    const deficit = Number(await pool.getReserveDeficit(usdc));
    const token = await connection.ethers.getContractAt(
      "DemoToken",
      await pool.getReserveVariableDebtToken(usdc),
    );
    const debt = Number(await token.totalSupply());
    expect(deficit).to.be.above(5_000e6);
    expectNearly((await recorded()) / before, debt / (debt + deficit), 1e-6);
  });

  it("R12 adds up the losses of all reserves by their prices, and leaves out what is covered", async () => {
    const { aave, connection, lender, liquidator, borrowers, setPrice } = await aLendingPool([
      { supplies: { LINK: 5_000 }, borrows: { WETH: 60 } },
      { supplies: { LINK: 5_000 }, borrows: { WETH: 30 } },
      { supplies: { LINK: 5_000 }, borrows: { DAI: 12_000 } },
      { supplies: { WBTC: 3 }, borrows: { USDC: 15_000 } },
    ]);
    const { ethers, networkHelpers } = connection;
    const { pool, tokens } = aave;
    const reserves = { WETH: [200, 1e18], DAI: [1, 1e18], USDC: [1, 1e6] } as const;
    const feed = await ethers.deployContract("PoolLossFeed", [pool]);
    const latest = async () => Number((await feed.latestRoundData())[1]) / 1e18;
    const liquidate = async (index: number, symbol: keyof typeof reserves) =>
      pool
        .connect(liquidator)
        .liquidationCall(tokens["LINK"]!, tokens[symbol]!, borrowers[index]!, ALL, false);
    const worthOf = async (amountOf: (asset: string) => Promise<bigint>) => {
      let worth = 0;
      for (const [symbol, [price, unit]] of Object.entries(reserves)) {
        worth += (Number(await amountOf(tokens[symbol]!)) / unit) * price;
      }
      return worth;
    };
    const deficits = () => worthOf((asset) => pool.getReserveDeficit(asset));
    const debt = () =>
      worthOf(async (asset) => {
        const token = await pool.getReserveVariableDebtToken(asset);
        return (await ethers.getContractAt("DemoToken", token)).totalSupply();
      });

    await setPrice("LINK", 0.5);
    await liquidate(0, "WETH");
    await liquidate(2, "DAI");
    const lost = await deficits();
    await feed.record();
    let left = (await debt()) / ((await debt()) + lost);
    expectNearly(await latest(), left, 1e-6);

    const provider = await ethers.getContractAt("PoolAddressesProvider", await pool.ADDRESSES_PROVIDER());
    await provider.setAddress(ethers.encodeBytes32String("UMBRELLA"), lender);
    const inWeth = await pool.getReserveDeficit(tokens["WETH"]!);
    await pool.connect(lender).eliminateReserveDeficit(tokens["WETH"]!, inWeth / 2n);
    await networkHelpers.time.increase(600);
    await feed.record();
    expectNearly(await latest(), left, 1e-6);

    const before = await deficits();
    await liquidate(1, "WETH");
    const lostNext = (await deficits()) - before;
    await feed.record();
    left *= (await debt()) / ((await debt()) + lostNext);
    expectNearly(await latest(), left, 1e-6);
  });
});
