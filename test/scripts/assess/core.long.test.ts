import { expect } from "chai";
import { ZeroHash } from "ethers";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Assessment } from "../../../scripts/assess/types.ts";
import { deployCore } from "../../fixtures/deployCore.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aHighChain } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { anEndpoint } from "./anEndpoint.ts";
import type { Endpoint } from "./anEndpoint.ts";
import { aFolder, assessOne, listenToErrors, refusalOf } from "./assessing.ts";

const KEY = "k3yOfTheEndpoint0123456789";

describe("npx breakwater assess on an Aave with the reserves of Ethereum Core", () => {
  const folder = aFolder();
  listenToErrors();
  let core: Awaited<ReturnType<typeof deployCore>>;
  let endpoint: Endpoint;
  let found: Assessment;
  const on = (pool: string) => [
    "--rpc",
    `${endpoint.url}/v2/${KEY}`,
    "--pool",
    pool,
    "--cache",
    folder.path("cache"),
  ];
  before(async () => {
    // Saved prices are read back only up to the present, and a chain that mines fast runs ahead of it.
    const connection = await aHighChain({ now: Date.parse("2024-06-03") });
    core = await deployCore(connection, { loans: 20 });
    endpoint = await anEndpoint(connection.provider);
    const files = [
      "--save-book",
      folder.path("core.csv.gz"),
      "--save-data",
      folder.path("data"),
      "--html",
      folder.path("core.html"),
    ];
    found = await assessOne(...on(core.pool), ...files);
  });
  after(() => endpoint.close());

  it("judges all loans, from the endpoint and the pool's address alone", () => {
    const debtUsd = core.loans.flatMap(({ debt }) => Object.values(debt)).reduce((sum, usd) => sum + usd);
    expect(found.loans).to.equal(core.loans.length);
    expectNearly(found.debtUsd, debtUsd, debtUsd / 1_000);
    expect(found.judgedShare).to.equal(1);
    const loss = found.falls.find(({ asset, fallBps }) => asset === "weETH" && fallBps === 2_000);
    expect(Math.round(loss!.badDebtUsd)).to.be.above(1e8);
  });

  it("finds the feed behind each adapter, and whether it follows a rate", () => {
    const links = Object.fromEntries(
      found.assets.map(({ asset, follows, pricedBy }) => [asset, [follows, pricedBy]]),
    );
    expect(links).to.deep.include({
      WETH: ["ETH", null],
      weETH: ["ETH", "rate"],
      WBTC: ["BTC", "market"],
      cbBTC: ["BTC", "rate"],
      LINK: ["LINK", null],
      USDC: ["dollar", null],
      GHO: ["dollar", null],
      sUSDe: ["dollar", "rate"],
      PT_srUSDe_22OCT2026: ["dollar", "rate"],
    });
    expect(found.assumptions.join(" ")).to.include(`ETH/USD at ${core.feeds["ETH/USD"]!}`);
    // 1 - 80.5 / 83.
    expect(found.collaterals.find(({ asset }) => asset === "WETH")).to.include({ priceFallBps: 302 });
  });

  it("saves a book and prices that give the same figures", async () => {
    const again = await assessOne("--book", folder.path("core.csv.gz"), "--data", folder.path("data"));
    const figuresOf = ({ verdict, at, loans, debtUsd, judgedShare, flags, cases }: Assessment) => ({
      verdict,
      at,
      loans,
      debtUsd,
      judgedShare,
      flags,
      cases,
    });
    expect(figuresOf(again)).to.deep.equal(figuresOf(found));
  });

  it("only reads, and keeps the endpoint's key out of what it writes", () => {
    const methods = new Set(endpoint.asked.map(({ method }) => method));
    expect([
      "eth_chainId",
      "eth_getBalance",
      "eth_getCode",
      "eth_getBlockByNumber",
      "eth_call",
      "eth_getLogs",
    ]).to.include.members([...methods]);
    const cached = readdirSync(folder.path("cache")).map((name) => join("cache", name));
    expect(cached).to.have.length(2);
    for (const name of ["core.html", ...cached])
      expect(readFileSync(folder.path(name), "latin1")).not.to.include(KEY);
    expect(JSON.stringify(found)).not.to.include(KEY);
  });

  it("refuses what is no pool, and names the pool that was meant", async () => {
    expect(await refusalOf(...on(`0x${"12".repeat(20)}`))).to.match(
      /^There is no contract at 0x1212.* on chain 31337/,
    );
    expect(await refusalOf(...on(core.tokens["WETH"]!))).to.match(
      /is no Aave v3 pool, Compound v3 market, Compound v2 pool, Venus pool or Morpho vault/,
    );
    expect((await refusalOf(...on(core.aave.providerAddress))).toLowerCase()).to.include(
      `it belongs to the pool at ${core.pool}`,
    );
    expect(await refusalOf(...on(core.pool), "--multicall", core.pool)).to.match(/is no Multicall3/);
  });

  it("refuses a shock to an asset that the pool lacks before it searches for borrowers", async () => {
    endpoint.asked.length = 0;
    expect(await refusalOf(...on(core.pool), "--shock", "DOGE=-20")).to.match(/^--shock names DOGE/);

    // The probe of the range of logs asks for a topic that no event has.
    const asked = endpoint.asked.filter(({ params }) => !JSON.stringify(params).includes(`["${ZeroHash}"]`));
    expect(asked.map(({ method }) => method)).not.to.include("eth_getLogs");
  });
});
