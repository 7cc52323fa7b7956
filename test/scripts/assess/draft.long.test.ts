import { readFileSync } from "node:fs";
import { expect } from "chai";
import { getAddress } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { CURVE_ADDRESSES, FACTORIES } from "../../../scripts/assess/draft/reference-prices.ts";
import { draft } from "../../../scripts/assess/draft/main.ts";
import { checkAaveMarkets } from "../../../scripts/protocols/aave/checks.ts";
import { checkBounds } from "../../../scripts/deploy/bounds.ts";
import { refuseBadBounds, refuseUnfitBounds } from "../../../scripts/deploy/checks/price-bounds.ts";
import { readNetworkParameters } from "../../../scripts/deploy/network-parameters.ts";
import { openDeployment } from "../../../scripts/deploy/targets/pool/open.ts";
import { Plan } from "../../../scripts/planning/plan.ts";
import { aUniswapFactory } from "../../committee/jobs/tripwires/aUniswapPool.ts";
import { deployCore } from "../../fixtures/deployCore.ts";
import { aHighChain } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { anEndpoint } from "./anEndpoint.ts";
import type { Endpoint } from "./anEndpoint.ts";
import { aFolder, listenToErrors, optionsOf } from "./assessing.ts";

describe("npx breakwater assess --parameters on an Aave with the reserves of Ethereum Core", function () {
  this.timeout(600_000);
  const folder = aFolder();
  listenToErrors();
  let core: Awaited<ReturnType<typeof deployCore>>;
  let connection: NetworkConnection;
  let endpoint: Endpoint;
  let text: string;
  let members: string[];
  const drafted = (name: string, ...args: string[]) =>
    draft(
      folder.path(name),
      optionsOf("--rpc", endpoint.url, "--pool", core.aave.providerAddress, "--parameters", name, ...args),
    );
  const refusalOf = (name: string, ...args: string[]) => drafted(name, ...args).then(() => "drafted", String);

  before(async () => {
    connection = await aHighChain();
    core = await deployCore(connection, { loans: 4, idleUsd: 1_000 });
    endpoint = await anEndpoint(connection.provider);
    members = ["1", "2", "3", "4"].map((digit) => {
      const [signer, publicKey] = [`0x${digit.repeat(40)}`, `0x${digit.repeat(64)}`];
      return folder.write(
        `${digit}.json`,
        JSON.stringify({ signer, gas: signer, publicKey, address: `a:${digit}` }),
      );
    });
    ({ text } = await drafted("core.json", "--depth", "WETH=50m", "--bond", "WETH", ...members));
  });
  after(() => endpoint.close());

  it("says what it does with each reserve, and why", () => {
    for (const line of [
      /^weETH +steered .*days of ETH that ship with Breakwater\. Its feed is ETH\/USD, which shows no loss against ETH\.$/m,
      /^LINK +guarded +It is collateral only in eModes, so it has no bands\./m,
      /^osETH +guarded +Only orders and tripwires act: no new loan can rest on it/m,
      /^sUSDe +guarded +Only orders and tripwires act: it follows a stablecoin\./m,
      /^EURC +guarded .*Its market scores the peg\.$/m,
      /^LDO +guarded .*no feed of LDO in USD \(--feed LDO=ADDRESS names one\)/m,
      /^GHO +guarded .*no feed that keeps rounds/m,
      /^RPL +left out +It is no collateral, and nothing of it is lent\.$/m,
      /^\S+ +left out +The oracle takes 64 markets/m,
      /^No rule would see a stuck or drifting price of WETH, .*: these stay blind/m,
      /^This chain has no known factory of Uniswap v3 or Curve\./m,
    ])
      expect(text).to.match(line);
  });

  it("writes a file that passes every check of deploy, with the pool's losses where a depth is given", async () => {
    const { input, breakwater, chain, notices } = await openDeployment(
      folder.path("core.json"),
      endpoint.url,
      core.pool,
    );
    const { markets, pools, forecasts, guarded } = breakwater;
    expect([markets.length + pools.length + forecasts.length, pools.length, notices]).to.deep.equal([
      64,
      14,
      [],
    ]);
    checkBounds(input.parameters, input.members, 64);
    await input.protocol.checkMarkets(guarded);
    expect(input.parameters.reserves["weETH"]).to.include({ pricedBy: "rate" });
    const policies = Object.values(input.parameters.steward);
    expect(new Set(policies.map(({ bands }) => bands.length))).to.deep.equal(new Set([8]));
    expect(new Set(policies.flatMap(({ eModes }) => eModes?.fromBand ?? []))).to.deep.equal(new Set([8]));
    expect(input.parameters.bonds).to.include({ token: "WETH", minimumBond: 1 });

    const weETH = markets.find(({ symbol }) => symbol === "weETH")!;
    const refusalWith = (change: object) =>
      checkAaveMarkets(new Plan(chain.provider, ""), { ...input, aave: core.aave }, [
        { ...weETH, ...change },
      ]).catch(String);
    expect(await refusalWith({ feed: core.feeds["BTC/USD"] })).to.contain("which reads no such price");
    expect(await refusalWith({ feed: core.sources["weETH"] })).to.contain("keeps no rounds");
    expect(await refusalWith({ asset: core.pool })).to.contain("is no active reserve");
    expect(await refusalWith({ asset: core.tokens["USDC"] })).to.contain("has 6 decimals");
  });

  it("bounds each wrapper and stablecoin that has nothing as good, but no shared feed, and deploy takes them", async () => {
    const deployment = await openDeployment(folder.path("core.json"), endpoint.url, core.pool);
    const { bounds = {} } = deployment.input.parameters;
    const titles = deployment.breakwater.priceBounds!.steps.map(
      ({ title, needsNext }) => `${title} ${needsNext}`,
    );

    expect(Object.keys(bounds)).to.include.members(["wstETH", "weETH", "sUSDe", "WBTC"]);
    expect(bounds).not.to.have.any.keys("WETH", "LINK", "USDC", "GHO", "cbBTC");
    expect(bounds["weETH"]).to.deep.include({ pricedBy: "rate", base: getAddress(core.feeds["ETH/USD"]!) });
    expect(bounds["tETH"]).to.include({ follows: "wstETH" });
    expect(titles.slice(0, 4)).to.deep.equal([
      "Check the price of wstETH true",
      "Bound the price of wstETH true",
      "Check the price of tETH true",
      "Bound the price of tETH false",
    ]);
    for (const line of [
      /^No bound for USDC, .*: its own cap is as good\.$/m,
      /^No bound for .*cbBTC.*: it is priced by its coin's own feed\.$/m,
      /^For WBTC that is only a ceiling\./m,
      /^The past yield of wstETH, .* could not be read/m,
    ])
      expect(text).to.match(line);

    refuseUnfitBounds(deployment);
    await refuseBadBounds(deployment);
  });

  it("stops new loans of dollars on the largest collateral's score and the pool's losses, and freezes on no score", () => {
    const { guardian, pool, lent, deleverager, steward } = readNetworkParameters(
      folder.path("core.json"),
    ).parameters;
    const used = Object.entries({ ...guardian, pool: pool!.guardian }).flatMap(([name, { rungs }]) =>
      Object.entries(rungs).flatMap(([rung, policy]) => (policy === null ? [] : `${name} ${rung}`)),
    );
    const main = /^In a fall of (\S+), the largest/m.exec(text)![1]!;
    expect(used).to.deep.equal([`${main} borrowOff`, "pool borrowOff"]);
    expect(guardian[main]!.emergency!.ceiling).to.equal("pause");
    expect(lent).to.include.members(["USDC", "USDT", "GHO"]);
    for (const other of ["WETH", "EURC", "sUSDe", "LDO"]) expect(lent).not.to.include(other);
    expect(deleverager)
      .to.include.keys([...Object.keys(steward), "LINK"])
      .and.not.to.have.any.keys("USDC", "LDO");
  });

  it("loads with a notice where a guardian's policy has no market, as release 0.2.0 allowed", () => {
    const json = JSON.parse(readFileSync(folder.path("core.json"), "utf8")) as {
      guardian: { GHO: { market?: string } };
    };
    delete json.guardian.GHO.market;
    const { notices, parameters } = readNetworkParameters(folder.write("old.json", JSON.stringify(json)));
    expect(notices.join()).to.contain("guardian.GHO is left out, since reserves.GHO has no feed");
    expect(parameters.guardian).not.to.have.property("GHO");
  });

  it("overwrites nothing, and refuses what it cannot use", async () => {
    const before = readFileSync(folder.path("core.json"), "utf8");
    expect(await refusalOf("core.json")).to.contain("core.json exists");
    expect(readFileSync(folder.path("core.json"), "utf8")).to.equal(before);
    expect(await refusalOf("new.json", ...members.slice(1))).to.contain("4 to 31 members, not 3");
    expect(await refusalOf("new.json", ...members, members[0]!)).to.contain("names a member twice");
    expect(await refusalOf("new.json", "--depth", "DOGE=1m")).to.contain(
      "--depth names DOGE, which is no reserve",
    );
    expect(() => drafted("new.json", "--json")).to.throw("--json does not go with --parameters");
  });

  it("drafts the deep pools that the factories have as second prices, and says which reserves stay blind", async () => {
    const [{ ethers, networkHelpers }, { tokens }] = [connection, core];
    const uniswap = await aUniswapFactory(connection);
    const priceOf = async (symbol: string) =>
      Number(await core.aave.oracle.getAssetPrice(tokens[symbol]!)) / 1e8;
    const aPool = async (sold: string, paid: string, depthUsd: number, fee = 500, off = 1) => {
      const price = (off * (await priceOf(sold))) / (await priceOf(paid));
      const pool = await uniswap.open(tokens[sold]!, tokens[paid]!, price, fee);
      await pool.add(0.8 * price, 1.2 * price, depthUsd / (await priceOf(paid)));
      return pool.address;
    };
    const [deepest, , other] = [
      await aPool("WETH", "USDC", 9e6),
      await aPool("WETH", "USDC", 8e6, 3_000),
      await aPool("WETH", "USDT", 1e6),
    ];
    // Each holds enough, but one is thin near its price, and the other trades where the rule would trip.
    await aPool("LINK", "WETH", 1e5);
    await aPool("AAVE", "WETH", 2e4, 500, 0.5);
    const curve = await ethers.deployContract("CurvePool", [1, [tokens["WETH"]!, tokens["wstETH"]!]]);
    const held = await Promise.all(
      ["WETH", "wstETH"].map(async (one) => BigInt(Math.round(1e8 / (await priceOf(one)))) * 10n ** 18n),
    );
    await curve.fill([held[0]!, held[1]!]);
    await (await ethers.getContractAt("DemoToken", tokens["WETH"]!)).mint(curve, held[0]!);
    await (await ethers.getContractAt("DemoToken", tokens["wstETH"]!)).mint(curve, held[1]!);
    const registry = await ethers.deployContract("ExchangeRegistry", [uniswap.address, curve]);
    for (const address of [CURVE_ADDRESSES, FACTORIES[1]!])
      await networkHelpers.setCode(address, await ethers.provider.getCode(registry));
    await uniswap.stand();
    await aPool("WBTC", "USDC", 9e6);

    const said = (await drafted("pools.json", ...members)).text;
    const { reserves } = readNetworkParameters(folder.path("pools.json")).parameters;
    const named = Object.entries(reserves).flatMap(([symbol, { secondPrices }]) =>
      secondPrices?.exchanges.length ? symbol : [],
    );
    expect(named).to.have.members(["WETH", "wstETH", "USDC", "USDT"]);
    // The pool of wstETH rests on ether's feed. It judges the rate of wstETH, and says nothing of WETH.
    const ofRate = (await curve.getAddress()).toLowerCase();
    const ofEther = reserves["WETH"]!.secondPrices!.exchanges;
    expect(ofEther.slice(0, 2)).to.deep.equal([deepest, other]);
    expect(ofEther).not.to.include(ofRate);
    expect(reserves["wstETH"]!.secondPrices!.exchanges).to.deep.equal([ofRate]);
    expect(said)
      .to.contain("They also freeze WETH")
      .and.match(/^No rule would see a stuck or drifting price of .*wstETH.*WBTC.*LINK/m);
    expect(said).to.match(/^LINK: The DEX pool \S+ has a standing depth of/m);

    // Beside pools that count, the oracle's own feed would be refused only by a node's `doctor`, after the deployment.
    const own = ["--second", `WETH=${core.feeds["ETH/USD"]!}`];
    expect((await drafted("own.json", ...own, ...members)).text).to.match(
      /^WETH: The source \S+ is the pool's own/m,
    );
  });
});
