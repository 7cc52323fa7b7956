import { expect } from "chai";
import { draft } from "../../../scripts/assess/draft/main.ts";
import { deployCompoundV2 } from "../../fixtures/adapters/deployCompoundV2.ts";
import { aHighChain, aNarrowEndpoint } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { nameFeeds, passWeeks } from "../../fixtures/fork/feeds.ts";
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

    const [WETH, WBTC, USDC] = pool.markets.map(({ feed }) => feed);
    await passWeeks(connection, { WETH: WETH!, WBTC: WBTC!, USDC: USDC! });
    for (const { symbol, feed } of pool.markets.slice(3)) {
      const adapter = await connection.ethers.deployContract("CoreFixedAdapter", [
        symbol,
        await feed.latestAnswer(),
      ]);
      await pool.oracle.getFunction("setFeed")(symbol, adapter);
    }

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
      .to.match(/^cbETH +steered .*ETH\/USD/m)
      .and.not.match(/^rETH +steered/m);
  });
});
