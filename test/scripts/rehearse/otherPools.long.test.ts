import { expect } from "chai";
import { network } from "hardhat";
import { serveRpc } from "../../../scripts/demo/stage/rpc.ts";
import { calmHour } from "../../../scripts/deploy/test-prices.ts";
import type { ReplayFeed } from "../../../types/ethers-contracts/index.ts";
import { aPoolWithALoan } from "../../fixtures/adapters/compoundV2World.ts";
import { deployComet } from "../../fixtures/adapters/deployComet.ts";
import { deployMetaMorpho } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { aWorkplace } from "../../fixtures/fork/aWorkplace.ts";

const HOUR = 3_600;
const HISTORY_HOURS = 1_200;
const ROUNDS_AT_ONCE = 300;

const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** Lets weeks pass, with a round an hour. Each feed ends at the price that it had. */
async function passWeeks(feeds: Readonly<Record<string, ReplayFeed>>): Promise<void> {
  const now = await networkHelpers.time.increase((HISTORY_HOURS + 1) * HOUR);

  for (const [symbol, feed] of Object.entries(feeds)) {
    let price = Number(await feed.latestAnswer()) * calmHour(symbol, 0);
    const answers = Array.from({ length: HISTORY_HOURS }, (_, age) =>
      BigInt(Math.round((price /= calmHour(symbol, age)))),
    ).reverse();
    const times = answers.map((_, hour) => now - (HISTORY_HOURS - 1 - hour) * HOUR);

    for (let first = 0; first < HISTORY_HOURS; first += ROUNDS_AT_ONCE)
      await feed.push(
        answers.slice(first, first + ROUNDS_AT_ONCE),
        times.slice(first, first + ROUNDS_AT_ONCE),
      );
  }
}

async function deployFeed(name: string, usd: bigint): Promise<ReplayFeed> {
  const feed = await ethers.deployContract("ReplayFeed", [
    `${name} / USD`,
    8,
    await ethers.provider.getSigner(),
  ]);
  await feed.push([usd * 10n ** 8n], [await networkHelpers.time.latest()]);

  return feed;
}

const nameFeeds = (feeds: Readonly<Record<string, ReplayFeed>>): string[] =>
  Object.entries(feeds).flatMap(([name, { target }]) => ["--feed", `${name}=${target as string}`]);

describe("A rehearsal with drafted parameters, on a source that cannot list a call's slots", function () {
  this.timeout(1_800_000);
  const place = aWorkplace();
  let server: Awaited<ReturnType<typeof serveRpc>>;

  const rehearse = (pool: string, ...options: readonly string[]) =>
    place.rehearse(
      ["--fork", `http://127.0.0.1:${server.port}`, "--pool", pool, ...options],
      "rungs",
      "roles",
      "values",
    );

  before(async () => {
    server = await serveRpc(connection.provider, 0);
  });

  after(async () => {
    await server.close();
    place.remove();
  });

  it("passes on Compound v3", async () => {
    const market = await deployComet(connection);
    await market.upgrade();
    await market.lend(100_000n * 10n ** 6n);
    await market.borrow(await ethers.provider.getSigner(5), { weth: 100n, owed: 10_000n });
    await passWeeks({ WETH: market.weth.feed, WBTC: market.wbtc.feed, USDC: market.base.feed });

    const { passed, failures } = await rehearse(market.address);

    expect(failures).to.deep.equal([]);
    expect(passed).to.deep.equal(["rungs", "roles", "values"]);
  });

  it("passes on Compound v2", async () => {
    const { pool, weth, wbtc, usdc, bnb } = await aPoolWithALoan(connection);
    await passWeeks({ WETH: weth.feed, WBTC: wbtc.feed, USDC: usdc.feed, LINK: bnb.feed });

    const { passed, failures } = await rehearse(pool.address);

    expect(failures).to.deep.equal([]);
    expect(passed).to.deep.equal(["rungs", "roles", "values"]);
  });

  it("takes the role back from a MetaMorpho vault's adapter, and says what it cannot try there", async () => {
    const vault = await deployMetaMorpho(connection);
    await vault.deposit(500_000n * 10n ** 6n);
    await vault.borrow(await ethers.provider.getSigner(5), {
      market: vault.steth,
      held: 100n,
      owed: 10_000n,
    });

    const [ETH, BTC, LINK, USDC] = [
      await deployFeed("ETH", 210n),
      await deployFeed("BTC", 8_000n),
      await deployFeed("LINK", 4n),
      await deployFeed("USDC", 1n),
    ];
    await passWeeks({ WETH: ETH, WBTC: BTC, LINK, USDC });

    const { report, drills, passed } = await rehearse(
      vault.address,
      ...nameFeeds({ ETH, BTC, wstETH: ETH, LINK, USDC }),
    );

    expect(passed).to.deep.equal(["roles"]);
    expect([drills.rungs.outcome, drills.values.outcome]).to.deep.equal(["not run", "not run"]);
    expect(report.gaps.join()).to.contain("LINK cannot be moved");
  });
});
