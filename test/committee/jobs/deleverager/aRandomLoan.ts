import { MaxUint256, parseUnits } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Random } from "../../../../scripts/simulation/random.ts";
import { LOOP_MODE } from "../../../fixtures/deployDeleverager.ts";
import { KEEPER, deploySelling } from "./aKeeper.ts";
import type { ExchangePool } from "./anExchange.ts";

export const PRICES = { WETH: 200, WBTC: 8_000, wstETH: 210, LINK: 4, USDC: 1, DAI: 1 };
export type Ticker = keyof typeof PRICES;
const DECIMALS = { WETH: 18, WBTC: 8, wstETH: 18, LINK: 18, USDC: 6, DAI: 18 };

/** A pool of the exchange for each asset. LINK's is thin and dear. */
const POOLS: readonly (readonly [asset: Ticker, paid: Ticker, depthUsd: number, fee: number])[] = [
  ["WBTC", "WETH", 5e5, 500],
  ["wstETH", "WETH", 1e6, 100],
  ["LINK", "WETH", 2e4, 3_000],
  ["DAI", "USDC", 1e6, 100],
];

/** The real Aave and Uniswap v3 with six assets, all of which can be collateral. */
export async function deployWorld(connection: NetworkConnection) {
  const kept = await deploySelling(connection);
  const { aave, tokens, exchange } = kept;
  await aave.configurator.configureReserveAsCollateral(tokens.DAI, 63_00, 77_00, 105_00);
  await kept.setPrice("wstETH", PRICES.wstETH);
  for (const symbol of ["WBTC", "wstETH", "LINK"] as const)
    await kept.supply(kept.keeper, symbol, 1e6 / PRICES[symbol]);

  const pools: (ExchangePool & { readonly asset: Ticker; readonly paid: Ticker })[] = [
    { ...kept.ether, asset: "WETH", paid: "USDC" },
  ];
  for (const [asset, paid, depthUsd, fee] of POOLS) {
    const pool = await exchange.open(
      tokens[asset],
      tokens[paid],
      PRICES[asset] / PRICES[paid],
      depthUsd / PRICES[paid],
      fee,
    );
    pools.push({ ...pool, asset, paid });
  }
  return { ...kept, pools, owner: (await connection.ethers.getSigners())[8]! };
}

export type World = Awaited<ReturnType<typeof deployWorld>>;

export const pickAmong = <Choice>(choices: readonly Choice[], random: Random): Choice =>
  random.pick(choices.map((choice) => [choice, 1]));

/** Evenly over the orders of magnitude. */
const drawBetween = (least: number, most: number, random: Random): number =>
  Math.exp(random.between(Math.log(least), Math.log(most)));

/** Supplies in the owner's name, as the owner or a stranger can. At least one base unit. */
async function pledge(world: World, symbol: Ticker, usd: number): Promise<void> {
  const { stranger, aave, owner } = world;
  const token = await world.token(symbol);
  const units = parseUnits((usd / PRICES[symbol]).toFixed(DECIMALS[symbol]), DECIMALS[symbol]) || 1n;

  await token.mint(stranger, units);
  await token.connect(stranger).approve(aave.pool, MaxUint256);
  await aave.pool.connect(stranger).supply(token, units, owner, 0);
}

