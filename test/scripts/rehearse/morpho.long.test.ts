import { expect } from "chai";
import { ZeroAddress } from "ethers";
import type { DrillName, DrillReport } from "../../../scripts/rehearse/types.ts";
import type { ReplayFeed } from "../../../types/ethers-contracts/index.ts";
import { deployMetaMorpho } from "../../fixtures/adapters/deployMetaMorpho.ts";
import type { MetaMorphoVault } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { deployVaultV2 } from "../../fixtures/adapters/deployVaultV2.ts";
import { addUnreadRoute } from "../../fixtures/adapters/unreadRoutes.ts";
import { aHighChain, aNarrowEndpoint } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { aWorkplace } from "../../fixtures/fork/aWorkplace.ts";
import { deployFeed, nameFeeds, passWeeks } from "../../fixtures/fork/feeds.ts";

const USDC = 10n ** 6n;
const DRILLS = ["tripled-price", "rungs", "roles", "values"] as const;

const connection = await aHighChain();
const { ethers } = connection;

type Prices = Awaited<ReturnType<typeof deployPrices>>;

async function deployPrices() {
  const feeds = {
    WETH: await deployFeed(connection, "ETH", 210n),
    WBTC: await deployFeed(connection, "BTC", 8_000n),
    LINK: await deployFeed(connection, "LINK", 4n),
    USDC: await deployFeed(connection, "USDC", 1n),
  };
  const deployOracle = async (feed: ReplayFeed): Promise<string> =>
    (await ethers.deployContract("MorphoFeedOracleDouble", [feed, 18, feeds.USDC, 6])).getAddress();

  return { feeds, oracles: { wstETH: await deployOracle(feeds.WETH), LINK: await deployOracle(feeds.LINK) } };
}

/** In each market, another lender supplies far more than the tester could borrow, and somebody borrows $10,000. */
async function addOtherUsers({
  morpho,
  usdc,
  deployer,
  steth,
  link,
  borrow,
}: MetaMorphoVault): Promise<void> {
  const amount = 1_000_000n * USDC;

  for (const market of [steth, link]) {
    await usdc.mint(deployer, amount);
    await usdc.approve(morpho, amount);
    await morpho.connect(deployer).supply(market.params, amount, 0, deployer, "0x");

    const held = market === steth ? 100n : 6_000n;
    await borrow(await ethers.provider.getSigner(5), { market, held, owed: 10_000n });
  }
}

/** By symbol, in whole dollars; null where it was not measured. */
function readBorrowable({ figures }: DrillReport): Readonly<Record<string, number | null>> {
  const { trials } = figures as { trials: readonly { symbol: string; borrowableUsd: number | null }[] };

  return Object.fromEntries(
    trials.map(({ symbol, borrowableUsd }) => [symbol, borrowableUsd && Math.round(borrowableUsd)]),
  );
}

