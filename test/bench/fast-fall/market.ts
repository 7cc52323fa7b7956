import { MaxUint256, parseUnits } from "ethers";
import { network } from "hardhat";
import { suggestBounds } from "../../../committee/jobs/deleverager/terms.ts";
import { BOOK } from "../../../scripts/simulation/book.ts";
import { createRandom } from "../../../scripts/simulation/random.ts";
import type { Random } from "../../../scripts/simulation/random.ts";
import { quantile } from "../../../scripts/simulation/stage.ts";
import { anExchange } from "../../committee/jobs/deleverager/anExchange.ts";
import { LOOP_MODE, deployDeleverager } from "../../fixtures/deployDeleverager.ts";

/** Binance's closes of ether by the minute, 2024-08-05 00:53 to 01:13 UTC. */
const CLOSES = [
  2607, 2593, 2564, 2557, 2514, 2532, 2527, 2532, 2524, 2525, 2517, 2517, 2514, 2467, 2426, 2318, 2337, 2141,
  2245, 2270, 2261,
];
const BLOCKS_A_MINUTE = 5;
export const BLOCKS = BLOCKS_A_MINUTE * (CLOSES.length - 1);

export type Asset = "WETH" | "WBTC" | "wstETH" | "USDC" | "DAI";
export type Prices = Record<Asset, number>;
export const DECIMALS: Readonly<Prices> = { WETH: 18, WBTC: 8, wstETH: 18, USDC: 6, DAI: 18 };

/** Ether's prices lie on a line between the closes. Made up: bitcoin falls half as far, and staked ether 2.5 % further. */
export function findPrices(block: number): Prices {
  const minute = Math.floor(block / BLOCKS_A_MINUTE);
  const close = CLOSES[minute]!;
  const ether =
    close + (((CLOSES[minute + 1] ?? close) - close) * (block % BLOCKS_A_MINUTE)) / BLOCKS_A_MINUTE;
  const staked = 1.17 * (1 - (0.025 * block) / BLOCKS);

  return {
    WETH: ether,
    WBTC: 58_000 * Math.sqrt(ether / CLOSES[0]!),
    wstETH: staked * ether,
    USDC: 1,
    DAI: 1,
  };
}

/** What a kind of loan pledges and owes, and the ratios that Aave gives it. */
export interface Kind {
  readonly collateral: Asset;
  readonly debt: Asset;
  readonly threshold: number;
  readonly bonus: number;
  readonly eMode: number;
}

const ETHER: Kind = { collateral: "WETH", debt: "USDC", threshold: 0.83, bonus: 1.05, eMode: 0 };
const BITCOIN: Kind = { collateral: "WBTC", debt: "USDC", threshold: 0.78, bonus: 1.05, eMode: 0 };
const STAKED: Kind = { collateral: "wstETH", debt: "DAI", threshold: 0.81, bonus: 1.06, eMode: 0 };
const LOOP: Kind = { collateral: "wstETH", debt: "WETH", threshold: 0.95, bonus: 1.01, eMode: LOOP_MODE };

/** The loans of a market: how many, and their kinds in turn. */
export const BOOKS = {
  ether: { count: 300, kinds: [ETHER] },
  pairs: { count: 300, kinds: [ETHER, BITCOIN, { ...ETHER, debt: "DAI" }, STAKED] },
  loops: { count: 300, kinds: [LOOP] },
  large: { count: 3_000, kinds: [ETHER] },
} as const satisfies Record<string, { readonly count: number; readonly kinds: readonly Kind[] }>;

/** Assumed of every pool of the exchange: a sale of this many dollars moves its price by 2 %. */
const DEPTH_USD = 2e6;
const POOLS: readonly (readonly [asset: Asset, paid: Asset, fee: number])[] = [
  ["WETH", "USDC", 500],
  ["WBTC", "WETH", 500],
  ["wstETH", "WETH", 100],
  ["DAI", "USDC", 100],
];

/** A loan in whole tokens. Interest is too little to matter in twenty minutes. */
export interface Loan extends Kind {
  readonly id: number;
  readonly user: string;
  readonly pledged: number;
  readonly owed: number;
}

const LOANS_AT_ONCE = 100;
/** The stage's own transactions outbid every keeper. */
const STAGE_GAS_PRICE = 2_000e9;

const toUnits = (tokens: number, asset: Asset): bigint => parseUnits(tokens.toFixed(6), DECIMALS[asset]);

