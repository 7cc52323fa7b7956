import { expect } from "chai";
import type { Addressable } from "ethers";
import { network } from "hardhat";
import { ChainError } from "../../../committee/chain/errors.ts";
import { messageOf } from "../../../committee/lib/errors.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { readDepths } from "../../../committee/pool/depth.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";

const NEVER = new AbortController().signal;
const ETHER = `0x${"ee".repeat(20)}`;
/** Each coin's side of a pool, in dollars. */
const SIDE = 100_000_000;

interface Exchange extends Addressable {
  fill(balances: readonly [bigint, bigint]): Promise<unknown>;
}

/** Ether against a dollar with six decimals: their pool quotes SIDE on either side of 2,000 dollars, half a day old. */
async function aMarket(generation = 1, unwrapped = false) {
  const { ethers, networkHelpers, provider } = await network.create();
  const addressOf = async (contract: Addressable) => lowerHex(await contract.getAddress());
  const ether = await addressOf(await ethers.deployContract("WETH9"));
  const dollar = await addressOf(await ethers.deployContract("DemoToken", ["Dollar", "USD", 6]));
  const multicall = await addressOf(await ethers.deployContract("Multicall3"));
  const coins = [dollar, unwrapped ? ETHER : ether];
  const exchange = (await ethers.deployContract("CurvePool", [generation, coins])) as unknown as Exchange;
  const pool = await addressOf(exchange);

  const fill = (usd: number, price = 2_000) =>
    exchange.fill([BigInt(usd) * 10n ** 6n, (BigInt(usd) * 10n ** 18n) / BigInt(price)]);
  /** One block for each quarter of an hour: the chain answers calls at blocks that were mined one by one. */
  const pass = async (hours: number) => {
    for (let i = 0; i < 4 * hours; i++) await networkHelpers.time.increase(900);
  };
  await fill(SIDE);
  await pass(12);

  const depthOf = async (asset: Hex, price = 2_000, tamper?: Tamper) => {
    const rpc = hardhatRpc(provider, 31_337, tamper);
    const block = await rpc.head(NEVER);
    const assets = [
      { asset: ether, price: BigInt(price) * 10n ** 8n, unit: 10n ** 18n },
      { asset: dollar, price: 10n ** 8n, unit: 10n ** 6n },
    ];
    const terms = { [asset]: { depthUsd: 1e12, soldIn: [pool] } };
    const config = { pool, protocol: "aave" as const, fromBlock: 0, gasUsd: 0, assets: terms };
    const at = { reader: rpc, multicall, blockHash: block.hash, signal: NEVER };
    return Math.max(...(await readDepths(assets, config, block, rpc, at)));
  };
  return { ether, dollar, pool, fill, pass, depthOf };
}

/** What a pool buys until it pays this share of the price, fee included. */
const soldAt = (share: number, side = SIDE): number => side * (Math.sqrt(0.999 / share) - 1);
/** The same from what it pays itself, which is less than the price by the fee. */
const SOLD_BEFORE = soldAt(0.98 * 0.999);

const expectDepth = (depth: number, expected: number) =>
  expect(depth).to.be.within(0.96 * expected, 1.01 * expected);

describe("The depth of a pool of Curve", () => {
  for (const generation of [0, 1, 2])
    it(`is what pools of generation ${generation} say that they would buy`, async () => {
      const { ether, dollar, depthOf } = await aMarket(generation);
      expectDepth(await depthOf(ether), soldAt(0.98));
      expectDepth(await depthOf(dollar), soldAt(0.98));
    });

  it("counts ether as the wrapped ether that the lending pool holds", async () => {
    const { ether, depthOf } = await aMarket(1, true);
    expectDepth(await depthOf(ether), soldAt(0.98));
  });

  it("P3: stays when liquidity comes or goes for a block, and follows what stood for most of three hours", async () => {
    const { ether, fill, pass, depthOf } = await aMarket();
    for (const side of [10 * SIDE, 0, SIDE / 10]) {
      await fill(side);
      expectDepth(await depthOf(ether), soldAt(0.98));
      await fill(SIDE);
      await pass(1);
      expectDepth(await depthOf(ether), soldAt(0.98));
    }
    await fill(SIDE / 10);
    await pass(1);
    expectDepth(await depthOf(ether), soldAt(0.98));
    await pass(1);
    expectDepth(await depthOf(ether), soldAt(0.98, SIDE / 10));
  });

  /** A market whose price has moved from 2,000 dollars, so many hours ago. */
  const afterTrade = async (price: number, hours = 1) => {
    const market = await aMarket();
    await market.fill(Math.round(SIDE * Math.sqrt(price / 2_000)), price);
    await market.pass(hours);
    return market;
  };

  it("ends two per cent below the oracle's price, whatever the pool paid before", async () => {
    const { ether, depthOf } = await afterTrade(2_880, 2);
    expectDepth(await depthOf(ether, 2_880), soldAt(0.98, 1.2 * SIDE));
    expectDepth(await depthOf(ether, 2_900), soldAt((0.98 * 2_900) / 2_880, 1.2 * SIDE));
    expect(await depthOf(ether, 2_950)).to.equal(0);
  });

  it("P3: stays when the price is pushed for the round's block, and is nothing where it stays 3 % under the oracle's", async () => {
    const { ether, fill, pass, depthOf } = await afterTrade(1_940, 0);
    expectDepth(await depthOf(ether), soldAt(0.98));
    await pass(1);
    expect(await depthOf(ether)).to.equal(0);
    await fill(SIDE);
    expect(await depthOf(ether)).to.equal(0);
  });

  it("is at most as many tokens as before a fall", async () => {
    const { ether, depthOf } = await afterTrade(1_000);
    expectDepth(await depthOf(ether, 1_000), soldAt(0.98) / 2);
    expectDepth(await depthOf(ether, 800), SOLD_BEFORE * 0.4);
  });

  it("is nothing in a pool that was empty for most of the hours", async () => {
    const { ether, fill, pass, depthOf } = await aMarket();
    await fill(0);
    await pass(4);
    await fill(SIDE);
    expect(await depthOf(ether)).to.equal(0);
  });

  it("cannot be read where the endpoint forgets the chain's state too soon, which says what to do", async () => {
    const { ether, pool, depthOf } = await aMarket();
    const forgetful: Tamper = (method, [, where]) => {
      if (method !== "eth_call" || typeof where !== "string") return null;
      throw new ChainError("RPC_REFUSED", "hardhat refuses eth_call: missing trie node");
    };
    const problem = await depthOf(ether, 2_000, forgetful).then(String, messageOf);
    expect(problem).to.equal(
      `${pool} cannot be asked what it paid in the last three hours (hardhat refuses eth_call: missing trie node): name an endpoint that keeps the chain's state for so long, or remove the pool from "soldIn".`,
    );
  });
});