/** A loan from a hundred dollars to a million: plain, with two collaterals and two debts, or a loop. */
export async function openRandomLoan(world: World, random: Random, story: string[]) {
  const { aave, owner } = world;
  const usd = drawBetween(100, 1e6, random);
  const isLoop = random.uniform() < 0.2;
  const main: Ticker = isLoop ? "wstETH" : pickAmong(["WETH", "WETH", "WBTC", "wstETH", "LINK"], random);
  const second =
    isLoop || random.uniform() < 0.6 ? main : pickAmong(["WETH", "WBTC", "wstETH", "LINK"] as const, random);
  const debts: Ticker[] = isLoop
    ? ["WETH"]
    : pickAmong([["USDC"], ["USDC"], ["DAI"], ["USDC", "DAI"]], random);

  if (isLoop) await aave.pool.connect(owner).setUserEMode(LOOP_MODE);
  const share = random.between(0.5, 0.99);
  await pledge(world, main, usd * share);
  await pledge(world, second, usd * (1 - share));

  const { availableBorrowsBase } = await aave.pool.getUserAccountData(owner);
  const debtUsd =
    (Number(availableBorrowsBase) / 1e8) * (isLoop ? random.between(0.96, 0.995) : random.between(0.6, 0.98));
  for (const debt of debts) await world.borrow(owner, debt, debtUsd / debts.length / PRICES[debt]);

  story.push(`USD ${Math.round(debtUsd)} of ${debts.join("+")} against ${main}+${second}`);
  return { isLoop, falling: [...new Set([main, second])], debts, debtUsd };
}

export type RandomLoan = Awaited<ReturnType<typeof openRandomLoan>>;

/** One thing that a borrower, a stranger, an LP, an admin or the operator does. Alerts are added to `alerted`. */
export async function disturb(
  world: World,
  loan: RandomLoan,
  random: Random,
  alerted: Set<string>,
): Promise<string> {
  const { aave, tokens, deleverager, owner, stranger } = world;
  const other = pickAmong(
    (["LINK", "DAI", "WBTC"] as const).filter((symbol) => !loan.debts.includes(symbol)),
    random,
  );
  const own = pickAmong([...loan.falling, ...loan.debts], random);

  const stops: Readonly<Record<string, (symbol: Ticker) => Promise<unknown>>> = {
    "an LTV of 0": (symbol) => aave.configurator.setReserveLtvzero(tokens[symbol], true),
    frozen: (symbol) => aave.configurator.setReserveFreeze(tokens[symbol], true),
    paused: (symbol) => aave.configurator["setReservePause(address,bool)"](tokens[symbol], true),
    disabled: (symbol) => deleverager.disable(tokens[symbol]),
    "alerted on": (symbol) => Promise.resolve(alerted.add(lowerHex(tokens[symbol]))),
  };
  const stop = pickAmong(Object.keys(stops), random);
  const remnantUsd = random.uniform() < 0.3 ? 0 : loan.debtUsd * drawBetween(1e-6, 0.1, random);

  const addRemnant = async (): Promise<void> => {
    await pledge(world, other, remnantUsd);
    await stops[stop]!(other);
  };
  const lendOut = async (): Promise<void> => {
    await world.supply(stranger, "WBTC", 1e6);
    const liquidity = await aave.pool.getVirtualUnderlyingBalance(tokens[own]);
    await aave.pool.connect(stranger).borrow(tokens[own], liquidity, 2, 0, stranger);
  };
  const pool = pickAmong(world.pools, random);

  const [told, act] = random.pick<readonly [string, () => Promise<unknown>]>([
    [[`USD ${remnantUsd.toPrecision(2)} of ${other}, ${stop}`, addRemnant], 8],
    [[`${own} ${stop}`, () => stops[stop]!(own)], 1],
    [[`${own} fully lent`, lendOut], 1],
    [[`no flash loans of ${own}`, () => aave.configurator.setReserveFlashLoaning(tokens[own], false)], 1],
    [[`no exchange for ${pool.asset}`, pool.drain], 1],
    [["a position manager", () => aave.pool.connect(owner).approvePositionManager(deleverager, true)], 1],
    [
      [
        "capital",
        async () =>
          (await world.token(loan.debts[0]!)).mint(KEEPER, 10n ** BigInt(DECIMALS[loan.debts[0]!] + 5)),
      ],
      2,
    ],
  ]);

  // Aave refuses some, such as a supply of what is frozen already.
  return act().then(
    () => told,
    () => `not ${told}`,
  );
}
