import { expect } from "chai";
import { ChainError } from "../../../committee/chain/errors.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import {
  CURVE_ADDRESSES,
  FACTORIES,
  findSecondPrices,
} from "../../../scripts/assess/draft/reference-prices.ts";
import { readMarket } from "../../../scripts/protocols/aave/draft.ts";
import { aUniswapFactory } from "../../committee/jobs/tripwires/aUniswapPool.ts";
import { NEVER, aLendingPool } from "../../committee/pool/aLendingPool.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";

type Failing = (method: string, params: readonly unknown[]) => void;

/** Aave with a deep pool on Uniswap and one on Curve. Resolves with what drafts its DEX pools while `fail` spoils requests. */
async function aMarketWithADex() {
  const { aave, connection } = await aLendingPool();
  const { ethers, networkHelpers, provider } = connection;
  const { WETH, USDC } = aave.tokens as Record<"WETH" | "USDC", string>;
  const price = Number(await aave.oracle.getAssetPrice(WETH)) / 1e8;

  const uniswap = await aUniswapFactory(connection);
  await (await uniswap.open(WETH, USDC, price)).add(0.1 * price, 10 * price, 9e6);

  const curve = await ethers.deployContract("CurvePool", [1, [WETH, USDC]]);
  const held: [bigint, bigint] = [BigInt(Math.round(1e8 / price)) * 10n ** 18n, 10n ** 14n];
  await curve.fill(held);
  await (await ethers.getContractAt("DemoToken", WETH)).mint(curve, held[0]);
  await (await ethers.getContractAt("DemoToken", USDC)).mint(curve, held[1]);

  const registry = await ethers.deployContract("ExchangeRegistry", [uniswap.address, curve]);
  for (const one of [CURVE_ADDRESSES, FACTORIES[0]!])
    await networkHelpers.setCode(one, await ethers.provider.getCode(registry));
  await uniswap.stand();

  const pool = lowerHex(await aave.pool.getAddress());
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const block = await hardhatRpc(provider).head(NEVER);
  const pinned = { multicall, blockHash: block.hash, signal: NEVER };
  const { reserves } = await readMarket(pool, { ...pinned, reader: hardhatRpc(provider) });

  return async (fail: Failing): Promise<number | string> => {
    const rpc = hardhatRpc(provider, 31_337, fail);
    const { signal } = new AbortController();
    const pin = () => Promise.resolve({ block, at: { ...pinned, reader: rpc } });

    return findSecondPrices(pool, reserves, {}, { chainId: 31_337, rpc, signal, pin }).then(
      ({ sources }) => Object.values(sources).flatMap(({ exchanges }) => exchanges).length,
      (error: unknown) => (error as ChainError).code,
    );
  };
}

const NEEDS = {
  logs: (method: string): boolean => method === "eth_getLogs",
  "old state": (method: string, [, block]: readonly unknown[]): boolean =>
    /call|Balance/.test(method) && typeof block === "string" && block.startsWith("0x"),
};

describe("A draft's DEX pools", function () {
  this.timeout(120_000);
  let draft: Awaited<ReturnType<typeof aMarketWithADex>>;

  before(async () => {
    draft = await aMarketWithADex();
    expect(await draft(() => undefined)).to.equal(4);
  });

  for (const [need, isAsked] of Object.entries(NEEDS))
    it(`are left out if the endpoint gives no ${need}, but never because of an outage`, async () => {
      function fail(code: "NO_ENDPOINT" | "RPC_TIMEOUT", times: number): Failing {
        let left = times;

        return (method, params) => {
          if (isAsked(method, params) && left-- > 0) throw new ChainError(code, "It does not answer.");
        };
      }

      expect(await draft(fail("RPC_TIMEOUT", Infinity))).to.equal("RPC_TIMEOUT");
      expect(await draft(fail("NO_ENDPOINT", 1))).to.equal("NO_ENDPOINT");
      expect(await draft(fail("NO_ENDPOINT", Infinity))).to.equal(2);
    });
});
