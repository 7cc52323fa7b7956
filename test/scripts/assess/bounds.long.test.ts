import { readFileSync } from "node:fs";
import { expect } from "chai";
import { id, parseEther, toBeHex } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { draft } from "../../../scripts/assess/draft/main.ts";
import { toBoundTerms } from "../../../scripts/planning/schemas/price-bounds.ts";
import type { BoundParameters } from "../../../scripts/planning/schemas/price-bounds.ts";
import { aFeed } from "../../fixtures/aBound.ts";
import { deployCore } from "../../fixtures/deployCore.ts";
import { aHighChain } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { anEndpoint } from "./anEndpoint.ts";
import type { Endpoint } from "./anEndpoint.ts";
import { aFolder, listenToErrors, optionsOf } from "./assessing.ts";

type Feed = Awaited<ReturnType<typeof aFeed>>;

describe("Unedited drafts of bounds on sources that mislead", function () {
  this.timeout(600_000);
  const folder = aFolder();
  listenToErrors();
  let connection: NetworkConnection;
  let core: Awaited<ReturnType<typeof deployCore>>;
  let endpoint: Endpoint;
  let text: string;
  let bounds: Record<string, BoundParameters>;
  let feeds: Record<"weETH" | "cbETH" | "rsETH" | "ETHx", Feed>;

  const readPrice = async (symbol: string): Promise<number> =>
    Number(await core.aave.oracle.getAssetPrice(core.tokens[symbol]!)) / 1e8;
  const setSource = (symbol: string, source: string): Promise<unknown> =>
    core.aave.oracle.setAssetSources([core.tokens[symbol]!], [source]);

  /** The contract answers these views from the slots of their selectors, and all else as before. */
  async function addViews(address: string, views: Record<string, bigint>): Promise<void> {
    const { ethers, networkHelpers } = connection;
    const old = id(address).slice(0, 42);

    await networkHelpers.setCode(old, await ethers.provider.getCode(address));
    await networkHelpers.setCode(
      address,
      `0x5f3560e01c5480603757365f5f375f5f365f73${old.slice(2)}5af43d5f5f3e6033573d5ffd5b3d5ff35b5f5260205ff3`,
    );
    for (const [view, word] of Object.entries(views))
      await networkHelpers.setStorageAt(address, BigInt(id(view).slice(0, 10)), toBeHex(word, 32));
  }

  /** What is left of the bounded price after an event. */
  async function measureShare(symbol: string, event: () => Promise<unknown>): Promise<number> {
    const before = await readPrice(symbol);
    const bound = await connection.ethers.deployContract("PriceBound", [toBoundTerms(bounds[symbol]!)]);
    await setSource(symbol, await bound.getAddress());
    await event();

    return Number(((await readPrice(symbol)) / before).toFixed(3));
  }

  before(async () => {
    connection = await aHighChain();
    core = await deployCore(connection, { loans: 4, idleUsd: 1_000 });
    endpoint = await anEndpoint(connection.provider);
    const { ethers } = connection;
    const [eth, ofEth] = [await readPrice("WETH"), core.feeds["ETH/USD"]!];

    const ratio = await (
      await ethers.getContractAt("CoreRateAdapter", core.sources["syrupUSDT"]!)
    ).getRatio();
    await addViews(core.tokens["syrupUSDT"]!, {
      "asset()": BigInt(core.tokens["USDT"]!),
      "convertToAssets(uint256)": ratio / 10n ** 12n,
    });

    feeds = {
      weETH: await aFeed(connection, 1.08, 8, "Redstone Price Feed"),
      cbETH: await aFeed(connection, 1.12 * eth, 8, "cbETH / USD"),
      ETHx: await aFeed(connection, 1.06 * eth, 8, "ETHx / USD"),
      rsETH: await aFeed(connection, 1.055 * eth, 8, ""),
    };
    const composed = await ethers.deployContract("CoreComposedAdapter", [
      "weETH",
      ofEth,
      feeds.weETH.address,
    ]);
    await setSource("weETH", await composed.getAddress());
    await addViews(core.tokens["weETH"]!, { "getRate()": parseEther("1.08") });

    await setSource("cbETH", feeds.cbETH.address);
    await addViews(core.tokens["cbETH"]!, { "exchangeRate()": parseEther("1.12") });
    const second = await aFeed(connection, 1.12 * eth, 8, "cbETH / USD Exchange Rate");

    const multiplier = await aFeed(connection, 1.055, 8, "rsETH / ETH");
    await setSource("rsETH", feeds.rsETH.address);
    await addViews(feeds.rsETH.address, {
      "base()": BigInt(ofEth),
      "multiplier()": BigInt(multiplier.address),
    });

    const provider = await aFeed(connection, 1.06, 18, "ETHx / ETH");
    await setSource("ETHx", feeds.ETHx.address);
    await addViews(core.tokens["ETHx"]!, { "getRate()": parseEther("1.06") });
    await addViews(feeds.ETHx.address, {
      "assetToBaseAggregator()": BigInt(ofEth),
      "ratioProvider()": BigInt(provider.address),
    });

    const discounted = (await aFeed(connection, 1.03 * eth, 8, "rETH / USD")).address;
    await setSource("rETH", discounted);
    await addViews(discounted, {
      "assetToBaseAggregator()": BigInt(ofEth),
      "ratioProvider()": BigInt(core.tokens["rETH"]!),
      "getRatio()": parseEther("1.03"),
      "ratioDecimals()": 18n,
    });
    await addViews(core.tokens["rETH"]!, { "getExchangeRate()": parseEther("1.12") });

    await setSource("ezETH", (await aFeed(connection, 1.018 * eth, 8, "ezETH / USD")).address);

    const members = ["1", "2", "3", "4"].map((digit) => {
      const [signer, publicKey] = [`0x${digit.repeat(40)}`, `0x${digit.repeat(64)}`];
      return folder.write(
        `${digit}.json`,
        JSON.stringify({ signer, gas: signer, publicKey, address: `a:${digit}` }),
      );
    });
    const place = ["--rpc", endpoint.url, "--pool", core.aave.providerAddress, "--parameters", "core.json"];
    ({ text } = await draft(
      folder.path("core.json"),
      optionsOf(...place, "--second", `cbETH=${second.address}`, "--bond", "WETH", ...members),
    ));
    ({ bounds } = JSON.parse(readFileSync(folder.path("core.json"), "utf8")) as { bounds: typeof bounds });
  });
  after(() => endpoint.close());

  it("show a loss that the pool's adapter reads, and the token's own rate does not", async () => {
    expect(await measureShare("syrupUSDT", () => core.scaleRate("syrupUSDT", 0.7))).to.equal(0.7);
  });

  it("show a collapse on a feed whose description names no pair", async () => {
    expect(await measureShare("weETH", () => feeds.weETH.set(0.54))).to.equal(0.5);
  });

  it("show a collapse behind an adapter whose provider of the ratio is a market's feed", async () => {
    const half = (await readPrice("ETHx")) / 2;

    expect(await measureShare("ETHx", () => feeds.ETHx.set(half))).to.equal(0.5);
  });

  it("leave out a wrapper that trades below its rate, even if its adapter takes that for the ratio", () => {
    expect(bounds).not.to.have.property("rETH");
    expect(text).to.match(/^No bound for rETH: its price is off its rate/m);
  });

  it("take no feed of an exchange rate for a witness of the market", async () => {
    const half = (await readPrice("cbETH")) / 2;

    expect(await measureShare("cbETH", () => feeds.cbETH.set(half))).to.equal(0.5);
  });

  it("give a ceiling to a wrapper without a rate behind Moonwell's kind of adapter", async () => {
    expect(await measureShare("rsETH", () => feeds.rsETH.set(5.8e9))).to.equal(1.05);
  });

  it("take no young wrapper that earns for a peg", () => {
    expect(bounds["ezETH"]!.line).to.include({ start: 1.018, growthBps: 5_00 });
    expect(bounds["WBTC"]!.line).to.include({ start: 1, growthBps: 0 });
  });

  it("name the wrappers whose ceiling rests on a feed that their price did not", () => {
    const [sentence] = /^The ceiling of .*$/m.exec(text)!;

    expect(sentence).to.contain("cbETH").and.not.contain("rsETH");
  });
});
