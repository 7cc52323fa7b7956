import type { BorrowerState, LoanState, ProtectionState } from "../../committee/page/borrower/types.ts";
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

export const aBorrower = (
  loans: readonly LoanState[] | null = [aLoan()],
  protection?: ProtectionState | null,
): BorrowerState => ({
  address: BORROWER,
  time: BEGUN,
  pools: [
    {
      pool: `0x${"0a".repeat(20)}`,
      protocol: "aave",
      loans,
      ...(protection !== undefined && { protection }),
    },
  ],
});

/** Standing terms on that loan, with nothing in the way of the node's keeper. */
export const aProtection = (more: Partial<ProtectionState> = {}): ProtectionState => ({
  deleverager: `0x${"0d".repeat(20)}`,
  terms: {
    collaterals: [WETH],
    debts: ["0x02"],
    lowTriggerBps: 104_25,
    highTriggerBps: 104_25,
    maxFeeBps: 2_50,
    expiry: BEGUN + 365 * 86_400,
  },
  obstacles: [],
  outlook: {
    triggerBps: { now: 104_25, low: 104_25, high: 104_25 },
    starts: [{ name: "WETH", priceUsd: 200, startUsd: { now: 194.7, low: 194.7, high: 194.7 } }],
    score: null,
    early: { repaidUsd: 1_165, costUsd: 4.78 },
    late: { repaidUsd: 4_418, costUsd: 110 },
    liquidation: { repaidUsd: 7_750, costUsd: 388 },
  },
  offer: null,
  isProtected: true,
  keeper: { isWorking: true, leastDebtUsd: 120, gaps: [] },
  activity: { since: BEGUN - 86_400, keepers: 0, repayments: 0, latest: [] },
  leastDebtUsd: 120,
  clearings: [],
  ...more,
});
