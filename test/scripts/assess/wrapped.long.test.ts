import { expect } from "chai";
import { draft } from "../../../scripts/assess/draft/main.ts";
import { deployCompoundV2 } from "../../fixtures/adapters/deployCompoundV2.ts";
import { aHighChain, aNarrowEndpoint } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { deployFeed, nameFeeds, passWeeks } from "../../fixtures/fork/feeds.ts";
import { aFolder, listenToErrors, optionsOf } from "./assessing.ts";

describe("A draft of collateral whose feed keeps no history", function () {
  this.timeout(600_000);
  const folder = aFolder();
  listenToErrors();

  it("follows its base coin, unless its price shows that the name misleads", async () => {
    const connection = await aHighChain();
    const prices = { WETH: 2_000, WBTC: 40_000, USDC: 1, cbETH: 2_200, rETH: 20 };
    const markets = Object.entries(prices).map(([symbol, usd]) => ({
      symbol,
      usd,
      decimals: 18,
      factor: 0.7,
    }));
    const pool = await deployCompoundV2(connection, { markets });

    for (const market of pool.markets) await market.supply(await connection.ethers.provider.getSigner(), 10);

    const [WETH, WBTC, USDC] = pool.markets.map(({ feed }) => feed);
    await passWeeks(connection, { WETH: WETH!, WBTC: WBTC!, USDC: USDC! });
    for (const symbol of ["cbETH", "rETH"] as const)
      await pool.oracle.getFunction("setFeed")(
        symbol,
        await deployFeed(connection, symbol, BigInt(prices[symbol])),
      );

    const { url, close } = await aNarrowEndpoint(connection);
    const options = optionsOf(
      "--rpc",
      url,
      "--pool",
      pool.address,
      "--parameters",
      "a.json",
      ...nameFeeds("--feed", { BTC: WBTC! }),
    );
    const { text } = await draft(folder.path("a.json"), options).finally(close);

    expect(text)
      .to.match(/^cbETH +guarded .*ETH\/USD/m)
      .and.match(/^rETH +left out .*--feed/m);
    expect(text).to.match(/It leaves out [\d.]+ % of the collateral's value: rETH\./);
  });
});
