import { expect } from "chai";
import { ChainError } from "../../../committee/chain/errors.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { FACTORIES, findSecondPrices } from "../../../scripts/assess/draft/reference-prices.ts";
import { readMarket } from "../../../scripts/protocols/aave/draft.ts";
import { aUniswapFactory } from "../../committee/jobs/tripwires/aUniswapPool.ts";
import { NEVER, aLendingPool } from "../../committee/pool/aLendingPool.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";

/** Aave with one deep pool of Uniswap. Resolves with what drafts its DEX pools while `fail` spoils requests. */
async function aMarketWithADex() {
  const { aave, connection } = await aLendingPool();
  const { ethers, networkHelpers, provider } = connection;
  const { WETH, USDC } = aave.tokens as Record<"WETH" | "USDC", string>;
  const price = Number(await aave.oracle.getAssetPrice(WETH)) / 1e8;

  const uniswap = await aUniswapFactory(connection);
  await (await uniswap.open(WETH, USDC, price)).add(0.1 * price, 10 * price, 9e6);
  const unused = await ethers.deployContract("CurvePool", [1, [ethers.ZeroAddress, ethers.ZeroAddress]]);
  const registry = await ethers.deployContract("ExchangeRegistry", [uniswap.address, unused]);
  await networkHelpers.setCode(FACTORIES[0]!, await ethers.provider.getCode(registry));
  await uniswap.stand();

  const pool = lowerHex(await aave.pool.getAddress());
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const block = await hardhatRpc(provider).head(NEVER);
  const pinned = { multicall, blockHash: block.hash, signal: NEVER };
  const { reserves } = await readMarket(pool, { ...pinned, reader: hardhatRpc(provider) });

  return async (fail: (method: string) => void): Promise<number | string> => {
    const rpc = hardhatRpc(provider, 31_337, fail);
    const pin = () => Promise.resolve({ block, at: { ...pinned, reader: rpc } });

    return findSecondPrices(pool, reserves, {}, { chainId: 31_337, rpc, signal: NEVER, pin }).then(
      ({ sources }) => Object.values(sources).flatMap(({ exchanges }) => exchanges).length,
      (error: unknown) => (error as ChainError).code,
    );
  };
}

describe("A draft's DEX pools", function () {
  this.timeout(120_000);

  it("are left out if the endpoint gives no logs, but never because of an outage", async () => {
    const draft = await aMarketWithADex();

    function failOn(wanted: string, code: "NO_ENDPOINT" | "RPC_TIMEOUT", times: number) {
      let left = times;

      return (method: string): void => {
        if (method === wanted && left-- > 0) throw new ChainError(code, "It does not answer.");
      };
    }

    expect(await draft(() => undefined)).to.equal(2);
    expect(await draft(failOn("eth_call", "RPC_TIMEOUT", Infinity))).to.equal("RPC_TIMEOUT");
    expect(await draft(failOn("eth_getLogs", "RPC_TIMEOUT", Infinity))).to.equal("RPC_TIMEOUT");
    expect(await draft(failOn("eth_getLogs", "NO_ENDPOINT", 1))).to.equal(2);
    expect(await draft(failOn("eth_getLogs", "NO_ENDPOINT", Infinity))).to.equal(0);
  });
});
