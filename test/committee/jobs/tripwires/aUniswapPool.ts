import { createRequire } from "node:module";
import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../../committee/lib/hex.ts";

const SPACINGS: Record<number, number> = { 100: 1, 200: 4, 300: 6, 400: 8, 500: 10, 3_000: 60, 10_000: 200 };
const LAST_TICK = 887_272;

/** The real factory of Uniswap v3. It opens pools of two DemoTokens, whose prices count in whole tokens of the second. */
export async function aUniswapFactory({ ethers, networkHelpers }: NetworkConnection) {
  const { abi, bytecode } = createRequire(import.meta.url)(
    "@uniswap/v3-core/artifacts/contracts/UniswapV3Factory.sol/UniswapV3Factory.json",
  ) as { abi: object[]; bytecode: string };
  const factory = await new ethers.ContractFactory(abi, bytecode, (await ethers.getSigners())[0]).deploy();
  const desk = await ethers.deployContract("V3Desk");
  const unitOf = async (address: string) => {
    const token = await ethers.getContractAt("DemoToken", address);
    await token.mint(desk, 2n ** 100n);
    return 10 ** Number(await token.decimals());
  };

  const open = async (asset: string, paid: string, price: number, fee = 500) => {
    const [unit, paidUnit, isFirst] = [await unitOf(asset), await unitOf(paid), BigInt(asset) < BigInt(paid)];
    const rawAt = (at: number) => ((at * paidUnit) / unit) ** (isFirst ? 1 : -1);
    const rootAt = (at: number) => BigInt(Math.round(Math.sqrt(rawAt(at)) * 2 ** 96));
    const [spacing, last] = [SPACINGS[fee]!, Math.floor(LAST_TICK / SPACINGS[fee]!)];
    const tickAt = (at: number) =>
      spacing * Math.max(-last, Math.min(last, Math.round(Math.log(rawAt(at)) / Math.log(1.0001) / spacing)));
    await factory.getFunction("createPool")(asset, paid, fee);
    const address = lowerHex((await factory.getFunction("getPool")(asset, paid, fee)) as string);
    const pool = await ethers.getContractAt(
      ["function initialize(uint160)", "function slot0() view returns (uint160)"],
      address,
    );
    await pool.getFunction("initialize")(rootAt(price));
    return {
      address,
      /** A position between two prices that pays about `depth` of the second token for each 2 % at the first price. Resolves with how to burn it. */
      add: async (from: number, to: number, depth: number) => {
        const liquidity = BigInt(Math.round((100 * depth * paidUnit) / Math.sqrt((price * paidUnit) / unit)));
        const [lower, upper] = [tickAt(from), tickAt(to)].sort((a, b) => a - b) as [number, number];
        await desk.mint(address, lower, upper, liquidity);
        return () => desk.burn(address, lower, upper, liquidity);
      },
      /** Trades until the price is reached. Resolves with the whole tokens that the pool took of both. */
      moveTo: async (at: number): Promise<[number, number]> => {
        const swap = [
          address,
          rootAt(at) < ((await pool.getFunction("slot0")()) as bigint),
          rootAt(at),
        ] as const;
        const taken = (await desk.swap.staticCall(...swap)).map(Number);
        await desk.swap(...swap);
        return [taken[isFirst ? 0 : 1]! / unit, taken[isFirst ? 1 : 0]! / paidUnit];
      },
    };
  };
  /** Lets more than four hours pass, after which positions count as standing. */
  const stand = async () => {
    for (let step = 0; step < 16; step++) await networkHelpers.time.increase(1_000);
  };
  return { address: lowerHex(await factory.getAddress()), open, stand };
}
