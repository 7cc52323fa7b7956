import { expect } from "chai";
import { aUniswapFactory } from "../../committee/jobs/tripwires/aUniswapPool.ts";
import { coreReserve } from "../../fixtures/coreTerms.ts";
import { deployCore } from "../../fixtures/deployCore.ts";
import { aHighChain } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { rehearseOn } from "../../fixtures/fork/aWorkplace.ts";

/** One of each kind. The deployment and the nodes at Core's whole size are in wholeCore.long.test.ts. */
const SYMBOLS = ["WETH", "wstETH", "WBTC", "USDC", "USDe", "sUSDe", "GHO", "ETHx"];

describe("A rehearsal on an Aave with reserves and price adapters of Ethereum Core", function () {
  this.timeout(1_800_000);

  it("passes with linked assets, a capped stablecoin, an exchange as reference, and reserves that were frozen before", async () => {
    const connection = await aHighChain();
    const { aave, pool, tokens, feeds } = await deployCore(connection, {
      loans: 4,
      idleUsd: 500_000,
      reserves: SYMBOLS.map(coreReserve),
    });

    const price = Number(await aave.oracle.getAssetPrice(tokens["WETH"]!)) / 1e8;
    const uniswap = await aUniswapFactory(connection);
    const exchange = await uniswap.open(tokens["WETH"]!, tokens["USDC"]!, price);
    await exchange.add(0.5 * price, 1.5 * price, 9e6);
    await uniswap.stand();

    // The feeds have been silent meanwhile, and a draft reads them up to the last full hour.
    for (const address of Object.values(feeds)) {
      const feed = await connection.ethers.getContractAt("ReplayFeed", address);
      await feed.push([await feed.latestAnswer()], [(await connection.networkHelpers.time.latest()) - 3_600]);
    }

    const options = ["--pool", pool, "--second", `WETH=${exchange.address}`];
    const { report, drills, passed, failures } = await rehearseOn(connection.provider, options, [
      "tripled-price",
      "stuck-feed",
      "bounds",
      "holds",
      "roles",
      "values",
    ]);
    const findRow = (name: string): string | undefined =>
      drills["stuck-feed"].table?.rows.find(([symbol]) => symbol === name)?.join(": ");

    expect(failures).to.deep.equal([]);
    expect(passed).to.deep.equal(["tripled-price", "stuck-feed", "bounds", "holds", "roles", "values"]);
    expect(findRow("WETH")).to.match(/after \d+ blocks?: \$0, against/);
    expect(findRow("wstETH")).to.contain("against collateral worth $60,000");
    expect(drills["tripled-price"].table?.rows.join("\n")).to.match(
      /^sUSDe,never, but the pool's oracle limited the error/m,
    );
    expect(drills.bounds.table?.rows).to.deep.include.members([
      ["wstETH", "0.5 %", "0.5 %"],
      ["WBTC", "5.2 %", "not held back"],
    ]);
    expect(report.gaps.join()).to.contain("GHO cannot be moved");
  });
});
