import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { createPoolReaders } from "../../../committee/pool/pools.ts";
import { Simulation } from "../../../committee/scoring/scores/pool/simulate.ts";
import { deployComet } from "../../fixtures/adapters/deployComet.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { NEVER, aBorrowerStore } from "./aLendingPool.ts";

const USDC = 10n ** 6n;
const DAY = 86_400;

/** At 200 USD a WETH and 8,000 a WBTC. */
const STORIES = [
  { weth: 100n, wbtc: 0n, owed: 15_500n },
  { weth: 60n, wbtc: 1n, owed: 14_500n },
  { weth: 50n, wbtc: 0n, owed: 3_000n },
  { weth: 50n, wbtc: 0n, owed: 6_000n },
];

/** A market a month after its borrowers came. */
async function aMarket() {
  const connection = await network.create();
  const { ethers, networkHelpers, provider } = connection;
  const world = await deployComet(connection);
  const { address, borrow, lend } = world;
  await lend(200_000n * USDC);
  const [, , buyer, lender, ...borrowers] = await ethers.getSigners();
  for (const [i, story] of STORIES.entries()) await borrow(borrowers[i]!, story);
  await networkHelpers.time.increase(30 * DAY);
  await networkHelpers.mine(200);

  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  const selector = ethers.id("userBasic(address)").slice(2, 10);
  const asked: string[][] = [];
  const rpc = hardhatRpc(provider, 31_337, (method, params) => {
    const accounts = [...JSON.stringify(params).matchAll(new RegExp(`${selector}0{24}(.{40})`, "g"))];
    if (method === "eth_call" && accounts.length > 0)
      asked.push(accounts.map(([, account]) => `0x${account}`));
  });
  const store = aBorrowerStore();
  /** A node that has just started. */
  const start = (assets: Readonly<Record<string, { feed: string; depthUsd: number }>> = {}) => {
    const pools = [{ pool: address, protocol: "comet", assets }];
    const config = aConfig({ chain: { multicall }, pools });
    const [reader] = createPoolReaders({ config, rpc, store, log: silentLogger });
    return async () => (await reader!.read(await rpc.head(NEVER), NEVER)).book!;
  };
  return { ...world, asked, borrowers, buyer: buyer!, connection, lender: lender!, start };
}

describe("The loans of a Compound v3 market", () => {
  it("are what the market itself says, and after a restart only those are read that changed", async () => {
    const { address, asked, base, borrowers, comet, lender, start, wbtc, weth } = await aMarket();
    const read = start();
    const expectSaid = async ({ loans }: Awaited<ReturnType<typeof read>>) => {
      const said = borrowers.slice(0, STORIES.length).map(async (who, i) => ({
        borrower: lowerHex(who.address),
        held: [Number(STORIES[i]!.weth) * 200, Number(STORIES[i]!.wbtc) * 8_000].filter((usd) => usd > 0),
        owed: Number(await comet.borrowBalanceOf(who)) / 1e6,
      }));
      const own = loans.map(({ borrower, collateral, debt }) => ({
        borrower,
        held: collateral.map(({ usd }) => usd),
        owed: debt[0]!.usd,
      }));
      expect(own).to.have.deep.members(await Promise.all(said));
    };
    const first = await read();
    expect(first.disagreeing).to.deep.equal([]);
    expect(first.assets.map(({ asset }) => asset)).to.deep.equal(
      [base, weth, wbtc].map((one) => lowerHex(one.address)),
    );
    await expectSaid(first);
    expect(first.loans[0]!.debt[0]!.usd).to.be.greaterThan(15_510);

    await base.token.connect(borrowers[1]).approve(address, 500n * USDC);
    await comet.connect(borrowers[1]).supply(base.address, 500n * USDC);
    asked.length = 0;
    const restarted = start();
    const second = await restarted();
    expect(asked[0]).to.deep.equal([lowerHex(borrowers[1]!.address)]);
    expect(second.disagreeing).to.deep.equal([]);
    await expectSaid(second);

    // Comet names only the receiver of base that the sender borrows for it.
    await comet.connect(borrowers[2]).transferAsset(lender, base.address, 1_000n * USDC);
    expect((await restarted()).disagreeing).to.include(lowerHex(address));
    const third = await restarted();
    expect(third.disagreeing).to.deep.equal([]);
    await expectSaid(third);
  });

  it("are worth what the feed of the lent asset says, where the market does not count in dollars", async () => {
    const { base, connection, start } = await aMarket();
    const feed = await connection.ethers.deployContract("ReplayFeed", ["ETH / USD", 18, base.feed.runner]);
    await feed.push([2_000n * 10n ** 18n], [await connection.networkHelpers.time.latest()]);
    const own = await start()();
    const inUsd = await start({ [base.address]: { feed: await feed.getAddress(), depthUsd: 0 } })();
    const totals = [own, inUsd].map(({ loans }) =>
      loans.map(({ collateral, debt }) => [...collateral, ...debt].reduce((sum, { usd }) => sum + usd, 0)),
    );
    expect(totals[0]).to.have.length(STORIES.length);
    totals[0]!.forEach((usd, i) => {
      expectNearly(totals[1]![i], 2_000 * usd, 1);
    });
  });

  it("are absorbed in a simulation if the market calls them liquidatable, and lose what its reserves lose", async () => {
    const { address, base, borrowers, buyer, comet, connection, start, wbtc, weth } = await aMarket();
    const { assets, calls, loans } = await start()();
    const everybody = assets.map(() => ({ depthUsd: 1e15, gasUsd: 0 }));
    const fallen = [1, 0.7, 0.7];
    const day = new Simulation(loans, everybody, calls).run(Float64Array.from([...fallen, ...fallen]));
    const absorbed = [...loans.keys()].filter((i) => day.takenOf[i]! > 0);
    const lostOf = new Map(absorbed.map((i) => [loans[i]!.borrower, day.lostOf[i]!]));

    const now = await connection.networkHelpers.time.latest();
    await weth.feed.push([140_00000000n], [now]);
    await wbtc.feed.push([5_600_00000000n], [now]);
    await base.token.mint(buyer, 100_000n * USDC);
    await base.token.connect(buyer).approve(address, 100_000n * USDC);
    const losses: number[] = [];
    for (const who of borrowers.slice(0, STORIES.length)) {
      const isAbsorbed = await comet.isLiquidatable(who);
      expect(lostOf.has(lowerHex(who.address))).to.equal(isAbsorbed);
      if (!isAbsorbed) continue;
      const before = await comet.getReserves();
      await comet.absorb(buyer, [who]);
      for (const { address: asset } of [weth, wbtc]) {
        const whole = await comet.getCollateralReserves(asset);
        if (whole === 0n) continue;
        const million = 10n ** 6n * USDC;
        const price = (whole * million) / (await comet.quoteCollateral(asset, million)) - 1n;
        await comet.connect(buyer).buyCollateral(asset, 0, price, buyer);
      }
      const lost = Number(before - (await comet.getReserves())) / 1e6;
      expectNearly(lostOf.get(lowerHex(who.address)), Math.max(0, lost), 0.01);
      losses.push(lost);
    }
    expect(losses.map((usd) => Math.sign(usd))).to.deep.equal([1, 1, -1]);
  });
});
