import { expect } from "chai";
import { ZeroHash, id, toQuantity } from "ethers";
import { network } from "hardhat";
import { readChain } from "../../../scripts/assess/chain/read.ts";
import { savePrices } from "../../../scripts/assess/files.ts";
import { examplePrices } from "../../../scripts/assess/prices.ts";
import { pushPrice } from "../../committee/pool/aMarketOf.ts";
import { deployComet } from "../../fixtures/adapters/deployComet.ts";
import { deployCompoundV2 } from "../../fixtures/adapters/deployCompoundV2.ts";
import { deployMetaMorpho } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aHighChain } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { anEndpoint } from "./anEndpoint.ts";
import type { Endpoint, Request } from "./anEndpoint.ts";
import { aFolder, assessOne, listenToErrors, optionsOf, refusalOf } from "./assessing.ts";

const USDC = 10n ** 6n;

/** A market on a chain without Multicall3, whose feeds have one round each. Its addresses are the same each time. */
async function aMarket(debts: readonly bigint[], isHigh = true) {
  const connection = await (isHigh ? aHighChain() : network.create());
  const market = await deployComet(connection);
  await market.lend(200_000n * USDC);
  const [, , ...borrowers] = await connection.ethers.getSigners();
  for (const [i, owed] of debts.entries()) {
    await market.borrow(borrowers[i]!, { weth: 100n, owed });
    await connection.networkHelpers.mine(1_000, { interval: 0 });
  }
  return { ...market, connection };
}

const filterOf = ({ params }: Request) =>
  params[0] as { readonly fromBlock: string; readonly toBlock: string };

const SEIZURE = id("AbsorbCollateral(address,address,address,uint256,uint256)");

/** The search for borrowers, and not that for the last day's write-offs. */
const isSearch = ({ method, params }: Request): boolean =>
  method === "eth_getLogs" && !JSON.stringify(params).includes(SEIZURE);

/** The probe of the range of logs asks for a topic that no event has. */
const isProbe = ({ params }: Request): boolean => JSON.stringify(params).includes(ZeroHash);

