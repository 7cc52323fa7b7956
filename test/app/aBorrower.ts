import type { BorrowerState, LoanState } from "../../committee/page/borrower/types.ts";
import { aVote } from "./aState.ts";
import { BEGUN, WETH } from "./sixProposals.ts";

export const BORROWER = `0x${"b0".repeat(20)}` as const;

export const aLoan = (more: Partial<LoanState> = {}): LoanState => ({
  health: 1.0709,
  fallBps: 662,
  assets: [
    {
      asset: WETH,
      name: "WETH",
      priceUsd: 200,
      collateralUsd: 20_000,
      debtUsd: 0,
      liquidationPriceUsd: 186.75,
      stopped: "frozen",
    },
    {
      asset: "0x02",
      name: "USDC",
      priceUsd: 1,
      collateralUsd: 0,
      debtUsd: 15_500,
      liquidationPriceUsd: 1.07,
      stopped: "none",
    },
  ],
  chance: { dayBps: 1_240, threeDaysBps: 2_650, bound: null, models: 7, members: 7, hour: BEGUN },
  doubts: [],
  votes: [{ marketId: aVote("harmless").marketId, after: { isDue: false, health: 1.0838 } }],
  ...more,
});

export const aBorrower = (loans: readonly LoanState[] | null = [aLoan()]): BorrowerState => ({
  address: BORROWER,
  time: BEGUN,
  pools: [{ pool: `0x${"0a".repeat(20)}`, protocol: "aave", loans }],
});
