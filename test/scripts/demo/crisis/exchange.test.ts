import { Contract, MaxUint256, parseUnits, solidityPacked } from "ethers";
import { network } from "hardhat";
import { Exchange } from "../../../../scripts/local-chain/exchange.ts";
import type { ExchangeSite } from "../../../../scripts/local-chain/exchange.ts";
import type { Books } from "../../../../scripts/simulation/pool.ts";
import { ASSETS, COLLATERALS, byCollateral } from "../../../../scripts/simulation/price-path.ts";
import type { Asset } from "../../../../scripts/simulation/price-path.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";

const DECIMALS = { WETH: 18, WBTC: 8, wstETH: 18, LINK: 18, USDC: 6, DAI: 18 };
const DEPTH_USD = 20_000;
const CALM: Books = {
  prices: { WETH: 200, WBTC: 8_000, wstETH: 205, LINK: 4, USDC: 1, DAI: 1 },
  depthUsd: byCollateral(() => DEPTH_USD),
  soldUsd: byCollateral(() => 0),
  gasGwei: 10,
};
const CRASH: Books = {
  ...CALM,
  prices: { WETH: 110, WBTC: 5_000, wstETH: 100, LINK: 2, USDC: 0.9, DAI: 1.06 },
  soldUsd: byCollateral(() => DEPTH_USD / 2),
};

async function openExchange() {
  const connection = await network.create();
  const { ethers } = connection;
  const seller = await ethers.provider.getSigner(0);

  const listed: [Asset, { token: string; decimals: number }][] = [];
  for (const asset of ASSETS) {
    const token = await ethers.deployContract("DemoToken", [asset, asset, DECIMALS[asset]]);
    listed.push([asset, { token: await token.getAddress(), decimals: DECIMALS[asset] }]);
  }
  const assets = Object.fromEntries(listed) as ExchangeSite["assets"];
  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  const exchange = await Exchange.open({ chain: { connection }, assets, multicall }, CALM.prices);
  const router = new Contract(
    exchange.router,
    ["function exactInput((bytes, address, uint256, uint256)) payable returns (uint256)"],
    seller,
  );

  let books = CALM;
  const renew = async (next: Books): Promise<void> => {
    books = next;
    await seller.sendTransaction(await exchange.renew(next));
  };

  /** Sells so many dollars through the router, and resolves to the share of them that is lost. */
  const sell = async (usd: number, sold: Asset, bought: Asset): Promise<number> => {
    const token = await ethers.getContractAt("DemoToken", assets[sold].token);
    const amount = parseUnits((usd / books.prices[sold]).toFixed(6), DECIMALS[sold]);
    await token.mint(seller, amount);
    await token.approve(router, MaxUint256);

    const hops = [...new Set<Asset>(["USDC", bought])].map((asset) =>
      solidityPacked(["uint24", "address"], [100, assets[asset].token]).slice(2),
    );
    const order = [assets[sold].token + hops.join(""), seller.address, amount, 0];
    const paid = (await router.getFunction("exactInput").staticCall(order)) as bigint;
    await router.getFunction("exactInput")(order);

    return 1 - ((Number(paid) / 10 ** DECIMALS[bought]) * books.prices[bought]) / usd;
  };

  return { renew, sell };
}

/** The scenarios' formula. The pools' fees and the bend of Uniswap's curve stay within `TOLERANCE` of it. */
const findSlippage = (soldBeforeUsd: number, usd: number): number =>
  (0.02 * (soldBeforeUsd + usd / 2)) / DEPTH_USD;
const TOLERANCE = 0.0005;

describe("The demo's exchange", () => {
  let exchange: Awaited<ReturnType<typeof openExchange>>;

  before(async () => {
    exchange = await openExchange();
  });

  it("has the scenario's depth for each collateral, shared by both stablecoins", async () => {
    await exchange.renew(CALM);

    for (const asset of COLLATERALS) {
      expectNearly(await exchange.sell(8_000, asset, "USDC"), findSlippage(0, 8_000), TOLERANCE);
      expectNearly(await exchange.sell(8_000, asset, "DAI"), findSlippage(8_000, 8_000), TOLERANCE);
    }
  });

  it("has new books in the next round, at its prices and less what liquidators have sold", async () => {
    await exchange.renew(CRASH);

    for (const asset of COLLATERALS)
      expectNearly(await exchange.sell(8_000, asset, "DAI"), findSlippage(10_000, 8_000), TOLERANCE);
  });

  it("sells a loop's collateral into its own book alone, whatever was sold of ether", async () => {
    await exchange.renew(CRASH);

    expectNearly(await exchange.sell(8_000, "wstETH", "WETH"), findSlippage(10_000, 8_000), TOLERANCE);
    expectNearly(await exchange.sell(8_000, "wstETH", "USDC"), findSlippage(18_000, 8_000), TOLERANCE);
  });
});