describe("npx breakwater assess on a chain", () => {
  const folder = aFolder();
  const said = listenToErrors();
  let endpoint: Endpoint;
  let caches = 0;
  const on = (pool: string) => [
    "--rpc",
    endpoint.url,
    "--pool",
    pool,
    "--cache",
    folder.path(`cache-${caches}`),
  ];
  const withData = (pool: string) => [...on(pool), "--data", folder.path("data")];
  const read = async (...args: readonly string[]) => (await readChain(endpoint.url, optionsOf(...args))).pool;
  const debtsIn = async (pool: string) =>
    (await read(...withData(pool))).loans
      .map(({ debt }) => Math.round(debt[0]!.usd / 100) * 100)
      .sort((a, b) => a - b);
  before(async () => {
    savePrices(folder.path("data"), examplePrices(undefined));
    endpoint = await anEndpoint((await network.create()).provider);
  });
  beforeEach(() => {
    caches += 1;
    endpoint.refuse = () => undefined;
    endpoint.logBlocks = undefined;
  });
  after(() => endpoint.close());

  const serve = async (debts: readonly bigint[]): Promise<string> => {
    const { connection, address } = await aMarket(debts);
    endpoint.provider = connection.provider;
    return address;
  };

  /** For a test that sets the endpoint's limits itself, and names blocks by their numbers. */
  async function serveShortChain(debts: readonly bigint[]) {
    const market = await aMarket(debts, false);
    endpoint.provider = market.connection.provider;
    endpoint.logBlocks = Infinity;

    return market;
  }

  it("reads a pool of Compound v2 with its native market, and flags an empty collateral market", async () => {
    const connection = await aHighChain();
    const { address, admin, markets } = await deployCompoundV2(connection);
    const [weth, , usdc, native] = markets;
    const borrower = await connection.ethers.provider.getSigner(2);
    await usdc!.supply(admin, 200_000);
    await weth!.supply(admin, 100);
    await native!.supply(borrower, 100);
    await usdc!.borrow(borrower, 15_000);
    endpoint.provider = connection.provider;

    const { assets, loans, flags, tripwires } = await read(...withData(address));

    expect(assets.map(({ name, oracle }) => [name, oracle])).to.deep.equal([
      ["BNB", "BNB/USD"],
      ["USDC", "USDC/USD"],
    ]);
    expect(loans[0]!.collateral).to.deep.equal([
      { asset: 0, usd: 30_000, threshold: 0.6, bonus: 1.08, gain: 1.08 },
    ]);
    expect([tripwires?.trips, tripwires?.faults]).to.deep.equal([[], []]);
    expect(flags).to.have.length(1);
    expect(flags[0]).to.match(/^The market of WBTC \(0x\w+\) backs loans and is empty\./);
  });

  it("says what the tripwires say of a second price, and which assets have none", async () => {
    const { connection, address, borrow } = await aMarket([]);
    await borrow(await connection.ethers.provider.getSigner(2), { weth: 100n, owed: 15_000n });
    endpoint.provider = connection.provider;
    const feed = await (await connection.ethers.deployContract("ScriptedAggregator")).getAddress();
    await pushPrice(connection, feed, 20);
    await connection.networkHelpers.mine();
    const { tripwires, flags } = await read(...withData(address), "--second", `weth=${feed}`);
    expect(tripwires!.trips!.map(({ asset, rule }) => [asset, rule])).to.deep.include(["WETH", "price-gap"]);
    expect(tripwires!.withoutSecondPrice).to.include("WBTC").and.not.include("WETH");
    expect(flags.join(" ")).to.contain(
      "The tripwire price-gap trips. The pool prices WETH at $200 and the market at $20",
    );
    expect(await refusalOf(...withData(address), "--second", `ETHER=${feed}`)).to.match(
      /^--second names ETHER/,
    );
  });

  it("judges a market of Compound v3 with prices from a folder, and flags their age", async () => {
    const pool = await serve([15_000n, 3_000n]);
    expect(await refusalOf(...on(pool))).to.match(/^No feed of BTC or ETH .* with --data/);
    const { loans, debtUsd, judgedShare, scoreBps, flags, sources } = await assessOne(
      ...withData(pool),
      "--shock",
      "WETH=-30",
    );
    expect([loans, Math.round(debtUsd), judgedShare, scoreBps]).to.deep.equal([2, 18_000, 1, 10_000]);
    expect(sources[0]).to.include("Compound v3 market");
    expect(flags.join(" ")).to.match(/The newest prices are of 2022-06-13 09:00 UTC, older than the loans/);
  });

  it("judges a MetaMorpho vault by its share, and saves a book that gives the same figures", async () => {
    const connection = await aHighChain();
    const { address, borrow, deposit, steth, link, morpho, usdc } = await deployMetaMorpho(connection);
    const [, , , lender, borrower] = await connection.ethers.getSigners();
    await deposit(1_200_000n * USDC);
    await usdc.mint(lender!, 1_000_000n * USDC);
    await usdc.connect(lender).approve(morpho, 1_000_000n * USDC);
    await morpho.connect(lender).supply(steth.params, 1_000_000n * USDC, 0, lender!, "0x");
    await borrow(borrower!, { market: steth, held: 100n, owed: 17_000n });
    await borrow(borrower!, { market: link, held: 5_000n, owed: 14_000n });
    endpoint.provider = connection.provider;
    const found = await assessOne(
      ...withData(address),
      "--depth",
      "50k",
      "--save-book",
      folder.path("vault.csv"),
    );
    const again = await assessOne(
      "--book",
      folder.path("vault.csv"),
      "--data",
      folder.path("data"),
      "--depth",
      "50k",
    );
    expect([found.loans, Math.round(found.debtUsd), found.judgedShare]).to.deep.equal([
      2,
      17_000 / 2 + 14_000,
      1,
    ]);
    expect(found.scoreBps).to.be.above(0);
    expect(again.cases).to.deep.equal(found.cases);
  });

  it("values a vault that lends no dollars by a feed, and forecasts from that feed's rounds", async () => {
    const connection = await aHighChain();
    const { address, borrow, deposit, steth, deployer } = await deployMetaMorpho(connection);
    await deposit(100_000n * USDC);
    await borrow(deployer, { market: steth, held: 100n, owed: 1_000n });
    const feed = await connection.ethers.deployContract("ReplayFeed", ["", 8, deployer]);
    const now = await connection.networkHelpers.time.latest();
    const hours = Array.from({ length: 1_200 }, (_, i) => i - 1_199);
    for (const some of [hours.slice(0, 600), hours.slice(600)]) {
      const answers = some.map((hour) => Math.round(2_000e8 * (1 + 0.01 * Math.sin(hour ** 2))));
      await feed.push(
        answers,
        some.map((hour) => now + 3_600 * hour),
        { gasLimit: 16_000_000 },
      );
    }
    endpoint.provider = connection.provider;
    const inEther = ["--follows", "USDC=ETH"];
    expect(await refusalOf(...withData(address), ...inEther)).to.match(
      /^The pool lends USDC, .* --feed ETH=ADDRESS/,
    );
    expect(await refusalOf(...on(address), "--feed", `ETH=${address}`)).to.match(
      /has no rounds of ETH.*: correct --feed/,
    );
    const { debtUsd, judgedShare, flags, assumptions } = await assessOne(
      ...on(address),
      ...inEther,
      "--feed",
      `ETH=${await feed.getAddress()}`,
    );
    expect([Math.round(debtUsd), judgedShare]).to.deep.equal([2_000_000, 1]);
    expect(flags.join(" ")).to.include("BTC has too little history");
    expect(assumptions.join(" ")).to.match(/The oracle of .*stETH.* was not understood/);
  });

  it("says how many requests a search takes, and goes on where a broken one ended", async () => {
    const { address: pool } = await serveShortChain([15_000n, 3_000n, 4_000n]);
    let isDown = false;
    const tooLong = (request: Request) =>
      Number(filterOf(request).toBlock) - Number(filterOf(request).fromBlock) >= 100;
    endpoint.refuse = (request) =>
      isSearch(request) &&
      (tooLong(request)
        ? "block range too large"
        : (isDown ||= Number(filterOf(request).fromBlock) < 1_500) && "history is pruned");
    expect(await refusalOf(...withData(pool))).to.match(/history is pruned\. What was read is kept in/);
    expect(said.join("")).to.match(/: 31 requests at 100 blocks each/);

    const isSearched = (request: Request) => {
      const { fromBlock, toBlock } = filterOf(request);
      return (
        JSON.stringify(request).includes(pool.toLowerCase().slice(2)) &&
        !JSON.stringify(request).includes("0".repeat(64)) &&
        Number(toBlock) > 1_700 &&
        Number(fromBlock) < 2_700
      );
    };
    endpoint.refuse = (request) => isSearch(request) && isSearched(request) && "asked again";
    expect(await debtsIn(pool)).to.deep.equal([3_000, 4_000, 15_000]);
  });

  it("searches no further back than the oldest borrower, and says so where the endpoint's logs end before that", async () => {
    const { connection, address: pool, borrow } = await serveShortChain([]);
    for (const [i, owed] of [15_000n, 5_000n].entries()) {
      await connection.networkHelpers.mine(3_000, { interval: 0 });
      await borrow(await connection.ethers.provider.getSigner(2 + i), { weth: 100n, owed });
    }
    await connection.networkHelpers.mine(200, { interval: 0 });
    const fromOf = (request: Request) => Number(filterOf(request).fromBlock);
    endpoint.refuse = (request) =>
      isSearch(request) && fromOf(request) < 4_321 && "pruned history unavailable";
    const { judgedShare, flags } = await assessOne(...withData(pool), "--depth", "1m");
    expectNearly(judgedShare, 0.25, 0.001);
    expect(flags.join(" ")).to.include(
      "the endpoint has no logs before block 4321: list the borrowers with --borrowers",
    );

    endpoint.refuse = (request) =>
      isSearch(request) &&
      Number(filterOf(request).toBlock) - fromOf(request) >= 100 &&
      "block range too large";
    const before = endpoint.asked.length;
    expect(await debtsIn(pool)).to.deep.equal([5_000, 15_000]);
    const served = endpoint.asked
      .slice(before)
      .filter((one) => isSearch(one) && endpoint.refuse(one) === false);
    expect(Math.min(...served.map(fromOf))).to.be.within(2_500, 3_100);
  });

  it("goes on at a newer block when the endpoint has forgotten the state during the search", async () => {
    const pool = await serve([15_000n]);
    let forgotten: string | undefined;
    endpoint.refuse = ({ method, params }) => {
      const searches = endpoint.asked
        .slice(from)
        .filter(isSearch)
        .filter((one) => !isProbe(one));
      const isOfAccounts = method === "eth_call" && searches.length > 0;
      if (isOfAccounts && forgotten === undefined) {
        forgotten = JSON.stringify(params[1]);
        void endpoint.provider.request({ method: "evm_mine" });
      }
      return method === "eth_call" && JSON.stringify(params[1]) === forgotten && "missing trie node";
    };
    const from = endpoint.asked.length;
    expect(await debtsIn(pool)).to.deep.equal([15_000]);
    expect(said.join("")).to.include("Going on at the newest block");
  });

  it("flags the debt that an endpoint hides by answering with no logs, and searches again with the next one", async () => {
    const { address: pool } = await serveShortChain([15_000n, 5_000n]);
    const whole = endpoint.provider;
    const request = (call: Request) =>
      isSearch(call)
        ? whole.request({
            ...call,
            params: [
              { ...filterOf(call), fromBlock: toQuantity(Math.max(500, Number(filterOf(call).fromBlock))) },
            ],
          })
        : whole.request(call);
    endpoint.provider = { request } as unknown as typeof whole;
    const { loans, flags } = await read(...withData(pool));
    expect(loans).to.have.length(1);
    expect(flags.join(" ")).to.include("were not found");
    endpoint.provider = whole;
    expect(await debtsIn(pool)).to.deep.equal([5_000, 15_000]);
  });

  it("drops its cache when a chain with the same id and addresses was started anew", async () => {
    const pool = await serve([15_000n]);
    expect(await debtsIn(pool)).to.deep.equal([15_000]);
    expect(await serve([1_000n, 2_000n])).to.equal(pool);
    expect(await debtsIn(pool)).to.deep.equal([1_000, 2_000]);
    expect(said.join("")).not.to.include("Going on from");
  });

  it("does not judge the debt that a late first block hides, and searches again from an earlier one", async () => {
    const { address: pool } = await serveShortChain([15_000n, 5_000n]);
    const { judgedShare, verdict, flags } = await assessOne(
      ...withData(pool),
      "--depth",
      "1m",
      "--from-block",
      "500",
    );
    expectNearly(judgedShare, 0.25, 0.001);
    expect(verdict).to.match(/^No all-clear/);
    expect(flags.join(" ")).to.include("--from-block");
    expect(await debtsIn(pool)).to.deep.equal([5_000, 15_000]);
  });

  it("says what to do without Multicall3 and without state overrides, and without an endpoint", async () => {
    const pool = await serve([]);
    endpoint.refuse = ({ method, params }) =>
      method === "eth_call" && params.length > 2 && "too many arguments, want at most 2";
    expect(await refusalOf(...withData(pool))).to.match(
      /^The chain has no Multicall3.* name it with --multicall/,
    );
    const gone = await anEndpoint(endpoint.provider);
    await gone.close();
    expect(await refusalOf("--rpc", gone.url, "--pool", pool)).to.match(
      /cannot be asked eth_chainId.* Check that --rpc/,
    );
  });
});