describe("A rehearsal on a Morpho vault, with drafted parameters", function () {
  this.timeout(1_800_000);
  const place = aWorkplace();
  let server: Awaited<ReturnType<typeof aNarrowEndpoint>>;

  async function rehearse(pool: string, { feeds }: Prices, drills: readonly DrillName[], named = {}) {
    await passWeeks(connection, feeds);
    const references = {
      wstETH: await deployFeed(connection, "wstETH", 210n),
      LINK: await deployFeed(connection, "LINK", 4n),
    };

    const source = ["--fork", server.url, "--pool", pool];
    const prices = [
      ...nameFeeds("--feed", { BTC: feeds.WBTC, ...named }),
      ...nameFeeds("--second", references),
    ];

    return place.rehearse([...source, ...prices], ...drills);
  }

  before(async () => {
    server = await aNarrowEndpoint(connection);
  });

  after(async () => {
    await server.close();
    place.remove();
  });

  it("passes on a MetaMorpho vault, although other lenders' money can still be borrowed", async () => {
    const prices = await deployPrices();
    const vault = await deployMetaMorpho(connection, ZeroAddress, prices.oracles);
    await vault.addIdleMarket(10_000_000n * USDC);
    await vault.deposit(1_300_000n * USDC);
    await addOtherUsers(vault);

    const { drills, passed, failures } = await rehearse(vault.address, prices, DRILLS);

    expect(failures).to.deep.equal([]);
    expect(passed).to.deep.equal(DRILLS);
    expect(readBorrowable(drills["tripled-price"])).to.deep.equal({ wstETH: 0, LINK: 0 });
    expect(drills.rungs.table?.rows.join()).to.match(/^(wstETH and LINK|LINK and wstETH),freeze,0,2 of 2$/);
    expect(drills.values.figures).to.deep.equal({
      changed: ["the cap of wstETH", "the cap of LINK", "the supply queue"],
    });
    expect(drills.values.notes?.join()).to.contain("wait 24 hours");
  });

  it("invents no depeg in the crash of a vault that lends ether, and does not claim to have stuck its rate", async () => {
    const prices = await deployPrices();
    const rate = await deployFeed(connection, "wstETH", 1n, "ETH");
    const unit = await deployFeed(connection, "ETH", 1n, "ETH");
    const oracle = await ethers.deployContract("MorphoFeedOracleDouble", [rate, 18, unit, 6]);
    const ofLink = await ethers.deployContract("MorphoFeedOracleDouble", [
      prices.feeds.LINK,
      18,
      prices.feeds.WETH,
      6,
    ]);
    const oracles = { wstETH: await oracle.getAddress(), LINK: await ofLink.getAddress() };
    const vault = await deployMetaMorpho(connection, ZeroAddress, oracles, "WETH");
    await vault.addIdleMarket(10_000_000n * USDC);
    await vault.deposit(10_000n * USDC);
    await vault.borrow(await ethers.provider.getSigner(5), { market: vault.steth, held: 100n, owed: 70n });

    const { WETH } = prices.feeds;
    const chosen = ["crash", "tripled-price", "stuck-feed"] as const;
    const { drills, passed, failures } = await rehearse(vault.address, prices, chosen, {
      ETH: WETH,
      WETH,
      wstETH: WETH,
    });

    expect(failures).to.deep.equal([]);
    expect(passed).to.deep.equal(chosen);
    expect(readBorrowable(drills["stuck-feed"])).to.have.keys("LINK");
    expect(drills.crash.caveats?.join()).to.contain("the fall of wstETH: the pool's own price did not move");
  });

  it("passes on a VaultV2 that lends to markets and through a MetaMorpho vault", async () => {
    const prices = await deployPrices();
    const vault = await deployVaultV2(connection, prices.oracles);
    await vault.addRoute(vault.toV1);
    await vault.v1.deposit(300_000n * USDC);
    for (const to of [vault.steth, vault.link, "v1"] as const) await vault.lend(to, 300_000n * USDC);
    await vault.lendThroughFirst(vault.steth, 100_000n * USDC);
    await vault.vault.setCurator(vault.allocator);
    await addOtherUsers(vault.v1);

    const { drills, passed, failures } = await rehearse(vault.address, prices, DRILLS);

    expect(failures).to.deep.equal([]);
    expect(passed).to.deep.equal(DRILLS);
    expect(readBorrowable(drills["tripled-price"])).to.deep.equal({ wstETH: 0, LINK: 0 });
    expect(drills.values.figures).to.deep.equal({
      changed: ["the cap of wstETH", "the cap of LINK", `the cap of the route ${vault.toV1.toLowerCase()}`],
    });
    expect(drills.values.notes?.join()).to.contain("wait 24 hours");
  });

  it("fails on a VaultV2 with money behind a route that cannot be read", async () => {
    const prices = await deployPrices();
    const vault = await deployVaultV2(connection, prices.oracles);
    for (const to of [vault.steth, vault.link]) await vault.lend(to, 300_000n * USDC);
    await addUnreadRoute(connection, vault, "is of an unknown kind");
    await addOtherUsers(vault.v1);

    const { code, failures } = await rehearse(vault.address, prices, ["tripled-price"]);

    expect(code).to.equal(1);
    expect(failures.join()).to.contain("a route that cannot be read");
  });

  it("fails on a small MetaMorpho vault without an idle market, and names an oracle that reads no feed", async () => {
    const prices = await deployPrices();
    const vault = await deployMetaMorpho(connection, ZeroAddress, { wstETH: prices.oracles.wstETH });
    await vault.deposit(50_000n * USDC);
    await addOtherUsers(vault);

    const { code, report, drills, failures } = await rehearse(vault.address, prices, ["tripled-price"], {
      LINK: prices.feeds.LINK,
    });

    expect(code).to.equal(1);
    expect(failures.join()).to.match(/^wstETH was frozen, but \$50\S* of the vault's money .* idle market/);
    expect(readBorrowable(drills["tripled-price"])).to.deep.equal({ wstETH: 50_000 });
    expect(report.gaps.join()).to.contain("LINK cannot be moved");
  });
});
