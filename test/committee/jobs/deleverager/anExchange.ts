import { createRequire } from "node:module";
import { ContractFactory, ZeroAddress } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { aUniswapFactory } from "../tripwires/aUniswapPool.ts";

const ROUTER = "@uniswap/swap-router-contracts/artifacts/contracts/SwapRouter02.sol/SwapRouter02.json";

/** Uniswap v3's real factory and router. */
export async function anExchange(connection: NetworkConnection) {
  const { ethers } = connection;
  const { abi, bytecode } = createRequire(import.meta.url)(ROUTER) as { abi: object[]; bytecode: string };
  const factory = await aUniswapFactory(connection);
  // Uniswap's governance has added the lowest fee since the factory was created.
  const fees = await ethers.getContractAt(
    ["function enableFeeAmount(uint24, int24)", "function feeAmountTickSpacing(uint24) view returns (int24)"],
    factory.address,
  );
  await fees.getFunction("enableFeeAmount")(100, 1);

  const [deployer] = await ethers.getSigners();
  const router = await new ContractFactory(abi, bytecode, deployer).deploy(
    ZeroAddress,
    factory.address,
    ZeroAddress,
    ZeroAddress,
  );

  /**
   * A pool that buys `asset` for `paid`, from a quarter of `price` to twice as much.
   * @param depth whole tokens of `paid` for each 2 % that the price falls
   */
  const open = async (asset: string, paid: string, price: number, depth: number, fee = 500) => {
    // Only some chains have the fees of 200, 300 and 400.
    if ((await fees.getFunction("feeAmountTickSpacing")(fee)) === 0n)
      await fees.getFunction("enableFeeAmount")(fee, fee / 50);

    const pool = await factory.open(asset, paid, price, fee);
    const drain = await pool.add(price / 4, price * 2, depth);

    const state = await ethers.getContractAt(["function slot0() view returns (uint160)"], pool.address);
    const readDecimals = async (token: string) =>
      Number(await (await ethers.getContractAt("DemoToken", token)).decimals());
    const scale = 10 ** ((await readDecimals(asset)) - (await readDecimals(paid)));
    const readPrice = async (): Promise<number> => {
      const root = Number(await state.getFunction("slot0")()) / 2 ** 96;
      return scale * root ** (BigInt(asset) < BigInt(paid) ? 2 : -2);
    };

    const moveTo = async (target: number): Promise<void> => {
      if (Math.abs(target / (await readPrice()) - 1) > 1e-9) await pool.moveTo(target);
    };
    return { address: pool.address, add: pool.add, drain, readPrice, moveTo };
  };

  return { router: lowerHex(await router.getAddress()), open };
}

export type Exchange = Awaited<ReturnType<typeof anExchange>>;
export type ExchangePool = Awaited<ReturnType<Exchange["open"]>>;
