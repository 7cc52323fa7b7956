import type { Collateral, Debt, Stable } from "./price-path.ts";

/** Rows of a quantile and its value; straight lines between. */
export type Quantiles = readonly (readonly [quantile: number, value: number])[];

/** Who borrows in a simulated market, and how fast loans come and go. */
export interface Book {
  /** What lenders have put in. */
  readonly liquidityUsd: Readonly<Record<Debt, number>>;
  /** Loans of stablecoins. */
  readonly borrowers: number;
  readonly collateralShares: Readonly<Record<Collateral, number>>;
  readonly debtShares: Readonly<Record<Stable, number>>;
  /** A log-normal, cut at its bounds. */
  readonly collateralUsd: Readonly<Record<"median" | "logSigma" | "min" | "max", number>>;
  readonly healthFactors: Quantiles;
  readonly typeShares: Readonly<Record<"holder" | "attentive" | "late" | "leveraged", number>>;
  /** The share of these loans with a second collateral. */
  readonly severalShare: number;
  /** Loans of ether against staked ether, in an eMode. Together they hold `collateralShare` of all collateral. */
  readonly loops: {
    readonly borrowers: number;
    readonly collateralShare: number;
    readonly healthFactors: Quantiles;
  };
  /** The share of the loans that is repaid in a day, and taken anew by others. */
  readonly turnoverPerDay: number;
  /** While an asset stands `drawdown` below its 24-hour high, buyers of the dip add this share to the usual new loans. */
  readonly dip: { readonly drawdown: number; readonly extraShare: number };
}

/**
 * A 1:700 model of a market with USD 10bn of collateral; every scenario has it. Sizes, habits and the health factors of
 * stablecoin loans are assumptions, in the shape that public Aave dashboards show.
 *
 * Loops and second collaterals follow the holders of staked ether on Aave v2 and v3 in June 2023
 * (github.com/lidofinance/aave-liquidation-model): loops were 36 and 66 % of the debt, half of them in the eMode below a
 * health factor of 1.11, and 40 % of the other loans had several collaterals.
 *
 * Turnover and dip buyers follow Aave's stablecoin debt of 2020 to 2024, which `npm run backtest -- --debt` measures. It sees
 * only what is left of each hour's borrowing and repaying, so real turnover is higher.
 */
export const BOOK: Book = {
  liquidityUsd: { USDC: 20_000_000, DAI: 12_000_000, WETH: 10_000_000 },
  borrowers: 200,
  collateralShares: { WETH: 0.45, WBTC: 0.22, wstETH: 0.23, LINK: 0.1 },
  debtShares: { USDC: 0.65, DAI: 0.35 },
  collateralUsd: { median: 20_000, logSigma: 1.4, min: 1_500, max: 1_500_000 },
  healthFactors: [
    [0, 1.06],
    [0.08, 1.15],
    [0.2, 1.28],
    [0.4, 1.5],
    [0.6, 1.8],
    [0.8, 2.4],
    [1, 4.5],
  ],
  typeShares: { holder: 0.55, attentive: 0.2, late: 0.15, leveraged: 0.1 },
  severalShare: 0.4,
  loops: {
    borrowers: 20,
    collateralShare: 0.38,
    healthFactors: [
      [0, 1.03],
      [0.1, 1.04],
      [0.25, 1.08],
      [0.5, 1.11],
      [0.9, 1.33],
      [1, 1.5],
    ],
  },
  turnoverPerDay: 0.025,
  dip: { drawdown: 0.08, extraShare: 0.3 },
};

/** The eMode of the loops, with the ratios of Aave's first category on Ethereum. */
export const LOOP_MODE = {
  id: 1,
  collateral: "wstETH",
  debt: "WETH",
  ltvBps: 93_00,
  liquidationThresholdBps: 95_00,
  bonusBps: 101_00,
} as const;