function drawLoan(kind: Kind, random: Random) {
  const prices = findPrices(0);
  const usd = Math.min(1.5e6, Math.max(1_500, 20_000 * Math.exp(1.4 * random.normal())));
  const health = quantile(kind === LOOP ? BOOK.loops.healthFactors : BOOK.healthFactors, random.uniform());

  const pledged = usd / prices[kind.collateral];
  return { ...kind, health, pledged, owed: (usd * kind.threshold) / health / prices[kind.debt] };
}

/** The real Aave and the real Uniswap v3 with a book of loans, all on the terms that the page suggests. */
export async function openMarket(book: keyof typeof BOOKS) {
  const connection = await network.create({
    override: {
      hardfork: "prague",
      blockGasLimit: 1e9,
      transactionGasCap: false,
      gas: 2e8,
      gasPrice: STAGE_GAS_PRICE,
      accounts: { accountsBalance: 10n ** 26n },
    },
  });
  const { ethers } = connection;
  const suite = await deployDeleverager(connection);
  const { aave, tokens, deleverager } = suite;
  const prices = findPrices(0);
  for (const asset of ["WETH", "WBTC", "wstETH"] as const) await suite.setPrice(asset, prices[asset]);
  await aave.configurator.updateFlashloanPremium(5);

  const crowd = await ethers.deployContract("DemoBorrowers", [aave.pool]);
  const liquidators = await ethers.deployContract("DemoLiquidators", [aave.pool]);
  const { count, kinds } = BOOKS[book];
  for (const debt of new Set(kinds.map((kind) => kind.debt))) {
    await crowd.lend(tokens[debt], toUnits((count * 1e5) / prices[debt], debt));
    await liquidators.fund(tokens[debt], toUnits(1e9, debt));
  }

  const random = createRandom(1);
  const drawn = Array.from({ length: count }, (_, id) => ({
    id,
    ...drawLoan(kinds[id % kinds.length]!, random),
  }));
  const loans: Loan[] = [];
  for (let start = 0; start < count; start += LOANS_AT_ONCE) {
    const some = drawn.slice(start, start + LOANS_AT_ONCE);
    const changes = some.map(({ id, collateral, debt, eMode, pledged, owed }) => ({
      loan: { id, collateral: tokens[collateral], second: tokens[collateral], debt: tokens[debt], eMode },
      collateralAmount: toUnits(pledged, collateral),
      secondAmount: 0,
      borrowAmount: toUnits(owed, debt),
      repayAmount: 0,
    }));
    const { blockNumber } = (await (await crowd.change(changes)).wait())!;
    const opened = await crowd.queryFilter(crowd.filters.Changed(), blockNumber);
    loans.push(...opened.map(({ args }) => ({ ...drawn[Number(args.id)]!, user: args.account })));

    const protections = opened.flatMap(({ args }) => {
      const { id, collateral, debt, health, bonus, eMode } = drawn[Number(args.id)]!;
      const bounds = suggestBounds({ health, bonus, followsScore: eMode === 0 });
      if (bounds === null) return [];

      const assets = { collaterals: [tokens[collateral]], debts: [tokens[debt]] };
      const limits = {
        lowTrigger: bounds.lowTriggerBps,
        highTrigger: bounds.highTriggerBps,
        maxFee: bounds.maxFeeBps,
      };
      return { id, deleverager, terms: { ...suite.terms, ...assets, ...limits } };
    });
    await crowd.protect(protections);
  }

  const exchange = await anExchange(connection);
  const pools = [];
  for (const [asset, paid, fee] of book === "ether" || book === "large" ? POOLS.slice(0, 1) : POOLS) {
    const pool = await exchange.open(
      tokens[asset],
      tokens[paid],
      prices[asset] / prices[paid],
      DEPTH_USD / prices[paid],
      fee,
    );
    pools.push({ ...pool, asset, paid });
  }

  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  const liquidate = (under: readonly Loan[]) =>
    liquidators.liquidate(
      under.map(({ id, user, collateral, debt }) => ({
        id,
        user,
        collateral: tokens[collateral],
        debt: tokens[debt],
        debtToCover: MaxUint256,
      })),
    );
  return {
    ...suite,
    connection,
    loans,
    pools,
    exchange,
    router: exchange.router,
    multicall,
    liquidators,
    liquidate,
  };
}

export type Market = Awaited<ReturnType<typeof openMarket>>;
